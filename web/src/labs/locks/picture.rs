//! Adapts the layout to the moment: it opens Raft's strips, and seats the clients of a deadlock.

use std::rc::Rc;

use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::LocksView;

use crate::labs::locks::geometry::LockPlaces;
use crate::labs::locks::own;
use crate::shared::geometry::Layout;
use crate::shared::run::Run;

/// Opens or closes Raft's strips, if the layout has them.
pub(super) fn arrange(run: &mut Run) {
    let Some(places) = run.scene.layout.locks() else { return };
    let is_open = run.focus.shows_raft.unwrap_or_else(|| concerns_raft(run));
    if places.cast.is_open != is_open {
        let mut like = Layout::clone(&run.scene.layout);
        if let Some(own) = &mut like.own {
            own.change(|places: &mut LockPlaces| places.cast.is_open = is_open);
        }
        run.lay_out_like(&like);
    }
}

/// Seats the clients of a deadlock on its circle, and the others at their own places.
pub(super) fn seat(run: &mut Run) {
    let Some(places) = run.scene.layout.locks() else { return };
    let (seats, _) = places.seating.seats(&cycle(own(&run.scene.view)));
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

/// Tells whether the servers matter one by one: a link between two of them is faulty, or a story
/// names several servers of one cluster.
fn concerns_raft(run: &Run) -> bool {
    let view = &*run.scene.view;
    let is_server = |name: NodeName| view.servers.iter().any(|server| server.name == name);
    let mut faulty = view.cuts.iter().chain(&view.clogged);
    let is_named = |name: &&NodeName| {
        let name = name.to_string();
        run.captions.iter().any(|caption| caption.english.contains(&name))
    };
    faulty.any(|(from, to)| is_server(*from) && is_server(*to))
        || matches!(&own(view).tables[..], [table]
            if run.is_told() && table.servers.iter().filter(is_named).count() > 1)
}
