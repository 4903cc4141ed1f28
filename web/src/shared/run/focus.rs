//! What is looked at among all that belongs together: one of the things that lanes can be painted
//! for, and one transaction.
//!
//! A node may have as many faces as it has lines of memory, say. One of them is the chosen one: it
//! paints the lanes of the timeline. A transaction can be followed: all that belongs to it stays
//! lit, and the rest is dimmed.

use lockstep_core::registry::OwnLandmark;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::time::Moment;
use lockstep_core::sim::transaction::Transaction;

/// What is looked at.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Focus {
    /// Which of the things is chosen that lanes can be painted for.
    pub line: u8,
    /// The transaction that is followed.
    pub followed: Option<Transaction>,
    /// What is followed through the layers of a stage, where the timeline knows nothing of it.
    pub traced: Option<Transaction>,
    /// The message that is pointed at, on the stage or on the timeline.
    pub lit: Option<MessageId>,
    /// The transaction that is pointed at.
    pub pointed: Option<Transaction>,
    /// Whether the second table is shown, where a lab has two, and not the first.
    pub second_table: bool,
    /// Whether the reader wants the logs as a table. `None` until the reader has chosen.
    pub log_table: Option<bool>,
    /// Whether the reader wants a lab's detailed picture in place of its simple one. `None` until
    /// the reader has chosen.
    pub is_detailed: Option<bool>,
    /// The moment of the request that has last chosen `line` on the reader's behalf.
    pub request: Option<Moment>,
    /// What is looked at in a table.
    pub mark: Option<OwnLandmark>,
}
