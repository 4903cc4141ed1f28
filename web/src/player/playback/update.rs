//! The cursor's movement: playing, stepping, seeking and switching branches.

use lockstep_core::lab::session::MAX_STEPS;
use lockstep_core::scenario::InputError;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{LONGEST_RUN_US, Moment};

use crate::shared::run::player::way::Destination;
use crate::shared::run::{Play, Reason, Replay, Run, Selection};

/// The most steps per frame during playback, which is a few milliseconds of work.
const PLAYED_STEPS: u64 = 6_000;
/// The most steps per frame during a long seek.
const SOUGHT_STEPS: u64 = 20_000;
/// The most steps per frame while scrubbing. It is lower because each such frame also redraws.
const LED_STEPS: u64 = 10_000;
/// The steps taken before testing whether the cursor is close enough to the scrubbing pointer.
const FIRST_STEPS: u64 = 500;
/// The interval between updates of the stage if the user prefers reduced motion.
const REDUCED_MOTION_FRAME_MS: f64 = 500.0;
/// The interval between updates of a grid in fast playback. Six changes a second are at most three
/// flashes (WCAG 2.3.1).
const GRID_FRAME_MS: f64 = 170.0;

/// Applies a playback action.
///
/// # Errors
/// Returns the reason why the action does not apply now.
pub(crate) fn update(run: &mut Run, play: Play) -> Result<(), Reason> {
    match play {
        Play::Start => return start(run),
        Play::Stop => stop(run),
        Play::Toggle if run.player.is_playing() => stop(run),
        Play::Toggle => return start(run),
        Play::Step(events) => return step(run, events),
        Play::Seek(time_us) => seek(run, time_us),
        Play::SeekBy(by_us) => {
            let from_us = run.session.moment().time_us;
            seek(run, from_us.saturating_add_signed(by_us));
        }
        Play::SeekEdge => set_out(run, Goal::Moment(run.scene.edge)),
        Play::Speed(speed) | Play::Prefer(speed) => run.player.set_speed(speed),
        Play::Faster(stops) => run.player.set_speed(run.player.speed().changed(stops)),
    }
    Ok(())
}

/// Continues a long seek for one animation frame.
pub(crate) fn go_on(run: &mut Run, now_ms: f64) {
    if run.player.seeking_frame(now_ms) {
        travel(run);
    }
}

/// Plays the run for one animation frame, by the real time that has passed. `goal` limits how far
/// the cursor may move towards a given time.
pub(crate) fn advance(run: &mut Run, now_ms: f64, goal: impl FnOnce(&mut Run, u64) -> Goal) {
    let whole_us = run.player.free_frame(now_ms);
    let from_us = run.session.moment().time_us;
    // Playback stops once at `until_us`. Playing again continues past it.
    let end_us = if from_us < run.until_us { run.until_us } else { LONGEST_RUN_US };
    let to_us = (from_us + whole_us).min(end_us);
    if to_us == end_us {
        run.player.pause();
    }
    let goal = (to_us > from_us).then(|| goal(run, to_us));
    play_to(run, now_ms, goal);
}

/// Advances a run that only moves by one animation frame. Returns the story's step at which it has
/// arrived, whose moment only the story knows.
pub(crate) fn advance_on_way(run: &mut Run, now_ms: f64) -> Option<usize> {
    let progress = run.player.way_frame(now_ms)?;
    let moment = progress.moment;
    match progress.goal {
        Destination::Step { index, .. } if progress.has_arrived => return Some(index),
        Destination::Verdict(end) => set_out(run, Goal::Moment(moment.min(end))),
        _ => {
            if moment > run.session.moment() {
                run.session.seek(Goal::Moment(moment));
                run.session.work(PLAYED_STEPS);
            }
            if !run.session.is_travelling() {
                run.refresh();
            }
        }
    }
    None
}

/// Ends a frame of playback: moves the cursor towards `goal`, and draws.
pub(crate) fn play_to(run: &mut Run, now_ms: f64, goal: Option<Goal>) {
    if let Some(goal) = goal {
        run.player.play_towards(goal);
        run.session.seek(goal);
        run.session.work(PLAYED_STEPS);
    }
    stop_at_limit(run);
    let interval_ms = match run.session.config().declared() {
        _ if run.window.reduced_motion => Some(REDUCED_MOTION_FRAME_MS),
        // A declared protocol's picture is a grid, much of which each request recolours.
        Some(own) if own.program.is_none() && !run.player.speed().can_be_read() => {
            Some(GRID_FRAME_MS)
        }
        _ => None,
    };
    if !run.session.is_travelling() && run.player.draws(now_ms, interval_ms) {
        run.refresh();
    }
}

