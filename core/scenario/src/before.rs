//! The run that a change of the settings has replaced. The page compares its steps with those of
//! the scenario's own run, so the reader of a link sees the sender's comparison.

use lockstep_framework::format::Constraint;
use lockstep_framework::lab::{LabConfig, Session, TimedChoice};
use lockstep_kernel::rules::EngineVersion;

use super::{Cursor, ErrorKind, InputError, Scenario};

/// One branch of a run before a change. It goes by the rules of the scenario that holds it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Before {
    /// Its configuration, whose own `rules` are not stored.
    pub config: LabConfig,
    /// Its seed.
    pub seed: u64,
    /// Its choices. A change can leave some out, so they do not follow from the scenario's.
    pub choices: Vec<TimedChoice>,
    /// See [`Scenario::by_hand`].
    pub by_hand: Vec<usize>,
    /// See [`Scenario::joined`].
    pub joined: Vec<Cursor>,
}

impl Before {
    /// Captures the current branch of a session.
    #[must_use]
    pub fn capture(session: &Session) -> Self {
        let choices = session.choices().to_vec();
        let by_hand: Vec<usize> = (0..choices.len()).filter(|it| session.is_by_hand(*it)).collect();
        let moves = session.moves();
        let is_first = |at| moves.binary_search_by_key(&at, |it| it.at).is_ok();
        let later = by_hand.iter().map(|index| choices[*index].0).filter(|at| !is_first(*at));
        let joined = later.map(|at| Cursor { branch: 0, at }).collect();
        let config = LabConfig { rules: EngineVersion::TODAY, ..session.config().clone() };
        Self { config, seed: session.seed(), choices, by_hand, joined }
    }

    /// Returns the run as a scenario of its own.
    #[must_use]
    pub fn scenario(&self, rules: EngineVersion) -> Scenario {
        let Self { config, seed, choices, by_hand, joined } = self.clone();
        let config = LabConfig { rules, ..config };
        Scenario { config, seed, choices, by_hand, joined, ..Scenario::default() }
    }
}

impl Scenario {
    /// Checks the run before a change, which must be one of the same lab.
    pub(super) fn check_before(&self) -> Result<(), InputError> {
        let Some(before) = &self.before else { return Ok(()) };
        if before.config.lab() != self.config.lab() {
            return Err(InputError::new("before", ErrorKind::OutOfBounds(Constraint::BelongToLab)));
        }
        let inside = |it: InputError| InputError { place: format!("before.{}", it.place), ..it };
        before.scenario(self.config.rules).check().map_err(inside)
    }
}
