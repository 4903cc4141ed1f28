//! Planted bugs: rules of the queue that can be broken on purpose. Links to saved runs store a bug
//! as its index in `ALL`: **never reorder them, and add new ones last.**
//!
//! A named check detects each bug. No bug causes a panic, because no assertion depends on a rule
//! that a bug breaks. Many of the bugs occurred in real systems.

use lockstep_kernel::planted::{Planted, planted_bugs};

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// A put is acknowledged before the message is on the owner's disk.
        AckBeforeSync = "ack_before_sync",
        /// A put is acknowledged as soon as the owner alone has the message.
        OneCopyEnough = "one_copy_enough",
        /// A broker deletes a message as soon as it has sent it to the new owner.
        GiveAndForget = "give_and_forget",
        /// A broker deletes its oldest unfinished messages when it has more than a few.
        TrimUndone = "trim_undone",
        /// When a consumer leaves, the messages that it has are deleted, and not requeued.
        LeaverTakesAll = "leaver_takes_all",
        /// A message is delivered with a finished message's payload, as if a buffer were reused.
        SlotReused = "slot_reused",
        /// A message counts as done when it is delivered.
        AckOnDelivery = "ack_on_delivery",
        /// An acknowledgement counts for all messages that are in flight, of every consumer.
        AckAllBefore = "ack_all_before",
        /// A message that is not acknowledged in time is not requeued.
        NeverReclaimed = "never_reclaimed",
        /// After a restart, messages that were in flight before are never delivered again.
        TimersLost = "timers_lost",
        /// When the broker that accepted a message leaves the ring, the new owner never delivers
        /// it.
        Stranded = "stranded",
        /// A broker confirms an extension of the visibility timeout, but does not apply it.
        ExtensionIgnored = "extension_ignored",
        /// Brokers with replicas are not told that a message is done.
        AckNotCopied = "ack_not_copied",
        /// Each broker computes the ring with a seed of its own.
        OwnHashSeed = "own_hash_seed",
        /// A broker keeps messages that belong to others under the new ring.
        NeverGivenBack = "never_given_back",
        /// Messages are placed by modulo, regardless of the ring.
        ModuloPlacement = "modulo_placement",
        /// With bounded loads, a full broker accepts a put that it should pass on.
        BoundForgotten = "bound_forgotten",
        /// When a message was not acknowledged in time, the next of its group is delivered.
        NextAfterTimeout = "next_after_timeout",
        /// A message that is requeued goes to the end of its group.
        BackOfLine = "back_of_line",
        /// A new owner delivers before the other brokers have handed its messages over to it.
        NewOwnerHurries = "new_owner_hurries",
        /// Repeated puts are not recognised after a restart.
        DedupInMemory = "dedup_in_memory",
        /// Repeated puts are not recognised when their message is done.
        DedupUntilDone = "dedup_until_done",
        /// Finished messages are not handed over, so a new owner cannot deduplicate their puts.
        DedupLeftBehind = "dedup_left_behind",
        /// Delivery counts are not written to disk.
        CountInMemory = "count_in_memory",
        /// A repeated acknowledgement gets no answer.
        DoneSaidOnce = "done_said_once",
        /// A returning broker accepts messages under its old ring, before it has learned the newest
        /// one.
        OldRingTrusted = "old_ring_trusted",
        /// Timed-out deliveries do not count against a consumer's credit (its prefetch limit).
        SilenceFreesCredit = "silence_frees_credit",
        /// A late acknowledgement counts although `late_acks` is off.
        LateAckCounts = "late_ack_counts",
        /// A consumer extends the visibility timeout only once, however long it works.
        ExtendsOnce = "extends_once",
        /// The ledger records an effect twice although `effects_once` is on.
        LedgerForgets = "ledger_forgets",
        /// The keeper removes a broker from the ring after a few missed heartbeats, regardless of
        /// the grace period.
        GraceIgnored = "grace_ignored",
        /// If the setting `sync` delays writes, a broker flushes its file only once.
        FlushedOnce = "flushed_once",
        /// A producer has several puts of one ordered group in flight, so a later put can overtake
        /// the retry of an earlier one.
        RetryOvertaken = "retry_overtaken",
    }
}

/// The bugs that are planted.
pub type Bugs = Planted<Bug>;
