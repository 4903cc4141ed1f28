//! The Events tab: a filtered list of events, newest step first, which follows the cursor or is
//! paged.

use lockstep_core::lab::{Event, EventKind, Lab, Names};
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::shared::run::{Run, Selection};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::number::rest_of_seconds;
use crate::shared::words::{text, tr};
use crate::tools::search::expression::{FROM, TO};
use crate::tools::search::filter::Sieve;
use crate::tools::search::listing::Listing;
use crate::tools::search::{Action, Filter, Kind, SEARCH_FIELD};

/// Draws the filters, the list and the paging buttons.
pub(crate) fn panel(listing: &Listing, run: &Run, page: &Page<Action>) -> Html {
    let names = run.session.names();
    let cursor = run.scene.steps();
    html! {
        <div class="event-list">
            { filters(page, run.session.config().lab(), names, listing) }
            { more(page, false, listing.has_later(cursor)) }
            <div class="rows">{ rows(run, page, listing) }</div>
            { more(page, true, listing.has_earlier()) }
        </div>
    }
}

/// Draws the rows, or the reason why there are none.
fn rows(run: &Run, page: &Page<Action>, listing: &Listing) -> Html {
    if !listing.rows().is_empty() {
        let sieve = listing.filter.sieve(page.language, run.session.names());
        let events = listing.steps().flat_map(|step| step.iter().enumerate());
        return html! {
            <ol class="events">
                { for events.map(|(index, event)| row(run, page, &sieve, event, index == 0)) }
            </ol>
        };
    }
    let text = match listing.progress() {
        Some(_) if listing.is_busy() => tr!(page.language, "Looking…"),
        _ if listing.filter == Filter::default() => {
            tr!(page.language, "Nothing has happened yet. Press play, or step forward.")
        }
        _ => tr!(page.language, "No matching events so far."),
    };
    html! { <p class="nothing">{ text }</p> }
}

/// Draws an event. The first row of a step has the time, even if the step's cause is not listed.
fn row(run: &Run, page: &Page<Action>, sieve: &Sieve<'_>, event: &Event, is_first: bool) -> Html {
    let id = event.id;
    let is_root = id.ordinal() == 0;
    let chosen = is_selected(run.selection, event);
    let visit = page.on::<MouseEvent>(Action::Visit(id));
    let is_now = id.step() == run.scene.steps();
    let class =
        classes!(is_root.then_some("root"), is_now.then_some("now"), chosen.then_some("selected"),);
    // A filter may hide the other rows of the step, so then every row shows its time.
    let picked = sieve.picks_out();
    let (sentence, fields) = sieve.line(event);
    let time =
        format!("{} {}", page.language.seconds(event.time_us), rest_of_seconds(event.time_us));
    html! {
        <li key={key(id)} {class} aria-current={chosen.then_some("true")}>
            <button onclick={visit}>
                <span class="when">{ if is_first || picked { time } else { String::new() } }</span>
                <span>
                    { marked(&sentence) }
                    { for fields.iter().map(|fields| html! { <small>{ marked(fields) }</small> }) }
                </span>
            </button>
            if run.selection == Some(Selection::Event(id)) {
                <button
                    class="button"
                    onclick={page.on::<MouseEvent>(Action::Why(id))}
                >
                    { tr!(page.language, "Why?") }
                </button>
            }
        </li>
    }
}

/// Draws a text with its search matches highlighted.
pub(crate) fn marked(text: &str) -> Html {
    let mut parts = text.split(FROM);
    let before = parts.next().unwrap_or_default().to_owned();
    let found = parts.map(|part| {
        let (found, after) = part.split_once(TO).unwrap_or_default();
        html! { <><mark>{ found.to_owned() }</mark>{ after.to_owned() }</> }
    });
    html! { <>{ before }{ for found }</> }
}

/// Returns the Yew key of an event.
pub(crate) fn key(id: EventId) -> String {
    format!("{}.{}", id.step(), id.ordinal())
}

/// Tells whether an event is selected, or concerns the selected message.
fn is_selected(selection: Option<Selection>, event: &Event) -> bool {
    match selection {
        Some(Selection::Event(id)) => id == event.id,
        Some(Selection::Message(message)) => match &event.what {
            EventKind::Delivered { id, .. }
            | EventKind::Sent { id, .. }
            | EventKind::Lost { id, .. } => *id == message,
            _ => false,
        },
        Some(Selection::Node(_)) | None => false,
    }
}

