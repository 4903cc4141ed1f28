//! Membership changes: adding and removing voters and learners (dissertation, chapter 4).
//!
//! A configuration is a log entry, and a server always uses the latest one in its log, committed or
//! not (dissertation §4.1). Three rules make this safe:
//!
//! - One change at a time: the next begins only after the previous one is committed (§4.1).
//! - Old and new majorities must overlap. So either one voter changes at a time, or the change
//!   passes through a joint configuration, which needs both majorities (§4.3).
//! - A leader changes nothing until it has committed an entry of its own term. The dissertation
//!   lacks this rule; the bug was found in 2015. Without the rule, two leaders of different terms
//!   can each make a different change to the same configuration. The majorities of the two results
//!   need not overlap.
//!
//! A new voter with an empty log could block commits until it has caught up. With
//! [`Setting::CatchUp`] it first joins as a *learner*, which receives the log but does not vote
//! (§4.2.1). Meanwhile the leader remembers the requested membership as a [`Target`].
//!
//! A leader can remove itself. It keeps leading until the new configuration is committed, but does
//! not count itself in that configuration's majority. Then it steps down (§4.2.2).
//!
//! Difference from the dissertation: the dissertation measures catching up in rounds of
//! replication. Here a new server has caught up when its missing entries fit in one message.
//!
//! A run has all its machines from the start, and non-members stay idle. A membership change only
//! alters the protocol's configuration.
//!
//! [`Setting::CatchUp`]: super::setting::Setting::CatchUp

use lockstep_kernel::node_set::NodeSet;

use super::bug::Bug;
use super::configuration::{Change, Configuration};
use super::instruction::Instruction;
use super::log::{Payload, Proposal};
use super::note::{TraceEvent, Unwillingness};
use super::progress::Progress;
use super::server::{Role, Server, ServerContext};
use super::state_machine::StateMachine;

/// The time that a new server gets to catch up, in maximum election timeouts.
const CATCH_UP_TIMEOUTS: u64 = 20;

/// A requested membership that waits for new servers to catch up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Target {
    /// The requested voters.
    pub voters: NodeSet,
    /// The requested learners.
    pub learners: NodeSet,
    /// The local time at which the leader aborts the change, in microseconds.
    pub until_us: u64,
}

impl<S: StateMachine> Server<S> {
    /// Handles an administrator's instruction. Returns `false` if the server refuses it.
    pub(super) fn handle_instruction(
        &mut self,
        instruction: Instruction,
        context: &mut ServerContext<'_, S>,
    ) -> bool {
        let done = match instruction {
            Instruction::Transfer(to) => self.transfer(to, context),
            Instruction::Reconfigure { voters, learners } => {
                self.reconfigure(voters, learners, context)
            }
        };
        if let Err(reason) = done {
            context.trace(|| TraceEvent::Unwilling { reason });
        }
        self.save(context);
        done.is_ok()
    }

    fn reconfigure(
        &mut self,
        voters: NodeSet,
        learners: NodeSet,
        context: &mut ServerContext<'_, S>,
    ) -> Result<(), Unwillingness> {
        self.may_change()?;
        let existing = NodeSet::first(self.settings.servers);
        if voters.is_empty() || !voters.union(learners).minus(existing).is_empty() {
            return Err(Unwillingness::Impossible);
        }
        let now = *self.configuration();
        if (voters, learners) == (now.voters, now.learners) {
            return Err(Unwillingness::NoChange);
        }
        let many = now.voters.minus(voters).len() + voters.minus(now.voters).len() > 1;
        // Without joint consensus, only one voter may change at a time (dissertation §4.1).
        if many && !self.settings.features.joint_consensus {
            return Err(Unwillingness::TooMany);
        }
        let newcomers = voters.minus(now.voters);
        // New voters first catch up as learners (dissertation §4.2.1).
        if self.settings.features.catch_up && !newcomers.is_empty() {
            let limit_us = CATCH_UP_TIMEOUTS * self.settings.election_max_us;
            let until_us = context.now_us() + limit_us;
            self.leading.target = Some(Target { voters, learners, until_us });
            let non_members = newcomers.minus(now.learners);
            let learn: Vec<Change> = non_members.iter().map(Change::Learner).collect();
            if let (false, Ok(next)) = (learn.is_empty(), now.simple(&learn)) {
                self.change_to(next, context);
            }
            self.continue_catch_up(context);
        } else {
            self.change_members(voters, learners, context);
        }
        Ok(())
    }

