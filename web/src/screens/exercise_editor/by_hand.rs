//! A draft that is played by hand.
//!
//! Its choices are, in this order: the set-up, which switches the manual mode on; the taps of the
//! solution; and, if the run is to go on by itself, the end of that mode. Students go on where the
//! set-up ends, so no part of the set-up may follow a tap of the solution.

use std::ops::Range;

use lockstep_core::exercise::taps;
use lockstep_core::lab::{Choice, Session, TimedChoice};
use lockstep_core::scenario::exercise::{MAX_EXERCISE_US, MoveKind};
use lockstep_core::sim::time::{Moment, SECOND_US};

use super::Draft;

/// The least time that students have for their taps, in microseconds. A tap waits for its timer.
const MIN_TAPPING_US: u64 = 30 * SECOND_US;
/// The time for which a run goes on by itself, in microseconds.
pub(super) const GOING_ON_US: u64 = 5 * SECOND_US;

impl Draft {
    /// Tells whether the run ends by switching the manual mode off.
    pub(super) fn goes_on(&self) -> bool {
        matches!(self.solved.choices[..], [_, .., (_, Choice::Manual(false))])
    }

    /// Returns the choices without that ending.
    fn played(&self) -> &[TimedChoice] {
        &self.solved.choices[..self.solved.choices.len() - usize::from(self.goes_on())]
    }

    /// Returns the index of the choice that starts the manual mode, if the draft is played by hand.
    fn switch(&self) -> Option<usize> {
        let index = self.played().iter().rposition(|it| matches!(it.1, Choice::Manual(_)))?;
        (self.played()[index].1 == Choice::Manual(true)).then_some(index)
    }

    /// Tells whether the draft is played by hand.
    pub(crate) fn is_by_hand(&self) -> bool {
        self.switch().is_some()
    }

    /// Tells whether a student could make the choice with this index.
    pub(super) fn can_be_move(&self, index: usize) -> bool {
        let choice = &self.solved.choices[index].1;
        let is_tap = self.switch().is_some_and(|switch| switch < index);
        let can_be_allowed = |kind| MoveKind::all(&self.solved.config).contains(&kind);
        self.kind(choice).is_some_and(can_be_allowed) || is_tap && taps::is_always_allowed(choice)
    }

    /// Returns the index of the earliest choice from which on students could make every one.
    pub(super) fn earliest_move(&self) -> usize {
        let last = |is_last: &dyn Fn(usize) -> bool| {
            (0..self.played().len()).rfind(|index| is_last(*index)).map_or(0, |index| index + 1)
        };
        match self.is_by_hand() {
            true => last(&|index| !self.can_be_move(index)),
            false => last(&|index| matches!(self.played()[index].1, Choice::Manual(_))),
        }
    }

    /// Groups the choices into the rows of the editor: a tap, or else one choice.
    pub(super) fn group(&self) -> Vec<Range<usize>> {
        let single = |index: usize| index..index + 1;
        let Some(switch) = self.switch() else {
            return (0..self.solved.choices.len()).map(single).collect();
        };
        let mut rows: Vec<_> = (0..=switch).map(single).collect();
        let tapped: Vec<usize> = (switch + 1..self.played().len()).collect();
        for part in tapped.chunk_by(|one, other| self.is_move(*one) == self.is_move(*other)) {
            match taps::group(&self.solved, part) {
                Ok(taps) => rows.extend(taps.iter().map(|it| part[it.start]..part[it.end - 1] + 1)),
                Err(_) => rows.extend(part.iter().copied().map(single)),
            }
        }
        rows
    }

    /// Makes the choices before `first` the set-up, and the others the solution.
    pub(super) fn split_at(&mut self, first: usize) {
        let first = first.max(self.earliest_move());
        self.follow_set_up();
        let marked = self.solved.choices.iter().cloned().zip((0..).map(|index| index >= first));
        self.set_choices(marked.collect());
    }

    /// Opens the run after its first `count` choices, where the next tap is made.
    fn resume(&self, count: usize) -> Session {
        let kept = &self.played()[..count];
        taps::resume(&self.solved, kept.to_vec(), kept.last().map_or(0, |(at, _)| at.time_us))
    }

