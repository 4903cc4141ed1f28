//! Replays a lesson under another configuration. It keeps the lesson, and not the clock.
//!
//! A step may now take longer or less long, so each move is placed by the step before it:
//!
//! - a move that was made at that step's result waits for the new result;
//! - one that was made in mid-flight stays in mid-flight;
//! - one that was made after a pause keeps its distance, since the pause may be its point.

use lockstep_core::lab::session::Move;
use lockstep_core::lab::{LabConfig, Session};
use lockstep_core::scenario::{Cursor, Scenario};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{LONGEST_RUN_US, Moment};

use super::walk::{StepEnd, Walk};
use crate::shared::run::Run;
use crate::tools::settings::replay::{self, Replayed, Wanted};

/// The time after a result from which a user has paused on purpose, in microseconds. Free play
/// takes several seconds for it.
pub(super) const PAUSE_US: u64 = 250_000;
/// The interval at which a new run is examined for its first leader, and the most such probes.
const PROBE_US: u64 = 10_000;
const MAX_PROBES: u64 = 200;
/// The most simulation steps before a lesson's last move. Raft takes about 18 minutes for them.
const MAX_STEPS: u64 = 200_000;

/// A step in both runs.
#[derive(Clone, Copy)]
struct Step {
    old_at: Moment,
    /// Its result in the old run, unless the next move has come first.
    old_result: Option<Moment>,
    new_at: Moment,
    new_result: Moment,
}

impl Step {
    /// Returns the moment of the new run that stands for a later one of the old.
    fn place(self, old: Moment) -> Moment {
        let after = |start: Moment, from: Moment| {
            let time_us = (start.time_us + (old.time_us - from.time_us)).min(LONGEST_RUN_US);
            if time_us == start.time_us { start } else { Moment { time_us, ..old } }
        };
        let by_clock = after(self.new_at, self.old_at);
        match self.old_result.filter(|result| *result <= old) {
            Some(result) if old.time_us - result.time_us < PAUSE_US => {
                after(self.new_result, result)
            }
            None if by_clock >= self.new_result
                && self.new_result.time_us > self.new_at.time_us + 1 =>
            {
                Moment::after(self.new_at.time_us.midpoint(self.new_result.time_us))
            }
            _ => by_clock,
        }
    }
}

/// Replays the current branch of `old`, with the window of the `open` run. The result has the
/// cursor that stands for that of `old`.
pub(crate) fn replay(open: &Run, old: &Session, wanted: &Wanted) -> Replayed {
    if !is_lesson(old, &wanted.config) {
        return replay::replay(old, wanted);
    }
    let empty =
        Scenario { config: wanted.config.clone(), seed: wanted.seed, ..Scenario::default() };
    let (mut was, mut is) = (Walk::new(open, old.clone()), Walk::new(open, empty.open()));
    let (mut last, mut left_out, mut cursor) = (opening(old, &empty), 0, None);
    for (index, made) in old.moves().into_iter().enumerate() {
        let at = last.place(made.at).max(is.last_choice());
        if old.moment() <= made.at {
            cursor.get_or_insert_with(|| last.place(old.moment()).min(at));
        }
        let choices =
            Vec::from_iter(made.choices.iter().filter_map(|it| wanted.translated(old, it)));
        left_out += usize::from(choices.is_empty());
        let (new_at, new_result) = match choices.is_empty() {
            true => (at, at),
            false => is.make(&Move { at, choices }),
        };
        was.reach(index, &mut { u64::MAX });
        let StepEnd { result: end, is_cut_short, .. } = was.ends[index];
        last = Step {
            old_at: made.at,
            old_result: (!is_cut_short).then_some(end),
            new_at,
            new_result,
        };
    }
    let at = cursor.unwrap_or_else(|| last.place(old.moment()).max(is.last_choice()));
    let cursor = Some(Cursor { branch: 0, at });
    Replayed {
        scenario: Scenario { digest: None, cursor, ..Scenario::capture(is.session(), 0) },
        left_out,
    }
}

/// Tells whether a run has only moves, which were made with time running, and whether it is quick
/// to replay under `config` too. Any other replay is left to the player, which works in slices.
fn is_lesson(old: &Session, config: &LabConfig) -> bool {
    let Some((last, _)) = old.choices().last() else { return false };
    let is_quiet = [old.config(), config].iter().all(|it| it.load_us.is_none());
    let is_same_lab = old.config().lab() == config.lab() && !config.lab().has_program();
    (0..old.choices().len()).all(|index| old.is_by_hand(index))
        && is_quiet
        && is_same_lab
        && !old.was_manual()
        && old.steps_before(old.current_branch(), *last) <= MAX_STEPS
}

/// Returns the step before the first move. If the servers knew a leader at that move, it waits
/// until they know one in the new run.
fn opening(old: &Session, new: &Scenario) -> Step {
    let first = old.choices()[0].0;
    let is_led = |session: &mut Session, at: Moment| {
        session.go(Goal::Moment(at));
        let servers = session.view(0).servers;
        !servers.is_empty() && servers.iter().all(|server| server.leader.is_some())
    };
    let later = (1..=MAX_PROBES).map(|probe| Moment::after(first.time_us + probe * PROBE_US));
    let (was_led, mut new) = (is_led(&mut old.clone(), first), new.open());
    let ready = [first].into_iter().chain(later).find(|at| !was_led || is_led(&mut new, *at));
    let (start, new_result) = (Moment::START, ready.unwrap_or(first));
    Step { old_at: start, old_result: Some(first), new_at: start, new_result }
}
