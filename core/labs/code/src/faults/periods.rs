//! The periods of a run.
//!
//! No time tells a program that the faults are over. Some fault-free periods last until the work is
//! done, and then the faults return. Some periods of faults *persist* until the work is done, for
//! longer than work may wait. So a program that passes has worked under faults.

use lockstep_framework::lab::Choice;
use lockstep_framework::lab::faults::LabRun;
use lockstep_kernel::time::{MILLISECOND_US as MS, SECOND_US};

use super::{Aims, DECIDING_US, Faults, Plot, checks};
use crate::search::Answers;
use crate::{Challenge, PROGRESS_US};

/// The number of choices after which a run gets no further faults. A link holds 2,000, and needs
/// room for the repairs.
const ENOUGH_CHOICES: usize = 1_700;

/// The shortest period.
const SHORTEST_US: u64 = 30 * MS;

/// The longest that a period persists beyond its drawn length.
const PERSISTENCE_US: u64 = PROGRESS_US + SECOND_US;

/// The time by which a persisting period is extended at once.
const EXTENSION_US: u64 = 100 * MS;

/// The reason why the faults stop before their time.
pub(super) enum Stop {
    /// The caller has seen enough of the run.
    Enough,
    /// A check has failed, or the run has as many choices as a link can hold.
    Ended,
}

pub(super) type IsEnough<'a> = &'a dyn Fn(&LabRun) -> bool;