    /// Returns the moment after the last tap.
    pub(super) fn after_taps(&self) -> Moment {
        self.resume(self.played().len()).moment()
    }

    /// Returns the number of choices that are set-up before the first tap of the solution.
    fn set_up_length(&self) -> usize {
        self.solved.by_hand.first().copied().unwrap_or(self.played().len())
    }

    /// Replaces the choices by these, of which the first `set_up` are no moves. Leaves students
    /// twice the time that the author has taken.
    fn set_played(&mut self, mut choices: Vec<TimedChoice>, set_up: usize, goes_on: bool) {
        let taken_us = choices.last().map_or(0, |(at, _)| at.time_us);
        let end_us = (2 * taken_us).next_multiple_of(SECOND_US);
        let end_us = end_us.clamp(MIN_TAPPING_US, MAX_EXERCISE_US - GOING_ON_US).max(taken_us);
        choices.extend(goes_on.then_some((Moment::before(end_us), Choice::Manual(false))));
        self.solved.until_us = MAX_EXERCISE_US.min(end_us + u64::from(goes_on) * GOING_ON_US);
        self.solved.choices = choices;
        self.split_at(set_up);
    }

    /// Lets the run go on by itself after the last tap, or stand still.
    pub(super) fn set_going_on(&mut self, goes_on: bool) {
        self.set_played(self.played().to_vec(), self.set_up_length(), goes_on);
    }

    /// Tells whether a move at this moment is a tap.
    pub(super) fn takes_tap(&self, at: Moment) -> bool {
        self.switch().is_some_and(|switch| self.played()[switch].0 < at)
    }

    /// Adds a tap in place of those from `at` on, and returns the moment after it.
    pub(super) fn tap(&mut self, at: Moment, choices: &[Choice]) -> Moment {
        let count = self.played().partition_point(|(other, _)| *other < at);
        let mut session = self.resume(count);
        session.make_move(choices);
        let set_up = self.set_up_length().min(count);
        self.set_played(session.choices().to_vec(), set_up, self.goes_on());
        session.moment()
    }

    /// Removes a row. Later taps are made again, if their messages still exist.
    pub(super) fn remove(&mut self, row: &Range<usize>) {
        if self.switch().is_none_or(|switch| row.start <= switch) {
            let mut marked = self.choices();
            // Taps mean nothing without the manual mode.
            let end = if self.switch() == Some(row.start) { marked.len() } else { row.end };
            marked.drain(row.start..end);
            return self.set_choices(marked);
        }
        let mut session = self.resume(row.start);
        let mut set_up = self.set_up_length().min(row.start);
        for later in self.rows.iter().filter(|later| later.start >= row.end) {
            taps::repeat(&mut session, &self.solved.choices[later.clone()]);
            if !self.is_move(later.start) {
                set_up = session.choices().len();
            }
        }
        self.set_played(session.choices().to_vec(), set_up, self.goes_on());
    }

    /// Switches the manual mode at `at`, and returns the moment to show. Switching it on makes all
    /// earlier choices the set-up, and drops the later ones. After a tap, switching it off lets the
    /// run go on by itself.
    pub(super) fn toggle_by_hand(&mut self, at: Moment) -> Moment {
        let Some(switch) = self.switch() else {
            self.solved.choices.retain(|(other, _)| *other < at);
            self.solved.choices.push((at, Choice::Manual(true)));
            self.split_at(usize::MAX);
            return self.after_taps();
        };
        let is_on = self.takes_tap(at) && (!self.goes_on() || self.ending() >= Some(at));
        if is_on && switch + 1 == self.played().len() {
            self.remove(&(switch..switch + 1));
            return at;
        }
        self.set_going_on(is_on);
        if is_on { Moment::after(self.solved.until_us) } else { self.after_taps() }
    }

    /// Returns the moment from which the run goes on by itself.
    fn ending(&self) -> Option<Moment> {
        self.solved.choices.get(self.played().len()).map(|(at, _)| *at)
    }
}
