//! PBFT, after Castro and Liskov, *Practical Byzantine Fault Tolerance* (1999). Section numbers
//! refer to that paper.
//!
//! Read `ordering` first: it has the three phases. `view_change` replaces a faulty primary, `state`
//! executes requests and takes checkpoints, `catch_up` makes up for lost messages, and `log` for
//! crashes; `snapshot` keeps its journal short.
//! This module has no code for lying: a liar runs it too.

mod catch_up;
mod client;
mod cluster;
mod log;
mod message;
mod old;
mod ordering;
mod signed;
mod snapshot;
mod state;
mod statement;
mod view_change;

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::planted::Planted;
use lockstep_kernel::process::{NodeId, Process, RawContext};

use super::{Bug, Setting, Timer};
pub use client::Client;
pub use cluster::Cluster;
pub use log::{Journal, Record, Seats, Slot};
pub use message::{Event, Message, Phase};
pub use signed::Signed;
pub use snapshot::{Snapshot, records_from, records_written};
pub use state::{Stable, State};
pub use statement::{
    Checkpoint, Command, NewView, Number, Reply, Request, Status, View, ViewChange, Vote,
};

type Context<'a> = RawContext<'a, Message, Timer, Journal, Event>;

/// A replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    pub(super) id: NodeId,
    pub(super) cluster: Cluster,
    bugs: Planted<Bug>,
    /// With fast reads, the number that it must have executed before it answers one.
    pub(super) reads_from: Option<Number>,

    /// The disk's content, including writes that are not yet synced.
    pub(super) journal: Journal,

    // A restart rebuilds these fields from the journal.
    /// The view that it is in, or is waiting for.
    pub(super) view: View,
    /// Its own view change, while it waits for a view.
    view_change: Option<Signed<ViewChange>>,
    /// The first message of the view that it entered last. View 0 has none.
    new_view: Option<Signed<NewView>>,
    /// The last view in which it has executed a request.
    served_view: View,
    /// The highest number that has a command in the view that it entered last.
    pub(super) assigned: Number,
    pub(super) log: BTreeMap<Number, Slot>,
    pub(super) state: State,
    pub(super) stable: Rc<Stable>,
    /// Its own checkpoints that are not yet stable, oldest first.
    checkpoints: Vec<(Checkpoint, State)>,

    // A crash loses these fields.
    /// The snapshot that shortens the journal once the records that it replaces are on disk.
    next_snapshot: Option<Rc<Snapshot>>,
    /// The requests that it has received and not executed, oldest first: one for each client.
    pub(super) pending: Vec<Signed<Request>>,
    /// The votes for a view that has not begun here, or above the window.
    early: Vec<(NodeId, Phase, Vote)>,
    /// The other replicas' checkpoints above its stable one.
    checkpoint_votes: Vec<(NodeId, Checkpoint)>,
    /// Each other replica's latest view change.
    view_changes: Vec<Signed<ViewChange>>,
    /// The highest number that others have mentioned since its last status.
    rumoured: Number,
    /// Whether each timer is running.
    running: [bool; Timer::ALL.len()],
    has_crashed: bool,
}

impl Replica {
    /// Creates replica `id` of `cluster`, in view 0.
    #[must_use]
    pub fn of(id: NodeId, cluster: Cluster) -> Self {
        Self {
            id,
            cluster,
            bugs: Planted::default(),
            reads_from: None,
            journal: Journal::default(),
            view: 0,
            view_change: None,
            new_view: None,
            served_view: 0,
            assigned: 0,
            log: BTreeMap::new(),
            state: State::default(),
            stable: Rc::new(Stable::initial()),
            checkpoints: Vec::new(),
            next_snapshot: None,
            pending: Vec::new(),
            early: Vec::new(),
            checkpoint_votes: Vec::new(),
            view_changes: Vec::new(),
            rumoured: 0,
            running: [false; Timer::ALL.len()],
            has_crashed: false,
        }
    }

    /// Returns the primary of its view.
    #[must_use]
    pub fn primary(&self) -> NodeId {
        self.cluster.primary(self.view)
    }

    /// Tells whether it has left a view, and waits for the next to begin.
    #[must_use]
    pub const fn is_changing(&self) -> bool {
        self.view_change.is_some()
    }

    /// Tells whether it is the primary of a view that has begun.
    #[must_use]
    pub fn is_primary(&self) -> bool {
        !self.is_changing() && self.primary() == self.id
    }

    fn is_backup(&self) -> bool {
        !self.is_changing() && self.primary() != self.id
    }

    fn quorum(&self) -> u32 {
        let is_fixed = self.bugs.has(Bug::QuorumIgnoresSize);
        if is_fixed { 2 * self.cluster.tolerated() + 1 } else { self.cluster.quorum }
    }

    /// Tells whether a quorum has signed a statement.
    fn is_certified<T>(&self, certificate: &Signed<T>) -> bool {
        certificate.signers().len() >= self.quorum()
    }

