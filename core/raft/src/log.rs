//! The replicated log (Raft §5.3).
//!
//! Indexes begin at 1; index 0 stands for the empty prefix, whose term is 0. Clones of a log share
//! their storage, so it is cheap to copy one for the disk or for a saved state of the simulation.
//!
//! Each entry has a *prefix hash* of the log up to and including that entry. Only the simulator's
//! checks read this hash; the protocol does not. Logs that agree up to an index have the same
//! prefix hash there, and logs that differ collide with a probability of about 1 in 2⁶⁴. So one
//! comparison checks the Log Matching Property: logs with an entry of the same index and term are
//! identical up to that entry.
//!
//! Compaction drops the entries that a snapshot covers (Raft §7). The log keeps only their
//! [`Base`]: the last index, term and configuration. The log also tracks the configurations in its
//! entries, because the newest of them is in force from the moment it is appended, even before it
//! commits (Raft §6).

use std::fmt::Debug;
use std::hash::Hash;
use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;

use super::configuration::Configuration;

/// A term (Raft §5.1): terms are numbered with consecutive integers; 0 is before the first.
pub type Term = u64;
/// A position in a log, from 1; 0 is before the first entry.
pub type Index = u64;

/// The traits that a command must implement. `Encode` adds it to the run's digest, the hash that
/// identifies a run.
pub trait Command: Clone + Eq + Hash + Debug + Encode {}
impl<C: Clone + Eq + Hash + Debug + Encode> Command for C {}

/// The content of an entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Payload<C> {
    /// A state machine command. The `Rc` lets the servers' logs share one copy of the command. The
    /// client's record of its operations can share that copy too.
    Command(Rc<C>),
    /// A no-op. A new leader commits one to learn which entries are committed (Raft §8).
    Blank,
    /// A new cluster configuration (Raft §6). Boxed, because it is rare and would otherwise enlarge
    /// every entry.
    Configuration(Box<Configuration>),
}

/// An entry's payload and the request that it came from.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Proposal<C> {
    /// The client that waits for the answer. `None` if the leader proposed the entry itself, or if
    /// it was in the log when the run started.
    pub client: Option<NodeId>,
    /// The client's number for the request.
    pub request: u64,
    /// Whether servers check the request against the client's session. If so, they answer a
    /// duplicate without executing it again. The proposing leader stores this choice in the entry,
    /// so that all servers treat the entry alike.
    pub in_session: bool,
    /// The payload.
    pub payload: Payload<C>,
    hash: u64,
}

impl<C: Command> Proposal<C> {
    /// Creates a proposal for a client's command.
    #[must_use]
    pub fn new(client: NodeId, request: u64, command: Rc<C>) -> Self {
        Self::of(Some(client), request, Payload::Command(command))
    }

    /// Marks the proposal as part of its client's session.
    #[must_use]
    pub fn in_session(self) -> Self {
        let mut digest = Digest::new();
        digest.word(self.hash);
        Self { in_session: true, hash: digest.value(), ..self }
    }

    /// Creates a proposal for a command that is in the log when the run starts.
    #[must_use]
    pub fn preset(command: C) -> Self {
        Self::of(None, 0, Payload::Command(Rc::new(command)))
    }

    /// Creates a proposal that comes from the leader itself, such as a no-op or a configuration.
    #[must_use]
    pub fn own(payload: Payload<C>) -> Self {
        Self::of(None, 0, payload)
    }

    fn of(client: Option<NodeId>, request: u64, payload: Payload<C>) -> Self {
        let mut digest = Digest::new();
        digest.word(client.map_or(0, |client| u64::from(client.0) + 1));
        digest.word(request);
        match &payload {
            Payload::Command(command) => command.encode(&mut digest),
            Payload::Blank => digest.word(1 << 32),
            Payload::Configuration(configuration) => {
                digest.word(2 << 32);
                configuration.encode(&mut digest);
            }
        }
        Self { client, request, in_session: false, payload, hash: digest.value() }
    }

    /// Returns the command, if the payload is one.
    #[must_use]
    pub const fn command(&self) -> Option<&Rc<C>> {
        match &self.payload {
            Payload::Command(command) => Some(command),
            Payload::Blank | Payload::Configuration(_) => None,
        }
    }
}

/// A log entry: its content and the term in which a leader received it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry<C> {
    /// The term in which a leader received the entry.
    pub term: Term,
    /// The entry's content.
    pub proposal: Rc<Proposal<C>>,
}

impl<C> Encode for Entry<C> {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.term);
        digest.word(self.proposal.hash);
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Slot<C> {
    entry: Entry<C>,
    prefix_hash: u64,
}

