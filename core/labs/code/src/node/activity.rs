//! The record of what a server's code did. Checks and pictures read it; no step depends on it.

use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::{Message, Statement};

/// The latest event that a server's code has handled.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Activity {
    /// The number of events that the server has handled, over all its restarts.
    pub number: u64,
    /// The step of the run.
    pub step: u64,
    /// The event.
    pub trigger: Trigger,
    /// The line on which the handler begins, or on which `sleep` was called. 0 if there is none.
    pub line: u32,
    /// The file of that line, in a Go program.
    pub file: Option<&'static str>,
    /// The messages that the code sent, each with its receiver.
    pub sent: Vec<(NodeId, Message)>,
    /// The values that the code delivered, as JSON.
    pub delivered: Vec<Text>,
    /// The entries that a Go program applied: each index, and the command as JSON.
    pub applied: Vec<(i64, Text)>,
    /// The statements of a course's adapter, each after the number of entries applied before it.
    pub statements: Vec<(usize, Statement)>,
    /// The index with which the service has called `Snapshot`, if the code has then stopped.
    pub snapshot_index: Option<i64>,
    /// The first lines that a Go program printed.
    pub printed: Vec<Text>,
    /// The keys that the starting code did not find on the disk, each with the line of its `load`.
    pub missing: Vec<(Text, u32)>,
    /// The fields that changed.
    pub changes: Vec<Change>,
}

/// An event that makes a server's code run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Trigger {
    /// The node starts, and its file runs from the top.
    #[default]
    Start,
    /// A message arrives from a node, or with `None` from the user.
    Message(Option<NodeId>, Message),
    /// The timer with this name expires.
    Timer(&'static str),
}

/// A change of a field.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    /// The field's name.
    pub field: &'static str,
    /// The old value, as shortened JSON.
    pub old: Text,
    /// The new value.
    pub new: Text,
}

/// A line of a server's console.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Line {
    /// The true time, in microseconds.
    pub time_us: u64,
    /// The step of the run.
    pub step: u64,
    /// The shortened text. It is untrusted.
    pub text: Text,
}
