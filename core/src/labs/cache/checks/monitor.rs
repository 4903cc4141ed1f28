//! What watches the cache: it shows each step to every check.
//!
//! A step changes one node, and the node says which lines it touched. Of each line is remembered
//! who may read and who may write it, as sets, so that a step costs the same however many nodes
//! there are. Operations that the step has finished come first, in their order, and carry the
//! record of what was written last on; then the copies that the node has after the step are
//! compared with it.

use super::circumstances::{Circumstances, Missing, has_broken};
use super::evidence::{Evidence, Seen, states};
use super::progress::Progress;
use super::record::{CacheRecord, HomeRecord, LineRecord};
use super::{CacheCheck, Findings};
use crate::check::findings::Place;
use crate::check::{Assumption, Failure, Now, Verdict};
use crate::labs::cache::protocol::address::{Address, Line, Word, Words};
use crate::labs::cache::protocol::assignment::Assignment;
use crate::labs::cache::protocol::node::{CacheNode, LinkLayer, Node};
use crate::labs::cache::protocol::operation::{Operated, Operation, Outcome};
use crate::labs::cache::protocol::placement::Placement;
use crate::labs::cache::protocol::state::CacheState;
use crate::labs::cache::protocol::table::Interconnect;
use crate::sim::node_set::NodeSet;
use crate::sim::old::OldRule;
use crate::sim::process::{NodeId, Process};
use crate::sim::world::{Stepped, World};

/// A node after a step, as the checks see it.
#[derive(Clone, Copy)]
pub struct Look<'a, N> {
    /// Which.
    pub node: NodeId,
    /// What runs on it.
    pub process: &'a N,
    /// Whether it runs.
    pub up: bool,
    /// The lines that it touched, a bit for each.
    pub touched: u64,
    /// What its own clock shows, in microseconds.
    pub clock_us: u64,
    /// Where the run is.
    pub now: Now,
    /// Whether a cache may use what it has of a line, as far as its lease goes. It is asked only
    /// where something is wrong if it may.
    pub uses: &'a dyn Fn(NodeId, Line) -> bool,
    /// The session of a cache with a home, if it runs and its lease lasts by its own clock.
    pub lease: &'a dyn Fn(NodeId, NodeId) -> Option<u32>,
    /// In which state a cache has a line. It is asked only where something is wrong.
    pub state: &'a dyn Fn(NodeId, Line) -> CacheState,
}

impl<'a, N> Look<'a, N> {
    /// The same, at what runs on it as what it is.
    fn at<M>(&self, process: &'a M) -> Look<'a, M> {
        let Self { node, up, touched, clock_us, now, uses, lease, state, .. } = *self;
        Look { node, process, up, touched, clock_us, now, uses, lease, state }
    }
}

/// Watches the cache.
#[derive(Clone, Debug)]
pub struct CacheMonitor {
    pub(super) placement: Placement,
    /// The home that has taken each shard over last.
    pub(super) assignment: Assignment,
    /// The node that keeps the memory behind the homes, if there is one.
    pub(super) store: Option<NodeId>,
    links: LinkLayer,
    pub(super) lines: Vec<LineRecord>,
    pub(super) caches: Vec<CacheRecord>,
    pub(super) homes: Vec<HomeRecord>,
    /// Since when each processor waits, in microseconds.
    waits: Vec<Option<u64>>,
    pub(super) circumstances: Circumstances,
    pub(super) missing: Missing,
    progress: Progress,
    /// The same while caches are down.
    progress_without: Progress,
    /// How many copies a cache may have: by the rule of old, as many as it ever might.
    capacity: u8,
    /// Who waited too long while a node or a link failed, and since when, in microseconds.
    forsaken: Option<(usize, u64)>,
    /// When somebody meddled last, in microseconds.
    pub(super) surveyed_us: u64,
    /// Whether there were leases when it looked last.
    leasing: Option<bool>,
    /// Whether a cache with a bound on its write-backs has ever had what memory had not.
    pub(super) bounded: bool,
    changed: bool,
    /// The nodes that have a part in the cache.
    members: NodeSet,
    pub(super) findings: Findings,
}

impl CacheMonitor {
    /// Watches so many lines of these nodes, whose messages `links` carry.
    #[must_use]
    pub fn new(placement: Placement, lines: u8, links: LinkLayer) -> Self {
        Self {
            placement,
            assignment: Assignment::new(placement),
            store: None,
            links,
            lines: vec![LineRecord::default(); usize::from(lines)],
            caches: vec![CacheRecord::default(); usize::from(placement.caches)],
            homes: vec![HomeRecord::default(); placement.homes().count()],
            waits: vec![None; usize::from(placement.caches)],
            circumstances: Circumstances::default(),
            missing: Missing::default(),
            progress: Progress::default(),
            progress_without: Progress::default(),
            capacity: u8::MAX,
            forsaken: None,
            surveyed_us: 0,
            leasing: None,
            bounded: false,
            changed: true,
            members: NodeSet::EMPTY,
            findings: Findings::default(),
        }
    }

