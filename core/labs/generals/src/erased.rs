//! What the framework needs of the lab's values, which it holds without knowing their types.

use lockstep_framework::lab::Lab;
use lockstep_framework::lab::view::kind::MessageKind;
use lockstep_framework::registry::config::TypedConfig;
use lockstep_framework::registry::messages::{LabPayload, LabTraceEvent};
use lockstep_framework::registry::view::TypedView;
use lockstep_kernel::process::NodeId;

use crate::GeneralsConfig;
use crate::party::message_kind;
use crate::protocol::{Message, TraceEvent};
use crate::view::{GeneralView, GeneralsView};

impl TypedConfig for GeneralsConfig {
    fn lab(&self) -> Lab {
        Lab::Generals
    }
}

impl TypedView for GeneralsView {
    fn lab(&self) -> Lab {
        Lab::Generals
    }

    fn conditions(&self) -> Vec<(NodeId, bool, bool)> {
        self.0.iter().map(GeneralView::condition).collect()
    }
}

impl LabPayload for Message {
    fn lab(&self) -> Lab {
        Lab::Generals
    }

    fn kind(&self) -> MessageKind {
        message_kind(*self)
    }
}

impl LabTraceEvent for TraceEvent {
    fn lab(&self) -> Lab {
        Lab::Generals
    }

    fn name(&self) -> &'static str {
        Self::name(*self)
    }
}
