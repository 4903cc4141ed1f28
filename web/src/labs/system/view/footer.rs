//! The line below a layer that is shown alone. It leads back to the whole system, and in a story it
//! relates the layer to the shop.

use yew::prelude::*;

use crate::labs::figure::rounded;
use crate::labs::system::geometry::{self, LINE};
use crate::labs::system::update::Sight;
use crate::labs::system::view::picture::{baseline, text};
use crate::labs::system::{orders, own};
use crate::labs::{Action, Shown};
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// The width of the button that leads back.
const BACK: f64 = 128.0;

/// Draws the footer, if a layer is shown alone.
pub(crate) fn footer(shown: &Shown<'_>, page: &Page<Action>) -> Html {
    let (scene, language) = (&shown.run.scene, shown.language);
    let Some(area) = geometry::footer(&scene.layout) else { return Html::default() };
    let is_wide = scene.layout.form == Form::Wide;
    let height = if is_wide { LINE + 4.0 } else { LINE + 10.0 };
    let button =
        Area::new(area.left + area.width - BACK, area.bottom() - height - 1.0, BACK, height);
    let mut lines = Vec::new();
    if scene.layout.told {
        let key = language.layer_key(scene.layout.lab, own(&scene.view));
        // A script that sold nothing says nothing about this moment, once it has ended.
        let featured = orders::featured(shown)
            .filter(|it| !it.route.is_lock_only || it.timing.stage.is_some());
        let status = featured.map(|order| {
            let ((tone, state), cause) = language.order_status(&scene.view, order);
            (tone, language.order_title(order), state, cause)
        });
        let line = |nth: f64| Point::new(area.left, area.top + 16.0 + nth * LINE);
        let beside = area.width - BACK - 8.0;
        match status {
            Some((tone, title, state, cause)) if is_wide => {
                let state = cause.map(|it| language.with_label(&state, &it)).unwrap_or(state);
                let first = format!("{key} · {title} · ");
                lines.push(text("at-start minor", line(0.0), (&first, tone, &state), beside));
            }
            Some((tone, title, state, cause)) => {
                let said = cause.map(|it| language.with_label(&state, &it)).unwrap_or(state);
                lines.push(text("at-start minor", line(0.0), (&key, "", ""), area.width));
                lines.push(text("at-start is-bold", line(1.0), (&title, "", ""), beside));
                lines.push(text("at-start", line(2.0), ("", tone, &said), beside));
            }
            None => {
                let room = if is_wide { beside } else { area.width };
                lines.push(text("at-start minor", line(0.0), (&key, "", ""), room));
            }
        }
    }
    let back = Action::System(Sight::Whole);
    let said = format!("‹ {}", tr!(language, "Whole system"));
    html! {
        <g class="system order-footer">
            <g>{ for lines }</g>
            <g
                class="way-back screen-only"
                role="button"
                tabindex="0"
                onclick={page.on::<MouseEvent>(back.clone())}
                onkeydown={page.on_key(back)}
            >
                { rounded("", button, height / 2.0) }
                { text("is-bold good", baseline(button.centre()), (&said, "", ""), BACK - 12.0) }
            </g>
        </g>
    }
}