    /// What a check says of the run so far. Where nobody was answered yet, nothing is said of
    /// answers, nor while somebody waits whom a fault keeps from being answered; and where nothing
    /// was ever to be written back in time, nothing of losses' bound.
    #[must_use]
    pub fn verdict(&self, check: CacheCheck) -> Verdict {
        let waits = |(place, since_us): (usize, u64)| self.waits[place] == Some(since_us);
        let is_reached = match check {
            CacheCheck::Answered => self.progress.is_reached() && !self.forsaken.is_some_and(waits),
            CacheCheck::LossBounded => self.bounded,
            CacheCheck::DeadGivenUp => self.progress_without.is_reached(),
            _ => true,
        };
        self.findings.verdict(check, is_reached)
    }

    /// What was written last to a line; or, where that was reported as lost, what is left.
    #[must_use]
    pub fn latest(&self, line: Line) -> &Words {
        &self.lines[line.index()].words
    }

    /// Returns the oldest operation of a cache that is up, if it is overdue.
    pub(crate) fn overdue(&self, now_us: u64) -> Option<crate::check::Overdue> {
        let since_us = self.waits.iter().flatten().min()?;
        crate::check::Overdue::after(*since_us, self.progress.bound_us(), now_us)
    }

    /// The checks that failed, each with its first failure.
    pub fn failures(&self) -> impl Iterator<Item = (CacheCheck, &Failure)> {
        self.findings.failures()
    }

    /// Whether nobody waits, and no line is on its way to another state.
    fn is_quiet(&self) -> bool {
        let is_stable = |line: &LineRecord| {
            line.unstable.is_empty() && !line.busy && line.directory.is_stable()
        };
        self.waits.iter().all(Option::is_none) && self.lines.iter().all(is_stable)
    }

    /// Whether the network is whole now, and somebody waits who has waited since before it was.
    #[must_use]
    pub fn is_settling(&self) -> bool {
        let mut waits = self.waits.iter().flatten();
        // Who asks within a lease may still find a copy with a cache that is down.
        let is_old = |since_us: u64| {
            self.progress.is_old(since_us)
                || self
                    .progress_without
                    .is_old(since_us.saturating_sub(self.circumstances.lease_us))
        };
        self.missing.links().is_none() && waits.any(|since_us| is_old(*since_us))
    }

    /// Looks at the world as it begins. `of`: the node of the cache that a process is; by place,
    /// where it can be a cache and a home.
    pub fn begin<P: Process>(&mut self, world: &World<P>, of: impl Fn(&P, usize) -> Option<&Node>) {
        let all = Stepped { node: None, meddled: true };
        self.observe(all, world, of);
    }

