//! A node of the queue lab from the inside, and what it can be asked.

use lockstep_core::check::LaneState;
use lockstep_core::lab::NodeName;
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::protocol::message::Request;
use lockstep_core::labs::queue::view::{
    BrokerView, ConsumerView, HeldView, KeeperView, LedgerView, ProducerView,
};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::queue::update::Deal;
use crate::labs::queue::view::short;
use crate::labs::{Action, Shown, timers};
use crate::player::interventions::{Command, view as tools};
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_icon;
use crate::shared::words::{Text, say, text, tr};
use crate::tools::inspect::view as inspect;

/// A node of this lab.
pub(in crate::labs::queue) fn of_node(
    shown: &Shown<'_>,
    page: &Page<Action>,
    view: &QueueView,
    node: NodeId,
) -> Option<Html> {
    let inside = Inside { shown, page, view };
    if let Some(broker) = view.brokers.iter().find(|one| one.node == node) {
        return Some(inside.broker(broker));
    }
    if let Some(consumer) = view.consumers.iter().find(|one| one.node == node) {
        return Some(inside.consumer(consumer));
    }
    if let Some(producer) = view.producers.iter().find(|one| one.node == node) {
        return Some(inside.producer(producer));
    }
    if view.keeper.node == node {
        return Some(inside.keeper(&view.keeper));
    }
    view.ledger.as_ref().filter(|one| one.node == node).map(|one| inside.ledger(one))
}

struct Inside<'a> {
    shown: &'a Shown<'a>,
    page: &'a Page<Action>,
    view: &'a QueueView,
}

/// What a lane says of who is up, or not.
const fn condition(up: bool, paused: bool, else_: LaneState) -> LaneState {
    match (up, paused) {
        (false, _) => LaneState::Down,
        (_, true) => LaneState::Paused,
        _ => else_,
    }
}

