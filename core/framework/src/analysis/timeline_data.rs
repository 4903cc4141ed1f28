//! Timeline data: everything needed to draw a range of a run, as plain values.
//!
//! A space-time diagram shows each message as an arrow from its sending to its arrival, and other
//! events as dots. A [`TimelineData`] reads the events of a range and keeps only those arrows and
//! dots: a few words of memory per message. It reads in slices and resumes where it stopped, so it
//! can follow the end of a run that is playing.
//!
//! An arrow is built from its end: an arrival or loss event says when the message was sent.
//! Messages still in flight at the end of the range are taken from the network.

use std::rc::Rc;

use lockstep_kernel::choice::Choice;
use lockstep_kernel::event::{EventId, LossReason};
use lockstep_kernel::network::MessageId;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::time::Window;

use crate::lab::about::About;
use crate::lab::machine::{Answer, AnyStateMachine, Command};
use crate::lab::reader::EventReader;
use crate::lab::view::{MessageKind, OutcomeView, message_kind, message_kind_name};
use crate::lab::{Event, EventKind, Session};
use crate::raft::client::{HistoryEntry, Outcome};
use crate::raft::message::Message;
use crate::raft::store;

/// The number of a client's latest operations from before the range that are examined. A client has
/// one operation outstanding at a time, so at most one can extend into the range.
const EARLIER_OPERATIONS: usize = 1;

/// What became of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// It arrived.
    Arrived,
    /// It was lost.
    Lost(LossReason),
    /// It is in flight at the end of the range.
    UnderWay,
    /// It is held there: it goes no further.
    Held,
}

/// What a message is about, if it belongs to a transaction.
#[must_use]
pub fn about(message: &Message<AnyStateMachine>) -> Option<About> {
    let Message::Payload(payload) = message else { return None };
    payload.lab().runtime().about(payload)
}

/// A message, sent once and arriving once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// Its name.
    pub id: MessageId,
    /// Its kind.
    pub kind: MessageKind,
    /// The name of that kind in the message's lab.
    pub kind_name: &'static str,
    /// How many entries it carries.
    pub entries: u32,
    /// Whether it is a heartbeat, or answers one and agrees.
    pub beat: bool,
    /// The event of its sending.
    pub sent: EventId,
    /// When it was sent, in microseconds.
    pub sent_us: u64,
    /// The event of its arrival or loss; where it is on its way, that of its sending.
    pub event: EventId,
    /// The time of its arrival or loss, in microseconds. For a message in flight, the end of the
    /// range; for a held message, the time since which it is held.
    pub end_us: u64,
    /// When it arrived, would have arrived or will, in microseconds: it says how far one that was
    /// lost or is on its way has come.
    pub due_us: u64,
    /// What became of it.
    pub end: End,
    /// What it is about, if it belongs to a transaction.
    pub about: Option<About>,
}

/// Something else that happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dot {
    /// Its event.
    pub event: EventId,
    /// When, in microseconds.
    pub time_us: u64,
    /// Where.
    pub node: NodeId,
    /// What.
    pub kind: DotKind,
}

/// What a dot stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DotKind {
    /// Somebody waited in vain: for a leader, or for an answer.
    Timer,
    /// Another timer ran out, as they do all the time: what it began is drawn.
    Beat,
    /// A client was asked to do something.
    Operation,
    /// Somebody intervened otherwise.
    Choice,
    /// A node has found out that a connection is broken.
    Disconnected,
    /// A connection has opened anew.
    Connected,
}

/// An operation of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// The client.
    pub client: NodeId,
    /// The client's number for it.
    pub request: u64,
    /// What was asked.
    pub operation: Rc<Command>,
    /// When it began, in microseconds.
    pub invoked_us: u64,
    /// When its outcome was known or given up, in microseconds.
    pub completed_us: Option<u64>,
    /// What became of it.
    pub outcome: OutcomeView,
    /// Whether it was answered, but did not do what it was to do: a compare-and-set that found
    /// another value.
    pub in_vain: bool,
}

impl Bar {
    fn new(client: NodeId, operated: &HistoryEntry<AnyStateMachine>) -> Self {
        Self {
            client,
            request: operated.request,
            operation: Rc::clone(&operated.command),
            invoked_us: operated.invoked_us,
            completed_us: operated.completed_us,
            outcome: match operated.outcome {
                Outcome::Pending => OutcomeView::Pending,
                Outcome::Ok(_) => OutcomeView::Ok,
                Outcome::Unknown => OutcomeView::Unknown,
            },
            in_vain: matches!(
                operated.outcome,
                Outcome::Ok(Answer::Store(store::Answer::Swapped(false)))
            ),
        }
    }
}

