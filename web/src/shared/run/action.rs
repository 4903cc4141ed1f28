//! What every view may do: it concerns the run, which all of them show.

use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::NodeId;

use crate::shared::run::Selection;
use crate::shared::run::history::Picked;
use crate::shared::run::speed::Speed;

/// Something that any view may do.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    /// Something about playing.
    Play(Play),
    /// Something was selected, or nothing.
    Select(Option<Selection>),
    /// A server or client was clicked: what that means depends on the tool in hand.
    Touch(NodeId),
    /// A message is pointed at, or none any more.
    Light(Option<MessageId>),
    /// An operation of a client is looked at, or none any more.
    Pick(Option<Picked>),
    /// The cursor goes to another branch.
    Branch(usize),
}

/// Playing, and where the cursor goes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Play {
    /// Time passes.
    Start,
    /// Time stands still.
    Stop,
    /// One or the other.
    Toggle,
    /// The cursor goes so many events further, or back where negative.
    Step(i64),
    /// The cursor goes to a time, in microseconds.
    Seek(u64),
    /// The cursor goes so many microseconds further, or back where negative.
    SeekBy(i64),
    /// The cursor goes to the end of what has been seen.
    SeekEdge,
    /// Another speed.
    Speed(Speed),
    /// So many stops faster, or slower where negative.
    Faster(i8),
}

/// Why something cannot be done now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// No node is selected.
    SelectNode,
    /// No server is selected.
    SelectServer,
    /// No message is selected.
    SelectMessage,
    /// The message has arrived or was lost.
    MessageGone,
    /// The node is down.
    IsDown,
    /// The node is up.
    IsUp,
    /// The node is paused.
    IsPaused,
    /// No timer runs on the node.
    NoTimer,
    /// There is only one node.
    NobodyElse,
    /// No link is cut.
    NothingCut,
    /// The cluster has no client.
    NoClients,
    /// A partition needs a node on either side.
    OneSided,
    /// The page is replaying and not there yet.
    Travelling,
    /// The run is at its beginning.
    AtStart,
    /// Nothing will ever happen by itself.
    NothingAhead,
    /// No message waits to be delivered.
    NothingWaits,
    /// The user has made no move.
    NothingToUndo,
    /// No move was undone since the last one.
    NothingToRedo,
    /// No note lies this way.
    NoNote,
    /// No server leads.
    NobodyLeads,
    /// What is to be added to a key is no whole number, or too large.
    NoAmount,
    /// The node is no server, or the lab's servers cannot lie.
    CannotLie,
    /// The node writes to no disk.
    NoDisk,
    /// Every client is down, paused or waiting for an answer.
    ClientsBusy,
}
