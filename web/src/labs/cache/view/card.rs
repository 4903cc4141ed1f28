//! The parts that the cards of caches and homes share: the frame, and a row for each line.

use lockstep_core::labs::cache::CacheView;
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::process::NodeId;
use yew::classes;

use crate::labs::cache::coherence::Look;
use crate::labs::cache::geometry::{CachePlaces, SLIM};
use crate::labs::cache::view::{line_name, tile};
use crate::labs::{Action, Shown};
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Handlers, Item, Role, fitted, group, list, rect, text, title};
use crate::shared::run;
use crate::shared::ui::Page;

/// The type of a card's name.
pub(super) const NAME: Font = Font::BOLD.sized(14.0).start();
/// The types of its other texts.
pub(super) const PLAIN: Font = Font::PLAIN.start();
pub(super) const BOLD: Font = Font::BOLD.start();

/// The inputs of a card. Its parts are drawn relative to its upper left corner.
pub(super) struct Card<'a> {
    pub(super) shown: &'a Shown<'a>,
    pub(super) page: &'a Page<Action>,
    pub(super) view: &'a CacheView,
    pub(super) places: &'a CachePlaces,
    pub(super) node: NodeId,
    pub(super) area: Area,
    pub(super) outage: Option<Outage>,
    /// The width of the longest name of a line.
    pub(super) name_width: f64,
}

impl Card<'_> {
    /// Returns the distance of the texts from the card's sides.
    pub(super) const fn padding(&self) -> f64 {
        if self.area.width < SLIM { 5.0 } else { 9.0 }
    }

    /// Returns the right end of the first line, which leaves room for a badge.
    pub(super) const fn head_end(&self) -> f64 {
        self.area.width - if self.outage.is_some() { 17.0 } else { self.padding() }
    }

    /// Returns the `x` at which a row's texts begin.
    pub(super) const fn indent(&self) -> f64 {
        let tile = if self.shown.run.draws(Element::States) { 18.0 } else { 0.0 };
        2.0 * self.padding() + self.name_width + tile
    }

    /// Draws the card. Its head and its rows are buttons, so neither lies within the other.
    pub(super) fn draw(&self, name: String, head: Vec<Item>, rows: Item) -> Item {
        let outline = Outline::Card(Area { left: 0.0, top: 0.0, ..self.area });
        let face = self.shown.node(self.page, Node::new(self.node, outline, self.outage), head);
        list([face.class("face").with("data-node", name.clone()), rows.key("rows")])
            .role(Role::Node(self.shown.run.session.names().name(self.node)))
            .key(name)
            .at(Point::new(self.area.left, self.area.top))
    }

    /// Draws the button that chooses a line, with its name, its state and `texts`, round `y = 0`.
    pub(super) fn row(
        &self,
        line: u8,
        state: Option<&'static str>,
        height: f64,
        is_focusable: bool,
        texts: Item,
    ) -> Item {
        let is_chosen = line == self.shown.run.focus.line;
        let body = Area::new(3.0, -height / 2.0, self.area.width - 6.0, height - 1.0);
        let name = line_name(self.shown, line);
        let tile_at = Point::new(self.indent() - 9.0 - self.padding() / 2.0, 0.0);
        let parts = [
            rect("row-body", body, 5.0).role(Role::Hollow),
            text("line-name", Point::new(self.padding(), 0.0), BOLD, &name),
            state
                .filter(|_| self.shown.run.draws(Element::States))
                .map(|it| tile(it, tile_at))
                .into(),
            texts,
        ];
        let row = group(classes!("line-row", is_chosen.then_some("chosen")), parts)
            .key(line)
            .with("data-line", name)
            .with_some("data-state", state);
        // Beside a phone's switches, the only row is too low for a finger and belongs to the card.
        if self.places.switches.is_some() {
            return row.on(Handlers::acting(self.page, run::Action::Touch(self.node)));
        }
        // The key determines the listeners, so a card that has not changed can be skipped.
        let identity = Some(run::Action::Touch(self.node));
        row.on(Handlers { identity, ..Handlers::sending(self.page, Look::Line(line).into()) })
            .with("role", "button")
            .with_some("tabindex", is_focusable.then_some("0"))
            .pressed(is_chosen)
    }

    /// Writes the number of lines that the card leaves out, at its foot.
    pub(super) fn more(&self, count: usize) -> Item {
        if count == 0 || !self.places.counts_hidden_lines() {
            return Item::default();
        }
        let (long, short) = self.shown.language.left_out(count);
        let at = Point::new(self.padding(), self.area.height - 9.0);
        let forms: [&str; 3] = [&long, &short, &format!("+{count}")];
        list([title(&long), fitted("more", at, PLAIN, &forms, self.area.width - 2.0 * at.x)])
    }
}
