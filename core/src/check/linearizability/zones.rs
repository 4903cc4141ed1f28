//! Zones of values: where each value is written once, a history of reads and writes is decided
//! without a search.
//!
//! Gibbons and Korach ("Testing shared memories", SIAM Journal on Computing 26(4), 1997, section 4)
//! look at each value by itself: its write and its reads must stand together, since the value is
//! held only once. Of all these operations take the first return and the last call. If the first
//! return comes before the last call, the value was certainly held all the time between the two;
//! if not, it was held at some instant between the last call and the first return. The history has
//! an order if and only if
//!
//! - no value is read before its write is called,
//! - no two certain times overlap, and
//! - no uncertain time lies within a certain one.
//!
//! What was written by an operation that never returned is a zone that never ends, unless somebody
//! read it.
//!
//! That no two zones may be in each other's way is enough: if zones had to follow each other in a
//! circle, the one with the latest call would be in the way of the one that follows it.
//!
//! A contradiction is shown by the same rules as in [`mod@super::judge`]: the shortest beginning,
//! the shortest window, the core.

use std::collections::BTreeMap;

use super::history::Operation;
use super::model::{Access, Model};

/// A read or a write.
#[derive(Clone, Copy, Debug)]
struct Step {
    /// Which operation of the history it is.
    place: usize,
    /// The number of the value that was read or written.
    value: usize,
    is_write: bool,
    called: u64,
    /// When it returned; `NEVER` where it did not, or where nobody asks.
    returned: u64,
}

/// Later than every time.
const NEVER: u64 = u64::MAX;
/// How many steps may be looked at to find the shortest window.
const MAX_EFFORT: usize = 20_000_000;

/// A part of a history, as somebody sees it who watches for a while.
#[derive(Clone, Copy, Debug)]
struct Window {
    /// Since when; `None`: from the beginning.
    start: Option<u64>,
    /// Until when.
    end: u64,
}

/// What shows that there is no order.
#[derive(Debug)]
pub(super) struct Contradiction {
    /// Where the window begins; `None`: at the beginning of the history.
    pub(super) start: Option<u64>,
    /// Where it ends.
    pub(super) end: u64,
    /// The operations that cannot be ordered, by place in the history.
    pub(super) unorderable: Vec<usize>,
    /// Whether no shorter window shows it.
    pub(super) is_least: bool,
}

/// The reads and writes of one object, in which each value is written once.
#[derive(Debug)]
pub(super) struct Zones {
    /// In the order of the history, without those that tell nothing.
    steps: Vec<Step>,
    /// When each value was first there to be read: the call of its write, or 0 for what the object
    /// held at first, which is value 0.
    since: Vec<Option<u64>>,
    /// The first call of any operation.
    first_call: u64,
    /// Whether there were other operations that may or may not have taken effect.
    has_others: bool,
}

