//! The messages of the queue: a table of them, and the life of the one that is followed.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::view::MessageItem;
use yew::prelude::*;

use crate::labs::queue::named;
use crate::labs::queue::update::Deal;
use crate::labs::queue::view::{point, short};
use crate::labs::{Action, Shown};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::{Text, say, text, tr};
use crate::tools::search::followed::{hops, messages as trail};

/// All messages that are not done, and the last that are.
pub(in crate::labs::queue) fn messages(
    shown: &Shown<'_>,
    page: &Page<Action>,
    view: &QueueView,
) -> Html {
    let heads = [text!("Message"), text!("Text"), text!("State"), text!("Where")];
    let head = |word: Text| {
        let text = page.language.translate(word);
        html! { <th key={text} scope="col">{ text }</th> }
    };
    let lit = shown.lit_transaction();
    let row = |message: &MessageItem| {
        let id = named(shown.run.session.names(), &message.name);
        let follow = id.map(|id| page.on::<MouseEvent>(Action::from(Deal::Follow(id))));
        let name = short(shown.run.session.names(), &message.name);
        let is_lit = id.is_some() && id == lit;
        let again = if message.deliveries > 1 {
            format!(" ×{}", message.deliveries)
        } else {
            String::new()
        };
        let group = message.group.as_ref().map(|group| {
            html! { <span class="remark">{ format!(" {group}") }</span> }
        });
        html! {
            <tr
                key={message.name.clone()}
                class={classes!(is_lit.then_some("lit"))}
                data-message={message.name.clone()}
                onpointerover={point(page, id)}
                onpointerout={point(page, None)}
            >
                <th scope="row">
                    <button class="plain" onclick={follow}>{ name }</button>
                </th>
                <td class="word">{ message.body.clone() }{ for group }</td>
                <td class="word">
                    { format!("{}{again}", page.language.queue_state(message.state)) }
                </td>
                <td>{ places(message) }</td>
            </tr>
        }
    };
    html! {
        <div class="queue-messages">
            if view.messages.is_empty() {
                <p class="nothing">
                    { tr!(page.language, "No messages yet. Select a producer and choose Send.") }
                </p>
            } else {
                <table class="peers figures left">
                    <thead><tr>{ for heads.map(head) }</tr></thead>
                    <tbody>{ for view.messages.iter().map(row) }</tbody>
                </table>
            }
        </div>
    }
}

/// Who works on a message, or who stores it: its owner first.
fn places(message: &MessageItem) -> String {
    if !message.holders.is_empty() {
        return listed(&message.holders);
    }
    let others = message.copies.iter().filter(|copy| **copy != message.owner);
    let owner = message.copies.iter().filter(|copy| **copy == message.owner);
    listed(owner.chain(others))
}

fn listed<'a>(names: impl IntoIterator<Item = &'a NodeName>) -> String {
    names.into_iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
}

/// The message that is followed: how it stands, and everything that was said about it.
pub(in crate::labs::queue) fn followed(
    shown: &Shown<'_>,
    page: &Page<Action>,
    view: &QueueView,
) -> Html {
    let Some(id) = shown.run.focus.followed else { return Html::default() };
    let name = format!("{}-{}", shown.run.session.names().name(id.requester), id.number);
    let message = view.message(&name);
    let language = page.language;
    let state = message.map_or("", |message| language.queue_state(message.state));
    let fact = |(word, value): (Text, String)| {
        let name = language.translate(word);
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    let facts = message.map(|message| {
        let since_us = view_time(shown).saturating_sub(message.since_us);
        let all = [
            (text!("Text"), message.body.clone()),
            (text!("Group"), message.group.clone().unwrap_or_else(|| "–".to_owned())),
            (text!("owner"), message.owner.to_string()),
            (text!("on disk at"), listed(&message.copies)),
            (text!("deliveries"), message.deliveries.to_string()),
            (text!("processed"), message.works.to_string()),
            (text!("stored for"), language.duration(since_us)),
        ];
        html! { <dl class="facts words">{ for all.map(fact) }</dl> }
    });
    let number = short(shown.run.session.names(), &name);
    let title = say!(language, "Message {number}");
    let hops = hops(shown.timeline_data, shown.run, id);
    html! {
        <div class="inspect trail" data-transaction={name}>
            <div class="inspect-title">
                <h3>{ title }</h3>
                <span class="remark">{ state }</span>
                <button
                    class="icon-button"
                    aria-label={tr!(page.language, "Clear selection")}
                    onclick={page.on::<MouseEvent>(Action::from(Deal::Follow(id)))}
                >
                    { icon(paths::CLOSE) }
                </button>
            </div>
            { for facts }
            { trail(&hops, shown.run, &page.of(Action::Search)) }
        </div>
    }
}

fn view_time(shown: &Shown<'_>) -> u64 {
    shown.run.scene.view.time_us
}
