//! What the framework needs of the lab's values, which it holds without knowing their types.

use lockstep_framework::lab::about::Field;
use lockstep_framework::lab::declared::Rule;
use lockstep_framework::lab::view::kind::MessageKind;
use lockstep_framework::lab::{Lab, Names};
use lockstep_framework::registry::AnyLandmark;
use lockstep_framework::registry::checks::LabEvidence;
use lockstep_framework::registry::commands::LabRequest;
use lockstep_framework::registry::config::TypedConfig;
use lockstep_framework::registry::messages::{LabPayload, LabTraceEvent};
use lockstep_framework::registry::view::{TypedMessageView, TypedView};
use lockstep_kernel::process::NodeId;

use crate::checks::Evidence;
use crate::messages::{CoherenceView, packet_kind};
use crate::protocol::event::{CacheEvent, CellLandmark, DirectoryEvent};
use crate::protocol::node::Packet;
use crate::protocol::note::TraceEvent;
use crate::protocol::operation::Operation;
use crate::protocol::state::{CacheState, DirectoryState};
use crate::seated::Seated;
use crate::{CacheConfig, CacheView, fields, log, rules};

impl TypedConfig for CacheConfig {
    fn lab(&self) -> Lab {
        Lab::Cache
    }
}

impl TypedView for CacheView {
    fn lab(&self) -> Lab {
        Lab::Cache
    }

    fn conditions(&self) -> Vec<(NodeId, bool, bool)> {
        self.nodes().collect()
    }
}

impl TypedMessageView for CoherenceView {
    fn lab(&self) -> Lab {
        Lab::Cache
    }

    fn key(&self) -> &'static str {
        "coherence"
    }
}

impl LabEvidence for Evidence {}

impl LabPayload for Packet {
    fn lab(&self) -> Lab {
        Lab::Cache
    }

    fn kind(&self) -> MessageKind {
        packet_kind(self)
    }
}

impl LabPayload for Seated {
    fn lab(&self) -> Lab {
        Lab::Cache
    }

    fn kind(&self) -> MessageKind {
        packet_kind(&self.packet)
    }
}

impl LabRequest for Operation {
    fn lab(&self) -> Lab {
        Lab::Cache
    }
}

impl LabTraceEvent for TraceEvent {
    fn lab(&self) -> Lab {
        Lab::Cache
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

    fn is_routine(&self) -> bool {
        log::is_routine(self)
    }

    fn rule(&self, _: NodeId) -> Option<&'static Rule> {
        Some(rules::of(self)?.row())
    }

    fn is_landmark(&self, number: u16) -> bool {
        self.cell().is_some_and(|cell| cell.any().number == number)
    }
}

/// The bit that marks a row number as a row of the directory table.
const OF_DIRECTORY: u8 = 0x80;

impl CellLandmark {
    /// Encodes it as its row, with the table in the highest bit, and its column.
    pub(crate) const fn bytes(self) -> [u8; 2] {
        let (state, event) = self.numbers();
        [if matches!(self, Self::Directory(..)) { OF_DIRECTORY | state } else { state }, event]
    }

    pub(crate) fn of_bytes([row, column]: [u8; 2]) -> Option<Self> {
        let (state, event) = (usize::from(row & !OF_DIRECTORY), usize::from(column));
        Some(if row & OF_DIRECTORY == 0 {
            Self::Cache(*CacheState::ALL.get(state)?, *CacheEvent::ALL.get(event)?)
        } else {
            Self::Directory(*DirectoryState::ALL.get(state)?, *DirectoryEvent::ALL.get(event)?)
        })
    }

    /// Converts it to the type that all labs share. The user can jump to a cell, but a scenario
    /// cannot stop at it.
    #[must_use]
    pub const fn any(self) -> AnyLandmark {
        AnyLandmark {
            lab: Lab::Cache,
            name: "cell",
            list: None,
            number: u16::from_be_bytes(self.bytes()),
        }
    }

    /// Returns the landmark, if it is of this lab.
    #[must_use]
    pub fn of(landmark: AnyLandmark) -> Option<Self> {
        Self::of_bytes(landmark.number.to_be_bytes()).filter(|_| landmark.lab == Lab::Cache)
    }
}
