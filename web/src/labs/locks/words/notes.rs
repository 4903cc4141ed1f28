//! The sentences for the trace events of the lock manager, its clients and the vault.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::locks::fields::owner_name;
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::note::TraceEvent;

use crate::shared::words::{Language, say, tr};

impl Language {
    pub(crate) fn lock_note(self, names: Names, node: NodeName, note: &TraceEvent) -> String {
        match note {
            TraceEvent::Granted { owner, resource, mode, token } => {
                let (owner, mode) = (owner_name(*owner, names), self.mode(*mode));
                say!(self, "{node} grants {resource} ({mode}) to {owner}, with token {token}.")
            }
            TraceEvent::Queued { owner, resource, mode, ahead } => {
                let (owner, mode) = (owner_name(*owner, names), self.mode(*mode));
                match ahead {
                    0 => say!(self, "{owner} waits for {resource} ({mode}), first in the queue."),
                    _ => say!(
                        self,
                        "{owner} waits for {resource} ({mode}), with {ahead} ahead in the queue.",
                    ),
                }
            }
            TraceEvent::Released { owner, resource } => {
                let owner = owner_name(*owner, names);
                say!(self, "{owner} no longer holds {resource}.")
            }
            TraceEvent::Downgraded { owner, resource } => {
                let owner = owner_name(*owner, names);
                say!(self, "{owner}'s lock on {resource} is downgraded to shared.")
            }
            TraceEvent::Refused { owner, refusal } => {
                let (owner, why) = (owner_name(*owner, names), self.lock_refusal(*refusal));
                // Translators: {why} is a few words, such as "not held".
                say!(self, "{node} refuses {owner}: {why}.")
            }
            TraceEvent::TimedOut { owner } => {
                let owner = owner_name(*owner, names);
                say!(self, "{owner}'s lock request times out.")
            }
            TraceEvent::Aborted { owner, cause } => {
                let (owner, why) = (owner_name(*owner, names), self.abort_cause(*cause));
                // Translators: {why} is a few words, such as "deadlock".
                say!(self, "{owner}'s transaction is aborted: {why}.")
            }
            TraceEvent::Expired { owner } => {
                let owner = owner_name(*owner, names);
                say!(self, "{owner}'s lease is declared expired, so its session ends.")
            }
            TraceEvent::DeadlockFound { length, victim: Some(victim) } => {
                let victim = owner_name(*victim, names);
                say!(
                    self,
                    "{node} finds a cycle of {length} clients and proposes to abort {victim}.",
                )
            }
            TraceEvent::DeadlockFound { length, victim: None } => say!(
                self,
                "{node} finds a cycle of {length} clients. Reordering a queue will break it.",
            ),
            TraceEvent::Overtook { owner, before } => {
                let (owner, before) = (owner_name(*owner, names), owner_name(*before, names));
                say!(self, "{owner} moves ahead of {before} in the queue, so no abort is needed.")
            }
            TraceEvent::Void { owner } => {
                let owner = owner_name(*owner, names);
                say!(self, "The proposal about {owner} is out of date and is skipped.")
            }
            TraceEvent::CycleGathered { length, victim } => {
                let victim = owner_name(*victim, names);
                say!(
                    self,
                    "{node} merges the graphs, finds a cycle of {length} clients, and picks \
                     {victim} as the victim.",
                )
            }
            TraceEvent::Began { transaction, attempt: 1 } => {
                say!(self, "{node} begins transaction {transaction}.")
            }
            TraceEvent::Began { transaction, attempt } => {
                say!(self, "{node} retries transaction {transaction}: attempt {attempt}.")
            }
            TraceEvent::Ended { transaction } => {
                say!(self, "{node}'s transaction {transaction} is done.")
            }
            TraceEvent::GaveUp { transaction } => {
                say!(self, "{node} gives up on transaction {transaction}.")
            }
            TraceEvent::BackedOff { transaction, delay_us } => {
                let delay = self.duration(*delay_us);
                say!(
                    self,
                    "{node} backs off for {delay} before retrying transaction {transaction}.",
                )
            }
            TraceEvent::Holds { resource, token } => {
                say!(self, "{node} now holds {resource}, with token {token}.")
            }
            TraceEvent::LostSession => {
                say!(self, "{node} learns that its session has ended and its locks are gone.")
            }
            TraceEvent::Wrote { owner, resource, token } => {
                let owner = owner_name(*owner, names);
                say!(self, "The store accepts {owner}'s write to {resource}, token {token}.")
            }
            TraceEvent::Read { owner, resource, token } => {
                let owner = owner_name(*owner, names);
                say!(self, "The store lets {owner} read {resource}, token {token}.")
            }
            TraceEvent::Stale { owner, resource, token, seen } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "The store refuses {owner}'s token {token} for {resource}: it has seen {seen}.",
                )
            }
            TraceEvent::SharedOnly { owner, resource, .. } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "The store refuses {owner}'s write to {resource}: its lock is not exclusive.",
                )
            }
            TraceEvent::UnknownResource { owner, resource } => {
                let owner = owner_name(*owner, names);
                say!(self, "The store refuses {owner}'s access to {resource}: it has no such name.")
            }
            TraceEvent::Unheard { owner, resource, token } => {
                let owner = owner_name(*owner, names);
                say!(
                    self,
                    "The store does not know token {token} for {resource} yet, so {owner} must \
                     retry.",
                )
            }
        }
    }

    /// Names a mode, as an adjective before "lock".
    fn mode(self, mode: Mode) -> &'static str {
        match mode {
            Mode::Shared => tr!(self, "shared", context = "lock mode"),
            Mode::Exclusive => tr!(self, "exclusive", context = "lock mode"),
        }
    }
}
