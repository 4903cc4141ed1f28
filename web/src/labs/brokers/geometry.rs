//! Where things are on the stage of the queue lab.
//!
//! Who puts messages stands at the left, who works on them at the right, as one reads; the brokers
//! stand round their ring between them. On a phone everything stands in rows, in the same order.

use lockstep_core::lab::{Lab, Names};

use crate::shared::geometry::rows::{in_a_row, rows};
use crate::shared::geometry::{Area, Form, LOWEST, LOWEST_NARROW, Layout, Point, Room};
use crate::shared::table::Own;

/// What stands on the stage of a queue lab besides nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct QueuePlaces {
    /// The middle of the ring, and its radius. A single broker has no ring.
    pub ring: Option<(Point, f64)>,
}

/// A producer's card, the keeper's, and the ledger's.
const SMALL: (f64, f64) = (128.0, 44.0);
/// A consumer's card, and the least height that holds its messages.
const CONSUMER: (f64, f64) = (196.0, 64.0);
const LOW_CONSUMER: f64 = 47.0;
/// The height of a consumer's card with a full prefetch buffer: five rows, or three on a phone.
const TALL_CONSUMER: f64 = 147.0;
const TALL_NARROW_CONSUMER: f64 = 99.0;
/// The height of a broker's card on a phone, if there are no consumers and one row of brokers.
const TALL_BROKER: f64 = 126.0;
/// A broker's card: its greatest size, and its least width.
const BROKER: (f64, f64) = (170.0, 88.0);
const SLIM_BROKER: f64 = 112.0;
/// Between two cards, and between the brokers and those beside them.
const GAP: f64 = 8.0;
const FLIGHT: f64 = 26.0;
/// The distance from the ring to the brokers, including the message icons around the ring.
const ROUND_RING: f64 = 16.0;
/// The ring's greatest radius, its radius on a phone, and how far its ticks reach beyond that.
const RADIUS: f64 = 44.0;
const NARROW_RADIUS: f64 = 40.0;
const TICKS: f64 = 13.0;
/// The room above a link for the label of a cut.
const CUT_LABEL: f64 = 27.0;
/// On a phone: the distance between two brokers, which has room for the label of a cut.
const CUT_GAP: f64 = 48.0;
/// On a phone: what is left free at both sides.
const MARGIN: f64 = 13.0;

impl Layout {
    /// The places of a queue lab.
    #[must_use]
    pub fn of_queue(names: Names, room: Room, told: bool) -> Self {
        Self::of_prefetching_queue(names, room, told, false)
    }

    /// Lays out a queue lab. If `prefetches`, consumers get room for several rows of messages.
    pub(super) fn of_prefetching_queue(
        names: Names,
        room: Room,
        told: bool,
        prefetches: bool,
    ) -> Self {
        let layout = match room.form {
            Form::Wide => Self::wide_queue(names, room, prefetches),
            Form::Narrow => Self::narrow_queue(names, prefetches),
        };
        Self { told, ..layout }
    }

    /// What stands on the stage of a queue lab besides nodes.
    #[must_use]
    pub fn queue(&self) -> Option<&QueuePlaces> {
        self.own.as_ref()?.get()
    }

    fn wide_queue(names: Names, room: Room, prefetches: bool) -> Self {
        let Names { servers, clients, producers, ledger, .. } = names;
        let left = SMALL.0 + FLIGHT;
        // Where nobody works, the ring has the room for itself.
        let right = if clients > 0 || ledger { CONSUMER.0 + FLIGHT } else { 1.0 };
        let columns = f64::from(in_a_row(servers));
        // Two brokers have the ring between them.
        let between = if servers == 2 { 100.0 } else { 0.0 };
        let highest = (f64::from(clients + u8::from(ledger)) * (LOW_CONSUMER + 2.0))
            .max(f64::from(producers + 1) * (SMALL.1 + 4.0));
        let least_width = left + columns * (SLIM_BROKER + GAP) + between + right;
        let (width, height) = match servers {
            ..=2 => room.filled_by_few(least_width + 160.0, highest.max(LOWEST)),
            _ => room.filled(least_width, highest.max(LOWEST)),
        };
        let ring = Area::new(left, 1.0, width - left - right, height - 2.0);
        let size = (
            ((ring.width - between) / columns - GAP).min(BROKER.0),
            if servers > 2 { BROKER.1.min((ring.height - 92.0) / 2.0) } else { BROKER.1 },
        );
        // With two brokers, the ring stands above their link, clear of its messages and icons.
        let (lift, sink) = if servers == 2 {
            let lift = RADIUS + TICKS + CUT_LABEL;
            (lift, (lift + RADIUS + TICKS + 1.0 - height / 2.0).max(0.0))
        } else {
            (0.0, 0.0)
        };
        let broker = |middle: Point| Area::around(Point::new(middle.x, middle.y + sink), size);
        let mut cards: Vec<Area> = rows(servers, ring, size).into_iter().map(broker).collect();
        // The last place of each column is for who stands apart.
        let apart = height - SMALL.1 - 1.0;
        let column = |count: u8, left: f64, size: (f64, f64), until: f64| {
            let pitch = (until / f64::from(count.max(1))).min(size.1 * 1.4);
            let high = size.1.min(pitch - 2.0);
            let top = (until - pitch * f64::from(count) + pitch - high) / 2.0;
            (0..count).map(move |nth| Area::new(left, top + pitch * f64::from(nth), size.0, high))
        };
        let at = width - CONSUMER.0 - 1.0;
        let consumer = if prefetches { (CONSUMER.0, TALL_CONSUMER) } else { CONSUMER };
        cards.extend(column(clients, at, consumer, if ledger { apart - 2.0 } else { height }));
        cards.extend(column(producers, 1.0, SMALL, apart - 2.0));
        cards.push(Area::new(1.0, apart, SMALL.0, SMALL.1));
        if ledger {
            cards.push(Area::new(at, apart, CONSUMER.0, SMALL.1));
        }
        let free = if servers == 2 { ring.width - 2.0 * size.0 } else { height - 2.0 * size.1 };
        let radius = (free / 2.0 - ROUND_RING).min(RADIUS);
        let middle = Point::new(ring.middle(), height / 2.0 + sink - lift);
        let ring = (servers > 1).then_some((middle, radius));
        let frame = Self { width, height, ..Self::wide_frame(servers) };
        frame.with_cards(names, &cards, Own::new(QueuePlaces { ring }))
    }