/// What happened in a stretch of a branch.
#[derive(Clone, Debug)]
pub struct TimelineData {
    reader: EventReader,
    revision: u64,
    first: u64,
    origin: u64,
    /// How many arrows were let go of.
    forgotten: usize,
    /// The time of the first event on it, in microseconds.
    from_us: Option<u64>,
    arrows: Vec<Arrow>,
    dots: Vec<Dot>,
    flying: Vec<Arrow>,
    bars: Vec<Bar>,
    /// Arrivals of heartbeats, in order.
    heard: Vec<EventId>,
    /// Sendings of what agrees with a heartbeat, in order.
    echoes: Vec<EventId>,
}

impl TimelineData {
    /// Creates empty timeline data that begins at step `first` of a branch.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn new(session: &Session, branch: usize, first: u64) -> Self {
        Self {
            reader: session.reader(branch, first),
            revision: session.revision(),
            first,
            origin: first,
            forgotten: 0,
            from_us: None,
            arrows: Vec::new(),
            dots: Vec::new(),
            flying: Vec::new(),
            bars: Vec::new(),
            heard: Vec::new(),
            echoes: Vec::new(),
        }
    }

    /// Reads on, up to step `last` and by at most `most` steps. `true`: there is no more to read up
    /// to there.
    pub fn read(&mut self, session: &Session, last: u64, most: u64) -> bool {
        let before = self.reader.steps();
        let events = session.read(&mut self.reader, last, most);
        self.from_us = self.from_us.or(events.first().map(|event| event.time_us));
        events.iter().for_each(|event| self.put(event));
        let done = self.reader.steps() >= last || self.reader.has_ended();
        if self.reader.steps() > before {
            self.look_around(session);
        }
        done
    }

    fn put(&mut self, event: &Event) {
        match &event.what {
            EventKind::Delivered { id, sent_us, message } => {
                let kind = message_kind(message);
                self.end(event, (*id, message), [*sent_us, event.time_us], End::Arrived);
                if kind == MessageKind::Heartbeat {
                    self.heard.push(event.id);
                }
            }
            EventKind::Lost { id, sent_us, due_us, message, reason } => {
                self.end(event, (*id, message), [*sent_us, *due_us], End::Lost(*reason));
            }
            EventKind::Sent { message, .. } if message_kind(message) == MessageKind::Accepted => {
                let answers = |cause: &EventId| self.heard.binary_search(cause).is_ok();
                if event.causes.first().is_some_and(answers) {
                    self.echoes.push(event.id);
                }
            }
            EventKind::TimedOut(timer) if timer.awaits_others() => {
                self.dot(event, DotKind::Timer);
            }
            EventKind::TimedOut(_) => self.dot(event, DotKind::Beat),
            EventKind::Chosen(Choice::Operate { .. }) => self.dot(event, DotKind::Operation),
            EventKind::Chosen(_) => self.dot(event, DotKind::Choice),
            EventKind::Disconnected { .. } => self.dot(event, DotKind::Disconnected),
            EventKind::Connected { .. } => self.dot(event, DotKind::Connected),
            _ => {}
        }
    }

    fn dot(&mut self, event: &Event, kind: DotKind) {
        let Event { id, time_us, node, .. } = *event;
        self.dots.push(Dot { event: id, time_us, node, kind });
    }

    fn end(
        &mut self,
        event: &Event,
        (id, message): (MessageId, &Message<AnyStateMachine>),
        [sent_us, due_us]: [u64; 2],
        end: End,
    ) {
        let sent = event.causes.first().copied().unwrap_or(event.id);
        let (kind, entries) = (message_kind(message), entries_of(message));
        let about = about(message);
        let beat = self.is_beat(kind, sent);
        let (event, end_us) = (event.id, event.time_us);
        self.arrows.push(Arrow {
            id,
            kind,
            kind_name: message_kind_name(message),
            entries,
            beat,
            sent,
            sent_us,
            event,
            end_us,
            due_us,
            end,
            about,
        });
    }

    fn is_beat(&self, kind: MessageKind, sent: EventId) -> bool {
        match kind {
            MessageKind::Heartbeat => true,
            MessageKind::Accepted => self.echoes.binary_search(&sent).is_ok(),
            _ => false,
        }
    }

    /// Records the messages in flight at the end of the range, and the clients' operations.
    fn look_around(&mut self, session: &Session) {
        let world = &self.reader.run().world;
        let flights = world.flights().map(|flight| {
            let kind = message_kind(&flight.message);
            let sent = flight.sent_by();
            Arrow {
                id: flight.id,
                kind,
                kind_name: message_kind_name(&flight.message),
                entries: entries_of(&flight.message),
                beat: self.is_beat(kind, sent),
                sent,
                sent_us: flight.sent_us,
                event: sent,
                end_us: flight.held_us.unwrap_or(world.now_us()),
                due_us: flight.due_us,
                end: if flight.held_us.is_some() { End::Held } else { End::UnderWay },
                about: about(&flight.message),
            }
        });
        self.flying = flights.collect();
        self.bars.clear();
        for (node, _) in session.names().nodes() {
            if let Some(client) = world.node(node).process.client() {
                let record = client.record();
                let began = begun_before(record, self.from_us.unwrap_or(0));
                let began = began.saturating_sub(EARLIER_OPERATIONS);
                let bars = (began..record.len()).filter_map(|place| record.get(place));
                self.bars.extend(bars.map(|operated| Bar::new(node, operated)));
            }
        }
    }

    /// Lets go of what ended before step `first`.
    pub fn forget_before(&mut self, first: u64) {
        if first <= self.first {
            return;
        }
        self.first = first;
        let older = |event: &EventId| event.step() < first;
        let arrows = self.arrows.partition_point(|arrow| older(&arrow.event));
        self.from_us = self.arrows.get(arrows).map(|arrow| arrow.end_us).or(self.from_us);
        self.forgotten += arrows;
        self.arrows.drain(..arrows);
        self.dots.drain(..self.dots.partition_point(|dot| older(&dot.event)));
        self.heard.drain(..self.heard.partition_point(older));
        self.echoes.drain(..self.echoes.partition_point(older));
    }

    /// The branch.
    #[must_use]
    pub const fn branch(&self) -> usize {
        self.reader.branch()
    }

    /// The count of changes ([`Session::revision`]) under which it was read.
    #[must_use]
    pub const fn revision(&self) -> u64 {
        self.revision
    }

    /// The first step that is on it.
    #[must_use]
    pub const fn first(&self) -> u64 {
        self.first
    }

    /// The first step that ever was on it.
    #[must_use]
    pub const fn origin(&self) -> u64 {
        self.origin
    }

    /// The last step that is on it; less than the first where none is.
    #[must_use]
    pub const fn last(&self) -> u64 {
        self.reader.steps()
    }

    /// When the last step was taken, in microseconds: what is on its way is on its way then.
    #[must_use]
    pub const fn end_us(&self) -> u64 {
        self.reader.moment().time_us
    }

    /// How many messages that ended have been let go of: those that are left keep their places if
    /// these are counted, too.
    #[must_use]
    pub const fn forgotten(&self) -> usize {
        self.forgotten
    }

    /// The messages that ended, in the order of their ends.
    #[must_use]
    pub fn arrows(&self) -> &[Arrow] {
        &self.arrows
    }

    /// Returns the messages in flight at the end of the range.
    #[must_use]
    pub fn flying(&self) -> &[Arrow] {
        &self.flying
    }

    /// What else happened, in order.
    #[must_use]
    pub fn dots(&self) -> &[Dot] {
        &self.dots
    }

    /// The operations of each client in turn, in the order in which they were begun.
    #[must_use]
    pub fn bars(&self) -> &[Bar] {
        &self.bars
    }

    /// Returns the arrow of message `id`, if it is in the range.
    #[must_use]
    pub fn arrow(&self, id: MessageId) -> Option<&Arrow> {
        self.arrows.iter().chain(&self.flying).find(|arrow| arrow.id == id)
    }
}

