//! Converts a trial, a run found by random fault injection, into a scenario that can be shared.

use lockstep_framework::lab::faults::Trial;

use super::{Cursor, Scenario};

impl Scenario {
    /// The scenario that plays a trial, with the cursor at its end and the digest up to there.
    #[must_use]
    pub fn of_trial(trial: &Trial) -> Self {
        let mut scenario = Self {
            config: trial.config.clone(),
            seed: trial.seed,
            choices: trial.choices.clone(),
            cursor: Some(Cursor { branch: 0, at: trial.end }),
            ..Self::default()
        };
        scenario.until_us = scenario.until_us.max(trial.end.time_us);
        // A run of the user's code is about its failure, so playing stops there.
        if trial.config.program().is_some() && trial.end.time_us > 0 {
            scenario.until_us = trial.end.time_us;
        }
        let mut session = scenario.open();
        while !session.work(u64::MAX) {}
        scenario.digest = Some(session.digest());
        scenario
    }
}
