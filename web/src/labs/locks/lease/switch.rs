//! The switch between the lock lab's two pictures.

use yew::prelude::*;

use crate::labs::Action;
use crate::labs::locks::lease::choice::is_offered;
use crate::labs::locks::lease::is_shown;
use crate::player::stage::drawn::word;
use crate::player::stage::message::translate;
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// The area of the switch, which both pictures leave free.
pub(super) const AREA: Area = Area::new(2.0, 2.0, 112.0, 26.0);

/// Draws the switch, if the lease is on offer.
pub(super) fn switch(run: &Run, page: &Page<Action>) -> Html {
    if !is_offered(run) {
        return Html::default();
    }
    let language = page.language;
    // A button for a finger is drawn smaller than its target.
    let target = if run.scene.layout.form == Form::Narrow { "42" } else { "30" };
    let button = |nth: u8, text: &str| {
        let (is_lease, area) = (nth == 1, AREA.column(nth, 2));
        html! {
            <g
                role="button"
                tabindex="0"
                aria-pressed={(is_lease == is_shown(run)).to_string()}
                transform={translate(Point::new(area.left, area.top))}
                onclick={page.on::<MouseEvent>(Action::ShowLease(is_lease))}
                onkeydown={page.on_key(Action::ShowLease(is_lease))}
            >
                <rect class="hit" y="-2" width="56" height={target} />
                <rect class="lease-side" width="56" height="26" rx="7" />
                { word("", Point::new(28.0, 17.5), text) }
            </g>
        }
    };
    let label = tr!(language, "Picture", context = "picture of a run");
    html! {
        <g class="lease-switch" role="group" aria-label={label}>
            <rect class="lease-frame" x="2" y="2" width="112" height="26" rx="7" />
            { button(0, tr!(language, "Locks")) }
            { button(1, tr!(language, "Lease")) }
        </g>
    }
}
