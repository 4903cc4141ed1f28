//! Exercises: a student reaches a goal with a few allowed moves, and hands the run in as a link.
//!
//! An [`Assignment`] is a checked exercise, as handed out or as one student's variant. It tells
//! which moves are allowed, and judges an [`Attempt`].
//!
//! - `built_in`: the exercises that come with Lockstep.
//! - `cursor`: the moments that a student sees after a move and after a check.
//! - `number`: the characters of a student number that count.
//! - [`proposal`]: rules and goal lines that follow from a lecturer's solution.
//! - [`recipe`]: a solution that is passed on as counts of steps or milliseconds.
//! - `review`: the comparison of a hand-in with the lecturer's exercise.
//! - [`taps`]: exercises that are played by hand.
//! - [`trial`]: the test of a new exercise on variants and random moves.
//! - `variant`: a student's own roles, times, value and seed.
//!
//! The parts of an exercise are in [`scenario::exercise`](lockstep_scenario::exercise), and the
//! language of goals in [`analysis::goal`](lockstep_scenario::goal).

mod built_in;
mod cursor;
mod number;
pub mod proposal;
pub mod recipe;
mod review;
pub mod taps;
pub mod trial;
pub(crate) mod variant;

pub use built_in::BuiltIn;
pub use number::plain_letter;
pub use number::{plain_number, student_key, variant_key};
pub use review::{Difference, Objection, Review};
pub use variant::Variant;

use lockstep_framework::lab::numbered::AnySetting;
use lockstep_framework::lab::session::Excess;
use lockstep_framework::lab::{Choice, LabConfig, NodeName, Session, TimedChoice};
use lockstep_kernel::history::keep_ascending;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::Moment;
use lockstep_scenario::exercise::{Exercise, HandIn, MoveKind, Permission};
use lockstep_scenario::goal::{Finding, GoalLine, Replay, evaluate_counting, value_names};
use lockstep_scenario::{InputError, Scenario};
use serde::{Deserialize, Serialize};

/// A checked exercise without any moves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// The configuration, seed, script, end and title.
    start: Scenario,
    exercise: Exercise,
    goal: Vec<GoalLine>,
}

/// A student's answer to an exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    /// The moves. Those at the same moment are made in this order.
    pub moves: Vec<TimedChoice>,
    /// The setting and value that the student names, if the goal asks for one.
    pub setting: Option<(AnySetting, u64)>,
}

/// A broken rule of an exercise. Moves are given by their index in the attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Breach {
    /// This move's kind is not allowed.
    Kind(usize),
    /// This move names a node that its kind may not name.
    Node(usize, NodeId),
    /// This move comes before the earliest time, or by hand before its message or timer is due.
    TooEarly(usize),
    /// The attempt has more moves than are allowed.
    TooMany,
    /// The named setting is not among [`Assignment::settings`].
    Setting,
}

/// The result of an attempt: one finding for each line of the goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The findings, in the order of the goal.
    pub lines: Vec<Finding>,
}

impl Verdict {
    /// Tells whether every line of the goal is met.
    #[must_use]
    pub fn is_reached(&self) -> bool {
        self.lines.iter().all(|line| line.is_met)
    }
}

impl Attempt {
    /// Returns the moves that a scenario marks as made by hand, and the setting that it names.
    /// Marking does not rely on these marks: see [`Assignment::review`].
    #[must_use]
    pub fn claimed(scenario: &Scenario) -> Self {
        let moves = scenario.by_hand.iter().filter_map(|index| scenario.choices.get(*index));
        let setting = scenario.hand_in.as_ref().and_then(|hand_in| hand_in.setting);
        Self { moves: moves.cloned().collect(), setting }
    }
}

