//! Descriptions of lab-specific messages and trace events, in a form that shared code can pass on.

use lockstep_kernel::transaction::Transaction;

/// A field of a trace event or a message: its name and its value. Neither needs translation.
pub type Field = (&'static str, String);

/// A description of a message that belongs to a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct About {
    /// The transaction.
    pub transaction: Transaction,
    /// The number of the lane aspect that the message concerns, such as a memory line.
    pub line: u8,
    /// The message's name in the protocol's standard terminology.
    pub says: &'static str,
}
