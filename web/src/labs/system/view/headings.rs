//! The headings of the picture. Those of the stages have the followed order's times, and each
//! heading of a layer opens that layer's own picture.

use lockstep_core::lab::Lab;
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::scenario::show::Element;

use crate::labs::Action;
use crate::labs::system::update::Sight;
use crate::labs::system::view::picture::Picture;
use crate::labs::system::view::texts::{LARGE, two_tones};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, group, list, rect, title};
use crate::shared::words::{say, tr};

/// The time from which a stage is marked as slow, in microseconds.
const SLOW_US: u64 = 200_000;

impl Picture<'_> {
    pub(super) fn headings(&self) -> Item {
        let (language, shop, is_upright) = (self.language, &self.system.shop, self.is_upright());
        let [shops, machines, beats, stages @ .., post] = self.plan.headings;
        let count = shop.under_way.len();
        let open = match count {
            0 | 1 => String::new(),
            _ => say!(language, "{count} open", context = "orders under way"),
        };
        let shipped = shop.shipped;
        let parcels = say!(language, "{shipped} in all", context = "parcels shipped");
        let hears = [
            tr!(language, "and the heartbeats it hears"),
            tr!(language, "heartbeats", context = "heading"),
            tr!(language, "hears", context = "heading: a machine hears heartbeats"),
        ];
        let hears = self.text("minor", beats.shifted(0.0, 9.0), Font::PLAIN.start(), &hears);
        let machine = self.title(machines, 0.0, tr!(language, "Machine", context = "heading"));
        let shipped = if is_upright {
            list([self.text("", post, Font::BOLD.end(), &[&parcels])])
        } else {
            let title = self.title(post, 0.0, tr!(language, "Shipped", context = "heading"));
            list([title, self.subtitle(post, 0.0, "", &[[&parcels, ""]])])
        };
        let has_beats = self.shown.run.draws(Element::Heartbeats);
        list([
            self.title(shops, 0.0, tr!(language, "Shop")),
            self.subtitle(shops, 0.0, "", &[[&open, ""]]),
            self.opening(Lab::Raft, machines, machine),
            has_beats.then(|| self.opening(Lab::Detectors, beats, hears)).into(),
            list(Stage::ALL.map(|stage| self.stage_heading(stage, stages[stage as usize]))),
            self.shown.run.draws(Element::Key).then(|| shipped.class("shipped-count")).into(),
        ])
    }

    fn title(&self, area: Area, indent: f64, said: &str) -> Item {
        let font = if self.is_upright() { Font::BOLD } else { LARGE };
        let line = Area { width: area.width - indent, ..area.shifted(indent, 11.0) };
        self.text("", line, font.start(), &[said])
    }

    fn subtitle(&self, area: Area, indent: f64, tone: &'static str, forms: &[[&str; 2]]) -> Item {
        let drop = if self.is_upright() { 27.0 } else { 30.0 };
        let line = Area { width: area.width - indent, ..area.shifted(indent, drop) };
        two_tones(["minor", tone], line, Font::PLAIN, forms)
    }

    fn stage_heading(&self, stage: Stage, area: Area) -> Item {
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
            Stage::Sale => {
                (None, tr!(language, "Sale", context = "heading"), tr!(language, "database"))
            }
            Stage::Queue => (Some(Lab::Queue), tr!(language, "Queue", context = "heading"), ""),
            Stage::Worker => (None, tr!(language, "Worker", context = "heading"), ""),
        };
        let time_us =
            self.order.map_or(0, |it| it.timing.spent_us(self.view.time_us)[stage as usize]);
        let is_hit = stage == Stage::Price && self.order.is_some_and(|order| order.route.is_hit);
        let is_current = self.order.is_some_and(|order| order.timing.stage == Some(stage));
        let has_times = self.shown.run.draws(Element::Times);
        let (class, time) = match time_us {
            _ if is_current && has_times => ("is-current", language.duration(time_us)),
            _ if is_hit => {
                ("is-done", tr!(language, "hit", context = "in the shop's own cache").to_owned())
            }
            1.. if has_times => ("is-done", language.duration(time_us)),
            _ => ("", String::new()),
        };
        let about = match (about, time.as_str()) {
            _ if is_upright => String::new(),
            ("", _) | (_, "") => about.to_owned(),
            _ => format!("{about} ·"),
        };
        let tone = if time_us >= SLOW_US { "busy" } else { "" };
        // In columns, the number stands beside the time, and in rows beside the title.
        let (x, y, indents) =
            if is_upright { (7.0, 27.0, (0.0, 17.0)) } else { (9.5, 10.5, (24.0, 0.0)) };
        let indents = if has_times { indents } else { (0.0, 0.0) };
        let indent = if about.is_empty() && !is_upright { indents.0 } else { indents.1 };
        let parts = [
            self.number(stage, Point::new(area.left + x, area.top + y), class),
            self.title(area, indents.0, title),
            self.subtitle(area, indent, tone, &[[&about, &time], ["", &time]]),
        ];
        let content = group("stage-heading", parts);
        match layer {
            Some(layer) => self.opening(layer, area, content),
            None => content,
        }
    }

    /// Makes a heading the button that opens a layer.
    fn opening(&self, layer: Lab, area: Area, content: Item) -> Item {
        let name = self.language.lab(layer);
        let tip = title(say!(self.language, "Open the layer: {name}"));
        let target = rect("outline", area.inset(-2.0, 0.0), 6.0).role(Role::Hollow);
        group("layer-heading", [tip, target, content])
            .button(self.page, Action::System(Sight::Alone(layer)))
            .with("data-layer", layer.name())
    }
}