    /// Checks that this server may begin a membership change now.
    fn may_change(&self) -> Result<(), Unwillingness> {
        if !self.is_leader() {
            return Err(Unwillingness::NotLeader);
        }
        // Refuse a membership change while another is under way (dissertation §4.1). Only a leader
        // that has committed an entry of its term may begin one.
        let under_way = self.leading.target.is_some()
            || self.configuration().is_joint()
            || self.log().configuration_index() > self.commit_index;
        if under_way && !self.bugs.has(Bug::TwoChangesAtOnce) {
            // Rule: refuse_instruction
            return Err(Unwillingness::UnderWay);
        }
        // The leader must first commit an entry of its term (the 2015 fix to the dissertation).
        if !self.knows_committed() && !self.bugs.has(Bug::ChangeBeforeCommit) {
            return Err(Unwillingness::NothingCommitted);
        }
        Ok(())
    }

    /// Appends the configuration with these members, or a joint one if several voters change
    /// (dissertation §4.3).
    fn change_members(
        &mut self,
        voters: NodeSet,
        learners: NodeSet,
        context: &mut ServerContext<'_, S>,
    ) {
        let now = *self.configuration();
        let changes = now.changes_to(voters, learners);
        let many = now.voters.minus(voters).len() + voters.minus(now.voters).len() > 1;
        let next = if many { now.enter_joint(true, &changes) } else { now.simple(&changes) };
        // The change can be invalid if a planted bug allowed two changes at once.
        if let Ok(next) = next {
            self.change_to(next, context);
        }
    }

    /// Appends a configuration and replicates it. It takes effect at once (dissertation §4.1).
    fn change_to(&mut self, next: Configuration, context: &mut ServerContext<'_, S>) {
        let before = self.configuration().members();
        // The leader appends the new membership to its log. Each server uses it as soon as it
        // stores the entry, without waiting for the commit (dissertation §4.1).
        // Rule: change_members
        let index = self.append(Proposal::own(Payload::Configuration(next.into())), context);
        context.trace(|| TraceEvent::ChangeBegan { index });
        let heard_us = context.now_us();
        if let Role::Leader { progress } = &mut self.role {
            for newcomer in next.members().minus(before).iter() {
                // Give the new member a full election timeout before check quorum counts it as
                // silent.
                progress[newcomer.index()] = Progress { heard_us, ..Progress::unknown(index) };
            }
        }
        self.save(context);
        self.replicate(false, context);
    }

    /// Begins the waiting membership change once two conditions hold: the new servers have caught
    /// up, and the configuration that made them learners is committed (dissertation §4.2.1).
    pub(super) fn continue_catch_up(&mut self, context: &mut ServerContext<'_, S>) {
        let (Some(target), Role::Leader { progress }) = (self.leading.target, &self.role) else {
            return;
        };
        let now = self.configuration();
        let last_index = self.log().last_index();
        let is_near = |server: &lockstep_kernel::process::NodeId| {
            let peer = &progress[server.index()];
            peer.match_index > 0
                && peer.match_index + u64::from(self.settings.max_entries) >= last_index
        };
        let newcomers = target.voters.minus(now.voters);
        let settled = self.log().configuration_index() <= self.commit_index && !now.is_joint();
        let are_near = newcomers.iter().all(|server| is_near(&server))
            || self.bugs.has(Bug::NewcomerVotesAtOnce);
        // The new servers have nearly the whole log: only now make them voters, so that they do not
        // hold up commits (dissertation §4.2.1).
        if settled && are_near {
            self.leading.target = None;
            newcomers.iter().for_each(|server| context.trace(|| TraceEvent::CaughtUp { server }));
            // Rule: catch_up
            self.change_members(target.voters, target.learners, context);
        }
    }

    /// Aborts a waiting membership change at its deadline, so that a new server that is down or too
    /// slow does not block further changes (dissertation §4.2.1).
    pub(super) fn check_catch_up_deadline(&mut self, context: &mut ServerContext<'_, S>) {
        if let Some(target) = self.leading.target
            && context.now_us() >= target.until_us
        {
            self.leading.target = None;
            let newcomers = target.voters.minus(self.configuration().voters);
            newcomers.iter().for_each(|server| context.trace(|| TraceEvent::FellBehind { server }));
        }
    }

    /// Takes the next step of a membership change once the latest configuration is committed.
    pub(super) fn settle_membership(&mut self, context: &mut ServerContext<'_, S>) {
        let index = self.log().configuration_index();
        if !self.is_leader() || index > self.commit_index {
            return;
        }
        let now = *self.configuration();
        if now.is_joint() && now.auto_leave {
            if self.bugs.has(Bug::JointNotLeft)
                && self.log().term_at(index) != Some(self.current_term())
            {
                return;
            }
            // The joint configuration is committed: append the new one (dissertation §4.3).
            if let Ok(next) = now.leave_joint() {
                self.change_to(next, context);
            }
        } else if !now.all_voters().contains(self.id) {
            // The committed membership no longer has this leader as a voter: step down
            // (dissertation §4.2.2).
            context.trace(|| TraceEvent::LeftCluster);
            self.note_abandoned_work(None, context);
            // Rule: leave_cluster
            self.become_follower(self.current_term(), None, context);
        } else {
            self.continue_catch_up(context);
        }
    }
}
