//! The reader's focus within a run: the line that the lanes show, and the followed transaction.
//!
//! A node can have several states at once, such as one per cache line. The timeline's lanes show
//! the chosen one. Following a transaction keeps its messages lit and dims the rest.

use lockstep_core::registry::OwnLandmark;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::time::Moment;
use lockstep_core::sim::transaction::Transaction;

/// The parts of a run that are chosen or highlighted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// The line whose states the timeline's lanes show.
    pub line: u8,
    /// The transaction that is highlighted on the stage and the timeline.
    pub followed: Option<Transaction>,
    /// The transaction that is traced through the stage's layers, but not on the timeline.
    pub traced: Option<Transaction>,
    /// The message under the pointer, on the stage or on the timeline.
    pub lit: Option<MessageId>,
    /// The transaction under the pointer.
    pub pointed: Option<Transaction>,
    /// Whether a lab with two tables shows the second.
    pub second_table: bool,
    /// Whether a tap in the lock lab asks for a shared lock, and not an exclusive one.
    pub wants_shared: bool,
    /// Whether the reader wants the logs as a table. `None` until the reader has chosen.
    pub log_table: Option<bool>,
    /// Whether the reader wants a lab's detailed picture in place of its simple one. `None` until
    /// the reader has chosen.
    pub is_detailed: Option<bool>,
    /// Whether the reader wants the picture of a lock's lease. `None` until the reader has chosen.
    pub shows_lease: Option<bool>,
    /// The moment of the request that has last chosen `line` on the reader's behalf.
    pub request: Option<Moment>,
    /// Whether the reader wants Raft's strips open. `None` until the reader has chosen.
    pub shows_raft: Option<bool>,
    /// The step of a story that has last chosen the layer on the stage.
    pub step: Option<usize>,
    /// Whether the reader has chosen another layer since. It stays until the next step.
    pub keeps_layer: bool,
    /// The item that is highlighted in a lab's table.
    pub mark: Option<OwnLandmark>,
}
