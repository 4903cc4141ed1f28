//! Collects the shapes and texts of the lease picture, and keeps its labels apart.
//!
//! The run decides where things stand, so a label tries several places. If none is free, it is
//! recorded as left out, which fails a story's test. Only a renewal and a period that has ended may
//! go without a label, since they can be narrower than a letter.

use crate::labs::locks::lease::geometry::LeasePlaces;
use crate::labs::locks::lease::switch;
use crate::player::stage::drawn::arrow;
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, group, left_out, list, path, rect, text};
use crate::shared::words::number::tenths;

/// The height of a line of text.
pub(super) const LINE: f64 = 14.0;
/// The height of a ticket.
const TICKET: f64 = 22.0;
/// The space beside a label.
const MARGIN: f64 = 4.0;

/// The class of a thing, and that of its colour.
pub(super) type Look = (&'static str, &'static str);

/// The font of a text, and the class of its colour.
pub(super) type Pen = (Font, &'static str);

/// The pen for a text on a solid shape.
pub(super) const INSIDE: Pen = (Font::BOLD, "lease-inside");

/// A fencing token, drawn as a ticket with a word beside it.
pub(super) struct Ticket<'a> {
    pub(super) token: u64,
    pub(super) hue: &'static str,
    pub(super) word: &'a str,
    /// The pen of the word.
    pub(super) pen: Pen,
    pub(super) is_struck_out: bool,
}

/// The shapes and texts so far. All texts lie above all shapes.
pub(super) struct Canvas {
    shapes: Vec<Item>,
    texts: Vec<Item>,
    /// The areas that labels avoid.
    taken: Vec<Area>,
    bounds: Area,
}

impl Canvas {
    pub(super) fn new(places: &LeasePlaces) -> Self {
        let taken = vec![switch::AREA];
        Self { shapes: Vec::new(), texts: Vec::new(), taken, bounds: places.bounds }
    }

    pub(super) fn finish(self) -> Item {
        group("lease-chart", [list(self.shapes), list(self.texts)])
    }

    pub(super) fn path(&mut self, (class, hue): Look, data: String) {
        self.shapes.push(path(class, data).class(hue));
    }

    pub(super) fn rectangle(&mut self, (class, hue): Look, area: Area) {
        self.shapes.push(rect(class, area, 0.0).class(hue));
    }

    /// Draws a vertical line that labels avoid.
    pub(super) fn upright(&mut self, look: Look, x: f64, [from_y, to_y]: [f64; 2]) {
        let mut path = String::new();
        strokes::line(&mut path, (x, from_y), (x, to_y));
        self.path(look, path);
        self.reserve(Area::new(x - 1.0, from_y.min(to_y), 2.0, (to_y - from_y).abs()));
    }

    /// Draws a vertical arrow that labels avoid.
    pub(super) fn arrow(&mut self, (class, hue): Look, x: f64, [from_y, to_y]: [f64; 2]) {
        let (from, to) = (Point::new(x, from_y), Point::new(x, to_y));
        let (line, head) = arrow([from, from.towards(to, 0.5), to], (9.0, 5.0));
        self.path((class, hue), line);
        self.path(("lease-head", hue), head);
        self.reserve(Area::new(x - 3.0, from_y.min(to_y), 6.0, (to_y - from_y).abs()));
    }

    pub(super) fn reserve(&mut self, area: Area) {
        self.taken.push(area);
    }

    /// Reserves an area if it is free, and tells whether it was.
    pub(super) fn claim(&mut self, area: Area) -> bool {
        let is_free = self.bounds.contains(area) && !self.taken.iter().any(|it| it.overlaps(area));
        if is_free {
            self.reserve(area);
        }
        is_free
    }

    /// Reserves a free place of this size within `room`, level with its middle. It tries the
    /// fractions `along` the room in turn.
    pub(super) fn find(&mut self, room: Area, size: (f64, f64), along: &[f64]) -> Option<Area> {
        let spare = room.width - size.0;
        let top = room.centre().y - size.1 / 2.0;
        let places = along.iter().map(|at| Area::new(room.left + spare * at, top, size.0, size.1));
        places.filter(|_| spare >= 0.0).find(|area| self.claim(*area))
    }

    /// Writes a text around a point.
    pub(super) fn text(&mut self, (font, hue): Pen, at: Point, line: &str) {
        self.texts.push(text(hue, at, font, line));
    }

    /// Records that a label which a reader needs has found no room.
    pub(super) fn miss(&mut self, label: &str) {
        self.texts.push(left_out(label));
    }

    /// Writes a text at a free place within `room`, and tells whether there was one.
    pub(super) fn label(&mut self, pen: Pen, text: &str, room: Area, along: &[f64]) -> bool {
        let margin = if pen == INSIDE { 1.0 } else { MARGIN };
        let found = self.find(room, (pen.0.width(text) + margin, LINE), along);
        found.inspect(|area| self.text(pen, area.centre(), text)).is_some()
    }

    /// Draws a ticket beside the arrows that run between two `x`. Omits the word if only the ticket
    /// has room. Tells whether the ticket was drawn.
    pub(super) fn ticket(&mut self, ticket: &Ticket<'_>, [from_x, to_x]: [f64; 2], y: f64) -> bool {
        let number = ticket.token.to_string();
        let font = Font::BOLD.sized(15.0);
        let own = 20.0 + font.width(&number);
        for word in [ticket.word, ""] {
            let word_width = if word.is_empty() { 0.0 } else { ticket.pen.0.width(word) + MARGIN };
            let reach = own + word_width + 8.0;
            let room = Area::new(from_x - reach, y, to_x - from_x + 2.0 * reach, 0.0);
            let Some(area) = self.find(room, (own + word_width, TICKET), &[1.0, 0.0]) else {
                continue;
            };
            // The ticket is next to its arrow, and the word further out.
            let (left, word_left) = if area.left > to_x {
                (area.left, area.left + own + MARGIN / 2.0)
            } else {
                (area.left + word_width, area.left - MARGIN / 2.0)
            };
            self.ticket_shape(ticket, Area { left, width: own, ..area });
            let class = if ticket.is_struck_out { "" } else { INSIDE.1 };
            self.text((font, class), Point::new(left + own / 2.0, y), &number);
            if !word.is_empty() {
                self.text(ticket.pen, Point::new(word_left + word_width / 2.0, y), word);
            }
            return true;
        }
        false
    }

    fn ticket_shape(&mut self, ticket: &Ticket<'_>, area: Area) {
        let (mut path, width) = (String::new(), tenths(area.width));
        let shape = format!("h{width}v7a4 4 0 0 0 0 8v7h-{width}v-7a4 4 0 0 0 0-8z");
        strokes::mark(&mut path, (area.left, area.top), &shape);
        let class = if ticket.is_struck_out { "lease-hollow" } else { "lease-solid" };
        self.path((class, ticket.hue), path);
        if ticket.is_struck_out {
            let (mut path, right) = (String::new(), area.left + area.width + 3.0);
            strokes::line(&mut path, (area.left - 3.0, area.bottom()), (right, area.top));
            self.path(("lease-strike", ""), path);
        }
    }
}