    const fn peers(&self) -> NodeSet {
        self.cluster.replicas().without(self.id)
    }

    /// Sends a message to every other replica.
    fn multicast(&self, message: &Message, context: &mut Context<'_>) {
        self.peers().iter().for_each(|peer| context.send(peer, message.clone()));
    }

    /// Does all that an event has made possible, and then starts and stops the timers.
    fn conclude(&mut self, context: &mut Context<'_>) {
        loop {
            self.execute_decided(context);
            if let Some(index) = self.early.iter().position(|(.., vote)| !self.is_early(vote)) {
                let (from, phase, vote) = self.early.remove(index);
                self.on_vote(from, (phase, vote), context);
            } else if !self.propose_next(context) {
                break;
            }
        }
        for (timer, is_needed) in
            [(Timer::View, self.needs_view_timer()), (Timer::Resend, self.is_waiting())]
        {
            if !is_needed {
                self.stop(timer, context);
            } else if !std::mem::replace(&mut self.running[usize::from(timer)], true) {
                let delay_us = match timer {
                    Timer::View => self.view_timeout_us(),
                    Timer::Resend => self.cluster.resend_us,
                };
                context.set_steady_timer(timer, delay_us);
            }
        }
    }

    /// Stops a timer. If it is still needed, [`Self::conclude`] starts it again.
    fn stop(&mut self, timer: Timer, context: &mut Context<'_>) {
        if std::mem::take(&mut self.running[usize::from(timer)]) {
            context.cancel_timer(timer);
        }
    }

    /// Stops waiting for what it has just executed.
    fn on_progress(&mut self, context: &mut Context<'_>) {
        // Only the oldest request restarts the view timer, or a primary could starve one client by
        // serving the others.
        let is_served = self.pending.first().is_some_and(|it| self.state.covers(it));
        if self.is_backup() && (is_served || self.bugs.has(Bug::AnyRequestResetsTimer)) {
            self.stop(Timer::View, context);
        }
        self.pending.retain(|request| !self.state.covers(request));
        self.stop(Timer::Resend, context);
    }
}

impl Process for Replica {
    type Message = Message;
    type Timer = Timer;
    type Durable = Journal;
    type Operation = Infallible;
    type TraceEvent = Event;

    fn start(&mut self, context: &mut Context<'_>) {
        if self.has_crashed {
            self.resume_view(context);
            self.resend(context);
            self.conclude(context);
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<'_>) {
        match message {
            Message::Request(request) => self.on_request(from, request, context),
            Message::FastRead(request) => self.on_fast_read(&request, context),
            Message::Vote(phase, vote) => self.on_vote(from, (phase, vote), context),
            Message::Checkpoint(checkpoint) => self.on_checkpoint(from, checkpoint, context),
            Message::ViewChange(view_change) => self.on_view_change(view_change, context),
            Message::NewView(new_view) => self.on_new_view(&new_view, context),
            Message::Status(status) => self.on_status(from, status, context),
            Message::State(stable) => self.on_state(stable, context),
            Message::Decision(commits) => self.on_decision(commits, context),
            Message::Reply(_) => {}
        }
        self.conclude(context);
    }

    fn timeout(&mut self, timer: Timer, context: &mut Context<'_>) {
        self.running[usize::from(timer)] = false;
        match timer {
            Timer::View => {
                context.trace(|| Event::Suspected(self.view + 1));
                self.leave_view(self.view + 1, context);
            }
            Timer::Resend => self.resend(context),
        }
        self.conclude(context);
    }

    fn synced(&mut self, disk: &Journal, _: &mut Context<'_>) {
        self.shorten_journal(disk);
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = Bug::numbered(bug) {
            self.bugs.set(bug, planted);
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        if Setting::numbered(setting) == Some(Setting::FastReads) {
            // Until now a client may have accepted a write that only f + 1 replicas have executed.
            // A quorum is prepared for it, so fast reads wait for all that is prepared.
            let prepared = self.slots_after(0).filter(|(_, slot)| slot.prepared.is_some());
            let last = prepared.map(|(number, _)| number).max().unwrap_or(0);
            self.reads_from = (value == 1).then(|| self.reads_from.unwrap_or(last));
        }
    }

    fn requester(&self, message: &Message) -> Option<NodeId> {
        let (Message::Request(request) | Message::FastRead(request)) = message else { return None };
        Some(request.client)
    }

    fn durable(&self) -> Journal {
        self.journal.clone()
    }

    fn recover(&self, journal: &Journal) -> Self {
        let Self { id, cluster, bugs, reads_from, .. } = *self;
        let mut replica = Self { bugs, reads_from, has_crashed: true, ..Self::of(id, cluster) };
        for record in journal.iter() {
            // A restart: take each vote and decision from the disk, and execute the decided
            // requests again.
            // Rule: restart
            replica.apply(record, None);
            while replica.execute_next().is_some() {}
        }
        Self { journal: journal.clone(), ..replica }
    }
}
