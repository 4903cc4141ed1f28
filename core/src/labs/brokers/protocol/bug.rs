//! Planted bugs: rules of the queue that can be broken on purpose. Links name them by their place
//! in `ALL`: **never reordered, new ones come last.**
//!
//! Each is convicted by a named check, and no assertion depends on a rule that one of them breaks.
//! Many stood in real systems.

use crate::sim::numbers::of_place;
use crate::sim::planted::{Plantable, Planted};

/// A rule that can be broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Bug {
    /// A producer hears that its message is stored before it is on the owner's disk.
    AckBeforeSync,
    /// A producer hears that its message is stored as soon as the owner alone has it.
    OneCopyEnough,
    /// A broker that hands a message over to another one deletes it at once, before it has arrived.
    GiveAndForget,
    /// A broker keeps only its newest messages, done or not.
    TrimUndone,
    /// When a consumer leaves, the messages that it has are deleted, and not requeued.
    LeaverTakesAll,
    /// The place of a message that is done is used again, and a message is delivered with the
    /// content of another one.
    SlotReused,
    /// A message counts as done when it is delivered.
    AckOnDelivery,
    /// An acknowledgement counts for all messages that are in flight, of every consumer.
    AckAllBefore,
    /// A message that is not acknowledged in time is not requeued.
    NeverReclaimed,
    /// After a restart, messages that were in flight before are never delivered again.
    TimersLost,
    /// When the owner of a message is gone, those that have copies do not deliver it.
    Stranded,
    /// A consumer is told that it has more time, and does not get it.
    ExtensionIgnored,
    /// That a message is done is not copied to the other brokers.
    AckNotCopied,
    /// Each broker computes the ring with a seed of its own.
    OwnHashSeed,
    /// A broker keeps messages that belong to others by the new ring.
    NeverGivenBack,
    /// Messages are placed by the remainder of a division, whatever the ring says.
    ModuloPlacement,
    /// Loads are not looked at, though they are to be bounded.
    BoundForgotten,
    /// When a message was not acknowledged in time, the next of its group is delivered.
    NextAfterTimeout,
    /// A message that is requeued goes to the end of its group.
    BackOfLine,
    /// A new owner delivers before the others have handed over what belongs to it.
    NewOwnerHurries,
    /// Repeated puts are not recognised after a restart.
    DedupInMemory,
    /// Repeated puts are not recognised when their message is done.
    DedupUntilDone,
    /// Messages that are done are not handed over to a new owner, which then does not recognise
    /// repeated puts of them.
    DedupLeftBehind,
    /// How often a message was delivered is not kept on disk.
    CountInMemory,
    /// A repeated acknowledgement gets no answer.
    DoneSaidOnce,
    /// A broker that comes back takes messages by the ring that it knew, before it has heard of the
    /// newest.
    OldRingTrusted,
    /// What was not acknowledged in time no longer counts against the credit of its consumer.
    SilenceFreesCredit,
    /// A late acknowledgement counts though that is switched off.
    LateAckCounts,
    /// A consumer asks for more time once, not for as long as it works.
    ExtendsOnce,
    /// The ledger books an effect again though it is to know it.
    LedgerForgets,
    /// The keeper drops a broker after a few missing heartbeats, whatever the grace is.
    GraceIgnored,
    /// Where writes reach the disk later, they do only the first time.
    FlushedOnce,
}

impl Bug {
    /// Every bug, in the order of its number.
    pub const ALL: [Self; 32] = [
        Self::AckBeforeSync,
        Self::OneCopyEnough,
        Self::GiveAndForget,
        Self::TrimUndone,
        Self::LeaverTakesAll,
        Self::SlotReused,
        Self::AckOnDelivery,
        Self::AckAllBefore,
        Self::NeverReclaimed,
        Self::TimersLost,
        Self::Stranded,
        Self::ExtensionIgnored,
        Self::AckNotCopied,
        Self::OwnHashSeed,
        Self::NeverGivenBack,
        Self::ModuloPlacement,
        Self::BoundForgotten,
        Self::NextAfterTimeout,
        Self::BackOfLine,
        Self::NewOwnerHurries,
        Self::DedupInMemory,
        Self::DedupUntilDone,
        Self::DedupLeftBehind,
        Self::CountInMemory,
        Self::DoneSaidOnce,
        Self::OldRingTrusted,
        Self::SilenceFreesCredit,
        Self::LateAckCounts,
        Self::ExtendsOnce,
        Self::LedgerForgets,
        Self::GraceIgnored,
        Self::FlushedOnce,
    ];

    /// Its number: its place in [`Bug::ALL`].
    #[must_use]
    pub const fn number(self) -> u16 {
        of_place(self as u8)
    }

    /// Its name in a scenario file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::AckBeforeSync => "ack_before_sync",
            Self::OneCopyEnough => "one_copy_enough",
            Self::GiveAndForget => "give_and_forget",
            Self::TrimUndone => "trim_undone",
            Self::LeaverTakesAll => "leaver_takes_all",
            Self::SlotReused => "slot_reused",
            Self::AckOnDelivery => "ack_on_delivery",
            Self::AckAllBefore => "ack_all_before",
            Self::NeverReclaimed => "never_reclaimed",
            Self::TimersLost => "timers_lost",
            Self::Stranded => "stranded",
            Self::ExtensionIgnored => "extension_ignored",
            Self::AckNotCopied => "ack_not_copied",
            Self::OwnHashSeed => "own_hash_seed",
            Self::NeverGivenBack => "never_given_back",
            Self::ModuloPlacement => "modulo_placement",
            Self::BoundForgotten => "bound_forgotten",
            Self::NextAfterTimeout => "next_after_timeout",
            Self::BackOfLine => "back_of_line",
            Self::NewOwnerHurries => "new_owner_hurries",
            Self::DedupInMemory => "dedup_in_memory",
            Self::DedupUntilDone => "dedup_until_done",
            Self::DedupLeftBehind => "dedup_left_behind",
            Self::CountInMemory => "count_in_memory",
            Self::DoneSaidOnce => "done_said_once",
            Self::OldRingTrusted => "old_ring_trusted",
            Self::SilenceFreesCredit => "silence_frees_credit",
            Self::LateAckCounts => "late_ack_counts",
            Self::ExtendsOnce => "extends_once",
            Self::LedgerForgets => "ledger_forgets",
            Self::GraceIgnored => "grace_ignored",
            Self::FlushedOnce => "flushed_once",
        }
    }
}

impl Plantable for Bug {
    fn number(self) -> u8 {
        self as u8
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bugs_are_numbered_by_their_place() {
        assert!((0..).zip(Bug::ALL).all(|(place, bug)| bug.number() == place));
    }
}
