//! The laboratory's own playback: a lab opens alive, and each move plays to its result.
//!
//! A move plays at a story's pace, and the user can act meanwhile. Afterwards a living run goes on,
//! and a paused one rests. A lab can make time wait, and the next move then ends that wait.
//!
//! The page never completes a move itself. The lab says whether it has its result.
//!
//! Playback is the same for all labs: `scout` runs a copy of the session ahead to the result, and
//! the page then plays that stretch.

#[cfg(test)]
mod case_tests;
#[cfg(test)]
mod oracle;
pub(crate) mod plan;
pub(crate) mod scout;
pub(crate) mod telling;
#[cfg(test)]
mod tests;

use lockstep_core::lab::{Choice, LabView, Session};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{LONGEST_RUN_US, Moment, SECOND_US};

use crate::app::model::{Model, Notice};
use crate::labs;
use crate::labs::play::answer_at;
use crate::player::playback::update as playback;
use crate::screens::screen::Screen;
use crate::screens::story::pace::Pace;
use crate::shared::run::embed::{Control, shows};
use crate::shared::run::speed::Speed;
use crate::shared::run::{Origin, Run};
use crate::shared::words::Language;
use crate::shared::words::number::microseconds;
use crate::tools::search;
use scout::{End, Search};

/// The factor by which a move plays faster than a story, at the default speed.
const TEMPO: f64 = 1.5;
/// The time for which a move plays if its lab has no answer to it. It covers an election.
const UNANSWERED_US: u64 = 500_000;
/// The time in which each further stretch of a move with very many steps is played.
const STRETCH_MS: f64 = 300.0;

/// A branch, and a moment on it.
type Cursor = (usize, Moment);

/// The state of the laboratory's own playback.
#[derive(Debug, Default)]
pub struct Autoplay {
    playing: Option<Playing>,
    /// The cursor at which the lab has made a living run wait.
    waits_at: Option<Cursor>,
    rest: Option<telling::Rest>,
}

/// The playback of a move.
#[derive(Debug)]
struct Playing {
    pace: Pace,
    watched_ms: f64,
    end: End,
    /// Whether the run was alive before the move.
    is_alive: bool,
    /// The cursor after the last frame.
    cursor: Cursor,
    /// The index of the move that is told next.
    next: Option<usize>,
}

impl Autoplay {
    /// Tells whether a move is on its way to its result.
    pub(crate) const fn plays_move(&self) -> bool {
        self.playing.is_some()
    }

    /// Tells whether the run goes on by itself once nothing holds it up.
    pub(crate) fn is_alive(&self, run: &Run) -> bool {
        let is_free = run.player.playing && self.rest.is_none() || self.waits_at.is_some();
        self.playing.as_ref().map_or(is_free, |it| it.is_alive)
    }

    /// Goes on, waits or rests at the end of a move.
    fn finish(&mut self, run: &mut Run, end: End, is_alive: bool) {
        self.playing = None;
        self.waits_at = (is_alive && end.waits).then(|| (run.session.current_branch(), end.at));
        (run.player.playing, run.player.sought) = (is_alive && !end.waits, None);
    }
}

fn cursor(run: &Run) -> Cursor {
    (run.session.current_branch(), run.session.moment())
}

/// Tells whether moves are answered. By hand, each step needs a tap, and an embedded page plays
/// only if its controls allow that. A chapter's task cannot be played in another way.
fn answers(model: &Model) -> bool {
    (model.preferences.autoplay || model.run.window.is_task)
        && shows(model.run.window.embed, Control::Play)
        && model.screen.shows_run()
        && !model.run.session.is_manual()
        && !model.run.scene.lab.has_program()
}

/// Tells whether moves are also played to their results.
pub(crate) fn is_on(model: &Model) -> bool {
    answers(model) && matches!(model.screen, Screen::Laboratory | Screen::Story)
}

/// Tells whether the run plays, and would go on after the result of a move.
pub(crate) fn plays_on(model: &Model) -> bool {
    model.run.player.playing && model.per_run.autoplay.is_alive(&model.run)
}

/// Starts a run that has just been opened, unless the user or an embedding page decides that.
pub(crate) fn bring_to_life(model: &mut Model) {
    let window = model.run.window;
    if is_on(model) && model.story.is_none() && !window.reduced_motion && window.embed.is_none() {
        (model.run.player.playing, model.run.player.last_frame_ms) = (true, None);
    }
}

