//! The waiting messages, and the slot of each.
//!
//! A message takes the first free slot when it is sent, and keeps it. Slots are found by replaying
//! the latest arrivals and departures, so Undo, a seek and a link all show the same picture.

use lockstep_core::lab::Choice;
use lockstep_core::lab::view::{MessageKind, MessageView, message_kind};
use lockstep_core::sim::event::EventKind;
use lockstep_core::sim::network::{MessageId, Transport};
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::time::Moment;

use crate::shared::run::Run;

/// The least number of steps that are replayed. The first of them is a multiple of this, so that it
/// rarely changes.
const REPLAYED_STEPS: u64 = 256;

/// A message that waits for a tap.
#[derive(Clone, Debug)]
pub(crate) struct Waiting {
    pub(crate) message: MessageView,
    /// Whether an earlier message on its stream has to arrive first.
    pub(crate) is_behind: bool,
}

/// A change of the set of waiting messages.
#[derive(Clone, Copy, Debug)]
enum Change {
    Sent(MessageId, MessageKind),
    Gone(MessageId),
}

/// The waiting messages at one moment, with their recent history.
#[derive(Clone, Debug)]
pub(crate) struct Queue {
    /// The moment, its digest, and the number of messages in the picture's view.
    read_at: (Moment, u64, usize),
    /// The messages, in the order in which they were sent.
    pub(crate) waiting: Vec<Waiting>,
    changes: Vec<Change>,
    has_streams: bool,
}

impl Queue {
    /// Lists the held messages of the scene, without their history.
    pub(crate) fn of_scene(run: &Run) -> Self {
        let held = run.scene.view.messages.iter().filter(|message| message.held);
        Self {
            read_at: Self::key(run),
            waiting: held.map(|it| Waiting { message: it.clone(), is_behind: false }).collect(),
            changes: Vec::new(),
            has_streams: false,
        }
    }

    /// Reads the queue at the cursor, at which the session must rest.
    pub(crate) fn read(run: &Run) -> Self {
        let (session, scene) = (&run.session, &run.scene);
        let held = session.waiting();
        // A picture may leave nodes out, and their messages. Those of other layers stay hidden.
        let is_whole =
            held.iter().all(|it| scene.view.messages.iter().any(|view| view.id == it.id));
        let whole = (!is_whole && scene.layout.lab == scene.lab).then(|| session.view(0));
        let messages = &whole.as_ref().unwrap_or(&scene.view).messages;
        let waiting = held.iter().filter_map(|it| {
            let message = messages.iter().find(|message| message.id == it.id)?.clone();
            Some(Waiting { message, is_behind: it.is_behind })
        });
        let waiting: Vec<_> = waiting.collect();
        let mut changes = changes(run, &waiting);
        let is_hidden = |id: &MessageId| {
            held.iter().any(|it| it.id == *id) && !messages.iter().any(|it| it.id == *id)
        };
        changes.retain(|change| !matches!(change, Change::Sent(id, _) if is_hidden(id)));
        let has_streams = session.config().transport == Transport::Streams;
        Self { read_at: Self::key(run), waiting, changes, has_streams }
    }

    fn key(run: &Run) -> (Moment, u64, usize) {
        (run.scene.moment, run.scene.digest, run.scene.view.messages.len())
    }

    /// Tells whether it was read for the scene that is shown.
    pub(crate) fn is_current(&self, run: &Run) -> bool {
        self.read_at == Self::key(run)
    }

    /// Returns the message in each slot of the inbox that `takes` some of the messages.
    pub(super) fn seat(
        &self,
        mut seats: Seats,
        takes: &dyn Fn(MessageId, MessageKind) -> bool,
    ) -> Vec<Option<MessageId>> {
        let mut own: Vec<(MessageId, bool)> = Vec::new();
        for change in &self.changes {
            match *change {
                Change::Sent(id, kind) if takes(id, kind) => own.push((id, false)),
                Change::Gone(id) if own.iter().any(|it| it.0 == id) => own.retain(|it| it.0 != id),
                _ => continue,
            }
            let mut senders = 0_u64;
            for (id, is_behind) in &mut own {
                let sender = 1 << (id.from.0 % 64);
                *is_behind = self.has_streams && senders & sender != 0;
                senders |= sender;
            }
            seats.update(&own);
        }
        let now = self.waiting.iter().filter(|it| takes(it.message.id, it.message.kind));
        seats.update(&now.map(|it| (it.message.id, it.is_behind)).collect::<Vec<_>>());
        seats.slots
    }
}

/// Lists the latest changes. They begin with the messages that were waiting before them.
fn changes(run: &Run, waiting: &[Waiting]) -> Vec<Change> {
    let last = run.session.steps();
    let first = (last / REPLAYED_STEPS).saturating_sub(1) * REPLAYED_STEPS;
    let events = run.session.events(first, last);
    let start =
        events.iter().rposition(|it| matches!(it.what, EventKind::Chosen(Choice::Manual(true))));
    let mut older: Vec<_> =
        waiting.iter().map(|it| (it.message.sent_us, it.message.id, it.message.kind)).collect();
    let mut recent = Vec::new();
    for event in &events[start.unwrap_or(0)..] {
        match &event.what {
            EventKind::Sent { id, message, .. } if id.from != id.to => {
                recent.push(Change::Sent(*id, message_kind(message)));
            }
            EventKind::Delivered { id, sent_us, message }
            | EventKind::Lost { id, sent_us, message, .. }
                if id.from != id.to =>
            {
                older.push((*sent_us, *id, message_kind(message)));
                recent.push(Change::Gone(*id));
            }
            // A paused node handles a delivered message only later.
            EventKind::Chosen(Choice::Deliver(id)) => recent.push(Change::Gone(*id)),
            _ => {}
        }
    }
    older.retain(|it| {
        !recent.iter().any(|change| matches!(change, Change::Sent(id, _) if *id == it.1))
    });
    arrange(&mut older, |(sent_us, id, _)| {
        (*sent_us, u64::from(id.from.0) << 40 | u64::from(id.count) << 8 | u64::from(id.copy))
    });
    older.into_iter().map(|(_, id, kind)| Change::Sent(id, kind)).chain(recent).collect()
}

/// The slots of one inbox.
#[derive(Debug)]
pub(super) struct Seats {
    slots: Vec<Option<MessageId>>,
    /// Whether the last slot becomes the button that unfolds the others when they do not all fit.
    folds_in_last: bool,
}

impl Seats {
    pub(super) fn new(count: usize, folds_in_last: bool) -> Self {
        Self { slots: vec![None; count], folds_in_last }
    }

    /// Seats the newest messages that can be delivered, and then those behind them. `waiting` is in
    /// the order of sending, and tells whether each is behind another.
    fn update(&mut self, waiting: &[(MessageId, bool)]) {
        let is_folded = self.folds_in_last && waiting.len() > self.slots.len();
        let room = self.slots.len().saturating_sub(usize::from(is_folded));
        let ready = waiting.iter().rev().filter(|it| !it.1);
        let shown: Vec<_> = ready.chain(waiting.iter().filter(|it| it.1)).take(room).collect();
        let is_shown = |id: MessageId| shown.iter().any(|it| it.0 == id);
        for (index, slot) in self.slots.iter_mut().enumerate() {
            slot.take_if(|id| index >= room || !is_shown(*id));
        }
        for (id, _) in waiting.iter().filter(|it| is_shown(it.0)) {
            if !self.slots.contains(&Some(*id))
                && let Some(free) = self.slots.iter_mut().find(|slot| slot.is_none())
            {
                *free = Some(*id);
            }
        }
    }
}
