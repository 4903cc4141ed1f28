//! The shapes of the lock lab: the padlock, headings and buttons.

use crate::labs::Action;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Handlers, Item, Role, fitted, group, list, path, rect};
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;

/// The distance between two lines of text.
pub(super) const LINE: f64 = 15.0;

/// Draws a padlock with this `body`, below a shackle of this height. With the class `free` it is
/// open, and with `shared` it has the colour of readers.
pub(crate) fn padlock(class: &'static str, body: Area, shackle: f64) -> Item {
    let thickness = body.height * 0.15;
    let half = body.height * 0.36;
    let bend = half.min(shackle - thickness / 2.0);
    let leg = shackle - thickness / 2.0 - bend + 2.0;
    let [x, y] = [body.middle() + half, body.top + 2.0].map(tenths);
    let (is_free, keyhole) = (class == "free", (thickness, body.height * 0.4));
    // An open shackle has swung round its right leg, and its left leg ends above the body.
    let (across, sweep, end) =
        if is_free { (2.0 * half, 1, leg * 0.2) } else { (-2.0 * half, 0, leg) };
    let [half, bend, leg, across, end] = [half, bend, leg, across, end].map(tenths);
    let d = format!("M{x} {y}v-{leg}a{half} {bend} 0 0 {sweep} {across} 0v{end}");
    let keyhole = || rect("keyhole", Area::around(body.centre(), keyhole), thickness / 2.0);
    let shackle = path("shackle", d).with("stroke-width", tenths(thickness));
    let case = rect("case", body, body.height * 0.12).role(Role::Sign);
    group("padlock", [shackle, case, is_free.then(keyhole).into()]).class(class)
}

/// Writes a line that loses its size, and then its weight, before it is cut to fit `room`.
pub(crate) fn heading(class: &'static str, at: Point, font: Font, line: &str, room: f64) -> Item {
    let font = font.shrunk(line, room);
    let is_bold = font.is_bold && font.fits(line, room);
    fitted(class, at, Font { is_bold, ..font }, &[line], room)
}

/// Draws a button with round ends. Without an action, it is disabled.
pub(super) fn pill(page: &Page<Action>, area: Area, label: &str, action: Option<Action>) -> Item {
    let font = Font { is_bold: action.is_some(), ..Font::PLAIN };
    let face = rect("", area, area.height / 2.0).role(Role::Sign);
    let pill = list([face, heading("", area.centre(), font, label, area.width - 6.0)]);
    match action {
        Some(action) => pill.button(page, action),
        None => pill.button_with(Handlers::default()).with("aria-disabled", "true"),
    }
}
