//! What the distributed queue promises, looked at from outside after every step.
//!
//! The record of these checks is their own. What a broker has is read from its disk, entry by
//! entry, and not from what the broker has in memory; what consumers have done, from a record that
//! survives their crashes; what anybody was told, from the packets as they arrive.
//!
//! Three things take away what more than one check rests on: disks that are destroyed, as many as
//! must have a message before its producer hears so; writes that reach the disk later, and a crash;
//! and a broker that goes by an old ring, or has yet to hand over what it has, since it was cut off
//! or frozen while the others went on.

mod backlog;
mod disks;
mod fault_free;
mod message;
mod monitor;

pub use message::Message;
pub use monitor::{BrokerMonitor, Moved, Totals};

use crate::check::Kind;

/// A property of the queue. Links name them by their place in the list: **never reordered, new ones
/// come last.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum BrokerCheck {
    /// When a producer hears *stored*, as many disks have the message as must; and until it is done
    /// at least one has it.
    Kept,
    /// What a consumer is given is what was put under that name.
    Sourced,
    /// A message is done only after somebody has done the work, and its effect is booked.
    DoneByWork,
    /// In a fault-free period, deliverable messages are delivered while a consumer waits for work.
    DeliveredAgain,
    /// No broker gives a message to a second consumer while it has promised it to the first. In a
    /// fault-free period, no other broker does either.
    OneHolder,
    /// When a consumer has heard that a message is done, nobody is given it again.
    StaysDone,
    /// By one ring, all brokers deal messages out alike.
    OneRing,
    /// In a fault-free period, each unfinished message is stored where it belongs and nowhere else.
    InPlace,
    /// A message is stored only where it belongs by a ring: who comes or goes moves no others.
    FewMoves,
    /// Where loads are bounded, nobody takes more than its share and a quarter.
    LoadBounded,
    /// Of a group, the next is delivered only when the one before is done or dead.
    GroupInOrder,
    /// A put that comes again within the window leads to no second message.
    PutOnce,
    /// No broker delivers a message more often than it may, and none is a dead letter sooner.
    DeliveriesLimited,
    /// In a fault-free period, every put and every acknowledgement gets a reply.
    ClientsAnswered,
    /// Of a group, what a producer has put first is delivered first.
    PutInOrder,
    /// A broker gives a consumer no more than it takes at once, and nothing that it still has,
    /// until it has heard what became of these.
    CreditKept,
    /// An acknowledgement counts if it is in time, and a late one only if that is set. What is
    /// rejected has its rest.
    AcksHeeded,
    /// In a fault-free period, if consumers request extensions, a message that one is still
    /// processing is not given to another.
    TimeExtended,
    /// The ledger books each effect that comes; where it is to know them, each once.
    EffectOnce,
    /// The ring has the brokers that a person wants on it, but those that were silent for longer
    /// than the grace, where they are watched.
    RingJustified,
    /// Where writes reach the disk later, they do within the time that is set.
    SyncedInTime,
}

impl BrokerCheck {
    /// Every check, in the order in which they are shown.
    pub const ALL: [Self; 21] = [
        Self::Kept,
        Self::Sourced,
        Self::DoneByWork,
        Self::DeliveredAgain,
        Self::OneHolder,
        Self::StaysDone,
        Self::OneRing,
        Self::InPlace,
        Self::FewMoves,
        Self::LoadBounded,
        Self::GroupInOrder,
        Self::PutOnce,
        Self::DeliveriesLimited,
        Self::ClientsAnswered,
        Self::PutInOrder,
        Self::CreditKept,
        Self::AcksHeeded,
        Self::TimeExtended,
        Self::EffectOnce,
        Self::RingJustified,
        Self::SyncedInTime,
    ];

    /// What kind of promise it is.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::DeliveredAgain | Self::InPlace | Self::ClientsAnswered => Kind::Within,
            _ => Kind::Always,
        }
    }

    /// Its name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Kept => "message_kept",
            Self::Sourced => "message_sourced",
            Self::DoneByWork => "done_by_work",
            Self::DeliveredAgain => "delivered_again",
            Self::OneHolder => "one_holder",
            Self::StaysDone => "stays_done",
            Self::OneRing => "one_ring",
            Self::InPlace => "in_place",
            Self::FewMoves => "few_moves",
            Self::LoadBounded => "load_bounded",
            Self::GroupInOrder => "group_in_order",
            Self::PutOnce => "put_once",
            Self::DeliveriesLimited => "deliveries_limited",
            Self::ClientsAnswered => "clients_answered",
            Self::PutInOrder => "put_in_order",
            Self::CreditKept => "credit_kept",
            Self::AcksHeeded => "acks_heeded",
            Self::TimeExtended => "time_extended",
            Self::EffectOnce => "effect_once",
            Self::RingJustified => "ring_justified",
            Self::SyncedInTime => "synced_in_time",
        }
    }
}
