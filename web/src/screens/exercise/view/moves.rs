//! The row of the allowed moves, and the form of the move that is being put together.

use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Choice, LabConfig, Names, Session};
use lockstep_core::scenario::exercise::MoveKind;
use lockstep_core::scenario::goal::value_names;
use lockstep_core::sim::place::Place;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use super::{FORM, arguments, button, script};
use crate::labs;
use crate::screens::exercise::form::{BOTH_SIDES, DISK_SPEEDS, example, is_script};
use crate::screens::exercise::keys::{self, Key};
use crate::screens::exercise::{Action, MoveForm, Solving, words};
use crate::shared::geometry::Form;
use crate::shared::picture::{Item, group, signs};
use crate::shared::run::{self, Play, Run};
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::liars::{COPIES, copy_name};
use crate::shared::words::{Language, say, sentences, tr};

/// The most messages in flight that a form lists, and the longest text of a form.
const MAX_MESSAGES: usize = 24;
const MAX_TEXT_CHARS: usize = 400;
/// The id of the text that says how a form's field is filled in.
const HELP: &str = "move-help";

/// Draws the `keys` of the allowed moves, their open form, or the reason why no move can be made
/// now.
pub(super) fn row(solving: &Solving, run: &Run, page: &Page<Action>, keys: Html) -> Html {
    let (language, allow) = (page.language, &solving.assignment.exercise().allow);
    if let Some(form) = &solving.form {
        return self::form(solving, form, run, page);
    }
    let now_us = run.scene.moment.time_us;
    let seek = |text: String, to_us| {
        let time = language.seconds(to_us);
        let onclick = page.act::<MouseEvent>(run::Action::Play(Play::Seek(to_us)));
        let label = say!(language, "Go to {time} s");
        html! { <><p>{ text }</p><button class="button strong" {onclick}>{ label }</button></> }
    };
    let content = match solving.moves_left() {
        _ if solving.is_reading() || keys::listed(solving).next().is_none() => {
            return Html::default();
        }
        _ if solving.is_by_hand() && !solving.can_move(run.scene.moment) => Html::default(),
        _ if solving.is_by_hand() => keys,
        0 => html! { <p>{ tr!(language, "No moves are left.") }</p> },
        _ if now_us < allow.from_us => seek(say!(language, "Moves begin later."), allow.from_us),
        _ if now_us >= run.until_us => seek(say!(language, "The run is over."), allow.from_us),
        _ => keys,
    };
    html! { <div class="exercise-moves">{ content }</div> }
}

/// Draws the menu of the moves that have no key, unless there are none.
pub(crate) fn menu(others: Vec<Key>, run: &Run, page: &Page<Action>) -> Html {
    let (name, is_empty) = (tr!(page.language, "Other moves"), others.is_empty());
    let label = if run.window.form == Form::Narrow { icon(paths::MORE) } else { Html::from(name) };
    let entry = |Key { name, label, action }| {
        html! { <li key={name}>{ button(page, "button", &label, action) }</li> }
    };
    html! {
        if !is_empty {
            <Dropdown class="move-kinds upwards" {label} {name}>
                <ul>{ for others.into_iter().map(entry) }</ul>
            </Dropdown>
        }
    }
}

fn form(solving: &Solving, form: &MoveForm, run: &Run, page: &Page<Action>) -> Html {
    let (language, config, kind) = (page.language, run.session.config(), &form.permission.kind);
    let (name, choice) = (words::move_kind(language, config.lab(), kind), form.choice(config));
    let nodes = form.nodes(&solving.assignment, &run.scene.view);
    let chip = |node: &NodeId| node_chip(form, *node, config.names(), page);
    let arguments = arguments::controls(form, config, page);
    let is_of_messages = solving.picks_message();
    let all_links = tr!(language, "All links");
    let confirm = tr!(language, "Make the move");
    let cancel = tr!(language, "Cancel");
    let is_incomplete = choice.is_none().to_string();
    let refused = form.is_refused(config).then_some("refused");
    let liar = form.liar().map(|liar| language.with_aside("", &config.names().name(liar)));
    html! {
        <form
            id={FORM}
            class={classes!("exercise-moves", "move-form", is_of_messages.then_some("of-messages"))}
            aria-label={name.clone()}
            tabindex="-1"
            onsubmit={page.submit(Action::Submit)}
        >
            <p>
                <b>{ name }{ liar }{ language.with_label("", "") }</b>
                { hint(language, form, nodes.is_empty()) }
            </p>
            if *kind == MoveKind::Heal {
                { button(page, "button strong", all_links, Action::Make(Choice::HealAll)) }
            }
            <ul>{ for nodes.iter().map(chip) }</ul>
            { for script::keys(form, config, page) }
            { arguments.unwrap_or_else(|| details(form, &run.session, page)) }
            <small id={HELP} class={classes!(refused)} role="status">
                { help(language, form, config) }
            </small>
            if is_of_messages {
                { messages(form, run, page) }
            }
            <div class="exercise-buttons">
                if !is_of_messages && !form.takes_one_pick() {
                    <button class="primary" type="submit" aria-disabled={is_incomplete}>
                        { confirm }
                    </button>
                }
                { button(page, "button", cancel, Action::Form(None)) }
            </div>
        </form>
    }
}

