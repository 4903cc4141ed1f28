//! Checks State Machine Safety (Raft, figure 3), and that each command is executed exactly once
//! (dissertation §6.3).
//!
//! The first server to apply an index sets the expected entry for that index. Every other server is
//! compared with it. A server that starts from a snapshot is compared at the snapshot's last index.
//!
//! A *ledger* counts the commands that should have been executed, adding each entry when it is
//! first applied. The ledger keeps its own copy of the client sessions, which no snapshot or crash
//! can lose. A server that has executed more commands than the ledger counts has executed one
//! twice. A server that has executed fewer has skipped a new command.

use litemap::LiteMap;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;

use super::entries::{Asks, Entries, Stored, place_of};
use super::seen::Observation;
use super::{Findings, RaftCheck};
use crate::check::Assumption;
use crate::raft::log::{Command, Index, Log};
use crate::raft::state_machine::StateMachine;

/// The record of an index, made when the first server applied it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct First {
    /// The hash of the log up to and including the entry.
    prefix_hash: u64,
    /// The number of commands that should have been executed up to the entry.
    effects: u64,
    /// The server that applied the entry first.
    by: NodeId,
}

/// The applied entries, and the ledger of expected executions.
#[derive(Clone, Debug, Default)]
pub(super) struct Applied {
    first: SharedList<First>,
    ledger: Ledger,
    /// Whether a request may have arrived twice, because of a duplicate message or a client's
    /// retry.
    pub may_repeat: bool,
}

impl Applied {
    /// Checks the entries that a server has applied in this step, and records the new ones.
    pub(super) fn observe<S: StateMachine>(
        &mut self,
        look: &Observation<'_, S>,
        entries: &Entries,
        findings: &mut Findings,
    ) {
        let Observation { server, before, now, .. } = *look;
        if (now.last_applied, now.effects) == (before.last_applied, before.effects) {
            return;
        }
        check_snapshot(look, findings);
        // Fast path: another server has already applied the same entries.
        if self.agrees(now.last_applied, server.log()) {
            return self.check_effects(look, findings);
        }
        let known = self.first.len() as Index;
        if now.last_applied > before.last_applied {
            let last = now.last_applied.min(known);
            if last > before.last_applied && !self.agrees(last, server.log()) {
                self.check_same(last, look, entries, findings);
            }
            if now.last_applied > known {
                let Self { first, ledger, may_repeat } = self;
                entries.of_log(server.log(), (known + 1, now.last_applied), |index, stored| {
                    if place_of(index) == Some(first.len()) {
                        let twice = ledger.enter(stored.asks);
                        let Stored { prefix_hash, term, .. } = *stored;
                        let (effects, by) = (ledger.effects, server.id());
                        first.push(First { prefix_hash, effects, by });
                        if twice {
                            let place = (Some(term), Some(index));
                            report_duplicate(look, place, *may_repeat, findings);
                        }
                    }
                });
            }
        }
        self.check_effects(look, findings);
    }

    fn first(&self, index: Index) -> Option<&First> {
        self.first.get(place_of(index)?)
    }

    /// Tells whether `log` still holds `index`, and matches the entries first applied up to there.
    fn agrees<C: Command>(&self, index: Index, log: &Log<C>) -> bool {
        let first = self.first(index).map(|first| first.prefix_hash);
        first.is_some() && log.prefix_hash(index) == first
    }

