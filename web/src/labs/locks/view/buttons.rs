//! The clients' buttons, and the switch for the mode of the next lock.

use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::view::{LockerView, ResourceView};

use crate::labs::locks::buttons::{self, Button};
use crate::labs::locks::steps::Claim;
use crate::labs::locks::view::shapes::pill;
use crate::labs::locks::view::{Drawing, mode_name};
use crate::labs::switch::{Side, Switch};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, group, list, text};
use crate::shared::words::number::real;
use crate::shared::words::{Language, tr};

/// Draws the buttons and the switch, if the layout has room for them.
pub(super) fn buttons(drawing: &Drawing<'_>) -> Item {
    let places = drawing.places;
    let of_client = |(nth, room): (usize, Area)| row(drawing, &drawing.locks.clients[nth], room);
    let switch = places.switch.map(|area| switch(drawing, area));
    list([list(drawing.owners(&places.buttons).map(of_client)), switch.into()])
}

/// Draws a client's buttons, one below the other.
fn row(drawing: &Drawing<'_>, client: &LockerView, room: Area) -> Item {
    let Drawing { shown, page, locks, .. } = *drawing;
    let pitch = room.height / real(locks.resources.len() as u64);
    let button = |(nth, lock): (u8, &ResourceView)| {
        let area = Area { top: room.top + pitch * f64::from(nth), height: pitch - 3.5, ..room };
        let button = Button::of(shown.run, client, &lock.name);
        let label = button.label(page.language, &lock.name);
        let fits = Font::PLAIN.fits(&label, area.width - 8.0);
        let text = if fits { &label } else { verb(page.language, &button) };
        // The accessible name contains the visible text.
        let name = if fits { label.clone() } else { format!("{text} {}", lock.name) };
        let state = match button.state {
            Claim::Free => "free",
            Claim::Awaited => "awaited",
            Claim::Held => "held",
        };
        pill(page, area, text, button.action)
            .class(["lock-key", state])
            .named(format!("{}: {name}", client.name))
            .with("data-key", format!("{} {}", client.name, lock.name))
    };
    list((0..).zip(&locks.resources).map(button)).key(client.name.to_string())
}

/// Returns a button's text without its resource.
fn verb(language: Language, button: &Button) -> &'static str {
    match button.state {
        Claim::Free => tr!(language, "Lock", context = "button: take a lock"),
        Claim::Awaited => tr!(language, "waits", context = "legend of locks"),
        Claim::Held if button.action.is_some() => {
            tr!(language, "Release", context = "button: release locks")
        }
        Claim::Held => tr!(language, "holds", context = "legend of locks"),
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
            is_pressed: buttons::mode(shown.run) == mode,
            action: buttons::switch(mode),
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
