//! A state of the whole: which states its nodes are in, and what is on its way between them.

use super::fingerprint::Fingerprint;
use super::known::Known;
use super::local::Local;
use super::{LINES, MAX_CACHES};
use crate::labs::cache::protocol::address::{Line, Word};
use crate::labs::cache::protocol::controller::{CacheController, CachedLine};
use crate::labs::cache::protocol::home::HomeLine;
use crate::labs::cache::protocol::state::DirectoryState;
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;

/// The most messages that can be on their way at once.
const MAX_FLIGHTS: usize = 24;

/// What must not be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Violation {
    /// A writer, and somebody else who may read or write.
    TwoWriters,
    /// A copy that may be read, or memory that nobody owns, does not hold what was written last.
    StaleCopy,
    /// A processor was told something else than what was written last.
    StaleRead,
    /// Something came that the tables have no entry for.
    Unexpected,
    /// Somebody waits, and nothing is on its way.
    Deadlock,
    /// Deliveries alone do not lead to where everybody is answered.
    NoQuiescence,
}

/// The messages that are on their way, by their numbers; of each channel in order.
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

    /// Takes one out, by its place.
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

/// A state of the whole. Nodes and messages are called by the numbers that [`Known`] gives them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Global {
    /// The states of the caches, and then that of their home or their bus.
    pub(super) locals: [u32; MAX_CACHES + 1],
    /// How many caches there are.
    pub(super) caches: u8,
    /// How many lines.
    pub(super) lines: u8,
    /// What is on its way.
    pub(super) flights: Flights,
    /// What was written last to each line; nothing, while what may be lost was not seen.
    pub(super) truth: [Option<Word>; LINES],
    /// What each cache may still read once, its copy being invalidated.
    pub(super) once: [Option<Word>; MAX_CACHES],
    /// Who has crashed.
    pub(super) down: NodeSet,
    /// Who uses copies though its lease is over, as a planted bug has it.
    pub(super) lapsed: NodeSet,
    /// How many failures may still happen.
    pub(super) failures: u8,
    /// What went wrong on the way here.
    pub(super) wrong: Option<Violation>,
}

impl Global {
    /// What is behind the caches, by its number.
    pub(super) const fn home(&self) -> NodeId {
        NodeId(self.caches)
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        (0..=self.caches).map(NodeId)
    }

    pub(super) fn lines(&self) -> impl Iterator<Item = Line> + use<> {
        (0..self.lines).map(Line)
    }

    /// The number of a node's state.
    pub(super) const fn local(&self, node: NodeId) -> u32 {
        self.locals[node.index()]
    }

    pub(super) fn cache<'a>(&self, node: NodeId, known: &'a Known) -> &'a CacheController {
        let Local::Cache(cache) = known.locals.get(self.local(node)) else {
            unreachable!("{node:?} is a cache");
        };
        cache
    }

    /// What is behind the caches.
    pub(super) fn memory<'a>(&self, known: &'a Known) -> &'a Local {
        known.locals.get(self.local(self.home()))
    }

    /// Who runs.
    fn running<'a>(&self, known: &'a Known) -> impl Iterator<Item = (NodeId, &'a CacheController)> {
        let up = (0..self.caches).map(NodeId).filter(|node| !self.down.contains(*node));
        up.map(|node| (node, self.cache(node, known)))
    }

    /// Who runs, and what it has of a line.
    pub(super) fn copies<'a>(
        &self,
        line: Line,
        known: &'a Known,
    ) -> impl Iterator<Item = (NodeId, &'a CachedLine)> {
        self.running(known).map(move |(node, cache)| (node, cache.line(line)))
    }

    /// Whether everybody is answered and nothing is under way.
    pub(super) fn is_quiescent(&self, known: &Known) -> bool {
        self.flights.is_empty() && !self.waits(known)
    }

    /// Whether somebody waits for something.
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

    /// What memory holds of a line, if that is what was written last.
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

    /// What is wrong with it, or went wrong on the way to it.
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
        // What may be lost is settled when somebody has it, or nobody can.
        let truth = self.truth[line.index()]?;
        let is_stale = |copy: &CachedLine| copy.state.may_read() && copy.words.get(0) != truth;
        let memory_is_stale = self.serves(line, known).is_some_and(|word| word != truth);
        (copies().any(is_stale) || memory_is_stale).then_some(Violation::StaleCopy)
    }

    /// What is to be told of a node besides its own state, as a number of few bits.
    pub(super) fn circumstances(&self, node: NodeId) -> u64 {
        let once = self.once.get(node.index()).copied().flatten();
        let once = once.map_or(0, |value| 1 + u64::from(value != 0));
        let (down, lapsed) = (self.down.contains(node), self.lapsed.contains(node));
        once | u64::from(down) << 2 | u64::from(lapsed) << 3
    }

    /// The fingerprint of what belongs to no node and no message, with lines in this order.
    pub(super) fn rest(&self, order: &[u8; LINES]) -> u128 {
        let mut rest = u64::from(self.failures) << 8;
        rest |= self.wrong.map_or(0, |wrong| 1 + wrong as u64) << 4;
        for (truth, place) in self.truth.iter().zip(order) {
            rest |= truth.map_or(2, |value| u64::from(value != 0)) << (2 * place);
        }
        Fingerprint::of(&rest)
    }
}
