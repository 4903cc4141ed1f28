//! The buttons that lie over the logs of the table, and the field that replaces one of them.

use lockstep_core::lab::view::ServerView;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::stage::log_table::rows::frame::EDIT_HINT_WIDTH;
use crate::player::stage::log_table::view::NAME_WIDTH;
use crate::shared::geometry::{Area, Layout, Point};
use crate::shared::picture::{Font, fitted, svg};
use crate::shared::run::Run;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::ui::inputs;
use crate::shared::ui::{ENTER, Page};
use crate::shared::words::number::tenths;
use crate::shared::words::{say, tr};
use crate::tools::log_editor::{Action, TypedLog, words};

/// The id of the field.
pub(crate) const FIELD: &str = "typed-log";
/// The id of each server's button.
const BUTTONS: [&str; 9] =
    ["log-1", "log-2", "log-3", "log-4", "log-5", "log-6", "log-7", "log-8", "log-9"];
/// The least width of the field with its buttons.
const FIELD_WIDTH: f64 = 322.0;
/// The room below the field for the reason of a refusal.
const MISTAKE_HEIGHT: f64 = 44.0;

/// Returns the id of the button over a server's log.
pub(crate) fn button_id(server: NodeId) -> &'static str {
    BUTTONS.get(server.index()).copied().unwrap_or(FIELD)
}

/// Returns the area of a server's log, if the layout has a log table.
fn log_area(layout: &Layout, server: NodeId) -> Option<Area> {
    if let Some(rows) = layout.log_rows() {
        return Some(rows.server(server.0).log);
    }
    let row = layout.log_table()?.row(server.index());
    Some(row.inset(NAME_WIDTH / 2.0, 1.0).shifted(NAME_WIDTH / 2.0, 0.0))
}

/// Draws the buttons and the open field, if the run's layout has a log table.
pub(crate) fn editor(typed: Option<&TypedLog>, run: &Run, page: &Page<Action>) -> Html {
    let (layout, view) = (&run.scene.layout, &run.scene.view);
    // A run that is under way has many empty logs, and needs no invitation in each.
    let invites = view.servers.iter().all(|server| server.role == view.servers[0].role);
    let buttons = view.servers.iter().filter_map(|server| {
        let is_typed = typed.is_some_and(|typed| typed.server == server.node);
        let invites = invites && server.last_index == 0 && !is_typed && layout.log_rows().is_some();
        Some(button(server, log_area(layout, server.node)?, invites, page))
    });
    let hint = layout.log_rows().and_then(|rows| rows.foot()).map(|foot| {
        let at = Point::new(foot.left + foot.width, foot.centre().y);
        let hint = tr!(page.language, "Tap a log to edit it");
        svg(fitted("edit-hint", at, Font::PLAIN.end(), &[hint], EDIT_HINT_WIDTH))
    });
    html! {
        <g class="log-editor screen-only">
            <g>{ for buttons }</g>
            <g aria-hidden="true">{ for hint }</g>
            <g>{ for typed.and_then(|typed| field(typed, run, page)) }</g>
        </g>
    }
}

/// Draws the button over a log. If it `invites`, it has an outline and says what it does.
fn button(server: &ServerView, area: Area, invites: bool, page: &Page<Action>) -> Html {
    let (node, edit) = (server.name, Action::Edit(server.node));
    let [x, y, width, height] = [area.left, area.top, area.width, area.height].map(tenths);
    let text = invites.then(|| {
        let at = Point::new(area.left + 8.0, area.centre().y);
        let forms = [tr!(page.language, "Type terms, such as 1 1 2"), "1 1 2 …"];
        svg(fitted("", at, Font::PLAIN.start(), &forms, area.width - 12.0))
    });
    let name = say!(page.language, "Type terms into {node}'s log");
    html! {
        <g
            key={server.node.0}
            id={button_id(server.node)}
            class={classes!("edit-log", invites.then_some("invites"))}
            role="button"
            tabindex="0"
            aria-label={name}
            onclick={page.on::<MouseEvent>(edit.clone())}
            onkeydown={page.on_key(edit)}
        >
            <rect {x} {y} {width} {height} rx="4" />
            <g aria-hidden="true">{ for text }</g>
        </g>
    }
}

/// Draws the field over its log. It reaches further to the left if the log is too narrow.
fn field(typed: &TypedLog, run: &Run, page: &Page<Action>) -> Option<Html> {
    let (layout, language) = (&run.scene.layout, page.language);
    let log = log_area(layout, typed.server)?;
    let is_large = layout.log_rows().is_some_and(|rows| rows.is_stacked);
    let line = if is_large { 40.0 } else { 30.0 };
    let right = log.left + log.width;
    let left = log.left.min(right - FIELD_WIDTH).max(NAME_WIDTH);
    let below = if typed.mistake.is_some() { MISTAKE_HEIGHT } else { 0.0 };
    let [x, y, width, height] =
        [left, log.centre().y - line / 2.0, right - left, line + below].map(tenths);
    let oninput = inputs::typed(page.dispatch.reform(Action::Type));
    let onsubmit = page.submit(Action::Apply);
    let (node, cancel) = (run.session.names().name(typed.server), tr!(language, "Cancel"));
    let onclick = page.click(|| Action::Cancel);
    let mistake = typed.mistake.as_ref().map(|mistake| words::mistake(language, mistake));
    Some(html! {
        <foreignObject {x} {y} {width} {height}>
            // The stage starts no drag within a menu.
            <form
                xmlns="http://www.w3.org/1999/xhtml"
                class={classes!("menu", "typed-log", is_large.then_some("for-fingers"))}
                {onsubmit}
            >
                <div>
                    <input
                        id={FIELD}
                        type="text"
                        value={typed.text.clone()}
                        placeholder={tr!(language, "Type terms, such as 1 1 2")}
                        aria-label={say!(language, "Type terms into {node}'s log")}
                        aria-invalid={mistake.is_some().to_string()}
                        autocomplete="off"
                        enterkeyhint="done"
                        spellcheck="false"
                        {oninput}
                    />
                    <button type="submit">{ ENTER }</button>
                    <button type="button" aria-label={cancel} {onclick}>
                        { icon(paths::CLOSE) }
                    </button>
                </div>
                if let Some(mistake) = mistake {
                    <p role="alert">{ mistake }</p>
                }
            </form>
        </foreignObject>
    })
}
