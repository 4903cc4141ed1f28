//! The strip of beats: a numbered chip for each, and a button that skips or repeats them all.

use yew::prelude::*;

use crate::shared::geometry::Form;
use crate::shared::run::Run;
use crate::shared::run::beats::{Beats, tone, words};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::number::whole;
use crate::shared::words::{Language, columns, tr};

/// The columns of text that all chips may have together, at a desk and on a phone.
const MAX_COLUMNS: [usize; 2] = [96, 54];
/// The room of a chip's number and margins, in the same unit.
const CHIP_COLUMNS: usize = 5;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Plays the beat at this index, and stops after it.
    Play(usize),
    /// Plays all beats again.
    Again,
    /// Goes to the result at once.
    Skip,
    /// Does so, and then presses the lab's key with this name.
    SkipAndPress(AttrValue),
}

/// Draws the strip. A chip shows its words once its beat has begun, so none gives the end away.
pub(crate) fn strip(run: &Run, beats: &Beats, page: &Page<Action>) -> Html {
    let (language, now) = (page.language, run.session.moment());
    let current = beats.current(now);
    let lines = Vec::from_iter(beats.list.iter().map(|beat| words::line(language, run, beat)));
    let texts = texts(run, beats, &lines, language);
    let chip = |(index, (line, text)): (usize, (&String, String))| {
        let (beat, number) = (&beats.list[index], index + 1);
        let has_begun = Some(index) <= current;
        let is_current = Some(index) == current && beats.go_on_at(now);
        let [start_ms, now_ms, end_ms] = [beat.start, now, beat.end].map(|it| beats.pace.ms_at(it));
        let share = ((now_ms - start_ms + 1.0) / (end_ms - start_ms + 1.0)).min(1.0);
        let done = || format!("{}%", whole(100.0 * share));
        html! {
            <li key={index}>
                <button
                    class={classes!(tone(index), (!has_begun).then_some("to-come"))}
                    aria-current={is_current.then_some("step")}
                    aria-label={has_begun.then(|| language.with_label(&number, line))}
                    title={(has_begun && text != *line).then(|| line.clone())}
                    onclick={page.on::<MouseEvent>(Action::Play(index))}
                >
                    if is_current {
                        <svg aria-hidden="true"><rect width={done()} height="100%" /></svg>
                    }
                    <b>{ number }</b>
                    if !text.is_empty() {
                        <span>{ text }</span>
                    }
                </button>
            </li>
        }
    };
    let (sign, label, action) = match run.player.is_playing_beats() {
        true => {
            (paths::FORWARD, tr!(language, "Skip", context = "the rest of a move"), Action::Skip)
        }
        false => (paths::AGAIN, tr!(language, "Once more"), Action::Again),
    };
    let onclick = page.on::<MouseEvent>(action);
    html! {
        <div class="beats" role="group" aria-label={tr!(language, "Beats")}>
            <ol>{ for lines.iter().zip(texts).enumerate().map(chip) }</ol>
            if !run.window.reduced_motion {
                <button class="once-more" aria-label={label} {onclick}>
                    { icon(sign) }
                    <span>{ label }</span>
                </button>
            }
        </div>
    }
}

/// Chooses the chips' texts: the lines if all have room, or else the names, or else none.
fn texts(run: &Run, beats: &Beats, lines: &[String], language: Language) -> Vec<String> {
    let is_narrow = run.window.form == Form::Narrow || run.window.is_figure();
    let fits = |texts: &[String]| {
        let all: usize = texts.iter().map(|text| columns(text) + CHIP_COLUMNS).sum();
        all <= MAX_COLUMNS[usize::from(is_narrow)]
    };
    if fits(lines) {
        return lines.to_vec();
    }
    let names = Vec::from_iter(beats.list.iter().map(|beat| words::name(language, run, beat)));
    if fits(&names) { names } else { vec![String::new(); names.len()] }
}
