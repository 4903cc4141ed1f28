//! The history: a tree of all the runs explored so far, in which any moment can be reached.
//!
//! A branch is defined by its list of timed choices; every world state follows from that list. To
//! reach a moment quickly, the history keeps snapshots of the run (*keyframes*) and replays from
//! the nearest one. When there are too many keyframes, every other one is dropped and the spacing
//! doubles. Memory is therefore bounded, and a short run has closely spaced keyframes.
//!
//! The *cursor* is the current position in the tree. A branch's *edge* is the furthest moment
//! simulated on it. A choice made before the edge starts a new branch and leaves the old one
//! intact. A choice made at the edge extends the branch. In both cases, the rest of the script
//! (`history/script.rs`) still applies.
//!
//! Some data is needed for a whole run at once, so it is recorded as the edge advances: each node's
//! state over time ([`Band`]s), step counts over time ([`Density`]), and the edge itself.

mod lately;
mod moves;
mod scouting;
mod script;

use std::rc::Rc;

use lately::Lately;
use scouting::Scout;
pub use script::Record;

use super::choice::Choice;
use super::density::Density;
use super::event::Event;
use super::monitor::Monitor;
use super::process::{NodeId, Process};
use super::run::{Goal, Run, TimedChoice};
use super::time::Moment;

/// The maximum number of keyframes per branch.
const MAX_KEYFRAMES: usize = 256;
/// The maximum total number of pending messages in a branch's keyframes. A run with many messages
/// in flight keeps fewer keyframes.
const MAX_KEPT_MESSAGES: usize = 100_000;
/// The maximum memory that keyframes keep alive by their [load](super::monitor::Load), in bytes.
const MAX_KEPT_BYTES: usize = 128 << 20;

/// The initial distance between keyframes, in steps.
const FIRST_SPACING: u64 = 256;

/// An interval in which one aspect of a node, as the monitor reports it, keeps the same state. It
/// lasts until the next band of that aspect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Band {
    /// The start time, in microseconds.
    pub from_us: u64,
    /// The step after which the band starts.
    pub step: u64,
    /// The state.
    pub state: u8,
}

/// One branch of the history: a list of choices and the data recorded by simulating it.
#[derive(Clone, Debug)]
pub struct Branch<P: Process, M> {
    /// The parent branch and the moment of the fork; `None` for the root.
    pub parent: Option<(usize, Moment)>,
    /// Every choice from the beginning of the run on, in order.
    pub choices: Vec<TimedChoice<P::Operation>>,
    /// The number of leading choices shared with the parent.
    pub shared: usize,
    /// For each choice, whether the user made it. The others belong to the script.
    by_hand: Vec<bool>,
    /// The moments of the user's choices that continue a move, in ascending order.
    joined: Vec<Moment>,
    keyframes: Vec<Rc<Run<P, M>>>,
    spacing: u64,
    edge: Moment,
    edge_steps: u64,
    /// The bands, indexed by node and then by aspect.
    bands: Vec<Vec<Vec<Band>>>,
    density: Density,
}

/// Returns the first band of each aspect of a node.
fn first_of(aspects: &[Vec<Band>]) -> Vec<Vec<Band>> {
    aspects.iter().map(|bands| bands[..1].to_vec()).collect()
}

/// The tree of branches, and the run at the cursor.
#[derive(Clone, Debug)]
pub struct History<P: Process, M> {
    branches: Vec<Branch<P, M>>,
    current: usize,
    run: Run<P, M>,
    goal: Option<Goal>,
    /// The events before the first step, which replaying steps cannot regenerate.
    beginning: Vec<Event<P>>,
    /// The events of the last steps up to the cursor.
    lately: Lately<P>,
    /// The number of changes made to the history.
    revision: u64,
    /// The run that simulates ahead on another branch, if one was requested.
    scout: Option<Scout<P, M>>,
}

