//! The curve: how the share of futures changes along a run.
//!
//! The first moments lie evenly in time. Then the stretch is halved over which the share moves most
//! towards how the run ends, again and again, until the very step is found. The moments that are
//! left go to the other stretches in which it changes.

use std::cmp::Reverse;
use std::ops::Range;

use super::{Odds, Share};
use crate::sim::time::Moment;

/// Two shares differ if they do so by more than this many standard deviations.
pub(super) const SURE: u64 = 3;

/// How often it came about from a moment on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Point {
    /// After which step of the run. `None`: before all, so that what nodes draw when they start is
    /// drawn anew, too.
    pub step: Option<u64>,
    /// The moment after that step.
    pub moment: Moment,
    /// Each seed, and whether it came about in its future.
    pub futures: Vec<(u64, bool)>,
    /// How many steps the futures took together.
    pub steps: u64,
}

impl Point {
    /// In how many futures it came about.
    #[must_use]
    pub fn share(&self) -> Share {
        self.futures.iter().map(|(_, hit)| *hit).collect()
    }

    /// Adds the futures of the next seeds, from the same moment.
    pub fn add(&mut self, more: Self) {
        self.futures.extend(more.futures);
        self.steps += more.steps;
    }
}

/// How the share of futures changes along a run.
#[derive(Clone, Debug)]
pub struct Curve {
    points: Vec<Point>,
    /// The first moments that are still to be counted, the last one first.
    ahead: Vec<Option<u64>>,
    /// How many moments there are at most.
    most: usize,
    in_the_run: bool,
}

/// What lies between a point and the next.
struct Gap {
    /// The place of the first of them.
    place: usize,
    steps: u64,
    /// How many seeds end as the run does after it, and did not before.
    towards: u64,
    /// How many it is the other way round.
    away: u64,
}

impl Gap {
    const fn change(&self) -> u64 {
        self.towards.abs_diff(self.away)
    }

    /// Whether the change is more than noise: of the seeds that end otherwise than before, far more
    /// than half do so in one direction (McNemar's test).
    const fn is_sure(&self) -> bool {
        self.change().pow(2) > SURE.pow(2) * (self.towards + self.away)
    }
}

impl Curve {
    /// A curve of which nothing is counted yet. `even`: how many moments lie evenly in time;
    /// `most`: how many there are in the end, at most.
    #[must_use]
    pub fn new(odds: &Odds<'_>, even: usize, most: usize) -> Self {
        let session = odds.session;
        let (branch, last) = (session.current_branch(), session.steps());
        let (end_us, gaps) = (session.moment().time_us, even.max(2) as u64 - 1);
        let at = |nth: u64| session.steps_before(branch, Moment::before(end_us * nth / gaps));
        let steps = (0..gaps).map(at).chain([last]).map(Some);
        let mut ahead: Vec<_> = steps.rev().chain([None]).collect();
        ahead.dedup();
        Self { points: Vec::new(), ahead, most, in_the_run: odds.in_the_run() }
    }

    /// What has been counted, in order.
    #[must_use]
    pub fn points(&self) -> &[Point] {
        &self.points
    }

    /// Whether it comes about in the run itself.
    #[must_use]
    pub const fn in_the_run(&self) -> bool {
        self.in_the_run
    }

    /// Has the futures of one moment counted, as [`Odds::count`] does it. Given more seeds than
    /// before, it first adds them to the points that it has. `false`: there was nothing to do.
    pub fn work(
        &mut self,
        seeds: Range<u64>,
        count: impl FnOnce(Option<u64>, Range<u64>) -> Point,
    ) -> bool {
        let lacking = |point: &Point| seeds.start + point.futures.len() as u64..seeds.end;
        if let Some(step) = self.ahead.pop() {
            self.points.push(count(step, seeds));
        } else if let Some(point) = self.points.iter_mut().find(|it| !lacking(it).is_empty()) {
            point.add(count(point.step, lacking(point)));
        } else if let Some(Gap { place, steps, .. }) = self.next_to_halve() {
            let middle = self.points[place].step.unwrap_or(0) + steps / 2;
            self.points.insert(place + 1, count(Some(middle), seeds));
        } else {
            return false;
        }
        true
    }

    fn next_to_halve(&self) -> Option<Gap> {
        let has_plenty = self.points.len() < self.most / 2;
        let changes = |gap: &Gap| gap.is_sure() || has_plenty && gap.change() > 0;
        let is_wide = |gap: &Gap| gap.steps > 1 && self.points.len() < self.most;
        let other = || self.gaps().filter(is_wide).filter(changes).max_by_key(Gap::change);
        self.steepest().filter(is_wide).or_else(other)
    }

    /// Where it was decided: the points before and after the steepest change towards how the run
    /// ends, if that is no noise.
    #[must_use]
    pub fn jump(&self) -> Option<(&Point, &Point)> {
        let Gap { place, .. } = self.steepest()?;
        Some((&self.points[place], &self.points[place + 1]))
    }

    /// Whether the jump is known to the step, or there is none to be seen with so many futures.
    #[must_use]
    pub fn is_sharp(&self) -> bool {
        self.ahead.is_empty() && self.steepest().is_none_or(|gap| gap.steps <= 1)
    }

    /// Whether every future of every moment ends as the run does.
    #[must_use]
    pub fn is_flat(&self) -> bool {
        self.points.iter().all(|point| point.share().ending(!self.in_the_run).hits == 0)
    }

    /// Of two jumps alike, the shorter one says more.
    fn steepest(&self) -> Option<Gap> {
        let jumps = self.gaps().filter(|gap| gap.is_sure() && gap.towards > gap.away);
        jumps.max_by_key(|gap| (gap.change(), Reverse(gap.steps)))
    }

    fn gaps(&self) -> impl Iterator<Item = Gap> {
        self.points.windows(2).enumerate().map(|(place, pair)| {
            let both = pair[0].futures.iter().zip(&pair[1].futures);
            let changed = both.filter(|(before, after)| before != after);
            let Share { hits, of } = changed.map(|(_, (_, hit))| *hit == self.in_the_run).collect();
            let steps = pair[1].step.unwrap_or(0) - pair[0].step.unwrap_or(0);
            Gap { place, steps, towards: hits, away: of - hits }
        })
    }
}
