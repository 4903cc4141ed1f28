//! The producers, and the consumers with their trays of messages.

use lockstep_core::check::LaneState;
use lockstep_core::lab::NodeName;
use lockstep_core::lab::session::Lane;
use lockstep_core::labs::brokers::contents::Wait;
use lockstep_core::labs::brokers::view::{ConsumerView, HeldView, ProducerView};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::Shown;
use crate::labs::brokers::geometry::{Client, TEXT};
use crate::labs::brokers::view::items::{Item, Row};
use crate::labs::brokers::view::line::{Placed, fitting};
use crate::labs::brokers::view::picture::{BASELINE, Picture, words};
use crate::labs::brokers::view::shapes::{Look, label, text_width};
use crate::labs::brokers::view::short;
use crate::labs::figure::rounded;
use crate::player::stage::drawn::{letters, shortened};
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::words::number::{fraction, real, tenths};
use crate::shared::words::{say, tr};

/// The least size of a place in a tray: an envelope, with the bar of its timeout below it.
const CELL: (f64, f64) = (50.0, 31.0);
/// The most messages that are named in the tray of a crashed consumer.
const MAX_HAD: usize = 3;

/// Says that brokers have confirmed all of a producer's puts, or else how far it has got.
pub(super) fn producer_status(shown: &Shown<'_>, producer: &ProducerView) -> String {
    let (language, run, puts) = (shown.language, shown.run, producer.puts);
    let has_crashed = |lane: &Lane<'_>| {
        let mut past = lane.bands.iter().take_while(|band| band.step <= run.scene.steps());
        past.any(|band| Lane::state(band) == LaneState::Down)
    };
    // A producer retries each put until it is confirmed, unless a crash makes it forget the put.
    let is_confirmed = puts > 0
        && producer.putting.is_none()
        && !run.session.lanes(0).get(producer.node.index()).is_some_and(has_crashed);
    if is_confirmed {
        say!(language, "{puts} confirmed")
    } else {
        language.queue_producer(producer)
    }
}

