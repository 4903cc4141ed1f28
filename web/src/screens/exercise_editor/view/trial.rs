//! The last step: the result of the trial, and the link to hand out.

use lockstep_core::exercise::Assignment;
use lockstep_core::exercise::trial::{Flaw, Report};
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::scenario::exercise::Variation;
use yew::prelude::*;

use super::goal::refusal;
use super::{button, hint, missing, problem, worker_failed};
use crate::screens::exercise::words::{goal_line, setting};
use crate::screens::exercise_editor::{Action, Draft, Editor, Passed, Step, Work, words};
use crate::shared::ui::Page;
use crate::shared::words::{Language, Text, append_sentence, is_wide, sentences};
use crate::tools::saved::link::is_local;

/// The student number whose task is shown as an example.
const SAMPLE_STUDENT: &str = "1301220417";
/// The percentages of passing copies and guesses from which the author is warned.
const EASY_COPY_PERCENT: u64 = 50;
const EASY_GUESS_PERCENT: u64 = 10;

pub(super) fn body(editor: &Editor, address: &str, page: &Page<Action>) -> Html {
    let (language, draft) = (page.language, &editor.draft);
    let running = |percent: u64| {
        html! {
            <label class="editor-text">
                { language.translate(words::TRYING) }
                <progress max="100" value={percent.to_string()} />
            </label>
        }
    };
    let status = match &editor.trial {
        Work::Stale => match (draft.unfinished(), draft.assignment()) {
            (Some(step), _) => missing(draft, step, page),
            (None, Err(refused)) => to_goal(problem(&refusal(language, &refused)), page),
            (None, Ok(_)) => running(0),
        },
        Work::Running(percent) => running(*percent),
        Work::Failed => worker_failed(page),
        Work::Done(Err(found)) => flaw(draft, found, page),
        Work::Done(Ok(passed)) => findings(draft, passed, language),
    };
    html! {
        <>
            <div class="editor-status" aria-live="polite">{ status }</div>
            if let Work::Done(Ok(passed)) = &editor.trial {
                { handout(&passed.link, address, page) }
            }
        </>
    }
}

fn to_goal(message: Html, page: &Page<Action>) -> Html {
    html! { <>{ message }{ button(words::step(Step::Goal), Action::Show(Step::Goal), page) }</> }
}

fn flaw(draft: &Draft, flaw: &Flaw, page: &Page<Action>) -> Html {
    let language = page.language;
    match flaw {
        Flaw::NotAllowed => problem(language.translate(words::NOT_ALLOWED)),
        Flaw::TooLarge => problem(language.translate(words::TOO_LARGE)),
        Flaw::NeedsNoMove => to_goal(problem(language.translate(words::NEEDS_NO_MOVE)), page),
        Flaw::Unmet(lines) => {
            let mut text = language.translate(words::UNMET).to_owned();
            if let Ok(assignment) = draft.assignment() {
                for line in lines {
                    append_sentence(&mut text, &goal_line(language, &assignment, *line));
                }
            }
            to_goal(problem(&text), page)
        }
    }
}

/// Gives the trial's verdict, with its first warning and the remedy. All other findings are folded.
fn findings(draft: &Draft, Passed { assignment, report, .. }: &Passed, language: Language) -> Html {
    let (names, exercise) = (assignment.config().names(), assignment.exercise());
    let label = |label: Text| language.translate(label).to_owned();
    let named = report.setting.and_then(|(it, value)| Some((AnySetting::numbered(it)?, value)));
    let named = named.map(|named| words::named_setting(language, &setting(language, named)));
    let mut found = vec![(true, label(words::REACHES), Vec::from_iter(named))];
    if exercise.vary == (Variation { has_common_seed: true, ..Variation::default() }) {
        found.push((false, label(words::SAME_FOR_ALL), Vec::new()));
    } else {
        let mut details = vec![words::variation(language, names, &exercise.vary)];
        let own = assignment.for_student(SAMPLE_STUDENT);
        if own.exercise().task != exercise.task {
            let task = assignment.text_for(SAMPLE_STUDENT, language.text(&exercise.task));
            details.push(words::sample(language, &task));
        }
        found.push((true, words::works_for(language, report.students, report.adapted), details));
        found.extend(
            names_unscripted_node(assignment)
                .then(|| (false, label(words::NAMES_NODE), Vec::new())),
        );
        let is_easy = is_easy_to_copy(report);
        let advice = label(if is_easy { words::EASY_TO_COPY } else { words::IDEA_IS_FREE });
        found.push((!is_easy, words::copied(language, report), vec![advice]));
    }
    let is_easy = report.random.hits * 100 > report.random.of * EASY_GUESS_PERCENT;
    let advice = is_easy.then(|| label(words::EASY_TO_GUESS));
    found.push((!is_easy, words::random(language, report.random), Vec::from_iter(advice)));
    let taps = assignment.taps(&report.shortest).unwrap_or_default();
    let (fewest, own) = (taps.len(), draft.solution().count());
    let shorter = taps.into_iter().filter(|_| fewest < own);
    let shorter = shorter.map(|tap| words::tap(language, draft, &report.shortest[tap])).collect();
    found.push((fewest == own, words::shortest(language, fewest, own), shorter));
    let stands_still = fewest < own && draft.is_by_hand() && !draft.goes_on();
    found.extend(stands_still.then(|| (false, label(words::STANDS_STILL), Vec::new())));
    found.extend(report.is_cut_short.then(|| (false, label(words::CUT_SHORT), Vec::new())));
    let item = |(index, (is_good, text, details)): (usize, (bool, String, Vec<String>))| {
        html! {
            <li key={index} class={if is_good { "good" } else { "warning" }}>
                <p>{ text }</p>
                if !details.is_empty() {
                    { hint(&sentences(details)) }
                }
            </li>
        }
    };
    let warning = found.iter().position(|(is_good, ..)| !is_good).map(|it| (it, found.remove(it)));
    let verdict = label(if warning.is_some() { words::WEAK } else { words::READY });
    html! {
        <>
            <p class="editor-verdict"><b>{ verdict }</b></p>
            if let Some(warning) = warning {
                <ul class="editor-findings">{ item(warning) }</ul>
            }
            <details class="editor-hint">
                <summary>{ label(words::OTHER_RESULTS) }</summary>
                <ul class="editor-findings">{ for found.into_iter().enumerate().map(item) }</ul>
            </details>
        </>
    }
}

