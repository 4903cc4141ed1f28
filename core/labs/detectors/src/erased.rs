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

use crate::messages::{SpeechView, packet_kind};
use crate::protocol::message::{Packet, Request};
use crate::protocol::note::TraceEvent;
use crate::{DetectorConfig, DetectorsView, fields, log, rules};

impl TypedConfig for DetectorConfig {
    fn lab(&self) -> Lab {
        Lab::Detectors
    }
}

impl TypedView for DetectorsView {
    fn lab(&self) -> Lab {
        Lab::Detectors
    }

    fn conditions(&self) -> Vec<(NodeId, bool, bool)> {
        self.nodes().collect()
    }
}

impl TypedMessageView for SpeechView {
    fn lab(&self) -> Lab {
        Lab::Detectors
    }

    fn key(&self) -> &'static str {
        "speech"
    }
}

impl LabPayload for Packet {
    fn lab(&self) -> Lab {
        Lab::Detectors
    }

    fn kind(&self) -> MessageKind {
        packet_kind(self)
    }

    fn is_apart(&self) -> bool {
        Self::is_apart(self)
    }
}

impl LabRequest for Request {
    fn lab(&self) -> Lab {
        Lab::Detectors
    }
}

impl LabTraceEvent for TraceEvent {
    fn lab(&self) -> Lab {
        Lab::Detectors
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

    fn rule(&self, node: NodeId) -> Option<&'static Rule> {
        Some(rules::of(self, node)?.row())
    }
}
