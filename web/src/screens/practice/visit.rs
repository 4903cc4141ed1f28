//! The way back to a round from the run that one of its answers has led to. It outlasts a reload.
//!
//! Its body in the store is the round's address, and then a digest of the run once that is open.
//! This code is in the lazy UI, because a reload in that run needs nothing else of practice.

use lockstep_core::sim::digest::Digest;

use crate::screens::screen::Screen;
use crate::shared::run::Run;
use crate::store::{Kind, Slot, Store};

fn slot() -> Slot {
    Kind::Round.slot("visit")
}

/// Returns the body for a visit from `address` to a run, which its origin and title identify.
fn body(address: &str, run: &Run) -> String {
    let mut digest = Digest::new();
    digest.text(run.origin.name());
    digest.text(&run.title.english);
    format!("{address} {}", digest.value())
}

/// Records that the round on this screen is about to be left for a run.
pub(super) fn leave(store: &mut Store, screen: &Screen) {
    store.put(&slot(), &screen.fragment());
}

/// Keeps the way back for as long as the watched run is shown.
pub(crate) fn follow(store: &mut Store, screen: &Screen, run: &Run) {
    let Some(stored) = store.read(&slot()) else { return };
    match stored.split_once(' ') {
        None if screen.is_practice() => {}
        None => store.put(&slot(), &body(stored, run)),
        Some((address, _)) if !screen.is_practice() && stored == body(address, run) => {}
        Some(_) => store.clear(&slot()),
    }
}

/// Returns the screen of the round that the open run was reached from.
pub(crate) fn way_back(store: &Store) -> Option<Screen> {
    Screen::of_fragment(store.read(&slot())?.split(' ').next()?)
}
