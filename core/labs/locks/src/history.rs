//! The history of lock operations as the clients observed them, for the history checker.

use lockstep_framework::check::linearizability::{Judge, Operation, Violation};
use lockstep_framework::lab::linearizability::{
    Charge, Histories, Judging, Seen, first_in_vain_us,
};
use lockstep_framework::lab::{Lab, Session};

use crate::checks::history;
use crate::checks::history::{FencedLock, Known};
use crate::ext::*;
use crate::protocol::Owner;
use crate::protocol::client::record::Outcome;

/// Returns the lock history of a run, or `None` if the lab has no lock manager.
fn lock_history(seen: Seen<'_>) -> Option<Vec<Operation<FencedLock>>> {
    let locks = seen.config.locks()?;
    let resources: Vec<_> = (0..locks.groups).map(|group| locks.resources_of(group)).collect();
    let tables: Vec<Known<'_>> = seen
        .monitor
        .locks()?
        .moves()
        .zip(&resources)
        .map(|((moves, until_us), resources)| Known { resources, moves, until_us })
        .collect();
    let client = |(node, _)| {
        let client = seen.world.node(node).process.lock_party()?.client()?;
        Some((Owner::from(node), client.record()))
    };
    Some(history::history(seen.config.names().nodes().filter_map(client), &tables))
}

/// The lab's methods for a `Session`.
#[easy_ext::ext(SessionExt)]
pub impl Session {
    /// Returns the lock operations as the clients observed them, or `None` if the lab has no lock
    /// manager.
    fn lock_history(&self) -> Option<Vec<Operation<FencedLock>>> {
        lock_history(self.seen())
    }
}

/// The histories of the lock lab.
#[derive(Debug)]
pub struct LockHistories;

/// The history checker of this lab.
pub static HISTORIES: LockHistories = LockHistories;

impl Histories for LockHistories {
    fn lab(&self) -> Lab {
        Lab::Locks
    }

    fn judge(&self, seen: Seen<'_>, budget: u64) -> Box<dyn Judging> {
        let history = lock_history(seen).unwrap_or_default();
        Box::new(Judge::new(&history, budget))
    }

    fn fruitless_since_us(&self, seen: Seen<'_>) -> Option<u64> {
        let clients = seen.world.nodes().iter().filter_map(|it| it.process.lock_party()?.client());
        let operations = clients.flat_map(|client| client.record().iter());
        first_in_vain_us(
            operations.map(|it| (it.invoked_us, matches!(it.outcome, Outcome::Answered(_)))),
        )
    }

    fn charge(&self, seen: Seen<'_>, violation: &Violation) -> Charge {
        let history = lock_history(seen).unwrap_or_default();
        let of = |place: &usize| history.get(*place)?.action.owner.node();
        let nodes = violation.unorderable.iter().filter_map(of).collect();
        Charge { conviction: violation.clone(), nodes, explained: None }
    }
}
