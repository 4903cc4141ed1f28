//! A global state: the states of all nodes, and the messages in flight.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::fingerprint::Fingerprint;
use super::known::Known;
use super::local::Local;
use super::{LINES, MAX_CACHES};
use crate::protocol::address::{Line, Word};
use crate::protocol::controller::{CacheController, CachedLine};
use crate::protocol::home::HomeLine;
use crate::protocol::state::DirectoryState;

/// The maximum number of messages in flight.
const MAX_FLIGHTS: usize = 24;

/// A violation of the protocol's properties.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Violation {
    /// One cache may write a line while another may read or write it.
    TwoWriters,
    /// A readable copy, or the memory of a line with no owner, does not hold the latest write.
    StaleCopy,
    /// A read did not return the latest write.
    StaleRead,
    /// A node received a message for which its table has no entry.
    Unexpected,
    /// A node waits, and no message is in flight.
    Deadlock,
    /// Deliveries alone cannot lead to a state in which all operations have completed.
    NoQuiescence,
}

/// The numbers of the messages in flight, in order within each channel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Flights {
    numbers: [u16; MAX_FLIGHTS],
    count: u8,
}

impl Flights {
    pub(super) fn iter(&self) -> impl Iterator<Item = u32> + Clone {
        self.numbers[..usize::from(self.count)].iter().map(|number| u32::from(*number))
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.count == 0
    }

    pub(super) fn push(&mut self, number: u32) {
        self.numbers[usize::from(self.count)] = u16::try_from(number).expect("few messages");
        self.count += 1;
    }

    /// Removes the message at index `place`, and returns its number.
    pub(super) fn remove(&mut self, place: u8) -> u32 {
        let place = usize::from(place);
        let number = self.numbers[place];
        self.numbers.copy_within(place + 1.., place);
        self.numbers[MAX_FLIGHTS - 1] = 0;
        self.count -= 1;
        number.into()
    }

    pub(super) fn retain(&mut self, keep: impl Fn(u32) -> bool) {
        let all = std::mem::take(self);
        all.iter().filter(|number| keep(*number)).for_each(|number| self.push(number));
    }
}

/// A global state. It refers to node states and messages by their numbers in [`Known`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Global {
    /// The states of the caches, and then that of their home or their bus.
    pub(super) locals: [u32; MAX_CACHES + 1],
    /// The number of caches.
    pub(super) caches: u8,
    /// The number of lines.
    pub(super) lines: u8,
    /// The messages in flight.
    pub(super) flights: Flights,
    /// The latest write to each line; `None` while a reported loss is unresolved.
    pub(super) truth: [Option<Word>; LINES],
    /// The value that each cache may still read once from an invalidated copy.
    pub(super) once: [Option<Word>; MAX_CACHES],
    /// The caches that have crashed.
    pub(super) down: NodeSet,
    /// The caches that use copies after their lease has expired, because of a planted bug.
    pub(super) lapsed: NodeSet,
    /// The number of failures that may still happen.
    pub(super) failures: u8,
    /// The first violation on the path to this state.
    pub(super) wrong: Option<Violation>,
}

impl Global {
    /// Returns the ID of the home or the bus.
    pub(super) const fn home(&self) -> NodeId {
        NodeId(self.caches)
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        (0..=self.caches).map(NodeId)
    }

    pub(super) fn lines(&self) -> impl Iterator<Item = Line> + use<> {
        (0..self.lines).map(Line)
    }

    /// Returns the number of a node's state.
    pub(super) const fn local(&self, node: NodeId) -> u32 {
        self.locals[node.index()]
    }

