//! The origin of a command, and its effects besides the answer.

use super::Owner;
use super::command::Answer;
use super::note::TraceEvent;

/// The origin of a command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Origin {
    /// The calling client, or `None` if the leader proposed the command by itself.
    pub owner: Option<Owner>,
    /// The client's request number.
    pub request: u64,
    /// The index of the command's entry in the Raft log.
    pub index: u64,
    /// The term of its entry.
    pub term: u64,
}

/// The effects of a command besides its answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Effects {
    /// New answers to earlier requests: the client, its request number and the answer.
    pub answers: Vec<(Owner, u64, Answer)>,
    /// The trace events.
    pub notes: Vec<TraceEvent>,
    /// Whether tracing is off, so that no trace events are collected.
    pub is_quiet: bool,
}

impl Effects {
    /// Records a trace event, unless tracing is off.
    pub(super) fn trace(&mut self, note: TraceEvent) {
        if !self.is_quiet {
            self.notes.push(note);
        }
    }
}
