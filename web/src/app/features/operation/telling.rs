//! Plays moves that have been made already: one, or all of them with time to read each sentence.

use lockstep_core::sim::run::Goal;

use super::scout::End;
use super::{Cursor, cursor, find_last_move, play_to};
use crate::app::features::steps::{self, what_if};
use crate::app::model::Model;
use crate::labs::report::Report;
use crate::player::playback::update as playback;
use crate::shared::words::columns;
use crate::shared::words::number::real;

/// The time for which the picture is shown before the first move.
const OPENING_MS: f64 = 1_200.0;
/// The time for a look at a result, and for each letter of its sentence: 170 words a minute.
const LOOKING_MS: f64 = 800.0;
const LETTER_MS: f64 = 60.0;

/// The rest before the next move. The run counts as playing, so Pause ends the telling.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rest {
    next: usize,
    left_ms: f64,
    /// The cursor, once a seek to it has arrived.
    cursor: Option<Cursor>,
}

impl Rest {
    /// Tells whether the user has moved the cursor.
    pub(super) fn is_left(&self, now: Cursor) -> bool {
        self.cursor.is_some_and(|it| it != now)
    }
}

/// Begins to tell all moves. The cursor is before the first, or on its way there.
pub(crate) fn begin(model: &mut Model) {
    model.per_run.autoplay.playing = None;
    rest(model, 0, OPENING_MS);
}

/// Plays a move to its result. If the telling `goes_on`, the next move follows after a rest.
pub(crate) fn play(model: &mut Model, index: usize, goes_on: bool) {
    let (start, at) = (model.run.session.end_of_move(index), steps::end_of(model, index));
    model.run.session.go(Goal::Moment(start));
    model.run.player.has_stepped = false;
    model.run.refresh();
    play_to(model, End { at, waits: false, rest: None });
    let next = Some(index + 1).filter(|it| goes_on && *it < model.run.session.moves().len());
    if let Some(playing) = &mut model.per_run.autoplay.playing {
        (playing.is_alive, playing.next) = (false, next);
    }
}

/// Rests at a result for as long as its sentence takes to read.
pub(super) fn read(model: &mut Model, next: usize) {
    find_last_move(model);
    let letters = columns(&Report::of(&model.run, model.preferences.language).sentence().headline);
    // A step that ends differently has a second sentence.
    let letters = if what_if::shown(model).is_some() { 2 * letters } else { letters };
    rest(model, next, LOOKING_MS + LETTER_MS * real(letters as u64));
}

fn rest(model: &mut Model, next: usize, left_ms: f64) {
    let run = &mut model.run;
    (run.player.playing, run.player.last_frame_ms) = (true, None);
    let cursor = (!run.session.is_travelling()).then(|| cursor(run));
    model.per_run.autoplay.rest = Some(Rest { next, left_ms, cursor });
}

/// Lets one frame of a rest pass.
pub(super) fn advance(model: &mut Model, rest: Rest, now_ms: f64) {
    let left_ms = rest.left_ms - playback::passed_ms(&mut model.run, now_ms);
    if left_ms > 0.0 {
        let cursor = Some(cursor(&model.run));
        model.per_run.autoplay.rest = Some(Rest { left_ms, cursor, ..rest });
    } else if rest.next < model.run.session.moves().len() {
        play(model, rest.next, true);
    } else {
        playback::stop(&mut model.run);
    }
}
