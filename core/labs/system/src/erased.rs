//! What the framework needs of the lab's values, which it holds without knowing their types.

use std::any::Any;

use lockstep_framework::lab::about::Field;
use lockstep_framework::lab::declared::Rule;
use lockstep_framework::lab::view::kind::MessageKind;
use lockstep_framework::lab::{Lab, Names, NodeName};
use lockstep_framework::registry::config::TypedConfig;
use lockstep_framework::registry::messages::{LabPayload, LabTraceEvent};
use lockstep_framework::registry::view::TypedView;
use lockstep_kernel::process::NodeId;

use crate::protocol::note::TraceEvent;
use crate::protocol::report::Report;
use crate::{SystemConfig, SystemView, log, rules};

impl TypedConfig for SystemConfig {
    fn lab(&self) -> Lab {
        Lab::System
    }

    fn layer(&self, lab: Lab) -> Option<&dyn Any> {
        match lab {
            Lab::Locks => Some(&self.locks),
            Lab::Cache => Some(&self.cache),
            Lab::Queue => Some(&self.queue),
            Lab::Detectors => Some(&self.detectors),
            _ => None,
        }
    }

    fn layer_mut(&mut self, lab: Lab) -> Option<&mut dyn Any> {
        match lab {
            Lab::Locks => Some(&mut self.locks),
            Lab::Cache => Some(&mut self.cache),
            Lab::Queue => Some(&mut self.queue),
            Lab::Detectors => Some(&mut self.detectors),
            _ => None,
        }
    }
}

impl TypedView for SystemView {
    fn lab(&self) -> Lab {
        Lab::System
    }

    fn conditions(&self) -> Vec<(NodeId, bool, bool)> {
        // Every node takes part in the queue.
        self.queue.nodes().collect()
    }

    fn cluster_leader(&self, server: NodeName) -> Option<Option<NodeName>> {
        self.locks.leader_of(server)
    }

    fn layer(&self, lab: Lab) -> Option<&dyn Any> {
        match lab {
            Lab::Locks => Some(&self.locks),
            Lab::Cache => Some(&self.cache),
            Lab::Queue => Some(&self.queue),
            Lab::Detectors => Some(&self.detectors),
            _ => None,
        }
    }
}

impl LabPayload for Report {
    fn lab(&self) -> Lab {
        Lab::System
    }

    fn kind(&self) -> MessageKind {
        MessageKind::Request
    }
}

impl LabTraceEvent for TraceEvent {
    fn lab(&self) -> Lab {
        Lab::System
    }

    fn name(&self) -> &'static str {
        Self::name(*self)
    }

    fn fields(&self, _: Names) -> Vec<Field> {
        log::fields(*self)
    }

    fn log_phrase(&self) -> Option<&'static str> {
        Some(log::phrase(*self))
    }

    fn rule(&self, _: NodeId) -> Option<&'static Rule> {
        Some(rules::of(*self)?.row())
    }
}
