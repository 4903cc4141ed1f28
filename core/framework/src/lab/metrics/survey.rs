//! Measures a run by replaying it from the start with events enabled.
//!
//! A survey works in slices and resumes where it stopped, so it can keep up with a run that is
//! playing. It measures its branch only up to the edge: the furthest point seen so far.

use super::kernel::Kernel;
use super::{Exact, Meter, Record};
use crate::lab::cluster::meter::{ClientMeter, ClusterMeter};
use crate::lab::session::EventReader;
use crate::lab::{Session, TimedChoice};

/// An incremental measurement of a run.
#[derive(Debug)]
pub struct Survey {
    reader: EventReader,
    meters: Vec<Box<dyn Meter>>,
    record: Record,
    exact: Exact,
    /// The [`Session::revision`] at which the survey was last known to be valid.
    revision: u64,
    /// The branch's choices at that revision.
    choices: Vec<TimedChoice>,
}

impl Survey {
    /// Starts measuring the branch that the cursor is on.
    #[must_use]
    pub fn new(session: &Session) -> Self {
        Self::of(session, session.current_branch())
    }

    /// Starts measuring `branch`.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn of(session: &Session, branch: usize) -> Self {
        let lab = session.config().lab();
        // The lab's own metrics come first, followed by those of the layers beneath it.
        let mut meters: Vec<Box<dyn Meter>> = lab.runtime().meter().into_iter().collect();
        if lab.has_store_clients() {
            meters.push(Box::new(ClientMeter::default()));
        }
        if lab.has_raft() {
            meters.push(Box::new(ClusterMeter::default()));
        }
        meters.push(Box::new(Kernel::default()));
        let metrics = meters.iter().flat_map(|meter| meter.metrics());
        let record = Record::new(metrics, session.names().count().into());
        Self {
            reader: session.reader(branch, 0),
            meters,
            record,
            exact: Exact::new(session.names().servers.into(), lab.has_raft()),
            revision: session.revision(),
            choices: session.choices_of(branch).to_vec(),
        }
    }

    /// Returns the measurements so far.
    #[must_use]
    pub const fn record(&self) -> &Record {
        &self.record
    }

    /// Returns the measurements so far that were taken at each step.
    #[must_use]
    pub const fn exact(&self) -> &Exact {
        &self.exact
    }

    /// Returns the time, in microseconds, up to which the measurements are valid for `branch`. A
    /// new choice or a different branch may change the run from then on. The whole record is valid
    /// if this time is no earlier than its end and the survey [can continue](Self::goes_on).
    #[must_use]
    pub fn holds_until_us(&self, session: &Session, branch: usize) -> u64 {
        let (before, now) = (&self.choices, session.choices_of(branch));
        let differs = before.iter().zip(now).position(|(one, other)| one != other);
        let differs = differs.unwrap_or(before.len().min(now.len()));
        let first =
            |choices: &[TimedChoice]| choices.get(differs).map(|(moment, _)| moment.time_us);
        first(before).into_iter().chain(first(now)).min().unwrap_or(u64::MAX)
    }

    /// Tells whether the survey can continue: the part that it has replayed still matches `branch`.
    #[must_use]
    pub fn goes_on(&mut self, session: &Session, branch: usize) -> bool {
        if self.reader.branch() != branch {
            return false;
        }
        if self.revision == session.revision() {
            return true;
        }
        // A choice at the branch's edge changes nothing before it.
        let made = self.reader.run().applied();
        let choices = session.choices_of(branch);
        let holds = choices.get(..made) == self.choices.get(..made);
        if holds {
            (self.revision, self.choices) = (session.revision(), choices.to_vec());
        }
        holds
    }

    /// Measures at most `most` more steps. Returns `true` once it has reached the branch's edge.
    pub fn work(&mut self, session: &Session, most: u64) -> bool {
        let branch = self.reader.branch();
        let last = session.edge_steps(branch);
        let enough = self.reader.effort().saturating_add(most);
        for _ in 0..most {
            if self.reader.effort() >= enough {
                break;
            }
            let due_us = session.next_time_us_of(&mut self.reader);
            let Some(due_us) = due_us.filter(|_| self.reader.steps() < last) else { break };
            self.pass(due_us);
            let next = self.reader.steps() + 1;
            for event in session.read(&mut self.reader, next, 1) {
                self.meters.iter_mut().for_each(|meter| meter.see(&event, &mut self.record));
                self.exact.see(&event);
            }
            self.exact.look(due_us, self.reader.run());
            self.record.reach(due_us);
        }
        let is_done = self.reader.steps() >= last || self.reader.has_ended();
        if is_done {
            let edge_us = session.branch_edge(branch).time_us;
            self.pass(edge_us);
            self.look(edge_us);
            self.record.reach(edge_us);
        }
        is_done
    }

    /// Samples and closes every bucket that has ended by `time_us`.
    fn pass(&mut self, time_us: u64) {
        self.exact.pass(time_us);
        while self.record.next_end_us() <= time_us {
            self.look(self.record.next_end_us());
            self.record.close();
        }
    }

    fn look(&mut self, now_us: u64) {
        let run = self.reader.run();
        self.meters.iter_mut().for_each(|meter| meter.look(now_us, run, &mut self.record));
    }
}
