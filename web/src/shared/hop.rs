//! A message as a part of a beat, which a lab's layout and its words are asked about.

use lockstep_core::lab::machine::AnyStateMachine;
use lockstep_core::lab::view::MessageView;
use lockstep_core::raft::message::Message;
use lockstep_core::sim::time::Moment;

/// A message of a beat.
#[derive(Clone, Debug)]
pub struct Hop {
    pub(crate) message: MessageView,
    pub(crate) payload: Message<AnyStateMachine>,
    /// The moment of its arrival or its loss, or else the end of the beats.
    pub(crate) end: Moment,
    pub(crate) outcome: Outcome,
    /// Whether it carries the name of its kind, from its start to its end.
    pub(crate) is_named: bool,
    /// The first entry of its receiver's log that it replaces.
    pub(crate) replaces: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Arrived,
    Lost,
    Flying,
}

/// The part that a message has in the beats of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Followed {
    InWave,
    /// It works for a layer, which the lab's words name.
    InLayer(u8),
    Not,
}
