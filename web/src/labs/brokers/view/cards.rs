//! Everybody on the stage of the queue lab: a card each, and on it what they have.

use lockstep_core::labs::brokers::QueueView;
use lockstep_core::labs::brokers::view::{
    BrokerView, ConsumerView, KeeperView, LedgerView, MessageItem, MessageState, ProducerView,
};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::MILLISECOND_US;
use yew::prelude::*;

use crate::geometry::{Area, Point};
use crate::labs::brokers::named;
use crate::labs::brokers::view::chips::{Chip, chips};
use crate::labs::brokers::view::ring::owner_class;
use crate::labs::brokers::view::short;
use crate::labs::brokers::words::QueueWord;
use crate::labs::{Action, Shown};
use crate::run;
use crate::run::Selection;
use crate::stage::drawn::{fitted, width};
use crate::ui::Page;
use crate::words::Word;
use crate::words::number::{fraction, tenths};

/// What is left of a card beside its edges, and above its tiles.
const EDGE: f64 = 8.0;
const HEAD: f64 = 27.0;

/// What a card is drawn from.
struct Stage<'a> {
    shown: &'a Shown<'a>,
    page: &'a Page<Action>,
    view: &'a QueueView,
}

/// Somebody on the stage: who, whether it runs, and whether it is frozen.
struct Who {
    node: NodeId,
    name: String,
    up: bool,
    paused: bool,
}

/// All cards.
pub(in crate::labs::brokers) fn cast(
    shown: &Shown<'_>,
    page: &Page<Action>,
    view: &QueueView,
) -> Html {
    let stage = Stage { shown, page, view };
    html! {
        <g class="queue">
            <g>{ for view.producers.iter().map(|one| stage.producer(one)) }</g>
            <g>{ for view.brokers.iter().map(|one| stage.broker(one)) }</g>
            <g>{ for view.consumers.iter().map(|one| stage.consumer(one)) }</g>
            { stage.keeper(&view.keeper) }
            <g>{ for view.ledger.iter().map(|one| stage.ledger(one)) }</g>
        </g>
    }
}

