//! The trail of a transaction: its messages in order, from the request to the last acknowledgement.
//!
//! If messages name their transaction, a trail is read from the messages of a [`TimelineData`],
//! with no bookkeeping in the run. The timeline data may extend past the cursor, so each query here
//! takes a step and ignores messages sent after it.
//!
//! [`TimelineData`]: crate::analysis::timeline_data::TimelineData

use lockstep_kernel::event::EventId;
use lockstep_kernel::order::arrange;
use lockstep_kernel::transaction::Transaction;

use crate::analysis::timeline_data::{Arrow, End, TimelineData};

impl Arrow {
    /// Whether it belongs to a transaction.
    #[must_use]
    pub fn is_of(&self, transaction: Transaction) -> bool {
        self.about.is_some_and(|about| about.transaction == transaction)
    }

    /// Returns how the message ended and when, in microseconds, or `None` if it is still in flight
    /// after `step`.
    #[must_use]
    pub fn ended_by(&self, step: u64) -> Option<(End, u64)> {
        let is_over = matches!(self.end, End::Arrived | End::Lost(_)) && self.event.step() <= step;
        is_over.then_some((self.end, self.end_us))
    }
}

/// Returns the messages of `transaction` in `timeline_data` that were sent by the end of `step`, in
/// the order of sending.
#[must_use]
pub fn trail(timeline_data: &TimelineData, transaction: Transaction, step: u64) -> Vec<Arrow> {
    let all = timeline_data.arrows().iter().chain(timeline_data.flying());
    let own = all.filter(|arrow| arrow.is_of(transaction) && arrow.sent.step() <= step);
    let mut own: Vec<Arrow> = own.copied().collect();
    let key = |event: EventId| (event.step(), event.ordinal().into());
    // By the last of the keys first.
    arrange(&mut own, |arrow| key(arrow.event));
    arrange(&mut own, |arrow| (arrow.id.to.0.into(), 0));
    arrange(&mut own, |arrow| key(arrow.sent));
    own
}

/// The last transactions of which a message has ended by the end of a step and that are not among
/// those `open`, with their lines: at most `most`, that which ended last first.
#[must_use]
pub fn finished(
    timeline_data: &TimelineData,
    step: u64,
    most: usize,
    open: impl Fn(Transaction) -> bool,
) -> Vec<(Transaction, u8)> {
    let mut found: Vec<(Transaction, u8)> = Vec::new();
    // Arrows lie in the order of their ends.
    let ended = timeline_data.arrows().partition_point(|arrow| arrow.event.step() <= step);
    for about in timeline_data.arrows()[..ended].iter().rev().filter_map(|arrow| arrow.about) {
        if found.len() == most {
            break;
        }
        let one = (about.transaction, about.line);
        if !found.contains(&one) && !open(about.transaction) {
            found.push(one);
        }
    }
    found
}
