//! The ways to test one's own code, among the hits of a search: the editor for JavaScript, the
//! screen for Go, and the view of logs for any other language.

use yew::prelude::*;

use crate::screens::catalogue::Action;
use crate::screens::catalogue::links::finds_own_code;
use crate::screens::catalogue::query::Query;
use crate::screens::catalogue::view::to_view;
use crate::screens::code_editor::list;
use crate::screens::screen::Screen;
use crate::shared::ui::Page;
use crate::shared::words::tr;

/// Draws the links, if a search finds them.
pub(super) fn hit(query: &Query, page: &Page<Action>) -> Html {
    let here = tr!(
        page.language,
        "Implement a node in JavaScript, from echo to Raft, and test it under faults."
    );
    let elsewhere =
        tr!(page.language, "In another language, have your program write the trace format.");
    let logs = tr!(page.language, "Check a trace");
    let (href, [title, _]) = (format!("#{}", list::ADDRESS), list::door(page.language));
    html! {
        if finds_own_code(query) {
            <div class="found-code">
                <a class="button strong" {href}>{ title }</a>
                <p>{ here }</p>
                { list::go_link(page.language) }
                { to_view(page, "button", Screen::Logs, logs.into()) }
                <p>{ elsewhere }</p>
            </div>
        }
    }
}
