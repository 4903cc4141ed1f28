//! Finding where two branches first diverge.
//!
//! Two branches are the same run up to the first choice that they do not share. From there, both
//! are replayed side by side and compared step by step. Digests cannot be used: they are
//! cumulative, so they differ forever after an unshared choice, even if it had no effect. Instead,
//! the comparison uses each event's time, node and content. It ignores event IDs, which contain
//! step numbers. It also skips the choices themselves, which are known to differ: the goal is to
//! find their first effect.
//!
//! Like a [reader](super::reader), a comparison runs incrementally and does not move the cursor.

use super::event::{Event, EventKind};
use super::history::History;
use super::monitor::Monitor;
use super::process::Process;
use super::run::{Goal, Run};
use super::time::Moment;

/// The number of steps reported on each side after the first difference, so that the caller can
/// look up what happened to a message.
const STEPS_AHEAD: usize = 120;

/// A comparison of two branches in progress.
#[derive(Clone, Debug)]
pub struct Comparison<P: Process, M> {
    /// One run per branch. Before the fork, only the first advances; it stands for both.
    runs: [Run<P, M>; 2],
    /// The first moment at which the branches may differ.
    fork: Moment,
    /// Whether the fork has been reached.
    forked: bool,
    until: Moment,
    sides: [Side<P>; 2],
    /// Each side's next step that is not a choice. `None`: not computed yet. `Some(None)`: no steps
    /// are left.
    heads: [Option<Option<Vec<Event<P>>>>; 2],
    finding: Option<Finding>,
}

/// The results for one of the two branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Side<P: Process> {
    /// The branch.
    pub branch: usize,
    /// The events of the branch's choices since the fork, including their immediate effects.
    pub choices: Vec<Event<P>>,
    /// The events of the first differing step and of the steps after it. Empty if the branch has no
    /// more steps.
    pub events: Vec<Event<P>>,
}

/// The result of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// No difference up to the time limit, apart from the choices.
    Alike,
    /// The first differing step, on whichever side it comes earlier.
    Differ {
        /// The time of the step, in microseconds.
        time_us: u64,
    },
}

impl<P: Process, M: Monitor<P>> Comparison<P, M> {
    /// Returns the results for both branches so far.
    #[must_use]
    pub const fn sides(&self) -> &[Side<P>; 2] {
        &self.sides
    }

    /// Returns the result, or `None` while the comparison is unfinished.
    #[must_use]
    pub const fn finding(&self) -> Option<Finding> {
        self.finding
    }
}

impl<P: Process, M: Monitor<P>> History<P, M> {
    /// Starts a comparison of two branches up to the moment `until`.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn compare(&self, one: usize, other: usize, until: Moment) -> Comparison<P, M> {
        let [a, b] = [one, other].map(|branch| &self.branches()[branch]);
        let common = a.choices.iter().zip(&b.choices).take_while(|(a, b)| a == b).count();
        let parting = [a, b].map(|line| line.choices.get(common).map(|(moment, _)| *moment));
        let fork = parting.into_iter().flatten().min().unwrap_or(until).min(until);
        let nearest = [a, b].map(|line| line.nearest(|run| run.world.moment() <= fork));
        let nearest = nearest.into_iter().max_by_key(|run| run.world.steps()).expect("two");
        let mut run = Run::clone(nearest);
        run.world.narrate(false);
        let side = |branch| Side { branch, choices: Vec::new(), events: Vec::new() };
        Comparison {
            runs: [run.clone(), run],
            fork,
            forked: false,
            until,
            sides: [one, other].map(side),
            heads: [None, None],
            finding: None,
        }
    }

    /// Advances the comparison by at most `most` steps. Returns `true` once it has a result.
    pub fn go_on_comparing(&self, comparison: &mut Comparison<P, M>, most: u64) -> bool {
        for _ in 0..most {
            if comparison.finding.is_some() {
                return true;
            }
            if comparison.forked {
                self.compare_step(comparison);
            } else {
                self.approach_fork(comparison);
            }
        }
        comparison.finding.is_some()
    }

    fn approach_fork(&self, comparison: &mut Comparison<P, M>) {
        let choices = &self.branches()[comparison.sides[0].branch].choices;
        let [run, other] = &mut comparison.runs;
        if run.step(choices, Goal::Moment(comparison.fork)).is_none() {
            comparison.forked = true;
            run.world.narrate(true);
            *other = run.clone();
        }
    }

    /// Advances a side whose next step is unknown or, if both are known, compares them.
    fn compare_step(&self, comparison: &mut Comparison<P, M>) {
        let Comparison { runs, sides, heads, until, .. } = comparison;
        if let Some(unknown) = heads.iter().position(Option::is_none) {
            let (run, side) = (&mut runs[unknown], &mut sides[unknown]);
            match self.next_events(run, side.branch, Goal::Moment(*until)) {
                Some(mut events) if is_choice(&events) => side.choices.append(&mut events),
                events => heads[unknown] = Some(events),
            }
            return;
        }
        let [one, other] = std::mem::take(heads).map(Option::flatten);
        let times = [&one, &other].map(|head| head.as_ref()?.first().map(|event| event.time_us));
        match (&one, &other) {
            (None, None) => comparison.finding = Some(Finding::Alike),
            (Some(one), Some(other)) if tell_the_same(one, other) => {}
            _ => {
                let time_us = times.into_iter().flatten().min().unwrap_or_default();
                comparison.finding = Some(Finding::Differ { time_us });
                for (nth, head) in [one, other].into_iter().enumerate() {
                    self.look_ahead(comparison, nth, head);
                }
            }
        }
    }

    /// Collects the events of side `nth`: `head`, then up to `STEPS_AHEAD` further steps.
    fn look_ahead(
        &self,
        comparison: &mut Comparison<P, M>,
        nth: usize,
        head: Option<Vec<Event<P>>>,
    ) {
        let (run, side) = (&mut comparison.runs[nth], &mut comparison.sides[nth]);
        side.events = head.unwrap_or_default();
        for _ in 0..STEPS_AHEAD {
            match self.next_events(run, side.branch, Goal::Moment(comparison.until)) {
                Some(events) => side.events.extend(events),
                None => break,
            }
        }
    }

    fn next_events(&self, run: &mut Run<P, M>, branch: usize, goal: Goal) -> Option<Vec<Event<P>>> {
        run.step(&self.branches()[branch].choices, goal)?;
        Some(run.world.take_events())
    }
}

/// Tells whether `events` belong to a step that applies a choice.
fn is_choice<P: Process>(events: &[Event<P>]) -> bool {
    matches!(
        events.first().map(|root| &root.what),
        Some(EventKind::Chosen(_) | EventKind::Ignored(..))
    )
}

/// Tells whether two steps have the same events, ignoring event IDs and causes.
fn tell_the_same<P: Process>(one: &[Event<P>], other: &[Event<P>]) -> bool {
    let same = |(one, other): (&Event<P>, &Event<P>)| {
        (one.time_us, one.node, &one.what) == (other.time_us, other.node, &other.what)
    };
    one.len() == other.len() && one.iter().zip(other).all(same)
}
