//! The whole system's `Schema` and `Runtime`: the glue that adds the layers and the shop's
//! `protocol` and `checks` to a Raft cluster. Anything specific to one layer is delegated to that
//! layer's lab.

use lockstep_framework::check::Check;
use lockstep_framework::lab::about::Field;
use lockstep_framework::lab::cluster::answers::listed;
use lockstep_framework::lab::config::{ConfigProblem, Constraint};
use lockstep_framework::lab::machine::{
    AnyActor, AnyLeaderTask, AnyRequest, AnyStateMachine, AnyTraceEvent, Payload,
};
use lockstep_framework::lab::metrics::Meter;
use lockstep_framework::lab::monitor::AnyMonitor;
use lockstep_framework::lab::numbered::{AnyBug, AnySetting};
use lockstep_framework::lab::parts::{Runtime, Schema, Table};
use lockstep_framework::lab::query::{Subject, Topic, Witness};
use lockstep_framework::lab::{Lab, LabConfig, LabView, Names, Node};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_locks::protocol::payload::Request;
use lockstep_raft::host::Host;
use lockstep_raft::server::Server;

use super::LAYERS;
use super::answers::{
    answer, answer_in_run, check_answer, check_subject, exact_answer, named, topics,
};
use super::config::{own, own_mut};
use super::layers::Layers;
use super::meter::SystemMeter;
use super::monitor::SystemMonitor;
use crate::checks::ShopCheck;
use crate::ext::*;
use crate::protocol::old::OldRule;
use crate::protocol::report::Report;
use crate::protocol::rules::{Bug, Setting};

/// This lab's [`Runtime`], which builds its nodes and answers queries.
#[derive(Debug)]
pub struct SystemRuntime;

/// The instance of this lab's runtime.
pub static RUNTIME: SystemRuntime = SystemRuntime;

/// This lab's [`Schema`], which describes and validates its configurations.
#[derive(Debug)]
pub struct SystemSchema;

/// The instance of this lab's schema.
pub static SCHEMA: SystemSchema = SystemSchema;

/// Returns the setup of `lab`, if it is a layer.
fn layer(lab: Lab) -> Option<&'static dyn Schema> {
    LAYERS.contains(&lab).then(|| lab.schema())
}

impl Schema for SystemSchema {
    fn lab(&self) -> Lab {
        Lab::System
    }

    fn default_config(&self) -> LabConfig {
        LabConfig::of_system()
    }

    fn names(&self, config: &LabConfig) -> Names {
        own(config).names()
    }

    fn max_clients(&self) -> u8 {
        Lab::Locks.schema().max_clients()
    }

    fn check(&self, config: &LabConfig) -> Result<(), ConfigProblem> {
        own(config).check(config)
    }

    fn topics(&self) -> Vec<&'static Topic> {
        topics()
    }

    fn check_subject(
        &self,
        config: &LabConfig,
        word: &str,
        subject: Subject,
        name: &str,
    ) -> Result<(), Vec<String>> {
        check_subject(config, word, subject, name)
    }

    fn check_answer(
        &self,
        config: &LabConfig,
        word: &str,
        answer: &str,
    ) -> Result<(), Vec<String>> {
        check_answer(config, word, answer)
    }

    fn has(&self, config: &LabConfig, ask: &AnyRequest) -> bool {
        match ask {
            request
                if let Some(Request::Run(script) | Request::Extend(script)) =
                    request.get::<Request>() =>
            {
                own(config).knows(script)
            }
            _ => layer(ask.lab()).is_some_and(|layer| layer.has(config, ask)),
        }
    }

    fn setting(&self, config: &LabConfig, setting: AnySetting) -> Option<u64> {
        match setting.get::<Setting>() {
            Some(setting) => Some(own(config).features.get(setting)),
            None => layer(setting.lab())?.setting(config, setting),
        }
    }

    fn set(&self, config: &mut LabConfig, setting: AnySetting, value: u64) {
        if let Some(setting) = setting.get::<Setting>() {
            own_mut(config).features.set(setting, value);
        } else if let Some(layer) = layer(setting.lab()) {
            layer.set(config, setting, value);
        }
    }

    fn bugs(&self, config: &LabConfig) -> Vec<AnyBug> {
        let of_shop = own(config).bugs.iter().copied().map(AnyBug::from);
        LAYERS.iter().flat_map(|lab| lab.schema().bugs(config)).chain(of_shop).collect()
    }

    fn plant(&self, config: &mut LabConfig, bug: AnyBug) -> Result<(), Constraint> {
        let Some(bug) = bug.get::<Bug>() else {
            return layer(bug.lab()).ok_or(Constraint::BelongToLab)?.plant(config, bug);
        };
        own_mut(config).bugs.push(bug);
        Ok(())
    }

    fn sort_bugs(&self, config: &mut LabConfig) {
        LAYERS.iter().for_each(|lab| lab.schema().sort_bugs(config));
        own_mut(config).bugs.sort_unstable();
    }

    fn request_forms(&self, _: &LabConfig) -> &'static [(&'static str, &'static str)] {
        &[("run", "lock book x; ask price book; write below 10; ask send")]
    }

    fn table(&self) -> Table {
        crate::TABLE
    }
}

