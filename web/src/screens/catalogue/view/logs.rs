//! The link to the view of one's own logs, among the hits of a search.

use yew::prelude::*;

use crate::screens::catalogue::Action;
use crate::screens::catalogue::links::finds_logs;
use crate::screens::catalogue::query::Query;
use crate::screens::catalogue::view::to_view;
use crate::screens::screen::Screen;
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// Draws the link as a hit, if a search finds it.
pub(super) fn hit(query: &Query, page: &Page<Action>) -> Html {
    let text = tr!(page.language, "Open your own logs");
    html! {
        if finds_logs(query) {
            <p class="found-logs">{ to_view(page, "button strong", Screen::Logs, text.into()) }</p>
        }
    }
}
