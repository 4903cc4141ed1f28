//! The answers to the moves of the commit lab.

use lockstep_core::lab::Choice;
use lockstep_core::lab::machine::Ask;
use lockstep_core::labs::commit::picture::{ParticipantView, Scene};
use lockstep_core::labs::commit::protocol::{self, Outcome, Transaction, TransactionId, Variant};
use lockstep_core::labs::commit::{Parameter, State};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

use crate::labs::commit::verbs::READ;
use crate::labs::declared::reach::{listed, reached};
use crate::labs::fault_words;
use crate::labs::play::{Answer, Moved};
use crate::shared::words::{Language, say, sentences};

/// The messages in a row that a participant's attempt to learn the decision may take.
const MAX_HOPS: u64 = 8;

/// A move, with the pictures before it and now.
#[derive(Clone, Copy)]
struct Change<'a> {
    language: Language,
    moved: &'a Moved<'a>,
    before: &'a Scene,
    now: &'a Scene,
}

pub(super) fn opening(language: Language) -> String {
    say!(language, "Each server holds one account. A transfer must change all of them, or none.")
}

pub(super) fn of(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let change =
        Change { language, moved, before: moved.before.picture()?, now: moved.now.picture()? };
    match moved.choices.last()? {
        Choice::Operate { node, operation: Ask::Declared(request) } => {
            let payer = NodeId(u8::try_from(*request.arguments.first()?).ok()?);
            change.after_request(*node, payer, request.kind == READ)
        }
        _ => change.after_fault(),
    }
}

/// Returns the transfer that has locked an account.
fn lock(account: &ParticipantView) -> Option<TransactionId> {
    account.doubt.as_ref().and(account.transfer).map(|(id, _)| id)
}

