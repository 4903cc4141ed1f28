//! The strip of beats: a numbered chip for each, and a button that skips or repeats them all.

use std::ops::Range;

use yew::prelude::*;

use crate::shared::geometry::Font;
use crate::shared::run::Run;
use crate::shared::run::beats::{Beats, tone, words};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::number::whole;
use crate::shared::words::{Language, tr};

/// The size of a chip's text and the room of its number and margins, in pixels: in a narrow strip,
/// and in a wide one. `beats.css` has the same.
const CHIP_PX: [[f64; 2]; 2] = [[12.0, 29.0], [13.0, 40.0]];
/// The room of a chip that has only its number.
const BARE_PX: f64 = 29.0;
/// The widest strip that is narrow.
const NARROW_PX: f64 = 384.0;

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

/// Draws the strip, with `room_px` for its chips. A chip shows its words once its beat has begun,
/// so none gives the end away.
pub(crate) fn strip(run: &Run, beats: &Beats, room_px: f64, page: &Page<Action>) -> Html {
    let (language, now) = (page.language, run.session.moment());
    let current = beats.current(now);
    let lines = Vec::from_iter(beats.list.iter().map(|beat| words::line(language, run, beat)));
    // Of more beats than have room, the earliest give way.
    let most = usize::try_from(whole((room_px / BARE_PX).floor())).unwrap_or(0).max(1);
    let first = (current.unwrap_or(0) + 1).saturating_sub(most);
    let shown = first..lines.len().min(first + most);
    let texts = texts(run, beats, &lines, (shown.clone(), room_px), language);
    let chip = |((index, line), text): ((usize, &String), String)| {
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
                    title={has_begun.then(|| line.clone())}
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
            <ol>{ for shown.map(|index| (index, &lines[index])).zip(texts).map(chip) }</ol>
            if !run.window.reduced_motion {
                <button class="once-more" {onclick}>
                    { icon(sign) }
                    <span>{ label }</span>
                </button>
            }
        </div>
    }
}

/// Chooses the texts of the chips that are `shown`: the lines if all have room, or else the names.
/// If those have none, only the beat that plays has its name, and at the result the first few do.
fn texts(
    run: &Run,
    beats: &Beats,
    lines: &[String],
    (shown, room_px): (Range<usize>, f64),
    language: Language,
) -> Vec<String> {
    if fit(&lines[shown.clone()], room_px) {
        return lines[shown].to_vec();
    }
    let now = run.session.moment();
    let playing = beats.current(now).filter(|_| beats.go_on_at(now));
    let name = |index: usize| words::name(language, run, &beats.list[index]);
    let mut names = Vec::from_iter(shown.clone().map(name));
    if playing.is_some() && !fit(&names, room_px) {
        let others = shown.zip(&mut names).filter(|(index, _)| Some(*index) != playing);
        others.for_each(|(_, name)| name.clear());
    }
    for last in (0..names.len()).rev() {
        if !fit(&names, room_px) {
            names[last].clear();
        }
    }
    names
}

/// Tells whether chips with these texts fit a width.
fn fit(texts: &[String], room_px: f64) -> bool {
    let [size, chip_px] = CHIP_PX[usize::from(room_px > NARROW_PX)];
    let widths = texts.iter().map(|text| Font::PLAIN.sized(size).width(text) + chip_px);
    widths.sum::<f64>() <= room_px
}