fn entries_of(message: &Message<AnyStateMachine>) -> u32 {
    match message {
        Message::AppendEntries { entries, .. } => u32::try_from(entries.len()).unwrap_or(u32::MAX),
        _ => 0,
    }
}

/// How many operations of a record were begun before a time.
fn begun_before(record: &SharedList<HistoryEntry<AnyStateMachine>>, time_us: u64) -> usize {
    let (mut low, mut high) = (0, record.len());
    while low < high {
        let middle = usize::midpoint(low, high);
        if record.get(middle).is_some_and(|operated| operated.invoked_us < time_us) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    low
}

impl Session {
    /// Up to when [`Self::bars`] knows a branch, in microseconds: up to the cursor at least, and
    /// nearly as far as the branch has been seen.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn bars_until_us(&self, branch: usize) -> u64 {
        self.history().furthest(branch).world.now_us()
    }

    /// The operations that clients began in a window of a branch, and each client's last one before
    /// it. A record of a million is not drawn whole: time is cut into slots of `slot_us`, and of
    /// each only the last operation is given, which is the one that may be long.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn bars(&self, branch: usize, window: Window, slot_us: u64) -> Vec<Bar> {
        let world = &self.history().furthest(branch).world;
        let mut bars = Vec::new();
        for (node, _) in self.names().nodes() {
            let Some(client) = world.node(node).process.client() else { continue };
            let record = client.record();
            let mut end_us = window.from_us;
            loop {
                let begun = begun_before(record, end_us);
                let last = begun.checked_sub(1).and_then(|last| record.get(last));
                bars.extend(last.map(|operated| Bar::new(node, operated)));
                let next = record.get(begun).filter(|next| next.invoked_us <= window.to_us);
                let Some(next) = next else { break };
                end_us = ((next.invoked_us / slot_us + 1) * slot_us).min(window.to_us + 1);
            }
        }
        bars
    }
}
