//! Trouble: random faults in a run that somebody else has set up, from one of its moments on.

use super::family::{Families, Family};
use super::fault::Fault;
use super::nemesis::{Ending, Nemesis, Purpose, Run};
use super::profile::FaultProfile;
use super::rng::Rng;
use crate::lab::LabConfig;
use crate::lab::{Choice, Timed};
use crate::sim::time::LONGEST_RUN_US;

/// How many climates are drawn, at most, to find one with any of the faults that are allowed.
const MAX_PROFILES: usize = 8;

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
pub(crate) struct Sequel<'a> {
    pub(crate) config: &'a LabConfig,
    /// The choices that were made so far.
    pub(crate) made: &'a [Timed],
    /// What its author has set down to come. All of that happens, and only the random faults pass.
    /// `None`: nobody does anything more, and in the end everything is mended.
    pub(crate) ahead: Option<&'a [Timed]>,
    /// Which failures end it early.
    pub(crate) ending: Ending,
    /// Some faults must last longer than this, in microseconds.
    pub(crate) outlasts_us: u64,
}

impl Trouble {
    /// Takes a run on with other luck and these faults, and then in peace until it has settled.
    /// Gives the choices that it made on the way.
    pub(crate) fn befall(
        self,
        run: &mut Run,
        sequel: Sequel<'_>,
        seed: u64,
    ) -> Vec<(Timed, Purpose)> {
        let mut rng = Rng::new(seed);
        let mut profile = self.profile(sequel, &mut rng);
        for _ in 1..MAX_PROFILES {
            if profile.weights.iter().all(|weight| *weight == 0) {
                profile = self.profile(sequel, &mut rng);
            }
        }
        profile.steps = run.world.steps() + self.steps;
        let mut nemesis = Nemesis::going_on(profile, rng, sequel);
        nemesis.act(run, Choice::Luck(seed));
        nemesis.direct(run);
        nemesis.into_new_choices()
    }

    fn profile(self, sequel: Sequel<'_>, rng: &mut Rng) -> FaultProfile {
        let Sequel { config, ahead, outlasts_us, .. } = sequel;
        // Who allows clocks to jump means it, though a lease rests on them.
        let mut profile = FaultProfile::around(config, ahead.is_some(), rng);
        for fault in Fault::all().filter(|fault| !self.families.allow(config.lab(), *fault)) {
            profile.never(fault);
        }
        if self.families.has(Family::Disks) && rng.once_in(2) {
            profile.favour(&[Fault::DestroyDisk]);
        }
        profile.lasts_us.high = profile.lasts_us.high.max(3 * outlasts_us).min(LONGEST_RUN_US);
        profile.fault_free = true;
        profile
    }
}
