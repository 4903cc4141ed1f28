//! The bottom bar's switch.

use yew::prelude::*;

use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::tr;
use crate::tools::by_hand::Action;

/// Draws the switch for the manual mode.
pub(crate) fn switch(run: &Run, page: &Page<Action>) -> Html {
    html! {
        <button
            class="hand-switch"
            role="switch"
            aria-checked={run.scene.view.manual.to_string()}
            onclick={page.click(|| Action::Switch)}
        >
            <i aria-hidden="true" />
            { tr!(page.language, "By hand") }
        </button>
    }
}
