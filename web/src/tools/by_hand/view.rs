//! The controls of the bottom bar.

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

/// Draws the button that delivers all waiting messages.
pub(crate) fn deliver_all(run: &Run, page: &Page<Action>) -> Html {
    let count = run.session.waiting().len();
    let all = tr!(page.language, "Deliver all");
    let label = match count {
        0 => all.to_owned(),
        1 => tr!(page.language, "Deliver").to_owned(),
        _ => format!("{all} {count}"),
    };
    html! {
        <button
            class="primary deliver-all"
            aria-disabled={(count == 0).to_string()}
            onclick={page.click(|| Action::DeliverAll)}
        >
            { label }
        </button>
    }
}
