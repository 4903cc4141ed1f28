//! Adapts the layout to the moment: it opens Raft's strips, leaves out unused resources, and seats
//! the clients of a deadlock.

use std::rc::Rc;

use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::ClientStatus;
use lockstep_core::labs::locks::view::LockerView;
use lockstep_core::scenario::show::Picture;

use crate::labs::locks::geometry::{Cast, LockPlaces};
use crate::labs::locks::own;
use crate::shared::geometry::Layout;
use crate::shared::run::Run;

/// Opens or closes Raft's strips, and chooses the resources that are drawn.
pub(super) fn arrange(run: &mut Run) {
    let Some(places) = run.scene.layout.locks() else { return };
    let is_open = match run.picture() {
        Some(Picture::Servers) => true,
        Some(Picture::Folded) => false,
        _ => concerns_raft(run),
    };
    let cast = Cast { is_open, resources: drawn_resources(run), ..places.cast };
    // Runs side by side share this choice, and the workers of another may be busy.
    let may_hide = run.is_told() && !run.window.has_columns;
    let cast = Cast { hides_workers: may_hide && are_workers_idle(run, cast), ..cast };
    if places.cast != cast {
        let mut like = Layout::clone(&run.scene.layout);
        if let Some(own) = &mut like.own {
            own.change(|places: &mut LockPlaces| places.cast = cast);
        }
        run.lay_out_like(&like);
    }
}

/// Counts the resources that get a padlock. A story of the whole system leaves out the last ones
/// until they are used, so that a large catalogue does not crowd its picture.
fn drawn_resources(run: &Run) -> u8 {
    const ALWAYS_DRAWN: usize = 2;
    let locks = own(&run.scene.view);
    let all = locks.resources.len();
    let mut pairs = locks.resources.iter().zip(&locks.vault.shelves);
    let last = pairs.rposition(|(lock, shelf)| !lock.holders.is_empty() || shelf.seen > 0);
    let used = last.map_or(0, |last| last + 1).max(ALWAYS_DRAWN).min(all);
    let folds = run.is_told() && run.scene.lab != Lab::Locks;
    u8::try_from(if folds { used } else { all }).unwrap_or(u8::MAX)
}

/// Tells whether the run has workers, of which none has had a transaction or has a fault.
fn are_workers_idle(run: &Run, cast: Cast) -> bool {
    let view = &*run.scene.view;
    let is_idle = |it: &LockerView| {
        let links = [&view.cuts, &view.clogged, &view.broken, &view.opening];
        let is_linked = links.into_iter().flatten().all(|to| it.name != to.0 && it.name != to.1);
        it.up && !it.paused && it.doing == ClientStatus::Idle && it.ended == 0 && is_linked
    };
    cast.workers > 0 && own(view).clients.iter().take(cast.workers.into()).all(is_idle)
}

/// Seats the clients of a deadlock on its circle, and the others at their own places.
pub(super) fn seat(run: &mut Run) {
    let Some(places) = run.scene.layout.locks() else { return };
    let (seats, _) = places.seats(&cycle(own(&run.scene.view)));
    if run.scene.layout.clients != seats {
        Rc::make_mut(&mut run.scene.layout).clients = seats;
    }
}

/// Lists the clients of the deadlock by their index.
pub(super) fn cycle(locks: &LocksView) -> Vec<usize> {
    locks.cycle.iter().filter_map(|name| index(locks, *name)).collect()
}

/// Returns a client's position among the clients.
pub(super) fn index(locks: &LocksView, client: NodeName) -> Option<usize> {
    locks.clients.iter().position(|it| it.name == client)
}

/// Tells whether the servers matter one by one: a link between two of them is faulty.
fn concerns_raft(run: &Run) -> bool {
    let view = &*run.scene.view;
    let is_server = |name: NodeName| view.servers.iter().any(|server| server.name == name);
    let mut faulty = view.cuts.iter().chain(&view.clogged);
    faulty.any(|(from, to)| is_server(*from) && is_server(*to))
}
