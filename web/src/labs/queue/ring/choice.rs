//! Chooses between the lines and the ring.

use lockstep_core::scenario::show::Picture;
use lockstep_core::sim::process::NodeId;

use super::{geometry, is_shown};
use crate::shared::geometry::Layout;
use crate::shared::run::Run;

/// Returns the broker whose arcs are highlighted until the members change.
pub(super) fn subject(run: &Run) -> Option<NodeId> {
    run.focus.subject.or_else(|| run.step_show().filter(|_| run.is_told())?.subject)
}

/// Returns the reader's picture, or else that of the story's step, which the laboratory keeps.
pub(in crate::labs::queue) fn wanted(run: &Run) -> Option<Picture> {
    run.focus.picture.or_else(|| run.step_show()?.picture)
}

/// Shows the ring if it is wanted, and else the lines.
pub(in crate::labs::queue) fn arrange(run: &mut Run) {
    let shown = &run.scene.layout;
    let wants_ring = wanted(run) == Some(Picture::Ring);
    if shown.is_map() || wants_ring == is_shown(shown) {
        return;
    }
    let like = if wants_ring {
        geometry::layout(run.session.names(), run.window.room(), shown.told)
    } else {
        Layout { own: None, ..Layout::clone(shown) }
    };
    run.lay_out_like(&like);
    // The pictures may leave out different parts of the view.
    run.refresh();
}
