//! Exercises and hand-ins as the facts of a link.

use lockstep_framework::lab::numbered::AnySetting;

use super::{Answers, Exercise, HandIn, MoveKind, Permission, Requirement};
use crate::link::fields::ExerciseField as Fact;
use crate::link::{short, wording};
use crate::{ErrorKind, Scenario};

/// Lists the facts of a scenario's exercise and hand-in.
pub(crate) fn exercise_facts(scenario: &Scenario) -> Vec<Fact> {
    let mut facts = Vec::new();
    if let Some(Exercise { task, allow, goal, fewest_moves, vary }) = scenario.exercise.as_deref() {
        let (english, other) = short(&task.english, &task.indonesian);
        facts.push(Fact::Task(english, other));
        facts.push(Fact::Limits(allow.max_moves, allow.from_us));
        for Permission { kind, nodes } in &allow.moves {
            facts.push(Fact::Allow(kind.name(), nodes.clone()));
        }
        for Requirement { condition, words } in goal {
            let (english, other) = short(&words.english, &words.indonesian);
            facts.push(Fact::Goal(condition.clone(), english, other));
        }
        facts.extend(fewest_moves.map(Fact::FewestMoves));
        facts.extend(vary.roles.iter().cloned().map(Fact::Roles));
        if (vary.max_delay_us, vary.delay_from_us) != (0, 0) {
            facts.push(Fact::Delay(vary.max_delay_us, vary.delay_from_us));
        }
        facts.extend(vary.value.map(Fact::Value));
        facts.extend(vary.has_common_seed.then_some(Fact::CommonSeed));
    }
    if let Some(HandIn { student, reason, setting, tries, answers }) = scenario.hand_in.as_deref() {
        facts.push(Fact::HandIn(student.clone(), reason.clone(), *tries));
        facts.extend(setting.map(|(setting, value)| Fact::NamedSetting(setting.number(), value)));
        facts.extend(answers.clone().map(|it| Fact::Answers(it.set, it.places)));
    }
    facts
}

/// Applies one fact to a scenario.
pub(crate) fn set_exercise(scenario: &mut Scenario, fact: Fact) -> Result<(), ErrorKind> {
    match fact {
        Fact::Task(english, other) => exercise(scenario).task = wording((english, other)),
        Fact::Limits(max_moves, from_us) => {
            let allow = &mut exercise(scenario).allow;
            (allow.max_moves, allow.from_us) = (max_moves, from_us);
        }
        Fact::Allow(name, nodes) => {
            exercise(scenario).allow.moves.push(Permission { kind: MoveKind::named(&name), nodes });
        }
        Fact::Goal(condition, english, other) => {
            exercise(scenario)
                .goal
                .push(Requirement { condition, words: wording((english, other)) });
        }
        Fact::FewestMoves(count) => exercise(scenario).fewest_moves = Some(count),
        Fact::Roles(group) => exercise(scenario).vary.roles.push(group),
        Fact::Delay(max_delay_us, from_us) => {
            let vary = &mut exercise(scenario).vary;
            (vary.max_delay_us, vary.delay_from_us) = (max_delay_us, from_us);
        }
        Fact::Value(value) => exercise(scenario).vary.value = Some(value),
        Fact::CommonSeed => exercise(scenario).vary.has_common_seed = true,
        Fact::HandIn(student, reason, tries) => {
            scenario.hand_in =
                Some(Box::new(HandIn { student, reason, tries, ..HandIn::default() }));
        }
        Fact::Answers(set, places) => {
            scenario.hand_in.as_mut().ok_or(ErrorKind::Altered)?.answers =
                Some(Answers { set, places });
        }
        Fact::NamedSetting(setting, value) => {
            let setting = AnySetting::numbered(setting).ok_or(ErrorKind::Newer)?;
            scenario.hand_in.as_mut().ok_or(ErrorKind::Altered)?.setting = Some((setting, value));
        }
    }
    Ok(())
}

fn exercise(scenario: &mut Scenario) -> &mut Exercise {
    scenario.exercise.get_or_insert_default()
}