/// Keeps the move that the headline answers in step with the cursor.
pub(crate) fn find_last_move(model: &mut Model) {
    model.run.answers_moves = answers(model);
    if !model.run.answers_moves {
        model.run.last_move = None;
    } else if !model.run.session.is_travelling() {
        model.run.find_last_move(model.is_told());
    }
}

/// Ends a move's playback, or a wait, if the user has taken over the cursor.
pub(crate) fn keep_up(model: &mut Model) {
    let (run, autoplay) = (&mut model.run, &mut model.per_run.autoplay);
    autoplay.waits_at.take_if(|at| *at != cursor(run));
    let is_over = |playing: &mut Playing| !run.player.playing || playing.cursor != cursor(run);
    let rest = autoplay.rest.take_if(|it| !run.player.playing || it.is_left(cursor(run)));
    if (autoplay.playing.take_if(is_over).is_some() || rest.is_some()) && run.player.playing {
        playback::stop(run);
    }
}

/// Plays the move that has just been made, up to its result.
pub(crate) fn play(model: &mut Model, choices: &[Choice]) {
    // A move on one message is usually one of several at the same moment.
    let is_detail = |it: &Choice| it.message().is_some() || matches!(it, Choice::Manual(_));
    // A move that is under way may now end differently.
    let is_playing = model.per_run.autoplay.plays_move();
    if !is_on(model) || choices.iter().all(is_detail) && !is_playing {
        return;
    }
    let end = end_of_move(model);
    play_to(model, end);
}

/// Returns the time at which the move that has just been made in a story has its result.
pub(crate) fn result_us(model: &mut Model) -> Option<u64> {
    if !is_on(model) {
        return None;
    }
    Some(end_of_move(model).at.time_us)
}

/// Finds the result of the move at the cursor.
fn end_of_move(model: &mut Model) -> End {
    find_last_move(model);
    find_result(&model.run, Search::new(&model.run.session))
}

/// Searches ahead of the cursor for the result of the last move.
fn find_result(run: &Run, search: Search) -> End {
    find_result_before(run, search, None)
}

/// Does the same, but gives up at the `next` move.
pub(crate) fn find_result_before(run: &Run, search: Search, next: Option<Moment>) -> End {
    let made_us =
        run.last_move.as_ref().map_or(run.session.moment().time_us, |it| it.before.time_us);
    let has_ended = |session: &Session, view: &LabView| {
        next.is_some_and(|next| session.moment() >= next)
            || answer_at(run, Language::ENGLISH, session, view)
                .map_or(view.time_us >= made_us + UNANSWERED_US, |it| it.is_result)
    };
    scout::find_end(&run.session, search, &has_ended)
}

/// Plays until a node's operation has ended.
pub(crate) fn play_operation(model: &mut Model, node: NodeId) {
    if model.screen == Screen::Laboratory {
        let lab = labs::page(model.run.scene.lab);
        let has_ended = |_: &Session, view: &LabView| !lab.is_under_way(view, node);
        let session = &model.run.session;
        let end = scout::find_end(session, Search::new(session), &has_ended);
        play_to(model, End { rest: None, ..end });
    }
}

/// Starts the playback towards `end`. Under reduced motion, the run is there after one frame.
fn play_to(model: &mut Model, end: End) {
    extend(model, end.at.time_us);
    let (run, autoplay) = (&mut model.run, &mut model.per_run.autoplay);
    let (is_alive, cursor) = (autoplay.is_alive(run), cursor(run));
    let pace = match run.window.reduced_motion {
        true => Pace::even(cursor.1.time_us, end.at.time_us, 0.0),
        false => Pace::ahead(&run.session, end.at.time_us),
    };
    (run.player.playing, run.player.last_frame_ms) = (true, None);
    autoplay.playing = Some(Playing { pace, watched_ms: 0.0, end, is_alive, cursor, next: None });
    autoplay.rest = None;
}

/// Puts the end of a run beyond `time_us`, unless an author has chosen it.
pub(crate) fn extend(model: &mut Model, time_us: u64) {
    if time_us < model.run.until_us || !is_on(model) || model.per_run.film.taking.is_some() {
        return;
    }
    let run = &mut model.run;
    let has_script = (0..run.session.choices().len()).any(|it| !run.session.is_by_hand(it));
    let is_written = has_script || !run.captions.is_empty() || run.origin == Origin::File;
    if !is_written && (run.origin == Origin::Own || run.window.embed.is_none()) {
        run.until_us = (time_us + time_us / 4 + 1).next_multiple_of(SECOND_US).min(LONGEST_RUN_US);
    }
}

