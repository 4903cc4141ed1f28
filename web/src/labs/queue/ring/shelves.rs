//! The messages in the brokers' rows.
//!
//! Those that stay are at the left. Each one that has moved has a column at the right, where an
//! arrow leads from its old row to its new one. Many messages become one bar per row.

use super::Picture;
use super::circle::push;
use super::envelope::{Envelope, MAX_ENVELOPES, PLAIN, Rank};
use crate::labs::Action;
use crate::labs::queue::update::Deal;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Handlers, Item, group, list, path, rect};
use crate::shared::words::number::real;

/// The gap between two envelopes.
const GAP: f64 = 2.0;
/// The greatest width of an envelope without a label.
const MAX_PLAIN: f64 = 20.0;
/// The height of a bar.
const BAR: f64 = 16.0;

impl Picture<'_> {
    /// Tells whether there are too many messages for envelopes.
    pub(super) const fn has_bars(&self) -> bool {
        self.envelopes.len() > MAX_ENVELOPES
    }

    /// Returns the number of messages in a broker's row.
    pub(super) fn load(&self, broker: u8) -> u64 {
        if self.view.metrics.waiting > self.envelopes.len() as u64 {
            return self.view.placement.loads[usize::from(broker)];
        }
        self.envelopes.iter().filter(|envelope| envelope.holder == broker).count() as u64
    }

    /// Draws the messages in the rows.
    pub(super) fn shelves(&self) -> Item {
        if self.has_bars() {
            return self.bars();
        }
        let shelves = self.places.shelves();
        let (least, pitch) = self.fold(shelves.width - 2.0 * GAP);
        let size = |it: &Envelope<'_>| match self.row_rank(it) >= least {
            true => (it.labelled_size(), it.labelled_size().0 + GAP),
            false => (plain(pitch), pitch),
        };
        let moved = self.envelopes.iter().filter(|envelope| envelope.from.is_some());

        // The left end of the next envelope in each row, and of the next column.
        let mut ends = vec![shelves.left; self.view.brokers.len()];
        let mut columns_end = shelves.right() - moved.map(|it| size(it).1).sum::<f64>();
        let (mut ghosts, mut arrows, mut envelopes) = (Vec::new(), String::new(), Vec::new());
        for envelope in &self.envelopes {
            let (size, step) = size(envelope);
            let end = match envelope.from {
                Some(_) => &mut columns_end,
                None => &mut ends[usize::from(envelope.holder)],
            };
            let x = *end + step / 2.0;
            *end += step;
            let at = |broker: u8| Point::new(x, self.places.disc(broker).y);
            if let Some(from) = envelope.from {
                push_arrow(&mut arrows, at(from), at(envelope.owner), size);
                if from != envelope.holder {
                    ghosts.push(envelope.shape(size).class("is-ghost").at(at(from)));
                }
            }
            envelopes.push(self.shelved(envelope, at(envelope.holder), size));
        }
        group("shelves", [path("handovers", arrows), list(ghosts).unspoken(), list(envelopes)])
    }

    /// Returns a message's rank in its row. Among plain ones, a move earns no label, because a
    /// row's length must show its load.
    fn row_rank(&self, envelope: &Envelope<'_>) -> Rank {
        let is_only_moved = envelope.rank == Rank::Notable && !envelope.is_misplaced;
        let has_plain = || self.envelopes.iter().any(|it| it.rank == Rank::Plain);
        if is_only_moved && has_plain() { Rank::Plain } else { envelope.rank }
    }

    /// Fits each row, and the columns beside it, into the width `free`. Returns the least rank that
    /// gets a label, and the distance between the other envelopes.
    fn fold(&self, free: f64) -> (Rank, f64) {
        let pitch = |least: Rank| {
            let of_row = |broker: u8| {
                let (mut left, mut count) = (free, 0.0);
                for envelope in &self.envelopes {
                    match envelope {
                        _ if envelope.holder != broker && envelope.from.is_none() => {}
                        _ if self.row_rank(envelope) >= least => {
                            left -= envelope.labelled_size().0 + GAP;
                        }
                        _ => count += 1.0,
                    }
                }
                left / f64::max(count, 0.01)
            };
            self.view.brokers.iter().map(|it| of_row(it.node.0)).fold(MAX_PLAIN + GAP, f64::min)
        };
        let least = if pitch(Rank::Notable) > 2.0 * GAP { Rank::Notable } else { Rank::Named };
        (least, pitch(least).max(1.0))
    }

    /// Draws a message in its row. A click follows it.
    fn shelved(&self, envelope: &Envelope<'_>, at: Point, size: (f64, f64)) -> Item {
        let click = envelope.transaction.map(|it| self.page.on(Action::from(Deal::Follow(it))));
        let shape = envelope.shape(size).class("glides").class(envelope.class(self.subject));
        shape.on(Handlers { click, ..Handlers::default() }).at(at)
    }

    /// Draws each broker's load as a bar, which ends in what it has gained or lost.
    fn bars(&self) -> Item {
        let shelves = self.places.shelves();
        let parts = |broker: u8| {
            let (gained, lost) = self.change.map_or((0, 0), |it| it.balances[usize::from(broker)]);
            let load = self.load(broker);
            [load.saturating_sub(gained), gained.min(load), lost].map(real)
        };
        let brokers = || self.view.brokers.iter().map(|broker| broker.node.0);
        let longest = brokers().map(|it| parts(it).iter().sum()).fold(1.0, f64::max);
        let bar = |broker: u8| {
            let [kept, gained, lost] = parts(broker).map(|part| part * shelves.width / longest);
            let top = self.places.disc(broker).y - BAR / 2.0;
            let part = |(class, left, wide): (&'static str, f64, f64)| {
                rect(class, Area::new(shelves.left + left, top, wide, BAR), 0.0)
            };
            let parts = [
                ("is-staying", 0.0, kept),
                ("is-moved", kept, gained),
                ("is-ghost", kept + gained, lost),
            ];
            group("load-bar", parts.map(part))
        };
        group("shelves", brokers().map(bar))
    }
}

/// Returns the size of an envelope without a label, given the distance to the next.
fn plain(pitch: f64) -> (f64, f64) {
    let wide = (pitch - GAP).clamp(1.0, MAX_PLAIN);
    (wide, (0.7 * wide).max(PLAIN.1))
}

/// Appends a vertical arrow between two envelopes of this size.
fn push_arrow(path: &mut String, from: Point, to: Point, (wide, high): (f64, f64)) {
    let down = if to.y > from.y { 1.0 } else { -1.0 };
    let (tip, half) = (to.y - down * (high / 2.0 + 1.5), (wide / 2.0).min(3.5));
    push(path, "M", Point::new(to.x, from.y + down * (high / 2.0 + 1.0)));
    push(path, "L", Point::new(to.x, tip));
    push(path, "M", Point::new(to.x - half, tip - down * 4.0));
    push(path, "L", Point::new(to.x, tip));
    push(path, "L", Point::new(to.x + half, tip - down * 4.0));
}