/// Marks each node in the picture with the group that the open form of a partition gives it.
pub(crate) fn groups(solving: &Solving, run: &Run) -> Option<Item> {
    let form = solving.form.as_ref().filter(|it| it.permission.kind == MoveKind::Partition)?;
    let layout = &run.scene.layout;
    let mark = |(node, group): &(NodeId, u8)| {
        signs::answer_mark("ask-mark", layout.corner(node.index()), &letter(*group))
    };
    let shown = form.groups.iter().filter(|(node, _)| layout.shows(node.index()));
    Some(group("groups", shown.map(mark)).unspoken())
}

fn letter(group: u8) -> String {
    char::from(b'A' + group).to_string()
}

/// Says what a form asks for.
fn hint(language: Language, form: &MoveForm, has_no_nodes: bool) -> &'static str {
    match form.permission.kind {
        MoveKind::Partition => tr!(language, "tap a node to change its group."),
        MoveKind::Twin if form.liar().is_some() => {
            tr!(language, "tap a node to change which twin it talks to.")
        }
        MoveKind::Cut | MoveKind::Heal => {
            tr!(language, "pick the link's two ends.")
        }
        MoveKind::Lose | MoveKind::Duplicate | MoveKind::Delay => {
            tr!(language, "pick a message in flight, or go to a moment that has one.")
        }
        MoveKind::Set(_) => tr!(language, "choose the new value."),
        MoveKind::AtPlace(_) => tr!(language, "pick a place."),
        MoveKind::Locate => {
            tr!(language, "pick a node and its place.")
        }
        _ if has_no_nodes => {
            tr!(language, "no node can do this now.")
        }
        _ if is_script(&form.permission.kind) => {
            tr!(language, "pick a client, then its locks in order.")
        }
        _ => tr!(language, "pick a node."),
    }
}

/// Says that a form's text does not fit, and how it is written.
fn help(language: Language, form: &MoveForm, config: &LabConfig) -> String {
    if is_script(&form.permission.kind)
        && form.is_refused(config)
        && let Some(fault) = labs::page(config.lab()).script_fault(language, &form.text)
    {
        return fault;
    }
    let syntax = match &form.permission.kind {
        MoveKind::Clock => {
            say!(language, "A number above 0, up to 100.")
        }
        kind if is_script(kind) => say!(
            language,
            "Separate steps with “;”: lock NAME x (exclusive), lock NAME s (shared), read, write, \
             work 100ms, release NAME.",
        ),
        MoveKind::Request(verb) if form.is_refused(config) && form.arguments(config).is_none() => {
            let example = example(verb, config);
            say!(language, "Example: {example}")
        }
        _ => String::new(),
    };
    match form.is_refused(config) {
        true => sentences([say!(language, "This input is not valid."), syntax]),
        false => syntax,
    }
}

fn node_chip(form: &MoveForm, node: NodeId, names: Names, page: &Page<Action>) -> Html {
    let has_groups = form.permission.kind == MoveKind::Partition || form.liar().is_some();
    let group = form.groups.iter().find(|(other, _)| has_groups && *other == node).map(|it| it.1);
    let otherwise = match (form.liar(), group) {
        (None, _) => tr!(page.language, "all groups"),
        (Some(_), Some(BOTH_SIDES)) => {
            tr!(page.language, "both", context = "both twins")
        }
        (Some(_), _) => {
            tr!(page.language, "neither", context = "neither twin")
        }
    };
    let group = group.filter(|group| form.liar().is_none() || *group < BOTH_SIDES);
    let copy = form.liar().zip(group).map(|(liar, copy)| (names.name(liar), usize::from(copy)));
    let group = group.map(letter);
    let label =
        copy.map(|(liar, copy)| format!("↔{}", copy_name(liar, copy))).or_else(|| group.clone());
    let is_toggle = !has_groups && !form.takes_one_pick();
    html! {
        <li key={node.0}>
            <button
                type="button"
                class="button node-chip"
                data-group={group}
                data-copy={copy.map(|(_, copy)| COPIES[copy])}
                aria-pressed={is_toggle.then(|| form.picked.contains(&node).to_string())}
                onclick={page.on::<MouseEvent>(Action::Pick(node))}
            >
                { names.name(node).to_string() }
                if has_groups {
                    { " " }<small>{ label.as_deref().unwrap_or(otherwise) }</small>
                }
            </button>
        </li>
    }
}