impl Zones {
    /// The zones of one object's operations, given with their places in the history. `None` where
    /// they are not enough: something else than reads and writes was carried out, a value was
    /// written twice, or a client's call and its last return share an instant.
    pub(super) fn new<'a, M: Model + 'a>(
        initial: &M::State,
        operations: impl Iterator<Item = (usize, &'a Operation<M>)>,
    ) -> Option<Self> {
        let mut values = BTreeMap::from([(initial.clone(), 0)]);
        let mut last_return = BTreeMap::new();
        let (steps, since) = (Vec::new(), vec![Some(0)]);
        let mut zones = Self { steps, since, first_call: NEVER, has_others: false };
        for (place, operation) in operations {
            let &Operation { called, returned, .. } = operation;
            zones.first_call = zones.first_call.min(called);
            if last_return.get(&operation.client) == Some(&called) {
                return None;
            }
            if let Some(returned) = returned {
                last_return.insert(&operation.client, returned);
            }
            let (state, is_write) = match M::access(&operation.action, operation.answer.as_ref()) {
                Access::Read(_) if returned.is_none() => continue,
                Access::Nothing => continue,
                Access::Read(state) => (state, false),
                Access::Write(state) => (state, true),
                Access::Other if returned.is_none() => {
                    zones.has_others = true;
                    continue;
                }
                Access::Other => return None,
            };
            let next = values.len();
            let value = *values.entry(state).or_insert(next);
            if value == next {
                zones.since.push(None);
            }
            if is_write && zones.since[value].replace(called).is_some() {
                return None;
            }
            let returned = returned.unwrap_or(NEVER);
            zones.steps.push(Step { place, value, is_write, called, returned });
        }
        Some(zones)
    }

    /// Whether there is an order; `None`: only a search can tell.
    pub(super) fn is_ordered(&self) -> Option<bool> {
        let is_ordered = self.begins_well(NEVER);
        (is_ordered || !self.has_others).then_some(is_ordered)
    }

    /// Whether there is an order of what is seen up to `end`.
    fn begins_well(&self, end: u64) -> bool {
        self.has_order(&self.steps, Window { start: None, end }, |_| true)
    }

    /// The shortest beginning that has no order, by its end. There must be one.
    pub(super) fn end(&self) -> u64 {
        let returns = self.steps.iter().map(|step| step.returned);
        let mut ends: Vec<u64> = returns.filter(|returned| *returned != NEVER).collect();
        ends.sort_unstable();
        // What has an order has one at each of its beginnings.
        ends[ends.partition_point(|end| self.begins_well(*end))]
    }

    /// What shows that the beginning up to `end`, the shortest that has no order, has none.
    pub(super) fn contradiction(&self, end: u64) -> Contradiction {
        let (start, is_least) = self.start(end);
        let window = Window { start, end };
        let is_owed = |step: &&Step| window.owes(step);
        let owed: Vec<usize> = self.steps.iter().filter(is_owed).map(|step| step.place).collect();
        let steps: Vec<Step> =
            self.steps.iter().filter(|step| window.sees(step)).copied().collect();
        let has_order = |needed: &[usize], from: usize| {
            let is_asked = |place| {
                needed.binary_search(&place).is_ok() || owed[from..].binary_search(&place).is_ok()
            };
            self.has_order(&steps, window, is_asked)
        };
        // One after the other is excused, from the first on, as long as there is no order. So the
        // first that is needed is the last from which on all together have none; and so on.
        let (mut unorderable, mut next) = (Vec::new(), 0);
        while has_order(&unorderable, owed.len()) {
            let (mut low, mut high) = (next, owed.len());
            while high - low > 1 {
                let middle = usize::midpoint(low, high);
                if has_order(&unorderable, middle) { high = middle } else { low = middle }
            }
            unorderable.push(owed[low]);
            next = low + 1;
        }
        Contradiction { start, end, unorderable, is_least }
    }

    /// The latest call from which on it is enough to watch up to `end`, and whether it is for sure
    /// the latest. `None`: it takes all from the beginning on.
    fn start(&self, end: u64) -> (Option<u64>, bool) {
        let closed = self.steps.iter().filter(|step| step.returned <= end);
        let calls = closed.map(|step| step.called).filter(|called| *called > self.first_call);
        let mut starts: Vec<u64> = calls.collect();
        starts.sort_unstable();
        // What a window sees stands at the beginning of this list.
        let mut steps = self.steps.clone();
        steps.retain(|step| step.called <= end);
        steps.sort_by_key(|step| std::cmp::Reverse(step.returned));
        let (mut effort, mut back) = (0, 1);
        while let Some(start) = starts.last().copied() {
            let seen = &steps[..steps.partition_point(|step| step.returned >= start)];
            if !self.has_order(seen, Window { start: Some(start), end }, |_| true) {
                return (Some(start), back == 1);
            }
            effort += seen.len();
            // Where windows are very long, not every one is tried.
            back *= if effort > MAX_EFFORT { 2 } else { 1 };
            starts.truncate(starts.len().saturating_sub(back));
        }
        (None, back == 1)
    }

    /// Whether there is an order of what is seen in a window, if something is asked only of some.
    /// `steps` are those of which something is seen, or more.
    fn has_order(&self, steps: &[Step], window: Window, is_asked: impl Fn(usize) -> bool) -> bool {
        let seen = steps.iter().filter(|step| window.sees(step)).filter_map(|step| {
            if window.owes(step) && is_asked(step.place) {
                return Some(*step);
            }
            // A write that is not owed may be there all the same; a read would tell nothing.
            step.is_write.then_some(Step { returned: NEVER, ..*step })
        });
        let mut seen: Vec<Step> = seen.collect();
        seen.sort_unstable_by_key(|step| (step.value, !step.is_write));
        // What was read and not written in the window was there when it began.
        let before: Vec<usize> = seen
            .chunk_by(|one, other| one.value == other.value)
            .filter(|steps| !steps[0].is_write)
            .map(|steps| steps[0].value)
            .collect();
        match (before.as_slice(), window.start) {
            ([], None) => fits(&seen, Some(0)),
            ([held], None) => *held == 0 && fits(&seen, Some(0)),
            ([held], Some(_)) => {
                self.since[*held].is_some_and(|since| since <= window.end)
                    && fits(&seen, Some(*held))
            }
            ([], Some(_)) => may_begin_with(&seen).any(|held| fits(&seen, held)),
            _ => false,
        }
    }
}

impl Window {
    /// Whether anything is seen of a step.
    fn sees(&self, step: &Step) -> bool {
        step.called <= self.end && self.start.is_none_or(|start| start <= step.returned)
    }

