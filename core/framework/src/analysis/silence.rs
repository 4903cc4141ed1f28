//! Silence: what a timer that ran out had waited for, and what kept it.
//!
//! "Its election timer ran out" is half a reason. The timer ran out because nothing came that would
//! have set it anew, and that has causes, too: the leader crashed, a link was cut, the network lost
//! a heartbeat. They are found in the run: the world just before the timer ran out says who was
//! waited for, and the events since it was set say what became of that one's messages (`past`).

mod past;

use lockstep_kernel::event::EventId;
use lockstep_kernel::process::NodeId;

use crate::lab::reader::EventReader;
use crate::lab::{Event, EventKind, Session, TraceEvent};
use crate::raft::client::Client;
use crate::raft::participant::Timer;
use past::Past;

/// What a timer had waited for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Silence {
    /// When the timer was set: the last that came, or the last that was tried.
    pub since: Event,
    /// What should have come since then.
    pub awaited: Awaited,
    /// What kept it, in the order in which it happened.
    pub obstacles: Vec<Obstacle>,
}

/// What should have come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    /// A heartbeat of this leader.
    Leader(NodeId),
    /// A heartbeat of this candidate, which has the node's vote.
    Candidate(NodeId),
    /// Votes for the node itself.
    Votes,
    /// Nothing in particular: nobody led.
    Nobody,
    /// An answer of this node.
    Answer(NodeId),
    /// Any sign of life of this node.
    Sign(NodeId),
}

/// Something that kept what should have come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Obstacle {
    /// What.
    pub kind: Hindrance,
    /// Whose messages were kept, or who did not send any.
    pub from: NodeId,
    /// Whom they were for.
    pub to: NodeId,
    /// The event in which it began.
    pub event: Event,
    /// How many messages it kept, where each has an event of its own.
    pub messages: u32,
}

/// What can keep a message from coming in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hindrance {
    /// The sender was crashed.
    Crashed,
    /// The sender was paused.
    Paused,
    /// The link was cut.
    Cut,
    /// The connection broke.
    Disconnected,
    /// The network lost it.
    Lost,
    /// Somebody lost it by hand.
    LostByHand,
    /// It was still on its way.
    Late,
    /// Somebody held it back.
    Held,
    /// It arrived while the node that waited was paused itself.
    Unread,
    /// It arrived, and did not count.
    Ignored,
    /// The sender did not lead any more.
    SteppedDown,
    /// The sender was not elected.
    NotElected,
    /// The sender voted against.
    Refused,
    /// The clock of the first of the two nodes is not right.
    Clock,
    /// The sender sent nothing in this time.
    Silent,
}

/// Since which event somebody was waited for in vain, if that led to an event: a timer that ran out
/// by itself was set then, and who counts as failed was last heard then.
pub(super) fn awaited_since(session: &Session, event: &Event) -> Option<EventId> {
    match (&event.what, &event.causes[..]) {
        (EventKind::TimedOut(timer), &[since]) if timer.awaits_others() => {
            Some(since).filter(|since| since.step() < event.id.step())
        }
        (EventKind::Noted(TraceEvent::Own(note)), &[_, since]) => {
            session.config().lab().runtime().silent(note).map(|_| since)
        }
        _ => None,
    }
}

impl Silence {
    /// Finds out what was waited for in vain [since](awaited_since) an event, which led to another
    /// one. `events` are those between; the reader stands just before the last step.
    pub(super) fn find(
        session: &Session,
        reader: &EventReader,
        events: &[Event],
        (effect, since): (&Event, EventId),
    ) -> Option<Self> {
        let (node, since) = (effect.node, events.iter().find(|event| event.id == since)?);
        let (world, now) = (&reader.run().world, reader.moment());
        let past = Past { session, world, events, since, now };
        let process = &world.node(node).process;
        let (awaited, mut obstacles) = match &effect.what {
            EventKind::TimedOut(Timer::Election) => past.election(process.server()?),
            EventKind::TimedOut(_) => {
                let asked = process.client().map(Client::target).or_else(|| past.asked(node))?;
                (Awaited::Answer(asked), past.unanswered(node, asked))
            }
            EventKind::Noted(TraceEvent::Own(note)) => {
                let silent = session.config().lab().runtime().silent(note)?;
                (Awaited::Sign(silent), past.unheard(silent, node))
            }
            _ => return None,
        };
        obstacles.sort_by_key(|obstacle| obstacle.event.id);
        Some(Self { since: since.clone(), awaited, obstacles })
    }
}

impl Obstacle {
    const fn new(kind: Hindrance, (from, to): (NodeId, NodeId), event: Event) -> Self {
        Self { kind, from, to, event, messages: 1 }
    }
}
