//! Fault injection for the two generals: slow or captured messengers, and generals who crash.
//!
//! No fault makes a correct general to blame for attacking alone, so sound mode does not need to
//! disable any fault.

use lockstep_framework::lab::LabConfig;
use lockstep_framework::lab::faults::{
    Aim, Fault, FaultModel, FaultProfile, LabRun, Nemesis, Often, RandomOptions, Rng, Shrinker,
    network_of,
};
use lockstep_framework::lab::machine::AnyTraceEvent;
use lockstep_framework::registry::AnyConfig;
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::time::MILLISECOND_US;

use super::GeneralsConfig;
use crate::ext::*;
use crate::protocol::TraceEvent;
use crate::protocol::rules::Setting;

/// The fault that changes the number of confirmations.
const SET: Fault = Fault::Own(0);

/// The faults that this lab injects.
const FAULTS: [Fault; 14] = [
    Fault::Crash,
    Fault::PowerFailure,
    Fault::Pause,
    Fault::Cut,
    Fault::Clog,
    Fault::Storm,
    Fault::Lose,
    Fault::Duplicate,
    Fault::Delay,
    Fault::Deliver,
    Fault::Fire,
    Fault::Drift,
    Fault::Jump,
    SET,
];

/// This lab's fault model.
pub struct GeneralsFaults;

/// The instance of this lab's fault model.
pub static FAULT_MODEL: GeneralsFaults = GeneralsFaults;

impl FaultModel for GeneralsFaults {
    fn draw(&self, rng: &mut Rng, _: RandomOptions) -> Option<FaultProfile> {
        let Bounds { low, high } = Setting::Confirmations.bounds();
        let network =
            network_of(rng, Bounds::new(1, 100 * MILLISECOND_US), Often { times: 2, loss: 500 });
        let own = GeneralsConfig {
            hour_us: rng.scale(10, 1_000) * MILLISECOND_US,
            confirmations: Setting::Confirmations.clamped(rng.between(low, high)),
            bugs: Vec::new(),
        };
        let hour_us = own.hour_us;
        let mut weights = [0; Fault::MAX];
        for fault in FAULTS {
            weights[fault.place()] = if rng.once_in(2) { 0 } else { rng.scale(1, 64) };
        }
        Some(FaultProfile {
            config: LabConfig { network, own: AnyConfig::from(own), ..LabConfig::of_generals() },
            weights,
            // A run takes a dozen steps.
            gap: rng.scale(1, 16),
            steps: rng.between(10, 60),
            fault_free: rng.once_in(2),
            lasts_us: Bounds::new(MILLISECOND_US, hour_us),
            drift_ppm: rng.scale(1_000, 1_000_000),
            settable: Vec::new(),
            own_settable: vec![(Setting::Confirmations.into(), Setting::Confirmations.bounds())],
            slowest_us: hour_us,
            loses: true,
            rests_us: hour_us,
            leaves_dead: false,
            only_reads: false,
            aim: Aim::default(),
        })
    }

    fn inject(&self, nemesis: &mut Nemesis, run: &mut LabRun, _: u8) {
        nemesis.set_own(run);
    }

    /// Minimizes the number of confirmations, and tries the default hour.
    fn shrink(&self, shrinker: &mut Shrinker) {
        let with = |shrinker: &mut Shrinker, change: &dyn Fn(&mut GeneralsConfig)| {
            shrinker.try_with(|config| config.generals_mut().into_iter().for_each(change))
        };
        while with(shrinker, &|own| own.confirmations = own.confirmations.saturating_sub(1)) {}
        with(shrinker, &|own| own.hour_us = GeneralsConfig::default().hour_us);
    }

    fn branches(&self) -> &'static [&'static str] {
        &[
            "attacked",
            "copy_arrived",
            "lost:chance",
            "lost:choice",
            "lost:cut",
            "lost:down",
            "message:answer",
            "message:request",
            "stayed",
        ]
    }

    fn note(&self, note: &AnyTraceEvent) -> Option<&'static str> {
        Some(note.get::<TraceEvent>()?.name())
    }
}
