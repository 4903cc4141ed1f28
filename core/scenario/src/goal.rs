//! The lines of an exercise's goal, and their evaluation on a run.
//!
//! ```text
//! line    = [replay ":"] ["never"] outcome
//! replay  = "with" SETTING [VALUE] | "with your setting"
//! ```
//!
//! An [outcome](Outcome) is a fact about the end of the run, or a condition that comes true at some
//! time. After `never`, a plain fact must not be so at any time. A replay judges the same choices
//! with one setting changed.

use lockstep_framework::analysis::condition::Occasion;
use lockstep_framework::analysis::condition::scope::Scope;
use lockstep_framework::analysis::condition::watch::Watch;
use lockstep_framework::analysis::futures::Outcome;
use lockstep_framework::analysis::landmark::Landmark;
use lockstep_framework::analysis::walk::{Glance, Roles};
use lockstep_framework::format::word::{instead, meant, shortened};
use lockstep_framework::format::{Constraint, ErrorKind, InputError};
use lockstep_framework::lab::faults::{LabRun, history_failure};
use lockstep_framework::lab::numbered::AnySetting;
use lockstep_framework::lab::query::Witness;
use lockstep_framework::lab::session::{Excess, excess};
use lockstep_framework::lab::{LabConfig, Names, TimedChoice};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use serde::{Deserialize, Serialize};

use crate::released_goals::Leniency;

/// The most steps of a run that is judged. It keeps a page responsive and marking quick, whatever
/// the moves do.
pub const MAX_JUDGED_STEPS: u64 = 100_000;
/// The number of steps between two checks of the limits.
const SLICE: u64 = 64;
const YOUR_SETTING: &str = "your setting";

/// One line of a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalLine {
    /// The run that the line is about.
    pub replay: Replay,
    /// Whether the outcome must not come about.
    pub is_never: bool,
    /// The outcome.
    pub outcome: Outcome,
}

/// The run that a goal line is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replay {
    /// The run as the student played it.
    None,
    /// A replay in which this setting has this value.
    With(AnySetting, u64),
    /// A replay with a setting that the student names.
    WithYours,
}

/// The result of one goal line.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// Whether the line is met.
    pub is_met: bool,
    /// The first moment at which the outcome came about, unless it is about the end.
    pub seen_at: Option<Moment>,
    /// The answer to the line's query at the end, if the line is about the end.
    pub answer: Option<String>,
}

impl GoalLine {
    /// Parses a line for a run with this configuration and script.
    ///
    /// # Errors
    /// If the text is no goal line, or cannot be meant in this run. The problem has no place.
    pub fn read(
        text: &str,
        config: &LabConfig,
        script: &[TimedChoice],
    ) -> Result<Self, InputError> {
        let text = text.trim();
        let (replay, text) = match text.strip_prefix("with ").and_then(|it| it.split_once(':')) {
            Some((setting, rest)) => (Replay::read(setting.trim(), config)?, rest.trim_start()),
            None => (Replay::None, text),
        };
        let never = text.strip_prefix("never ");
        let outcome = match Scope::new(config, script).outcome(never.unwrap_or(text))? {
            at_end @ Outcome::Ends(_) if never.is_some() => Outcome::Comes(at_end.condition()),
            outcome => outcome,
        };
        Ok(Self { replay, is_never: never.is_some(), outcome })
    }

    /// Returns the line's canonical text.
    #[must_use]
    pub fn text(&self, names: Names) -> String {
        let replay = match self.replay {
            Replay::None => String::new(),
            Replay::With(setting, value) => format!("with {}: ", setting_text(setting, value)),
            Replay::WithYours => format!("with {YOUR_SETTING}: "),
        };
        match self.is_never {
            true => format!("{replay}never {}", self.outcome.condition().text(names)),
            false => format!("{replay}{}", self.outcome.text(names)),
        }
    }
}

/// Returns the names of a setting's values in numeric order; empty if it is a plain number.
#[must_use]
pub fn value_names(setting: AnySetting) -> Vec<&'static str> {
    match setting.options() {
        options if options.is_empty() && setting.bounds() == Bounds::SWITCH => vec!["off", "on"],
        options => options,
    }
}

/// Writes a setting and its value as a goal line does, such as `pre_vote` or `reads lease`.
#[must_use]
pub fn setting_text(setting: AnySetting, value: u64) -> String {
    let names = value_names(setting);
    match usize::try_from(value).ok().and_then(|index| names.get(index)) {
        Some(&"on") => setting.name().to_owned(),
        Some(name) => format!("{} {name}", setting.name()),
        None => format!("{} {value}", setting.name()),
    }
}

