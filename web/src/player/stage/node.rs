//! A node of any lab: the button that opens its menu, with the signs of its state.

use lockstep_core::sim::process::NodeId;
use yew::Classes;

use crate::player::interventions::Interventions;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::{BADGE_RADIUS, Lead, Outage};
use crate::shared::picture::{Handlers, Item, Role, disc, group, rect};
use crate::shared::run::{self, Run, Selection};
use crate::shared::ui::Page;

/// The radius of a card's corners.
const CORNER: f64 = 8.0;
/// The distance from a leader's outline to its second one.
const LEAD_GAP: f64 = 3.0;
/// The width of the halo round a selected node.
const HALO: f64 = 7.0;

/// The shape of a node.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Outline {
    /// A disc of this radius round the origin.
    Disc(f64),
    Card(Area),
    /// A card so large that messages rest on its empty parts.
    Board(Area),
}

impl Outline {
    /// Draws the shape, larger by `margin` on each side.
    fn draw(self, class: &'static str, margin: f64) -> Item {
        match self {
            Self::Disc(radius) => disc(class, Point::ORIGIN, radius + margin),
            Self::Card(area) | Self::Board(area) => {
                rect(class, area.inset(-margin, -margin), CORNER + margin)
            }
        }
    }

    /// Returns the place of a badge, at the upper right.
    pub(crate) fn corner(self) -> Point {
        match self {
            Self::Disc(radius) => {
                let side = (0.74 * radius).max(0.5 * radius + 6.0);
                Point::new(side, -side)
            }
            Self::Card(area) | Self::Board(area) => {
                Point::new(area.right() - BADGE_RADIUS + 2.0, area.top + BADGE_RADIUS - 4.0)
            }
        }
    }
}

/// A node's shape and state.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Node {
    pub(crate) id: NodeId,
    pub(crate) outline: Outline,
    pub(crate) outage: Option<Outage>,
    pub(crate) lead: Option<Lead>,
}

impl Node {
    /// Describes a node that does not lead.
    pub(crate) const fn new(id: NodeId, outline: Outline, outage: Option<Outage>) -> Self {
        Self { id, outline, outage, lead: None }
    }

    /// Draws the node's body with `content` on it, keyed by its name. An outage hides its lead.
    pub(crate) fn draw<A>(
        self,
        run: &Run,
        interventions: &Interventions,
        page: &Page<A>,
        content: impl IntoIterator<Item = Item>,
    ) -> Item {
        let touch = Handlers::acting(page, run::Action::Touch(self.id));
        self.figure(run, interventions, content.into_iter().collect()).button_with(touch)
    }

    fn figure(self, run: &Run, interventions: &Interventions, content: Vec<Item>) -> Item {
        let Self { id, outline, outage, lead } = self;
        let (name, lead) = (run.session.names().name(id), lead.filter(|_| outage.is_none()));
        let is_selected = run.selection == Some(Selection::Node(id));
        let class = [
            Some("node"),
            matches!(outline, Outline::Disc(_)).then_some("is-round"),
            outage.map(Outage::class),
            lead.map(|lead| if lead == Lead::Current { "leads" } else { "leads-stale" }),
            is_selected.then_some("selected"),
            interventions.concerns(run, id).then_some("armed"),
        ];
        let role = if matches!(outline, Outline::Board(_)) { Role::Plain } else { Role::Body };
        let mut parts = vec![
            outline.draw("node-halo", HALO).role(Role::Hollow),
            lead.map(|_| outline.draw("lead-ring", LEAD_GAP).role(Role::Hollow)).into(),
            outline.draw("body", 0.0).role(role),
        ];
        parts.extend(content);
        parts.push(outage.map(|outage| outage.badge(outline.corner())).into());
        group(Classes::from_iter(class), parts)
            .role(Role::Node(name))
            .key(name.to_string())
            .with("data-node", name.to_string())
            .pressed(is_selected)
    }
}
