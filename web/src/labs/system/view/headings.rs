//! The headings of the picture. Those of the stages have the followed order's times, and each
//! heading of a layer opens that layer's own picture.

use lockstep_core::lab::Lab;
use lockstep_core::labs::system::timing::Stage;
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::figure::rounded;
use crate::labs::system::update::Sight;
use crate::labs::system::view::picture::Picture;
use crate::shared::geometry::{Area, Point};
use crate::shared::words::{plural, say, tr};

/// The time from which a stage is marked as slow, in microseconds.
const SLOW_US: u64 = 200_000;

impl Picture<'_> {
    pub(super) fn headings(&self) -> Html {
        let (language, shop, is_upright) = (self.language, &self.system.shop, self.is_upright());
        let [shops, machines, beats, stages @ .., post] = self.plan.headings;
        let count = shop.under_way.len();
        let open = match count {
            0 | 1 => String::new(),
            _ => say!(language, "{count} open", context = "orders under way"),
        };
        let shipped = shop.shipped;
        let parcels = plural!(language, shipped, "{shipped} parcel", "{shipped} parcels");
        let hears = if is_upright {
            tr!(language, "heartbeats", context = "heading")
        } else {
            tr!(language, "and the heartbeats it hears")
        };
        let hears = self.text(
            "at-start minor",
            Point::new(beats.left, beats.top + 13.0),
            hears,
            beats.width,
        );
        let below_van = Point::new(post.middle(), post.top + 2.0);
        let machine = self.title(machines, 0.0, tr!(language, "Machine", context = "heading"));
        html! {
            <>
                { self.title(shops, 0.0, tr!(language, "Shop")) }
                { self.subtitle(shops, 0.0, ("", "", &open)) }
                { self.opening(Lab::Raft, machines, machine) }
                { self.opening(Lab::Detectors, beats, hears) }
                { for Stage::ALL.map(|stage| self.stage_heading(stage, stages[stage as usize])) }
                <g class="shipped-count">
                    if is_upright {
                        { self.text("is-bold", below_van, &parcels, post.width) }
                    } else {
                        { self.title(post, 0.0, tr!(language, "Shipped", context = "heading")) }
                        { self.subtitle(post, 0.0, ("", "", &parcels)) }
                    }
                </g>
            </>
        }
    }

    fn title(&self, area: Area, indent: f64, said: &str) -> Html {
        let class = if self.is_upright() { "at-start is-bold" } else { "at-start is-large" };
        self.text(class, Point::new(area.left + indent, area.top + 16.0), said, area.width - indent)
    }

    fn subtitle(&self, area: Area, indent: f64, said: (&str, &'static str, &str)) -> Html {
        let at = Point::new(area.left + indent, area.top + 34.0);
        self.two_tones("at-start minor", at, said, area.width - indent)
    }

    fn stage_heading(&self, stage: Stage, area: Area) -> Html {
        let (language, is_upright) = (self.language, self.is_upright());
        let (layer, title, about) = match stage {
            Stage::Lock => (
                Some(Lab::Locks),
                tr!(language, "Lock", context = "heading"),
                tr!(language, "agreed by Raft"),
            ),
            Stage::Price => {
                (Some(Lab::Cache), tr!(language, "Price"), tr!(language, "from a cache"))
            }
            Stage::Sale => (None, tr!(language, "Sale", context = "heading"), ""),
            Stage::Queue => (Some(Lab::Brokers), tr!(language, "Queue", context = "heading"), ""),
            Stage::Worker => (None, tr!(language, "Worker", context = "heading"), ""),
        };
        let time_us =
            self.order.map_or(0, |it| it.timing.spent_us(self.view.time_us)[stage as usize]);
        let is_hit = stage == Stage::Price && self.order.is_some_and(|order| order.route.is_hit);
        let is_current = self.order.is_some_and(|order| order.timing.stage == Some(stage));
        let (class, time) = match time_us {
            _ if is_current => ("is-current", language.duration(time_us)),
            _ if is_hit => {
                ("is-done", tr!(language, "hit", context = "in the shop's own cache").to_owned())
            }
            0 => ("", String::new()),
            _ => ("is-done", language.duration(time_us)),
        };
        let about = match (about, time.as_str()) {
            _ if is_upright => String::new(),
            ("", _) | (_, "") => about.to_owned(),
            _ => format!("{about} · "),
        };
        let tone = if time_us >= SLOW_US { "is-bold busy" } else { "plain-tone" };
        // In columns, the number stands beside the time, and in rows beside the title.
        let (y, indents) = if is_upright { (30.0, (0.0, 21.0)) } else { (10.5, (24.0, 0.0)) };
        let indent = if about.is_empty() && !is_upright { indents.0 } else { indents.1 };
        let content = html! {
            <g class="stage-heading">
                { self.number(stage, Point::new(area.left + 9.5, area.top + y), class) }
                { self.title(area, indents.0, title) }
                { self.subtitle(area, indent, (&about, tone, &time)) }
            </g>
        };
        match layer {
            Some(layer) => self.opening(layer, area, content),
            None => content,
        }
    }

    /// Makes a heading the button that opens a layer.
    fn opening(&self, layer: Lab, area: Area, content: Html) -> Html {
        let target = Area { left: area.left - 2.0, width: area.width + 4.0, ..area };
        let (open, name) = (Action::System(Sight::Alone(layer)), self.language.lab(layer));
        html! {
            <g
                class="layer-heading"
                role="button"
                tabindex="0"
                data-layer={layer.name()}
                onclick={self.page.on::<MouseEvent>(open.clone())}
                onkeydown={self.page.on_key(open)}
            >
                <title>{ say!(self.language, "Open the layer: {name}") }</title>
                { rounded("outline", target, 6.0) }
                { content }
            </g>
        }
    }
}