/// Does one slice of work on the current seek, and checks the link's digest on arrival.
pub(crate) fn travel(run: &mut Run) {
    let most = if run.player.is_held() { LED_STEPS } else { SOUGHT_STEPS };
    if !run.session.work(most) {
        return;
    }
    run.refresh();
    if stop_at_limit(run) {
        run.replay = Replay::Unclaimed;
    }
    if let Replay::Underway { expected, same_engine } = run.replay {
        let found = run.scene.digest;
        run.replay = match same_engine {
            _ if found == expected => Replay::Verified(found),
            true => Replay::Differs { expected, found },
            false => Replay::OtherEngine,
        };
    }
}

/// Stops playback if the run has hit a limit, and records it for the user. Returns whether it has.
fn stop_at_limit(run: &mut Run) -> bool {
    InputError::of_run(&run.session).map(|limit| run.player.stop_at(limit)).is_some()
}

fn start(run: &mut Run) -> Result<(), Reason> {
    if run.session.moment().time_us >= LONGEST_RUN_US || run.session.steps() >= MAX_STEPS {
        return Err(Reason::NothingAhead);
    }
    run.player.play();
    Ok(())
}

pub(crate) fn stop(run: &mut Run) {
    run.player.pause();
    if !run.session.is_travelling() {
        run.refresh();
    }
}

fn step(run: &mut Run, events: i64) -> Result<(), Reason> {
    run.player.pause();
    let steps = run.session.steps();
    if events < 0 && run.session.moment() == Moment::START {
        return Err(Reason::AtStart);
    }
    let ended = run.session.next_time_us().is_none_or(|next_us| next_us > LONGEST_RUN_US);
    if events > 0 && (ended || steps >= MAX_STEPS) {
        return Err(Reason::NothingAhead);
    }
    match steps.saturating_add_signed(events) {
        0 => set_out(run, Goal::Moment(Moment::START)),
        steps => set_out(run, Goal::Steps(steps)),
    }
    Ok(())
}

/// Moves the cursor to a time.
pub(crate) fn seek(run: &mut Run, time_us: u64) {
    let moment = match time_us.min(LONGEST_RUN_US) {
        0 => Moment::START,
        time_us => Moment::after(time_us),
    };
    set_out(run, Goal::Moment(moment));
}

/// Starts a seek. A near goal is reached at once.
pub(crate) fn set_out(run: &mut Run, goal: Goal) {
    // Seeking elsewhere abandons the check of the link's digest.
    if matches!(run.replay, Replay::Underway { .. }) {
        run.replay = Replay::Unclaimed;
    }
    let near_us = run.player.seek(goal, run.session.revision());
    run.session.seek(goal);
    // In a long run, the last few pixels are thousands of steps. Skip them while the pointer moves;
    // the next frame takes them once it rests.
    let is_near = near_us.is_some_and(|near_us| {
        !run.session.work(FIRST_STEPS) && run.session.moment().time_us >= near_us
    });
    if is_near {
        run.refresh();
    } else {
        travel(run);
    }
    run.player.have_sought(run.session.is_travelling());
}

/// Moves the cursor to the same moment on another branch.
pub(crate) fn switch(run: &mut Run, branch: usize) {
    if branch == run.scene.branch || branch >= run.scene.branches.len() {
        return;
    }
    leave(run, branch);
    run.session.switch(branch);
    travel(run);
}

/// Prepares a switch to `branch`. Deselects an event that is not on that branch, where its id may
/// belong to another event.
pub(crate) fn leave(run: &mut Run, branch: usize) {
    let Some(Selection::Event(event)) = run.selection else { return };
    let session = &run.session;
    let events = session.events(event.step(), event.step());
    let stays = events.first().is_some_and(|event| {
        session.passes(session.current_branch(), branch, Moment::after(event.time_us))
    });
    if !stays {
        run.selection = None;
    }
}
