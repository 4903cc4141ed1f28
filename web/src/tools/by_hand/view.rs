//! The bottom bar's switch.

use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::tr;
use crate::tools::by_hand::Action;

/// Draws the switch for the manual mode.
pub(crate) fn switch(run: &Run, page: &Page<Action>) -> Html {
    switch_at(run.scene.view.manual, page)
}

/// Draws the switch in a position.
pub(crate) fn switch_at(is_on: bool, page: &Page<Action>) -> Html {
    html! {
        <button
            class="hand-switch"
            role="switch"
            aria-checked={is_on.to_string()}
            onclick={page.click(|| Action::Switch)}
        >
            <i aria-hidden="true" />
            { tr!(page.language, "By hand") }
        </button>
    }
}