impl Picture<'_> {
    pub(super) fn producer(&self, producer: &ProducerView) -> Option<Html> {
        let (language, place) = (self.language, self.places.client(producer.node.index())?);
        let area = place.beside;
        let line = |class, top: f64, text: &str| {
            label(class, Point::new(area.middle(), top + BASELINE), text, area.width)
        };
        let outage = self.outage(producer.up, producer.paused);
        let tone = if outage.is_some() { "centred is-alarm" } else { "centred" };
        let status = outage.unwrap_or_else(|| producer_status(self.shown, producer));
        let is_first = self.view.producers.first().is_some_and(|it| it.node == producer.node);
        let content = html! {
            if place.is_small {
                { line("centred", area.top, &producer.puts.to_string()) }
            } else {
                { line("centred", area.top, tr!(language, "producer")) }
                { line(tone, area.top + TEXT, &status) }
            }
        };
        let who = (producer.node, producer.up, producer.paused);
        Some(html! {
            <g key={producer.node.0}>
                { self.client(who, classes!("producer"), place, content) }
                if place.is_small && is_first {
                    { self.heading(producer.node, tr!(language, "producers")) }
                }
            </g>
        })
    }

    pub(super) fn consumer(&self, consumer: &ConsumerView) -> Option<Html> {
        let (language, place) = (self.language, self.places.client(consumer.node.index())?);
        let (card, tray) = (self.layout.card(consumer.node.index()), place.beside);
        let role = match consumer.name {
            NodeName::Worker(_) => tr!(language, "worker", context = "role"),
            _ => tr!(language, "consumer"),
        };
        let below = Area { top: tray.bottom() + 2.0, height: TEXT, ..card };
        let lowest = Area { top: below.bottom(), ..below };
        let (tone, status) = self.status(consumer);
        // On a phone, the badge of a question on the next consumer reaches into this card.
        let inset = if self.layout.form == Form::Narrow { 16.0 } else { 0.0 };
        let corner = Point::new(card.left + card.width - inset, card.top + BASELINE - 1.0);
        let middle = Point::new(tray.middle(), tray.centre().y + 4.5);
        let content = html! {
            <>
                { rounded("body consumer-tray", tray, 8.0) }
                if !place.is_small {
                    { label("to-right", corner, role, card.width) }
                    { words(tone, below, &status) }
                    { words("", lowest, &self.detail(consumer, card)) }
                    { label("centred", middle, &self.had(consumer), tray.width - 8.0) }
                }
            </>
        };
        let class = classes!("consumer", (!consumer.there).then_some("is-outside"));
        let who = (consumer.node, consumer.up, consumer.paused);
        let is_first = self.view.consumers.first().is_some_and(|it| it.node == consumer.node);
        Some(html! {
            <g key={consumer.node.0} data-tray={consumer.name.to_string()}>
                { self.client(who, class, place, content) }
                { self.envelopes(self.tray(consumer, place)) }
                if place.is_small && is_first {
                    { self.heading(consumer.node, tr!(language, "consumers")) }
                }
            </g>
        })
    }

    /// Draws a client's disc with its name, and `content` beside it.
    fn client(
        &self,
        who: (NodeId, bool, bool),
        class: Classes,
        Client { disc, .. }: Client,
        content: Html,
    ) -> Html {
        let (centre, radius) = (disc.centre(), disc.width / 2.0);
        let (size, drop) =
            if radius < 19.0 { ("client-name", 4.5) } else { ("client-name is-large", 6.0) };
        let name = self.names.name(who.0).to_string();
        let content = html! {
            <>
                { rounded("hit", self.layout.card(who.0.index()), 0.0) }
                { content }
                <circle
                    class="body client-disc"
                    cx={tenths(centre.x)}
                    cy={tenths(centre.y)}
                    r={tenths(radius - 1.0)}
                />
                { label(size, Point::new(centre.x, centre.y + drop), &name, disc.width) }
            </>
        };
        let reach = (0.75 * radius).max(14.0);
        self.node(who, class, Point::new(centre.x + reach, centre.y + reach - 2.0), content)
    }

    /// Names the role of small clients above the first of them.
    fn heading(&self, node: NodeId, role: &str) -> Html {
        let card = self.layout.card(node.index());
        words("", Area::new(card.left + 2.0, card.top - TEXT - 1.0, 100.0, TEXT), role)
    }

    /// Says what a consumer does, with the class of that text.
    fn status(&self, consumer: &ConsumerView) -> (&'static str, String) {
        let language = self.language;
        if let Some(outage) = self.outage(consumer.up, consumer.paused) {
            return ("is-alarm", outage);
        }
        match (consumer.pocket.first(), &consumer.unconfirmed) {
            _ if !consumer.there => {
                ("", tr!(language, "not connected", context = "a consumer").to_owned())
            }
            (Some(held), _) if consumer.since_us.is_some() => {
                let message = language.queue_try(&short(self.names, &held.message), held.delivery);
                ("is-busy", say!(language, "works on {message}"))
            }
            (_, Some(name)) => ("", language.queue_unconfirmed(&short(self.names, name))),
            _ => ("", tr!(language, "idle", context = "without work").to_owned()),
        }
    }

    /// Names the message that has crashed a consumer, else quotes the payload of its only message,
    /// else counts its processed messages.
    fn detail(&self, consumer: &ConsumerView, card: Area) -> String {
        if let Some(message) = consumer.crashed_on.as_ref().map(|it| short(self.names, it)) {
            return say!(self.language, "crashed on {message}");
        }
        match (&consumer.pocket[..], consumer.works) {
            ([held], _) => {
                // An order's payload begins with its name, which the envelope has already.
                let rest =
                    held.body.strip_prefix(&format!("{} ", short(self.names, &held.message)));
                format!("“{}”", shortened(rest.unwrap_or(&held.body), letters(card.width)))
            }
            (_, 0) => String::new(),
            (_, works) => say!(self.language, "{works} processed"),
        }
    }

    /// Names the messages for whose acks brokers still wait, if this consumer has crashed.
    fn had(&self, consumer: &ConsumerView) -> String {
        if consumer.up {
            return String::new();
        }
        let stored = self.view.brokers.iter().flat_map(|broker| &broker.contents.messages);
        let name = consumer.name;
        let had = stored.filter(|message| {
            matches!(message.wait, Some(Wait::Ack { consumer: it, .. }) if it == Some(name))
        });
        let had: Vec<_> = had.map(|message| short(self.names, &message.name)).collect();
        let messages = self.language.enumerated(&had);
        let room = self.places.client(consumer.node.index()).map_or(0.0, |it| it.beside.width);
        let text = say!(self.language, "had {messages}");
        let fits = (1..=MAX_HAD).contains(&had.len()) && text_width(&text) < 1.2 * room;
        if fits { text } else { String::new() }
    }

    /// Places a consumer's messages in its tray, the first of them next to its disc.
    fn tray(&self, consumer: &ConsumerView, place: Client) -> Vec<Placed> {
        let config = self.shown.run.session.config().brokers();
        let visibility_us = config.map_or(0, |queue| queue.features.visibility_us);
        let item = |held: &HeldView| {
            let mut item = Item::new(self.names, &held.message, Look::Held);
            if held.delivery > 1 {
                item.text = format!("{} ×{}", item.text, held.delivery);
                // A consumer can hold two deliveries of one message.
                item.name = Some(format!("{} ×{}", held.message, held.delivery));
            }
            Item { left: Some(fraction(0, visibility_us, held.left_us)), ..item }
        };
        let tray = place.beside;
        let columns = fitting(tray.width - 6.0, CELL.0).max(1);
        let rows = fitting(tray.height - 6.0, CELL.1).max(1);
        let width = ((tray.width - 6.0) / real(columns as u64)).min(62.0);
        let height = ((tray.height - 5.0) / real(rows as u64)).min(46.0);
        let row = Row::new(Look::Held, consumer.pocket.iter().map(item).collect(), 0);
        let place = |(nth, item): (usize, Item)| {
            let left = tray.left + tray.width - 1.0 - width * real((nth % columns) as u64 + 1);
            let top = tray.top + 4.0 + height * real((nth / columns) as u64);
            Placed { item, area: Area::new(left, top, width - 4.0, height - 8.0), note: None }
        };
        row.folded(columns * rows, self.lit).into_iter().enumerate().map(place).collect()
    }
}
