//! Injects random faults into an existing run, from a given moment on.

use lockstep_kernel::time::LONGEST_RUN_US;

use super::family::{Families, Family};
use super::fault::Fault;
use super::nemesis::{Ending, Nemesis, Purpose, Run};
use super::profile::FaultProfile;
use super::rng::Rng;
use crate::lab::{Choice, LabConfig, TimedChoice};

/// The maximum number of profiles drawn to find one that has any of the allowed faults.
const MAX_PROFILES: usize = 8;

/// The kinds of random faults to inject into an existing run, and for how long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// The number of steps during which new faults start.
    pub steps: u64,
    /// The allowed fault families.
    pub families: Families,
}

/// An existing run to continue.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sequel<'a> {
    pub(crate) config: &'a LabConfig,
    /// The choices that were made so far.
    pub(crate) made: &'a [TimedChoice],
    /// The author's remaining scripted choices. All of them are made, and only the random faults
    /// are healed. With `None`, the script stops here and all faults are healed at the end.
    pub(crate) ahead: Option<&'a [TimedChoice]>,
    /// The failures that end the run early.
    pub(crate) ending: Ending,
    /// A duration that some faults must exceed, in microseconds.
    pub(crate) outlasts_us: u64,
}

impl Trouble {
    /// Reseeds a run and continues it with these faults, then without faults until it has settled.
    /// Returns the new choices.
    pub(crate) fn befall(
        self,
        run: &mut Run,
        sequel: Sequel<'_>,
        seed: u64,
    ) -> Vec<(TimedChoice, Purpose)> {
        let mut rng = Rng::new(seed);
        let mut profile = self.profile(sequel, &mut rng);
        for _ in 1..MAX_PROFILES {
            if profile.weights.iter().all(|weight| *weight == 0) {
                profile = self.profile(sequel, &mut rng);
            }
        }
        profile.steps = run.world.steps() + self.steps;
        let mut nemesis = Nemesis::going_on(profile, rng, sequel);
        nemesis.act(run, Choice::Reseed(seed));
        if run.world.is_manual() {
            nemesis.act(run, Choice::Manual(false));
        }
        nemesis.direct(run);
        nemesis.into_new_choices()
    }

    fn profile(self, sequel: Sequel<'_>, rng: &mut Rng) -> FaultProfile {
        let Sequel { config, ahead, outlasts_us, .. } = sequel;
        // With a script, inject the faults that the user allows even if they violate an assumption,
        // as clock jumps do for leases.
        let mut profile = FaultProfile::around(config, ahead.is_some(), rng);
        for fault in Fault::all().filter(|fault| !self.families.allow(config.lab(), *fault)) {
            profile.never(fault);
        }
        if self.families.has(Family::Disks) && rng.once_in(2) {
            profile.favour(&[Fault::DestroyDisk]);
        }
        if self.families.has(Family::SlowDisks) && config.lab().has_disks() && rng.once_in(2) {
            profile.favour(&[Fault::SlowDisk]);
        }
        profile.lasts_us.high = profile.lasts_us.high.max(3 * outlasts_us).min(LONGEST_RUN_US);
        profile.fault_free = true;
        profile
    }
}