    /// Looks at the world after a step.
    pub fn observe<P: Process>(
        &mut self,
        stepped: Stepped,
        world: &World<P>,
        of: impl Fn(&P, usize) -> Option<&Node>,
    ) {
        if stepped.meddled {
            let first = world.nodes().first().and_then(|node| of(&node.process, 0));
            // On a bus, a lease is a number without meaning.
            let leasing = first.map(Node::setup).filter(|setup| setup.variant().leases);
            let lease_us = leasing.map_or(0, |setup| setup.features.lease_us);
            let capacity = first.map_or(0, |node| node.setup().features.capacity);
            let keeps =
                self.leasing.is_some() && world.surroundings().rules.has(OldRule::SettingsUnheard);
            self.capacity = if keeps { self.capacity.max(capacity) } else { capacity };
            let has_part = |node: &NodeId| of(&world.node(*node).process, 0).is_some();
            let all = (0..u8::try_from(world.nodes().len()).expect("at most 64 nodes")).map(NodeId);
            self.members = all.filter(has_part).collect();
            let circumstances = Circumstances::of(world, self.members, self.links, lease_us);
            let now = circumstances.leases();
            let has_changed = self.leasing.replace(now).is_some_and(|before| before != now);
            let circumstances = Circumstances {
                // A connection breaks by what was sent while messages were lost, however late.
                breakable: circumstances.breakable || self.circumstances.breakable,
                home_failed: self.lacks_a_home(world),
                switched: has_changed && (!world.is_idle() || !self.is_quiet()),
                ..circumstances
            };
            self.survey(circumstances, world.now_us());
        } else {
            self.settle();
        }
        if self.circumstances.breakable
            && !self.circumstances.broken
            && stepped.node.is_some_and(|node| has_broken(world, self.members, node))
        {
            let circumstances = Circumstances { broken: true, ..self.circumstances };
            self.survey(circumstances, world.now_us());
        }
        match stepped.node {
            Some(node) => self.observe_node(node, world, &of),
            None => {
                for node in 0..world.nodes().len() {
                    let node = NodeId(u8::try_from(node).expect("at most 64 nodes"));
                    self.observe_node(node, world, &of);
                }
            }
        }
        let now_us = world.now_us();
        // A home repeats its requests to the store, as reliable links do.
        let repeats = self.links == LinkLayer::Reliable || self.store.is_some();
        let is_over = !self.circumstances.leases() && !repeats && world.is_idle();
        let first = || self.waits.iter().position(Option::is_some);
        // Nothing is on its way any more, or somebody has waited for too long.
        let late = is_over.then(first).flatten().or_else(|| {
            let is_due = self.progress.is_due(now_us);
            is_due.then(|| self.progress.look(now_us, self.waits.iter().copied()))?
        });
        if let Some(late) = late {
            self.unanswered(late, world.into());
        }
        if self.progress_without.is_fault_free()
            && self.progress_without.is_due(now_us)
            && let Some(late) = self.progress_without.look(now_us, self.waits.iter().copied())
        {
            self.waits_too_long(CacheCheck::DeadGivenUp, late, world.into());
        }
    }

    fn observe_node<P: Process>(
        &mut self,
        node: NodeId,
        world: &World<P>,
        of: impl Fn(&P, usize) -> Option<&Node>,
    ) {
        for place in 0..1 + usize::from(self.placement.gap > 0) {
            let Some(process) = of(&world.node(node).process, place) else { return };
            self.observe_part(node, process, world, &of);
        }
    }

    fn observe_part<P: Process>(
        &mut self,
        node: NodeId,
        process: &Node,
        world: &World<P>,
        of: impl Fn(&P, usize) -> Option<&Node>,
    ) {
        let there = world.node(node);
        // A home has a number of its own.
        let node = process.setup().node;
        let (up, now, touched) = (there.up, Now::from(world), process.touched());
        let clock_us = there.clock.shows_us(world.now_us());
        let uses = |node: NodeId, line: Line| {
            let there = world.node(node);
            let cache = of(&there.process, 0).and_then(Node::cache);
            let clock_us = there.clock.shows_us(world.now_us());
            cache.is_some_and(|cache| cache.controller().may_use(line, clock_us))
        };
        let lease = |node: NodeId, home: NodeId| {
            let there = world.node(node);
            let cache = of(&there.process, 0).and_then(Node::cache).filter(|_| there.up)?;
            let controller = cache.controller();
            let (_, session) = controller.sessions().find(|(with, _)| *with == home)?;
            let until_us = controller.lease_until_us(home)?;
            (there.clock.shows_us(world.now_us()) < until_us).then_some(session.number)
        };
        let state = |node: NodeId, line: Line| {
            let cache = of(&world.node(node).process, 0).and_then(Node::cache);
            cache.map_or(CacheState::I, |cache| cache.controller().line(line).state)
        };
        let (uses, lease, state) = (&uses, &lease, &state);
        let look = Look { node, process, up, touched, clock_us, now, uses, lease, state };
        match process {
            Node::Cache(cache) => self.observe_cache(&look.at(cache)),
            Node::Home(_) => {
                let Some(home) = process.home() else { return };
                self.observe_home(&look.at(home));
            }
            Node::Bus(_) => {
                let Some(bus) = process.bus() else { return };
                self.observe_bus(&look.at(bus));
            }
            Node::Store(_) => {}
        }
    }

