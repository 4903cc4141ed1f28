//! The producers, and the consumers with their trays of messages.

use lockstep_core::check::LaneState;
use lockstep_core::lab::NodeName;
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::session::Lane;
use lockstep_core::labs::queue::contents::Wait;
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::queue::protocol::setting::Setting;
use lockstep_core::labs::queue::view::{ConsumerView, HeldView, ProducerView};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::MILLISECOND_US;
use yew::classes;

use crate::labs::Shown;
use crate::labs::queue::geometry::{Client, TEXT};
use crate::labs::queue::view::items::{Letter, Row};
use crate::labs::queue::view::line::{Placed, fitting};
use crate::labs::queue::view::picture::{Picture, status_font};
use crate::labs::queue::view::shapes::Look;
use crate::labs::queue::view::{rates, short};
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, fitted, hit, list, rect, text};
use crate::shared::words::number::{fraction, real};
use crate::shared::words::{say, tr};

/// The least size of a place in a tray: an envelope, with the bar of its timeout below it.
const CELL: (f64, f64) = (50.0, 31.0);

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
    pub(super) fn producer(&self, producer: &ProducerView) -> Option<Item> {
        let (language, place) = (self.language, self.places.client(producer.node.index())?);
        let area = place.beside;
        let outage = Outage::of(producer.up, producer.paused);
        let ([first, status], [short, shortest]) = if self.view.rates.is_busy {
            (rates::of_producer(language, self.view, producer), self.short_rates(producer.node))
        } else {
            let (role, puts) = (tr!(language, "producer").to_owned(), producer.puts.to_string());
            ([role, producer_status(self.shown, producer)], [puts.clone(), puts])
        };
        let (tone, status) = outage.map_or(("", &*status), |it| ("state", it.word(language)));
        let is_beside = area.left > place.disc.right();
        let line = |tone: &'static str, nth: f64, line: &str| {
            let font = status_font(tone, line, area.width);
            let (x, font) =
                if is_beside { (area.left, font.start()) } else { (area.middle(), font) };
            let at = Point::new(x, area.top + TEXT * (nth + 0.5));
            fitted(tone, at, font, &[line, &shortest], area.width)
        };
        let content = match place.is_small {
            true => line("", 0.0, &short),
            false => list([line("", 0.0, &first), line(tone, 1.0, status)]),
        };
        let has_heading = place.is_small && self.view.producers[0].node == producer.node;
        Some(list([
            self.client(producer.node, outage, place, content).class("producer"),
            has_heading.then(|| self.heading(producer.node, tr!(language, "producers"))).into(),
        ]))
    }

    pub(super) fn consumer(&self, consumer: &ConsumerView) -> Option<Item> {
        let (language, place) = (self.language, self.places.client(consumer.node.index())?);
        let (card, tray) = (self.layout.card(consumer.node.index()), place.beside);
        let role = match consumer.name {
            NodeName::Worker(_) => tr!(language, "worker", context = "role"),
            _ => tr!(language, "consumer"),
        };
        let mut content = vec![rect("consumer-tray", tray, 8.0)];
        let is_busy = self.view.rates.is_busy;
        content.extend(is_busy.then(|| self.consumer_rate(consumer, tray)));
        if !place.is_small {
            let corner = Point::new(place.disc.middle() + 6.0, card.top + 7.0);
            content.push(text("", corner, Font::PLAIN.end(), role));
            let (tone, status) = self.status(consumer);
            let font = status_font(tone, &status, card.width).start();
            let at = |nth: u8| Point::new(card.left, tray.bottom() + 10.0 + TEXT * f64::from(nth));
            // A long status takes the line of the detail.
            let lines = font.fit(&[&status], card.width, 2);
            content
                .extend(lines.iter().zip(0..).map(|(line, nth)| text(tone, at(nth), font, line)));
            if lines.len() < 2 {
                let detail = self.detail(consumer);
                content.push(fitted("", at(1), Font::PLAIN.start(), &[&detail], card.width));
            }
            let had = if is_busy { String::new() } else { self.had(consumer) };
            content.push(fitted("", tray.centre(), Font::PLAIN, &[&had, ""], tray.width - 4.0));
        }
        let class = classes!("consumer", (!consumer.there).then_some("is-outside"));
        let outage = Outage::of(consumer.up, consumer.paused);
        let has_heading = place.is_small && self.view.consumers[0].node == consumer.node;
        let parts = [
            self.client(consumer.node, outage, place, list(content)).class(class),
            self.envelopes(if is_busy { Vec::new() } else { self.tray(consumer, place) }),
            has_heading.then(|| self.heading(consumer.node, tr!(language, "consumers"))).into(),
        ];
        Some(list(parts).with("data-tray", consumer.name.to_string()))
    }

    /// Draws a client's disc with its name, and `content` beside it.
    fn client(&self, node: NodeId, outage: Option<Outage>, place: Client, content: Item) -> Item {
        let (centre, radius) = (place.disc.centre(), place.disc.width / 2.0 - 1.0);
        let font = Font::BOLD.sized(if radius < 18.0 { 12.0 } else { 16.0 });
        let name = text("on-body", Point::ORIGIN, font, &self.names.name(node).to_string());
        let beside = list([hit(self.layout.card(node.index())), content]);
        let content = [name, beside.at(Point::new(-centre.x, -centre.y))];
        self.node(Node::new(node, Outline::Disc(radius), outage), content).at(centre)
    }

    /// Names the role of small clients above the first of them.
    fn heading(&self, node: NodeId, role: &str) -> Item {
        text("", self.layout.corner(node.index()).shifted(2.0, -10.0), Font::PLAIN.start(), role)
    }

    /// Says what a consumer does, with the class of that text.
    fn status(&self, consumer: &ConsumerView) -> (&'static str, String) {
        let language = self.language;
        if let Some(outage) = Outage::of(consumer.up, consumer.paused) {
            return ("state", outage.word(language).to_owned());
        }
        match (consumer.pocket.first(), &consumer.unconfirmed) {
            _ if !consumer.there => {
                ("", tr!(language, "not connected", context = "a consumer").to_owned())
            }
            _ if self.view.rates.is_busy => {
                let [_, held] = rates::of_consumer(language, self.view, consumer);
                ("", held)
            }
            (Some(held), _) if consumer.since_us.is_some() => {
                let message = language.queue_try(&short(self.names, &held.message), held.delivery);
                ("is-busy", say!(language, "works on {message}"))
            }
            (_, Some(_)) if !consumer.is_booked => {
                let status = match self.names.is_shared() {
                    true => tr!(language, "waits for the post office"),
                    false => tr!(language, "waits for the ledger"),
                };
                ("", status.to_owned())
            }
            (_, Some(name)) => ("", language.queue_unconfirmed(&short(self.names, name))),
            _ if let Some(broker) = consumer.asked => ("", say!(language, "asks {broker}")),
            _ if let Some(name) = &consumer.too_late => {
                let message = short(self.names, name);
                ("is-alarm", say!(language, "ack {message}: too late"))
            }
            _ => ("", tr!(language, "idle", context = "without work").to_owned()),
        }
    }

    /// Names the message that has crashed a consumer, else quotes the payload of its only message,
    /// else counts its processed messages.
    fn detail(&self, consumer: &ConsumerView) -> String {
        if let Some(message) = consumer.crashed_on.as_ref().map(|it| short(self.names, it)) {
            return say!(self.language, "crashed on {message}");
        }
        match (&consumer.pocket[..], consumer.works) {
            _ if self.view.rates.is_busy => String::new(),
            ([held], _) if self.is_extended(consumer, held) => say!(self.language, "has extended"),
            ([held], _) => {
                // An order's payload begins with its name, which the envelope has already.
                let rest =
                    held.body.strip_prefix(&format!("{} ", short(self.names, &held.message)));
                format!("“{}”", rest.unwrap_or(&held.body))
            }
            // Nothing processed is worth a word once a message counts as done without any work.
            (_, 0) if self.view.metrics.done <= self.works() => String::new(),
            (_, works) => say!(self.language, "{works} processed"),
        }
    }

    /// Counts the successful attempts of all consumers.
    fn works(&self) -> u64 {
        self.view.consumers.iter().map(|consumer| consumer.works).sum()
    }

    /// Tells whether a consumer has more time for its message than one visibility timeout.
    fn is_extended(&self, consumer: &ConsumerView, held: &HeldView) -> bool {
        let run = self.shown.run;
        let setting = |it| run.session.setting(AnySetting::from(it)).unwrap_or(0);
        let worked_us = consumer.since_us.map_or(0, |it| run.scene.view.time_us.saturating_sub(it));
        setting(Setting::Extending) > 0
            && held.left_us > 0
            && (worked_us + held.left_us) / MILLISECOND_US > setting(Setting::Visibility)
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
        if had.is_empty() { messages } else { say!(self.language, "had {messages}") }
    }

    /// Places a consumer's messages in its tray, the first of them next to its disc.
    fn tray(&self, consumer: &ConsumerView, place: Client) -> Vec<Placed> {
        let config = self.shown.run.session.config().queue();
        let visibility_us = config.map_or(0, |queue| queue.features.visibility_us);
        let item = |held: &HeldView| {
            let mut item = Letter::new(self.names, &held.message, Look::Held);
            if held.delivery > 1 {
                item.text = format!("{} ×{}", item.text, held.delivery);
                // A consumer can hold two deliveries of one message.
                item.name = Some(format!("{} ×{}", held.message, held.delivery));
            }
            Letter { left: Some(fraction(0, visibility_us, held.left_us)), ..item }
        };
        let tray = place.beside;
        let row = Row::new(Look::Held, consumer.pocket.iter().map(item).collect(), 0);
        let least = CELL.0.max(row.least_width() + 4.0);
        let columns = fitting(tray.width - 6.0, least).max(1);
        let rows = fitting(tray.height - 6.0, CELL.1).max(1);
        let width = ((tray.width - 6.0) / real(columns as u64)).min(least.max(62.0));
        let height = ((tray.height - 5.0) / real(rows as u64)).min(46.0);
        let place = |(nth, item): (usize, Letter)| {
            let left = tray.left + tray.width - 1.0 - width * real((nth % columns) as u64 + 1);
            let top = tray.top + 4.0 + height * real((nth / columns) as u64);
            Placed { item, area: Area::new(left, top, width - 4.0, height - 8.0), note: None }
        };
        row.folded(columns * rows, self.lit).into_iter().enumerate().map(place).collect()
    }
}
