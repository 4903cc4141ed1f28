//! The timers of all nodes.
//!
//! A node sets and resets its timers far more often than they expire (every heartbeat resets an
//! election timer), so timers are kept in a small table instead of the queue. The table caches the
//! next timer to expire, per node and overall. When a node's next timer changes, only that node's
//! timers are searched again. There are many kinds of timers, but a node typically runs one or two
//! at a time, so a bit mask marks the running timers and a search skips the rest.

use super::clock::Clock;
use super::event::EventId;
use super::old::OldRule;
use super::process::NodeId;
use super::queue::{Key, NEVER};
use super::rules::EngineVersion;

const STOPPED: u64 = NEVER.0;

/// One timer of one node.
#[derive(Clone, Copy, Debug)]
pub struct Slot {
    /// The expiry time, in microseconds of true time.
    pub due_us: u64,
    /// The time at which the timer was set, in microseconds of true time.
    pub set_us: u64,
    /// The event in which it was set.
    pub cause: EventId,
    /// The expiry time on the node's own clock.
    shown_due_us: u64,
    /// The delay that it was set for, on that clock.
    delay_us: u64,
    /// Whether the timer uses the node's steady clock, so that clock jumps do not affect it.
    steady: bool,
    sequence: u64,
    /// Whether the node is paused or the manual mode is on. The timer then cannot expire.
    frozen: bool,
}

const EMPTY: Slot = Slot {
    due_us: STOPPED,
    set_us: 0,
    cause: EventId::new(0, 0),
    shown_due_us: 0,
    delay_us: 0,
    steady: false,
    sequence: 0,
    frozen: false,
};

/// The parameters for setting a timer.
#[derive(Clone, Copy, Debug)]
pub struct Setting {
    /// The time at which the timer is set, in microseconds of true time.
    pub now_us: u64,
    /// The delay until expiry, in microseconds of the node's clock.
    pub delay_us: u64,
    /// Whether the timer uses the node's steady clock, which never jumps.
    pub steady: bool,
    /// The sequence number, which orders the timer among everything due at the same time.
    pub sequence: u64,
    /// The event in which it is set.
    pub cause: EventId,
}

/// The next timer to expire. If there is none, the key is [`NEVER`].
#[derive(Clone, Copy, Debug)]
struct Next {
    key: Key,
    timer: u8,
}

const NONE: Next = Next { key: NEVER, timer: 0 };

/// The table of all nodes' timers. Once a node has been [split](super::liar), a second set of rows
/// follows, for the nodes' second copies.
#[derive(Clone, Debug)]
pub struct Timers {
    slots: Vec<Slot>,
    per_node: usize,
    nodes: u8,
    /// A bit mask per node. A timer's bit is set from when the timer is set until it is stopped.
    running: Vec<u64>,
    /// The next timer to expire, per node.
    next_of: Vec<Next>,
    /// The node whose timer expires next.
    next: NodeId,
}

impl Timers {
    /// Creates a table for `nodes` nodes with `per_node` timers each, all stopped.
    ///
    /// # Panics
    /// If a node has more than 64 timers, or there are more than 255 nodes.
    #[must_use]
    pub fn new(nodes: usize, per_node: usize) -> Self {
        assert!(per_node <= 64, "each timer of a node has a bit");
        let (slots, running) = (vec![EMPTY; nodes * per_node], vec![0; nodes]);
        let (next_of, nodes) = (vec![NONE; nodes], u8::try_from(nodes).expect("few nodes"));
        Self { slots, per_node, nodes, running, next_of, next: NodeId(0) }
    }

    /// Returns the row of a node's second copy.
    pub(super) const fn twin_of(&self, node: NodeId) -> NodeId {
        NodeId(node.0 + self.nodes)
    }

    /// Returns the node to whose second copy `row` belongs, or `None` for a node's own row.
    pub(super) fn twin_owner(&self, row: NodeId) -> Option<NodeId> {
        row.0.checked_sub(self.nodes).map(NodeId)
    }

    /// Gives a node's second copy the timers that the first has now.
    pub(super) fn copy_to_twin(&mut self, node: NodeId) {
        let (rows, twin) = (2 * usize::from(self.nodes), self.twin_of(node));
        self.slots.resize(rows * self.per_node, EMPTY);
        self.running.resize(rows, 0);
        self.next_of.resize(rows, NONE);
        let (from, to) = (self.place(node, 0), self.place(twin, 0));
        self.slots.copy_within(from..from + self.per_node, to);
        self.running[twin.index()] = self.running[node.index()];
        self.search(twin);
    }

    const fn place(&self, node: NodeId, timer: u8) -> usize {
        node.index() * self.per_node + timer as usize
    }

    /// Returns a timer, if it is running.
    #[must_use]
    pub fn get(&self, node: NodeId, timer: u8) -> Option<&Slot> {
        if usize::from(timer) >= self.per_node {
            return None;
        }
        let slot = &self.slots[self.place(node, timer)];
        (slot.due_us != STOPPED).then_some(slot)
    }

