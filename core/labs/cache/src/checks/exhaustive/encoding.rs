//! The fingerprint of a state, which is invariant under renumbering of caches and lines.
//!
//! Each node and each message has one fingerprint per permutation of caches and lines. Their sum is
//! the state's fingerprint under that permutation (*Zobrist hashing*), and the smallest sum is the
//! canonical one. Context from the rest of the state, such as a message's position in its channel,
//! is encoded as a number that modifies the part's fingerprint.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::fingerprint::Fingerprint;
use super::global::Global;
use super::known::Known;
use super::local::{Flight, Local};
use super::{LINES, MAX_CACHES, Model};
use crate::protocol::address::{Line, Word};
use crate::protocol::bus::Bus;
use crate::protocol::controller::CacheController;
use crate::protocol::home::{Grant, Home};
use crate::protocol::message::{Body, Message, Request, Transaction};
use crate::protocol::operation::Operation;

/// All permutations of three caches. Each maps a node to its new index; the last entry is not a
/// cache and stays fixed. The permutations of two caches come first.
const ORDERS: [[u8; MAX_CACHES + 1]; 6] =
    [[0, 1, 2, 3], [1, 0, 2, 3], [0, 2, 1, 3], [1, 2, 0, 3], [2, 0, 1, 3], [2, 1, 0, 3]];

/// Both orders of two lines.
const LINE_ORDERS: [[u8; LINES]; 2] = [[0, 1], [1, 0]];

/// The index that stands for no node.
const NOBODY: u64 = 7;

/// The number of bits below the transaction ranks in the number that modifies a fingerprint.
const OWN_BITS: usize = 8;
/// The width of one rank in that number.
const RANK_BITS: usize = 4;

/// The contribution of a node or a message to the fingerprints of states.
#[derive(Debug)]
pub(super) struct Code {
    /// The part's fingerprint under each permutation of lines and of caches.
    fingerprints: [[u128; ORDERS.len()]; LINE_ORDERS.len()],
    /// The transactions whose numbers matter, each with its slot under each permutation of lines.
    transactions: Vec<(Transaction, [usize; LINE_ORDERS.len()])>,
}

impl Code {
    pub(super) fn of(thing: &impl Coded) -> Self {
        let fingerprints = LINE_ORDERS.map(|lines| {
            ORDERS.map(|caches| {
                let mut fingerprint = Fingerprint::new();
                thing.encode(&Order { caches, lines }, &mut fingerprint);
                fingerprint.get()
            })
        });
        let (of_lines, held) = thing.transactions();
        let of_lines = (0..).map(Line).zip(of_lines).filter_map(|(line, transaction)| {
            Some((transaction?, LINE_ORDERS.map(|order| usize::from(order[line.index()]))))
        });
        // The slots of the messages' transactions follow those of the lines.
        let held = (LINES..).zip(held);
        let held = held.map(|(place, transaction)| (transaction, [place; LINE_ORDERS.len()]));
        Self { fingerprints, transactions: of_lines.chain(held).collect() }
    }
}

/// A part of a state that has a `Code`.
pub(super) trait Coded {
    /// Hashes this part under the permutation `order`, omitting transaction numbers.
    fn encode(&self, order: &Order, into: &mut Fingerprint);

    /// Returns the transactions whose numbers matter: those open on lines, and those of messages.
    fn transactions(&self) -> ([Option<Transaction>; LINES], Vec<Transaction>);
}

/// A permutation of caches and a permutation of lines.
pub(super) struct Order {
    caches: [u8; MAX_CACHES + 1],
    lines: [u8; LINES],
}

fn bit(value: Word) -> u64 {
    u64::from(value != 0)
}

impl Order {
    fn place(&self, node: NodeId) -> u64 {
        self.caches[node.index()].into()
    }

    fn place_of(&self, node: Option<NodeId>) -> u64 {
        node.map_or(NOBODY, |node| self.place(node))
    }

    fn set(&self, nodes: NodeSet) -> u64 {
        nodes.iter().map(|node| 1 << self.place(node)).sum()
    }

    fn line(&self, line: Line) -> u64 {
        self.lines[line.index()].into()
    }

