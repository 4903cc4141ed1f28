//! A switch: a row of buttons, of which one is pressed.

#[cfg(test)]
mod tests;

use yew::prelude::*;

use crate::labs::Action;
use crate::shared::geometry::Area;
use crate::shared::picture::{Font, Item, Role, fitted, group, hit, list, rect};
use crate::shared::ui::Page;

/// The radius of a switch's corners.
const CORNER: f64 = 7.0;

/// The frame of a switch.
#[derive(Clone, Copy)]
pub(crate) struct Switch {
    pub(crate) class: &'static str,
    /// The accessible name of its buttons as a group.
    pub(crate) label: Option<&'static str>,
    /// The visible part.
    pub(crate) area: Area,
    /// The part that takes taps. It is as wide as `area`, and may be higher.
    pub(crate) target: Area,
}

/// A button of a switch.
pub(crate) struct Side {
    pub(crate) text: String,
    /// The accessible name, if it says more than the text.
    pub(crate) label: Option<String>,
    /// Its share of the switch's `area`.
    pub(crate) area: Area,
    pub(crate) is_pressed: bool,
    pub(crate) action: Action,
}

impl Switch {
    /// Draws the switch. Saved pictures leave it out.
    pub(crate) fn item(self, page: &Page<Action>, sides: &[Side]) -> Item {
        let track = rect("switch-track", self.area, CORNER).role(Role::Sign);
        let buttons = list(sides.iter().map(|side| self.button(page, side)));
        group(classes!("figure-switch", "screen-only", self.class), [track, buttons])
            .with_some("role", self.label.map(|_| "group"))
            .with_some("aria-label", self.label)
    }

    fn button(self, page: &Page<Action>, side: &Side) -> Item {
        let area = side.area;
        list([
            hit(Area { left: area.left, width: area.width, ..self.target }),
            rect("switch-face", area, CORNER),
            fitted("", area.centre(), Font::PLAIN, &[&side.text], area.width - 4.0),
        ])
        .button(page, side.action.clone())
        .with_some("aria-label", side.label.clone())
        .pressed(side.is_pressed)
    }
}
