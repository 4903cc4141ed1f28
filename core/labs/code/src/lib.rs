//! The lab for users' own code: the servers run a program in JavaScript or [Go](go) in a sandbox.
//!
//! A [`Challenge`] sets the clients' workload, the faults and the checks. [`search`] looks for a
//! run in which the program fails, and [`moments`] explains one. A course's Raft is tested [`part`]
//! by part. Messages, timers and fields carry
//! the names that the program gives them, so the table lists only those of the built-in nodes.

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]
#![cfg_attr(
    not(feature = "test-support"),
    allow(unreachable_pub, reason = "`test_support` re-exports items of private modules")
)]

mod challenge;
mod checks;
mod faults;
pub mod go;
pub mod moments;
pub(crate) mod names;
pub(crate) mod node;
pub mod part;
mod picture;
pub mod search;
#[cfg(feature = "test-support")]
pub mod test_support;

pub use challenge::Challenge;
pub use checks::{Checks, Exchange, Finding, Flaw, Loss, PROGRESS_US};
pub use names::{message_kinds, stored as stored_name};
pub use node::{
    Activity, Change, Entry, Halt, Hint, LINE_FIELD, Limit, Line, Message, Node, Reason, Statement,
    Trigger, Wait,
};
pub use part::Part;
pub use picture::{ClientPicture, Picture, ServerPicture};

pub use lockstep_sandbox::Cause;

use lockstep_framework::lab::declared::{
    self, Adapter, Answers, Config, Count, Fields, Lab, Label, Manifest, Metric, Names, Number,
    Observed, Property, Protocol, RequestKind, Shape, Subject, TimerRole, Tone, Topic, declare,
};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::process::NodeId;

use node::{ClientRequest, TraceEvent};

// The framework's random runs have no program, so they keep the blank challenge.
declare! {
    /// A number that is fixed for a run.
    Parameter: Number {
        /// The task for the program. It sets the clients, the faults and the checks. `servers` is 1
        /// to 7 in `blank`, and 3 to 5 where the challenge does not fix it.
        Challenge = Number::one_of("challenge", &Challenge::NAMES).random(0, 0),
        /// The longest time that a client waits before its next request.
        Pause = Number::time_ms("client_pause", 300, 10, 1_000),
        /// The part of a course's lab that a Raft in Go is tested in, if any. It needs the
        /// challenge `raft-store`, `wasm`, and version 3 of the sandbox.
        Part = Number::one_of("part", &part::OPTIONS).random(0, 0),
    }
    /// A check.
    Check: Property {
        /// The code throws no error, and its assertions hold.
        NoError = Property::always("code_no_error"),
        /// The code stays within its limits on work, memory and messages, and within the message
        /// budget of `echo`.
        BoundedWork = Property::always("code_bounded_work"),
        /// The clients' answers are right.
        RightAnswers = Property::always("code_right_answers"),
        /// Only posted values are delivered, once, and in the order that the challenge asks for.
        RightDeliveries = Property::always("code_right_deliveries"),
        /// The code shows the fields that the challenge asks for, from the first event on.
        FieldsShown = Property::always("code_fields_shown"),
        /// Each term has at most one leader, which has heard from a majority. A message from an
        /// earlier term does not count.
        OneLeader = Property::always("code_one_leader"),
        /// Committed entries agree and hold every answered write. No follower commits an entry
        /// before a leader has, and no server's term is below that of its entries. No server that
        /// lacks a committed entry leads a later term, or could win an election.
        LogSafe = Property::always("code_log_safe"),
        /// The challenge's work is done within 5 s without faults, while a majority is up. A Raft
        /// in Go has 10 s. A test repairs all else, but may leave the most important server down:
        /// usually the leader, or else the one that answered last or sent the most messages.
        Progress = Property::within("code_progress"),
        /// A Raft in Go applies its entries without a gap, and the same ones on all servers.
        SameApplied = Property::always("code_same_applied"),
    }
    /// A timer of the kernel. A server lends them to its code's timers in this order.
    Timer: TimerRole {
        /// The first. It also ends a client's pause.
        First = TimerRole::Work,
        /// The second.
        Second = TimerRole::Retry,
        /// The third.
        Third = TimerRole::Renewal,
        /// The fourth.
        Fourth = TimerRole::Retransmission,
        /// The fifth.
        Fifth = TimerRole::Silence,
        /// The sixth.
        Sixth = TimerRole::Probe,
        /// The seventh. It also ends a client's wait for a reply.
        Seventh = TimerRole::RequestTimeout,
        /// The eighth.
        Eighth = TimerRole::Election,
        /// The timer that all further ones share.
        Shared = TimerRole::Heartbeat,
    }
    /// A kind of message that the clients send or understand.
    MessageKind: Label<Shape> {
        /// A client's request.
        Request = Label::new("request", Shape::Arrow),
        /// The answer to it.
        Reply = Label::new("reply", Shape::Tick),
        /// A hint to ask another server.
        Redirect = Label::new("redirect", Shape::Cross),
    }
    /// The state of a node.
    State: Label<Tone> {
        /// A server that shows none of the roles below, or a client between requests.
        Running = Label::new("running", Tone::Grey),
        /// A server that shows the role `follower`.
        Follower = Label::new("follower", Tone::Blue),
        /// A server that shows the role `candidate`.
        Candidate = Label::new("candidate", Tone::Amber),
        /// A server that shows the role `leader`.
        Leader = Label::new("leader", Tone::Green),
        /// A client that waits for a reply, or a Raft in Go whose calls do not return.
        Waiting = Label::new("waiting", Tone::AmberHollow),
        /// A server whose code has stopped at an error or a limit.
        Stopped = Label::new("stopped", Tone::Red),
    }
}

