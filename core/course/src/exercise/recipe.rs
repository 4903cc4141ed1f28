//! A solution as one student tells it to another: "step eight times, then crash the coordinator".
//!
//! Every student's cursor starts at the variant's earliest move, so a recipe undoes the variant's
//! delay, which stops a literal copy. It names the same nodes and values as the solution.

use lockstep_framework::lab::{Choice, TimedChoice};
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;

use super::Assignment;

/// Moves, each with its distance from the move before, or from the earliest time of a move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipe {
    moves: Vec<(Distance, Choice)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Distance {
    steps: u64,
    time_us: u64,
}

/// The unit in which a recipe is followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Count {
    /// "Step eight times."
    Steps,
    /// "Go 140 ms ahead."
    Time,
}

impl Count {
    /// Both units.
    pub const ALL: [Self; 2] = [Self::Time, Self::Steps];
}

impl Recipe {
    /// Describes the moves of the student whose exercise is `own`. Adds the steps that it simulates
    /// to `steps`.
    #[must_use]
    pub fn new(own: &Assignment, moves: &[TimedChoice], steps: &mut u64) -> Self {
        let mut moves = moves.to_vec();
        moves.sort_by_key(|(at, _)| *at);
        let mut session = own.open(&moves);
        let mut cursor = own.cursor_after(&[]);
        let describe = |(at, choice): TimedChoice| {
            session.go(Goal::Moment(cursor));
            let before = session.steps();
            session.go(Goal::Moment(at.max(cursor)));
            let time_us = at.time_us.saturating_sub(cursor.time_us);
            cursor = Moment::after(at.time_us);
            (Distance { steps: session.steps() - before, time_us }, choice)
        };
        let moves = moves.into_iter().map(describe).collect();
        *steps += session.steps();
        Self { moves }
    }

    /// Returns the moves that following the recipe gives in the exercise `own`. Adds the steps that
    /// it simulates to `steps`.
    #[must_use]
    pub fn follow(&self, own: &Assignment, count: Count, steps: &mut u64) -> Vec<TimedChoice> {
        let (mut moves, mut cursor) = (Vec::new(), own.cursor_after(&[]));
        for (distance, choice) in &self.moves {
            let at = match count {
                Count::Steps => {
                    let mut session = own.open(&moves);
                    session.go(Goal::Moment(cursor));
                    session.go(Goal::Steps(session.steps() + distance.steps));
                    *steps += session.steps();
                    session.moment()
                }
                Count::Time if distance.time_us > 0 => {
                    Moment::after(cursor.time_us + distance.time_us)
                }
                Count::Time => cursor,
            };
            moves.push((at, choice.clone()));
            cursor = Moment::after(at.time_us);
        }
        moves
    }
}
