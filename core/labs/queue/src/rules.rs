//! The queue's main rules, and the trace events in which they fire.

use lockstep_framework::lab::declared::{Rule as Row, declare};

use super::protocol::note::TraceEvent;

declare! {
    /// A rule of the protocol.
    Rule: Row {
        /// The owner stores a message, and copies it to the replicas.
        AcceptPut = Row::new("accept_put", "storing", "put", ""),
        /// A delivered message is hidden, but kept.
        Deliver = Row::new("deliver", "delivering", "deliver_to", ""),
        /// A message that is not acknowledged in time is requeued.
        Redeliver = Row::new("redeliver", "delivering", "expire", ""),
        /// An acknowledged message is done.
        Acknowledge = Row::new("acknowledge", "delivering", "ack", ""),
        /// A broker that adopts a ring sends messages to their new brokers.
        Rebalance = Row::new("rebalance", "handover", "hand_over", ""),
        /// The ledger records a repeated effect only once.
        BookOnce = Row::new("book_once", "ledger", "receive", ""),
        /// A producer numbers a message, and sends it.
        SendPut = Row::new("send_put", "producer", "fill_window", "").minor(),
        /// A broker stores no repeat.
        Deduplicate = Row::new("deduplicate", "storing", "put", "").minor(),
        /// A message that was delivered too often is set aside.
        DeadLetter = Row::new("dead_letter", "delivering", "requeue", "").minor(),
        /// A consumer acknowledges after its work.
        FinishWork = Row::new("finish_work", "consumer", "finish", "").minor(),
    }
}

/// Returns the rule that fires in a trace event, if any.
pub(crate) const fn of(note: &TraceEvent) -> Option<Rule> {
    Some(match note {
        TraceEvent::Accepted(_) => Rule::AcceptPut,
        TraceEvent::Delivered(..) => Rule::Deliver,
        TraceEvent::TimedOut(_) => Rule::Redeliver,
        TraceEvent::Done(_) => Rule::Acknowledge,
        TraceEvent::RingChanged(_) => Rule::Rebalance,
        TraceEvent::BookedBefore(_) => Rule::BookOnce,
        TraceEvent::Put(_) => Rule::SendPut,
        TraceEvent::Deduplicated(_) => Rule::Deduplicate,
        TraceEvent::DeadLettered(_) => Rule::DeadLetter,
        TraceEvent::Worked(_) => Rule::FinishWork,
        _ => return None,
    })
}