/// A summary of the compacted prefix of a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Base {
    /// The index of the last compacted entry; 0 if there is none.
    pub index: Index,
    /// The term of that entry.
    pub term: Term,
    /// The prefix hash at that entry.
    pub prefix_hash: u64,
    /// The configuration in effect at that entry.
    pub configuration: Configuration,
}

/// A configuration entry, linked to the previous one.
#[derive(Debug, PartialEq, Eq, Hash)]
struct Changed {
    index: Index,
    configuration: Configuration,
    before: Option<Rc<Self>>,
}

/// A log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log<C: Clone> {
    base: Base,
    slots: SharedList<Slot<C>>,
    /// The newest configuration entry after the base, if any.
    changed: Option<Rc<Changed>>,
}

impl<C: Clone> Default for Log<C> {
    fn default() -> Self {
        Self::after(Base::default())
    }
}

impl<C: Clone> Log<C> {
    /// Creates an empty log that continues after `base`.
    #[must_use]
    pub fn after(base: Base) -> Self {
        Self { base, slots: SharedList::default(), changed: None }
    }

    /// Sets the cluster's initial configuration, which applies before the first entry.
    pub const fn begin_with(&mut self, configuration: Configuration) {
        assert!(self.base.index == 0, "only the very beginning of a log is set up");
        self.base.configuration = configuration;
    }

    /// Returns the summary of the compacted prefix.
    #[must_use]
    pub const fn base(&self) -> &Base {
        &self.base
    }

    /// Returns the first index after the compacted prefix.
    #[must_use]
    pub const fn first_index(&self) -> Index {
        self.base.index + 1
    }

    /// Returns the index of the last entry; 0 if there is none.
    #[must_use]
    pub fn last_index(&self) -> Index {
        self.base.index + self.slots.len() as Index
    }

    /// Returns the term of the last entry; 0 if there is none.
    #[must_use]
    pub fn last_term(&self) -> Term {
        self.slots.last().map_or(self.base.term, |slot| slot.entry.term)
    }

    fn slot(&self, index: Index) -> Option<&Slot<C>> {
        self.slots.get(usize::try_from(index.checked_sub(self.first_index())?).ok()?)
    }

    /// Returns the entry at `index`, or `None` if it is compacted or past the end.
    #[must_use]
    pub fn entry(&self, index: Index) -> Option<&Entry<C>> {
        self.slot(index).map(|slot| &slot.entry)
    }

    /// Returns the term at `index`, or `None` if `index` is before the [`Base`] or past the end.
    /// The base itself has a term: that of the last compacted entry, or 0 at index 0.
    #[must_use]
    pub fn term_at(&self, index: Index) -> Option<Term> {
        match index == self.base.index {
            true => Some(self.base.term),
            false => self.entry(index).map(|entry| entry.term),
        }
    }

    /// Returns the hash of the log up to and including `index`, or `None` before the base and past
    /// the end.
    #[must_use]
    pub fn prefix_hash(&self, index: Index) -> Option<u64> {
        match index == self.base.index {
            true => Some(self.base.prefix_hash),
            false => self.slot(index).map(|slot| slot.prefix_hash),
        }
    }

    /// Returns the hash of the whole log, including the compacted prefix.
    #[must_use]
    pub fn last_hash(&self) -> u64 {
        self.slots.last().map_or(self.base.prefix_hash, |slot| slot.prefix_hash)
    }

    /// Returns the latest configuration.
    #[must_use]
    pub fn configuration(&self) -> &Configuration {
        self.changed.as_ref().map_or(&self.base.configuration, |changed| &changed.configuration)
    }

    /// Returns the index of the latest configuration entry. If the log holds no such entry, returns
    /// the index of the last compacted entry, or 0.
    #[must_use]
    pub fn configuration_index(&self) -> Index {
        self.changed.as_ref().map_or(self.base.index, |changed| changed.index)
    }

    /// Returns the configuration in effect at `index`.
    #[must_use]
    pub fn configuration_at(&self, index: Index) -> &Configuration {
        let mut changed = self.changed.as_ref();
        while let Some(later) = changed.filter(|changed| changed.index > index) {
            changed = later.before.as_ref();
        }
        changed.map_or(&self.base.configuration, |changed| &changed.configuration)
    }

