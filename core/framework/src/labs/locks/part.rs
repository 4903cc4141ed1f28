//! The lock lab's `Schema` and `Runtime`: the glue that adds its `protocol` and `checks` to a Raft
//! cluster.

use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;

use super::LockConfig;
use super::answers::{answer, answer_in_run, check_answer, check_subject, named, topics};
use super::config::MAX_LOCKERS;
use super::fields::{command_words, payload_fields};
use super::meter::LockMeter;
use crate::check::Check;
use crate::lab::about::Field;
use crate::lab::config::{ConfigProblem, Constraint};
use crate::lab::machine::carried::{ActorOf, LeaderTaskOf};
use crate::lab::machine::{AnyActor, AnyLeaderTask, AnyRequest, AnyStateMachine, Command, Payload};
use crate::lab::metrics::Meter;
use crate::lab::monitor::AnyMonitor;
use crate::lab::numbered::{AnyBug, AnySetting};
use crate::lab::parts::{Runtime, Schema, settings_and_bugs};
use crate::lab::query::{Subject, Topic, Witness};
use crate::lab::{Lab, LabConfig, LabView, Names};
use crate::labs::locks::checks::{LockCheck, LockMonitor};
use crate::labs::locks::protocol::payload::Request;
use crate::labs::locks::protocol::table::LockTable;
use crate::raft::setting::SettingValues;
use crate::registry::AnyConfig;

/// The lock lab's part.
#[derive(Debug)]
pub struct LocksPart;

/// The instance of this lab's part.
pub static RUNTIME: LocksPart = LocksPart;

/// The lock lab's setup.
#[derive(Debug)]
pub struct LocksSetup;

/// The instance of this lab's setup.
pub static SCHEMA: LocksSetup = LocksSetup;

impl LabConfig {
    /// Returns the default lock lab: three nearby servers with the Raft features of a production
    /// cluster, and three clients. It must never change, because links omit default values.
    #[must_use]
    pub fn of_locks() -> Self {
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
            own: AnyConfig::Locks(LockConfig::default()),
            ..Self::default()
        }
    }
}

fn own(config: &LabConfig) -> &LockConfig {
    config.locks().expect("it is a lock lab")
}

impl Schema for LocksSetup {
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
            AnyRequest::Lock(Request::Run(script) | Request::Extend(script)) => !script.is_order(),
            other => matches!(other, AnyRequest::Lock(_)),
        }
    }

    settings_and_bugs!(Lock, locks, locks_mut);
}

impl Runtime for LocksPart {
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
        LockCheck::watched().map(Check::Lock).collect()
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
            Command::Lock(command) => command_words(command, client, names),
            other => other.to_string(),
        }
    }

    fn fields(&self, payload: &Payload, _: Names) -> Vec<Field> {
        if let Payload::Lock(payload) = payload { payload_fields(payload) } else { Vec::new() }
    }
}
