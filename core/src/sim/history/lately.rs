//! Lately: what happened on the last steps up to the cursor.
//!
//! Whoever draws the cursor's moment asks what has just happened there. A replay would bring it
//! back, but that takes as long as the way to the cursor did. So the run tells of its last steps
//! while it gets there, and they are kept until the cursor goes elsewhere.

use super::{Event, Goal, History, Monitor, Process};

/// About how many steps before its goal the run begins to tell.
const TOLD: u64 = 32;
/// How many steps are kept, at most, while the cursor goes on and on.
const MAX_KEPT: u64 = 512;

/// The events of the last steps up to the cursor.
#[derive(Clone, Debug)]
pub(super) struct Lately<P: Process> {
    /// The branch, and the revision of the history, under which they were told.
    of: (usize, u64),
    /// The steps of which every event is here.
    steps: std::ops::Range<u64>,
    events: Vec<Event<P>>,
    /// The first step that the run has told of since it set out; `None`: it does not tell yet.
    telling: Option<u64>,
}

impl<P: Process> Default for Lately<P> {
    fn default() -> Self {
        Self { of: (0, 0), steps: 0..0, events: Vec::new(), telling: None }
    }
}

impl<P: Process, M: Monitor<P>> History<P, M> {
    /// How long before a goal the run begins to tell, in microseconds: as long as some steps take
    /// on average.
    pub(super) fn near_us(&self) -> u64 {
        let branch = self.branch();
        branch.edge.time_us / branch.edge_steps.max(1) * TOLD
    }

    /// Lets the run tell from here on, if it is near its goal.
    pub(super) fn tell_if_near(&mut self, goal: Goal, near_us: u64) {
        let world = &mut self.run.world;
        let is_near = match goal {
            Goal::Moment(moment) => world.now_us() + near_us >= moment.time_us,
            Goal::Steps(steps) => world.steps() + TOLD >= steps,
        };
        if is_near && self.lately.telling.is_none() {
            self.lately.telling = Some(world.steps() + 1);
            world.narrate(true);
        }
    }

    /// The run sets out anew: it does not tell yet.
    pub(super) fn hush(&mut self) {
        self.run.world.narrate(false);
        self.lately.telling = None;
    }

    /// The run has come to where it stays: keeps what it has told on the way.
    pub(super) fn keep_told(&mut self) {
        let (of, next) = ((self.current, self.revision), self.run.world.steps() + 1);
        let mut told = self.run.world.take_events();
        let first = self.lately.telling.unwrap_or(next);
        self.hush();
        let lately = &mut self.lately;
        if lately.of == of && lately.steps.end == first {
            lately.events.append(&mut told);
            lately.steps.end = next;
        } else {
            (lately.of, lately.steps, lately.events) = (of, first..next, told);
        }
        if lately.steps.end - lately.steps.start > 2 * MAX_KEPT {
            lately.steps.start = lately.steps.end - MAX_KEPT;
            let start = lately.steps.start;
            lately.events.drain(..lately.events.partition_point(|event| event.id.step() < start));
        }
    }

    /// The events of some steps, if they were told of on the way to the cursor.
    pub(super) fn told(&self, first: u64, last: u64) -> Option<Vec<Event<P>>> {
        let Lately { of, steps, events, .. } = &self.lately;
        if *of != (self.current, self.revision) || first < steps.start || last >= steps.end {
            return None;
        }
        let place = |step: u64| events.partition_point(|event| event.id.step() < step);
        Some(events[place(first)..place(last + 1)].to_vec())
    }
}