impl Assignment {
    /// Takes the exercise from a scenario. Everything that could hold a solution is left out: the
    /// choices made by hand, branches, captions, bookmarks, breakpoints and the hand-in.
    ///
    /// # Errors
    /// If the scenario is no exercise, or a part of it cannot be meant.
    pub fn new(scenario: &Scenario) -> Result<Self, InputError> {
        scenario.check()?;
        let goal = scenario.goal()?;
        let script = scenario.choices.iter().enumerate();
        let script = script.filter(|(index, _)| scenario.by_hand.binary_search(index).is_err());
        let start = Scenario {
            config: scenario.config.clone(),
            seed: scenario.seed,
            until_us: scenario.until_us,
            choices: script.map(|(_, timed)| timed.clone()).collect(),
            title: scenario.title.clone(),
            ..Scenario::default()
        };
        let exercise = scenario.exercise.as_deref().cloned().unwrap_or_default();
        Ok(Self { start, exercise, goal })
    }

    /// Returns the run without moves: configuration, seed, script, end and title.
    #[must_use]
    pub const fn start(&self) -> &Scenario {
        &self.start
    }

    /// Returns the configuration.
    #[must_use]
    pub const fn config(&self) -> &LabConfig {
        &self.start.config
    }

    /// Returns the task, the allowed moves and the goal's texts.
    #[must_use]
    pub const fn exercise(&self) -> &Exercise {
        &self.exercise
    }

    /// Returns the parsed lines of the goal.
    #[must_use]
    pub fn goal(&self) -> &[GoalLine] {
        &self.goal
    }

    /// Returns the scenario to hand out. It holds no moves.
    #[must_use]
    pub fn handout(&self) -> Scenario {
        Scenario { exercise: Some(Box::new(self.exercise.clone())), ..self.start.clone() }
    }

    /// Tells whether both exercises are equal but for their Indonesian.
    #[must_use]
    pub fn is_same_in_english(&self, other: &Self) -> bool {
        self.goal == other.goal && self.handout().in_english() == other.handout().in_english()
    }

    /// Returns the scenario to hand in: this variant with the moves and the student's own part.
    #[must_use]
    pub fn hand_in(&self, moves: &[TimedChoice], hand_in: HandIn) -> Scenario {
        let (choices, by_hand) = merge(&self.start.choices, moves);
        Scenario { choices, by_hand, hand_in: Some(Box::new(hand_in)), ..self.handout() }
    }

    /// Lists the settings that a student may name, each with a value other than its present one.
    /// The list is empty unless the goal asks for a setting. Plain numbers are not offered.
    #[must_use]
    pub fn settings(&self) -> Vec<(AnySetting, u64)> {
        if self.goal.iter().all(|line| line.replay != Replay::WithYours) {
            return Vec::new();
        }
        let others = |setting: AnySetting| {
            let values = 0..value_names(setting).len() as u64;
            let present = self.config().setting(setting);
            values.filter(move |value| Some(*value) != present).map(move |value| (setting, value))
        };
        AnySetting::of_lab(self.config().lab()).flat_map(others).collect()
    }

    /// Lists the nodes that a move with this permission can name.
    #[must_use]
    pub fn nodes(&self, permission: &Permission) -> Vec<NodeId> {
        let names = self.config().names();
        let is_client = |name| matches!(name, NodeName::Client(_) | NodeName::Producer(_));
        let has_clients = names.nodes().any(|(_, name)| is_client(name));
        let fits = |node: NodeId, name: NodeName| match permission.kind {
            MoveKind::Disk => self.config().has_disk(node),
            MoveKind::Request(_) if !permission.nodes.is_empty() => true,
            MoveKind::Request(_) if has_clients => is_client(name),
            MoveKind::Request(_) | MoveKind::Timeout | MoveKind::Twin | MoveKind::StopLying => {
                matches!(name, NodeName::Server(_))
            }
            _ => true,
        };
        let nodes =
            names.nodes().filter(|(node, name)| permission.covers(*node) && fits(*node, *name));
        nodes.map(|(node, _)| node).collect()
    }

