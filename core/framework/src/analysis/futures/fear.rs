//! What could go wrong from here? Looks for a future with random faults in which something comes
//! about, and leaves out of it what is not needed.
//!
//! What the run's author has set down stays. Every fault that stays keeps its end: without that,
//! anything would be "lost", with all servers down.

use std::ops::Range;

use lockstep_kernel::history::keep_ascending;
use lockstep_kernel::time::Moment;
use serde::{Deserialize, Serialize};

use super::fork::Fork;
use super::lookout::{Lookout, Troubled};
use super::{Future, Outcome};
use crate::lab::faults::{Families, Purpose, Trouble};
use crate::lab::{Choice, Session, TimedChoice};

/// Faults begin for as many steps as the run has left, but within these bounds.
const USUAL_STEPS: (u64, u64) = (300, 3_000);

/// A search for what somebody fears.
pub struct Fear<'a> {
    fork: Fork<'a>,
    lookout: Lookout<'a>,
    trouble: Trouble,
}

/// A future in which it comes about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Found {
    /// The future.
    pub future: Future,
    /// Its choices before the outcome that the run does not have.
    pub needed: Vec<TimedChoice>,
}

impl<'a> Fear<'a> {
    /// A search from a moment on, in a run whose cursor is at its end. `steps`: for how long faults
    /// begin.
    #[must_use]
    pub fn new(
        session: &'a Session,
        from: Moment,
        outcome: &'a Outcome,
        families: Families,
        steps: Option<u64>,
    ) -> Self {
        let step = session.steps_before(session.current_branch(), from);
        let fork = Fork::new(session, Some(step), true).waiting_until(from);
        let usual = (session.steps() - step).clamp(USUAL_STEPS.0, USUAL_STEPS.1);
        let trouble = Trouble { steps: steps.unwrap_or(usual), families };
        Self { lookout: Lookout::at(&fork, outcome).anew(), fork, trouble }
    }

    /// The run itself, if it comes about there without any fault.
    #[must_use]
    pub fn in_the_run(&self) -> Option<Found> {
        let (fork, session) = (&self.fork, self.fork.session);
        let (seed, choices) = (session.seed(), session.choices());
        let seen = self.lookout.follow(&mut fork.begin(seed), choices, session.moment())?;
        Some(Found { future: fork.future(seed, choices, seen), needed: Vec::new() })
    }

    /// The first of some seeds in whose future it comes about.
    #[must_use]
    pub fn first(&self, mut seeds: Range<u64>) -> Option<u64> {
        seeds.find(|seed| self.draw(*seed).seen.is_some())
    }

    fn draw(&self, seed: u64) -> Troubled {
        self.lookout.follow_trouble(&self.fork, &mut self.fork.begin(seed), self.trouble, seed)
    }

    /// The future of a seed with as few faults as do, if it comes about there. Faults are left out
    /// half at a time, then a quarter, and at last one by one until none can be spared (Zeller and
    /// Hildebrandt, "Simplifying and isolating failure-inducing input", TSE 2002).
    #[must_use]
    pub fn shrunk(&self, seed: u64) -> Option<Found> {
        let drawn = self.draw(seed);
        let is_fault = |place: &usize| drawn.choices[*place].1 == Purpose::Fault;
        let mut faults: Vec<usize> = (0..drawn.choices.len()).filter(is_fault).collect();
        let mut best = self.replay(&drawn, &vec![true; drawn.choices.len()])?;
        let mut size = faults.len();
        loop {
            size = size.div_ceil(2).max(1);
            let before = faults.len();
            // From the end: what comes late is most likely to be in vain.
            for from in (0..before).step_by(size).rev() {
                let fewer = [&faults[..from], &faults[faults.len().min(from + size)..]].concat();
                if let Some(found) = self.replay(&drawn, &staying(&drawn.choices, &fewer)) {
                    (faults, best) = (fewer, found);
                }
            }
            if size == 1 && faults.len() == before {
                return Some(best);
            }
        }
    }

    /// Plays a future again, with those of its choices that stay.
    fn replay(&self, drawn: &Troubled, stays: &[bool]) -> Option<Found> {
        let (mut choices, mut needed) = (self.fork.made().to_vec(), Vec::new());
        for ((timed, purpose), _) in drawn.choices.iter().zip(stays).filter(|(_, stays)| **stays) {
            choices.push(timed.clone());
            needed.extend((*purpose != Purpose::Script).then(|| timed.clone()));
        }
        keep_ascending(&mut choices);
        let seed = self.fork.session.seed();
        let seen = self.lookout.follow(&mut self.fork.begin(seed), &choices, drawn.end)?;
        // A recovery after the outcome stays in the future, but did not lead to the outcome.
        needed.retain(|(at, _)| *at < seen);
        Some(Found { future: self.fork.future(seed, &choices, seen), needed })
    }
}

/// Which choices stay: the script, the faults in these places, and the end of each.
fn staying(choices: &[(TimedChoice, Purpose)], faults: &[usize]) -> Vec<bool> {
    let mut stays: Vec<bool> = choices.iter().map(|(_, it)| *it == Purpose::Script).collect();
    for place in faults {
        stays[*place] = true;
        let ((_, fault), _) = &choices[*place];
        let is_its_end = |((_, later), purpose): &(TimedChoice, Purpose)| {
            *purpose == Purpose::End && ends(later, fault)
        };
        if let Some(distance) = choices[*place..].iter().position(is_its_end) {
            stays[place + distance] = true;
        }
    }
    stays
}

/// Whether a later choice undoes a fault.
fn ends(later: &Choice, fault: &Choice) -> bool {
    match (fault, later) {
        (Choice::Cut { .. } | Choice::Partition(_), Choice::HealAll) => true,
        (Choice::Hold(held), Choice::Deliver(message)) => held == message,
        (Choice::Cut { both_ways: one, .. }, Choice::Heal { both_ways: other, .. })
        | (Choice::Link { both_ways: one, .. }, Choice::Link { both_ways: other, .. }) => {
            one == other && fault.nodes() == later.nodes()
        }
        (Choice::Crash(_) | Choice::DestroyDisk(_), Choice::Restart(_))
        | (Choice::Pause(_), Choice::Resume(_))
        | (Choice::Disk { .. }, Choice::Disk { .. })
        | (Choice::Network(_), Choice::Network(_))
        | (Choice::Operate { .. }, Choice::Operate { .. }) => fault.nodes() == later.nodes(),
        _ => false,
    }
}
