//! Finds the step at which the clients' history stops being linearizable, or coherent.
//!
//! Judging a history takes time in proportion to its length, so it cannot be done after each step.
//! But a history that contradicts itself stays so. A copy of the run therefore goes ahead in
//! strides that grow with the run, and the stride in which the verdict changes is bisected. All
//! judgements together cost a constant multiple of the last one.

use lockstep_kernel::run::Goal;

use crate::check::Check;
use crate::check::linearizability::Verdict;
use crate::lab::faults::LabRun;
use crate::lab::linearizability::{BUDGET, Histories, HistoryJudge, Seen};
use crate::lab::session::excess;
use crate::lab::{LabConfig, TimedChoice};

/// The fewest steps of a stride.
const MIN_STRIDE: u64 = 256;
/// The steps so far, divided by this, make a stride. The page takes a stride in one frame.
const STRIDE_DIVISOR: u64 = 8;

/// A look-ahead for the first failure of a lab's history check.
#[derive(Clone, Debug)]
pub(crate) enum HistoryScout {
    /// The history is sound up to where this copy of the run is.
    Sound(Box<LabRun>),
    /// The check first fails in this step.
    FailsAt(u64),
    /// The history had a contradiction before the first step that is looked at.
    Failed,
    /// The check is void, or holds up to the end.
    Never,
}

impl HistoryScout {
    /// Starts after the last step of a run. Returns `None` if the lab has no history check, or if
    /// the page has not loaded it yet.
    pub(crate) fn after(config: &LabConfig, run: &LabRun) -> Option<Self> {
        if is_contradictory(config, config.lab().loaded_histories()?, run) {
            return Some(Self::Failed);
        }
        let mut run = Box::new(run.clone());
        run.world.narrate(false);
        Some(Self::Sound(run))
    }

    /// Returns the history check if it first fails in `step`.
    pub(crate) fn failure_in(
        &mut self,
        config: &LabConfig,
        choices: &[TimedChoice],
        step: u64,
    ) -> Option<Check> {
        while let Self::Sound(sound) = self
            && sound.world.steps() < step
        {
            *self = stride(config, config.lab().loaded_histories()?, choices, sound);
        }
        let fails = matches!(self, Self::FailsAt(first) if *first == step);
        fails.then(|| config.lab().runtime().history_check())?
    }
}

/// Takes one stride from a run whose history is sound.
fn stride(
    config: &LabConfig,
    histories: &dyn Histories,
    choices: &[TimedChoice],
    sound: &LabRun,
) -> HistoryScout {
    let steps = sound.world.steps();
    let mut failed = advanced(sound, choices, steps + (steps / STRIDE_DIVISOR).max(MIN_STRIDE));
    if failed.world.steps() == steps || Seen::of(config, sound).excuse(histories).is_some() {
        return HistoryScout::Never;
    }
    if !is_contradictory(config, histories, &failed) {
        return HistoryScout::Sound(failed);
    }
    let mut sound = Box::new(sound.clone());
    while sound.world.steps() + 1 < failed.world.steps() {
        let middle = advanced(&sound, choices, sound.world.steps().midpoint(failed.world.steps()));
        match is_contradictory(config, histories, &middle) {
            true => failed = middle,
            false => sound = middle,
        }
    }
    match Seen::of(config, &failed).excuse(histories) {
        Some(_) => HistoryScout::Never,
        None => HistoryScout::FailsAt(failed.world.steps()),
    }
}

/// Returns a copy of a run that has taken `steps` steps in all, or as many as it can.
fn advanced(run: &LabRun, choices: &[TimedChoice], steps: u64) -> Box<LabRun> {
    let mut run = Box::new(run.clone());
    while excess(&run).is_none() && run.step(choices, Goal::Steps(steps)).is_some() {}
    run
}

/// Tells whether the history has a contradiction that the lab does not explain.
fn is_contradictory(config: &LabConfig, histories: &dyn Histories, run: &LabRun) -> bool {
    let seen = Seen::of(config, run);
    match HistoryJudge::of(histories, seen, BUDGET).finished() {
        Verdict::NotLinearizable(found) => histories.charge(seen, &found).explained.is_none(),
        Verdict::Linearizable | Verdict::Undecided => false,
    }
}