/// Advances a playing run by one animation frame, as far as breakpoints and the lab allow.
pub(crate) fn advance(model: &mut Model, now_ms: f64) {
    match (model.per_run.autoplay.playing.take(), model.per_run.autoplay.rest.take()) {
        (Some(playing), _) => advance_move(model, playing, now_ms),
        (_, Some(rest)) => telling::advance(model, rest, now_ms),
        _ => advance_freely(model, now_ms),
    }
    if model.run.session.moment().time_us >= LONGEST_RUN_US {
        model.notice = Some(Notice::AtEnd);
    }
}

fn advance_move(model: &mut Model, mut playing: Playing, now_ms: f64) {
    let Model { run, per_run, notice, .. } = model;
    let usual = Speed::default().microseconds_a_millisecond();
    let tempo = TEMPO * run.player.speed.microseconds_a_millisecond() / usual;
    playing.watched_ms += playback::passed_ms(run, now_ms) * tempo;
    // The last microsecond may have steps after the end.
    let end = playing.end;
    let to_us = playing.pace.time_us(playing.watched_ms).min(end.at.time_us.saturating_sub(1));
    let goal = (to_us > run.session.moment().time_us)
        .then(|| within_breakpoints(run, &mut per_run.search, notice, to_us));
    let is_watched = run.player.playing && playing.watched_ms >= playing.pace.lasts_ms();
    if is_watched && end.rest.is_none() {
        per_run.autoplay.finish(run, end, playing.is_alive);
        playback::play_to(run, now_ms, Some(Goal::Moment(end.at)));
        return playing.next.into_iter().for_each(|next| telling::read(model, next));
    }
    playback::play_to(run, now_ms, goal);
    playing.cursor = cursor(run);
    if let Some(rest) = end.rest.filter(|_| is_watched) {
        let end = find_result(run, rest);
        let lasts_ms = if run.window.reduced_motion { 0.0 } else { STRETCH_MS };
        let pace = Pace::even(playing.cursor.1.time_us, end.at.time_us, lasts_ms);
        playing = Playing { pace, watched_ms: 0.0, end, ..playing };
        extend(model, end.at.time_us);
    }
    model.per_run.autoplay.playing = Some(playing);
}

fn advance_freely(model: &mut Model, now_ms: f64) {
    let frame_us = model.run.player.speed.microseconds_a_millisecond() * playback::LONGEST_FRAME_MS;
    extend(model, model.run.session.moment().time_us + microseconds(frame_us) + 1);
    let lab = labs::page(model.run.scene.lab);
    // Play during a wait goes on without the key.
    let may_wait = is_on(model) && !lab.awaits_key(&model.run.scene.view);
    let Model { run, per_run, notice, .. } = model;
    let mut has_stopped = false;
    playback::advance(run, now_ms, |run, to_us| {
        let goal = within_breakpoints(run, &mut per_run.search, notice, to_us);
        has_stopped = stops_before(run, goal);
        if has_stopped { Goal::Moment(run.session.moment()) } else { goal }
    });
    if has_stopped || may_wait && lab.awaits_key(&run.scene.view) {
        let end = End { at: run.session.moment(), waits: true, rest: None };
        per_run.autoplay.finish(run, end, true);
        playback::stop(run);
    }
}

/// Returns the goal on the way to `to_us`, and reports a breakpoint that lies before it.
fn within_breakpoints(
    run: &mut Run,
    search: &mut search::Search,
    notice: &mut Option<Notice>,
    to_us: u64,
) -> Goal {
    let (goal, found) = search::update::goal(run, search, to_us);
    if let Some(found) = found {
        *notice = Some(Notice::Search(found));
    }
    goal
}

/// Plays towards `goal` step by step, and tells whether the lab has stopped it on the way. At
/// speeds above real time, playback does not stop.
fn stops_before(run: &mut Run, goal: Goal) -> bool {
    let lab = labs::page(run.scene.lab);
    let is_watched = lab.stop().is_some() && run.player.speed.can_be_heard();
    let (true, Goal::Moment(Moment { time_us, taken: u32::MAX })) = (is_watched, goal) else {
        return false;
    };
    for _ in 0..scout::MAX_STEPS {
        if !scout::step(&mut run.session, time_us) {
            break;
        }
        if scout::stops_here(&run.session, lab) {
            return true;
        }
    }
    false
}
