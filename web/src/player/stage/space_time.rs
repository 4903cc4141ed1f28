//! The space-time diagram: a line for each node, a dot for each send and receipt with its logical
//! clock, and an arrow for each message.
//!
//! It replaces the lab's picture in a story whose captions query logical clocks. Events are evenly
//! spaced in the order in which they happen. Time runs to the right, or downwards on a phone.

use lockstep_core::analysis::message_clocks::{Clock, ClockQuery, Tick, stamp_of, ticks};
use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::MessageView;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;
use yew::prelude::*;

use crate::player::interventions::{Action, Interventions, condition};
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::picture::signs::{Outage, hatching};
use crate::shared::picture::{
    Font, Handlers, Item, Role, disc, group, list, path, rect, svg, text,
};
use crate::shared::run::{self, Run, Selection};
use crate::shared::ui::Page;
use crate::shared::words::number::{fraction, real, tenths};
use crate::shared::words::tr;

/// The names of the events. A run with more events has no diagram.
const LETTERS: [&str; 12] = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l"];
/// The largest number of nodes whose vectors fit.
const MAX_NODES: u8 = 3;
/// The radius of an event's dot.
const RADIUS: f64 = 12.0;
/// The types of a clock and of a name.
const CLOCK: Font = Font::BOLD.sized(16.0);
const NAME: Font = Font::BOLD.sized(15.0);

/// The contents of a diagram.
pub(crate) struct Diagram<'a> {
    run: &'a Run,
    clock: Clock,
    /// The events of the whole run, so that none moves when the next one appears.
    ticks: Vec<Tick>,
}

impl<'a> Diagram<'a> {
    /// Returns the diagram of a story that queries logical clocks, if its run is small enough.
    pub(crate) fn of(run: &'a Run) -> Option<Self> {
        let names = run.session.names();
        if !run.is_told() || names.count() > MAX_NODES {
            return None;
        }
        let queries = run.captions.iter().flat_map(|caption| &caption.expect);
        let clocks = queries.filter_map(|(query, _)| match ClockQuery::read(names, query)? {
            ClockQuery::Reading(clock, _) => Some(clock),
            ClockQuery::Causality(..) => None,
        });
        let clock = clocks.max()?;
        let ticks = ticks(&run.session, run.scene.moment.max(Moment::after(run.until_us)))?;
        (ticks.len() <= LETTERS.len()).then_some(Self { run, clock, ticks })
    }

    /// Draws the diagram as the stage.
    pub(crate) fn draw(&self, interventions: &Interventions, page: &Page<Action>) -> Html {
        let (picture, bounds) = self.picture(interventions, page);
        let class = if self.is_wide() { "stage wide" } else { "stage narrow" };
        let view_box = format!("0 0 {} {}", tenths(bounds.width), tenths(bounds.height));
        html! {
            <svg {class} viewBox={view_box} role="group" aria-label={tr!(page.language, "Stage")}>
                { svg(picture) }
            </svg>
        }
    }

    /// Returns the picture of the events up to the cursor and of the messages, and its bounds.
    pub(crate) fn picture(
        &self,
        interventions: &Interventions,
        page: &Page<Action>,
    ) -> (Item, Area) {
        let nodes = self.run.session.names().nodes();
        let past = || self.past().iter().enumerate();
        let flights = self.run.scene.view.messages.iter();
        let parts = [
            list(nodes.map(|(node, name)| self.node(node, name, interventions, page))),
            list(past().filter_map(|(index, tick)| self.delivery(index, tick))),
            list(past().map(|(index, tick)| self.event(index, tick, page))),
            list(flights.filter_map(|message| self.flight(message, page))),
        ];
        let (width, height) = self.size();
        (list([hatching(), group("space-time", parts)]), Area::new(0.0, 0.0, width, height))
    }

    fn size(&self) -> (f64, f64) {
        if self.is_wide() { (860.0, 320.0) } else { self.run.window.room().upright() }
    }

    fn is_wide(&self) -> bool {
        self.run.scene.layout.form == Form::Wide
    }

    fn past(&self) -> &[Tick] {
        &self.ticks[..self.ticks.partition_point(|tick| tick.step <= self.run.scene.steps())]
    }

    /// Returns the point on a node's line at a share of its length.
    fn point(&self, node: NodeId, share: f64) -> Point {
        let line = f64::from(node.0);
        if self.is_wide() {
            Point::new(110.0 + 740.0 * share, 50.0 + 110.0 * line)
        } else {
            let (width, height) = self.size();
            Point::new(84.0 + (width / 2.0 - 84.0) * line, 57.0 + (height - 61.0) * share)
        }
    }

    /// Returns the place of the event with this index.
    fn place(&self, node: NodeId, index: usize) -> Point {
        self.point(node, (real(index as u64) + 0.6) / (real(self.ticks.len() as u64) + 0.7))
    }