impl<P: Process, M: Monitor<P>> History<P, M> {
    /// Creates a history with one branch and the cursor at its start. If the run's world records
    /// events, its initial events are available from [`Self::events`]. Later events are regenerated
    /// in either case.
    #[must_use]
    pub fn new(mut run: Run<P, M>, mut choices: Vec<TimedChoice<P::Operation>>) -> Self {
        keep_ascending(&mut choices);
        let beginning = run.world.take_events();
        run.world.narrate(false);
        let bands = |node| {
            let state = |aspect| M::band(node, aspect);
            let first = |aspect| vec![Band { from_us: 0, step: 0, state: state(aspect) }];
            (0..M::aspects(node)).map(first).collect()
        };
        let branch = Branch {
            parent: None,
            by_hand: vec![false; choices.len()],
            joined: Vec::new(),
            choices,
            shared: 0,
            keyframes: vec![Rc::new(run.clone())],
            spacing: FIRST_SPACING,
            edge: Moment::START,
            edge_steps: 0,
            bands: run.world.nodes().iter().map(bands).collect(),
            density: Density::new(run.world.nodes().len()),
        };
        let (branches, goal, scout) = (vec![branch], None, None);
        let lately = Lately::default();
        Self { branches, current: 0, run, goal, beginning, lately, revision: 0, scout }
    }

    /// Returns the run at the cursor.
    #[must_use]
    pub const fn run(&self) -> &Run<P, M> {
        &self.run
    }

    /// Returns the latest state of `branch` that is available without a replay: its last keyframe,
    /// or the run at the cursor if that is further along the same branch.
    ///
    /// # Panics
    /// If there is no such branch.
    #[must_use]
    pub fn furthest(&self, branch: usize) -> &Run<P, M> {
        let kept = self.branches[branch].keyframes.last().expect("a branch keeps its beginning");
        let is_further = branch == self.current && self.run.world.steps() >= kept.world.steps();
        if is_further { &self.run } else { kept }
    }

    /// Returns all branches, oldest first.
    #[must_use]
    pub fn branches(&self) -> &[Branch<P, M>] {
        &self.branches
    }

    /// Returns the index of the cursor's branch.
    #[must_use]
    pub const fn current(&self) -> usize {
        self.current
    }

    /// Returns a counter that increases when a choice is made or a branch is added or removed. Data
    /// read from the history at another revision may be stale.
    #[must_use]
    pub const fn revision(&self) -> u64 {
        self.revision
    }

    /// Increments the revision for a change made outside the history.
    pub const fn revise(&mut self) {
        self.revision += 1;
    }

    /// Returns the events before the first step.
    pub(super) fn beginning(&self) -> &[Event<P>] {
        &self.beginning
    }

    fn branch(&self) -> &Branch<P, M> {
        &self.branches[self.current]
    }

    /// Returns the furthest moment simulated on the current branch.
    #[must_use]
    pub fn edge(&self) -> Moment {
        self.branch().edge.max(self.run.world.moment())
    }

    /// Returns the bands of a node's aspect on the current branch, up to its edge.
    #[must_use]
    pub fn bands(&self, node: NodeId, aspect: u8) -> &[Band] {
        self.branch().bands(node, aspect)
    }

    /// Returns the time of the next step, in microseconds.
    pub fn next_time_us(&mut self) -> Option<u64> {
        self.run.next_time_us(&self.branches[self.current].choices)
    }

    /// Starts moving the cursor to `goal` on the current branch, forwards or backwards.
    /// [`Self::work`] takes the steps.
    pub fn seek(&mut self, goal: Goal) {
        let lies_behind = |run: &Run<P, M>| match goal {
            Goal::Moment(goal) => run.world.moment() <= goal,
            Goal::Steps(steps) => run.world.steps() <= steps,
        };
        let nearest = self.branch().nearest(lies_behind);
        let current_serves =
            lies_behind(&self.run) && nearest.world.steps() <= self.run.world.steps();
        if !current_serves {
            self.run = Run::clone(nearest);
        }
        self.hush();
        self.goal = Some(goal);
    }

    /// Advances towards the pending goal by at most `most` steps. Returns `true` once it is
    /// reached.
    pub fn work(&mut self, most: u64) -> bool {
        let Some(goal) = self.goal else { return true };
        let near_us = self.near_us();
        for _ in 0..most {
            self.tell_if_near(goal, near_us);
            if !self.step_towards(goal) {
                self.run.settle(goal);
                self.extend_edge();
                self.goal = None;
                self.keep_told();
                return true;
            }
        }
        false
    }

    /// Cancels the pending seek and leaves the cursor where it is.
    pub fn halt(&mut self) {
        self.goal = None;
        self.extend_edge();
        self.keep_told();
    }

    /// Tells whether a seek is in progress.
    #[must_use]
    pub const fn is_travelling(&self) -> bool {
        self.goal.is_some()
    }