/// The lab's table.
pub static MANIFEST: Manifest = Manifest {
    // Row `code` of `code/config`: The program in JavaScript, as a text or a list of lines, of at
    // most 64,000 bytes. Without a program, the servers do nothing.
    // Row `wasm` of `code/config`: The SHA-256 hash of a Go program's file, in place of `code`.
    // Row `sandbox` of `code/config`: The version of the sandbox and the test, 1 to 3. Default: 3,
    // except in an old file.
    servers: Count::new(3, 1, 7),
    clients: Count::new(0, 0, 3),
    narrow,
    has_disks: true,
    delay_us: Bounds::new(5_000, 15_000),
    parameters: Parameter::ROWS,
    checks: Check::ROWS,
    requests: &[
        // Row `"client": "n1", "request": { "value": 7 }` of `code/choices`: Sends a request from
        // `"user"` to a server of `blank`. The value is 0 to 999.
        RequestKind { name: "request", arguments: &[Number::new("value", 7, 0, 999)] },
        // Row `"client": "c1", "next_request": {}` of `code/choices`: Ends a client's pause.
        RequestKind { name: "next_request", arguments: &[] },
        // Row `"client": "n1", "start_commands": { "commands": 2 }` of `code/choices`: In a part of
        // a course's lab, offers 1 to 5 commands to a server's `Start`.
        RequestKind {
            name: "start_commands",
            arguments: &[Number::new("commands", 1, 1, part::MAX_COMMANDS)],
        },
    ],
    timers: Timer::ROWS,
    messages: MessageKind::ROWS,
    states: State::ROWS,
    queries: &[
        // The server's state. It is the `role` that the code shows, if it shows one.
        Topic::new("state", &[Subject::Server], Answers::OneOf(State::NAMES)).optional(),
        // The `term` that the server shows.
        Topic::new("term", &[Subject::Server], Answers::Open).optional(),
        // The `commit` that the server shows: the number of its committed entries.
        Topic::new("commit", &[Subject::Server], Answers::Open).optional(),
    ],
    gauges: &[
        (Metric::level("code_term", "The term that a server shows.").by_node(), "term"),
        (Metric::level("code_commit", "The commit index that a server shows.").by_node(), "commit"),
    ],
    ..Manifest::of(Lab::Code)
};

/// The lab's runtime.
pub static RUNTIME: Adapter<Node> = Adapter::NEW;

lockstep_framework::register_lab!(MANIFEST, RUNTIME);

fn narrow(name: &str, _: Names, config: &Config) -> Option<Bounds> {
    let challenge = Challenge::in_config(config)?;
    match name {
        "servers" => Some(challenge.servers()),
        "part" if !go::can_have_parts(config) => Some(Bounds::new(0, 0)),
        "clients" if Part::in_config(config).is_some() => Some(Bounds::new(0, 0)),
        "clients" => Some(Bounds::new(challenge.clients().into(), challenge.clients().into())),
        _ => None,
    }
}

impl Protocol for Node {
    const MANIFEST: &'static Manifest = &MANIFEST;

    type Checker = Checks;

    fn new(id: NodeId, names: Names, config: &Config) -> Self {
        Self::create(id, names, config)
    }

    fn state(&self) -> &'static Label<Tone> {
        self.visible_state().row()
    }

    fn fields(&self) -> Fields {
        self.visible_fields()
    }

    fn timer_name(&self, timer: Timer) -> Option<&'static str> {
        self.server()?.timer_name(timer)
    }

    fn message_kind(message: &Message) -> &'static Label<Shape> {
        message.label()
    }

    fn message_fields(message: &Message) -> Fields {
        message.fields()
    }

    fn trace_event(TraceEvent(name, fields): TraceEvent) -> (&'static str, Fields) {
        (name, fields)
    }

    fn operation(kind: usize, arguments: &[u64]) -> Option<ClientRequest> {
        Some(match *arguments {
            [count] if kind == usize::from(part::START_COMMANDS) => ClientRequest::Start(count),
            [value] => ClientRequest::Request(value),
            _ => ClientRequest::NextRequest,
        })
    }

    fn facts(checks: &Checks, _: &Observed<'_, Self>) -> Fields {
        let sentence = checks.findings().first().map(|it| it.sentence(checks.names()));
        Fields::new().with("challenge", checks.challenge().name()).with("finding", sentence)
    }

    fn picture(checks: &Checks, world: &Observed<'_, Self>) -> Option<declared::Picture> {
        Some(declared::Picture::new(Picture::of(checks, world)))
    }
}