impl Replay {
    /// Parses the text between `with` and the colon.
    fn read(text: &str, config: &LabConfig) -> Result<Self, InputError> {
        if text == YOUR_SETTING {
            return Ok(Self::WithYours);
        }
        let find = |word: &str, known: &[&str]| {
            let unknown = || InputError::new("", ErrorKind::NoSuchName(shortened(word)));
            meant(word, known).ok_or_else(|| unknown().instead(instead(word, known)))
        };
        let (name, value) = text.split_once(' ').unwrap_or((text, "on"));
        let settings: Vec<AnySetting> = AnySetting::of_lab(config.lab()).collect();
        let names: Vec<&str> = settings.iter().map(|setting| setting.name()).collect();
        let setting = settings[find(name, &names)?];
        let (values, bounds) = (value_names(setting), setting.bounds());
        if !values.is_empty() {
            return Ok(Self::With(setting, find(value.trim(), &values)? as u64));
        }
        let number = value.trim().parse().ok().filter(|number| bounds.contains(*number));
        let wrong = ErrorKind::OutOfBounds(Constraint::LieBetween(bounds.low, bounds.high));
        Ok(Self::With(setting, number.ok_or_else(|| InputError::new("", wrong))?))
    }
}

/// Plays a run to `end` once, and evaluates all `lines` on it. The caller has applied their replay
/// to `choices`. In the page, the history checkers must be loaded.
///
/// # Errors
/// If the run takes more than [`MAX_JUDGED_STEPS`] steps, or has too many messages in flight.
pub fn evaluate(
    config: &LabConfig,
    seed: u64,
    choices: &[TimedChoice],
    end: Moment,
    lines: &[&GoalLine],
) -> Result<Vec<Finding>, Excess> {
    evaluate_counting(config, seed, choices, end, lines, &mut 0)
}

/// Does the same as [`evaluate`], and adds the steps that it takes to `steps`.
pub fn evaluate_counting(
    config: &LabConfig,
    seed: u64,
    choices: &[TimedChoice],
    end: Moment,
    lines: &[&GoalLine],
    steps: &mut u64,
) -> Result<Vec<Finding>, Excess> {
    let watch = |line: &&GoalLine| match &line.outcome {
        Outcome::Comes(condition) => Some(Watch::new(condition.clone())),
        Outcome::Fails(check) => Some(Watch::new(Landmark::Failure(*check).into())),
        Outcome::Ends(_) => None,
    };
    let mut watches: Vec<Option<Watch>> = lines.iter().map(watch).collect();
    let mut seen: Vec<Option<Moment>> = vec![None; lines.len()];
    let is_event =
        |line: &&GoalLine| matches!(line.outcome.condition().occasion, Occasion::Happening(_));
    let mut run = config.begin(seed, false);
    run.world.narrate(lines.iter().any(is_event));
    let (mut roles, mut events) = (Roles::of(&run), Vec::new());
    let mut leniency = Leniency::of(config, choices);
    let is_of_check = |line: &&GoalLine| match &line.outcome {
        Outcome::Ends(fact) => fact.query.starts_with("check "),
        _ => false,
    };
    let ends_with_check = lines.iter().any(is_of_check);
    loop {
        if ends_with_check || watches.iter().any(Option::is_some) {
            let glance = Glance::after(config, &run, &events, &mut roles);
            let lenient = leniency.without_excused(&glance, &run);
            for ((line, watch), seen) in lines.iter().zip(&mut watches).zip(&mut seen) {
                let glance = lenient.as_ref().filter(|_| line.is_never).unwrap_or(&glance);
                if let Some(sight) = watch.as_mut().and_then(|watch| watch.see(glance)) {
                    (*watch, *seen) = (None, Some(sight.moment));
                }
            }
        }
        if run.step(choices, Goal::Moment(end)).is_none() {
            break;
        }
        *steps += 1;
        check_limits(&run)?;
        events = run.world.take_events();
    }
    run.settle(Goal::Moment(end));
    let witness = Witness::new(config, &run);
    let finding = |((line, watch), seen): ((&&GoalLine, Option<Watch>), Option<Moment>)| {
        if let Outcome::Ends(fact) = &line.outcome {
            let is_met = witness.satisfies(fact) || leniency.grants(fact, &run);
            return Finding { is_met, seen_at: None, answer: Some(witness.answer(&fact.query)) };
        }
        // A fact may complete its duration after the last step, and the clients' history is judged
        // as a whole.
        let is_of_history = line.outcome.condition().needs_history(config.lab());
        let seen_at = seen
            .or_else(|| Some(watch?.over(end.time_us)?.moment))
            .or_else(|| Some(is_of_history.then(|| history_failure(config, &run))??.moment));
        Finding { is_met: seen_at.is_some() != line.is_never, seen_at, answer: None }
    };
    Ok(lines.iter().zip(watches).zip(seen).map(finding).collect())
}

fn check_limits(run: &LabRun) -> Result<(), Excess> {
    match run.world.steps() {
        steps if steps > MAX_JUDGED_STEPS => Err(Excess::Steps),
        steps if steps.is_multiple_of(SLICE) => excess(run).map_or(Ok(()), Err),
        _ => Ok(()),
    }
}
