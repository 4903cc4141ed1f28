//! The queue's guarantees, checked from outside after every step.
//!
//! The checks keep their own records. They read a broker's messages from its disk, entry by entry,
//! and not from its memory. They read a consumer's work from a history that survives its crashes,
//! and learn what a node was told from packets as they arrive.
//!
//! Three situations violate the assumptions of several checks. First, as many disks are destroyed
//! as must store a message before its put is acknowledged. Second, a broker crashes with a delayed
//! `sync`. Third, a broker that was cut off or paused uses an old ring, or has not finished its
//! handover.

mod backlog;
mod disks;
mod fault_free;
mod message;
mod monitor;
mod overload;
mod rebalance;

use lockstep_kernel::enums::{variant_name, variants};
use strum::VariantArray;

use crate::check::Kind;
pub(crate) use fault_free::longest_service_us;
pub use message::Message;
pub use monitor::{Moved, QueueMonitor, Totals};
pub(crate) use rebalance::Rebalance;

/// A property of the queue. Links store a check as its index in the list: **never reorder them, and
/// add new ones last.**
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray, strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum QueueCheck {
    /// A message is on the required number of disks when its put is acknowledged, and on at least
    /// one until it is done.
    #[strum(serialize = "message_kept")]
    Kept,
    /// A consumer receives the payload that was put under that id.
    #[strum(serialize = "message_sourced")]
    Sourced,
    /// A message is done only after a consumer has processed it and the ledger has its effect.
    DoneByWork,
    /// In a fault-free period, deliverable messages are delivered while a consumer waits for work.
    DeliveredAgain,
    /// No broker gives a message to a second consumer while it has promised it to the first. In a
    /// fault-free period, no other broker does either.
    OneHolder,
    /// Once a consumer is told that a message is done, the message is not redelivered.
    StaysDone,
    /// Brokers with the same ring place messages identically.
    OneRing,
    /// In a fault-free period, each unfinished message is stored where it belongs and nowhere else.
    InPlace,
    /// A message is stored only where some ring places it, and a broker that joins or leaves moves
    /// only its own messages.
    FewMoves,
    /// With bounded loads, no broker accepts more than 1.25 times its share.
    LoadBounded,
    /// A group's next message is delivered only when the previous one is done or a dead letter.
    GroupInOrder,
    /// A put that is repeated within the deduplication window creates no second message.
    PutOnce,
    /// No broker delivers a message more often than allowed, and no message becomes a dead letter
    /// early.
    DeliveriesLimited,
    /// In a fault-free period, every put and every acknowledgement gets a reply.
    ClientsAnswered,
    /// A producer's messages in one group are delivered in the order in which it put them.
    PutInOrder,
    /// A broker sends a consumer no more messages than its credit, and none that it still holds. A
    /// delivery counts until the consumer reports on it.
    CreditKept,
    /// A timely acknowledgement counts, and a late one counts only with `late_acks`. A rejected
    /// message waits for `rest`.
    AcksHeeded,
    /// In a fault-free period, if consumers request extensions, a message that one is still
    /// processing is not given to another.
    TimeExtended,
    /// The ledger records every effect that it receives and, with `effects_once`, each only once.
    EffectOnce,
    /// The ring contains the intended brokers. With `watched`, it omits those that have been silent
    /// for longer than the grace period.
    RingJustified,
    /// With a delayed `sync`, writes reach the disk within the specified time.
    SyncedInTime,
}

impl QueueCheck {
    /// Every check, in the order in which they are shown.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Tells whether the check must hold always or within a time.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::DeliveredAgain | Self::InPlace | Self::ClientsAnswered => Kind::Within,
            _ => Kind::Always,
        }
    }

    /// Returns the check's name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}
