//! Tests of the rows' places and sizes.

use lockstep_core::lab::LabConfig;

use super::*;
use crate::shared::geometry::area::assert_apart;

const PROJECTOR: Room = Room::of(Form::Wide, [1_248, 490]);
const PHONE: Room = Room::of(Form::Narrow, [366, 470]);

fn laid_out(servers: u8, clients: u8, longest_log: usize, room: Room, told: bool) -> Layout {
    let names = LabConfig { servers, clients, ..LabConfig::default() }.names();
    Layout::of_log_rows(names, longest_log, room, told)
}

/// Lists all areas of a table in which every slot is taken.
fn areas(rows: &LogRows) -> Vec<Area> {
    let mut areas = vec![rows.rest()];
    areas.extend(rows.stepper().into_iter().chain(rows.foot()));
    for server in 0..rows.servers {
        let ServerRow { disc, role, term, timer, log, .. } = rows.server(server);
        areas.extend([disc, role, term, timer, log]);
        areas.extend(rows.slots(server, 6));
    }
    for client in 0..rows.clients {
        let ClientRow { slot, disc, verb, timer, state } = rows.client(client);
        areas.extend([slot, disc, timer].into_iter().chain(verb).chain(state));
    }
    areas
}

#[test]
fn nothing_overlaps_in_any_cluster() {
    for room in Room::samples().chain([PROJECTOR, PHONE]) {
        for (servers, clients) in (1..=9).flat_map(|one| (0..=4).map(move |two| (one, two))) {
            for (longest_log, told) in [(0, false), (0, true), (12, false)] {
                let layout = laid_out(servers, clients, longest_log, room, told);
                let what = format!("{servers} + {clients}, {longest_log} entries, {room:?}");
                let areas = areas(layout.log_rows().expect("it has rows"));
                assert_apart(&areas, (layout.width, layout.height), &what);
            }
        }
    }
}

#[test]
fn a_projector_shows_nine_servers_in_18_pixels() {
    for (servers, slots) in [(3, 4), (5, 4), (7, 2), (9, 2)] {
        let layout = laid_out(servers, 1, 12, PROJECTOR, false);
        let scale = (1_248.0 / layout.width).min(490.0 / layout.height);
        assert!(12.0 * scale >= 18.0, "{servers} servers: {scale}");
        assert_eq!(layout.log_rows().expect("it has rows").slots(0, 0).len(), slots);
    }
}

#[test]
fn an_exercise_of_five_servers_fits_a_phone_with_targets_for_fingers() {
    let layout = laid_out(5, 1, 0, PHONE, true);
    assert!(layout.width <= 366.0 && layout.height <= 470.0, "{}", layout.height);
    let rows = layout.log_rows().expect("it has rows");
    let mut targets = rows.slots(4, 0);
    assert_eq!(targets.len(), 3, "three candidates ask n5");
    targets.extend([rows.server(4).disc, rows.server(4).timer, rows.client(0).disc, rows.rest()]);
    assert!(targets.iter().all(|area| area.width.min(area.height) >= 36.0), "{targets:?}");
}