    /// Checks that a server applied the same entries as the others (Raft §5.4.3). A prefix hash
    /// covers all earlier entries, so it is enough to compare at `last`, the last index on record.
    fn check_same<S: StateMachine>(
        &self,
        last: Index,
        look: &Observation<'_, S>,
        entries: &Entries,
        findings: &mut Findings,
    ) {
        let Observation { server, before, world, .. } = *look;
        let log = server.log();
        let own = |index| {
            // If the entry was compacted in this very step, take its hash from the record.
            log.prefix_hash(index).or_else(|| {
                let mut found = None;
                entries.of_log(log, (index, index), |_, stored| found = Some(stored.prefix_hash));
                found
            })
        };
        let differs = |index: &Index| {
            let both = own(*index).zip(self.first(*index));
            both.is_some_and(|(own, first)| own != first.prefix_hash)
        };
        if differs(&last)
            && let Some(index) = (before.last_applied + 1..=last).find(differs)
            && let Some(other) = self.first(index)
        {
            let place = (log.term_at(index), Some(index));
            let nodes = vec![other.by, server.id()];
            findings.fail(RaftCheck::StateMachineSafety, nodes, place, world);
        }
    }

    /// Checks that a server has executed the commands it should have. Skips a server that applied
    /// different entries than those on record, since it fails a check for that already.
    fn check_effects<S: StateMachine>(&self, look: &Observation<'_, S>, findings: &mut Findings) {
        let Observation { server, now, world, .. } = *look;
        let index = now.last_applied;
        let (effects, is_same) = self.first(index).map_or((0, index == 0), |first| {
            (first.effects, server.log().prefix_hash(index) == Some(first.prefix_hash))
        });
        if is_same && now.effects != effects {
            let place = (server.log().term_at(index), Some(index));
            findings.fail(RaftCheck::SessionExactness, vec![server.id()], place, world);
        }
    }
}

/// Checks that a server's state machine equals its snapshot, if it has applied no later entry.
fn check_snapshot<S: StateMachine>(look: &Observation<'_, S>, findings: &mut Findings) {
    let Observation { server, now, world, .. } = *look;
    let snapshot = server.snapshot().filter(|snapshot| snapshot.last_index() == now.last_applied);
    if now.up && snapshot.is_some_and(|snapshot| snapshot.machine != *server.machine()) {
        let place = (None, Some(now.last_applied));
        findings.fail(RaftCheck::StateMachineSafety, vec![server.id()], place, world);
    }
}

/// Records that a command was executed twice. This is no violation if the request may have arrived
/// twice, because only a client session could then have prevented it.
fn report_duplicate<S: StateMachine>(
    look: &Observation<'_, S>,
    place: (Option<u64>, Option<Index>),
    may_repeat: bool,
    findings: &mut Findings,
) {
    let (check, missing) =
        (RaftCheck::SessionExactness, may_repeat.then_some(Assumption::SessionsOff));
    findings.fail_unless(missing, check, vec![look.server.id()], place, look.world);
}

/// The executed requests of one client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Account {
    /// The highest executed request number.
    highest: u64,
    /// The highest request number executed within the client's session.
    in_session: u64,
}

/// The commands that should have been executed.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// The number of executions.
    pub effects: u64,
    /// One account per client, indexed by node.
    accounts: Vec<Account>,
    /// Requests that were not executed, although a later request of the same client was.
    skipped: LiteMap<(NodeId, u64), ()>,
}

impl Ledger {
    /// Adds an entry to the ledger. Returns `true` if its command is executed a second time,
    /// because one of the two executions was outside the client's session.
    pub fn enter(&mut self, asks: Asks) -> bool {
        let (client, request, in_session) = match asks {
            Asks::Nothing => return false,
            Asks::Preset => {
                self.effects += 1;
                return false;
            }
            Asks::Client { client, request, in_session } => (client, request, in_session),
        };
        if self.accounts.len() <= client.index() {
            self.accounts.resize(client.index() + 1, Account::default());
        }
        let account = &mut self.accounts[client.index()];
        if in_session {
            // Duplicate or outdated request: the session skips it (dissertation §6.3).
            if request <= account.in_session {
                return false;
            }
            account.in_session = request;
        }
        self.effects += 1;
        if request > account.highest {
            for earlier in account.highest + 1..request {
                self.skipped.insert((client, earlier), ());
            }
            account.highest = request;
            return false;
        }
        self.skipped.remove(&(client, request)).is_none()
    }
}
