//! What clients saw of the whole system. A run has one history that is judged: that of its locks.

use crate::check::linearizability::Violation;
use crate::lab::Lab;
use crate::lab::linearizability::{Charge, Histories, Judging, Seen};
use crate::labs::locks;

/// The histories of the whole system.
#[derive(Debug)]
pub struct SystemHistories;

/// What judges the histories of this lab.
pub static HISTORIES: SystemHistories = SystemHistories;

impl Histories for SystemHistories {
    fn lab(&self) -> Lab {
        Lab::System
    }

    fn judge(&self, seen: Seen<'_>, budget: u64) -> Box<dyn Judging> {
        locks::HISTORIES.judge(seen, budget)
    }

    fn charge(&self, seen: Seen<'_>, violation: &Violation) -> Charge {
        locks::HISTORIES.charge(seen, violation)
    }
}
