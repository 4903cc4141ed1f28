//! A run: a world, the monitor that observes it, and the position in its list of choices.
//!
//! A choice is made at a [`Moment`], and the run applies it when the world reaches that moment.
//! Only this module orders choices relative to other steps, so a live run, a replay from the
//! beginning and a replay from a keyframe cannot disagree.

use super::choice::Choice;
use super::monitor::{Coming, Load, Monitor};
use super::process::Process;
use super::time::{LONGEST_RUN_US, Moment};
use super::world::{Next, Stepped, World};

/// A choice and its moment.
pub type TimedChoice<O> = (Moment, Choice<O>);

/// The point at which a run should stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// A moment.
    Moment(Moment),
    /// A number of steps since the beginning. The run stops earlier if no step is left.
    Steps(u64),
}

/// A running world and its monitor.
#[derive(Clone, Debug)]
pub struct Run<P: Process, M> {
    /// The world.
    pub world: World<P>,
    /// The monitor that observes the world.
    pub monitor: M,
    applied: usize,
}

impl<P: Process, M: Monitor<P>> Run<P, M> {
    /// Creates a run that begins with `world`.
    #[must_use]
    pub fn new(world: World<P>, mut monitor: M) -> Self {
        monitor.begin(&world);
        Self { world, monitor, applied: 0 }
    }

    /// Returns the run's hidden costs.
    #[must_use]
    pub fn load(&self) -> Load {
        self.monitor.load(&self.world)
    }

    /// Returns the number of choices applied so far.
    #[must_use]
    pub const fn applied(&self) -> usize {
        self.applied
    }

    /// Returns the moment of the next step and the step itself, where an inner `None` means a
    /// choice. No step is taken after `LONGEST_RUN_US`: a later moment could be reached, but no
    /// shared link could lead to it.
    fn next(&mut self, choices: &[TimedChoice<P::Operation>]) -> Option<(Moment, Option<Next>)> {
        self.next_ever(choices).filter(|(moment, _)| moment.time_us <= LONGEST_RUN_US)
    }

    #[inline]
    fn next_ever(
        &mut self,
        choices: &[TimedChoice<P::Operation>],
    ) -> Option<(Moment, Option<Next>)> {
        let next = self.world.next();
        let due = next.map(|Next { time_us, .. }| {
            let taken = self.world.taken_at(time_us);
            Moment { time_us, taken }
        });
        if let Some((choice, _)) = choices.get(self.applied)
            && due.is_none_or(|due| *choice <= due)
        {
            // A choice whose moment has passed (possible in a hand-written file) applies
            // immediately.
            return Some(((*choice).max(self.world.moment()), None));
        }
        due.map(|due| (due, next))
    }

    /// Returns the time of the next step, in microseconds.
    pub fn next_time_us(&mut self, choices: &[TimedChoice<P::Operation>]) -> Option<u64> {
        self.next(choices).map(|(moment, _)| moment.time_us)
    }

    /// Takes the next step that lies before `goal`, if there is one.
    pub fn step(&mut self, choices: &[TimedChoice<P::Operation>], goal: Goal) -> Option<Stepped> {
        let (moment, next) = self.next(choices)?;
        let within = match goal {
            Goal::Moment(goal) => moment < goal,
            Goal::Steps(steps) => self.world.steps() < steps,
        };
        if !within {
            return None;
        }
        let stepped = if let Some(next) = next {
            self.world.approach(next);
            if let Some(flight) = self.world.arriving(next) {
                self.monitor.before_step(&Coming::Message(flight), &self.world);
            }
            self.world.take(next)
        } else {
            self.world.idle_until(moment.time_us);
            self.world.skip_to(moment.taken);
            let (_, choice) = &choices[self.applied];
            self.applied += 1;
            self.choose(choice)
        };
        self.monitor.observe(stepped, &self.world);
        Some(stepped)
    }

    /// Applies a choice. The monitor sees each crash or restart in a place as a choice of its own.
    #[inline(never)]
    fn choose(&mut self, choice: &Choice<P::Operation>) -> Stepped {
        self.monitor.before_step(&Coming::Choice(choice), &self.world);
        let stepped = self.world.begin_choice(choice);
        while let Some(part) = self.world.next_part(choice) {
            self.monitor.before_step(&Coming::Choice(&part), &self.world);
            let stepped = self.world.apply_part(&part);
            self.monitor.observe(stepped, &self.world);
        }
        stepped
    }

    /// Advances time to `goal`. No step may be left before it.
    pub fn settle(&mut self, goal: Goal) {
        if let Goal::Moment(Moment { time_us, .. }) = goal
            && time_us.min(LONGEST_RUN_US) > self.world.now_us()
        {
            self.world.idle_until(time_us.min(LONGEST_RUN_US));
        }
    }
}
