//! The map's actions, and the upkeep of its layout and measurements.

use std::rc::Rc;

use lockstep_core::analysis::write_path::WritePath;
use lockstep_core::lab::Choice;

use crate::player::closeups;
use crate::player::map::costs::Costs;
use crate::player::map::layout::{Chart, Contents, lay_out};
use crate::player::map::view::menu::{FIRST_ITEM, TOUCHED_PLACE};
use crate::player::map::{Action, Map, Request};
use crate::player::stage::log_table;
use crate::shared::run::Run;

/// Applies an action, and returns the work that the rest of the page must do.
pub(crate) fn update(run: &mut Run, action: Action) -> Vec<Request> {
    let mut map = Map { is_menu_open: false, ..Map::of(run) };
    let requests = match action {
        Action::Show(is_shown) => {
            map.is_hidden = !is_shown;
            // This also leaves a layer that is shown alone.
            run.lay_out(run.is_told());
            Vec::new()
        }
        Action::OpenMenu(place) => {
            (map.touched, map.is_menu_open, run.selection) = (Some(place), true, None);
            vec![Request::Focus(FIRST_ITEM)]
        }
        Action::Intervene(place, action) => {
            vec![Request::Make(Choice::AtPlace { place, action }), Request::Focus(TOUCHED_PLACE)]
        }
        Action::MeasureFrom(place) => {
            map.origin = Some(place);
            vec![Request::Focus(TOUCHED_PLACE)]
        }
    };
    map.store(run);
    requests
}

/// Closes the menu of a place. If one was open, returns the id of the button that opened it.
pub(crate) fn close_menu(run: &mut Run) -> Option<&'static str> {
    let map = Some(Map::of(run)).filter(|map| map.is_menu_open)?;
    Map { is_menu_open: false, ..map }.store(run);
    Some(TOUCHED_PLACE)
}

/// Gives the places their menus, or takes them away where the user may not intervene freely.
pub(crate) fn offer_menus(run: &mut Run, has_menus: bool) {
    if run.map.is_some() {
        Map { has_menus, ..Map::of(run) }.store(run);
    }
}

/// Tells whether the lab's own picture replaces the map.
pub(crate) fn is_hidden(run: &Run) -> bool {
    Map::of(run).is_hidden
}

/// Replaces the map by the lab's own picture, or brings it back, from the next [`arrange`] on.
pub(crate) fn hide(run: &mut Run, is_hidden: bool) {
    let map = Map::of(run);
    if map.is_hidden != is_hidden {
        Map { is_hidden, ..map }.store(run);
    }
}

/// Forgets the latest write. Call it when the run's session is replaced.
pub(crate) fn forget_write(run: &mut Run) {
    Map { write: None, write_read_at: None, ..Map::of(run) }.store(run);
}

/// Tells whether any node has a place at the cursor.
pub(super) fn has_places(run: &Run) -> bool {
    run.session.names().nodes().any(|(node, _)| run.session.place_of(node).is_some())
}

/// Chooses the run's picture: a close-up if one is wanted, the map if it has places, and otherwise
/// the lab's own, with or without the log table. Call it whenever the cursor or the layout may have
/// changed.
pub(crate) fn arrange(run: &mut Run) {
    if closeups::arrange(run) {
        return;
    }
    let mut map = Map::of(run);
    let is_layer = run.scene.layout.lab != run.scene.lab;
    if map.is_hidden || is_layer || !has_places(run) {
        if run.scene.layout.is_map() {
            run.lay_out(run.is_told());
        }
        return log_table::arrange(run);
    }
    // On its way to another moment, the session is ahead of what is drawn.
    if run.session.is_travelling() && run.scene.layout.is_map() {
        return;
    }
    if run.scene.layout.log_rows().is_some() {
        run.lay_out(run.is_told());
    }
    measure(&mut map, run);
    let (session, names) = (&run.session, run.session.names());
    let rows = map.costs.as_ref().map_or(0, |costs| costs.rows.len());
    let contents = Contents {
        names,
        has_discs: run.scene.lab.has_raft(),
        places: names.nodes().map(|(node, _)| session.place_of(node)).collect(),
        lines: usize::from(!run.scene.view.clients.is_empty()) + rows + usize::from(rows > 0),
    };
    if Chart::of(&run.scene.layout).is_none_or(|chart| chart.contents != contents) {
        run.scene.layout = lay_out(&run.scene.layout, &contents, run.window.room()).into();
    }
    map.store(run);
}

/// Measures the leader costs and reads the latest write, unless they are known.
fn measure(map: &mut Map, run: &Run) {
    let session = &run.session;
    let config = Costs::config(run, map.origin);
    if map.costs.as_ref().is_none_or(|costs| costs.config != config) {
        map.costs = Some(Rc::new(Costs::measure(config, session.seed())));
    }
    let moves = session.choices().iter().filter(|(_, it)| matches!(it, Choice::Locate { .. }));
    let moved_us = moves.filter(|(at, _)| *at <= session.moment()).map(|(at, _)| at.time_us).max();
    let (revision, branch) = (session.revision(), session.current_branch());
    let now = Some((revision, branch, session.completed_operations(), moved_us));
    // Reading a write replays it, which would slow fast playback down.
    if run.player.is_playing() && !run.player.speed().can_be_read() && !run.is_told() {
        (map.write, map.write_read_at) = (None, None);
    } else if map.write_read_at != now {
        // The times of an earlier write do not fit the places that its nodes have now.
        let write = WritePath::latest(session, None).filter(|it| moved_us <= Some(it.begun_us));
        (map.write, map.write_read_at) = (write.map(Rc::new), now);
    }
}