    /// Somebody meddled with the world.
    pub fn survey(&mut self, circumstances: Circumstances, now_us: u64) {
        self.circumstances = circumstances;
        self.surveyed_us = now_us.max(circumstances.late_until_us);
        self.missing.survey(&circumstances);
        let caches = self.caches.len();
        self.progress.survey((&circumstances, circumstances.is_whole()), now_us, caches);
        self.progress_without.survey(
            (&circumstances, circumstances.lacks_only_caches()),
            now_us,
            caches,
        );
        self.changed = true;
    }

    /// Time goes on after a change: notes which checks lack what they rest on.
    pub fn settle(&mut self) {
        if std::mem::take(&mut self.changed) {
            self.missing.settle(&mut self.findings);
        }
    }

    pub(super) fn fail(
        &mut self,
        check: CacheCheck,
        nodes: Vec<NodeId>,
        (line, evidence): (Option<Line>, Option<Evidence>),
        now: Now,
    ) {
        let index = line.map(|line| u64::from(line.0));
        let place =
            Place { term: None, index, evidence: evidence.map(crate::check::Evidence::Cache) };
        self.findings.fail_unless(self.missing.links(), check, nodes, place, now);
    }

    /// Looks at a cache after a step of it.
    pub fn observe_cache(&mut self, look: &Look<'_, CacheNode>) {
        let place = look.node.index();
        self.finish(look);
        let controller = look.process.controller();
        let unexpected = controller.unexpected();
        let seen = &mut self.caches[place];
        let was_up = std::mem::replace(&mut seen.up, look.up);
        let dropped = std::mem::replace(&mut seen.unexpected, unexpected) < unexpected;
        if dropped {
            self.fail(CacheCheck::NoUnexpected, vec![look.node], (None, None), look.now);
        }
        // Of a node that has crashed or come back, nothing is as it was.
        let mut touched = if was_up == look.up { look.touched } else { u64::MAX };
        touched &= u64::MAX >> (64 - self.lines.len());
        while touched != 0 {
            #[expect(clippy::cast_possible_truncation, reason = "a line is a bit of 64")]
            let line = Line(touched.trailing_zeros() as u8);
            touched &= touched - 1;
            self.compare(look, line);
        }
        if self.caches[place].copies.count_ones() > self.capacity.into() && !self.circumstances.held
        {
            self.findings.fail(CacheCheck::CapacityKept, vec![look.node], (None, None), look.now);
        }
        let bound_us = look.process.controller().bound_us();
        if bound_us != self.caches[place].bound_us {
            self.bound(look, bound_us);
        }
        if bound_us > 0 {
            self.observe_deadlines(look);
        }
    }

    /// Goes through the operations that a processor has finished.
    fn finish(&mut self, look: &Look<'_, CacheNode>) {
        let place = look.node.index();
        let record = look.process.processor().record();
        let count = record.len();
        let mut done = self.caches[place].done;
        let mut waits = None;
        while done < count {
            let operated = record.get(done).expect("it is on record");
            if operated.outcome == Outcome::Pending {
                waits = look.up.then_some(operated.invoked_us);
                break;
            }
            done += 1;
            self.account(look, operated);
            // What it has gone on with may have changed the line again.
            if done == count && operated.outcome == Outcome::Done {
                let has_waited = self.caches[place].done + 1 == count
                    && operated.invoked_us < look.now.moment.time_us;
                self.check_given_back(look, operated.operation, has_waited);
            }
        }
        self.caches[place].done = done;
        self.waits[place] = waits;
    }

