//! Facts: the items that a share link consists of.
//!
//! [`scenario::link`](lockstep_scenario::link) encodes a list of facts as a link. Lab-specific
//! configuration has its own facts, which that lab writes and reads.

#![allow(missing_docs, reason = "a field without a comment holds the setting of its name")]

use lockstep_kernel::network::{LinkSettings, MessageId, Transport};
use lockstep_kernel::numbers::compact;
use lockstep_kernel::place::Place;
use lockstep_kernel::process::NodeId;
use serde::{Deserialize, Serialize};

use super::AnyConfig;
use super::parts::Element;
use super::pictures::{Detail, Picture};
use crate::lab::{Choice, LabConfig};
use crate::labs::cache::protocol::workload::Workload;
use crate::labs::locks::protocol::script::Script;
use crate::raft::store::Operation;

/// One difference from the default. **Never reordered, never removed: new ones come last.**
#[derive(Debug, Serialize, Deserialize)]
pub enum LinkField {
    Engine(u32),
    Seed(u64),
    Until(u64),
    Servers(u8),
    Clients(u8),
    ElectionTimeout(u64, u64),
    Heartbeat(u64),
    MostEntries(u32),
    Network(LinkSettings),
    DiskSync(u64, u64),
    RequestTimeout(u64),
    Retry(u64),
    Load(u64),
    Start(NodeId, u64, Option<NodeId>, Vec<(u64, Option<Operation>)>),
    Bug(#[serde(with = "compact")] u16),
    Choices(Vec<EncodedChoice>),
    Branch(u16, u64, u32, Vec<EncodedChoice>),
    Cursor(u16, u64, u32),
    Digest([u8; 8]),
    Caption(u64, u32, String, String),
    Expect(#[serde(with = "compact")] u16, u8),
    Name(u16, String),
    /// A bookmark. The second text is empty if it equals the first.
    Bookmark(u16, u64, u32, String, String),
    /// A breakpoint's kind and its argument: see `breakpoint`.
    Breakpoint(u8, #[serde(with = "compact")] u16),
    /// A setting's number and value.
    Setting(#[serde(with = "compact")] u16, u64),
    Voters(u8),
    /// A quiz: the user has to guess the planted bugs.
    Quiz,
    /// The lab's index minus one; omitted for the first lab. Later facts are relative to this lab's
    /// defaults.
    Lab(u8),
    Resources(Vec<String>),
    Script(u8, Script),
    Groups(u8),
    CollectEvery(u64),
    BackOff(u64),
    Caches(u8),
    Homes(u8),
    Bus,
    Lines(u8),
    Words(u8),
    ReliableLinks,
    Workload(Workload),
    Transport(Transport),
    /// The choices of a branch that the user made interactively, as alternating run lengths: the
    /// user's, the script's, and so on. The last length is implied and omitted.
    ByHand(u16, Vec<u16>),
    /// A branch on which the rest of its parent's script applies, except for the choices at these
    /// moments. Each is the microseconds since the previous one, and the steps taken at its time.
    Follows(u16, Vec<(u64, u32)>),
    Hour(u64),
    /// The query that the caption at this index asks.
    Ask(u16, String),
    /// An assertion of the caption at this index: a query and its expected answer.
    Granted(u16, String, String),
    Brokers(u8),
    Members(u8),
    Consumers(u8),
    Producers(u8),
    Ledger,
    Work(u64, u64),
    Nodes(u8),
    /// The branch of the caption at this index, unless it is the first branch.
    ToldOn(u16, u16),
    /// The real incident behind the scenario: year, month, day and the report's URL.
    Source(u16, u8, u8, String),
    /// The title. Here and below, the second text is empty if it equals the first.
    Title(String, String),
    /// The answers offered by the caption at this index, and the index of the correct one.
    Answers(u16, u8, Vec<(String, String)>),
    /// The caption's question, on a separate line. If the text is empty, the page words it.
    Question(u16, String, String),
    /// A breakpoint that is a condition rather than a single event: its index among the
    /// breakpoints, and its text.
    Condition(u16, String),
    /// The branch that the cursor's branch is compared with.
    Compare(u16),
    /// A question of the caption at this index: from when on was this outcome inevitable?
    Decided(u16, String),
    /// A question of the caption at this index: which answers can this query still give?
    Possible(u16, String),
    /// The shop's item at this index: its stock and its initial price.
    Item(u8, u32, u32),
    /// The parameter at this index of a declared lab's manifest.
    Parameter(u8, u64),
    /// The page shows the metrics in place of the picture.
    Metrics,
    /// The page shows one layer of the run: the index of that layer's lab.
    Layer(u8),
    /// A part of an exercise or a hand-in.
    Exercise(ExerciseField),
    /// The name of a node, and its place.
    Place(String, Place),
    /// The round trip between two places, in microseconds.
    RoundTrip(Place, Place, u64),
    /// The start of a configuration that is run side by side with the scenario's. The facts that
    /// follow describe it.
    Beside,
    /// The choices of a branch that continue a move, in the form of [`Self::ByHand`].
    Joined(u16, Vec<u16>),
    /// The user's program: the version of its sandbox, and its code.
    Program(u8, String),
    /// The user's Go program: the version of its sandbox, and the hash of its file.
    GoProgram(u8, String),
    /// The picture of the caption at this index.
    Show(u16, Vec<ShowField>),
    /// The screen that the run opens with.
    Screen(Vec<ShowField>),
    /// The number of groups in the queue's load, and the time at which it ends, in microseconds.
    LoadShape(u8, Option<u64>),
    /// The run before a change: its seed, its choices, and those of them that are made by hand and
    /// joined, as in those facts. The facts of its configuration follow.
    Before(u64, Vec<EncodedChoice>, Vec<u16>, Vec<u16>),
}

/// A part of a picture or a screen. **Never reordered, never removed: new ones come last.**
#[derive(Debug, Serialize, Deserialize)]
pub enum ShowField {
    /// The index of the layer's lab.
    Layer(u8),
    Picture(Picture),
    Subject(NodeId),
    Observer(NodeId),
    Range(u64, u64),
    Scene(u8),
    Metric(u8),
    Detail(Detail),
    /// The next term of the log that is asked about.
    Term(u64),
    Story(bool),
    /// The selected node.
    Node(NodeId),
    /// The selected message.
    Message(MessageId),
    /// The step and the ordinal of the selected event.
    Event(u32, u32),
    Panel(u8),
    Aspect(u8),
    /// A part that is left out.
    Without(Element),
}

/// A part of an exercise or a hand-in. **Never reordered, never removed: new ones come last.**
#[derive(Debug, Serialize, Deserialize)]
pub enum ExerciseField {
    Task(String, String),
    /// The greatest number of moves, and their earliest time in microseconds.
    Limits(u8, u64),
    /// The name of a kind of move, and the nodes that it may name.
    Allow(String, Vec<NodeId>),
    /// A line of the goal: its condition, and its description in both languages.
    Goal(String, String, String),
    FewestMoves(u8),
    /// A group of nodes whose roles a variant shuffles.
    Roles(Vec<NodeId>),
    /// The longest delay of a variant, and the time from which it applies, in microseconds.
    Delay(u64, u64),
    Value(u32),
    CommonSeed,
    /// The student number, the reason and the number of tries.
    HandIn(String, String, u16),
    NamedSetting(#[serde(with = "compact")] u16, u64),
    /// The address of a set of problems, and the tries and the answer at each place.
    Answers(String, Vec<(u16, u32)>),
}

/// A choice in a link: the microseconds since the previous choice, the steps taken at its time, and
/// the choice itself.
#[derive(Debug, Serialize, Deserialize)]
pub struct EncodedChoice(pub u64, pub u32, pub Choice);

/// Returns the facts for the lab-specific configuration that differs from the default, `usual`.
pub fn own_facts(config: &LabConfig, usual: &LabConfig) -> Vec<LinkField> {
    match (&config.own, &usual.own) {
        (AnyConfig::Locks(locks), AnyConfig::Locks(usual)) => locks.facts(usual),
        (AnyConfig::Cache(cache), AnyConfig::Cache(usual)) => cache.facts(usual),
        (AnyConfig::Generals(generals), AnyConfig::Generals(usual)) => generals.facts(usual),
        (AnyConfig::Queue(brokers), AnyConfig::Queue(usual)) => brokers.facts(usual),
        (AnyConfig::Detectors(own), AnyConfig::Detectors(usual)) => own.facts(usual),
        (AnyConfig::System(own), AnyConfig::System(usual)) => own.facts(usual),
        (AnyConfig::Declared(own), AnyConfig::Declared(usual)) => own.facts(usual),
        _ => Vec::new(),
    }
}

/// Applies a lab-specific fact. Returns `false` if the lab does not know the fact.
pub fn set_own(config: &mut LabConfig, fact: LinkField) -> bool {
    match &mut config.own {
        AnyConfig::Raft => false,
        AnyConfig::Locks(locks) => locks.set_fact(fact),
        AnyConfig::Cache(cache) => cache.set_fact(fact),
        AnyConfig::Generals(generals) => generals.set_fact(&fact),
        AnyConfig::Queue(brokers) => brokers.set_fact(&fact),
        AnyConfig::Detectors(detectors) => detectors.set_fact(&fact),
        AnyConfig::System(system) => system.set_fact(fact),
        AnyConfig::Declared(own) => own.set_fact(&fact),
    }
}
