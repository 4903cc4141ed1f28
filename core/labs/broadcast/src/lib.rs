//! The broadcast lab: a chat whose posts reach all nodes, in FIFO, causal or total order.
//!
//! Every node that has a post sends it again until each peer has acknowledged it, so a post reaches
//! all running nodes even if its author crashes. An order only decides how long a node holds a post
//! back before it delivers it. FIFO and causal order wait for posts that have already been sent, so
//! they survive any crash. Total order waits for word from every node, so one crash stops it.
//!
//! # Example
//!
//! n2's reply reaches n3 before n1's post, and is held back.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_broadcast::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'broadcast', until: '100ms', config: { order: 'causal' },
//!        choices: [{ at: '1ms', cut: ['n1', 'n3'] },
//!                  { at: '2ms', client: 'n1', ping: { to: 'n2' } }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("chat n2"), "A1 B1");
//! assert_eq!(session.answer("held n3"), "B1");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod checks;
pub mod picture;
pub mod protocol;
pub mod rules;
mod view;

use std::num::NonZeroU32;

use lockstep_framework::lab::LabConfig;
use lockstep_framework::lab::declared::{
    Adapter, Answers, Config, Count, Lab, Label, Manifest, Metric, Named, Names, Number, Property,
    RequestKind, Shape, Subject, TimerRole, Tone, Topic, Values, declare,
};
use lockstep_kernel::bounds::Bounds;

use protocol::{Member, Order};

declare! {
    /// A number that is fixed for a run.
    Parameter: Number {
        /// The order in which the nodes deliver.
        Order = Number::one_of("order", &["unordered", "fifo", "causal", "total"]),
        /// The time after which a post without an acknowledgement is sent again.
        Resend = Number::time_ms("resend_after", 300, 10, 60_000).random(40, 400),
    }
    /// A bug that can be planted.
    Bug: Named {
        /// A copy of a delivered post is delivered again.
        CopyDelivered = Named::new("copy_delivered"),
        /// Only its author sends a post again.
        NeverRelayed = Named::new("never_relayed"),
        /// A post does not wait for its author's earlier ones.
        GapSkipped = Named::new("gap_skipped"),
        /// Only the author's own entry of a vector is compared.
        VectorIgnored = Named::new("vector_ignored"),
        /// Of two posts with one timestamp, a node puts its own first.
        OwnPostWinsTie = Named::new("own_post_wins_tie"),
        /// An acknowledgement counts although it has overtaken a post of its sender.
        AckOvertakes = Named::new("ack_overtakes_post"),
    }
    /// A check.
    Check: Property {
        /// A node delivers a post at most once, and only if its author has made it.
        DeliveredOnce = Property::always("delivered_once"),
        /// A node delivers each author's posts in the order in which they were made. It applies in
        /// FIFO, causal and total order.
        FifoOrder = Property::always("fifo_order"),
        /// A node delivers a post after all that happened before it. It applies in causal and total
        /// order.
        CausalOrder = Property::always("causal_order"),
        /// Of any two chats, one begins with the other. It applies only in total order.
        TotalOrder = Property::always("total_order"),
        /// Once faults stop, all running nodes deliver what one of them has made or delivered.
        AllDeliver = Property::within("all_deliver"),
    }
    /// A timer.
    Timer: TimerRole {
        /// Sends the posts again that lack an acknowledgement.
        Resend = TimerRole::Retransmission,
    }
    /// A kind of message.
    MessageKind: Label<Shape> {
        /// A post, from its author.
        Post = Label::new("post", Shape::Envelope),
        /// A post that is sent again, or relayed.
        Copy = Label::new("copy", Shape::Boxes),
        /// An acknowledgement that only ends resending.
        Receipt = Label::new("receipt", Shape::Dot),
        /// An acknowledgement that total order also waits for.
        Ack = Label::new("ack", Shape::Tick),
        /// A message to one node, outside the chat.
        Direct = Label::new("direct", Shape::Arrow),
    }
    /// The state of a node.
    State: Label<Tone> {
        /// The node has delivered all that it has received.
        Listening = Label::new("listening", Tone::Blue),
        /// The node holds a post back.
        Holding = Label::new("holding", Tone::AmberHollow),
    }
}