impl Stage<'_> {
    /// A card: its head is one button, and tells who it is and how it is; below stands what it has.
    fn card(&self, who: &Who, class: Classes, remark: String, below: Html) -> Html {
        let Self { shown, page, .. } = self;
        let area = shown.run.scene.layout.card(who.node.index());
        let selected = shown.run.selection == Some(Selection::Node(who.node));
        let class = classes!(
            "queue-card",
            class,
            (!who.up).then_some("down"),
            who.paused.then_some("paused"),
            selected.then_some("selected"),
            shown.interventions.concerns(shown.run, who.node).then_some("armed"),
        );
        let remark = match (who.up, who.paused) {
            (false, _) => page.word(Word::Down).to_owned(),
            (_, true) => page.word(Word::Paused).to_owned(),
            _ => remark,
        };
        let beside_name = area.width - 2.0 * EDGE - width(&who.name) * 1.25 - 4.0;
        let touch = run::Action::Touch(who.node);
        html! {
            <g
                key={who.name.clone()}
                {class}
                transform={format!("translate({} {})", tenths(area.left), tenths(area.top))}
            >
                <g
                    class="face"
                    role="button"
                    tabindex="0"
                    aria-pressed={selected.to_string()}
                    data-node={who.name.clone()}
                    onclick={page.act::<MouseEvent>(touch)}
                    onkeydown={page.act_on_key(touch)}
                >
                    <rect
                        class="body"
                        width={tenths(area.width)}
                        height={tenths(area.height)}
                        rx="9"
                    />
                    <text class="name" x={tenths(EDGE + 1.0)} y="18">
                        { format!("{} ", who.name) }
                    </text>
                    { fitted("aside", Point::new(area.width - EDGE, 17.5), &remark, beside_name) }
                </g>
                { below }
            </g>
        }
    }

    /// Where tiles stand on a card.
    fn room(&self, node: NodeId) -> Area {
        let area = self.shown.run.scene.layout.card(node.index());
        Area::new(EDGE, HEAD, area.width - 2.0 * EDGE, area.height - HEAD - 4.0)
    }

    /// A second line on a small card.
    fn line(&self, node: NodeId, text: &str) -> Html {
        fitted("second", Point::new(EDGE + 1.0, 35.0), text, self.room(node).width)
    }

    fn short(&self, name: &str) -> String {
        short(self.shown.run.session.names(), name)
    }

    /// Which try it is, from the second on.
    fn again(&self, tries: u64) -> String {
        if tries > 1 { self.page.language.queue_try(tries) } else { String::new() }
    }

    fn chip(&self, message: &MessageItem, class: &'static str) -> Chip {
        Chip {
            text: self.short(&message.name),
            name: message.name.clone(),
            class,
            message: named(self.shown.run.session.names(), &message.name),
            left: None,
        }
    }

    /// A broker with what it has on its disk: first what it is to deliver, then copies for others.
    fn broker(&self, broker: &BrokerView) -> Html {
        let messages = &self.view.messages;
        let here = || messages.iter().filter(|message| message.copies.contains(&broker.name));
        let undone = || here().filter(|message| message.state.is_undone());
        let is_own = |message: &&MessageItem| message.owner == broker.name;
        let own = undone().filter(is_own).map(|message| {
            self.chip(message, if message.holders.is_empty() { "own" } else { "out" })
        });
        let copies = undone().filter(|message| !is_own(message));
        let copies = copies.map(|message| self.chip(message, "copy"));
        let dead = here().filter(|message| message.state == MessageState::Dead);
        let dead: Vec<Chip> = dead.filter(is_own).map(|one| self.chip(one, "dead")).collect();
        let all = broker.stored + dead.len() as u64;
        let tiles: Vec<Chip> = own.chain(copies).chain(dead).collect();
        let lit = self.shown.lit_transaction();
        let who = Who {
            node: broker.node,
            name: broker.name.to_string(),
            up: broker.up,
            paused: broker.paused,
        };
        let class = classes!(
            "broker",
            owner_class(broker.name),
            (!broker.member).then_some("outside"),
            (!broker.settled).then_some("unsettled"),
        );
        let remark = self.page.language.queue_broker(broker);
        let tiles = chips(self.page, &tiles, all, self.room(broker.node), lit);
        self.card(&who, class, remark, tiles)
    }

    /// A consumer with what it has: below each message, how much is left of its timeout.
    fn consumer(&self, consumer: &ConsumerView) -> Html {
        let names = self.shown.run.session.names();
        let visibility_us = self
            .shown
            .run
            .session
            .config()
            .brokers()
            .map_or(0, |queue| queue.features.visibility_us);
        let tiles = consumer.pocket.iter().enumerate().map(|(nth, held)| {
            let again = self.again(held.delivery.into());
            let is_now = nth == 0 && consumer.since_us.is_some();
            Chip {
                text: format!("{}{again}", self.short(&held.message)),
                name: format!("{}×{}", held.message, held.delivery),
                class: if is_now { "out now" } else { "out" },
                message: named(names, &held.message),
                left: Some(fraction(0, visibility_us.max(MILLISECOND_US), held.left_us)),
            }
        });
        let tiles: Vec<Chip> = tiles.collect();
        let who = Who {
            node: consumer.node,
            name: consumer.name.to_string(),
            up: consumer.up,
            paused: consumer.paused,
        };
        let class = classes!("consumer", (!consumer.there).then_some("outside"));
        let remark = self.page.language.queue_consumer(consumer);
        let (all, lit) = (tiles.len() as u64, self.shown.lit_transaction());
        let tiles = chips(self.page, &tiles, all, self.room(consumer.node), lit);
        self.card(&who, class, remark, tiles)
    }

    fn producer(&self, producer: &ProducerView) -> Html {
        let language = self.page.language;
        let who = Who {
            node: producer.node,
            name: producer.name.to_string(),
            up: producer.up,
            paused: producer.paused,
        };
        let remark = producer.putting.as_ref().map_or_else(String::new, |(message, attempts)| {
            let again = self.again((*attempts).into());
            format!("{} {}{again}", language.queue(QueueWord::Puts), self.short(message))
        });
        let second = language.queue_producer(producer);
        self.card(&who, classes!("small"), remark, self.line(who.node, &second))
    }

    fn keeper(&self, keeper: &KeeperView) -> Html {
        let name = self.shown.run.session.names().name(keeper.node).to_string();
        let who = Who { node: keeper.node, name, up: keeper.up, paused: keeper.paused };
        let ring =
            format!("{} {}", self.page.language.queue(QueueWord::Ring), self.view.ring.epoch);
        let second = self.page.language.queue_missing(&keeper.missing);
        self.card(&who, classes!("small"), ring, self.line(who.node, &second))
    }

    fn ledger(&self, ledger: &LedgerView) -> Html {
        let name = self.shown.run.session.names().name(ledger.node).to_string();
        let who = Who { node: ledger.node, name, up: ledger.up, paused: ledger.paused };
        let second = self.page.language.queue_effects(ledger.effects, ledger.messages);
        self.card(&who, classes!("small"), String::new(), self.line(who.node, &second))
    }
}
