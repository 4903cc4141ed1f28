//! The steppers below the picture: the quorum of each phase.

use crate::labs::Shown;
use crate::labs::declared::steppers::row;
use crate::labs::paxos::geometry::{Grid, Table};
use crate::shared::geometry::stepper::{Counted, Stepper};
use crate::shared::table::Own;
use crate::shared::words::tr;

/// Lists the steppers of the grid of ballots, or of the logs.
pub(super) fn of(shown: &Shown<'_>) -> Vec<Stepper> {
    let has_row = |own: &Own| own.get::<Grid>().is_some() || own.get::<Table>().is_some();
    if !shown.run.scene.layout.own.as_ref().is_some_and(has_row) {
        return Vec::new();
    }
    let counts = [
        (Counted::Named("phase1_quorum"), tr!(shown.language, "Promises needed")),
        (Counted::Named("phase2_quorum"), tr!(shown.language, "Votes needed")),
    ];
    row(shown.run, &counts)
}
