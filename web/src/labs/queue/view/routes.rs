//! The layer below the nodes: the routes that messages take, and the key to the envelopes.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::MessageKind;
use lockstep_core::labs::queue::QueueView;
use lockstep_core::sim::process::NodeId;
use yew::classes;

use crate::labs::Shown;
use crate::labs::queue::geometry::GUTTER;
use crate::labs::queue::view::shapes::{Look, envelope, stopwatch};
use crate::player::stage::drawn::arrow;
use crate::shared::geometry::{Area, Form, Lane, Point};
use crate::shared::picture::{Font, Item, group, list, path, text};
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, tr};

/// The most routes on one side of the brokers that are drawn while no message uses them.
const MAX_IDLE: usize = 4;
/// The width of a sample in the key, with the gaps around it.
const SAMPLE: f64 = 42.0;
/// The distance by which the key may reach beyond the lines.
const KEY_OVERHANG: f64 = 56.0;
/// The length of an arrowhead, and half its width.
const HEAD: (f64, f64) = (8.0, 4.5);

/// Draws the routes and the key.
pub(in crate::labs::queue) fn backdrop(shown: &Shown<'_>, view: &QueueView) -> Item {
    let scene = &shown.run.scene;
    let Some(places) = scene.layout.queue() else { return Item::default() };
    let has_envelopes = !view.rates.is_busy;
    // The lines and the arrowheads of idle routes, and of those whose message is being processed.
    let mut paths: [[String; 2]; 2] = Default::default();
    let mut route = |from: (NodeId, NodeName), to: (NodeId, NodeName), is_open: bool, is_busy| {
        let is_busy = is_busy && has_envelopes;
        let is_used = scene.view.messages.iter().any(|message| {
            (message.id.from, message.id.to) == (from.0, to.0)
                && matches!(message.kind, MessageKind::Request | MessageKind::Delivery)
        });
        if (is_open || is_busy || is_used) && !scene.view.cuts.contains(&(from.1, to.1)) {
            let lane = scene.layout.link(from.0.index(), to.0.index());
            let (line, head) = match places.brokers {
                count @ 2.. if scene.layout.form == Form::Narrow && from.0.index() < count => {
                    round_lines(lane, scene.layout.card(count - 1).bottom() + 7.0)
                }
                _ => arrow([lane.from, lane.via.unwrap_or(lane.from), lane.to], HEAD),
            };
            let [lines, heads] = &mut paths[usize::from(is_busy)];
            lines.push_str(&line);
            heads.push_str(&head);
        }
    };
    // Beside rates, all routes are drawn if they have room.
    let are_few = |clients: usize| match has_envelopes {
        true => clients * view.brokers.len() <= MAX_IDLE,
        false => scene.layout.form == Form::Wide || clients <= MAX_IDLE,
    };
    let shows_puts = view.producers.len() == 1 || are_few(view.producers.len());
    for broker in &view.brokers {
        let at = (broker.node, broker.name);
        for producer in &view.producers {
            route((producer.node, producer.name), at, shows_puts && broker.member, false);
        }
        for consumer in &view.consumers {
            let is_open = consumer.there && consumer.up && broker.up && broker.member;
            let held = consumer.pocket.iter().position(|held| held.from == broker.name);
            let is_open = is_open && are_few(view.consumers.len())
                || held.is_some() && view.brokers.len().max(view.consumers.len()) <= MAX_IDLE;
            route(at, (consumer.node, consumer.name), is_open, held == Some(0));
        }
    }
    let [[idle, idle_heads], [busy, busy_heads]] = paths;
    group(
        "queue-lines",
        [
            path("queue-route", idle),
            path("queue-route-head", idle_heads),
            path("queue-route is-busy", busy),
            path("queue-route-head is-busy", busy_heads),
            places.key.filter(|_| has_envelopes).map(|area| key(shown.language, area)).into(),
        ],
    )
}

/// Returns an arrow that runs down the right gutter, and `below` all lines to a consumer.
fn round_lines(Lane { from, to, .. }: Lane, below: f64) -> (String, String) {
    let bend = Point::new(to.x, below);
    let (end, head) = arrow([bend.shifted(8.0, 0.0), bend, to], HEAD);
    let [x, y, out, down, back] =
        [from.x, from.y, GUTTER / 2.0 - 8.0, below - 8.0, to.x + 8.0].map(tenths);
    (format!("M{x} {y}h{out}q8 0 8 8V{down}q0 8-8 8H{back}{end}"), head)
}

/// Explains a waiting envelope, a ghost and its stopwatch.
fn key(language: Language, area: Area) -> Item {
    let entries = [
        (Some(Look::Waiting), tr!(language, "waiting")),
        (Some(Look::Ghost), tr!(language, "delivered, not acknowledged")),
        (None, tr!(language, "time left to ack")),
    ];
    let mut left = area.left;
    let entry = |(look, meaning): (Option<Look>, &str)| {
        let at = Point::new(left + 13.0, area.centre().y);
        left += SAMPLE + Font::PLAIN.width(meaning);
        let sample = match look {
            Some(look) => {
                envelope("", (25.0, 17.0), false).class(classes!("envelope", look.class()))
            }
            None => stopwatch(Point::new(4.0, 0.0), 0.35),
        };
        let meaning = text("", Point::new(18.0, 0.0), Font::PLAIN.start(), meaning);
        (left <= area.right() + KEY_OVERHANG).then(|| list([sample, meaning]).at(at))
    };
    list(entries.into_iter().filter_map(entry)).unspoken()
}
