//! The failed checks of the lock lab as harm.

use lockstep_core::labs::locks::checks::LockCheck;

use crate::shared::words::harm::{Failed, Harm};
use crate::shared::words::{Language, say};

pub(crate) fn of(language: Language, failed: &Failed<'_>) -> Option<Harm> {
    let check = failed.check.get::<LockCheck>()?;
    let nodes = failed.nodes();
    // A check of the table names the server first, and then the clients.
    Some(match (check, &nodes[..]) {
        (LockCheck::Compatibility, [_, client, holder]) => Harm::Done(say!(
            language,
            "{client} got a lock that {holder} still holds, although one of them needs it alone."
        )),
        (LockCheck::NoLostWakeUp, [_, client]) => Harm::Done(say!(
            language,
            "{client} still waits, although its lock is available: the table has not woken it."
        )),
        (LockCheck::Fairness, [_, client, waiter]) => Harm::Done(say!(
            language,
            "{client} has overtaken {waiter}, which was waiting for the lock first."
        )),
        (LockCheck::DeadlockBroken, [_, _, ..]) => {
            let clients = language.list(&nodes);
            Harm::Done(say!(
                language,
                "{clients} wait for each other, and nobody breaks their deadlock."
            ))
        }
        (LockCheck::NoNeedlessVictim, [_, client]) => {
            Harm::Done(say!(language, "{client} is aborted, although it was in no deadlock."))
        }
        (LockCheck::NothingLeftBehind, [_, client]) => Harm::Done(say!(
            language,
            "The transaction of {client} has ended, but its locks or requests still block the \
             others."
        )),
        (LockCheck::TokensGrow, [_, client]) => Harm::Possible(say!(
            language,
            "{client} got a token that is no higher than an earlier one, so the store could let \
             an old holder write."
        )),
        (LockCheck::TablesAgree, [one, other]) => Harm::Possible(say!(
            language,
            "{one} and {other} have different lock tables, so a new leader could grant a lock \
             that is held."
        )),
        (LockCheck::TablesAgree, [server]) => Harm::Possible(say!(
            language,
            "The lock table of {server} does not follow from the log, so a new leader could grant \
             a lock that is held."
        )),
        _ => return None,
    })
}
