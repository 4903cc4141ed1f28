//! Playback that ends by itself: at the end of an operation, or at an event that the lab stops at.
//!
//! After a tap that starts an operation, a paused laboratory plays it at a story's pace. The user
//! can act meanwhile. Each move plans the playback again, until all their operations have ended.
//!
//! The page never completes an operation itself. The lab says whether one is under way, and a copy
//! of the session runs ahead to find its end.

use lockstep_core::lab::{Choice, LabView, Session};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{LONGEST_RUN_US, Moment};

use crate::app::model::{Model, Notice};
use crate::labs::{self, LabPage};
use crate::player::playback::update as playback;
use crate::screens::screen::Screen;
use crate::screens::story::pace::Pace;
use crate::shared::run::Run;
use crate::shared::run::speed::Speed;
use crate::tools::search;

/// The longest time for which an operation plays. A request to a dead server never ends.
const MAX_OPERATION_US: u64 = 3_000_000;
/// The most steps of an operation, and the most that one frame examines for a stop.
const MAX_STEPS: u64 = 2_000;
/// The steps within which an operation's end is found exactly. A view is costly, so a longer
/// operation is examined only after every [`STRIDE`] steps.
const EXACT_STEPS: u64 = 150;
const STRIDE: u64 = 32;
/// The factor by which an operation plays faster than a story, at the default speed.
const TEMPO: f64 = 1.5;

/// The playback of the user's operations.
#[derive(Debug)]
pub struct Playing {
    /// The nodes that the user has asked.
    nodes: Vec<NodeId>,
    pace: Pace,
    watched_ms: f64,
    end_steps: u64,
    end_us: u64,
    /// The branch and the moment at which the last frame left the cursor.
    cursor: (usize, Moment),
}

fn cursor(run: &Run) -> (usize, Moment) {
    (run.session.current_branch(), run.session.moment())
}

/// Ends the playback of operations if the user has paused the run or moved its cursor.
pub(crate) fn keep_up(model: &mut Model) {
    let run = &mut model.run;
    let is_over = |playing: &mut Playing| !run.player.playing || playing.cursor != cursor(run);
    if model.per_run.operations.take_if(is_over).is_some() && run.player.playing {
        playback::stop(run);
    }
}

/// Plays the operations that a move has started, together with those that are playing.
pub(crate) fn play(model: &mut Model, choices: &[Choice]) {
    let asked = choices.iter().filter_map(|choice| match choice {
        Choice::Operate { node, .. } => Some(*node),
        _ => None,
    });
    play_at(model, asked.collect());
}

/// Plays the operations of these nodes, together with those that are playing.
pub(crate) fn play_at(model: &mut Model, mut nodes: Vec<NodeId>) {
    let (run, earlier) = (&mut model.run, model.per_run.operations.take());
    // Ordinary playback goes on, and by hand each step needs a tap.
    let is_free = run.player.playing && earlier.is_none();
    if is_free || model.screen != Screen::Laboratory || run.session.is_manual() {
        return;
    }
    nodes.extend(earlier.map(|playing| playing.nodes).unwrap_or_default());
    if nodes.is_empty() {
        return;
    }
    let ended = find_end(&run.session, labs::page(run.scene.lab), &nodes);
    if ended.steps() == run.session.steps() {
        playback::stop(run);
        return;
    }
    (run.player.playing, run.player.last_frame_ms) = (true, None);
    let (end_steps, end_us) = (ended.steps(), ended.moment().time_us);
    let (pace, cursor) = (Pace::ahead(&run.session, end_us), cursor(run));
    model.per_run.operations =
        Some(Playing { nodes, pace, watched_ms: 0.0, end_steps, end_us, cursor });
}

/// Returns a copy of the session at the step that ends the nodes' operations.
fn find_end(session: &Session, lab: &dyn LabPage, nodes: &[NodeId]) -> Session {
    let mut scout = session.clone();
    let until_us = (session.moment().time_us + MAX_OPERATION_US).min(LONGEST_RUN_US);
    let has_ended = |view: LabView| !nodes.iter().any(|node| lab.is_under_way(&view, *node));
    for taken in 0..MAX_STEPS {
        let is_examined = taken < EXACT_STEPS || taken.is_multiple_of(STRIDE);
        if is_examined && has_ended(scout.view(0))
            || !step(&mut scout, until_us)
            || stops_here(&scout, lab)
        {
            break;
        }
    }
    scout
}

/// Takes the next step if it is due by `until_us`. Returns whether it has.
fn step(session: &mut Session, until_us: u64) -> bool {
    let steps = session.steps();
    if session.next_time_us().is_some_and(|next_us| next_us <= until_us) {
        session.go(Goal::Steps(steps + 1));
    }
    session.steps() > steps
}