/// Draws the button for earlier or later events, if `there` are any.
fn more(page: &Page<Action>, backwards: bool, there: bool) -> Html {
    let word = if backwards {
        text!("Earlier", context = "events")
    } else {
        text!("Later", context = "events")
    };
    let browse = Action::Browse { backwards };
    html! {
        <div class="more">
            if there {
                <button
                    class="button"
                    onclick={page.on::<MouseEvent>(browse)}
                >
                    { page.language.translate(word) }
                </button>
            }
        </div>
    }
}

/// Draws the filters by node, kind and text, and the toggles for details and following.
fn filters(page: &Page<Action>, lab: Lab, names: Names, listing: &Listing) -> Html {
    let filter = &listing.filter;
    let node = |(node, name): (NodeId, _)| {
        option(&node.0.to_string(), format!("{name}"), filter.node == Some(node))
    };
    let kind = |(place, kind): (usize, Kind)| {
        let text = page.language.event_kind(lab, kind).to_owned();
        option(&place.to_string(), text, filter.kind == Some(kind))
    };
    let is_here = |(_, kind): &(usize, Kind)| kind.is_of(lab);
    let on_node = changed(page, filter, |filter, value| {
        filter.node = value.parse().ok().map(NodeId);
    });
    let on_kind = changed(page, filter, |filter, value| {
        let place = value.parse::<usize>().ok();
        filter.kind = place.and_then(|place| Kind::ALL.get(place).copied());
    });
    let (dispatch, before) = (page.dispatch.clone(), filter.clone());
    let on_text = inputs::typed(
        dispatch.reform(move |text| Action::Filter(Filter { text, ..before.clone() })),
    );
    let wrong = filter.expression().err().map(|why| page.language.wrong_expression(&why));
    let details = Filter { details: !filter.details, ..filter.clone() };
    let details_label = tr!(page.language, "details", context = "checkbox of the event list");
    let (all_nodes, all_kinds) = (tr!(page.language, "all nodes"), tr!(page.language, "all kinds"));
    let follow_label = tr!(page.language, "follow", context = "keep the list at the cursor");
    html! {
        <div class="filters">
            { inputs::select(on_node, html! {
                <select class="field" aria-label={tr!(page.language, "Node")}>
                    { option("", all_nodes.to_owned(), filter.node.is_none()) }
                    { for names.nodes().map(node) }
                </select>
            }) }
            { inputs::select(on_kind, html! {
                <select class="field" aria-label={tr!(page.language, "Kind")}>
                    { option("", all_kinds.to_owned(), filter.kind.is_none()) }
                    { for Kind::ALL.into_iter().enumerate().filter(is_here).map(kind) }
                </select>
            }) }
            <input
                id={SEARCH_FIELD}
                class="field"
                type="search"
                aria-label={tr!(page.language, "Find text")}
                // Translators: An example of a regular expression. Keep the "|".
                placeholder={tr!(page.language, "this|that")}
                aria-invalid={wrong.is_some().then_some("true")}
                value={filter.text.clone()}
                oninput={on_text}
            />
            { toggle(page, details_label, filter.details, Action::Filter(details)) }
            { toggle(page, follow_label, !listing.stays, Action::Follow(listing.stays)) }
            <p class="wrong" role="status">{ wrong }</p>
        </div>
    }
}

pub(crate) fn option(value: &str, text: String, selected: bool) -> Html {
    html! { <option key={value.to_owned()} value={value.to_owned()} {selected}>{ text }</option> }
}

pub(crate) fn toggle<A: Clone + 'static>(
    page: &Page<A>,
    text: &'static str,
    pressed: bool,
    action: A,
) -> Html {
    html! {
        <button
            class="button"
            aria-pressed={pressed.to_string()}
            onclick={page.on::<MouseEvent>(action)}
        >
            { text }
        </button>
    }
}

/// Returns the callback of a `select`, which maps the chosen value to an action.
pub(crate) fn chosen<A: 'static>(
    page: &Page<A>,
    action: impl Fn(String) -> Option<A> + 'static,
) -> Callback<String> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |value| {
        if let Some(action) = action(value) {
            dispatch.emit(action);
        }
    })
}

fn changed(
    page: &Page<Action>,
    filter: &Filter,
    change: fn(&mut Filter, String),
) -> Callback<String> {
    let filter = filter.clone();
    chosen(page, move |value| {
        let mut filter = filter.clone();
        change(&mut filter, value);
        Some(Action::Filter(filter))
    })
}