    /// Lists the entries of `lines` in permuted order.
    fn in_order<'a, T>(&self, lines: &'a [T]) -> impl Iterator<Item = &'a T> {
        let order = self.lines;
        (0..LINES).filter_map(move |place| lines.get(usize::from(order[place])))
    }

    /// Encodes a message as one word. Data values are only 0 or 1.
    fn message(&self, message: &Message) -> u64 {
        let (line, transaction, session, what) = match message {
            Message::Coherence { line, transaction, session, what } => {
                (line, transaction, session, what)
            }
            Message::Renew { session, .. } => return 30 | u64::from(*session) << 32,
            Message::Renewed { session, .. } => return 31 | u64::from(*session) << 32,
            Message::Assigned { .. } => unreachable!("the search has no store"),
        };
        let value = what.words().map_or(0, |words| bit(words.get(0)));
        let (kind, aside) = match what {
            Body::Request(request) => (kind(*request), 0),
            Body::ForwardGetS => (6, 0),
            Body::ForwardGetM => (7, 0),
            Body::Invalidate => (8, 0),
            Body::PutAck => (9, 0),
            Body::Data { acks, .. } => (10, u64::from(*acks)),
            Body::ExclusiveData { .. } => (11, 0),
            Body::InvalidateAck => (12, 0),
            Body::Snoop(request) => (12 + kind(*request), 0),
            Body::Snooped { shares, words } => {
                (18, u64::from(*shares) | u64::from(words.is_some()) << 1)
            }
            Body::Done { .. } => (19, 0),
            Body::RecoveredData { .. } => (20, 0),
            Body::RecoveredAck { sharer } => (21, self.place(*sharer)),
        };
        let requester = self.place(transaction.requester);
        kind | value << 5
            | requester << 6
            | self.line(*line) << 8
            | aside << 9
            | u64::from(*session) << 32
    }

    fn push_held<'a>(
        &self,
        held: impl ExactSizeIterator<Item = &'a (NodeId, Message)>,
        into: &mut Fingerprint,
    ) {
        into.push(held.len() as u64);
        for (from, message) in held {
            into.push(self.message(message) | self.place(*from) << 20);
        }
    }
}

impl Coded for Flight {
    fn encode(&self, order: &Order, into: &mut Fingerprint) {
        into.push(order.place(self.from) | order.place(self.to) << 2);
        into.push(order.message(&self.message));
    }

    fn transactions(&self) -> ([Option<Transaction>; LINES], Vec<Transaction>) {
        ([None; LINES], transactions_of([&self.message]))
    }
}

impl Coded for Local {
    fn encode(&self, order: &Order, into: &mut Fingerprint) {
        into.push(order.place(self.node()));
        match self {
            Self::Cache(cache) => encode_cache(cache, order, into),
            Self::Home(home) => encode_home(home, order, into),
            Self::Bus(bus) => encode_bus(bus, order, into),
        }
    }

    fn transactions(&self) -> ([Option<Transaction>; LINES], Vec<Transaction>) {
        let mut of_lines = [None; LINES];
        let held = match self {
            Self::Cache(cache) => {
                let requester = cache.setup().node;
                for (own, copy) in of_lines.iter_mut().zip(cache.lines()) {
                    let transaction = Transaction { requester, number: copy.transaction };
                    *own = copy.state.awaits_copy().then_some(transaction);
                }
                cache.stalled()
            }
            Self::Home(home) => {
                for (own, line) in of_lines.iter_mut().zip(home.lines()) {
                    *own = line.open.map(|grant| grant.transaction);
                }
                home.stalled()
            }
            Self::Bus(_) => &[],
        };
        (of_lines, transactions_of(held.iter().map(|(_, message)| message)))
    }
}

fn transactions_of<'a>(messages: impl IntoIterator<Item = &'a Message>) -> Vec<Transaction> {
    let transaction = |message: &Message| match message {
        Message::Coherence { transaction, .. } => Some(*transaction),
        Message::Renew { .. } | Message::Renewed { .. } | Message::Assigned { .. } => None,
    };
    messages.into_iter().filter_map(transaction).collect()
}

/// Hashes a cache's pending operation, session, copies and stalled messages.
fn encode_cache(cache: &CacheController, order: &Order, into: &mut Fingerprint) {
    let asked = cache.asked().map_or(0, |asked| {
        let kind = match asked.operation {
            Operation::Read(_) => 1,
            Operation::Write(_, value) => 2 + bit(value),
            Operation::CompareAndSwap(_, old, _) => 4 + bit(old),
            _ => 6,
        };
        kind | u64::from(asked.compared.is_some()) << 3 | order.line(asked.operation.line()) << 4
    });
    let (_, session) = cache.sessions().next().expect("there is a home");
    let leased = u64::from(session.renewed_us.is_some());
    into.push(asked | leased << 5 | u64::from(session.number) << 8);
    for copy in order.in_order(cache.lines()) {
        let acks = u64::from((copy.acks + 8).unsigned_abs() & 15);
        let state = u64::from(copy.state.number());
        let acknowledged = order.set(copy.acknowledged);
        into.push(state | bit(copy.words.get(0)) << 8 | acks << 9 | acknowledged << 13);
    }
    order.push_held(cache.stalled().iter(), into);
}

