//! A switch: a row of buttons, of which one is pressed.

use yew::prelude::*;

use crate::labs::Action;
use crate::labs::figure::rounded;
use crate::player::stage::drawn::fitted_bold;
use crate::shared::geometry::{Area, Point};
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
    pub(crate) fn draw(self, page: &Page<Action>, sides: &[Side]) -> Html {
        let class = classes!("figure-switch", "screen-only", self.class);
        html! {
            <g {class} role={self.label.map(|_| "group")} aria-label={self.label}>
                { rounded("switch-track", self.area, CORNER) }
                <g>{ for sides.iter().map(|side| self.button(page, side)) }</g>
            </g>
        }
    }

    fn button(self, page: &Page<Action>, side: &Side) -> Html {
        let area = side.area;
        let target = Area { left: area.left, width: area.width, ..self.target };
        let at = Point::new(area.middle(), area.centre().y + 4.3);
        html! {
            <g
                role="button"
                tabindex="0"
                aria-label={side.label.clone()}
                aria-pressed={side.is_pressed.to_string()}
                onclick={page.on::<MouseEvent>(side.action.clone())}
                onkeydown={page.on_key(side.action.clone())}
            >
                { rounded("hit", target, 0.0) }
                { rounded("switch-face", area, CORNER) }
                { fitted_bold("", at, &side.text, area.width - 5.0) }
            </g>
        }
    }
}
