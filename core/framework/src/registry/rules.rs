//! The rules of the typed labs' own protocols. Raft's are in [`cluster`](crate::lab::cluster), and
//! a declared lab's in its manifest.

use lockstep_kernel::process::NodeId;

use super::Lab;
use super::messages::AnyTraceEvent;
use crate::lab::declared::Rule;
use crate::labs::{cache, detectors, locks, queue, system};

impl Lab {
    /// Lists the rules of a typed lab's own protocol, without those of Raft and of its layers.
    #[must_use]
    pub const fn typed_rules(self) -> &'static [Rule] {
        match self {
            Self::Locks => locks::rules::Rule::ROWS,
            Self::Cache => cache::rules::Rule::ROWS,
            Self::Queue => queue::rules::Rule::ROWS,
            Self::Detectors => detectors::rules::Rule::ROWS,
            Self::System => system::rules::Rule::ROWS,
            _ => &[],
        }
    }
}

impl AnyTraceEvent {
    /// Returns the rule that fires in this trace event of `node`, if any.
    #[must_use]
    pub fn rule(&self, node: NodeId) -> Option<&'static Rule> {
        match self {
            Self::Lock(note) => Some(locks::rules::of(note)?.row()),
            Self::Cache(note) => Some(cache::rules::of(note)?.row()),
            Self::Generals(_) => None,
            Self::Queue(note) => Some(queue::rules::of(note)?.row()),
            Self::Detector(note) => Some(detectors::rules::of(note, node)?.row()),
            Self::Shop(note) => Some(system::rules::of(*note)?.row()),
            Self::Declared(event) => event.rule,
        }
    }
}
