//! What the framework needs of the lab's values, which it holds without knowing their types.

use lockstep_framework::lab::about::Field;
use lockstep_framework::lab::declared::Rule;
use lockstep_framework::lab::view::kind::MessageKind;
use lockstep_framework::lab::{Lab, Names, NodeName};
use lockstep_framework::registry::checks::LabEvidence;
use lockstep_framework::registry::commands::{LabAnswer, LabCommand, LabRequest};
use lockstep_framework::registry::config::TypedConfig;
use lockstep_framework::registry::messages::{LabPayload, LabTraceEvent};
use lockstep_framework::registry::view::TypedView;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::EngineVersion;
use lockstep_raft::state_machine::StateMachine;

use crate::landmarks::LockLandmark;
use crate::protocol::command::{Answer, Command};
use crate::protocol::note::TraceEvent;
use crate::protocol::payload::{Payload, Request};
use crate::protocol::script::ScriptError;
use crate::protocol::table::LockTable;
use crate::{LockConfig, LocksView, fields, log, rules};

impl TypedConfig for LockConfig {
    fn lab(&self) -> Lab {
        Lab::Locks
    }
}

impl TypedView for LocksView {
    fn lab(&self) -> Lab {
        Lab::Locks
    }

    fn conditions(&self) -> Vec<(NodeId, bool, bool)> {
        self.nodes().collect()
    }

    fn cluster_leader(&self, server: NodeName) -> Option<Option<NodeName>> {
        self.leader_of(server)
    }
}

impl LabPayload for Payload {
    fn lab(&self) -> Lab {
        Lab::Locks
    }

    fn kind(&self) -> MessageKind {
        fields::payload_kind(self)
    }
}

impl LabCommand for Command {
    fn lab(&self) -> Lab {
        Lab::Locks
    }

    fn kind(&self) -> &'static str {
        "lock"
    }

    fn is_read(&self) -> bool {
        LockTable::is_read(self)
    }

    fn is_remembered(&self) -> bool {
        LockTable::remembers(self)
    }
}

impl LabAnswer for Answer {}

impl LabEvidence for ScriptError {}

impl LabRequest for Request {
    fn lab(&self) -> Lab {
        Lab::Locks
    }

    fn implied_verb(&self) -> Option<&'static str> {
        matches!(self, Self::Run(_)).then_some("run")
    }

    fn repeats_wrongly(&self, rules: EngineVersion) -> bool {
        Self::repeats_wrongly(self, rules)
    }
}

impl LabTraceEvent for TraceEvent {
    fn lab(&self) -> Lab {
        Lab::Locks
    }

    fn name(&self) -> &'static str {
        Self::name(self)
    }

    fn fields(&self, names: Names) -> Vec<Field> {
        fields::note_fields(self, names)
    }

    fn log_phrase(&self) -> Option<&'static str> {
        log::phrase(self)
    }

    fn rule(&self, _: NodeId) -> Option<&'static Rule> {
        Some(rules::of(self)?.row())
    }

    fn is_landmark(&self, number: u16) -> bool {
        LockLandmark::ALL.get(usize::from(number)).is_some_and(|it| it.is_told_by(self))
    }
}