/// Draws the rest of a form: a link's direction, a setting's values, places, or a text field.
fn details(form: &MoveForm, session: &Session, page: &Page<Action>) -> Html {
    let (language, names) = (page.language, session.names());
    let option = |label: String, changed: MoveForm| {
        let pressed = (changed == *form).to_string();
        let onclick = page.on::<MouseEvent>(Action::Form(Some(changed)));
        html! {
            <li key={label.clone()}>
                <button type="button" class="button" aria-pressed={pressed} {onclick}>
                    { label }
                </button>
            </li>
        }
    };
    let label = match (&form.permission.kind, &form.picked[..]) {
        (MoveKind::Cut | MoveKind::Heal, &[from, to]) => {
            let (from, to) = (names.name(from), names.name(to));
            let both = say!(language, "Both ways");
            let one = say!(language, "Only {from} → {to}");
            let way = |(label, is_one_way)| option(label, MoveForm { is_one_way, ..form.clone() });
            return html! { <ul>{ for [(both, false), (one, true)].map(way) }</ul> };
        }
        (kind @ (MoveKind::AtPlace(_) | MoveKind::Locate), _) => {
            let now = session.places();
            let places = if *kind == MoveKind::Locate { now.known() } else { now.in_use() };
            let place = |place: Place| {
                option(language.place(place), MoveForm { text: place.to_string(), ..form.clone() })
            };
            return html! { <ul>{ for places.into_iter().map(place) }</ul> };
        }
        (MoveKind::Disk, _) => {
            let speed = |(index, speed): (usize, _)| {
                let changed = MoveForm { text: index.to_string(), ..form.clone() };
                option(language.disk_button(speed), changed)
            };
            return html! { <ul>{ for DISK_SPEEDS.into_iter().enumerate().map(speed) }</ul> };
        }
        (MoveKind::Set(setting), _) if !value_names(*setting).is_empty() => {
            let value = |value: u64| {
                let changed = MoveForm { text: value.to_string(), ..form.clone() };
                option(language.setting_value(*setting, value), changed)
            };
            return html! { <ul>{ for (0..value_names(*setting).len() as u64).map(value) }</ul> };
        }
        (MoveKind::Set(setting), _) => {
            let (bounds, unit) = (setting.bounds(), if setting.is_time() { " ms" } else { "" });
            let unit = if setting.is_fine_time() { " µs" } else { unit };
            format!("{}–{}{unit}", bounds.low, bounds.high)
        }
        (MoveKind::Clock, _) => say!(language, "Rate (1 is normal)"),
        (MoveKind::Delay, _) => say!(language, "Delay in ms"),
        (MoveKind::Request(verb), _) => verb.clone(),
        _ => return Html::default(),
    };
    let is_long = is_script(&form.permission.kind);
    let oninput = inputs::typed(page.dispatch.reform(Action::Type));
    html! {
        <label class={classes!("move-text", is_long.then_some("long"))}>
            { label }
            <input
                class="field"
                autocomplete="off"
                autocapitalize="none"
                spellcheck="false"
                aria-invalid={form.is_refused(session.config()).to_string()}
                aria-describedby={HELP}
                maxlength={MAX_TEXT_CHARS.to_string()}
                value={form.text.clone()}
                {oninput}
            />
        </label>
    }
}

/// Draws a button for each message in flight that the move may name.
fn messages(form: &MoveForm, run: &Run, page: &Page<Action>) -> Html {
    let chip = |message: &MessageView| {
        let choice = form.for_message(message.id, run.session.config())?;
        let kind = page.language.message_in(run.scene.lab, message.kind, message.kind_name);
        let label = page.language.with_label(&format!("{} → {}", message.from, message.to), &kind);
        let button = button(page, "button strong", &label, Action::Make(choice));
        Some(html! { <li key={message.name.to_string()}>{ button }</li> })
    };
    html! { <ul>{ for run.scene.view.messages.iter().filter_map(chip).take(MAX_MESSAGES) }</ul> }
}
