//! What the framework needs of the lab's values, which it holds without knowing their types.

use lockstep_framework::lab::about::Field;
use lockstep_framework::lab::declared::Rule;
use lockstep_framework::lab::view::kind::MessageKind;
use lockstep_framework::lab::{Lab, Names};
use lockstep_framework::registry::commands::LabRequest;
use lockstep_framework::registry::config::TypedConfig;
use lockstep_framework::registry::messages::{LabPayload, LabTraceEvent};
use lockstep_framework::registry::view::{TypedMessageView, TypedView};
use lockstep_kernel::process::NodeId;

use crate::messages::{PacketView, packet_kind};
use crate::protocol::message::{Packet, Request};
use crate::protocol::note::TraceEvent;
use crate::{QueueConfig, QueueView, fields, log, rules};

impl TypedConfig for QueueConfig {
    fn lab(&self) -> Lab {
        Lab::Queue
    }
}

impl TypedView for QueueView {
    fn lab(&self) -> Lab {
        Lab::Queue
    }

    fn conditions(&self) -> Vec<(NodeId, bool, bool)> {
        self.nodes().collect()
    }
}

impl TypedMessageView for PacketView {
    fn lab(&self) -> Lab {
        Lab::Queue
    }

    fn key(&self) -> &'static str {
        "packet"
    }
}

impl LabPayload for Packet {
    fn lab(&self) -> Lab {
        Lab::Queue
    }

    fn kind(&self) -> MessageKind {
        packet_kind(self)
    }
}

impl LabRequest for Request {
    fn lab(&self) -> Lab {
        Lab::Queue
    }

    fn requirement(&self) -> Option<&'static str> {
        Some(Self::requirement(self))
    }
}

impl LabTraceEvent for TraceEvent {
    fn lab(&self) -> Lab {
        Lab::Queue
    }

    fn name(&self) -> &'static str {
        Self::name(self)
    }

    fn fields(&self, names: Names) -> Vec<Field> {
        fields::note_fields(self, names)
    }

    fn log_fields(&self, names: Names) -> Vec<Field> {
        log::fields(self, names)
    }

    fn log_phrase(&self) -> Option<&'static str> {
        log::phrase(self)
    }

    fn rule(&self, _: NodeId) -> Option<&'static Rule> {
        Some(rules::of(self)?.row())
    }
}