impl Change<'_> {
    fn names(self, nodes: NodeSet) -> String {
        listed(self.language, self.moved.now, nodes)
    }

    /// Returns the nodes that the coordinator reaches.
    fn coordinated(self) -> NodeSet {
        reached(self.moved.now, self.now.coordinator.node)
    }

    /// Returns the running participants that are in doubt about a transfer.
    fn doubters(self, id: TransactionId) -> NodeSet {
        let locked = self.now.participants.iter().filter(|it| lock(it) == Some(id));
        locked.map(|it| it.node).filter(|node| !reached(self.moved.now, *node).is_empty()).collect()
    }

    /// Tells whether each participant has had the time to ask for a decision since the move.
    fn is_overdue(self) -> bool {
        let (session, config) = (self.moved.session, self.moved.session.config());
        let timeout_us =
            config.declared().map_or(0, |it| it.parameter_us(Parameter::DecisionTimeout));
        let hop_us = session.network().delay_max_us + config.sync_max_us;
        self.moved.elapsed_us() > timeout_us + MAX_HOPS * hop_us
    }

    fn after_request(self, client: NodeId, payer: NodeId, is_read: bool) -> Option<Answer> {
        let (language, account) = (self.language, self.moved.session.names().name(payer));
        let [before, now] =
            [self.before, self.now].map(|scene| scene.clients.iter().find(|it| it.node == client));
        let (known, answers) = (&before?.answers, &now?.answers);
        let is_own = |it: &Transaction| it.payer == payer && it.is_read() == is_read;
        let own = answers.iter().filter(|it| is_own(&it.0) && !known.contains(it));
        let Some(&(transaction, told)) = own.max_by_key(|it| it.0.id) else {
            return Some(match lock(self.now.participants.get(payer.index())?) {
                _ if !self.is_overdue() && is_read => {
                    Answer::Pending(say!(language, "The client asks {account} for its balance."))
                }
                _ if !self.is_overdue() => Answer::Pending(say!(
                    language,
                    "The servers vote on the transfer. Each yes locks an account.",
                )),
                Some(id) if self.doubters(id).contains(payer) => Answer::Result(self.blocked(id)),
                _ => Answer::Result(say!(language, "The client gets no answer from {account}.")),
            });
        };
        Some(Answer::Result(match told {
            protocol::Answer::Balance(balance) => {
                say!(language, "{account} has {balance}. Reading one account needs no vote.")
            }
            protocol::Answer::Locked => {
                say!(
                    language,
                    "{account} refuses the read: its account is locked until the decision."
                )
            }
            protocol::Answer::Transfer(Outcome::Committed) => self.committed(transaction),
            protocol::Answer::Transfer(Outcome::Aborted) => self.aborted(transaction),
        }))
    }

    fn committed(self, transaction: Transaction) -> String {
        let (id, all) = (transaction.id, transaction.participants());
        if !self.now.focus.is_some_and(|it| it.transaction == transaction && it.prepared == all) {
            return say!(self.language, "{id} commits.");
        }
        let names = self.names(all);
        say!(self.language, "{id} commits and the money moves, because {names} all voted yes.")
    }

    fn aborted(self, transaction: Transaction) -> String {
        let (language, Transaction { id, payer, amount, .. }) = (self.language, transaction);
        let (accounts, all) = (&self.before.participants, transaction.participants());
        let mut asked = [payer].into_iter().chain(all.intersection(self.coordinated()).iter());
        let locked = asked.find_map(|node| Some((node, lock(&accounts[node.index()])?)));
        let absent = all.minus(self.coordinated());
        if let Some((node, other)) = locked {
            let account = self.moved.session.names().name(node);
            say!(language, "{id} aborts, because {other} had locked the account of {account}.")
        } else if accounts[payer.index()].balance < u64::from(amount) {
            let account = self.moved.session.names().name(payer);
            say!(language, "{id} aborts, because {account} cannot pay {amount}.")
        } else if absent.contains(payer) {
            say!(
                language,
                "{id} aborts: without the coordinator, the others were never asked to vote."
            )
        } else if absent.is_empty() {
            say!(language, "{id} aborts, and no money moves.")
        } else {
            let names = self.names(absent);
            say!(
                language,
                "{id} aborts: no vote came from {names}, and a commit needs a yes from all."
            )
        }
    }

    fn blocked(self, id: TransactionId) -> String {
        let (language, doubters) = (self.language, self.doubters(id));
        let names = self.names(doubters);
        if self.now.variant == Variant::TwoPhase
            && doubters.intersection(self.coordinated()).is_empty()
        {
            say!(
                language,
                "{id} is blocked: {names} voted yes, and cannot decide without the \
                 coordinator."
            )
        } else {
            say!(language, "{id} is blocked: no decision has reached {names}.")
        }
    }

    fn after_fault(self) -> Option<Answer> {
        let (language, fault) = (self.language, fault_words::stated(self.language, self.moved)?);
        let mut locks = self.now.participants.iter().filter_map(lock);
        Some(match locks.find(|id| !self.doubters(*id).is_empty()) {
            Some(id) if self.is_overdue() => Answer::Result(self.blocked(id)),
            Some(id) => {
                let waiting = say!(language, "{id} keeps its locks, and waits for the decision.");
                Answer::Pending(sentences([fault, waiting]))
            }
            None => {
                let effect = self.released().unwrap_or_else(|| self.prospect());
                Answer::Result(sentences([fault, effect]))
            }
        })
    }

    /// Says how the transfer has ended that held a lock before the move.
    fn released(self) -> Option<String> {
        let mut accounts = self.before.participants.iter().zip(&self.now.participants);
        let (id, state) = accounts.find_map(|(before, now)| {
            let id = lock(before)?;
            (now.doubt.is_none() && now.transfer?.0 == id).then_some((id, now.memory?))
        })?;
        let is_presumed = self.now.variant == Variant::TwoPhase
            && self.moved.choices == [Choice::Restart(self.now.coordinator.node)]
            && !self.before.coordinator.is_logged;
        let language = self.language;
        Some(match state {
            State::Committed => say!(language, "{id} commits, and releases its locks."),
            _ if is_presumed => {
                say!(language, "Its disk has no commit, so {id} aborts and releases its locks.")
            }
            _ => say!(language, "{id} aborts, and releases its locks."),
        })
    }

    /// Says what the next transfer can expect.
    fn prospect(self) -> String {
        let (language, coordinated) = (self.language, self.coordinated());
        if coordinated.is_empty() {
            say!(language, "No transfer can commit, because nobody collects the votes.")
        } else if self.now.participants.iter().all(|it| coordinated.contains(it.node)) {
            say!(language, "Every server can vote on the next transfer.")
        } else {
            say!(language, "Can a transfer commit while a vote is missing?")
        }
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;

    use crate::app::update::playground::assert_lesson;

    #[test]
    fn a_crash_of_the_coordinator_blocks_until_its_restart() {
        assert_lesson(
            Lab::Commit,
            &[
                ("transfer", "T1 commits and the money moves, because n1, n2 and n3 all voted"),
                ("crash", "T2 is blocked: n1, n2 and n3 voted yes, and cannot decide without"),
                ("transfer", "T3 aborts, because T2 had locked the account of n3."),
                ("read", "n3 refuses the read"),
                ("crash", "The coordinator is back. Its disk has no commit, so T2 aborts"),
                ("read", "n3 has 90."),
            ],
        );
    }

    #[test]
    fn a_majority_cannot_commit() {
        assert_lesson(
            Lab::Commit,
            &[
                ("partition", "n3 is cut off."),
                ("transfer", "T1 aborts: no vote came from n3, and a commit needs a yes from all."),
                ("partition", "The network is healed. Every server can vote"),
            ],
        );
    }
}
