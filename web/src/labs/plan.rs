//! A key's fault that must hit a moment which is too short for a tap.

use lockstep_core::lab::{Choice, LabConfig, LabView};

/// A fault, with the events that lead up to its moment.
#[derive(Clone, Debug)]
pub struct Plan {
    pub lead_up: LeadUp,
    /// Returns the fault once its moment has come.
    pub fault: fn(&LabView) -> Option<Choice>,
}

/// The beginning of a [`Plan`].
#[derive(Clone, Debug, PartialEq)]
pub enum LeadUp {
    /// A move at the cursor.
    Move(Choice),
    /// A new run, in a lab whose protocol runs only once.
    NewRun(Box<LabConfig>),
}

impl PartialEq for Plan {
    fn eq(&self, other: &Self) -> bool {
        self.lead_up == other.lead_up && std::ptr::fn_addr_eq(self.fault, other.fault)
    }
}
