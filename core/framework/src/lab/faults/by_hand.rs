//! A stretch of a random run that is led by hand, as a user of the page would lead it.

use lockstep_kernel::process::{NodeId, TimerKind};

use super::fault::Fault;
use super::nemesis::{Nemesis, Run};
use crate::lab::Choice;
use crate::raft::participant::Timer;

/// The most taps of one stretch.
const MAX_TAPS: u64 = 32;
/// The most messages that one tap delivers.
const MAX_ROUND: usize = 12;

impl Nemesis {
    /// Switches the manual mode on, makes some taps and other faults, and switches it off.
    pub(super) fn lead_by_hand(&mut self, run: &mut Run) {
        if run.world.is_manual() {
            return;
        }
        self.act(run, Choice::Manual(true));
        for _ in 0..self.rng.scale(1, MAX_TAPS) {
            for choice in self.draw_tap(run) {
                if !self.wait_until(run, run.world.earliest_us(&choice) + 1) {
                    return;
                }
                self.act(run, choice);
            }
            if !self.wait_until(run, run.world.now_us() + 1) {
                return;
            }
            if self.rng.once_in(8) {
                self.trouble(run);
            }
        }
        self.act(run, Choice::Manual(false));
    }

    /// Draws the choices of one tap: a timeout, a round, a loss or a delivery.
    fn draw_tap(&mut self, run: &Run) -> Vec<Choice> {
        let waiting: Vec<_> = run.world.waiting().iter().map(|flight| flight.id).collect();
        let loses = self.profile.weights[Fault::Lose.place()] > 0;
        match self.rng.between(0, 5) {
            kind if kind < 2 || waiting.is_empty() => self.draw_timeout(run).into_iter().collect(),
            2 => waiting.into_iter().take(MAX_ROUND).map(Choice::Deliver).collect(),
            3 if loses => vec![Choice::Lose(self.rng.pick(&waiting))],
            _ => vec![Choice::Deliver(self.rng.pick(&waiting))],
        }
    }

    fn draw_timeout(&mut self, run: &Run) -> Option<Choice> {
        let node = NodeId(self.rng.small(0, self.nodes() - 1));
        let of_copies = |timer: &Timer| {
            let timer = timer.number();
            [Choice::Fire { node, timer }, Choice::FireTwin { node, timer }]
        };
        let all = Timer::ALL.iter().flat_map(of_copies);
        let mut running: Vec<Choice> = all.filter(|it| run.world.fired_by(it).is_some()).collect();
        (!running.is_empty()).then(|| running.swap_remove(self.rng.place(running.len())))
    }
}