    /// Whether a step was called and has returned in it.
    fn owes(&self, step: &Step) -> bool {
        step.returned != NEVER
            && step.returned <= self.end
            && self.start.is_none_or(|start| start <= step.called)
    }
}

/// What the object may have held when a window began, of all that makes a difference. What is
/// written in the window may have been there before as well; this helps only if a read of it was
/// called before anything else had returned.
fn may_begin_with(seen: &[Step]) -> impl Iterator<Item = Option<usize>> {
    let first = seen.iter().min_by_key(|step| step.returned).copied();
    let is_early = move |step: &&Step| {
        let is_early = |first: Step| step.called <= first.returned || step.value == first.value;
        !step.is_write && first.is_some_and(is_early)
    };
    let mut early: Vec<usize> = seen.iter().filter(is_early).map(|step| step.value).collect();
    early.dedup();
    [None].into_iter().chain(early.into_iter().map(Some))
}

/// When a value was held.
#[derive(Clone, Copy, Debug)]
struct Zone {
    /// The first return of its operations; `None`: it was there before all of them.
    first_return: Option<u64>,
    /// The last call of its operations; `None`: it has none.
    last_call: Option<u64>,
}

/// Whether the zones of steps, which are in the order of their values and each write before its
/// reads, have room beside each other. The object holds `held` at first, if that is known.
fn fits(seen: &[Step], held: Option<usize>) -> bool {
    let reads_held = |step: &Step| Some(step.value) == held && !step.is_write;
    let others = seen.iter().filter(|step| !reads_held(step));
    let first_other = others.map(|step| step.returned).min().unwrap_or(NEVER);
    let (mut certain, mut uncertain) = (Vec::new(), Vec::new());
    for steps in seen.chunk_by(|one, other| one.value == other.value) {
        let write = Some(steps[0]).filter(|step| step.is_write);
        // Reads of what was there at first belong there if they can, as this leaves more room.
        let (early, late): (Vec<Step>, Vec<Step>) = steps
            .iter()
            .partition(|step| reads_held(step) && (write.is_none() || step.called <= first_other));
        if let Some(write) = write
            && late.iter().any(|read| read.returned < write.called)
        {
            return false;
        }
        let last_call = |steps: &[Step]| steps.iter().map(|step| step.called).max();
        let first_return = late.iter().map(|step| step.returned).min();
        for zone in [
            Zone { first_return: None, last_call: last_call(&early) },
            Zone { first_return, last_call: last_call(&late) },
        ] {
            let is_certain = zone.first_return < zone.last_call;
            if is_certain { certain.push(zone) } else { uncertain.push(zone) }
        }
    }
    certain.sort_unstable_by_key(|zone| zone.first_return);
    let is_apart = |pair: &[Zone]| pair[0].last_call <= pair[1].first_return;
    certain.windows(2).all(is_apart)
        && uncertain.iter().all(|zone| {
            let begun = certain.partition_point(|other| other.first_return < zone.last_call);
            // Of the certain times, only the last that began before could go on until after it.
            begun.checked_sub(1).is_none_or(|last| certain[last].last_call <= zone.first_return)
        })
}