    /// Returns the events of steps `first` to `last` of the current branch, without moving the
    /// cursor. The events of the last steps before the cursor are cached; others are regenerated by
    /// replaying from a keyframe.
    #[must_use]
    pub fn events(&self, first: u64, last: u64) -> Vec<Event<P>> {
        if let Some(events) = self.told(first, last) {
            return events;
        }
        let mut reader = self.reader(self.current, first);
        self.read(&mut reader, last, u64::MAX)
    }

    /// Moves the cursor to `goal` in a single call, however many steps that takes.
    pub fn go(&mut self, goal: Goal) {
        self.seek(goal);
        while !self.work(u64::MAX) {}
    }

    fn step_towards(&mut self, goal: Goal) -> bool {
        self.branches[self.current].step(&mut self.run, goal)
    }

    fn extend_edge(&mut self) {
        let moment = self.run.world.moment();
        let branch = &mut self.branches[self.current];
        branch.edge = branch.edge.max(moment);
    }

    /// Applies a user's choice at the cursor.
    ///
    /// Forks a new branch first if the choice would alter an existing future. That is the case if
    /// the cursor is before the edge, if another branch shares this moment, if the user's later
    /// choices lie ahead (even if not yet simulated since the run was opened), or if the choice
    /// overrules a scripted choice that the branch did not inherit from its parent.
    ///
    /// The rest of the script still applies, except for the choices that this one overrules. The
    /// user's later choices are not copied to the new branch. In the manual mode, a choice
    /// overrules the whole script.
    ///
    /// # Panics
    /// If a seek is in progress.
    pub fn act(&mut self, choice: Choice<P::Operation>) {
        self.make_way(std::slice::from_ref(&choice));
        let (applied, is_manual) = (self.run.applied(), self.run.world.is_manual());
        self.branches[self.current].leave_out(applied, &choice, is_manual);
        self.apply(choice);
    }

    /// Forks a branch at the cursor if one of `choices` would alter an existing future.
    pub fn make_way(&mut self, choices: &[Choice<P::Operation>]) {
        assert!(self.goal.is_none(), "a choice is made where the cursor is");
        let (moment, is_manual) = (self.run.world.moment(), self.run.world.is_manual());
        let (applied, line) = (self.run.applied(), self.branch());
        let is_known = moment < line.edge || line.has_deeds_ahead(applied);
        let is_own = |place| !self.is_taken_over(self.current, place);
        let is_changed =
            choices.iter().any(|it| line.overruled(applied, it, is_manual).any(is_own));
        if self.is_shared(moment) || is_known || is_changed {
            let branch = line.fork(self.current, &self.run);
            self.branches.push(branch);
            self.current = self.branches.len() - 1;
        }
        self.revision += 1;
    }

    /// Inserts a user's choice at the cursor, and takes its step.
    fn apply(&mut self, choice: Choice<P::Operation>) {
        let timed = (self.run.world.moment(), choice);
        self.branches[self.current].insert(self.run.applied(), timed);
        self.go(Goal::Steps(self.run.world.steps() + 1));
    }

    /// Tells whether another branch shares the moment `at`: the parent, if the current branch forks
    /// after `at`, or a child that forks after `at`. Neither needs to have been simulated.
    fn is_shared(&self, at: Moment) -> bool {
        let with_parent = self.branch().parent.is_some_and(|(_, grown)| at < grown);
        let mut parents = self.branches.iter().filter_map(|branch| branch.parent);
        with_parent || parents.any(|(parent, grown)| parent == self.current && at < grown)
    }

    /// Adds a branch that forks from `parent` at `moment`, without moving the cursor. It has the
    /// parent's earlier choices, followed by `choices` as its script. Used to rebuild the scenario
    /// of a share link.
    ///
    /// # Panics
    /// If there is no such parent.
    pub fn grow(&mut self, parent: usize, moment: Moment, choices: Vec<TimedChoice<P::Operation>>) {
        self.revision += 1;
        let shared = self.branches[parent].choices_before(moment);
        let mut branch = Branch {
            parent: Some((parent, moment)),
            choices: self.branches[parent].choices[..shared].to_vec(),
            shared,
            by_hand: self.branches[parent].by_hand[..shared].to_vec(),
            joined: self.branches[parent].joined.clone(),
            keyframes: self.branches[0].keyframes[..1].to_vec(),
            spacing: FIRST_SPACING,
            edge: Moment::START,
            edge_steps: 0,
            bands: self.branches[0].bands.iter().map(|node| first_of(node)).collect(),
            density: Density::new(self.run.world.nodes().len()),
        };
        branch.joined.retain(|at| *at < moment);
        branch.choices.extend(choices);
        branch.by_hand.resize(branch.choices.len(), false);
        keep_ascending(&mut branch.choices);
        self.branches.push(branch);
    }

