//! The lock lab's `Schema` and `Runtime`: the glue that adds its `protocol` and `checks` to a Raft
//! cluster.

use std::rc::Rc;

use lockstep_framework::check::Check;
use lockstep_framework::lab::about::Field;
use lockstep_framework::lab::config::{ConfigProblem, Constraint};
use lockstep_framework::lab::machine::carried::{ActorOf, LeaderTaskOf};
use lockstep_framework::lab::machine::{
    AnyActor, AnyLeaderTask, AnyRequest, AnyStateMachine, Command, Payload,
};
use lockstep_framework::lab::metrics::Meter;
use lockstep_framework::lab::monitor::AnyMonitor;
use lockstep_framework::lab::numbered::{AnyBug, AnySetting};
use lockstep_framework::lab::parts::{Runtime, Schema, Table};
use lockstep_framework::lab::query::{Subject, Topic, Witness};
use lockstep_framework::lab::{Lab, LabConfig, LabView, Names};
use lockstep_framework::registry::AnyConfig;
use lockstep_framework::registry::commands::{LabRequest, decoded};
use lockstep_framework::settings_and_bugs;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;
use lockstep_raft::setting::SettingValues;

use super::LockConfig;
use super::answers::{answer, answer_in_run, check_answer, check_subject, named, topics};
use super::config::MAX_LOCKERS;
use super::fields::{command_words, payload_fields};
use super::meter::LockMeter;
use crate::checks::{LockCheck, LockMonitor};
use crate::ext::*;
use crate::protocol::command::Command as LockCommand;
use crate::protocol::payload::{Payload as LockPayload, Request};
use crate::protocol::script::Script;
use crate::protocol::table::LockTable;

/// The lock lab's part.
#[derive(Debug)]
pub struct LocksRuntime;

/// The instance of this lab's runtime.
pub static RUNTIME: LocksRuntime = LocksRuntime;

/// The lock lab's schema.
#[derive(Debug)]
pub struct LocksSchema;

/// The instance of this lab's schema.
pub static SCHEMA: LocksSchema = LocksSchema;

/// The lab's methods for a `LabConfig`.
#[easy_ext::ext(DefaultConfigExt)]
pub impl LabConfig {
    /// Returns the default lock lab: three nearby servers with the Raft features of a production
    /// cluster, and three clients. It must never change, because links omit default values.
    fn of_locks() -> Self {
        let features = SettingValues {
            pre_vote: true,
            check_quorum: true,
            blank_entry: true,
            ..SettingValues::default()
        };
        Self {
            servers: 3,
            clients: 3,
            network: LinkSettings {
                delay_min_us: 2 * MILLISECOND_US,
                delay_max_us: 6 * MILLISECOND_US,
                ..LinkSettings::default()
            },
            request_timeout_us: 300 * MILLISECOND_US,
            features,
            own: AnyConfig::from(LockConfig::default()),
            ..Self::default()
        }
    }
}

fn own(config: &LabConfig) -> &LockConfig {
    config.locks().expect("it is a lock lab")
}

impl Schema for LocksSchema {
    fn lab(&self) -> Lab {
        Lab::Locks
    }

    fn default_config(&self) -> LabConfig {
        LabConfig::of_locks()
    }

    fn names(&self, config: &LabConfig) -> Names {
        let (servers, clients, collector) =
            (config.servers, config.clients, own(config).groups > 1);
        Names { servers, clients, vault: true, collector, ..Names::default() }
    }

    fn max_clients(&self) -> u8 {
        MAX_LOCKERS
    }

    fn groups(&self, config: &LabConfig) -> u8 {
        own(config).groups
    }

    fn check(&self, config: &LabConfig) -> Result<(), ConfigProblem> {
        if own(config).scripts.iter().any(|(_, script)| script.is_order()) {
            return Err(ConfigProblem { field: "scripts", must: Constraint::BelongToLab });
        }
        own(config).check(config.servers, config.clients)
    }

    fn topics(&self) -> Vec<&'static Topic> {
        topics()
    }

    fn check_subject(
        &self,
        config: &LabConfig,
        _: &str,
        subject: Subject,
        name: &str,
    ) -> Result<(), Vec<String>> {
        check_subject(config, subject, name)
    }

    fn check_answer(&self, config: &LabConfig, _: &str, answer: &str) -> Result<(), Vec<String>> {
        check_answer(config, answer)
    }

    fn has(&self, _: &LabConfig, ask: &AnyRequest) -> bool {
        match ask {
            request
                if let Some(Request::Run(script) | Request::Extend(script)) =
                    request.get::<Request>() =>
            {
                !script.is_order()
            }
            other => other.get::<Request>().is_some(),
        }
    }

    settings_and_bugs!(locks, locks_mut);

    fn request_forms(&self, _: &LabConfig) -> &'static [(&'static str, &'static str)] {
        &[("run", "lock orders x; work 100ms"), ("stop", ""), ("extend", "lock orders x")]
    }

    fn table(&self) -> Table {
        crate::TABLE
    }
}

impl Runtime for LocksRuntime {
    fn lab(&self) -> Lab {
        Lab::Locks
    }

    fn history_check(&self) -> Option<Check> {
        Some(LockCheck::LockHistory.into())
    }

    fn carried(&self, config: &LabConfig, group: u8) -> (AnyStateMachine, AnyLeaderTask) {
        let locks = own(config);
        let leader_task = LeaderTaskOf::<LockTable>(locks.leader_task());
        (
            AnyStateMachine::Own(Box::new(locks.table(config, group))),
            AnyLeaderTask::Own(Box::new(leader_task)),
        )
    }

    fn actors(&self, config: &LabConfig) -> Vec<AnyActor> {
        let parties = own(config).actors(config).into_iter();
        parties.map(|party| AnyActor::Own(Box::new(ActorOf::<LockTable>(party)))).collect()
    }

    fn monitor(&self, config: &LabConfig) -> Option<Box<dyn AnyMonitor>> {
        Some(Box::new(LockMonitor::of(config.clusters())))
    }

    fn meter(&self) -> Option<Box<dyn Meter>> {
        Some(Box::new(LockMeter::default()))
    }

    fn checks(&self) -> Vec<Check> {
        LockCheck::watched().map(Check::from).collect()
    }

    fn answer(&self, view: &LabView, word: &str, about: &[&str]) -> Option<String> {
        answer(view, word, about)
    }

    fn answer_in_run(&self, run: &Witness<'_>, word: &str, about: &[&str]) -> Option<String> {
        answer_in_run(run, word, about)
    }

    fn named(&self, view: &LabView) -> Vec<String> {
        named(view)
    }

    fn command_words(&self, command: &Command, client: Option<NodeId>, names: Names) -> String {
        match command {
            command if let Some(command) = command.get::<LockCommand>() => {
                command_words(command, client, names)
            }
            other => other.to_string(),
        }
    }

    fn fields(&self, payload: &Payload, _: Names) -> Vec<Field> {
        if let Some(payload) = payload.get::<LockPayload>() {
            payload_fields(payload)
        } else {
            Vec::new()
        }
    }

    fn parse_request(&self, verb: &str, arguments: &str) -> Option<AnyRequest> {
        let request = match verb {
            "run" => Request::Run(arguments.parse().ok()?),
            "stop" if arguments.trim().is_empty() => Request::Stop,
            "extend" => Request::Extend(Script::extension(arguments).ok()?),
            _ => return None,
        };
        Some(request.into())
    }

    fn request_of(&self, bytes: &[u8]) -> Option<Rc<dyn LabRequest>> {
        decoded::<Request>(bytes)
    }
}