    /// Checks an attempt against the exercise's rules, without judging its goal.
    ///
    /// # Errors
    /// The first rule that it breaks.
    pub fn check(&self, attempt: &Attempt) -> Result<(), Breach> {
        let (allow, is_manual) = (&self.exercise.allow, self.is_manual());
        for (index, (at, choice)) in attempt.moves.iter().enumerate() {
            if !(is_manual && taps::is_always_allowed(choice)) {
                let kind = MoveKind::of(choice, self.config());
                let permission = allow.moves.iter().find(|it| Some(&it.kind) == kind.as_ref());
                let permission = permission.ok_or(Breach::Kind(index))?;
                if let Some(node) = permission.forbidden(choice) {
                    return Err(Breach::Node(index, node));
                }
            }
            if at.time_us < allow.from_us {
                return Err(Breach::TooEarly(index));
            }
        }
        if self.taps(&attempt.moves)?.len() > allow.max_moves.into() {
            return Err(Breach::TooMany);
        }
        match attempt.setting {
            Some(named) if !self.settings().contains(&named) => Err(Breach::Setting),
            _ => Ok(()),
        }
    }

    /// Plays an attempt to the exercise's end and evaluates the goal. The moves must be valid in
    /// the configuration; whether they are allowed is for [`Self::check`] to say.
    ///
    /// # Errors
    /// If a run is too large to be judged.
    pub fn judge(&self, attempt: &Attempt) -> Result<Verdict, Excess> {
        self.judge_counting(attempt, &mut 0)
    }

    /// Judges an attempt, and adds the steps of its runs to `steps`.
    fn judge_counting(&self, attempt: &Attempt, steps: &mut u64) -> Result<Verdict, Excess> {
        let Scenario { config, seed, until_us, .. } = &self.start;
        let mut findings = vec![Finding::default(); self.goal.len()];
        for (first, GoalLine { replay, .. }) in self.goal.iter().enumerate() {
            if self.goal[..first].iter().any(|earlier| earlier.replay == *replay) {
                continue;
            }
            let setting = match (*replay, attempt.setting) {
                (Replay::None, _) => None,
                (Replay::With(setting, value), _) => Some((setting, value)),
                // Without a named setting, its lines are not met.
                (Replay::WithYours, None) => continue,
                (Replay::WithYours, named) => named,
            };
            let (indexes, lines): (Vec<usize>, Vec<&GoalLine>) =
                self.goal.iter().enumerate().filter(|(_, line)| line.replay == *replay).unzip();
            let choices = self.replayed(&attempt.moves, setting);
            let end = Moment::after(*until_us);
            let found = evaluate_counting(config, *seed, &choices, end, &lines, steps)?;
            indexes.into_iter().zip(found).for_each(|(index, finding)| findings[index] = finding);
        }
        Ok(Verdict { lines: findings })
    }

    /// Returns the choices of a run with these moves. A setting changes when the student may first
    /// act: any earlier, and the run that the moves were chosen for might not come about.
    #[must_use]
    pub fn replayed(
        &self,
        moves: &[TimedChoice],
        setting: Option<(AnySetting, u64)>,
    ) -> Vec<TimedChoice> {
        let at = Moment::before(self.exercise.allow.from_us);
        let change =
            setting.map(|(setting, value)| (at, Choice::Set { setting: setting.number(), value }));
        let moves: Vec<TimedChoice> = change.into_iter().chain(moves.iter().cloned()).collect();
        merge(&self.start.choices, &moves).0
    }

    /// Opens the run with these moves, at its start.
    fn open(&self, moves: &[TimedChoice]) -> Session {
        Session::open(self.config(), self.start.seed, self.replayed(moves, None))
    }
}

/// Merges moves into a script, and returns the choices and the indexes of the moves among them.
/// Within one microsecond the script comes first, so moves never displace its choices.
fn merge(script: &[TimedChoice], moves: &[TimedChoice]) -> (Vec<TimedChoice>, Vec<usize>) {
    let script = script.iter().map(|timed| (false, timed));
    let mut all: Vec<_> = script.chain(moves.iter().map(|timed| (true, timed))).collect();
    all.sort_by_key(|(is_move, (at, _))| (at.time_us, *is_move, at.taken));
    let by_hand = (0..all.len()).filter(|index| all[*index].0).collect();
    let mut choices: Vec<TimedChoice> = all.into_iter().map(|(_, timed)| timed.clone()).collect();
    keep_ascending(&mut choices);
    (choices, by_hand)
}
