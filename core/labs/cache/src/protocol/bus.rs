//! The snooping bus, with the memory behind it.
//!
//! The bus serves one request at a time, in arrival order. It broadcasts the request to all other
//! caches, collects their replies, and answers the requester. Transactions are thus *atomic*
//! (Primer §7.2): all caches see the requests in the same order, and no directory is needed. Unlike
//! a textbook bus, this one uses messages, which have delays.
//!
//! In the Primer (the textbook cited in the `cache` module), memory keeps one bit per line, which
//! says that a cache owns the line and that memory need not answer (§7.2.1). Here, memory also
//! records which cache owns the line. It needs this to recognize a delayed write-back from a former
//! owner. The bus tolerates no failures: one cache that does not answer blocks it.

use std::collections::VecDeque;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::address::{Line, Words};
use super::bug::Bug;
use super::message::{Body, Message, Request, Transaction};
use super::note::TraceEvent;
use super::outlet::Outlet;
use super::placement::Placement;
use super::setting::SettingValues;
use super::setup::NodeConfig;

/// The state of one line in the memory behind the bus.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct BusLine {
    /// The cache that has the only copy.
    pub owner: Option<NodeId>,
    /// The contents of memory.
    pub words: Words,
}

/// The request that the bus is serving.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Serving {
    /// The requested line.
    pub line: Line,
    /// The request's transaction.
    pub transaction: Transaction,
    /// The request: `GetS` or `GetM`.
    pub request: Request,
    /// The caches that have not replied yet.
    pub unanswered: NodeSet,
    /// Whether a cache has replied that it shares the line.
    pub shares: bool,
    /// The data supplied by the owner, if there was one.
    pub words: Option<Words>,
}

/// A bus.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Bus {
    setup: NodeConfig,
    lines: Vec<BusLine>,
    waiting: VecDeque<(NodeId, Message)>,
    serving: Option<Serving>,
    unexpected: u32,
    touched: u64,
}

impl Bus {
    /// Creates the bus on `node`, with zeroed memory.
    #[must_use]
    pub fn new(node: NodeId, placement: Placement, lines: u8, features: SettingValues) -> Self {
        Self {
            setup: NodeConfig::new(node, placement, features),
            lines: vec![BusLine::default(); usize::from(lines)],
            waiting: VecDeque::new(),
            serving: None,
            unexpected: 0,
            touched: 0,
        }
    }

    /// Returns the bus's identity and settings.
    #[must_use]
    pub const fn setup(&self) -> &NodeConfig {
        &self.setup
    }

    /// Returns the bus's identity and settings for modification.
    pub const fn setup_mut(&mut self) -> &mut NodeConfig {
        &mut self.setup
    }

    /// Returns the state of `line` in memory.
    #[must_use]
    pub fn line(&self, line: Line) -> &BusLine {
        &self.lines[line.index()]
    }

    /// Returns the state of every line in memory, in order.
    #[must_use]
    pub fn lines(&self) -> &[BusLine] {
        &self.lines
    }

    /// Returns the request that the bus is serving.
    #[must_use]
    pub const fn serving(&self) -> Option<&Serving> {
        self.serving.as_ref()
    }

    /// Lists the queued requests in order, each with its sender.
    pub fn waiting(&self) -> impl Iterator<Item = &(NodeId, Message)> {
        self.waiting.iter()
    }

    /// Returns the number of unexpected messages received.
    #[must_use]
    pub const fn unexpected(&self) -> u32 {
        self.unexpected
    }

    /// Returns the bit set of lines touched since the last call.
    pub const fn take_touched(&mut self) -> u64 {
        std::mem::replace(&mut self.touched, 0)
    }

    /// Handles a message from a cache.
    pub fn receive(&mut self, from: NodeId, message: Message, outlet: &mut dyn Outlet) {
        let Message::Coherence { line, transaction, what, .. } = message else { return };
        if line.index() >= self.lines.len() {
            return;
        }
        self.touched |= line.bit();
        match what {
            // Request: queue it. The queue puts all requests in one order (Primer §7.2).
            Body::Request(_) => self.waiting.push_back((from, message)),
            // Reply to the current request: record it. The last reply ends the transaction.
            Body::Snooped { shares, words } if self.awaits(from, transaction) => {
                self.record_snoop_reply(from, shares, words);
                self.finish(outlet);
            }
            _ => {
                self.unexpected += 1;
                outlet.trace(TraceEvent::Unexpected { line });
            }
        }
        self.serve(outlet);
    }