    /// Starts a timer, or restarts it if it is running.
    // A call would cost a third as much as the body, in most steps.
    #[inline(always)]
    pub fn set(&mut self, node: NodeId, timer: u8, clock: &Clock, setting: Setting) {
        let place = self.place(node, timer);
        let shown_due_us = clock.shows_us(setting.now_us) + setting.delay_us;
        let due_us = clock.reaches_us(shown_due_us, setting.now_us);
        let slot = &mut self.slots[place];
        *slot = Slot {
            due_us,
            set_us: setting.now_us,
            cause: setting.cause,
            shown_due_us,
            delay_us: setting.delay_us,
            steady: setting.steady,
            sequence: setting.sequence,
            frozen: slot.frozen,
        };
        self.running[node.index()] |= 1 << timer;
        let (key, frozen) = ((due_us, setting.sequence), slot.frozen);
        let next = self.next_of[node.index()];
        if key < next.key && !frozen {
            self.change_next(node, Next { key, timer });
        } else if next.timer == timer && next.key != NEVER {
            self.search(node);
        }
    }

    /// Stops a timer, if it is running.
    pub fn stop(&mut self, node: NodeId, timer: u8) {
        let place = self.place(node, timer);
        self.slots[place].due_us = STOPPED;
        self.running[node.index()] &= !(1 << timer);
        if self.next_of[node.index()].timer == timer {
            self.search(node);
        }
    }

    /// Stops all timers of a node.
    pub fn stop_all(&mut self, node: NodeId) {
        self.running[node.index()] = 0;
        self.change_all(node, |slot| *slot = EMPTY);
    }

    /// Pauses or resumes a node's timers. Timers that come due during the pause expire when the
    /// node resumes.
    pub fn freeze(&mut self, node: NodeId, frozen: bool) {
        self.change_all(node, |slot| slot.frozen = frozen);
    }

    /// Starts a node's overdue timers again, each with the delay that it was set for. Returns the
    /// last of their new expiry times, or 0 if none was overdue.
    pub(super) fn restart_overdue(
        &mut self,
        node: NodeId,
        clock: &Clock,
        now_us: u64,
        rules: EngineVersion,
    ) -> u64 {
        let mut last_us = 0;
        self.change_all(node, |slot| {
            if slot.due_us >= now_us {
                return;
            }
            if rules.has(OldRule::ClocksStretchTimers) {
                slot.due_us = now_us + (slot.due_us - slot.set_us);
                slot.shown_due_us = clock.shows_us(slot.due_us);
            } else {
                slot.shown_due_us = clock.shows_us(now_us) + slot.delay_us;
                slot.due_us = clock.reaches_us(slot.shown_due_us, now_us);
            }
            slot.set_us = now_us;
            last_us = last_us.max(slot.due_us);
        });
        last_us
    }

    /// Recomputes a node's expiry times after its clock changed at `now_us`, possibly with a jump
    /// of `jumped_us`. Ordinary timers keep their deadline on the node's clock; steady timers keep
    /// their remaining duration.
    pub fn follow(&mut self, node: NodeId, clock: &Clock, now_us: u64, jumped_us: i64) {
        self.change_all(node, |slot| {
            if slot.due_us != STOPPED {
                if slot.steady {
                    slot.shown_due_us = slot.shown_due_us.saturating_add_signed(jumped_us);
                }
                slot.due_us = clock.reaches_us(slot.shown_due_us, now_us);
            }
        });
    }

    /// Changes all timers of a node, including those of its second copy.
    fn change_all(&mut self, node: NodeId, mut change: impl FnMut(&mut Slot)) {
        for row in [node, self.twin_of(node)] {
            if row.index() < self.running.len() {
                let first = self.place(row, 0);
                self.slots[first..first + self.per_node].iter_mut().for_each(&mut change);
                self.search(row);
            }
        }
    }

    /// Recomputes which timer of `node` expires next.
    fn search(&mut self, node: NodeId) {
        let mut next = NONE;
        let mut left = self.running[node.index()];
        while left != 0 {
            #[expect(clippy::cast_possible_truncation, reason = "a timer is a bit of 64")]
            let timer = left.trailing_zeros() as u8;
            left &= left - 1;
            let Slot { due_us, sequence, frozen, .. } = self.slots[self.place(node, timer)];
            let key = (due_us, sequence);
            if key < next.key && due_us != STOPPED && !frozen {
                next = Next { key, timer };
            }
        }
        self.change_next(node, next);
    }

    /// Updates the cached next timer of `node`, and with it the node whose timer expires next.
    fn change_next(&mut self, node: NodeId, next: Next) {
        let before = std::mem::replace(&mut self.next_of[node.index()], next);
        if node != self.next {
            if next.key < self.next_of[self.next.index()].key {
                self.next = node;
            }
        } else if next.key > before.key {
            // Packing a key into one integer makes comparisons faster.
            let order = |(due_us, sequence): Key| u128::from(due_us) << 64 | u128::from(sequence);
            let mut first = (order(next.key), node);
            for (place, other) in (0..).zip(&self.next_of) {
                let other = order(other.key);
                if other < first.0 {
                    first = (other, NodeId(place));
                }
            }
            self.next = first.1;
        }
    }