fn encode_home(home: &Home, order: &Order, into: &mut Fingerprint) {
    for own in order.in_order(home.lines()) {
        let state = u64::from(own.state.number());
        let (owner, value) = (order.place_of(own.owner), bit(own.words.get(0)));
        into.push(state | owner << 3 | value << 6 | order.set(own.sharers) << 7);
    }
    if home.setup().variant().leases {
        for own in order.in_order(home.lines()) {
            into.push(own.open.map_or(0, |grant| encode_grant(grant, order)));
        }
        let all = (0..).map(NodeId).zip(home.tenancies());
        let mut tenancies = [0; MAX_CACHES];
        for (cache, tenancy) in all {
            let place = usize::try_from(order.place(cache)).expect("it is small");
            let heard = u64::from(tenancy.heard_us.is_some());
            tenancies[place] = 1 | heard << 1 | u64::from(tenancy.number) << 2;
        }
        tenancies.into_iter().for_each(|tenancy| into.push(tenancy));
    }
    order.push_held(home.stalled().iter(), into);
}

fn encode_grant(grant: Grant, order: &Order) -> u64 {
    let Grant { transaction, writes, supplier, is_home, sharers, orphaned } = grant;
    let flags = [writes, is_home, orphaned].into_iter().map(u64::from);
    let flags = flags.fold(1, |flags, flag| flags << 1 | flag);
    let requester = order.place(transaction.requester);
    flags | requester << 4 | order.place_of(supplier) << 6 | order.set(sharers) << 9
}

fn encode_bus(bus: &Bus, order: &Order, into: &mut Fingerprint) {
    for own in order.in_order(bus.lines()) {
        into.push(order.place_of(own.owner) | bit(own.words.get(0)) << 3);
    }
    into.push(bus.serving().map_or(0, |serving| {
        let requester = order.place(serving.transaction.requester);
        let words = serving.words.map_or(0, |words| 1 + bit(words.get(0)));
        kind(serving.request)
            | order.line(serving.line) << 4
            | requester << 5
            | order.set(serving.unanswered) << 7
            | u64::from(serving.shares) << 11
            | words << 12
    }));
    let waiting: Vec<_> = bus.waiting().copied().collect();
    order.push_held(waiting.iter(), into);
}

const fn kind(request: Request) -> u64 {
    match request {
        Request::GetS => 1,
        Request::GetM => 2,
        Request::PutS => 3,
        Request::PutE => 4,
        Request::PutM(_) => 5,
    }
}

/// The bit set of live transaction numbers of each cache. With leases, these numbers identify stale
/// replies, but only their equality and order matter.
#[derive(Default)]
struct Ranks([u64; MAX_CACHES]);

impl Ranks {
    fn note(&mut self, code: &Code) {
        for (transaction, _) in &code.transactions {
            self.0[transaction.requester.index()] |= bit_of(*transaction);
        }
    }

    /// Packs the ranks of a node's or message's transactions into one number.
    fn of(&self, code: &Code, lines: usize) -> u64 {
        let rank = |(transaction, places): &(Transaction, [usize; LINE_ORDERS.len()])| {
            let older = self.0[transaction.requester.index()] & (bit_of(*transaction) - 1);
            u64::from(1 + older.count_ones()) << (OWN_BITS + RANK_BITS * places[lines])
        };
        code.transactions.iter().map(rank).sum()
    }
}

fn bit_of(transaction: Transaction) -> u64 {
    1_u64.checked_shl(transaction.number).expect("a shortest way has few transactions")
}

impl Model {
    /// Returns the fingerprint of a state. States with equal fingerprints are treated as equal.
    pub(super) fn fingerprint_of(&self, state: &Global, known: &Known) -> u128 {
        let orders = match (self.symmetry, self.caches) {
            (false, _) => 1,
            (true, 2) => 2,
            (true, _) => ORDERS.len(),
        };
        let line_orders = if self.symmetry && self.lines > 1 { LINE_ORDERS.len() } else { 1 };
        // Pair each node and each message in flight with a number that encodes its context.
        let nodes = state
            .nodes()
            .map(|node| (known.locals.code(state.local(node)), state.circumstances(node)));
        let flights = self
            .in_channels(state, known)
            .map(|(flight, place)| (known.flights.code(flight), u64::from(place)));
        let parts = nodes.chain(flights);
        let mut ranks = None;
        if self.features.lease_us > 0 {
            let mut all = Ranks::default();
            parts.clone().for_each(|(code, _)| all.note(code));
            ranks = Some(all);
        }
        let mut least = u128::MAX;
        for (lines, order) in LINE_ORDERS.iter().enumerate().take(line_orders) {
            let mut sums = [state.rest(order); ORDERS.len()];
            for (code, own) in parts.clone() {
                let number = own | ranks.as_ref().map_or(0, |ranks| ranks.of(code, lines));
                let fingerprints = &code.fingerprints[lines];
                if number == 0 {
                    for (sum, it) in sums.iter_mut().zip(fingerprints) {
                        *sum = sum.wrapping_add(*it);
                    }
                } else {
                    // An odd factor keeps different fingerprints different.
                    let factor = Fingerprint::of(&number) | 1;
                    for (sum, it) in sums[..orders].iter_mut().zip(fingerprints) {
                        *sum = sum.wrapping_add(it.wrapping_mul(factor));
                    }
                }
            }
            least = sums[..orders].iter().fold(least, |least, sum| least.min(*sum));
        }
        least
    }
}
