//! Trouble: random faults in a run that somebody else has set up, from one of its moments on.

use super::climate::Climate;
use super::dice::Dice;
use super::director::{Director, Ending, Purpose, Run};
use super::family::{Families, Family};
use super::fault::Fault;
use crate::lab::raft::RaftConfig;
use crate::lab::{Choice, Timed};
use crate::sim::time::LONGEST_RUN_US;

/// How many climates are drawn, at most, to find one with any of the faults that are allowed.
const MOST_CLIMATES: usize = 8;

/// Which random faults there are, and for how long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// For how many steps new ones begin.
    pub steps: u64,
    /// Which are allowed.
    pub families: Families,
}

/// A run that is to go on.
#[derive(Clone, Copy, Debug)]
pub(in crate::lab) struct Sequel<'a> {
    pub(in crate::lab) config: &'a RaftConfig,
    /// The choices that were made so far.
    pub(in crate::lab) made: &'a [Timed],
    /// What its author has set down to come. All of that happens, and only the random faults pass.
    /// `None`: nobody does anything more, and in the end everything is mended.
    pub(in crate::lab) ahead: Option<&'a [Timed]>,
    /// Which failures end it early.
    pub(in crate::lab) ending: Ending,
    /// Some faults must last longer than this, in microseconds.
    pub(in crate::lab) outlasts_us: u64,
}

impl Trouble {
    /// Takes a run on with other luck and these faults, and then in peace until it has settled.
    /// Gives the choices that it made on the way.
    pub(in crate::lab) fn befall(
        self,
        run: &mut Run,
        sequel: Sequel<'_>,
        seed: u64,
    ) -> Vec<(Timed, Purpose)> {
        let mut dice = Dice::new(seed);
        let mut climate = self.climate(sequel, &mut dice);
        for _ in 1..MOST_CLIMATES {
            if climate.weights.iter().all(|weight| *weight == 0) {
                climate = self.climate(sequel, &mut dice);
            }
        }
        climate.steps = run.world.steps() + self.steps;
        let mut director = Director::going_on(climate, dice, sequel);
        director.act(run, Choice::Luck(seed));
        director.direct(run);
        director.into_new_choices()
    }

    fn climate(self, sequel: Sequel<'_>, dice: &mut Dice) -> Climate {
        let Sequel { config, ahead, outlasts_us, .. } = sequel;
        // Who allows clocks to jump means it, though a lease rests on them.
        let mut climate = Climate::around(config, ahead.is_some(), dice);
        for fault in Fault::all().filter(|fault| !self.families.allow(config.lab(), *fault)) {
            climate.never(fault);
        }
        if self.families.has(Family::Disks) && dice.once_in(2) {
            climate.favour(&[Fault::DestroyDisk]);
        }
        climate.lasts_us.high = climate.lasts_us.high.max(3 * outlasts_us).min(LONGEST_RUN_US);
        climate.calm = true;
        climate
    }
}
