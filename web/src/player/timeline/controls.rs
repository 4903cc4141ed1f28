//! The timeline's controls: the message filter, the zoom, and the description of the hovered item.

use lockstep_core::lab::view::MessageKind;
use yew::prelude::*;

use crate::player::timeline::hit::Hit;
use crate::player::timeline::words::TOO_DENSE;
use crate::player::timeline::{Action, Filter, Timeline};
use crate::shared::picture::emblems::message_icon;
use crate::shared::run::{Run, Selection};
use crate::shared::ui::Page;
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::ui::icons::{icon_button, paths};
use crate::shared::ui::kinds::Group;
use crate::shared::words::{Language, Text, text, tr};

/// A group of messages in the filter, with the lab's name for it and the kind that is its icon.
pub(crate) type Named = (Group, &'static str, MessageKind);

/// Draws the row above the unfolded lanes.
pub(crate) fn row(timeline: &Timeline, run: &Run, page: &Page<Action>, groups: Vec<Named>) -> Html {
    html! {
        <div class="lens" role="group" aria-label={tr!(page.language, "What the timeline shows")}>
            <View page={page.clone()} filter={timeline.filter} {groups} />
            <p class="picked" role="status">{ pointed_at(timeline, run, page.language) }</p>
            if timeline.window.is_some() {
                <button class="chip" onclick={page.on::<MouseEvent>(Action::Whole)}>
                    { tr!(page.language, "Whole run") }
                </button>
            }
        </div>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct ViewProps {
    page: Page<Action>,
    filter: Filter,
    groups: Vec<Named>,
}

/// Draws the menu of zoom and message filters, and the legend of the messages that are shown.
#[component]
fn View(props: &ViewProps) -> Html {
    let ViewProps { page, filter, groups } = props;
    let language = page.language;
    let is_shown = |group: Group| filter.messages && filter.has(group);
    let group = |(group, word, kind): &Named| {
        switch(page, is_shown(*group), Action::Group(*group), message_icon(*kind, 1), word)
    };
    let key = |(_, word, kind): &Named| {
        html! { <li key={*word}>{ message_icon(*kind, 1) }{ *word }</li> }
    };
    let label = tr!(language, "Zoom and filter");
    let all = tr!(language, "Messages");
    html! {
        <>
            <Dropdown class="view upwards" stays_open=true {label}>
                <div class="zoom">
                    { zoom(page, text!("Zoom out"), paths::MINUS, 2.0) }
                    { zoom(page, text!("Zoom in"), paths::PLUS, 0.5) }
                </div>
                <div>{ switch(page, filter.messages, Action::Messages, Html::default(), all) }</div>
                <div class="groups">{ for groups.iter().map(group) }</div>
            </Dropdown>
            <ul class="message-keys">
                { for groups.iter().filter(|(group, ..)| is_shown(*group)).map(key) }
            </ul>
        </>
    }
}

fn switch(page: &Page<Action>, on: bool, action: Action, mark: Html, word: &'static str) -> Html {
    html! {
        <button
            key={word}
            class="chip"
            aria-pressed={on.to_string()}
            onclick={page.on::<MouseEvent>(action)}
        >
            { mark }
            { word }
        </button>
    }
}

/// Draws a button that multiplies the window's length by `by`.
fn zoom(page: &Page<Action>, word: Text, path: &'static str, by: f64) -> Html {
    icon_button(page, page.language.translate(word), path, Action::Zoom(by, None))
}

/// Describes the hovered item, or else the selected one.
fn pointed_at(timeline: &Timeline, run: &Run, language: Language) -> String {
    let names = run.session.names();
    let arrow =
        |id| timeline.reading.timeline_data().and_then(|timeline_data| timeline_data.arrow(id));
    let selected = match run.selection {
        Some(Selection::Message(id)) => Some(id),
        _ => None,
    };
    let pointed = match timeline.pointed {
        Some(Hit::Message(id) | Hit::Event(_, Some(id))) => Some(id),
        _ => None,
    };
    if let Some(arrow) = pointed.and_then(arrow) {
        return language.arrow(&run.session, arrow);
    }
    if let Some(event) = &timeline.selected {
        let sentence = language.event(names, event).unwrap_or_default();
        return language.with_label(&format!("{} s", language.seconds(event.time_us)), &sentence);
    }
    if let Some(arrow) = selected.and_then(arrow) {
        return language.arrow(&run.session, arrow);
    }
    if timeline.reading.timeline_data().is_none() && timeline.filter.messages {
        return language.translate(TOO_DENSE).to_owned();
    }
    String::new()
}