    fn awaits(&self, from: NodeId, transaction: Transaction) -> bool {
        self.serving.is_some_and(|serving| {
            serving.transaction == transaction && serving.unanswered.contains(from)
        })
    }

    fn record_snoop_reply(&mut self, from: NodeId, shares: bool, words: Option<Words>) {
        let serving =
            self.serving.as_mut().expect("a reply belongs to the request that holds the bus");
        serving.unanswered = serving.unanswered.without(from);
        serving.shares |= shares && !self.setup.bugs.has(Bug::SharerForgotten);
        serving.words = serving.words.or(words);
    }

    /// Serves queued requests until one has to wait for replies from the caches.
    fn serve(&mut self, outlet: &mut dyn Outlet) {
        while self.serving.is_none() {
            let Some((from, message)) = self.waiting.pop_front() else { return };
            let Message::Coherence { line, transaction, what, .. } = message else { return };
            let Body::Request(request) = what else { return };
            self.touched |= line.bit();
            // Eviction: no other cache is affected, so acknowledge it without a broadcast.
            if request.is_put() {
                self.accept_write_back(from, line, request);
                self.send(from, line, transaction, Body::PutAck, outlet);
                continue;
            }
            // `GetS` or `GetM`: hold the bus until every other cache has snooped it (Primer §7.2).
            let others: NodeSet =
                self.setup.placement.caches().filter(|cache| *cache != from).collect();
            let (shares, words) = (false, None);
            let unanswered = others;
            self.serving = Some(Serving { line, transaction, request, unanswered, shares, words });
            for cache in others.iter() {
                self.send(cache, line, transaction, Body::Snoop(request), outlet);
            }
            self.finish(outlet);
        }
    }

    /// Handles an eviction by `from`. Ignores it unless `from` is the owner, because a former
    /// owner's data is out of date.
    fn accept_write_back(&mut self, from: NodeId, line: Line, request: Request) {
        let is_owner = self.line(line).owner == Some(from);
        let (stale, dropped) = (
            self.setup.bugs.has(Bug::StaleWriteBack),
            self.setup.bugs.has(Bug::WriteBackWithoutData),
        );
        let own = &mut self.lines[line.index()];
        // Without planted bugs, only the current owner's data reaches memory.
        if let Request::PutM(words) = request
            && (is_owner && !dropped || !is_owner && stale)
        {
            own.words = words;
        }
        if is_owner {
            own.owner = None;
        }
    }

    /// Answers the requester once all other caches have replied.
    fn finish(&mut self, outlet: &mut dyn Outlet) {
        let Some(serving) = self.serving.filter(|serving| serving.unanswered.is_empty()) else {
            return;
        };
        self.serving = None;
        let Serving { line, transaction, request, shares, words: supplied, .. } = serving;
        let requester = transaction.requester;
        let own = &mut self.lines[line.index()];
        // The owner's data may be newer than memory: store it.
        own.words = supplied.unwrap_or(own.words);
        let words = own.words;
        // MESI: a reader gets an exclusive copy if no other cache has one (Primer, chapter 7).
        let alone = !shares && supplied.is_none() && self.setup.features.exclusive;
        let exclusive = request == Request::GetS && alone;
        let owns =
            exclusive || request == Request::GetM && !self.setup.bugs.has(Bug::OwnerNotChanged);
        own.owner = owns.then_some(requester);
        let what =
            if exclusive { Body::ExclusiveData { words } } else { Body::Data { words, acks: 0 } };
        self.send(requester, line, transaction, what, outlet);
    }

    fn send(
        &self,
        to: NodeId,
        line: Line,
        transaction: Transaction,
        what: Body,
        outlet: &mut dyn Outlet,
    ) {
        outlet.send(to, Message::Coherence { line, transaction, session: 0, what });
    }
}
