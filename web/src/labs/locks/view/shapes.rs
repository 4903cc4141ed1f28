//! The shapes of the lock lab: the padlock, and plain boxes and buttons.

use yew::prelude::*;

use crate::labs::Action;
use crate::labs::figure::rounded;
use crate::shared::geometry::Area;
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;

/// Draws a padlock with this `body`, below a shackle of this height. With the class `free` it is
/// open, and with `shared` it has the colour of readers.
pub(crate) fn padlock(class: Classes, body: Area, shackle: f64) -> Html {
    let thickness = body.height * 0.15;
    let half = body.height * 0.36;
    let bend = half.min(shackle - thickness / 2.0);
    let leg = shackle - thickness / 2.0 - bend + 2.0;
    let [x, y] = [body.middle() + half, body.top + 2.0].map(tenths);
    let (is_free, keyhole) = (class.contains("free"), (thickness, body.height * 0.4));
    // An open shackle has swung round its right leg, and its left leg ends above the body.
    let (across, sweep, end) =
        if is_free { (2.0 * half, 1, leg * 0.2) } else { (-2.0 * half, 0, leg) };
    let [half, bend, leg, across, end] = [half, bend, leg, across, end].map(tenths);
    let d = format!("M{x} {y}v-{leg}a{half} {bend} 0 0 {sweep} {across} 0v{end}");
    html! {
        <g class={classes!("padlock", class)}>
            <path class="shackle" {d} stroke-width={tenths(thickness)} />
            { rounded("case", body, body.height * 0.12) }
            if is_free {
                { rounded("keyhole", Area::around(body.centre(), keyhole), keyhole.0 / 2.0) }
            }
        </g>
    }
}

/// The attributes of a button in the drawing.
#[derive(Default)]
pub(crate) struct Button {
    pub(crate) class: Classes,
    /// Its accessible name.
    pub(crate) label: String,
    /// The action of a tap. Without one, the button is disabled.
    pub(crate) action: Option<Action>,
    pub(crate) is_pressed: Option<bool>,
    /// The client and the resource of a client's key.
    pub(crate) key: Option<String>,
}

impl Button {
    pub(crate) fn draw(self, page: &Page<Action>, content: Html) -> Html {
        let Self { class, label, action, is_pressed, key } = self;
        html! {
            <g
                {class}
                role="button"
                tabindex="0"
                aria-label={label}
                aria-disabled={action.is_none().then_some("true")}
                aria-pressed={is_pressed.map(|it| it.to_string())}
                data-key={key}
                onclick={action.clone().map(|action| page.on::<MouseEvent>(action))}
                onkeydown={action.map(|action| page.on_key(action))}
            >
                { content }
            </g>
        }
    }
}
