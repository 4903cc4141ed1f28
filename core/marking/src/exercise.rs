//! The exercise that hand-ins are marked against. It comes from the lecturer, never from a student:
//! a hand-in holds one student's variant, with whatever rules that student has put into it.

use std::fmt;

use lockstep_course::exercise::{Assignment, BuiltIn, Objection};
use lockstep_framework::format::word::{instead, shortened};
use lockstep_scenario::fragment::Fragment;
use lockstep_scenario::{ErrorKind, InputError, Scenario};

/// The reason why a scenario cannot be marked against.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// It is a student's hand-in.
    HandIn,
    /// It has no task and goal.
    NoExercise,
    /// It does not open, or a part of its exercise cannot be meant.
    Invalid(InputError),
}

/// Returns the scenario of a built-in exercise's name, of an address that ends in
/// `#exercise=NAME`, or of a link. It needs no lab to be loaded.
///
/// # Errors
/// If the text is none of these.
pub fn linked_scenario(text: &str) -> Result<Scenario, InputError> {
    linked(text, BuiltIn::scenario)
}

/// Returns [`linked_scenario`], but a built-in exercise only in English.
///
/// # Errors
/// As for [`linked_scenario`].
pub fn untranslated_scenario(text: &str) -> Result<Scenario, InputError> {
    linked(text, BuiltIn::in_english).map(Scenario::without_built_in_translation)
}

/// Reads a name, an address or a link, and gets a built-in exercise from `scenario_of`.
fn linked(text: &str, scenario_of: fn(BuiltIn) -> Scenario) -> Result<Scenario, InputError> {
    let named = Fragment::with_key(text, "exercise");
    let bare = text.trim().rsplit('#').next().unwrap_or_default();
    let found = match &named {
        Some(fragment) => fragment.named(BuiltIn::named),
        None => BuiltIn::named(bare).ok_or_else(|| bare.to_owned()),
    };
    let name = &match found {
        Ok(built_in) => return Ok(scenario_of(built_in)),
        Err(name) => name,
    };
    Scenario::decode(text).map_err(|problem| {
        let is_word = text.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-');
        if named.is_none() && !is_word {
            return problem;
        }
        let names: Vec<&str> = BuiltIn::all().map(|built_in| built_in.name).collect();
        let unknown = InputError::new("exercise", ErrorKind::NoSuchName(shortened(name)));
        unknown.instead(instead(name, &names))
    })
}

/// Returns the exercise in a lecturer's scenario.
///
/// # Errors
/// If the scenario is a hand-in, no valid exercise, or too large to be handed out as a link.
pub fn exercise_in(scenario: &Scenario) -> Result<Assignment, Refusal> {
    match scenario {
        Scenario { hand_in: Some(_), .. } => Err(Refusal::HandIn),
        Scenario { exercise: None, .. } => Err(Refusal::NoExercise),
        _ => {
            let exercise = Assignment::new(scenario).map_err(Refusal::Invalid)?;
            // A file can hold more than a link, which is how the exercise reaches other threads.
            Scenario::decode(&exercise.handout().encode()).map_err(Refusal::Invalid)?;
            Ok(exercise)
        }
    }
}

/// Finds the built-in exercise that most of these links answer. Each link that matches is run, so
/// a few are enough.
#[must_use]
pub fn matching_built_in(links: &[&str]) -> Option<BuiltIn> {
    let links: Vec<Scenario> = links.iter().flat_map(|link| Scenario::decode(link)).collect();
    let count = |built_in: BuiltIn| {
        let exercise = built_in.assignment_in_english();
        let objections = links.iter().map(|link| exercise.review(link).objection);
        let is_other = |it: &_| matches!(it, Some(Objection::Differs(_) | Objection::WrongVariant));
        (objections.filter(|objection| !is_other(objection)).count(), built_in)
    };
    let matching = BuiltIn::all().map(count).filter(|(count, _)| *count > 0);
    matching.max_by_key(|(count, _)| *count).map(|(_, built_in)| built_in)
}

impl fmt::Display for Refusal {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::HandIn => formatter
                .write_str("this is a student's hand-in; use the exercise that was handed out"),
            Self::NoExercise => formatter.write_str("this is no exercise: it has no task and goal"),
            Self::Invalid(problem) => problem.fmt(formatter),
        }
    }
}
