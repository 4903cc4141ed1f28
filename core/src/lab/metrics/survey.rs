//! A survey: a run is replayed from its beginning with its events on, and measured.
//!
//! It is done in slices, and goes on where it stopped, so that it can follow the edge of a run that
//! is played. It measures what has been seen of its branch, no further.

use super::kernel::Kernel;
use super::{Meter, Record};
use crate::lab::cluster::meter::{ClientMeter, ClusterMeter};
use crate::lab::session::EventReader;
use crate::lab::{Session, Timed};

/// Measures a run.
#[derive(Debug)]
pub struct Survey {
    reader: EventReader,
    meters: Vec<Box<dyn Meter>>,
    record: Record,
    /// The count of changes ([`Session::revision`]) under which it was last known to be right.
    revision: u64,
    /// The choices of the branch, as they were then.
    choices: Vec<Timed>,
}

impl Survey {
    /// Begins to measure the branch that the cursor is on.
    #[must_use]
    pub fn new(session: &Session) -> Self {
        Self::of(session, session.current_branch())
    }

    /// Begins to measure any branch.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn of(session: &Session, branch: usize) -> Self {
        let lab = session.config().lab();
        // What a lab is about comes first, and what it stands on last.
        let mut meters: Vec<Box<dyn Meter>> = lab.part().meter().into_iter().collect();
        if lab.has_store() {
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
            revision: session.revision(),
            choices: session.choices_of(branch).to_vec(),
        }
    }

    /// What was measured so far.
    #[must_use]
    pub const fn record(&self) -> &Record {
        &self.record
    }

    /// Up to when it tells what happens on a branch, in microseconds: a choice that was made since,
    /// or another branch than its own, may make the rest different. All of it holds if that is no
    /// earlier than its end, and if it [goes on](Self::goes_on).
    #[must_use]
    pub fn holds_until_us(&self, session: &Session, branch: usize) -> u64 {
        let (before, now) = (&self.choices, session.choices_of(branch));
        let differs = before.iter().zip(now).position(|(one, other)| one != other);
        let differs = differs.unwrap_or(before.len().min(now.len()));
        let first = |choices: &[Timed]| choices.get(differs).map(|(moment, _)| moment.time_us);
        first(before).into_iter().chain(first(now)).min().unwrap_or(u64::MAX)
    }

    /// Whether it can go on: what it has read is still what happens on a branch.
    #[must_use]
    pub fn goes_on(&mut self, session: &Session, branch: usize) -> bool {
        if self.reader.branch() != branch {
            return false;
        }
        if self.revision == session.revision() {
            return true;
        }
        // A choice at the edge of what has been seen changes nothing before it.
        let made = self.reader.run().applied();
        let choices = session.choices_of(branch);
        let holds = choices.get(..made) == self.choices.get(..made);
        if holds {
            (self.revision, self.choices) = (session.revision(), choices.to_vec());
        }
        holds
    }

    /// Goes on, by at most `most` steps. `true`: all that has been seen is measured.
    pub fn work(&mut self, session: &Session, most: u64) -> bool {
        let branch = self.reader.branch();
        let last = session.edge_steps(branch);
        for _ in 0..most {
            let due_us = session.next_time_us_of(&mut self.reader);
            let Some(due_us) = due_us.filter(|_| self.reader.steps() < last) else { break };
            self.pass(due_us);
            let next = self.reader.steps() + 1;
            for event in session.read(&mut self.reader, next, 1) {
                self.meters.iter_mut().for_each(|meter| meter.see(&event, &mut self.record));
            }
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

    /// Time goes on: whatever buckets are over are closed.
    fn pass(&mut self, time_us: u64) {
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
