//! On what it hung: of all that chance drew in a step, the message or the timer whose length parts
//! the futures best.

use lockstep_kernel::network::MessageId;
use lockstep_kernel::process::{NodeId, TimerKind};
use lockstep_kernel::run::Goal;
use serde::{Deserialize, Serialize};

use super::curve::SURE;
use super::{Odds, Point, Share};
use crate::lab::faults::LabRun;
use crate::raft::participant::Timer;

/// How long a message takes that is lost, in microseconds.
const LOST_US: u64 = u64::MAX;

/// Something whose length chance draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Chance {
    /// How long a message is on its way.
    Message(MessageId),
    /// How long a timer runs.
    Timer(NodeId, Timer),
}

/// The draw on which most depended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decider {
    /// Which.
    pub chance: Chance,
    /// What it was in the run, in microseconds; `None`: the message was lost.
    pub own_us: Option<u64>,
    /// Where the futures part, in microseconds; `None`: between those where it is lost and others.
    pub limit_us: Option<u64>,
    /// The futures in which it was shorter.
    pub shorter: Share,
    /// Those in which it was longer, or lost.
    pub longer: Share,
}

impl Decider {
    /// Whether it was below the limit in the run.
    #[must_use]
    pub fn was_shorter(&self) -> bool {
        self.own_us.is_some_and(|own_us| self.limit_us.is_none_or(|limit_us| own_us <= limit_us))
    }

    /// The futures on the side of the limit on which the run is not.
    #[must_use]
    pub fn other_side(&self) -> Share {
        if self.was_shorter() { self.longer } else { self.shorter }
    }
}

/// What a chance came to in one future.
#[derive(Clone, Copy)]
struct Draw {
    length_us: u64,
    /// Whether the outcome came about.
    hit: bool,
    /// The seed of the future; `None` for the run itself.
    seed: Option<u64>,
}

impl Odds<'_> {
    /// Of what was drawn in the step after a point, that on which most depended; and a seed with
    /// which that is drawn otherwise, and the run ends otherwise.
    pub(super) fn decider(&self, before: &Point, in_the_run: bool) -> Option<(Decider, u64)> {
        let fork = self.fork(before.step);
        let mut own = fork.begin(self.session.seed());
        own.step(self.session.choices(), Goal::Steps(before.step.map_or(0, |step| step + 1)));
        let own = drawn_now(&own);
        let first =
            |(_, length_us): &_| Draw { length_us: *length_us, hit: in_the_run, seed: None };
        let mut draws: Vec<Vec<Draw>> = own.iter().map(|drawn| vec![first(drawn)]).collect();
        // Futures take one step more: the choice of their luck.
        let goal = Goal::Steps(before.step.map_or(0, |step| step + 2));
        for &(seed, hit) in &before.futures {
            let (mut future, choices) = (fork.begin(seed), fork.with_luck(seed));
            while future.step(&choices, goal).is_some() {}
            for (chance, length_us) in drawn_now(&future) {
                if let Some(place) = own.iter().position(|(other, _)| *other == chance) {
                    draws[place].push(Draw { length_us, hit, seed: Some(seed) });
                }
            }
        }
        let parted = own.iter().zip(draws).filter_map(|((chance, _), draws)| part(*chance, draws));
        parted.max_by_key(|(weight, ..)| *weight).map(|(_, decider, seed)| (decider, seed))
    }
}

/// What was drawn in the last step of a run: messages that left, and timers that were set.
fn drawn_now(run: &LabRun) -> Vec<(Chance, u64)> {
    let (world, step) = (&run.world, run.world.steps());
    let sent = world.flights().filter(|flight| flight.sent_by().step() == step);
    let sent = sent.map(|flight| {
        let length_us = flight.due_us - flight.sent_us;
        (Chance::Message(flight.id), if flight.breaks.is_some() { LOST_US } else { length_us })
    });
    let nodes = (0..).take(world.nodes().len()).map(NodeId);
    let timers = nodes.flat_map(|node| Timer::ALL.iter().map(move |timer| (node, *timer)));
    let timers = timers.filter_map(|(node, timer)| {
        let slot = world.timer(node, timer).filter(|slot| slot.cause.step() == step)?;
        Some((Chance::Timer(node, timer), slot.due_us - slot.set_us))
    });
    sent.chain(timers).collect()
}

/// Parts the draws, of which the run's own is the first, at the length at which the shares on both
/// sides differ most, as a decision tree would. Gives by how much, and a seed of the other side.
/// `None`: they differ by no more than noise.
fn part(chance: Chance, mut draws: Vec<Draw>) -> Option<(u128, Decider, u64)> {
    let own = draws[0];
    draws.sort_by_key(|draw| draw.length_us);
    let all: Share = draws.iter().map(|draw| draw.hit).collect();
    let mut below = Share::default();
    let limits = (1..).zip(draws.windows(2)).filter_map(|(place, pair)| {
        below = Share { hits: below.hits + u64::from(pair[0].hit), of: below.of + 1 };
        (pair[0].length_us < pair[1].length_us).then(|| (chi_squared(below, all), place))
    });
    let (weight, place) = limits.max().filter(|(weight, _)| *weight > SURE.pow(2).into())?;
    let (below, above) = draws.split_at(place);
    let [shorter, longer] =
        [below, above].map(|side| side.iter().filter_map(|it| it.seed.and(Some(it.hit))).collect());
    let known = |length_us: u64| (length_us < LOST_US).then_some(length_us);
    let limit_us = known(above[0].length_us).map(|it| it.midpoint(below[place - 1].length_us));
    let decider = Decider { chance, own_us: known(own.length_us), limit_us, shorter, longer };
    let others = if decider.was_shorter() { above } else { below };
    // It explains the run only if the other side ends otherwise more often than futures at large.
    let [there, at_large] = [decider.other_side(), all].map(|share| share.ending(!own.hit));
    let seed =
        others.iter().filter(|draw| draw.hit != own.hit).filter_map(|draw| draw.seed).min()?;
    (there.hits * at_large.of > at_large.hits * there.of).then_some((weight, decider, seed))
}

/// How much a part of all futures differs from the rest (Pearson's χ² of a table of two by two).
fn chi_squared(part: Share, all: Share) -> u128 {
    let apart = u128::from((part.hits * all.of).abs_diff(all.hits * part.of));
    let margins = [part.of, all.of - part.of, all.hits, all.of - all.hits].map(u128::from);
    apart * apart * u128::from(all.of) / margins.iter().product::<u128>().max(1)
}