    /// Removes the entry at `index` and all that follow it.
    ///
    /// # Panics
    /// If `index` is not after the base.
    pub fn truncate_from(&mut self, index: Index) {
        assert!(index > self.base.index, "what a snapshot has taken over is not removed");
        if index <= self.last_index() {
            let kept = usize::try_from(index - self.first_index()).unwrap_or(usize::MAX);
            self.slots.truncate(kept);
        }
        while let Some(gone) = self.changed.as_ref().filter(|changed| changed.index >= index) {
            self.changed = gone.before.clone();
        }
        assert!(self.last_index() < index && self.configuration_index() < index);
    }

    /// Drops the entries up to and including `index`, which a snapshot now covers.
    ///
    /// # Panics
    /// If there is no such entry.
    pub fn compact(&mut self, index: Index) {
        let (Some(term), Some(prefix_hash)) = (self.term_at(index), self.prefix_hash(index)) else {
            panic!("only what is there is compacted");
        };
        let configuration = *self.configuration_at(index);
        let last_index = self.last_index();
        let mut kept = SharedList::default();
        for later in index + 1..=last_index {
            self.slot(later).cloned().into_iter().for_each(|slot| kept.push(slot));
        }
        let mut later = Vec::new();
        let mut changed = self.changed.take();
        while let Some(one) = changed.filter(|changed| changed.index > index) {
            later.push((one.index, one.configuration));
            changed = one.before.clone();
        }
        for (index, configuration) in later.into_iter().rev() {
            self.note_change(index, configuration);
        }
        self.base = Base { index, term, prefix_hash, configuration };
        self.slots = kept;
        assert!(self.last_index() == last_index && self.first_index() == index + 1);
    }

    /// Overwrites the base's configuration. Only a planted bug calls this.
    pub(super) const fn overwrite_base_configuration(&mut self, configuration: Configuration) {
        self.base.configuration = configuration;
    }

    fn note_change(&mut self, index: Index, configuration: Configuration) {
        let before = self.changed.take();
        self.changed = Some(Rc::new(Changed { index, configuration, before }));
    }

    /// Appends an entry and returns its index.
    pub fn append(&mut self, entry: Entry<C>) -> Index {
        let mut digest = Digest::new();
        digest.word(self.slots.last().map_or(self.base.prefix_hash, |slot| slot.prefix_hash));
        entry.encode(&mut digest);
        let set = match &entry.proposal.payload {
            Payload::Configuration(configuration) => Some(**configuration),
            Payload::Command(_) | Payload::Blank => None,
        };
        self.slots.push(Slot { entry, prefix_hash: digest.value() });
        let index = self.last_index();
        if let Some(configuration) = set {
            self.note_change(index, configuration);
        }
        index
    }

    /// Returns up to `max_entries` entries, starting at `from`.
    ///
    /// # Panics
    /// If `from` is compacted. The caller must send the snapshot instead.
    #[must_use]
    pub fn entries_from(&self, from: Index, max_entries: u32) -> Vec<Entry<C>> {
        assert!(from >= self.first_index(), "what was dropped cannot be sent");
        let end =
            self.last_index().min(from.saturating_add(u64::from(max_entries)).saturating_sub(1));
        (from..=end).filter_map(|index| self.entry(index).cloned()).collect()
    }

    /// Returns the first uncompacted index that has the same term as `index`, or `index` itself if
    /// that is the base.
    #[must_use]
    pub fn first_of_term_at(&self, index: Index) -> Index {
        let term = self.term_at(index);
        let mut first = index;
        while first > self.first_index() && self.term_at(first - 1) == term {
            first -= 1;
        }
        first
    }

    /// Returns the last index at or before `index` whose entry has `term`, if any.
    #[must_use]
    pub fn last_of_term_before(&self, term: Term, index: Index) -> Option<Index> {
        (self.base.index.max(1)..=index.min(self.last_index()))
            .rev()
            .find(|at| self.term_at(*at).is_some_and(|found| found <= term))
            .filter(|at| self.term_at(*at) == Some(term))
    }
}