fn is_easy_to_copy(report: &Report) -> bool {
    [report.copied, report.recipes].iter().any(|it| it.hits * 100 > it.of * EASY_COPY_PERCENT)
}

/// Tells whether the task names a node whose role the seed may give to another.
fn names_unscripted_node(assignment: &Assignment) -> bool {
    let (exercise, names) = (assignment.exercise(), assignment.config().names());
    let scripted: Vec<_> = assignment.start().choices.iter().flat_map(|it| it.1.nodes()).collect();
    let texts = [&exercise.task.english, &exercise.task.indonesian];
    // Chinese has no spaces around a name.
    let is_boundary = |it: char| !it.is_alphanumeric() || is_wide(it);
    let words = texts.into_iter().flat_map(|text| text.split(is_boundary));
    let numbered = words.filter(|word| word.ends_with(|it: char| it.is_ascii_digit()));
    let mut named = numbered.filter_map(|word| names.id(word.parse().ok()?));
    !exercise.vary.has_common_seed && named.any(|node| !scripted.contains(&node))
}

fn handout(fragment: &str, address: &str, page: &Page<Action>) -> Html {
    let language = page.language;
    html! {
        <div class="editor-handout">
            <div class="editor-row">
                <input
                    class="field"
                    readonly=true
                    aria-label={language.translate(words::LINK)}
                    value={format!("{address}#{fragment}")}
                />
                <button class="primary" onclick={page.on::<MouseEvent>(Action::CopyLink)}>
                    { language.translate(words::COPY) }
                </button>
            </div>
            <div class="editor-buttons">
                { button(words::TRY, Action::TryAsStudent, page) }
                { button(words::SAVE, Action::SaveHandout, page) }
                { button(words::SAVE_DRAFT, Action::SaveDraft, page) }
                { button(words::MARK, Action::Mark, page) }
            </div>
            <p>
                { language.translate(words::KEEP_LINK) }
                { " " }
                <b>{ language.translate(words::HOMEWORK) }</b>
            </p>
            if is_local(address) {
                { hint(language.translate(words::LOCAL)) }
            }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::analysis::futures::Share;
    use lockstep_core::exercise::BuiltIn;
    use lockstep_core::scenario::Wording;

    use super::*;

    #[test]
    fn a_recipe_that_passes_is_warned_of_although_a_copy_fails() {
        let (copied, recipes) = (Share { hits: 6, of: 40 }, Share { hits: 39, of: 40 });
        let report = Report { copied, recipes, ..Report::default() };
        assert!(is_easy_to_copy(&report));
        assert!(words::copied(Language::ENGLISH, &report).ends_with("passes in 39 of 40."));
        assert!(!is_easy_to_copy(&Report { recipes: copied, ..report }));
    }

    #[test]
    fn a_task_that_names_a_node_which_the_set_up_does_not_is_warned_of() {
        let warns = |task: &str| {
            let mut scenario = BuiltIn::named("two-leaders").unwrap().scenario();
            scenario.exercise.as_mut().unwrap().task = Wording::one(task);
            names_unscripted_node(&Assignment::new(&scenario).unwrap())
        };
        assert_eq!(["n1 leads.", "n2 leads.", "Crash 2 servers."].map(warns), [false, true, false]);
        assert!(warns("让n2成为领导者。"));
    }
}
