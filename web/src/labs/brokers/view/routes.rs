//! The layer below the nodes: the routes that messages take, and the key to the envelopes.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::MessageKind;
use lockstep_core::labs::brokers::QueueView;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::Shown;
use crate::labs::brokers::view::picture::words;
use crate::labs::brokers::view::shapes::{Look, envelope, stopwatch, text_width};
use crate::player::stage::drawn::arrow;
use crate::player::stage::message::translate;
use crate::shared::geometry::{Area, Point};
use crate::shared::words::{Language, tr};

/// The most routes on one side of the brokers that are drawn while no message uses them.
const MAX_IDLE: usize = 4;
/// The width of a sample in the key, with the gaps around it.
const SAMPLE: f64 = 42.0;
/// The distance by which the key may reach beyond the lines.
const KEY_OVERHANG: f64 = 56.0;

/// Draws the routes and the key.
pub(in crate::labs::brokers) fn backdrop(shown: &Shown<'_>, view: &QueueView) -> Html {
    let scene = &shown.run.scene;
    let Some(places) = scene.layout.queue() else { return Html::default() };
    // The lines and the arrowheads of idle routes, and of those whose message is being processed.
    let mut paths: [[String; 2]; 2] = Default::default();
    let mut route = |from: (NodeId, NodeName), to: (NodeId, NodeName), is_open: bool, is_busy| {
        let is_used = scene.view.messages.iter().any(|message| {
            (message.id.from, message.id.to) == (from.0, to.0)
                && matches!(message.kind, MessageKind::Request | MessageKind::Delivery)
        });
        if (is_open || is_busy || is_used) && !scene.view.cuts.contains(&(from.1, to.1)) {
            let lane = scene.layout.link(from.0.index(), to.0.index());
            let (line, head) =
                arrow([lane.from, lane.via.unwrap_or(lane.from), lane.to], (8.0, 4.5));
            let [lines, heads] = &mut paths[usize::from(is_busy)];
            lines.push_str(&line);
            heads.push_str(&head);
        }
    };
    let are_few = |clients: usize| clients * view.brokers.len() <= MAX_IDLE;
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
    html! {
        <g class="queue-lines">
            <path class="queue-route" d={idle} />
            <path class="queue-route-head" d={idle_heads} />
            <path class="queue-route is-busy" d={busy} />
            <path class="queue-route-head is-busy" d={busy_heads} />
            if let Some(area) = places.key {
                { key(shown.language, area) }
            }
        </g>
    }
}

/// Explains a waiting envelope, a ghost and its stopwatch.
fn key(language: Language, area: Area) -> Html {
    let entries = [
        (Some(Look::Waiting), tr!(language, "waiting")),
        (Some(Look::Ghost), tr!(language, "delivered, not acknowledged")),
        (None, tr!(language, "time left to ack")),
    ];
    let mut left = area.left;
    let entry = |(look, text): (Option<Look>, &'static str)| {
        let (at, width) = (Point::new(left + 13.0, area.centre().y), text_width(text));
        let place = Area::new(left + SAMPLE - 11.0, area.top + 2.0, width, area.height);
        left += SAMPLE + width;
        (left <= area.left + area.width + KEY_OVERHANG).then(|| {
            html! {
                <g key={text}>
                    if let Some(look) = look {
                        <g class={classes!("envelope", look.class())} transform={translate(at)}>
                            { envelope("", (25.0, 17.0), false) }
                        </g>
                    } else {
                        { stopwatch(Point::new(at.x + 4.0, at.y), 0.35) }
                    }
                    { words("", place, text) }
                </g>
            }
        })
    };
    html! { <g aria-hidden="true">{ for entries.into_iter().filter_map(entry) }</g> }
}
