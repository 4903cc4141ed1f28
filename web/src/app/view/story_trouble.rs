//! The report's sentence on a story's page, where the author's caption comes first.

use crate::labs::report::{Report, Sentence};
use crate::screens::story::Telling;
use crate::shared::run::Run;
use crate::shared::words::Language;

/// Returns the report's sentence, unless the story's caption takes its place.
pub(crate) fn sentence(run: &Run, telling: &Telling, language: Language) -> Option<Sentence> {
    match telling.sentence(run, language).and(telling.step(run)) {
        // On its way to the next step, the story is about to speak.
        Some(_) if run.player.is_on_its_way() => None,
        Some(step) => Report::of(run, language).under_caption(telling.steps(run)[step].at.time_us),
        None => Some(Report::of(run, language).sentence()),
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::check::Verdict;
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
        let failure = model.run.first_failure(Language::ENGLISH);
        (said(&model, Language::ENGLISH), failure)
    }

    #[test]
    fn in_every_lab_a_failed_check_is_the_caption_unless_a_later_note_speaks() {
        for lab in Lab::with_protocol() {
            let stories = Story::of_lab(lab);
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
