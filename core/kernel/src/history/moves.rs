//! Moves: the choices of one gesture of the user, which are made and taken back together.
//!
//! In the [manual mode](crate::manual), a move also decides how time passes. It starts at
//! least a microsecond after the one before, so that clients' operations stay ordered. Each of its
//! choices waits until its message or timer is due. It ends when nothing goes on by itself.

use std::ops::Range;

use super::{
    Branch, Choice, Goal, History, Moment, Monitor, Process, Run, TimedChoice, keep_ascending,
};
use crate::time::{LONGEST_RUN_US, SECOND_US};

/// The most steps that follow a choice by themselves. A handshake can fail and repeat for ever.
const MAX_FOLLOWING_STEPS: u64 = 500;
/// The longest time for which steps follow a move by themselves.
const MAX_FOLLOWING_US: u64 = 60 * SECOND_US;

/// Tells whether two choices are the same and at the same time. A move can push a scripted choice
/// back within its microsecond.
fn is_alike<O: PartialEq>((at, choice): &TimedChoice<O>, other: &TimedChoice<O>) -> bool {
    at.time_us == other.0.time_us && *choice == other.1
}

impl<P: Process, M: Monitor<P>> Branch<P, M> {
    /// Lists the user's moves, each as a range of [`Self::choices`].
    #[must_use]
    pub fn moves(&self) -> Vec<Range<usize>> {
        let mut moves: Vec<Range<usize>> = Vec::new();
        for index in (0..self.choices.len()).filter(|index| self.by_hand[*index]) {
            let is_joined = self.joined.binary_search(&self.choices[index].0).is_ok();
            match moves.last_mut() {
                Some(last) if is_joined && last.end == index => last.end += 1,
                _ => moves.push(index..index + 1),
            }
        }
        moves
    }

    /// Lists the moments of the branch's own choices that continue a move.
    pub fn joined(&self) -> impl Iterator<Item = Moment> {
        let later = self.moves().into_iter().flat_map(|range| range.skip(1));
        later.filter(|index| *index >= self.shared).map(|index| self.choices[index].0)
    }

    /// Returns the index of the first of the user's choices that overrules the `scripted` one.
    fn overruling(&self, scripted: &TimedChoice<P::Operation>) -> Option<usize> {
        let mut is_manual = false;
        let mut before = self.choices.iter().take_while(|(at, _)| at.time_us <= scripted.0.time_us);
        let mut by_hand = self.by_hand.iter();
        before.position(|(_, choice)| {
            let overrules = is_manual || choice.overrules(&scripted.1);
            if let Choice::Manual(is_on) = choice {
                is_manual = *is_on;
            }
            by_hand.next() == Some(&true) && overrules
        })
    }
}

impl<P: Process, M: Monitor<P>> History<P, M> {
    /// Marks the user's choice at `moment` of `branch` as part of the move before it.
    ///
    /// # Panics
    /// If there is no such branch.
    pub fn join(&mut self, branch: usize, moment: Moment) {
        let joined = &mut self.branches[branch].joined;
        if let Err(index) = joined.binary_search(&moment) {
            joined.insert(index, moment);
        }
    }

    /// Makes a choice of a move, after [`Self::make_way`]. `joins` is false for its first choice.
    pub fn play(&mut self, choice: Choice<P::Operation>, joins: bool) {
        let (applied, world) = (self.run.applied(), &self.run.world);
        let (is_manual, now_us) = (world.is_manual(), world.now_us());
        let time_us = world.earliest_us(&choice).max(now_us + u64::from(!joins));
        self.branches[self.current].leave_out(applied, &choice, is_manual);
        if is_manual && time_us > now_us {
            self.go(Goal::Moment(Moment::before(time_us.min(LONGEST_RUN_US))));
        }
        if joins {
            self.join(self.current, self.run.world.moment());
        }
        self.apply(choice);
        self.follow_by_itself(0);
    }

    /// Ends a move. In the manual mode, takes the steps that follow by themselves.
    pub fn finish_move(&mut self) {
        self.follow_by_itself(MAX_FOLLOWING_US);
    }

