//! The lock table as a Raft state machine.

use std::rc::Rc;

use lockstep_kernel::decision::Decision;
use lockstep_kernel::numbers::picked;
use lockstep_kernel::process::NodeId;
use lockstep_raft::state_machine::{self, Duties, Effects, Origin, StateMachine};

use super::bug::Bug;
use super::command::{Action, Answer, Call, Command, TableRequest};
use super::journal::Change;
use super::leader_task::{self, LeaderTask};
use super::note::TraceEvent;
use super::party::LockActor;
use super::payload::{Payload, Request};
use super::setting::Setting;
use super::table::LockTable;
use super::{Owner, Place, effects};

impl StateMachine for LockTable {
    type Command = Command;
    type Answer = Answer;
    type Actor = LockActor;
    type Request = Request;
    type Payload = Payload;
    type LeaderTask = LeaderTask;
    type TraceEvent = TraceEvent;

    fn overrule(&mut self, decision: Decision) -> bool {
        self.is_told_to_grant |= decision == Decision::Grant;
        decision == Decision::Grant
    }

    fn apply(&mut self, origin: &Origin, command: &Command, effects: &mut Effects<Self>) -> Answer {
        let from = own_origin(origin);
        let owner = from.owner;
        let notes = std::mem::take(&mut effects.notes);
        let mut outputs =
            effects::Effects { answers: Vec::new(), notes, is_quiet: effects.is_quiet };
        let before = self.journal().len();
        let answer = self.carry_out(from, command, &mut outputs);
        effects.notes = outputs.notes;
        // Only the leader sends answers to waiters, and only it reports tokens to the vault (the
        // fenced store). `is_heard` is false on the other servers.
        if !effects.is_heard {
            return answer;
        }
        for (owner, request, answer) in outputs.answers {
            effects.answers.extend(owner.node().map(|client| (client, request, answer)));
        }
        if let Some(vault) = self.vault {
            let report = |payload| effects.parcels.push((vault, payload));
            self.issued(before, owner.filter(|_| is_renewal(command)), report);
        }
        answer
    }

    fn is_read(command: &Command) -> bool {
        matches!(command.action, Action::Call(Call { ask: TableRequest::Graph, .. }))
    }

    /// Returns `true`: the table detects repeated requests itself, in its own sessions.
    fn remembers(_command: &Command) -> bool {
        true
    }
}

/// Converts Raft's origin of a command into the table's.
fn own_origin(origin: &Origin) -> effects::Origin {
    let Origin { client, request, index, term } = *origin;
    effects::Origin { owner: client.map(Owner::from), request, index, term }
}

/// Tells whether `command` is a keep-alive.
fn is_renewal(command: &Command) -> bool {
    matches!(command.action, Action::Call(Call { ask: TableRequest::KeepAlive, .. }))
}

impl LockTable {
    /// Returns this table, set up so that the leader reports issued tokens to `vault`.
    #[must_use]
    pub fn telling(self, vault: NodeId) -> Self {
        Self { vault: Some(vault), ..self }
    }

    /// Reports to the vault every token issued from journal line `before` on. `renewed` is the
    /// client that has just renewed its lease, if any. Its tokens are reported again, in case an
    /// earlier report was lost.
    fn issued(&self, before: usize, renewed: Option<Owner>, mut report: impl FnMut(Payload)) {
        let mut report = |place: Place, token| {
            let resource = self.resources[usize::from(place)].clone();
            report(Payload::Issued { resource, token });
        };
        let new = (before..self.journal().len()).filter_map(|line| self.journal().get(line));
        for happening in new {
            if let Change::Granted { place, token, .. } = happening.what {
                report(place, token);
            }
        }
        let Some(owner) = renewed else { return };
        for place in self.session(owner).into_iter().flat_map(|session| session.held.iter()) {
            if let Some(grant) = self.lock(*place).and_then(|lock| lock.grant_of(owner)) {
                report(*place, grant.token);
            }
        }
    }
}

impl state_machine::LeaderTask<LockTable> for LeaderTask {
    fn recovered(&self) -> Self {
        Self::recovered(self)
    }

    fn set(&mut self, setting: u16, value: u64) {
        if let Some(setting) = picked(&Setting::ALL, setting) {
            Self::set(self, setting, value);
        }
    }

    fn adjust(&mut self, now_us: u64) {
        Self::adjust(self, now_us);
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = picked(&Bug::ALL, bug) {
            Self::plant(self, bug, planted);
        }
    }

    fn stamped(&self, mut command: Rc<Command>) -> Rc<Command> {
        Rc::make_mut(&mut command).directives = self.directives();
        command
    }

    fn is_stamped(&self, command: &Command) -> bool {
        command.directives == self.directives()
    }

    fn take_office(&mut self, table: &LockTable, now_us: u64) {
        Self::take_office(self, table, now_us);
    }

    fn leave_office(&mut self) {
        Self::leave_office(self);
    }

    fn applied(&mut self, table: &LockTable, origin: &Origin, command: &Command, now_us: u64) {
        Self::applied(self, table, own_origin(origin), command, now_us);
    }

    fn attend(&mut self, table: &LockTable, now_us: u64) -> Duties<LockTable> {
        let leader_task::Duties { propose, alone, notes, next_us } =
            Self::attend(self, table, now_us);
        Duties { propose, alone, notes, next_us }
    }

    fn acts_alone(&self) -> bool {
        Self::acts_alone(self)
    }
}
