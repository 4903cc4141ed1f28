//! Explains a failure by the few moments that lead to it.
//!
//! A replay gives the `trace` of the code's events. The `selection` walks back along the causes of
//! the finding, and keeps up to five of them. A moment states what the run shows, in the program's
//! own names. It never says how to fix the code.
//!
//! Because the moments come from a replay, a test's runs record nothing for them.

mod details;
mod selection;
mod trace;
mod wording;

use lockstep_framework::lab::Session;
use lockstep_kernel::event::LossReason;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::{Finding, State};

/// The most moments of a failure.
pub const MAX_MOMENTS: usize = 5;

/// One moment on the way to a failure. Its texts are untrusted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyMoment {
    /// The step of the run.
    pub step: u64,
    /// The true time, in microseconds.
    pub time_us: u64,
    /// The node on which it happens. A lost message's is its sender.
    pub node: NodeId,
    /// The event.
    pub deed: Deed,
    /// The message that the node handles.
    pub received: Option<Passage>,
    /// The one of its messages that matters.
    pub sent: Option<Passage>,
    /// The messages and fields, each after the function of the API that it belongs to.
    pub details: Vec<(&'static str, String)>,
    /// The fields that have not changed, if they are too many to stand among the details.
    pub unchanged: String,
    /// The facts that tie it to the failure.
    pub remarks: Vec<Remark>,
    /// The line on which its handler begins.
    pub handler: Option<u32>,
    /// The line that it leads to. A crash has none.
    pub line: Option<u32>,
    /// The file of that line, in a Go program.
    pub file: Option<&'static str>,
    /// The number of events like it in the last 5 s, if the failure is one of progress; else 1.
    pub repeats: usize,
    /// Whether a reader should begin with it.
    pub is_key: bool,
    /// The state of each server afterwards; `None` if it is down.
    pub states: Vec<Option<State>>,
}

/// A message of a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Passage {
    /// The node at its other end.
    pub peer: NodeId,
    /// The index of the moment at its other end, if that is one of the failure's.
    pub moment: Option<usize>,
}

/// The event of a moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deed {
    /// The code runs from the top for the first time.
    Starts,
    /// It does so after a crash.
    Restarts,
    /// The node crashes.
    Crashes,
    /// The code stops at an error or a limit.
    Stops,
    /// The node takes this role in this term.
    Becomes(State, u64),
    /// The node commits up to this index.
    Commits(u32),
    /// The node delivers this value.
    Delivers(Text),
    /// The node sends a message to this client, or back to this sender.
    Answers(NodeId),
    /// The node sends a message of this type to several servers.
    Sends(Text),
    /// The node handles a message from this node, or from the user.
    Handles(Option<NodeId>),
    /// The timer with this name expires.
    Expires(&'static str),
    /// A message to this node is lost.
    Loses(NodeId, LossReason),
    /// The work is overdue.
    Overdue,
    /// The node applies up to this index.
    Applies(i64),
    /// The node gives this candidate its vote.
    Votes(NodeId),
    /// The node's `Start` is offered this many commands.
    IsOffered(usize),
    /// The node's service continues from the snapshot with this index.
    Installs(i64),
    /// A Raft in Go makes a call of this type to this server, after a sleep.
    Calls(Text, NodeId),
    /// The node's calls have not returned.
    Hangs,
}

/// A fact about a moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remark {
    /// The starting code did not find these keys on the disk.
    NotOnDisk(Vec<Text>),
    /// The node sends the same message as in the moment with this index.
    SameAs(usize),
    /// The handled message was sent in this earlier term, this many microseconds before.
    Stale(u64, u64),
    /// The handled message answers this one, and the node has sent this other one since.
    Outdated(String, String),
    /// A fault has made the timer expire before its time.
    FiredEarly,
    /// The node has handled this very message before.
    Duplicate,
    /// The log of this node has this length, and this last term.
    LogEnds(NodeId, usize, u64),
    /// The entry at this index has this term, and these servers hold it.
    Holders(usize, u64, NodeSet),
    /// Answers to the same message have come from these servers.
    AnsweredBy(NodeSet),
    /// This other server leads this later term.
    Superseded(NodeId, u64),
    /// This is the last event that changes a field on any server.
    LastChange,
    /// The node has got a message from this leader of its term, this many microseconds before.
    HeardLeader(NodeId, u64),
    /// The node has got no message from this leader of its term since its win, this many
    /// microseconds before.
    SilentLeader(NodeId, u64),
    /// The event's own code has returned, but from here on this call does not.
    LastToReturn(Text),
    /// This call begins here, and does not return.
    NeverReturns(Text),
    /// The voter has had this command, and this candidate has never been sent it.
    Lacks(NodeId, Text),
    /// This command has reached only these servers, which are no majority.
    SentOnlyTo(Text, NodeSet),
    /// This command is from this earlier term, and the leader has been offered none in its own.
    OfTerm(Text, u64),
    /// The node starts without a snapshot, although it has had one.
    NoSnapshot,
    /// The service has called `Snapshot` with this index, which it does late on purpose.
    SnapshotCalled(i64),
    /// The node saves a snapshot from this message, before its service calls `Snapshot`.
    SavedBeforeCall,
}

/// Finds the moments that lead to `finding`, with which the session's branch fails in `step`. They
/// are in order of time. There are fewer than three only if no more has happened, or if a Go
/// program never waits.
#[must_use]
pub fn key_moments(session: &Session, finding: &Finding, step: u64) -> Vec<KeyMoment> {
    let trace = trace::Trace::read(session, step);
    let source = session.config().program().map_or("", |program| &program.source);
    details::moments(&trace, &selection::select(&trace, finding), finding, source)
}