/// Tells whether a log ending in (`term`, `index`) is at least as up-to-date as one ending in
/// (`other_term`, `other_index`). The later last term wins; with equal terms, the longer log wins
/// (Raft §5.4.1).
#[must_use]
pub fn is_up_to_date(
    (term, index): (Term, Index),
    (other_term, other_index): (Term, Index),
) -> bool {
    (term, index) >= (other_term, other_index)
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use lockstep_kernel::node_set::NodeSet;

    #[derive(Clone, Debug, PartialEq, Eq, Hash)]
    pub(crate) struct Number(pub(crate) u64);

    impl Encode for Number {
        fn encode(&self, digest: &mut Digest) {
            digest.word(self.0);
        }
    }

    fn log_of(terms: &[Term]) -> Log<Number> {
        let mut log = Log::default();
        for (number, term) in (0..).zip(terms) {
            let proposal = Rc::new(Proposal::new(NodeId(9), number, Rc::new(Number(number))));
            log.append(Entry { term: *term, proposal });
        }
        log
    }

    #[test]
    fn index_zero_is_the_empty_prefix() {
        let log = log_of(&[]);
        assert_eq!((log.last_index(), log.last_term()), (0, 0));
        assert_eq!((log.term_at(0), log.term_at(1)), (Some(0), None));
        assert_eq!((log.prefix_hash(0), log.entry(0)), (Some(0), None));
    }

    #[test]
    fn prefix_hashes_agree_exactly_where_logs_do() {
        let (one, other) = (log_of(&[1, 1, 2, 2]), log_of(&[1, 1, 3, 3]));
        let agree: Vec<bool> =
            (0..=4).map(|index| one.prefix_hash(index) == other.prefix_hash(index)).collect();
        assert_eq!(agree, [true, true, true, false, false]);
    }

    #[test]
    fn truncation_leaves_what_came_before() {
        let mut log = log_of(&[1, 1, 2]);
        log.truncate_from(2);
        assert_eq!(log, log_of(&[1]));
        log.truncate_from(5);
        assert_eq!(log.last_index(), 1);
    }

    #[test]
    fn a_batch_stops_at_the_limit_and_at_the_end() {
        let log = log_of(&[1, 1, 2, 3]);
        let terms = |from, most| -> Vec<Term> {
            log.entries_from(from, most).iter().map(|entry| entry.term).collect()
        };
        assert_eq!(terms(2, 2), [1, 2]);
        assert_eq!(terms(4, 9), [3]);
        assert_eq!(terms(5, 9), [0; 0]);
    }

    #[test]
    fn the_ends_of_a_term_are_found() {
        let log = log_of(&[1, 2, 2, 2, 5]);
        assert_eq!(log.first_of_term_at(4), 2);
        assert_eq!(log.first_of_term_at(1), 1);
        assert_eq!(log.last_of_term_before(2, 5), Some(4));
        assert_eq!(log.last_of_term_before(2, 3), Some(3));
        assert_eq!(log.last_of_term_before(3, 5), None);
    }

    #[test]
    fn the_later_last_term_wins_and_then_the_longer_log() {
        assert!(is_up_to_date((3, 1), (2, 9)));
        assert!(!is_up_to_date((2, 9), (3, 1)));
        assert!(is_up_to_date((2, 5), (2, 5)));
        assert!(!is_up_to_date((2, 4), (2, 5)));
    }

    #[test]
    fn compaction_keeps_only_the_base() {
        let (whole, mut log) = (log_of(&[1, 1, 2, 2, 3]), log_of(&[1, 1, 2, 2, 3]));
        log.compact(3);
        assert_eq!((log.first_index(), log.last_index(), log.last_term()), (4, 5, 3));
        assert_eq!((log.term_at(3), log.term_at(2), log.entry(3)), (Some(2), None, None));
        for index in 3..=5 {
            assert_eq!(log.prefix_hash(index), whole.prefix_hash(index), "{index}");
        }
        assert_eq!(log.first_of_term_at(4), 4);
        assert_eq!(log.last_of_term_before(2, 5), Some(4));
        log.compact(5);
        assert_eq!((log.last_index(), log.last_term()), (5, 3));
        assert_eq!(log, Log::after(*log.base()));
    }

    #[test]
    fn the_latest_configuration_follows_the_end_of_the_log() {
        let set = |count| Configuration::of(NodeSet::first(count));
        let mut log = log_of(&[1]);
        log.begin_with(set(3));
        let entry = |count| {
            let payload = Payload::Configuration(set(count).into());
            Entry { term: 1, proposal: Rc::new(Proposal::<Number>::own(payload)) }
        };
        assert_eq!((log.append(entry(4)), log.append(entry(5))), (2, 3));
        let at =
            |log: &Log<_>| (0..=3).map(|index| *log.configuration_at(index)).collect::<Vec<_>>();
        assert_eq!(at(&log), [set(3), set(3), set(4), set(5)]);
        assert_eq!((log.configuration(), log.configuration_index()), (&set(5), 3));
        let mut compacted = log.clone();
        compacted.compact(2);
        assert_eq!((compacted.base().configuration, *compacted.configuration()), (set(4), set(5)));
        compacted.truncate_from(3);
        assert_eq!((*compacted.configuration(), compacted.configuration_index()), (set(4), 2));
        log.truncate_from(2);
        assert_eq!((log.configuration(), log.configuration_index()), (&set(3), 0));
    }
}
