//! What links say, fact by fact.
//!
//! How a list of facts becomes a link is the business of [`scenario::link`](crate::scenario::link).
//! What is of one lab alone is said by facts of its own, which that lab makes and reads.

use serde::{Deserialize, Serialize};

use super::OwnConfig;
use crate::lab::Choice;
use crate::lab::LabConfig;
use crate::labs::cache::protocol::workload::Workload;
use crate::labs::locks::protocol::script::Script;
use crate::raft::store::Operation;
use crate::sim::network::{LinkSettings, Transport};
use crate::sim::numbers::compact;
use crate::sim::process::NodeId;

/// One thing that differs from the default. **Never reordered, never removed: new ones come last.**
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Fact {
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
    Choices(Vec<Deed>),
    Branch(u16, u64, u32, Vec<Deed>),
    Cursor(u16, u64, u32),
    Digest([u8; 8]),
    Caption(u64, u32, String, String),
    Expect(#[serde(with = "compact")] u16, u8),
    Name(u16, String),
    /// The second text is empty where it is the same.
    Bookmark(u16, u64, u32, String, String),
    /// The kind of a breakpoint, and what it names: see `breakpoint`.
    Breakpoint(u8, #[serde(with = "compact")] u16),
    /// What is switched on: the setting's number, and what it is set to.
    Setting(#[serde(with = "compact")] u16, u64),
    Voters(u8),
    /// The planted bugs are to be guessed.
    Quiz,
    /// Which lab it is, where it is not the first: its place after that. Defaults are that lab's
    /// from here on.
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
    /// Which of a branch's choices a person made who played: how many, how many after them are of
    /// the script, and so on in turn. The last of these numbers is left out: it is what remains.
    ByHand(u16, Vec<u16>),
    /// On this branch its parent's later script goes on, but for the choices at these moments:
    /// microseconds since the one before, and steps taken at its time.
    Follows(u16, Vec<(u64, u32)>),
    Hour(u64),
    /// What the caption of this place asks.
    Ask(u16, String),
    /// What it takes for granted: a query, and its answer.
    Granted(u16, String, String),
    Brokers(u8),
    Members(u8),
    Consumers(u8),
    Producers(u8),
    Ledger,
    Work(u64, u64),
    Nodes(u8),
    /// The caption of this place is told on another branch than the first.
    ToldOn(u16, u16),
    /// What has happened: year, month and day, and where the report is.
    Source(u16, u8, u8, String),
    /// The second text is empty where it is the same, here and below.
    Title(String, String),
    /// Answers to what the caption of this place asks, and the place of the right one.
    Answers(u16, u8, Vec<(String, String)>),
    /// The question of this caption, in a line of its own; without a text the page words it.
    Question(u16, String, String),
    /// What playing stops at, where it is more than something that happens: its place among the
    /// breakpoints, and its text.
    Condition(u16, String),
    /// The cursor's branch is compared with this one.
    Compare(u16),
    /// The caption of this place asks from when on it was to end so.
    Decided(u16, String),
    /// It asks what this query can answer.
    Possible(u16, String),
    /// The item of this place: how many pieces there are, and its first price.
    Item(u8, u32, u32),
    /// The parameter at this index of a declared lab's manifest.
    Parameter(u8, u64),
}

/// A choice: microseconds since the one before, steps taken at its time, and what is done.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Deed(pub(crate) u64, pub(crate) u32, pub(crate) Choice);

/// What differs in what is of one lab alone.
pub(crate) fn own_facts(config: &LabConfig, usual: &LabConfig) -> Vec<Fact> {
    match (&config.own, &usual.own) {
        (OwnConfig::Locks(locks), OwnConfig::Locks(usual)) => locks.facts(usual),
        (OwnConfig::Cache(cache), OwnConfig::Cache(usual)) => cache.facts(usual),
        (OwnConfig::Generals(generals), OwnConfig::Generals(usual)) => generals.facts(usual),
        (OwnConfig::Brokers(brokers), OwnConfig::Brokers(usual)) => brokers.facts(usual),
        (OwnConfig::Detectors(own), OwnConfig::Detectors(usual)) => own.facts(usual),
        (OwnConfig::System(own), OwnConfig::System(usual)) => own.facts(usual),
        (OwnConfig::Declared(own), OwnConfig::Declared(usual)) => own.facts(usual),
        _ => Vec::new(),
    }
}

/// Sets what a fact says of one lab alone. `false`: this lab knows no such fact.
pub(crate) fn set_own(config: &mut LabConfig, fact: Fact) -> bool {
    match &mut config.own {
        OwnConfig::Raft => false,
        OwnConfig::Locks(locks) => locks.set_fact(fact),
        OwnConfig::Cache(cache) => cache.set_fact(fact),
        OwnConfig::Generals(generals) => generals.set_fact(&fact),
        OwnConfig::Brokers(brokers) => brokers.set_fact(&fact),
        OwnConfig::Detectors(detectors) => detectors.set_fact(&fact),
        OwnConfig::System(system) => system.set_fact(fact),
        OwnConfig::Declared(own) => own.set_fact(&fact),
    }
}