impl Faults<'_> {
    /// Advances the run to the end of its last period of faults. Returns `false` if it has stopped
    /// earlier, because `is_enough` held.
    pub(crate) fn inject(&mut self, run: &mut LabRun, is_enough: IsEnough<'_>) -> bool {
        let result = match self.version {
            1 => self.counted(run, |faults, run| {
                faults.inject_until(run, faults.challenge.faults_us(), is_enough)
            }),
            _ => self.inject_in_periods(run, is_enough),
        };
        !matches!(result, Err(Stop::Enough))
    }

    fn inject_in_periods(&mut self, run: &mut LabRun, is_enough: IsEnough<'_>) -> Result<(), Stop> {
        let count = self.nemesis.rng.pick(&[1, 2, 2, 3]);
        self.offset_clocks(run);
        self.open(run, is_enough)?;
        for number in 0..count {
            if number > 0 {
                self.interrupt(run)?;
            }
            // The election's fault-free periods are long, since a leader must last for a second.
            let quarters = if self.challenge == Challenge::Election { 6 } else { 7 };
            let longest_us = self.challenge.faults_us() * self.slowness * quarters / 4 / count;
            let length_us = self.nemesis.rng.between(SHORTEST_US, longest_us);
            self.counted(run, |faults, run| faults.period(run, length_us, is_enough))?;
        }
        Ok(())
    }

    /// Makes a fault-free period between two others.
    fn interrupt(&mut self, run: &mut LabRun) -> Result<(), Stop> {
        let kills = self.has_death() && self.nemesis.rng.once_in(3);
        self.heal(run, kills);
        if self.nemesis.rng.once_in(3) {
            let end_us = run.world.now_us() + self.nemesis.rng.scale(SHORTEST_US, SECOND_US);
            while self.nemesis.step_before(run, end_us).is_some() {}
        } else {
            self.settle(run);
        }
        self.resume(run)
    }

    /// Ends a fault-free period: restarts the servers that can, and makes the network bad again.
    pub(super) fn resume(&mut self, run: &mut LabRun) -> Result<(), Stop> {
        if self.has_restarts() {
            let down = Vec::from_iter(self.all_servers().filter(|it| !run.world.node(*it).up));
            down.into_iter().for_each(|node| self.act(run, Choice::Restart(node)));
        }
        // Some periods keep the good network, so that its delays do not give the faults away.
        let networks = [self.nemesis.profile.config.network, self.good_network];
        let network = networks[usize::from(self.nemesis.rng.once_in(4))];
        self.act(run, Choice::Network(network));
        self.check_going(run)
    }

    /// Makes one period of faults, which lasts for at least `length_us`.
    fn period(
        &mut self,
        run: &mut LabRun,
        length_us: u64,
        is_enough: IsEnough<'_>,
    ) -> Result<(), Stop> {
        self.aims = Aims::draw_all(self.challenge, &mut self.nemesis.rng);
        if self.only_cuts() {
            self.aims = self.aims.punctual();
        }
        self.begin_plot(run);
        // The clients' own posts end early in the run.
        if matches!(self.challenge, Challenge::Broadcast | Challenge::CausalOrder) {
            for _ in 0..2 {
                let after_us = self.nemesis.rng.between(1, length_us);
                self.hurry_clients(run, after_us);
            }
        }
        let is_siege = self.plot == Plot::Siege;
        let persists = is_siege || self.happens(if self.is_undecided(run) { 75 } else { 20 });
        let drawn_end_us = run.world.now_us() + if is_siege { length_us / 4 } else { length_us };
        self.inject_until(run, drawn_end_us, is_enough)?;
        let (mut end_us, last_us) = (drawn_end_us, drawn_end_us + self.persistence_us());
        while persists && end_us < last_us && checks(run).has_work_before(drawn_end_us) {
            end_us += EXTENSION_US;
            self.advance(run, end_us, is_enough)?;
            if self.plot == Plot::None && self.nemesis.rng.once_in(3 * self.slowness) {
                self.inject_at_random(run);
            }
        }
        if is_siege {
            // Both sides get further requests.
            end_us += self.nemesis.rng.between(1, SECOND_US / 2);
            self.advance(run, end_us, is_enough)?;
        }
        Ok(())
    }

    /// Returns the longest that a period persists. A node that repeats every post of two clients
    /// to a silent peer would reach its limit on messages in the usual time.
    const fn persistence_us(&self) -> u64 {
        if matches!(self.challenge, Challenge::CausalOrder) {
            PERSISTENCE_US / 3
        } else {
            PERSISTENCE_US
        }
    }

    /// Tells whether the one decision, on which all depends, has yet to be made.
    pub(super) fn is_undecided(&self, run: &LabRun) -> bool {
        self.challenge == Challenge::Decision && checks(run).requests().answered == 0
    }

    /// Advances the run to `end_us`, with faults at random times while there is no plot.
    fn inject_until(
        &mut self,
        run: &mut LabRun,
        end_us: u64,
        is_enough: IsEnough<'_>,
    ) -> Result<(), Stop> {
        let (start_us, is_undecided) = (run.world.now_us(), self.is_undecided(run));
        let rng = &mut self.nemesis.rng;
        let count = rng.pick(&[1, 3, 9]) * (end_us - start_us) / SECOND_US / self.slowness;
        let mut times_us: Vec<_> = (0..count).map(|_| rng.between(start_us, end_us)).collect();
        if is_undecided {
            times_us.extend((0..count.min(3)).map(|_| start_us + rng.scale(MS / 2, DECIDING_US)));
        }
        times_us.sort_unstable();
        for time_us in times_us.into_iter().filter(|time_us| *time_us <= end_us) {
            self.advance(run, time_us, is_enough)?;
            if self.plot == Plot::None {
                self.inject_at_random(run);
            }
        }
        self.advance(run, end_us, is_enough)
    }

    /// Advances the run to `end_us`, with the faults that follow its steps.
    fn advance(
        &mut self,
        run: &mut LabRun,
        end_us: u64,
        is_enough: IsEnough<'_>,
    ) -> Result<(), Stop> {
        while let Some(stepped) = self.nemesis.step_before(run, end_us) {
            if is_enough(run) {
                return Err(Stop::Enough);
            }
            self.check_going(run)?;
            let Some(node) = stepped.node else { continue };
            if self.version > 1 {
                let step = run.world.steps();
                self.hold_sent(run, node, step);
                self.trickle_sent(run, node, step);
                self.release_to(run, node, step);
                self.follow_plot(run, node, step);
                self.check_going(run)?;
            }
            self.aim(run, node);
            self.drop_sent(run);
            self.delay_sent(run, node);
            self.offer_when_due(run);
        }
        self.check_going(run)
    }

    fn check_going(&self, run: &LabRun) -> Result<(), Stop> {
        let is_over = self.nemesis.has_ended(run) || run.applied() >= ENOUGH_CHOICES;
        if is_over { Err(Stop::Ended) } else { Ok(()) }
    }

    /// Makes a period, and counts the requests that are open in it and those that it answers.
    fn counted<T>(
        &mut self,
        run: &mut LabRun,
        period: impl FnOnce(&mut Self, &mut LabRun) -> T,
    ) -> T {
        let before = checks(run).requests();
        let result = period(self, run);
        let after = checks(run).requests();
        self.answers += Answers {
            requests: after.begun - before.answered - before.abandoned,
            answered: after.answered - before.answered,
        };
        result
    }
}
