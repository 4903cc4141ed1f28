//! The clients' keys, and the switch for the mode of the next lock.

use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::view::{LockerView, ResourceView};

use crate::labs::figure::{Side, Switch};
use crate::labs::locks::geometry::GUTTER;
use crate::labs::locks::keys::{self, Key, KeyState};
use crate::labs::locks::view::shapes::pill;
use crate::labs::locks::view::{Drawing, mode_name};
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::picture::{Font, Item, group, list, text};
use crate::shared::words::number::real;
use crate::shared::words::{Language, tr};

/// Draws the keys and the switch, if the layout has room for them.
pub(super) fn keys(drawing: &Drawing<'_>) -> Item {
    let places = drawing.places;
    let of_client = |(nth, room): (usize, Area)| row(drawing, &drawing.locks.clients[nth], room);
    let switch = places.switch.map(|area| switch(drawing, area));
    list([list(drawing.owners(&places.keys).map(of_client)), switch.into()])
}

/// Draws a client's keys: one below the other, or on a phone each below its padlock.
fn row(drawing: &Drawing<'_>, client: &LockerView, room: Area) -> Item {
    let Drawing { shown, page, locks, places, .. } = *drawing;
    let is_wide = shown.run.scene.layout.form == Form::Wide;
    let pitch = room.height / real(locks.resources.len() as u64);
    let key = |(nth, lock): (u8, &ResourceView)| {
        let area = match places.table.slots.get(usize::from(nth)).filter(|_| !is_wide) {
            Some(slot) => Area { top: room.top + 1.0, height: room.height - 2.0, ..slot.body },
            None => Area { top: room.top + pitch * f64::from(nth), height: pitch - 3.5, ..room },
        };
        let key = Key::of(shown.run, client, &lock.name);
        let label = key.label(page.language, &lock.name);
        let fits = is_wide && Font::PLAIN.fits(&label, area.width - 8.0);
        let text = if fits { &label } else { verb(page.language, &key) };
        // The accessible name contains the visible text.
        let name = if fits { label.clone() } else { format!("{text} {}", lock.name) };
        let state = match key.state {
            KeyState::Free => "free",
            KeyState::Awaited => "awaited",
            KeyState::Held => "held",
        };
        pill(page, area, text, key.action)
            .class(["lock-key", state])
            .named(format!("{}: {name}", client.name))
            .with("data-key", format!("{} {}", client.name, lock.name))
    };
    let name = client.name.to_string();
    let class = locks.cycle.contains(&client.name).then_some("bad");
    let at = Point::new(GUTTER / 2.0, room.centre().y);
    let head = (!is_wide).then(|| text(class, at, Font::BOLD.sized(15.0), &name));
    group("lock-keys", [head.into(), list((0..).zip(&locks.resources).map(key))]).key(name)
}

/// Returns a key's text without its resource.
fn verb(language: Language, key: &Key) -> &'static str {
    match key.state {
        KeyState::Free => tr!(language, "Lock", context = "button: take a lock"),
        KeyState::Awaited => tr!(language, "waits", context = "legend of locks"),
        KeyState::Held if key.action.is_some() => tr!(language, "Unlock"),
        KeyState::Held => tr!(language, "holds", context = "legend of locks"),
    }
}

fn switch(drawing: &Drawing<'_>, area: Area) -> Item {
    let Drawing { shown, page, places, .. } = *drawing;
    let title = tr!(page.language, "Next lock");
    let side = |nth: u8, mode: Mode| {
        let name = mode_name(page.language, mode.letter());
        Side {
            text: name.to_owned(),
            label: Some(format!("{title}: {name}")),
            area: area.column(nth, 2),
            is_pressed: keys::mode(shown.run) == mode,
            action: keys::switch(mode),
        }
    };
    let sides = [side(0, Mode::Exclusive), side(1, Mode::Shared)];
    let switch = Switch { class: "lock-mode", label: None, area, target: area };
    // The graph's title takes the start of the same line.
    let has_room =
        places.title.is_some_and(|at| at.x + 150.0 + Font::PLAIN.width(title) < area.left);
    let at = Point::new(area.left - 8.0, area.centre().y);
    let title = has_room.then(|| text("quiet", at, Font::PLAIN.end(), title));
    group("screen-only", [title.into(), switch.item(page, &sides)])
}
