//! The typed labs' rules in words, and the planted bugs that break rules. Both load with the lazy
//! UI.

use lockstep_core::labs::cache::rules::Rule as Cache;
use lockstep_core::labs::detectors::rules::Rule as Detectors;
use lockstep_core::labs::locks::rules::Rule as Locks;
use lockstep_core::labs::queue::rules::Rule as Queue;
use lockstep_core::labs::system::rules::Rule as Shop;
use lockstep_core::scenario::gallery::Story;

use crate::shared::run::rule::{Rule, RuleTexts};
use crate::shared::words::text;
use crate::tools::cards;

/// The texts of the typed labs' rules.
pub const RULE_TEXTS: RuleTexts = &[
    (
        Locks::GrantLock.name(),
        text!("No holder conflicts with the request: grant the lock, with a new fencing token."),
    ),
    (
        Locks::QueueRequest.name(),
        text!("The request conflicts with a holder or an earlier request: it waits in line."),
    ),
    (Locks::ReleaseLock.name(), text!("A lock is released: offer it to the clients that wait.")),
    (
        Locks::FindDeadlock.name(),
        text!("Clients wait for each other in a cycle: choose how to break it."),
    ),
    (
        Locks::AbortVictim.name(),
        text!("The deadlock still exists: abort the victim, and release its locks."),
    ),
    (
        Locks::ExpireSession.name(),
        text!("A client has not renewed its lease in time: release its locks."),
    ),
    (
        Locks::RefuseStaleToken.name(),
        text!("A higher fencing token has been seen already: reject the access."),
    ),
    (Locks::AcceptAccess.name(), text!("The token is high enough: carry out the access.")),
    (Locks::HoldLock.name(), text!("The lock is granted: keep its token for each access.")),
    (Locks::LoseSession.name(), text!("The lease has run out: begin the transaction again.")),
    (
        Cache::PassLine.name(),
        text!("Another cache wants to write: send it the line, and keep none."),
    ),
    (Cache::Stall.name(), text!("A request for this line is under way: wait for it.")),
    (Cache::Evict.name(), text!("The cache needs room: give a copy back to its home.")),
    (Cache::SupplyLine.name(), text!("No cache owns the line: answer from memory.")),
    (Cache::ForwardRead.name(), text!("A cache wants to read another's line: ask the owner.")),
    (Cache::TakeBack.name(), text!("A cache gives its copy back: remove it from the record.")),
    (Cache::ReadMiss.name(), text!("A read finds no copy: ask the home for one.")),
    (Cache::WriteMiss.name(), text!("A write finds no copy: ask the home for the only one.")),
    (Cache::TakeExclusive.name(), text!("No other cache has the line: the copy is Exclusive.")),
    (Cache::TakeShared.name(), text!("Other caches may have the line too: the copy is Shared.")),
    (
        Cache::TakeModified.name(),
        text!("The line arrives, and no other copy is left: write, so the copy is Modified."),
    ),
    (Cache::ReadShared.name(), text!("A Shared copy is up to date: read it without a message.")),
    (Cache::Upgrade.name(), text!("A Shared copy must not be written: ask the home first.")),
    (Cache::Invalidate.name(), text!("Another cache wants to write: drop the copy, and say so.")),
    (
        Cache::FinishUpgrade.name(),
        text!("The last other copy is gone: write, so the copy is Modified."),
    ),
    (
        Cache::UseModified.name(),
        text!("A Modified copy is the only one: read and write it without a message."),
    ),
    (
        Cache::ShareLine.name(),
        text!("Another cache wants to read: send it the line, and keep a Shared copy."),
    ),
    (
        Cache::WriteExclusive.name(),
        text!("An Exclusive copy is the only one: write it without a message."),
    ),
    (
        Cache::InvalidateSharers.name(),
        text!("A cache wants to write a shared line: invalidate all other copies."),
    ),
    (
        Cache::ForwardWrite.name(),
        text!("A cache wants to write another's line: tell the owner to pass it on."),
    ),
    (
        Queue::AcceptPut.name(),
        text!("A new message arrives at its owner: store it, and copy it to the replicas."),
    ),
    (Queue::SendPut.name(), text!("Number a new message, and send it to its owner.")),
    (Queue::Deduplicate.name(), text!("This message is stored already: do not store it again.")),
    (Queue::DeadLetter.name(), text!("A message was delivered too often: set it aside.")),
    (Queue::FinishWork.name(), text!("The work is done: acknowledge the message.")),
    (Queue::Deliver.name(), text!("Deliver a message, but keep it, hidden from other consumers.")),
    (
        Queue::Redeliver.name(),
        text!("No acknowledgement came in time: put the message back into the queue."),
    ),
    (
        Queue::Acknowledge.name(),
        text!("The consumer acknowledges its message: only now is it done."),
    ),
    (
        Queue::Rebalance.name(),
        text!("The ring has changed: copy each message whose place has changed."),
    ),
    (
        Queue::BookOnce.name(),
        text!("This message has had its effect already: do not record it again."),
    ),
    (
        Detectors::MissHeartbeats.name(),
        text!("A node has been silent for longer than allowed: declare it failed."),
    ),
    (
        Detectors::HearAgain.name(),
        text!("A node that was declared failed is heard again: it is alive."),
    ),
    (Detectors::AskHelpers.name(), text!("A ping gets no answer: ask other nodes to try.")),
    (Detectors::Suspect.name(), text!("No ping of this period was answered: suspect the node.")),
    (
        Detectors::ConfirmFailure.name(),
        text!("A suspect has not objected in time: declare it failed."),
    ),
    (
        Detectors::Refute.name(),
        text!("This node is accused: object, with a higher incarnation number."),
    ),
    (Shop::Ship.name(), text!("Ship an order, and remember its number.")),
    (Shop::ShipOnce.name(), text!("This order has shipped already: send no second parcel.")),
];

/// The rules of the labs without a card, each with the story of a planted bug that breaks it.
pub(crate) const BUGS: &[(&str, &str)] = &[
    (Detectors::MissHeartbeats.name(), "detector-bug-latest-deadline"),
    (Detectors::HearAgain.name(), "detector-bug-late-beat-revives"),
    (Detectors::AskHelpers.name(), "detector-bug-helper-keeps-ack"),
    (Detectors::Suspect.name(), "detector-bug-raised-by-others"),
    (Detectors::ConfirmFailure.name(), "detector-bug-suspicion-runs-on"),
    (Detectors::Refute.name(), "detector-bug-refutes-equal"),
    (Shop::Ship.name(), "system-bug-post-forgets"),
    (Shop::ShipOnce.name(), "system-bug-post-forgets"),
];

/// Returns the name of the story in which a planted bug breaks a rule, if there is one.
pub(crate) fn broken_in(rule: Rule) -> Option<&'static str> {
    let listed =
        BUGS.iter().find(|(name, _)| rule.lab().manifest().is_none() && *name == rule.name());
    cards::broken_in(rule).map(Story::name).or(listed.map(|(_, story)| *story))
}