    /// Draws a node's line, headed by its name and its present clock.
    fn node(
        &self,
        node: NodeId,
        name: NodeName,
        interventions: &Interventions,
        page: &Page<Action>,
    ) -> Item {
        let (start, end) = (self.point(node, 0.0), self.point(node, 1.0));
        let (dx, dy) = if self.is_wide() { (-44.0, 0.0) } else { (0.0, -25.0) };
        let clock = self.clock.text(self.run.session.names(), &stamp_of(self.past(), node));
        let (is_up, is_paused) = condition(&self.run.scene.view, node);
        let outage = Outage::of(is_up, is_paused);
        let content = [
            text("process-name", Point::new(0.0, -11.0), NAME, &name.to_string()),
            text("reading", Point::new(0.0, 10.0), CLOCK, &clock),
        ];
        let card =
            Node::new(node, Outline::Card(Area::around(Point::ORIGIN, (88.0, 50.0))), outage)
                .draw(self.run, interventions, page, content)
                .on(Handlers::acting(page, run::Action::Select(Some(Selection::Node(node)))))
                .named(format!("{name}: {clock}"))
                .at(start.shifted(dx, dy));
        group(outage.map(|_| "stopped"), [arrow("lifeline", start, end, 0.0), card])
    }

    /// Draws the arrow of a received message.
    fn delivery(&self, index: usize, tick: &Tick) -> Option<Item> {
        let from = self.place(tick.message.from, tick.sent_at?);
        Some(arrow("delivery", from, self.place(tick.node, index), RADIUS + 2.0))
    }

    /// Draws an event. Its clock stands on the side of the line that its arrow leaves free.
    fn event(&self, index: usize, tick: &Tick, page: &Page<Action>) -> Item {
        let names = self.run.session.names();
        let (name, clock) = (names.name(tick.node), self.clock.text(names, &tick.stamp));
        let is_lower = tick.node == tick.message.from.max(tick.message.to);
        let side = if is_lower { 1.0 } else { -1.0 };
        let (x, y) = if self.is_wide() {
            (0.0, side * (RADIUS + 14.0))
        } else {
            (side * (RADIUS + 5.0 + CLOCK.width(&clock) / 2.0), 0.0)
        };
        let send = tick.sent_at.map(|send| LETTERS[send]);
        let label = page.language.diagram_event([LETTERS[index], &name.to_string(), &clock], send);
        let at = self.place(tick.node, index);
        let parts = [
            disc("", at, RADIUS).role(Role::Sign),
            text("letter", at, NAME, LETTERS[index]),
            text("reading", at.shifted(x, y), CLOCK, &clock),
        ];
        group("tick", parts).with("role", "img").named(label)
    }

    /// Draws a message in flight with its stamp, on a dashed arrow to its receiver.
    fn flight(&self, message: &MessageView, page: &Page<Action>) -> Option<Item> {
        let (id, ticks) = (message.id, &self.ticks);
        let send = ticks.iter().position(|tick| tick.message == id && tick.sent_at.is_none())?;
        let receipt = ticks.iter().position(|tick| tick.message == id && tick.sent_at.is_some());
        let from = self.place(id.from, send);
        let to = self.place(id.to, receipt.unwrap_or(ticks.len()));
        // The stamp keeps clear of both ends.
        let flown = fraction(message.sent_us, message.due_us, self.run.scene.view.time_us);
        let at = from.towards(to, 0.35 + 0.25 * flown);
        let stamp = self.clock.text(self.run.session.names(), &ticks[send].stamp);
        let names = self.run.session.names();
        let label =
            page.language.message_between(&stamp, [id.from, id.to].map(|it| names.name(it)));
        let pill = rect("", Area::around(at, (CLOCK.width(&stamp) + 16.0, 26.0)), 13.0);
        let selection = Some(Selection::Message(id));
        let button = list([pill.role(Role::Sign), text("reading", at, CLOCK, &stamp)])
            .button_with(Handlers::acting(page, run::Action::Select(selection)))
            .named(label)
            .pressed(self.run.selection == selection);
        let parts = [arrow("delivery", from, to, RADIUS + 2.0), button];
        Some(group("in-flight", parts).key(message.name.to_string()))
    }
}

/// Draws an arrow that leaves a `gap` at both ends.
fn arrow(class: &'static str, from: Point, to: Point, gap: f64) -> Item {
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let length = (dx * dx + dy * dy).sqrt();
    let point = |along: f64, aside: f64| {
        let (x, y) = ((dx * along - dy * aside) / length, (dy * along + dx * aside) / length);
        format!("{} {}", tenths(from.x + x), tenths(from.y + y))
    };
    let (tip, back) = (point(length - gap, 0.0), length - gap - 9.0);
    let head = format!("M{}L{tip}L{}", point(back, -5.0), point(back, 5.0));
    group(class, [path("shaft", format!("M{}L{tip}", point(gap, 0.0))), path("", head)])
}

#[cfg(test)]
mod tests {
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::scenario::story;

    use super::*;
    use crate::app::action::{Action, Open};
    use crate::app::update::tests::{act, page, seek, settle};
    use crate::screens::story;

    fn shown(story: Story, is_told: bool) -> Option<(Clock, usize, usize)> {
        let mut model = page();
        act(&mut model, [Action::Open(Open::Story(story))]);
        seek(&mut model, 40_000);
        act(&mut model, [Action::Story(story::Action::Tell(is_told))]);
        settle(&mut model);
        Diagram::of(&model.run).map(|it| (it.clock, it.past().len(), it.ticks.len()))
    }

    #[test]
    fn only_a_story_that_queries_clocks_has_a_diagram_and_it_hides_later_events() {
        let [lamport, vector] = [story!("lamport-clocks"), story!("vector-clocks")];
        assert_eq!(shown(lamport, true), Some((Clock::Lamport, 3, 8)));
        assert_eq!(shown(vector, true), Some((Clock::Vector, 3, 10)));
        assert_eq!(shown(vector, false), None);
        assert_eq!(shown(story!("split-vote"), true), None);
    }
}