impl Inside<'_> {
    fn fact(&self, word: Text, value: String) -> Html {
        let name = self.page.language.translate(word);
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    }

    fn message(&self, name: &str) -> String {
        let number = short(self.shown.run.session.names(), name);
        say!(self.page.language, "message {number}")
    }

    /// Who it is and how it is, facts, what is asked of it, and its timers.
    fn whole(&self, who: (NodeId, String, LaneState), facts: Vec<Html>, more: Html) -> Html {
        let (node, name, state) = who;
        let word = self.page.language.lane_state(state);
        html! {
            <div class="inspect">
                { inspect::title(self.page, state_icon(state), name, word) }
                <dl class="facts words">{ for facts }</dl>
                { more }
                { timers(self.shown.run, self.page, node) }
            </div>
        }
    }

    /// A button that asks a node for something.
    fn ask(&self, node: NodeId, word: Text, order: Request) -> Html {
        let ask = self.page.on::<MouseEvent>(Action::from(Deal::Ask(node, order)));
        let text = self.page.language.translate(word);
        html! { <button key={text} class="button" onclick={ask}>{ text }</button> }
    }

    fn broker(&self, broker: &BrokerView) -> Html {
        let state = match broker {
            BrokerView { settled: false, .. } => LaneState::Settling,
            BrokerView { ready: 1.., .. } => LaneState::Lined,
            BrokerView { out: 1.., .. } => LaneState::Working,
            _ => LaneState::Idle,
        };
        let share = self.view.ring.shares.iter().find(|(name, _)| *name == broker.name);
        let share = share.map_or(0, |(_, share)| share / 1_000);
        let facts = vec![
            self.fact(
                text!("share of the ring"),
                format!("{} %", self.page.language.tenths(share)),
            ),
            self.fact(text!("ring"), broker.epoch.to_string()),
            self.fact(text!("stored"), broker.stored.to_string()),
            self.fact(
                text!("ready", context = "messages that can be delivered"),
                broker.ready.to_string(),
            ),
            self.fact(text!("with a consumer"), broker.out.to_string()),
        ];
        let keeper = self.view.keeper.node;
        let destroy = self.page.on::<MouseEvent>(Action::from(Deal::Destroy(broker.node)));
        let more = html! {
            <div class="dialog-tools queue-tools">
                if broker.member {
                    { self.ask(keeper, text!("Remove from ring"), Request::Remove(broker.node)) }
                } else {
                    { self.ask(keeper, text!("Add to ring"), Request::Add(broker.node)) }
                }
                <button class="button" onclick={destroy}>
                    { tr!(self.page.language, "Destroy disk") }
                </button>
            </div>
        };
        let state = condition(broker.up, broker.paused, state);
        self.whole((broker.node, broker.name.to_string(), state), facts, more)
    }

    fn consumer(&self, consumer: &ConsumerView) -> Html {
        let state = match consumer {
            ConsumerView { there: false, .. } => LaneState::Away,
            ConsumerView { since_us: Some(_), .. } => LaneState::Working,
            _ => LaneState::Idle,
        };
        let held = |held: &HeldView| {
            let again =
                if held.delivery > 1 { format!(" ×{}", held.delivery) } else { String::new() };
            let name = self.message(&held.message) + &again;
            let value = format!("{} · {}", held.from, self.page.language.duration(held.left_us));
            html! { <div key={name.clone()}><dt>{ name }</dt><dd>{ value }</dd></div> }
        };
        let mut facts = vec![self.fact(text!("processed"), consumer.works.to_string())];
        facts.extend(consumer.pocket.iter().map(held));
        let (word, order) = if consumer.there {
            (text!("Leave", context = "verb: leave the queue"), Request::Leave)
        } else {
            (text!("Rejoin"), Request::Join)
        };
        let more = html! {
            <div class="dialog-tools queue-tools">{ self.ask(consumer.node, word, order) }</div>
        };
        let state = condition(consumer.up, consumer.paused, state);
        self.whole((consumer.node, consumer.name.to_string(), state), facts, more)
    }

    fn producer(&self, producer: &ProducerView) -> Html {
        let is_putting = producer.putting.is_some();
        let state = if is_putting { LaneState::Working } else { LaneState::Idle };
        let putting = producer.putting.as_ref().map(|(message, attempts)| {
            self.fact(text!("sends"), format!("{} ×{attempts}", self.message(message)))
        });
        let mut facts: Vec<Html> = putting.into_iter().collect();
        facts.push(self.fact(
            text!("sent", context = "state of a queue's message"),
            producer.puts.to_string(),
        ));
        facts.push(self.fact(text!("not yet sent"), producer.waiting.to_string()));
        if producer.window > 1 {
            let used = format!("{} / {}", producer.in_flight, producer.window);
            facts.push(self.fact(text!("window", context = "of a producer"), used));
        }
        let more = html! {
            <div class="dialog-tools queue-tools">
                { tools::button(&self.page.of(Action::Interventions), Command::Operate) }
            </div>
        };
        let state = condition(producer.up, producer.paused, state);
        self.whole((producer.node, producer.name.to_string(), state), facts, more)
    }

    fn keeper(&self, keeper: &KeeperView) -> Html {
        let ring = &self.view.ring;
        let missing: Vec<String> = keeper.missing.iter().map(ToString::to_string).collect();
        let share = |(name, share): &(NodeName, u64)| {
            let share = share / 1_000;
            let (name, text) =
                (name.to_string(), format!("{} %", self.page.language.tenths(share)));
            html! { <div key={name.clone()}><dt>{ name }</dt><dd>{ text }</dd></div> }
        };
        let mut facts = vec![self.fact(text!("ring"), ring.epoch.to_string())];
        if !missing.is_empty() {
            facts.push(self.fact(
                text!("missing", context = "brokers that do not respond"),
                missing.join(" "),
            ));
        }
        facts.extend(ring.shares.iter().map(share));
        let state = condition(keeper.up, keeper.paused, LaneState::Idle);
        self.whole(
            (keeper.node, self.shown.run.session.names().name(keeper.node).to_string(), state),
            facts,
            Html::default(),
        )
    }

    fn ledger(&self, ledger: &LedgerView) -> Html {
        let facts = vec![
            self.fact(text!("effects"), ledger.effects.to_string()),
            self.fact(text!("unique messages"), ledger.messages.to_string()),
        ];
        let state = condition(ledger.up, ledger.paused, LaneState::Idle);
        self.whole(
            (ledger.node, self.shown.run.session.names().name(ledger.node).to_string(), state),
            facts,
            Html::default(),
        )
    }
}