    /// A processor was told that this is done, at once or after it has waited for it.
    fn check_given_back(
        &mut self,
        look: &Look<'_, CacheNode>,
        operation: Operation,
        has_waited: bool,
    ) {
        let line = operation.line();
        let state = look.process.controller().line(line).state;
        // The copy was on its way home, and the home knows nothing of that.
        let record = &self.lines[line.index()];
        let is_unheard = has_waited
            && state == CacheState::I
            && record.unstable.contains(look.node)
            && record.owner == Some(look.node)
            && self.placement.interconnect == Interconnect::Directory;
        let is_left = match operation {
            Operation::Evict(_) | Operation::Flush(_) if is_unheard => true,
            Operation::Evict(_) | Operation::Invalidate(_) => state != CacheState::I,
            Operation::Flush(_) => matches!(state, CacheState::M | CacheState::MI_A),
            _ => false,
        };
        if is_left {
            self.fail(
                CacheCheck::DoneAsAsked,
                vec![look.node],
                (Some(line), Some(Evidence::States(vec![(look.node, state)]))),
                look.now,
            );
        }
    }

    /// A processor was told this; or it will never know.
    fn account(&mut self, look: &Look<'_, CacheNode>, operated: &Operated) {
        if operated.outcome == Outcome::Unknown {
            return;
        }
        self.progress.answered();
        self.progress_without.answered();
        if operated.operation.address().is_some() && self.circumstances.leases() {
            self.check_lease(look, operated.operation.line());
        }
        match (operated.operation, operated.outcome) {
            (Operation::Read(address), Outcome::Read(value)) => self.read(look, address, value),
            (Operation::Write(address, value), Outcome::Done) => self.write(look, address, value),
            (Operation::CompareAndSwap(address, old, new), Outcome::Swapped) => {
                self.read(look, address, old);
                self.write(look, address, new);
            }
            (Operation::CompareAndSwap(address, ..), Outcome::Differed(found)) => {
                self.read(look, address, found);
            }
            _ => {}
        }
    }

    fn read(&mut self, look: &Look<'_, CacheNode>, address: Address, value: Word) {
        let Address { line, word } = address;
        let record = &mut self.lines[line.index()];
        record.recalls(|words| words.get(word) == value);
        let once = self.caches[look.node.index()].once.filter(|(once, _)| *once == line);
        let allowed = once.is_some_and(|(_, words)| words.get(word) == value);
        if record.words.get(word) != value && !allowed {
            let writer = record.writer.filter(|writer| *writer != look.node);
            let nodes = [look.node].into_iter().chain(writer).collect();
            let (written, node) = (record.words.get(word), look.node);
            let (seen, found) = (Seen::Read, value);
            let evidence = Evidence::Value { seen, node, address, found, written };
            self.fail(CacheCheck::DataValue, nodes, (Some(line), Some(evidence)), look.now);
        }
    }

    fn write(&mut self, look: &Look<'_, CacheNode>, address: Address, value: Word) {
        let record = &mut self.lines[address.line.index()];
        record.is_written(look.node, address.word, value);
        record.is_unsaved(look.node, look.clock_us);
        // Whoever else may read has something else from now on.
        let others = record.readers.without(look.node).iter();
        let others: NodeSet = others.filter(|node| (look.uses)(*node, address.line)).collect();
        if !others.is_empty() {
            let nodes: Vec<NodeId> = NodeSet::of(look.node).union(others).iter().collect();
            self.stand_side_by_side(look, address.line, nodes);
        }
    }

