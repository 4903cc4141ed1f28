//! [Decisions](lockstep_kernel::decision) that a reader makes for a server. None of this is Raft.

use lockstep_kernel::decision::Decision;

use super::log::{Entry, Index};
use super::note::TraceEvent;
use super::server::{Role, Server, ServerContext};
use super::state_machine::StateMachine;

impl<S: StateMachine> Server<S> {
    /// Carries out a decision. Returns `false` if it does not apply to this server now.
    pub(super) fn handle_decision(
        &mut self,
        decision: Decision,
        operand: u32,
        context: &mut ServerContext<'_, S>,
    ) -> bool {
        match decision {
            Decision::Commit => self.commit_as_told(operand.into(), context),
            Decision::Accept => {
                self.told_to_remove = Some(operand);
                true
            }
            _ => self.machine.overrule(decision),
        }
    }

    /// Commits up to an index without counting its copies.
    fn commit_as_told(&mut self, index: Index, context: &mut ServerContext<'_, S>) -> bool {
        if !matches!(self.role, Role::Leader { .. })
            || !(self.commit_index + 1..=self.log().last_index()).contains(&index)
        {
            return false;
        }
        context.trace(|| TraceEvent::Committed { index, by_rule: false });
        self.commit_index = index;
        self.apply(context);
        true
    }

    /// Removes a bit set of entries, and fills the free places with the leader's entries. The log
    /// ends at the first place that stays free.
    pub(super) fn store_as_told(
        &mut self,
        removed: u32,
        (previous_index, entries): (Index, &[Entry<S::Command>]),
        context: &mut ServerContext<'_, S>,
    ) {
        let is_removed = |index: Index| index <= 32 && removed >> (index - 1) & 1 == 1;
        let end = self.log().last_index() + 1;
        let first = (self.log().first_index()..end).find(|it| is_removed(*it)).unwrap_or(end);
        let mut old = self.log().entries_from(first, u32::MAX).into_iter();
        if first < end {
            self.durable.log.truncate_from(first);
            context.trace(|| TraceEvent::Truncated { from: first, by_rule: false });
        }
        self.dirty = true;
        for index in first.. {
            let kept = old.next().filter(|_| !is_removed(index));
            let sent = (previous_index + 1..).zip(entries).find(|it| it.0 == index);
            let Some(entry) = kept.or_else(|| Some(sent?.1.clone())) else { break };
            self.durable.log.append(entry);
            context.trace(|| TraceEvent::Stored { index });
        }
    }
}