fn stops_here(session: &Session, lab: &dyn LabPage) -> bool {
    let steps = session.steps();
    lab.stop().is_some_and(|stops_at| session.events(steps, steps).iter().any(stops_at))
}

/// Advances a playing run by one animation frame, as far as breakpoints and the lab's stops allow.
pub(crate) fn advance(model: &mut Model, now_ms: f64) {
    let (run, work, notice) = (&mut model.run, &mut model.per_run, &mut model.notice);
    let mut within_breakpoints = |run: &mut Run, to_us| {
        let (goal, found) = search::update::goal(run, &mut work.search, to_us);
        if let Some(found) = found {
            *notice = Some(Notice::Search(found));
        }
        goal
    };
    let Some(playing) = &mut work.operations else {
        return playback::advance(run, now_ms, |run, to_us| {
            let goal = within_breakpoints(run, to_us);
            within_stops(run, goal)
        });
    };
    let usual = Speed::default().microseconds_a_millisecond();
    let tempo = TEMPO * run.player.speed.microseconds_a_millisecond() / usual;
    playing.watched_ms += playback::passed_ms(run, now_ms) * tempo;
    // The last microsecond may have steps after the end, so the end is sought by its step.
    let to_us = playing.pace.time_us(playing.watched_ms).min(playing.end_us.saturating_sub(1));
    let mut goal = (to_us > run.session.moment().time_us).then(|| within_breakpoints(run, to_us));
    if run.player.playing && playing.watched_ms >= playing.pace.lasts_ms() {
        (run.player.playing, run.player.sought) = (false, None);
        goal = Some(Goal::Steps(playing.end_steps));
    }
    playback::play_to(run, now_ms, goal);
    playing.cursor = cursor(run);
}

/// Plays towards `goal` step by step, and returns the step at which the lab stops, or else `goal`.
/// Playback that is faster than real time does not stop.
fn within_stops(run: &mut Run, goal: Goal) -> Goal {
    let lab = labs::page(run.scene.lab);
    let is_watched = lab.stop().is_some() && run.player.speed.can_be_heard();
    let (true, Goal::Moment(Moment { time_us, taken: u32::MAX })) = (is_watched, goal) else {
        return goal;
    };
    for _ in 0..MAX_STEPS {
        if !step(&mut run.session, time_us) {
            break;
        }
        if stops_here(&run.session, lab) {
            (run.player.playing, run.player.sought) = (false, None);
            return Goal::Steps(run.session.steps());
        }
    }
    goal
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;

    use super::*;
    use crate::app::action::{Action, Open};
    use crate::app::features::interventions::verbs;
    use crate::app::update::tests::{act, page, seek, settle};
    use crate::player::interventions;
    use crate::shared::run::Play;
    use crate::shared::words::Language;
    use crate::tools::by_hand;

    /// Opens the cache lab, does `first`, and lets n1 read.
    fn reading(first: Option<Action>) -> Model {
        let mut model = page();
        act(&mut model, [Action::Open(Open::Lab(Lab::Cache))]);
        act(&mut model, first);
        read(&mut model, 0);
        model
    }

    fn read(model: &mut Model, node: u8) {
        let call = verbs(&model.run, Language::ENGLISH, NodeId(node)).remove(0).call;
        act(model, [Action::Interventions(interventions::Action::Call(call))]);
    }

    fn under_way(model: &Model) -> [bool; 2] {
        [0, 1].map(|node| labs::CACHE.is_under_way(&model.run.scene.view, NodeId(node)))
    }

    #[test]
    fn two_operations_overlap_and_playback_ends_with_the_last_one() {
        let mut model = reading(None);
        act(&mut model, [0.0, 50.0, 100.0].map(Action::Frame));
        assert!(model.run.scene.moment.time_us > 0);
        read(&mut model, 1);
        assert_eq!(under_way(&model), [true, true]);
        settle(&mut model);
        assert_eq!(under_way(&model), [false, false]);
        act(&mut model, [Action::Play(Play::Step(-1))]);
        assert_ne!(under_way(&model), [false, false], "playback went too far");
    }

    #[test]
    fn a_seek_ends_the_playback_of_an_operation() {
        let mut model = reading(None);
        seek(&mut model, 1);
        assert_eq!((model.run.scene.moment.time_us, under_way(&model)), (1, [true, false]));
    }

    #[test]
    fn a_run_that_plays_goes_on_after_an_operation() {
        let mut model = reading(Some(Action::Play(Play::Start)));
        settle(&mut model);
        assert_eq!(model.run.scene.moment.time_us, model.run.until_us);
    }

    #[test]
    fn by_hand_an_access_waits_for_taps() {
        let mut model = reading(Some(Action::ByHand(by_hand::Action::Switch)));
        settle(&mut model);
        assert_eq!(under_way(&model), [true, false]);
    }
}
