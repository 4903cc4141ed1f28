//! The faults with which some runs open. Each defeats a shortcut that the periods would let pass.
//!
//! Row `one-decision` of `challenge-faults`: One run in six opens with a server or client down,
//! while the others decide.
//! Row `exactly-once` of `challenge-faults`: One run in 50 holds an early request for 12 to 30 s,
//! so that it arrives long after its repeat.
//! Row `echo`, `broadcast`, `causal-order` of `challenge-faults`: One run in 50 opens with a server
//! cut off for 12 to 30 s.

use lockstep_framework::lab::Choice;
use lockstep_framework::lab::faults::LabRun;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::{MILLISECOND_US as MS, SECOND_US};

use super::Faults;
use super::periods::{IsEnough, Stop};
use crate::Challenge;

/// The shortest and the longest of the long faults.
const LONG_US: [u64; 2] = [12 * SECOND_US, 30 * SECOND_US];

/// The time for which the clients make requests in a long outage. Repeating more of them for so
/// long would take a right program to its limit on messages.
const ASKING_US: u64 = 330 * MS;

impl Faults<'_> {
    /// Sets the servers' clocks apart in half of the runs, so that a time orders nothing.
    pub(super) fn offset_clocks(&mut self, run: &mut LabRun) {
        // The clocks of a Go program are always apart.
        let are_equal = self.nemesis.profile.config.go_hash().is_none();
        if are_equal && self.servers >= 3 && self.challenge != Challenge::Blank && self.happens(50)
        {
            for node in self.all_servers().skip(1) {
                let by_us = self.nemesis.rng.scale(10 * MS, 60 * SECOND_US).cast_signed();
                self.act(run, Choice::ClockJump { node, by_us });
            }
        }
    }

    /// Makes the run's opening, if it draws one, and the fault-free period after it.
    pub(super) fn open(&mut self, run: &mut LabRun, is_enough: IsEnough<'_>) -> Result<(), Stop> {
        match self.challenge {
            Challenge::Decision if self.nemesis.rng.once_in(6) => self.begin_without_one(run),
            Challenge::ExactlyOnce if self.nemesis.rng.once_in(50) => {
                self.hold_request(run, is_enough)?;
            }
            Challenge::Echo | Challenge::Broadcast | Challenge::CausalOrder
                if self.nemesis.rng.once_in(50) =>
            {
                self.long_outage(run, is_enough)?;
            }
            _ => return Ok(()),
        }
        self.resume(run)
    }

    /// Lets the others decide while any one node is down. After the decision, none is missed.
    fn begin_without_one(&mut self, run: &mut LabRun) {
        let absent = NodeId(self.nemesis.rng.small(0, self.nemesis.nodes() - 1));
        self.heal(run, false);
        self.act(run, Choice::Crash(absent));
        self.settle(run);
        self.act(run, Choice::Restart(absent));
    }

    /// Holds an early request for a long time, so that it arrives long after its repeat.
    fn hold_request(&mut self, run: &mut LabRun, is_enough: IsEnough<'_>) -> Result<(), Stop> {
        while run.world.flights().next().is_none()
            && self.nemesis.step_before(run, SECOND_US).is_some()
        {}
        let request = run.world.flights().next().map(|flight| flight.id);
        request.into_iter().for_each(|id| self.act(run, Choice::Hold(id)));
        self.last_long(run, is_enough)
    }

    /// Cuts a server off for longer than a program might go on repeating a message.
    fn long_outage(&mut self, run: &mut LabRun, is_enough: IsEnough<'_>) -> Result<(), Stop> {
        let victim = self.any_server();
        let others = self.all_servers().filter(|node| *node != victim).collect();
        self.act(run, Choice::Partition(vec![vec![victim], others]));
        let clients = || (self.servers..self.nemesis.nodes()).map(NodeId);
        let (crashes, restarts) = (
            Vec::from_iter(clients().map(Choice::Crash)),
            Vec::from_iter(clients().map(Choice::Restart)),
        );
        crashes.into_iter().for_each(|choice| self.nemesis.later(run, ASKING_US, choice));
        self.last_long(run, is_enough)?;
        restarts.into_iter().for_each(|choice| self.act(run, choice));
        Ok(())
    }

    /// Keeps the present fault for a long time, and then lets the work fall due.
    fn last_long(&mut self, run: &mut LabRun, is_enough: IsEnough<'_>) -> Result<(), Stop> {
        let end_us = self.nemesis.rng.between(LONG_US[0], LONG_US[1]);
        while self.nemesis.step_before(run, end_us).is_some() {
            if is_enough(run) {
                return Err(Stop::Enough);
            }
        }
        self.heal(run, false);
        self.settle(run);
        Ok(())
    }
}
