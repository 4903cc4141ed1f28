//! A failed check or a lie as the sentence of a story's page.

use lockstep_core::check::Verdict;
use lockstep_core::lab::Choice;
use yew::prelude::*;

use crate::app::model::Model;
use crate::app::view::{header, named_bugs};
use crate::labs::play;
use crate::player::interventions::lie;
use crate::screens::story::Telling;
use crate::shared::run::Run;
use crate::shared::words::Language;

/// Tells whether a check has failed, and the story has no sentence from that moment or later.
fn has_untold_failure(run: &Run, telling: &Telling, language: Language) -> bool {
    let failures = run.scene.checks.iter().filter_map(|report| match &report.verdict {
        Verdict::Fails(failure) => Some(failure.moment.time_us),
        _ => None,
    });
    let Some(failed_us) = failures.min() else { return false };
    if telling.is_left(run) && run.has_only_old_failures() && play::answer(run, language).is_some()
    {
        return false;
    }
    match telling.sentence(run, language).and(telling.step(run)) {
        // On its way to the next step, the story is about to speak.
        Some(step) => telling.steps(run)[step].at.time_us < failed_us && !telling.is_on_its_way(),
        None => true,
    }
}

/// Describes the first failed check, or else a lie, unless the story's own sentence comes first.
pub(crate) fn sentence(run: &Run, telling: &Telling, language: Language) -> Option<String> {
    let (checks, names) = (&run.scene.checks, run.session.names());
    if has_untold_failure(run, telling, language) {
        return language.first_failure(checks, names);
    }
    if telling.sentence(run, language).is_some() {
        return None;
    }
    // A reader who has made another move wants to know what follows from it, not the story's lie.
    let is_lie = |choice: &Choice| matches!(choice, Choice::Twin { .. } | Choice::Tamper { .. });
    let is_about_lie = run.own_moves().next().is_none() || run.own_moves().any(is_lie);
    let lie = || lie::view::remark(run, language).filter(|_| is_about_lie);
    language.main_harm_by_liars(checks, names).or_else(lie)
}

/// Names the planted bugs, if the sentence reports a failed check.
pub(crate) fn note(model: &Model, telling: &Telling, language: Language) -> Option<Html> {
    has_untold_failure(&model.run, telling, language).then(|| match &named_bugs(model)[..] {
        [] => Html::default(),
        bugs => header::planted("planted-bug", language, bugs),
    })
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::scenario::{Caption, Scenario};
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    use super::*;
    use crate::app::action::{Action, Open};
    use crate::app::update::tests::{act, page, seek, settle};
    use crate::app::view::said;
    use crate::screens::story;

    fn fails(scenario: &Scenario) -> bool {
        let mut session = scenario.open();
        session.go(Goal::Moment(Moment::before(scenario.until_us)));
        session.checks().iter().any(|report| matches!(report.verdict, Verdict::Fails(_)))
    }

    /// Returns a story's sentence at the end of a run, and the run's first failure in words.
    fn told(scenario: &Scenario) -> (String, Option<String>) {
        let mut model = page();
        act(&mut model, [Action::Open(Open::Link(scenario.encode()))]);
        act(&mut model, [Action::Story(story::Action::Tell(true))]);
        seek(&mut model, scenario.until_us);
        settle(&mut model);
        assert!(model.is_told());
        let failure =
            Language::ENGLISH.first_failure(&model.run.scene.checks, model.run.session.names());
        (said(&model, Language::ENGLISH), failure)
    }

    #[test]
    fn in_every_lab_a_failed_check_is_the_caption_unless_a_later_note_speaks() {
        for lab in Lab::with_protocol() {
            let stories = Story::ALL.into_iter().filter(|story| story.section().lab() == lab);
            let story = stories.map(Story::scenario).find(fails).expect("a story has a bug");
            let Scenario { config, seed, until_us, choices, .. } = story;
            let run = Scenario { config, seed, until_us, choices, ..Scenario::default() };
            let with_note = |at| {
                let note = Caption::new(at, "A note.".to_owned(), String::new());
                Scenario { captions: vec![note], ..run.clone() }
            };
            for scenario in [&run, &with_note(Moment::START)] {
                let (sentence, failure) = told(scenario);
                assert_eq!(Some(sentence), failure, "{lab:?}");
            }
            assert_eq!(told(&with_note(Moment::before(until_us))).0, "A note.", "{lab:?}");
        }
    }
}