    /// Removes the branch `gone`, but not its descendants.
    ///
    /// Its children keep all their choices and are attached to its parent, forking no later than
    /// the removed branch did. If the root is removed, its oldest child becomes the root. The
    /// remaining branches keep their order. A cursor on the removed branch seeks the same moment on
    /// the branch that replaces it.
    ///
    /// # Panics
    /// If there is no such branch, or it is the only one.
    pub fn remove(&mut self, gone: usize) {
        assert!(self.branches.len() > 1, "a history keeps one branch");
        self.revision += 1;
        // A parent is older than its children, so branch 1 is a child of the root.
        let (heir, source) = match self.branches[gone].parent {
            Some((parent, _)) => (parent, gone),
            None => (1, 1),
        };
        // A child that forked after `latest` already differs from the heir by then, so its fork
        // moment and shared prefix are capped.
        let Branch { parent: origin, shared: most, .. } = &self.branches[source];
        let (most, (_, latest)) = (*most, origin.expect("all but the first have a parent"));
        for branch in &mut self.branches {
            if let Some((parent, grown)) = &mut branch.parent
                && *parent == gone
            {
                (*parent, *grown) = (heir, latest.min(*grown));
                branch.shared = branch.shared.min(most);
            }
        }
        if gone == 0 {
            (self.branches[heir].parent, self.branches[heir].shared) = (None, 0);
        }
        self.branches.remove(gone);
        let renumbered = |branch: usize| branch - usize::from(branch > gone);
        for (parent, _) in self.branches.iter_mut().filter_map(|branch| branch.parent.as_mut()) {
            *parent = renumbered(*parent);
        }
        if self.current == gone {
            self.switch(renumbered(heir));
        } else {
            self.current = renumbered(self.current);
        }
    }

    /// Switches to `branch` and starts seeking the cursor's moment there, or the pending goal if a
    /// seek is in progress.
    ///
    /// # Panics
    /// If there is no such branch.
    pub fn switch(&mut self, branch: usize) {
        let goal = self.goal.unwrap_or(Goal::Moment(self.run.world.moment()));
        self.current = branch;
        self.run = Run::clone(&self.branch().keyframes[0]);
        self.seek(goal);
    }
}

/// Makes the moments of `choices` strictly increasing. A choice that is not later than its
/// predecessor moves to just after the predecessor's step.
pub fn keep_ascending<O>(choices: &mut [TimedChoice<O>]) {
    for place in 1..choices.len() {
        let before = choices[place - 1].0;
        let (moment, _) = &mut choices[place];
        if *moment <= before {
            *moment = Moment { taken: before.taken.saturating_add(1), ..before };
        }
    }
}

impl<P: Process, M: Monitor<P>> Branch<P, M> {
    /// Returns the furthest moment simulated.
    #[must_use]
    pub const fn edge(&self) -> Moment {
        self.edge
    }

    /// Returns the number of steps up to the edge.
    #[must_use]
    pub const fn edge_steps(&self) -> u64 {
        self.edge_steps
    }

    /// Returns the bands of a node's aspect, up to the edge. Falls back to the node's first aspect
    /// if `aspect` does not exist.
    #[must_use]
    pub fn bands(&self, node: NodeId, aspect: u8) -> &[Band] {
        let aspects = &self.bands[node.index()];
        aspects.get(usize::from(aspect)).unwrap_or(&aspects[0])
    }

    /// Returns the step counts over time, up to the edge.
    #[must_use]
    pub const fn density(&self) -> &Density {
        &self.density
    }

    /// Returns the number of keyframes.
    #[must_use]
    pub fn keyframe_count(&self) -> usize {
        self.keyframes.len()
    }