/// A user's request. Its number is its index in the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    /// Row `"client": "n1", "post": {}` of `broadcast/choices`: Makes a post.
    Post,
    /// Row `"client": "n1", "reply": {}` of `broadcast/choices`: Replies to the last post of
    /// another node that this node has delivered.
    Reply,
    /// Row `"client": "n1", "ping": { "to": "n2" }` of `broadcast/choices`: Makes a post, to which
    /// `n2` replies as soon as it delivers it.
    Ping,
    /// Row `"client": "n1", "send": { "to": "n2" }` of `broadcast/choices`: Sends `n2` one message
    /// outside the chat. The problems on clocks are about such messages.
    Send,
}

const NODES: &[Number] =
    &[Number { default: 1, ..Number::one_of("to", &["n1", "n2", "n3", "n4", "n5"]) }];
const SERVER: &[Subject] = &[Subject::Server];

/// The lab's table.
pub static MANIFEST: Manifest = Manifest {
    servers: Count::new(3, 3, 5),
    narrow,
    is_replicated: true,
    has_disks: true,
    parameters: Parameter::ROWS,
    bugs: Bug::ROWS,
    checks: Check::ROWS,
    rules: rules::Rule::ROWS,
    requests: &[
        RequestKind { name: "post", arguments: &[] },
        RequestKind { name: "reply", arguments: &[] },
        RequestKind { name: "ping", arguments: NODES },
        RequestKind { name: "send", arguments: NODES },
    ],
    timers: Timer::ROWS,
    messages: MessageKind::ROWS,
    states: State::ROWS,
    queries: &[
        // A node's state: `holding` if it holds a post back, and otherwise `listening`.
        Topic::new("state", SERVER, Answers::OneOf(State::NAMES)).optional(),
        // The last eight posts that a node has delivered, in order, such as `A1 B1`.
        Topic::open("chat", SERVER, Values::Name).optional(),
        // The posts that a node holds back, at most eight.
        Topic::open("held", SERVER, Values::Name).optional(),
        // The number of posts that a node has delivered.
        Topic::new("delivered", SERVER, Answers::Open),
        // The number of posts that a node holds back.
        Topic::new("holds_back", SERVER, Answers::Open),
        // The number of deliveries of a post before one that happened before it.
        Topic::new("too_early", &[], Answers::Open),
        // Whether all chats have one order: `yes` or `no`.
        Topic::new("same_order", &[], Answers::OneOf(&["yes", "no"])),
    ],
    gauges: &[
        (Metric::level("broadcast_delivered", "A node's delivered posts.").by_node(), "delivered"),
        (Metric::level("broadcast_held", "The posts that a node holds.").by_node(), "holds_back"),
    ],
    check_answer,
    quiz,
    workload,
    ..Manifest::of(Lab::Broadcast)
};

/// The lab's runtime.
pub static RUNTIME: Adapter<Member> = Adapter::NEW;

lockstep_framework::register_lab!(MANIFEST, RUNTIME);

/// Narrows the bounds: a request can name only a node that exists.
fn narrow(name: &str, names: Names, _: &Config) -> Option<Bounds> {
    (name == "to").then(|| Bounds::new(0, u64::from(names.servers.max(1)) - 1))
}

/// Checks an answer that lists posts. Each is its author's letter, and a number from 1.
fn check_answer(config: &LabConfig, _: &str, answer: &str) -> Result<(), Vec<String>> {
    let is_post = |name: &str| {
        let mut letters = ('A'..).take(config.servers.into());
        let number = letters.find_map(|letter| name.strip_prefix(letter));
        number.is_some_and(|it| it.parse::<NonZeroU32>().is_ok())
    };
    if answer.split(' ').all(is_post) { Ok(()) } else { Err(vec!["A1 B1".to_owned()]) }
}

/// Chooses an order that a bug breaks. Each order is shared by four bugs, so it names none.
fn quiz(bug: u16, is_decoy: bool, config: &mut Config) {
    let order = match Bug::numbered(bug) {
        Some(Bug::OwnPostWinsTie | Bug::AckOvertakes) => Order::Total,
        Some(Bug::CopyDelivered | Bug::GapSkipped) if is_decoy => Order::Total,
        _ => Order::Causal,
    };
    config.parameters[usize::from(Parameter::Order)] = order as u64;
}

/// Sets up the benchmark: five nodes in causal order.
fn workload(config: &mut LabConfig) {
    config.servers = 5;
    if let Some(own) = config.declared_mut() {
        own.parameters[usize::from(Parameter::Order)] = Order::Causal as u64;
    }
}

/// Reads a run's order.
#[must_use]
pub fn order(config: &Config) -> Order {
    match config.parameter(Parameter::Order) {
        0 => Order::Unordered,
        1 => Order::Fifo,
        2 => Order::Causal,
        _ => Order::Total,
    }
}
