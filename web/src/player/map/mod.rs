//! The map: a run's nodes laid out by their places, in any lab, with the path and cost of a write.
//!
//! Its picture is in the viewer chunk. The first chunk lays a run out as its lab does, and
//! `arrange` replaces that layout. The stage then draws servers, messages and faults as usual.
//!
//! - `land`, `projection`: the outline of the world, and the part of it that is shown;
//! - `regions`: the coordinates of places;
//! - `layout`, `packing`, `routes`: the positions of nodes and links;
//! - `costs`: the latency of a write with the leader in each place;
//! - `update`, `view`, `words`: as in every feature.

mod costs;
mod land;
mod layout;
mod packing;
mod projection;
mod regions;
mod routes;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
mod words;

use std::rc::Rc;

use lockstep_core::analysis::write_path::WritePath;
use lockstep_core::lab::Choice;
use lockstep_core::sim::place::{Place, PlaceAction};

pub(crate) use crate::player::map::update::arrange;

use crate::player::map::costs::Costs;
use crate::shared::run::Run;
use crate::shared::table::Own;

/// The state of a run's map. It is kept in the [`Run`], because handouts and previews draw runs of
/// their own.
#[derive(Clone, Debug, Default, PartialEq)]
struct Map {
    /// Whether the user has switched to the lab's own picture.
    is_hidden: bool,
    /// Whether places have menus.
    has_menus: bool,
    /// The place whose menu was opened last.
    touched: Option<Place>,
    is_menu_open: bool,
    /// The place that the user wants to measure writes from.
    origin: Option<Place>,
    costs: Option<Rc<Costs>>,
    /// The latest write up to the cursor.
    write: Option<Rc<WritePath>>,
    /// The revision, the branch, the number of completed operations and the time of the last move
    /// of a node that `write` belongs to.
    write_read_at: Option<(u64, usize, u64, Option<u64>)>,
}

impl Map {
    fn of(run: &Run) -> Self {
        run.map.as_ref().and_then(Own::get).cloned().unwrap_or_default()
    }

    fn store(self, run: &mut Run) {
        run.map = Some(Own::new(self));
    }
}

/// An input to the map.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Shows the map, or the lab's own picture.
    Show(bool),
    /// Opens the menu of a place.
    OpenMenu(Place),
    /// Intervenes in a whole place.
    Intervene(Place, PlaceAction),
    /// Measures the leader costs for a client in this place.
    MeasureFrom(Place),
}

/// Work that the map needs from the rest of the page.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// Make this choice at the cursor.
    Make(Choice),
    /// Put the focus on the element with this id.
    Focus(&'static str),
}
