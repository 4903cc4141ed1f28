//! Tests of the plans, for every size of the system.

use lockstep_core::lab::{LabConfig, Names};
use lockstep_core::labs::system::config::Size;
use lockstep_core::labs::system::ext::*;
use lockstep_core::scenario::show::Element;

use super::{Plan, Shape};
use crate::shared::geometry::area::assert_apart;
use crate::shared::geometry::{Area, Form, Room};

fn room(form: Form, size_px: [u32; 2]) -> Room {
    Room::of(form, size_px)
}

fn all_sizes() -> Vec<Names> {
    let (mut config, mut all) = (LabConfig::of_system(), Vec::new());
    for machines in 2..=5 {
        for workers in 1..8 - machines {
            for shops in 1..=8 - machines - workers {
                config.resize_system(Size { machines, workers, shops });
                all.push(config.names());
            }
        }
    }
    all
}

#[test]
fn nodes_and_the_parts_of_machines_stay_apart_in_every_size_and_room() {
    let more = [[360, 340], [390, 442], [390, 600]].map(|size| room(Form::Narrow, size));
    let small = [room(Form::Wide, [270, 160]), room(Form::Wide, [320, 500])];
    let without = [Element::Heartbeats, Element::Logs].into_iter().collect();
    let rooms = Room::samples().chain(more).chain(small);
    for room in rooms.flat_map(|room| [room, Room { without, ..room }]) {
        for names in all_sizes() {
            let (plan, what) = (Plan::new(names, room, false), format!("{names:?}, {room:?}"));
            let cards = plan.machines.iter().flat_map(|it| [it.front, it.back]);
            let cards: Vec<_> = cards.chain(plan.spots.iter().map(|it| it.card)).collect();
            assert_apart(&cards, plan.size, &what);
            for it in &plan.machines {
                let parts = [it.ring, it.pulses, it.log, it.locks, it.tags];
                let parts: Vec<Area> = parts.into_iter().filter(|part| part.width > 0.0).collect();
                assert_apart(&parts, plan.size, &what);
                assert!(parts.iter().all(|part| it.front.contains(*part)), "{what}");
                assert!(it.back.contains(it.queue), "{what}");
            }
        }
    }
}

#[test]
fn a_story_has_text_of_14_pixels_on_a_desk_and_of_11_on_a_phone() {
    for (form, [width, height], least_px) in [
        (Form::Wide, [1_248, 436], 14.0),
        (Form::Wide, [1_248, 520], 14.0),
        (Form::Narrow, [390, 442], 11.0),
        (Form::Narrow, [390, 600], 11.0),
    ] {
        for names in all_sizes() {
            let size = Plan::new(names, room(form, [width, height]), true).size;
            let scale = (f64::from(width) / size.0).min(f64::from(height) / size.1);
            assert!(12.0 * scale >= least_px, "{names:?} in {width} × {height}: {scale}");
        }
    }
}

#[test]
fn the_room_chooses_the_shape() {
    let names = LabConfig::of_system().names();
    for (form, size_px, shape) in [
        (Form::Wide, [1_248, 436], Shape::Rows),
        (Form::Wide, [260, 190], Shape::Miniature),
        (Form::Wide, [400, 470], Shape::Columns),
        (Form::Narrow, [350, 150], Shape::Miniature),
        (Form::Narrow, [390, 250], Shape::Columns),
        (Form::Narrow, [820, 260], Shape::Rows),
    ] {
        assert_eq!(Plan::new(names, room(form, size_px), true).shape, shape);
    }
}
