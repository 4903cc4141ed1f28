//! The clients' history in the whole system. Only the history of the locks is checked.

use lockstep_framework::check::linearizability::Violation;
use lockstep_framework::lab::Lab;
use lockstep_framework::lab::linearizability::{Charge, Histories, Judging, Seen};
use lockstep_locks as locks;

/// The history checker of the whole system. It delegates to that of the lock lab.
#[derive(Debug)]
pub struct SystemHistories;

/// The instance of this lab's history checker.
pub static HISTORIES: SystemHistories = SystemHistories;

impl Histories for SystemHistories {
    fn lab(&self) -> Lab {
        Lab::System
    }

    fn judge(&self, seen: Seen<'_>, budget: u64) -> Box<dyn Judging> {
        locks::HISTORIES.judge(seen, budget)
    }

    fn fruitless_since_us(&self, seen: Seen<'_>) -> Option<u64> {
        locks::HISTORIES.fruitless_since_us(seen)
    }

    fn charge(&self, seen: Seen<'_>, violation: &Violation) -> Charge {
        locks::HISTORIES.charge(seen, violation)
    }
}