    pub(super) fn cache<'a>(&self, node: NodeId, known: &'a Known) -> &'a CacheController {
        let Local::Cache(cache) = known.locals.get(self.local(node)) else {
            unreachable!("{node:?} is a cache");
        };
        cache
    }

    /// Returns the state of the home or the bus.
    pub(super) fn memory<'a>(&self, known: &'a Known) -> &'a Local {
        known.locals.get(self.local(self.home()))
    }

    /// Lists the caches that have not crashed.
    fn running<'a>(&self, known: &'a Known) -> impl Iterator<Item = (NodeId, &'a CacheController)> {
        let up = (0..self.caches).map(NodeId).filter(|node| !self.down.contains(*node));
        up.map(|node| (node, self.cache(node, known)))
    }

    /// Lists the running caches, each with its entry for `line`.
    pub(super) fn copies<'a>(
        &self,
        line: Line,
        known: &'a Known,
    ) -> impl Iterator<Item = (NodeId, &'a CachedLine)> {
        self.running(known).map(move |(node, cache)| (node, cache.line(line)))
    }

    /// Tells whether all operations have completed and no transaction is in progress.
    pub(super) fn is_quiescent(&self, known: &Known) -> bool {
        self.flights.is_empty() && !self.waits(known)
    }

    /// Tells whether any running node has unfinished work.
    fn waits(&self, known: &Known) -> bool {
        let waits = |cache: &CacheController| {
            cache.asked().is_some()
                || cache.lines().iter().any(|line| !line.state.is_stable())
                || !cache.stalled().is_empty()
        };
        self.running(known).any(|(_, cache)| waits(cache))
            || match self.memory(known) {
                Local::Home(home) => {
                    let is_blocked =
                        |line: &HomeLine| !line.state.is_stable() || line.open.is_some();
                    home.lines().iter().any(is_blocked) || !home.stalled().is_empty()
                }
                Local::Bus(bus) => bus.serving().is_some() || bus.waiting().next().is_some(),
                Local::Cache(_) => unreachable!("a cache is not behind the caches"),
            }
    }

    /// Returns the value of `line` in memory, if the protocol considers memory up to date.
    pub(super) fn serves(&self, line: Line, known: &Known) -> Option<Word> {
        let words = match self.memory(known) {
            Local::Home(home) => {
                let home = home.line(line);
                let serves = matches!(home.state, DirectoryState::I | DirectoryState::S);
                serves.then_some(home.words)
            }
            Local::Bus(bus) => {
                let behind = bus.line(line);
                let is_busy = bus.serving().is_some_and(|serving| serving.line == line);
                (behind.owner.is_none() && !is_busy).then_some(behind.words)
            }
            Local::Cache(_) => unreachable!("a cache is not behind the caches"),
        };
        words.map(|words| words.get(0))
    }

    /// Returns a violation in this state, or on the path to it.
    pub(super) fn violation(&self, known: &Known) -> Option<Violation> {
        if self.wrong.is_some() {
            return self.wrong;
        }
        if let Some(wrong) = self.lines().find_map(|line| self.violation_of(line, known)) {
            return Some(wrong);
        }
        let nothing = self.flights.is_empty() && self.waits(known) && !self.time_helps(known);
        nothing.then_some(Violation::Deadlock)
    }

    fn violation_of(&self, line: Line, known: &Known) -> Option<Violation> {
        let copies = || self.copies(line, known).map(|(_, copy)| copy);
        let readers = copies().filter(|copy| copy.state.may_read()).count();
        if readers > 1 && copies().any(|copy| copy.state.may_write()) {
            return Some(Violation::TwoWriters);
        }
        // Skip the value checks while a reported loss is unresolved.
        let truth = self.truth[line.index()]?;
        let is_stale = |copy: &CachedLine| copy.state.may_read() && copy.words.get(0) != truth;
        let memory_is_stale = self.serves(line, known).is_some_and(|word| word != truth);
        (copies().any(is_stale) || memory_is_stale).then_some(Violation::StaleCopy)
    }

    /// Encodes the state that the search keeps about `node` outside the node itself, in four bits.
    pub(super) fn circumstances(&self, node: NodeId) -> u64 {
        let once = self.once.get(node.index()).copied().flatten();
        let once = once.map_or(0, |value| 1 + u64::from(value != 0));
        let (down, lapsed) = (self.down.contains(node), self.lapsed.contains(node));
        once | u64::from(down) << 2 | u64::from(lapsed) << 3
    }

    /// Returns the fingerprint of the state outside nodes and messages, with lines permuted by
    /// `order`.
    pub(super) fn rest(&self, order: &[u8; LINES]) -> u128 {
        let mut rest = u64::from(self.failures) << 8;
        rest |= self.wrong.map_or(0, |wrong| 1 + wrong as u64) << 4;
        for (truth, place) in self.truth.iter().zip(order) {
            rest |= truth.map_or(2, |value| u64::from(value != 0)) << (2 * place);
        }
        Fingerprint::of(&rest)
    }
}