    fn follow_by_itself(&mut self, within_us: u64) {
        let until_us = self.run.world.now_us() + within_us;
        for _ in 0..MAX_FOLLOWING_STEPS {
            let next_us = self.next_time_us().filter(|_| self.run.world.is_manual());
            if next_us.is_none_or(|next_us| next_us > until_us) {
                return;
            }
            self.go(Goal::Steps(self.run.world.steps() + 1));
        }
    }

    /// Tells whether the current branch exists only for its last move, so that [`Self::undo`]
    /// removes the branch.
    #[must_use]
    pub fn undo_removes_branch(&self) -> bool {
        let line = self.branch();
        let Some(((parent, _), last)) = line.parent.zip(line.moves().pop()) else { return false };
        last.start == line.shared
            && !self.has_child_with(last.start)
            && self.is_as_parent(parent, last.end)
    }

    /// Takes back the last move of the current branch, and returns to the moment before it. The
    /// scripted choices that it overruled apply again. If another branch shares the move, the
    /// cursor goes on in a new branch. Returns the move's choices.
    pub fn undo(&mut self) -> Option<Vec<Choice<P::Operation>>> {
        let (last, removes) = (self.branch().moves().pop()?, self.undo_removes_branch());
        let made = self.branch().choices[last.clone()].to_vec();
        let mut cut = self.cut_at(made[0].0);
        let Branch { parent, shared, .. } = *self.branch();
        let has_own = parent.is_some_and(|(parent, _)| !self.is_as_parent(parent, shared));
        if removes {
            self.remove(self.current);
            while !self.work(u64::MAX) {}
        } else if self.has_child_with(last.start) || last.start < shared && has_own {
            self.branches.push(cut);
            self.current = self.branches.len() - 1;
        } else {
            let now = self.run.world.moment();
            cut.parent = parent.map(|(parent, grown)| (parent, grown.min(now)));
            cut.shared = shared.min(last.start);
            self.branches[self.current] = cut;
        }
        self.revision += 1;
        Some(made.into_iter().map(|(_, choice)| choice).collect())
    }

    /// Forks a branch at `moment` that has none of the user's later moves, and moves the cursor
    /// there.
    pub fn fork_without_moves(&mut self, moment: Moment) {
        let cut = self.cut_at(moment);
        self.branches.push(cut);
        self.current = self.branches.len() - 1;
        self.revision += 1;
    }

    /// Tells whether a child of the current branch shares the choice with this index.
    fn has_child_with(&self, index: usize) -> bool {
        let is_child = |it: &&Branch<P, M>| it.parent.is_some_and(|(of, _)| of == self.current);
        self.branches.iter().filter(is_child).any(|child| child.shared > index)
    }

    /// Tells whether `parent` has all choices of the current branch from index `first` on.
    fn is_as_parent(&self, parent: usize, first: usize) -> bool {
        let theirs = &self.branches[parent].choices;
        let mut own = self.branch().choices[first..].iter();
        own.all(|timed| theirs.iter().any(|other| is_alike(timed, other)))
    }

    /// Moves the cursor to `moment`, and returns a child branch as it would be if the user had
    /// made no move from there on.
    fn cut_at(&mut self, moment: Moment) -> Branch<P, M> {
        self.go(Goal::Moment(moment));
        if self.run.world.is_manual() {
            // The time since the last step has passed for the move.
            let steps = self.run.world.steps();
            self.run = Run::clone(self.branch().nearest(|run| run.world.steps() <= steps));
            self.go(Goal::Steps(steps));
        }
        let (first, own) = (self.run.applied(), self.branch());
        let mut cut = own.fork(self.current, &self.run);
        // A move that overrules a branch's own script forks, so an ancestor still has that script.
        let mut line = own;
        while let Some((parent, _)) = line.parent {
            for timed in self.branches[parent].script_from(line.shared.min(first)) {
                let is_missing = !cut.choices.iter().any(|other| is_alike(timed, other));
                if is_missing && own.overruling(timed).is_some_and(|index| index >= first) {
                    let index = cut.choices.partition_point(|(at, _)| *at <= timed.0).max(first);
                    cut.choices.insert(index, timed.clone());
                    cut.by_hand.push(false);
                }
            }
            if line.shared <= first {
                break;
            }
            line = &self.branches[parent];
        }
        keep_ascending(&mut cut.choices);
        cut
    }
}