fn actor(config: &LabConfig, node: NodeId) -> AnyActor {
    AnyActor::Own(Box::new(Layers::new(config, node)))
}

impl Runtime for SystemRuntime {
    fn lab(&self) -> Lab {
        Lab::System
    }

    fn carried(&self, config: &LabConfig, group: u8) -> (AnyStateMachine, AnyLeaderTask) {
        Lab::Locks.runtime().carried(config, group)
    }

    fn housed(&self, config: &LabConfig, server: Server<AnyStateMachine>) -> Node {
        let party = actor(config, server.id());
        Node::Host(Box::new(Host::new(server, party)))
    }

    fn actors(&self, config: &LabConfig) -> Vec<AnyActor> {
        (config.servers..config.names().count()).map(|node| actor(config, NodeId(node))).collect()
    }

    /// Lets the machines forward, so that no layer needs rules of its own for one cut link.
    fn relays(&self, config: &LabConfig) -> NodeSet {
        NodeSet::first(if config.rules.has(OldRule::NoDetours) { 0 } else { config.servers })
    }

    fn monitor(&self, config: &LabConfig) -> Option<Box<dyn AnyMonitor>> {
        Some(Box::new(SystemMonitor::new(config)))
    }

    fn meter(&self) -> Option<Box<dyn Meter>> {
        Some(Box::new(SystemMeter::new()))
    }

    fn history_check(&self) -> Option<Check> {
        Lab::Locks.runtime().history_check()
    }

    fn checks(&self) -> Vec<Check> {
        LAYERS
            .iter()
            .flat_map(|lab| lab.runtime().checks())
            .chain(ShopCheck::ALL.map(Check::from))
            .collect()
    }

    fn answer(&self, view: &LabView, word: &str, about: &[&str]) -> Option<String> {
        answer(view, word, about)
    }

    fn answer_in_run(&self, run: &Witness<'_>, word: &str, about: &[&str]) -> Option<String> {
        answer_in_run(run, word, about)
    }

    fn exact_answer(&self, run: &Witness<'_>, word: &str, about: &[&str]) -> Option<String> {
        exact_answer(run, word, about)
    }

    fn named(&self, view: &LabView) -> Vec<String> {
        named(view)
    }

    fn fields(&self, payload: &Payload, names: Names) -> Vec<Field> {
        let Some(report) = payload.get::<Report>() else { return Vec::new() };
        let failed = listed(report.failed.iter().map(|node| names.name(node)));
        vec![("term", report.term.to_string()), ("failed", failed)]
    }

    fn silent(&self, note: &AnyTraceEvent) -> Option<NodeId> {
        Lab::Detectors.runtime().silent(note)
    }

    fn parse_request(&self, verb: &str, arguments: &str) -> Option<AnyRequest> {
        (verb == "run").then(|| Some(Request::Run(arguments.parse().ok()?).into()))?
    }
}
