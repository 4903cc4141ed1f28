//! Everybody on the stage of the queue lab: a card each, and on it what they have.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::brokers::QueueView;
use lockstep_core::labs::brokers::view::{
    BrokerView, ConsumerView, KeeperView, LedgerView, MessageState, ProducerView,
};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::MILLISECOND_US;
use yew::prelude::*;

use crate::labs::brokers::named;
use crate::labs::brokers::view::chips::{Chip, ChipList, chips, width as tile_width};
use crate::labs::brokers::view::ring::owner_class;
use crate::labs::brokers::view::short;
use crate::labs::brokers::view::stored::{StoredTiles, lost};
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::{fitted, width};
use crate::shared::geometry::{Area, Point};
use crate::shared::run;
use crate::shared::run::Selection;
use crate::shared::ui::Page;
use crate::shared::words::number::{fraction, tenths};
use crate::shared::words::{say, tr};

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
            (false, _) => tr!(page.language, "down").to_owned(),
            (_, true) => tr!(page.language, "paused").to_owned(),
            _ => remark,
        };
        // The whole system's consumers are called workers, which their letter alone does not say.
        let name = &who.name;
        let long = say!(page.language, "worker {name}");
        let beside = |title: &str| area.width - 2.0 * EDGE - width(title) * 1.25 - 4.0;
        let title = match shown.run.session.names().name(who.node) {
            NodeName::Worker(_) if width(&remark) <= 1.15 * beside(&long) => long,
            _ => who.name.clone(),
        };
        let beside_name = beside(&title);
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
                        { format!("{title} ") }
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

    /// Returns a message's short name and, from the second delivery on, the number of the delivery.
    fn delivered(&self, message: &str, tries: u64) -> String {
        let name = self.short(message);
        if tries > 1 { self.page.language.queue_try(&name, tries) } else { name }
    }

    /// Draws a broker with the messages that it stores.
    fn broker(&self, broker: &BrokerView) -> Html {
        let (language, names) = (self.page.language, self.shown.run.session.names());
        let who = Who {
            node: broker.node,
            name: broker.name.to_string(),
            up: broker.up,
            paused: broker.paused,
        };
        // Until the broker has restarted and caught up, its state matters more than its losses.
        let is_ready = broker.up && !broker.paused && broker.member && broker.settled;
        let lost = if is_ready { lost(names, self.view, broker) } else { Vec::new() };
        let class = classes!(
            "broker",
            owner_class(broker.name),
            (!broker.member).then_some("outside"),
            (!broker.settled).then_some("unsettled"),
            (!lost.is_empty()).then_some("has-lost"),
        );
        let remark = if lost.is_empty() {
            language.queue_broker(broker, self.view.ring.epoch)
        } else {
            language.with_label(&language.queue_state(MessageState::Lost), &lost.join(" "))
        };
        let tiles = StoredTiles::new(language, names, self.view, broker);
        let tiles = tiles.draw(self.page, self.room(broker.node), self.shown.lit_transaction());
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
            let is_now = nth == 0 && consumer.since_us.is_some();
            Chip {
                text: self.delivered(&held.message, held.delivery.into()),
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
        let room = self.room(consumer.node);
        // The free room shows the payload of a single message, or an ack that awaits its reply.
        let (indent, detail) = match (&consumer.pocket[..], &consumer.unconfirmed) {
            ([held], _) => {
                // An order's payload begins with its name, which the tile has already.
                let rest = held.body.strip_prefix(&format!("{} ", self.short(&held.message)));
                (tile_width(&tiles[0].text) + 6.0, format!("“{}”", rest.unwrap_or(&held.body)))
            }
            ([], Some(name)) => (1.0, self.page.language.queue_unconfirmed(&self.short(name))),
            _ => (0.0, String::new()),
        };
        let at = Point::new(room.left + indent, room.top + 12.0);
        let list = ChipList { label: "", short_label: "", count: tiles.len() as u64, chips: tiles };
        let below = html! {
            <g>
                { chips(self.page, &list, room, self.shown.lit_transaction()) }
                if !detail.is_empty() {
                    { fitted("second", at, &detail, room.width - indent) }
                }
            </g>
        };
        self.card(&who, class, remark, below)
    }

    fn producer(&self, producer: &ProducerView) -> Html {
        let language = self.page.language;
        let who = Who {
            node: producer.node,
            name: producer.name.to_string(),
            up: producer.up,
            paused: producer.paused,
        };
        let remark = producer.putting.as_ref().map_or_else(String::new, |(message, _)| {
            let message = self.short(message);
            say!(language, "sends {message}")
        });
        let second = language.queue_producer(producer);
        self.card(&who, classes!("small"), remark, self.line(who.node, &second))
    }

    fn keeper(&self, keeper: &KeeperView) -> Html {
        let name = self.shown.run.session.names().name(keeper.node).to_string();
        let who = Who { node: keeper.node, name, up: keeper.up, paused: keeper.paused };
        // A single broker has no ring to show.
        let ring = if self.view.brokers.len() > 1 {
            format!("{} v{}", tr!(self.page.language, "ring"), self.view.ring.epoch)
        } else {
            String::new()
        };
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
