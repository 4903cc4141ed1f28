//! Planted bugs: rules of the queue that can be broken on purpose. Links name them by their place
//! in `ALL`: **never reordered, new ones come last.**
//!
//! A named check detects each bug, and no assertion depends on a rule that a bug breaks. Many of
//! them occurred in real systems.

use crate::sim::planted::{Planted, planted_bugs};

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// A producer hears that its message is stored before it is on the owner's disk.
        AckBeforeSync = "ack_before_sync",
        /// A producer hears that its message is stored as soon as the owner alone has it.
        OneCopyEnough = "one_copy_enough",
        /// A broker that hands a message over to another one deletes it at once, before it has
        /// arrived.
        GiveAndForget = "give_and_forget",
        /// A broker keeps only its newest messages, done or not.
        TrimUndone = "trim_undone",
        /// When a consumer leaves, the messages that it has are deleted, and not requeued.
        LeaverTakesAll = "leaver_takes_all",
        /// The place of a message that is done is used again, and a message is delivered with the
        /// content of another one.
        SlotReused = "slot_reused",
        /// A message counts as done when it is delivered.
        AckOnDelivery = "ack_on_delivery",
        /// An acknowledgement counts for all messages that are in flight, of every consumer.
        AckAllBefore = "ack_all_before",
        /// A message that is not acknowledged in time is not requeued.
        NeverReclaimed = "never_reclaimed",
        /// After a restart, messages that were in flight before are never delivered again.
        TimersLost = "timers_lost",
        /// When the owner of a message is gone, those that have copies do not deliver it.
        Stranded = "stranded",
        /// A consumer is told that it has more time, and does not get it.
        ExtensionIgnored = "extension_ignored",
        /// That a message is done is not copied to the other brokers.
        AckNotCopied = "ack_not_copied",
        /// Each broker computes the ring with a seed of its own.
        OwnHashSeed = "own_hash_seed",
        /// A broker keeps messages that belong to others by the new ring.
        NeverGivenBack = "never_given_back",
        /// Messages are placed by the remainder of a division, whatever the ring says.
        ModuloPlacement = "modulo_placement",
        /// Loads are not looked at, though they are to be bounded.
        BoundForgotten = "bound_forgotten",
        /// When a message was not acknowledged in time, the next of its group is delivered.
        NextAfterTimeout = "next_after_timeout",
        /// A message that is requeued goes to the end of its group.
        BackOfLine = "back_of_line",
        /// A new owner delivers before the others have handed over what belongs to it.
        NewOwnerHurries = "new_owner_hurries",
        /// Repeated puts are not recognised after a restart.
        DedupInMemory = "dedup_in_memory",
        /// Repeated puts are not recognised when their message is done.
        DedupUntilDone = "dedup_until_done",
        /// Messages that are done are not handed over to a new owner, which then does not recognise
        /// repeated puts of them.
        DedupLeftBehind = "dedup_left_behind",
        /// How often a message was delivered is not kept on disk.
        CountInMemory = "count_in_memory",
        /// A repeated acknowledgement gets no answer.
        DoneSaidOnce = "done_said_once",
        /// A broker that comes back takes messages by the ring that it knew, before it has heard of
        /// the newest.
        OldRingTrusted = "old_ring_trusted",
        /// What was not acknowledged in time no longer counts against the credit of its consumer.
        SilenceFreesCredit = "silence_frees_credit",
        /// A late acknowledgement counts though that is switched off.
        LateAckCounts = "late_ack_counts",
        /// A consumer asks for more time once, not for as long as it works.
        ExtendsOnce = "extends_once",
        /// The ledger books an effect again though it is to know it.
        LedgerForgets = "ledger_forgets",
        /// The keeper drops a broker after a few missing heartbeats, whatever the grace is.
        GraceIgnored = "grace_ignored",
        /// Where writes reach the disk later, they do only the first time.
        FlushedOnce = "flushed_once",
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;
