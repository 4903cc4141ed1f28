//! The messages in the brokers' rows.
//!
//! Those that stay are at the left. Each one that has moved has a column at the right, where an
//! arrow leads from its old row to its new one. Many messages become one bar per row.

use super::Picture;
use super::circle::push;
use super::envelope::{Envelope, LABELLED, MAX_ENVELOPES, PLAIN, Rank};
use crate::labs::Action;
use crate::labs::brokers::update::Deal;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Handlers, Item, group, list, path, rect};
use crate::shared::words::number::real;

/// The greatest share of a row that the columns of moved messages take.
const MAX_COLUMNS: f64 = 0.7;
/// The gap between two envelopes.
const GAP: f64 = 2.0;
/// The amount by which an envelope may be narrower than its label asks for.
const SQUEEZE: f64 = 5.5;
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
        let moved = || self.envelopes.iter().filter(|envelope| envelope.from.is_some());
        let columns = real(moved().count() as u64);
        let widest = moved().map(|it| it.labelled_size().0).fold(0.0, f64::max) + GAP;
        let column = widest.min(MAX_COLUMNS * shelves.width / columns.max(1.0));
        let is_labelled = column >= widest - SQUEEZE;
        let moved_size = if is_labelled { (column - GAP, LABELLED.1) } else { plain(column) };
        let free = shelves.width - column * columns - 2.0 * GAP;
        let (least, pitch) = self.staying_fold(free);

        // The left end of the next envelope in each row, and of the next column.
        let mut ends = vec![shelves.left; self.view.brokers.len()];
        let mut columns_end = shelves.left + shelves.width - column * columns;
        let (mut ghosts, mut arrows, mut envelopes) = (Vec::new(), String::new(), Vec::new());
        for envelope in &self.envelopes {
            let (end, size, step) = match envelope.from {
                Some(_) => (&mut columns_end, moved_size, column),
                None if envelope.rank >= least => {
                    let size = envelope.labelled_size();
                    (&mut ends[usize::from(envelope.holder)], size, size.0 + GAP)
                }
                None => (&mut ends[usize::from(envelope.holder)], plain(pitch), pitch),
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

    /// Fits the messages that stay into the width `free`. Returns the least rank that gets a label,
    /// and the distance between the other envelopes.
    fn staying_fold(&self, free: f64) -> (Rank, f64) {
        let pitch = |least: Rank| {
            let of_row = |broker: u8| {
                let (mut left, mut count) = (free, 0.0);
                for envelope in &self.envelopes {
                    match envelope {
                        _ if envelope.holder != broker || envelope.from.is_some() => {}
                        _ if envelope.rank >= least => left -= envelope.labelled_size().0 + GAP,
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