    /// Returns the last keyframe for which `lies_behind` holds. It is assumed to hold for the
    /// first.
    pub(super) fn nearest(&self, lies_behind: impl Fn(&Run<P, M>) -> bool) -> &Run<P, M> {
        let place = self.keyframes.partition_point(|frame| lies_behind(frame));
        &self.keyframes[place.saturating_sub(1)]
    }

    /// Returns the keyframe that is in the same state as `run`, if there is one.
    pub(super) fn keyframe_like(&self, run: &Run<P, M>) -> Option<&Run<P, M>> {
        let steps = run.world.steps();
        let place = usize::try_from(steps / self.spacing).ok()?;
        let frame = self.keyframes.get(place).filter(|frame| frame.world.steps() == steps)?;
        (frame.world.digest() == run.world.digest()).then_some(frame)
    }

    /// Advances `run` by one step along this branch, and records the step if it is past the edge.
    /// Returns `false` if there is no step before `goal`.
    #[inline(never)]
    fn step(&mut self, run: &mut Run<P, M>, goal: Goal) -> bool {
        let Some(stepped) = run.step(&self.choices, goal) else { return false };
        let steps = run.world.steps();
        if steps > self.edge_steps {
            self.edge_steps = steps;
            self.edge = run.world.moment();
            self.density.note(run.world.now_us(), steps, stepped.node);
            match stepped.node {
                Some(node) if stepped.meddled => self.observe(run, node.index(), u64::MAX),
                Some(node) => {
                    let changed = M::changed(run.world.node(node));
                    self.observe(run, node.index(), changed);
                }
                None => (0..self.bands.len()).for_each(|node| self.observe(run, node, u64::MAX)),
            }
            if steps.is_multiple_of(self.spacing) {
                self.keep(run);
            }
        }
        true
    }

    /// Updates the bands of those aspects of `node` that are in the bit set `changed`.
    fn observe(&mut self, run: &Run<P, M>, node: usize, mut changed: u64) {
        let (from_us, step) = (run.world.now_us(), run.world.steps());
        let aspects = &mut self.bands[node];
        while changed != 0 {
            let aspect = changed.trailing_zeros();
            changed &= changed - 1;
            let Some(bands) = aspects.get_mut(aspect as usize) else { return };
            #[expect(clippy::cast_possible_truncation, reason = "it is the place of a bit")]
            let state = M::band(&run.world.nodes()[node], aspect as u8);
            if bands.last().is_none_or(|band| band.state != state) {
                bands.push(Band { from_us, step, state });
            }
        }
    }

    fn keep(&mut self, run: &Run<P, M>) {
        let mut frame = run.clone();
        frame.world.narrate(false);
        self.keyframes.push(Rc::new(frame));
        while self.keyframes.len() > 1 && self.keeps_too_much() {
            self.spacing *= 2;
            let spacing = self.spacing;
            self.keyframes.retain(|frame| frame.world.steps().is_multiple_of(spacing));
        }
        assert!(self.keyframes.is_sorted_by_key(|frame| frame.world.steps()));
    }

    fn keeps_too_much(&self) -> bool {
        let messages = self.keyframes.iter().map(|frame| frame.world.under_way());
        let load = self.keyframes.last().map(|frame| frame.load()).unwrap_or_default();
        self.keyframes.len() > MAX_KEYFRAMES
            || messages.sum::<usize>() > MAX_KEPT_MESSAGES
            || load.shared_bytes + self.keyframes.len() * load.own_bytes > MAX_KEPT_BYTES
    }

    /// Returns the number of choices before `moment`.
    fn choices_before(&self, moment: Moment) -> usize {
        self.choices.partition_point(|(at, _)| *at < moment)
    }

    /// Returns a child branch that shares everything up to `run`'s position and continues with the
    /// script. `own` is this branch's index.
    fn fork(&self, own: usize, run: &Run<P, M>) -> Self {
        let steps = run.world.steps();
        let mut branch = self.clone();
        branch.parent = Some((own, run.world.moment()));
        branch.drop_deeds_ahead(run.applied());
        branch.joined.retain(|at| *at < run.world.moment());
        branch.shared = run.applied();
        branch.keyframes.retain(|frame| frame.world.steps() <= steps);
        let aspects = branch.bands.iter_mut().flatten();
        aspects.for_each(|bands| bands.retain(|band| band.step <= steps));
        branch.density.truncate(run.world.now_us(), steps);
        branch.edge = run.world.moment();
        branch.edge_steps = steps;
        branch
    }
}
