//! The sentence: the verdict, else news of the stored attempts, else the report.

use yew::prelude::*;

use super::{attempts, button};
use crate::labs::report::Report;
use crate::screens::exercise::verdict::Checked;
use crate::screens::exercise::{Action, Note, Solving, words};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, columns, say, sentences, tr};
use crate::tools::by_hand;

/// The longest sentence in large type, in Latin letters.
const MAX_SHORT_COLUMNS: usize = 76;

/// Draws the line. A hand-in that is read has its verdict beside its moves.
pub(super) fn line(solving: &Solving, run: &Run, page: &Page<Action>) -> Html {
    let language = page.language;
    let has_verdict = solving.checked.is_some() && !solving.is_reading();
    let news = match news(solving, language) {
        _ if run.player.plays_to_verdict() => {
            Some(html! { <p>{ tr!(language, "The run goes on by itself …") }</p> })
        }
        Some(news) if !has_verdict || solving.note == Some(Note::SetAside) => {
            Some(html! { <p class="exercise-note">{ news }</p> })
        }
        _ => has_verdict.then(|| verdict(solving, page)),
    };
    let step = news.is_none().then(|| step(solving, run, language));
    let length = |text: &str| (columns(text) > MAX_SHORT_COLUMNS).then_some("long");
    html! {
        <div class="exercise-said">
            <div role="status">{ news.unwrap_or_default() }</div>
            // A timed run has too many steps to announce each.
            <div aria-live={solving.is_by_hand().then_some("polite")} aria-atomic="true">
                if let Some(step) = step {
                    <p class={classes!("step", length(&step))}>{ &step }</p>
                }
            </div>
        </div>
    }
}

/// Returns the report's sentence. By hand, it tells the tap that is shown, or how to make the
/// first.
fn step(solving: &Solving, run: &Run, language: Language) -> String {
    let is_first = solving.moves.is_empty() && solving.takes_taps(run.scene.moment);
    if is_first && solving.may_drop() && !run.session.waiting().is_empty() {
        return by_hand::words::hint(language).to_owned();
    }
    let sentence = Report::of(run, language).sentence();
    let tap = solving.shown_tap(run.scene.moment).filter(|_| !sentence.is_failure);
    if let Some(step) = tap.and_then(|at| run.step_of_tap(language, at)) {
        return step.sentence;
    }
    // A second move may have to follow at once, so a move does not play to its result here.
    let is_fresh =
        run.last_move.as_ref().is_some_and(|it| it.before.time_us == run.scene.view.time_us);
    let waits = is_fresh && !run.player.is_playing() && !solving.is_reading();
    let reason = (waits && !sentence.is_failure)
        .then(|| tr!(language, "Time stands still until you press Play."));
    sentences([&sentence.line(language), reason.unwrap_or_default()])
}

/// Says what has become of the stored attempts.
fn news(solving: &Solving, language: Language) -> Option<&'static str> {
    Some(match solving.note? {
        Note::SetAside => tr!(
            language,
            "This browser had a different attempt. It is kept under “Other attempts”.",
        ),
        Note::Continued => tr!(language, "You are continuing your last attempt."),
        Note::Followed => tr!(language, "This attempt was changed in another tab."),
    })
}

/// Draws the result of the last check. It leads to its moment, or to the lines that are missing.
pub(super) fn verdict(solving: &Solving, page: &Page<Action>) -> Html {
    let language = page.language;
    if solving.is_reached() {
        let met = met(solving, language);
        let used = words::moves(language, solving.taps.len());
        // Translators: {used} is a phrase such as "2 moves".
        let used = say!(language, "Goal reached with {used}.");
        return html! {
            <p class="exercise-verdict reached">
                { button(page, "link-button", &met, Action::GoTo(solving.result_moment)) }
                { " " }
                <small>{ sentences([used, attempts::fewest(solving, language)]) }</small>
            </p>
        };
    }
    let result = match solving.checked {
        None => return Html::default(),
        Some(Checked::Judged(_)) => tr!(language, "Not reached yet."),
        Some(Checked::NotAllowed) => tr!(language, "The exercise does not allow these moves."),
        Some(Checked::TooLarge) => tr!(language, "This run has too many steps to be checked."),
    };
    // A finding does not name its line, so it can stand here only if no other line is unmet.
    let mut unmet = attempts::unmet(solving, language);
    let only = unmet.next().filter(|_| unmet.next().is_none()).map(|(_, finding)| finding);
    let instead = solving.instead(language);
    html! {
        <p class="exercise-verdict">
            <b>{ result }</b>
            if !solving.is_reading() {
                { " " }
                { button(page, "link-button", tr!(language, "Details"), Action::ShowRecord(true)) }
                { " " }
                <small class={instead.is_some().then_some("instead")}>
                    { instead.or(only).unwrap_or_default() }
                </small>
            }
        </p>
    }
}

/// Says when the goal is met. By hand, only the time since the run has gone on means anything.
fn met(solving: &Solving, language: Language) -> String {
    let time_us = solving.result_moment.time_us;
    if !solving.is_by_hand() {
        let time = language.seconds(time_us);
        return say!(language, "✓ The goal is met at {time} s");
    }
    match solving.goes_on_at().filter(|from| from.time_us < time_us) {
        Some(from) => {
            let duration = language.duration(time_us - from.time_us);
            say!(language, "✓ The goal is met {duration} later")
        }
        None => say!(language, "✓ The goal is met"),
    }
}