    /// Compares what a cache has of a line with what it may have.
    fn compare(&mut self, look: &Look<'_, CacheNode>, line: Line) {
        let copy = look.process.controller().line(line);
        let state = if look.up { copy.state } else { CacheState::I };
        let record = &mut self.lines[line.index()];
        record.enters(look.node, state);
        let copies = &mut self.caches[look.node.index()].copies;
        *copies = if state.may_read() { *copies | line.bit() } else { *copies & !line.bit() };
        if state != CacheState::M {
            record.is_let_go(look.node);
        } else if copy.words != record.memory && copy.words == record.words {
            // A stale copy may be lost: another check reports it.
            record.is_unsaved(look.node, look.clock_us);
        }
        let once = &mut self.caches[look.node.index()].once;
        match state {
            CacheState::IS_D_I if once.is_none() => *once = Some((line, record.words)),
            CacheState::IS_D_I => {}
            _ if once.is_some_and(|(other, _)| other == line) => *once = None,
            _ => {}
        }
        let is_new = self.store.is_some() && state.may_read() && copy.words != record.visible;
        if is_new && (look.uses)(look.node, line) {
            record.visible = copy.words;
        }
        // One who sleeps with a copy whose lease is over has it still and will not use it: that
        // recalls nothing.
        if state.may_read() && record.before_loss.is_some() && (look.uses)(look.node, line) {
            record.recalls(|words| *words == copy.words);
            if state == CacheState::M && copy.words == record.words {
                record.before_loss = None;
            }
        }
        let LineRecord { readers, writers, writer, .. } = *record;
        let is_stale = state.may_read() && copy.words != record.words;
        let all = readers.union(writers);
        if !writers.is_empty() && all.len() > 1 {
            let all: Vec<NodeId> = all.iter().filter(|node| (look.uses)(*node, line)).collect();
            if all.len() > 1 && all.iter().any(|node| writers.contains(*node)) {
                self.stand_side_by_side(look, line, all);
            }
        }
        if is_stale && (look.uses)(look.node, line) {
            let writer = writer.filter(|writer| *writer != look.node);
            let nodes = [look.node].into_iter().chain(writer).collect();
            let record = &self.lines[line.index()];
            let evidence = record.differs((Seen::Copy, look.node), line, &copy.words);
            self.fail(CacheCheck::DataValue, nodes, (Some(line), evidence), look.now);
        }
        self.agree(look, line);
    }

    /// These had a line at once, which no two may.
    fn stand_side_by_side(&mut self, look: &Look<'_, CacheNode>, line: Line, nodes: Vec<NodeId>) {
        let evidence = Evidence::States(states(look.state, line, &nodes));
        self.fail(CacheCheck::SingleWriter, nodes, (Some(line), Some(evidence)), look.now);
    }

    /// Handles a request that waits forever or too long. This is no violation while a node or a
    /// link has failed, nor while the user holds something up and may still release it.
    fn unanswered(&mut self, late: usize, now: Now) {
        if !self.progress.is_fault_free() {
            if self.circumstances.failed || self.circumstances.cut {
                self.forsaken = self.waits[late].map(|since_us| (late, since_us));
                self.findings.void(CacheCheck::Answered, Assumption::NodesFailed);
            }
            return;
        }
        self.waits_too_long(CacheCheck::Answered, late, now);
    }

    fn waits_too_long(&mut self, check: CacheCheck, late: usize, now: Now) {
        let node = NodeId(u8::try_from(late).expect("at most 64 nodes"));
        let evidence = self.waits[late].map(|since_us| Evidence::Waits { node, since_us });
        self.fail(check, vec![node], (None, evidence), now);
    }

    /// Whether what is remembered of each line is what the nodes have: for a test of the masks by
    /// which they say what they touched.
    #[must_use]
    pub fn is_true_to<P: Process>(
        &self,
        world: &World<P>,
        of: impl Fn(&P, usize) -> Option<&Node>,
    ) -> bool {
        (0..).map(Line).zip(&self.lines).all(|(line, record)| {
            let mut fresh = LineRecord::default();
            for (node, there) in (0..).map(NodeId).zip(world.nodes()) {
                let Some(process) = of(&there.process, 0) else { continue };
                if let Some(cache) = process.cache() {
                    let state = cache.controller().line(line).state;
                    fresh.enters(node, if there.up { state } else { CacheState::I });
                }
                if let Some(bus) = process.bus() {
                    fresh.owner = bus.line(line).owner;
                }
                if let Some(home) = process.home().filter(|_| self.assignment.home_of(line) == node)
                {
                    let home = home.line(line);
                    (fresh.directory, fresh.owner, fresh.sharers) =
                        (home.state, home.owner, home.sharers);
                }
            }
            fresh.readers == record.readers
                && fresh.writers == record.writers
                && fresh.unstable == record.unstable
                && fresh.directory == record.directory
                && fresh.owner == record.owner
                && fresh.sharers == record.sharers
        })
    }
}
