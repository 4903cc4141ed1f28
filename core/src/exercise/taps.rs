//! Exercises that are played by hand: their script has the manual mode on at the first move.
//!
//! Their moves are counted in taps, because one tap can make many choices. A hand-in could claim
//! any grouping, so the taps are worked out from the choices alone. These count as one:
//!
//! - the delivery of all waiting messages, in the order in which they were sent;
//! - a client's operation, with the timeouts that free the client, its change of server, and the
//!   delivery of its request.

use std::ops::Range;

use super::{Assignment, Breach, merge};
use crate::analysis::goal::MAX_JUDGED_STEPS;
use crate::lab::machine::Ask;
use crate::lab::{Choice, Session, Timed};
use crate::raft::participant::Timer;
use crate::sim::process::TimerKind;
use crate::sim::run::Goal;
use crate::sim::time::Moment;

/// Tells whether every exercise that is played by hand allows this choice.
pub(super) const fn is_always_allowed(choice: &Choice) -> bool {
    matches!(
        choice,
        Choice::Deliver(_)
            | Choice::Fire { .. }
            | Choice::FireTwin { .. }
            | Choice::Operate { operation: Ask::Connect(_), .. }
    )
}

/// Returns the number of choices of the client's operation with which `moves` begin, if they do.
fn operation_length(moves: &[Timed]) -> Option<usize> {
    let client = *moves.first()?.1.nodes().first()?;
    let timeout = Choice::Fire { node: client, timer: Timer::RequestTimeout.number() };
    let mut rest = moves.iter().map(|(_, choice)| choice).peekable();
    let asked = |choice: &Choice| match choice {
        Choice::Operate { node, operation } if *node == client => Some(operation.clone()),
        _ => None,
    };
    while rest.next_if_eq(&&timeout).is_some() {}
    rest.next_if(|choice| matches!(asked(choice), Some(Ask::Connect(_))));
    rest.next_if(|choice| matches!(asked(choice), Some(Ask::Store(_))))?;
    rest.next_if(|choice| matches!(choice, Choice::Deliver(id) if id.from == client));
    Some(moves.len() - rest.len())
}

impl Assignment {
    /// Tells whether the exercise is played by hand.
    #[must_use]
    pub fn is_manual(&self) -> bool {
        self.start.is_manual_from(self.exercise.allow.from_us)
    }

    /// Counts the moves as the exercise's limit does: in taps if it is played by hand.
    #[must_use]
    pub fn count(&self, moves: &[Timed]) -> usize {
        self.taps(moves).map_or(moves.len(), |taps| taps.len())
    }

    /// Groups the moves into taps. Unless the exercise is played by hand, each move is one.
    ///
    /// # Errors
    /// If a move makes a timer expire or a message arrive before it is due.
    pub fn taps(&self, moves: &[Timed]) -> Result<Vec<Range<usize>>, Breach> {
        if !self.is_manual() {
            return Ok((0..moves.len()).map(|index| index..index + 1).collect());
        }
        let (choices, by_hand) = merge(&self.start.choices, moves);
        let mut run = self.config().begin(self.start.seed, false);
        let mut taps: Vec<Range<usize>> = Vec::new();
        for (index, merged) in by_hand.into_iter().enumerate() {
            let (at, choice) = &choices[merged];
            while run.step(&choices, Goal::Moment(*at)).is_some() {
                if run.world.steps() > MAX_JUDGED_STEPS {
                    return Err(Breach::TooMany);
                }
            }
            if run.world.earliest_us(choice) > at.time_us {
                return Err(Breach::TooEarly(index));
            }
            if taps.last().is_none_or(|tap| tap.end == index) {
                let (waiting, rest) = (run.world.waiting(), &moves[index..]);
                let round = waiting.iter().map(|flight| Choice::Deliver(flight.id));
                let is_round = round.eq(rest.iter().take(waiting.len()).map(|it| it.1.clone()));
                let length = if is_round { waiting.len() } else { 0 };
                taps.push(index..index + operation_length(rest).unwrap_or(length).max(1));
            }
        }
        Ok(taps)
    }

    /// Returns the moves that a tap with these choices adds to `moves`. See
    /// [`Session::make_move`], also for the panics.
    #[must_use]
    pub fn tap(&self, moves: &[Timed], choices: &[Choice]) -> Vec<Timed> {
        let mut session = self.played_by_hand(moves);
        let before = session.choices().len();
        session.make_move(choices);
        session.choices()[before..].to_vec()
    }

    /// Plays the moves, and the steps that follow by themselves.
    pub(super) fn played_by_hand(&self, moves: &[Timed]) -> Session {
        // A tap would overrule a later choice of the script, such as the end of the manual mode.
        let mut script = self.start.choices.clone();
        script.retain(|(at, _)| at.time_us <= self.exercise.allow.from_us);
        let mut session = Session::open(self.config(), self.start.seed, merge(&script, moves).0);
        let last_us = moves.last().map_or(self.exercise.allow.from_us, |(at, _)| at.time_us);
        session.go(Goal::Moment(Moment::after(last_us)));
        session.history.finish_move();
        session
    }
}
