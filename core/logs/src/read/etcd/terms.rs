//! Follows a member's role and term through its log. Any of its lines may be missing.

use lockstep_kernel::time::SECOND_US;

use super::statement::{Ballot, Kind, Statement};
use super::{Record, START_US};
use crate::change::Trouble;

/// Raft writes all lines about one message or timeout within this time.
const STEP_US: u64 = SECOND_US;

/// All that the lines so far tell about a member's role and term.
#[derive(Default)]
pub(super) struct Terms {
    /// The role and the term of the latest change of role.
    pub role: Option<(&'static str, u64)>,
    /// The time of the first change of role.
    first_role_us: Option<u64>,
    /// The latest term, and the time of its line.
    term: Option<(u64, u64)>,
    /// Whether the process has started since that line, and if so whether without data.
    started_empty: Option<bool>,
    /// The latest step that can lose a leader.
    step: Option<Step>,
    has_lost_quorum: bool,
    /// Whether the log has lines about other roles than the leader's.
    has_other_roles: bool,
    /// The term that the member has entered by a vote, a campaign, a start or a leader's message.
    /// Even etcd 3.1 names only the true leader of such a term.
    pub sure_term: Option<u64>,
}

/// A step of Raft, with the terms before and after it.
#[derive(Clone, Copy)]
struct Step {
    before: u64,
    after: u64,
    time_us: u64,
}

impl Terms {
    /// Reads the next line. Returns whether it shows that the terms have begun again.
    pub(super) fn read(&mut self, record: &Record) -> bool {
        let time_us = record.stamp.time_us;
        let step = |before, after| Some(Step { before, after, time_us });
        match record.statement {
            Statement::Booting => self.started_empty = Some(false),
            Statement::Started { is_empty } => self.started_empty = Some(is_empty),
            Statement::Trouble(Trouble::QuorumLost, _) => self.has_lost_quorum = true,
            Statement::Campaigns { term } | Statement::TakesOver { term, .. } => {
                self.step = step(term, term.saturating_add(1));
            }
            Statement::Hears { kind, own_term, term, .. } if term > own_term => {
                self.step = step(own_term, term);
                let is_sure = kind.is_of_leader() || matches!(kind, Kind::Request { .. });
                self.sure_term = is_sure.then_some(term);
            }
            Statement::Answers { ballot: Ballot { is_pre: false, term, .. }, .. } => {
                self.sure_term = Some(term);
            }
            Statement::Role { name, term } => {
                self.first_role_us.get_or_insert(time_us);
                self.has_other_roles |= name != "leader";
                let has_lost_quorum = std::mem::take(&mut self.has_lost_quorum);
                if name == "candidate" {
                    self.step = step(term.saturating_sub(1), term);
                } else if name == "pre-candidate" || has_lost_quorum {
                    self.step = step(term, term);
                }
                if name != "follower" || self.started_empty.is_some() {
                    self.sure_term = Some(term);
                }
            }
            _ => {}
        }
        // A process starts as a follower, which a log that has such lines would show first.
        let is_election = matches!(record.statement, Statement::Role { name: "leader", .. });
        let can_follow_start = !(is_election && self.has_other_roles);
        own_term(record.statement).is_some_and(|term| self.enter(term, time_us, can_follow_start))
    }

    /// Notes the member's term, and returns whether its terms have begun again.
    fn enter(&mut self, term: u64, time_us: u64, can_follow_start: bool) -> bool {
        let started_empty = self.started_empty.take();
        match self.term.replace((term, time_us)) {
            // Only a start can lower a term. It may not be logged, but it takes time.
            Some((last, last_us)) => {
                let may_have_started = can_follow_start && time_us > last_us + START_US;
                term < last && (started_empty.is_some() || may_have_started)
            }
            // A restore writes term 1, which a member with data has otherwise left long ago.
            None => term == 1 && started_empty == Some(false),
        }
    }

    /// Tells whether the member has kept its role from the start of its log to this step.
    pub(super) fn is_first_step(&self, time_us: u64) -> bool {
        self.first_role_us.is_none_or(|first_us| time_us <= first_us + STEP_US)
    }

    /// Returns the member's term before the step that has led to `term`, if a line states it.
    pub(super) fn before(&self, term: u64, time_us: u64) -> Option<u64> {
        let step = self.step.filter(|step| time_us <= step.time_us + STEP_US)?;
        (step.before..=step.after).contains(&term).then_some(step.before)
    }
}

/// Returns the term that a line states as its writer's.
pub(super) const fn own_term(statement: Statement) -> Option<u64> {
    match statement {
        Statement::Campaigns { term }
        | Statement::Role { term, .. }
        | Statement::Leader { term, .. }
        | Statement::Answers { ballot: Ballot { term, .. }, .. } => Some(term),
        _ => None,
    }
}