    /// Returns the key of the next timer to expire, or [`NEVER`] if there is none. A timer that
    /// came due during a pause has a time in the past.
    #[must_use]
    pub fn next_key(&self) -> Key {
        self.next_of.get(self.next.index()).map_or(NEVER, |next| next.key)
    }

    /// Stops the next timer to expire, and returns its node, its number and the event that set it.
    ///
    /// # Panics
    /// If no timer is running, which is a bug in the kernel.
    pub fn take_next(&mut self) -> (NodeId, u8, EventId) {
        let node = self.next;
        let Next { key, timer } = self.next_of[node.index()];
        assert!(key != NEVER, "a timer runs");
        let cause = self.slots[self.place(node, timer)].cause;
        self.stop(node, timer);
        (node, timer, cause)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::RandomStream;

    fn setting(now_us: u64, delay_us: u64, sequence: u64) -> Setting {
        Setting { now_us, delay_us, steady: false, sequence, cause: EventId::default() }
    }

    fn order(timers: &mut Timers) -> Vec<(u8, u8)> {
        std::iter::from_fn(|| {
            (timers.next_key() != NEVER).then_some(())?;
            let (node, timer, _) = timers.take_next();
            Some((node.0, timer))
        })
        .collect()
    }

    #[test]
    fn timers_run_out_in_order_and_a_reset_moves_them() {
        let clock = Clock::default();
        let mut timers = Timers::new(3, 2);
        timers.set(NodeId(0), 0, &clock, setting(0, 30, 1));
        timers.set(NodeId(1), 1, &clock, setting(0, 10, 2));
        timers.set(NodeId(2), 0, &clock, setting(0, 20, 3));
        timers.set(NodeId(1), 1, &clock, setting(5, 100, 4));
        assert_eq!(order(&mut timers), [(2, 0), (0, 0), (1, 1)]);
    }

    #[test]
    fn a_stopped_or_frozen_timer_does_not_run_out() {
        let clock = Clock::default();
        let mut timers = Timers::new(2, 1);
        timers.set(NodeId(0), 0, &clock, setting(0, 10, 1));
        timers.set(NodeId(1), 0, &clock, setting(0, 20, 2));
        timers.freeze(NodeId(0), true);
        assert_eq!(timers.next_key(), (20, 2));
        timers.stop(NodeId(1), 0);
        assert_eq!(timers.next_key(), NEVER);
        timers.freeze(NodeId(0), false);
        assert_eq!(timers.next_key(), (10, 1));
    }

    #[test]
    fn the_next_is_the_least_of_all_that_run_and_are_not_frozen() {
        let (luck, mut clock) = (RandomStream::new(7), Clock::default());
        let mut timers = Timers::new(5, 9);
        for count in 0..5_000 {
            let draw = |slot, most| {
                u8::try_from(luck.between(count, slot, 0, most)).expect("a small number")
            };
            let (node, timer) = (NodeId(draw(0, 4)), draw(1, 8));
            let now_us = count * 10;
            match draw(2, 9) {
                0..5 => {
                    let delay_us = luck.between(count, 3, 0, 5_000);
                    timers.set(node, timer, &clock, setting(now_us, delay_us, count));
                }
                5 => timers.stop(node, timer),
                6 => timers.freeze(node, draw(4, 1) == 0),
                7 if draw(4, 9) == 0 => timers.stop_all(node),
                8 => {
                    let jumped_us = clock.jump(i64::from(draw(4, 200)) - 100, now_us);
                    (0..5).for_each(|node| timers.follow(NodeId(node), &clock, now_us, jumped_us));
                }
                _ if timers.next_key() != NEVER => drop(timers.take_next()),
                _ => {}
            }
            let runs = |slot: &&Slot| slot.due_us != STOPPED && !slot.frozen;
            let keys = timers.slots.iter().filter(runs).map(|slot| (slot.due_us, slot.sequence));
            assert_eq!(timers.next_key(), keys.min().unwrap_or(NEVER));
        }
    }

    #[test]
    fn timers_follow_their_nodes_clock() {
        let mut clock = Clock::default();
        let mut timers = Timers::new(1, 1);
        timers.set(NodeId(0), 0, &clock, setting(0, 1_000, 1));
        clock.set_rate(2_000_000, 500);
        timers.follow(NodeId(0), &clock, 500, 0);
        assert_eq!(timers.next_key(), (750, 1));
    }

    #[test]
    fn a_jump_touches_no_timer_of_the_steady_clock() {
        let mut clock = Clock::default();
        let mut timers = Timers::new(1, 2);
        timers.set(NodeId(0), 0, &clock, setting(0, 1_000, 1));
        timers.set(NodeId(0), 1, &clock, Setting { steady: true, ..setting(0, 1_000, 2) });
        let jumped_us = clock.jump(600, 100);
        timers.follow(NodeId(0), &clock, 100, jumped_us);
        let dues = [0, 1].map(|timer| timers.get(NodeId(0), timer).map(|slot| slot.due_us));
        assert_eq!(dues, [Some(400), Some(1_000)]);
    }
}