    fn narrow_queue(names: Names, prefetches: bool) -> Self {
        let frame = Self::narrow_frame(names.servers);
        let width = frame.width - 2.0 * MARGIN;
        let mut top = MARGIN;
        // So many in rows of at most as many.
        let mut rows = |count: u8, most: u8, high: f64| {
            let in_row = count.min(most).max(1);
            let wide = (width + GAP) / f64::from(in_row) - GAP;
            let card = |nth: u8| {
                let (row, place) = (f64::from(nth / in_row), f64::from(nth % in_row));
                Area::new(MARGIN + place * (wide + GAP), top + row * (high + GAP), wide, high)
            };
            let cards: Vec<Area> = (0..count).map(card).collect();
            top = cards.last().map_or(top, |last| last.bottom() + FLIGHT);
            cards
        };
        let producers = rows(names.producers, 3, SMALL.1);
        let broker = if names.clients == 0 && names.servers <= 3 { TALL_BROKER } else { BROKER.1 };
        let mut cards = rows(names.servers, if names.servers == 4 { 2 } else { 3 }, broker);
        if let [left, right] = &mut cards[..] {
            let inset = (CUT_GAP - GAP) / 2.0;
            left.width -= inset;
            right.width -= inset;
            right.left += inset;
        }
        let is_tall = prefetches && names.clients <= 2;
        let consumer = if is_tall { TALL_NARROW_CONSUMER } else { LOW_CONSUMER + 4.0 };
        let consumers = rows(names.clients, 2, consumer);
        // The ring takes the right half of the last row, beside the keeper and the ledger.
        let has_ring = names.servers > 1;
        let mut others = rows(1 + u8::from(names.ledger), if has_ring { 1 } else { 2 }, SMALL.1);
        let mut bottom = top - FLIGHT;
        let mut ring = None;
        if has_ring {
            let reach = NARROW_RADIUS + TICKS;
            let middle = Point::new(MARGIN + 0.75 * width, others[0].top + reach - GAP);
            others.iter_mut().for_each(|card| card.width = (width - GAP) / 2.0);
            bottom = bottom.max(middle.y + reach);
            ring = Some((middle, NARROW_RADIUS));
        }
        cards.extend(consumers.into_iter().chain(producers).chain(others));
        let height = (bottom + 1.0).max(LOWEST_NARROW);
        Self { height, ..frame }.with_cards(names, &cards, Own::new(QueuePlaces { ring }))
    }

    fn with_cards(self, names: Names, cards: &[Area], own: Own) -> Self {
        Self {
            others: cards.iter().map(|card| card.card()).collect(),
            speakers: Some(usize::from(names.servers)),
            lab: Lab::Brokers,
            own: Some(own),
            ..self
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shared::geometry::area::assert_apart;

    #[test]
    fn no_two_cards_overlap_and_none_leaves_the_stage() {
        for servers in 1..=8 {
            for (clients, producers, ledger) in [(0, 0, false), (2, 1, true), (8, 8, true)] {
                let names =
                    Names { servers, clients, producers, keeper: true, ledger, ..Names::default() };
                for room in Room::samples() {
                    for prefetches in [false, true] {
                        let layout = Layout::of_prefetching_queue(names, room, false, prefetches);
                        let what = format!("{names:?} {room:?} {prefetches}");
                        assert_apart(&layout.drawn(), (layout.width, layout.height), &what);
                    }
                }
            }
        }
    }

    #[test]
    fn the_ring_of_two_brokers_is_on_every_stage_and_clear_of_cards_and_of_their_link() {
        let names =
            Names { servers: 2, clients: 1, producers: 1, keeper: true, ..Names::default() };
        for room in Room::samples() {
            let layout = Layout::of_queue(names, room, true);
            let (middle, radius) = layout.queue().and_then(|places| places.ring).expect("a ring");
            let reach = radius + TICKS;
            let mut areas = layout.drawn();
            areas.push(Area::around(middle, (2.0 * reach, 2.0 * reach)));
            assert_apart(&areas, (layout.width, layout.height), &format!("{room:?}"));
            let (left, right) = (layout.card(0), layout.card(1));
            assert!((right.left - left.left).abs() - left.width > CUT_GAP - 1.0, "{room:?}");
            let cut = layout.link(0, 1).at(0.5);
            assert!(cut.distance(middle) > reach + CUT_LABEL - 1.0, "{room:?}");
        }
    }
}
