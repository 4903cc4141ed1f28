//! The positions of the queue lab's nodes, and the lanes between them.
//!
//! Messages flow from the producers at the left, through one line per broker, to the consumers at
//! the right. On a phone they flow downwards.

use lockstep_core::lab::{Lab, Names};

use crate::shared::geometry::{Area, Form, LOWEST, Lane, Layout, Point, Room};
use crate::shared::table::Own;

/// The parts of the picture that the nodes' cards do not describe.
#[derive(Clone, Debug, PartialEq)]
pub struct QueuePlaces {
    brokers: usize,
    consumers: usize,
    /// The consumers, then the producers.
    clients: Vec<Client>,
    /// The row that explains the envelopes, if there is room for it.
    pub(super) key: Option<Area>,
}

/// The place of a producer or a consumer.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Client {
    card: Area,
    /// The square around its disc.
    pub(super) disc: Area,
    /// The area for a consumer's messages, or for a producer's words.
    pub(super) beside: Area,
    /// Whether it is only a disc with a count. The first such client has the role of all above it.
    pub(super) is_small: bool,
}

/// The height of a line of text.
pub(super) const TEXT: f64 = 16.0;
/// The height that is left free at the upper left, for the switch between the pictures.
const SWITCH: f64 = 46.0;
/// The height of the keeper and of the ledger.
const SERVICE: f64 = 40.0;
const KEY_HEIGHT: f64 = 24.0;
/// The most producers or consumers that are drawn in full.
const MAX_FULL: u8 = 3;
/// The height of a consumer's role and its two lines of status.
const CONSUMER_TEXT: f64 = 3.0 * TEXT + 2.0;
/// On a phone: the width that each of two lines gives up for the link between them.
const HALF_LINK: f64 = 40.0;
/// The distance between a route and the lane of its replies.
const REPLY_OFFSET: f64 = 9.0;
/// The space above the first consumer. With less, a question's badge moves below the card.
const BADGE_TOP: f64 = 6.0;
/// The gap between consumers that keeps a question's badge off the words above it.
const BADGE_GAP: f64 = 14.0;
/// The pixels per unit at which the text of the whole system's footer is 14 pixels.
const LEGIBLE_SCALE: f64 = 1.175;
/// The most height of the picture above that footer.
const MAX_HEIGHT_WITH_FOOTER: f64 = 341.0;

impl Client {
    fn consumer(card: Area, is_small: bool) -> Self {
        let inner = match is_small {
            true => card,
            false => Area { top: card.top + TEXT, height: card.height - CONSUMER_TEXT, ..card },
        };
        let size = inner.height.min(50.0);
        let disc = Area::new(card.left + card.width - size - 2.0, inner.top, size, size);
        Self { card, disc, beside: Area { width: card.width - size - 7.0, ..inner }, is_small }
    }

    /// Places a producer whose words stand below its disc.
    fn upright(card: Area, is_small: bool) -> Self {
        let words = if is_small { TEXT } else { 2.0 * TEXT };
        let size = card.height - words - 2.0;
        let disc = Area::new(card.middle() - size / 2.0, card.top, size, size);
        let beside = Area { top: card.bottom() - words, height: words, ..card };
        Self { card, disc, beside, is_small }
    }

    /// Places a producer whose words stand beside its disc: a count at the left, else at the right.
    fn flat(card: Area, is_small: bool) -> Self {
        let (size, width) = (card.height, card.width - card.height - 4.0);
        let (disc, words) = if is_small { (width + 4.0, 0.0) } else { (0.0, size + 4.0) };
        let height = if is_small { TEXT } else { 2.0 * TEXT };
        let beside = Area::new(card.left + words, card.centre().y - height / 2.0, width, height);
        Self { card, disc: Area::new(card.left + disc, card.top, size, size), beside, is_small }
    }
}

/// Spreads `count` cards evenly down an area. Each is at most `height` high.
fn column(area: Area, count: u8, height: f64, gap: f64) -> Vec<Area> {
    let pitch = ((area.height + gap) / f64::from(count.max(1))).min(1.5 * height);
    let height = height.min(pitch - gap);
    let top = area.centre().y - (pitch * (f64::from(count) - 1.0) + height) / 2.0;
    (0..count).map(|nth| Area { top: top + pitch * f64::from(nth), height, ..area }).collect()
}

/// Fills rows of the size of `first` with `count` cards, each at most `width` wide.
fn rows(first: Area, count: u8, in_row: u8, width: f64) -> Vec<Area> {
    let in_row = in_row.min(count).max(1);
    let gap = if in_row > 4 { 3.0 } else { 7.0 };
    let width = width.min((first.width + gap) / f64::from(in_row) - gap);
    let left = first.middle() - ((width + gap) * f64::from(in_row) - gap) / 2.0;
    let card = |nth: u8| {
        let top = first.top + f64::from(nth / in_row) * (first.height + 6.0);
        Area::new(left + f64::from(nth % in_row) * (width + gap), top, width, first.height)
    };
    (0..count).map(card).collect()
}

impl Layout {
    /// Lays out a queue lab.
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
            Form::Wide => Self::wide_queue(names, room, told, prefetches),
            Form::Narrow => Self::narrow_queue(names, prefetches),
        };
        Self { told, ..layout }
    }

    /// Returns the places of a queue lab's lines, if this is their layout.
    #[must_use]
    pub fn queue(&self) -> Option<&QueuePlaces> {
        self.own.as_ref()?.get()
    }

    fn wide_queue(names: Names, room: Room, told: bool, prefetches: bool) -> Self {
        let Names { servers, clients, producers, ledger, .. } = names;
        let consumer_width = if prefetches && clients <= MAX_FULL { 232.0 } else { 184.0 };
        let below = if ledger { SERVICE + 4.0 } else { 0.0 };
        let least_height = (f64::from(servers) * 39.0)
            .max(TEXT + f64::from(clients) * 32.0 + below)
            .max(SWITCH + TEXT + f64::from(producers) * 28.0 + SERVICE + 4.0);
        let is_sparse = servers == 1 && clients.max(producers) <= 2 && !prefetches;
        let is_large = room.size_px.is_some_and(|[width, height]| width >= 1_000 && height >= 400);
        let (least_width, least_height) = (480.0 + consumer_width, least_height.max(LOWEST));
        let (width, height) = match room.size_px {
            _ if is_sparse && is_large => room.filled_by_few(840.0, 290.0),
            Some([_, px]) if told && names.is_shared() => {
                let legible = (f64::from(px) / LEGIBLE_SCALE).min(MAX_HEIGHT_WITH_FOOTER);
                room.filled_by_few(least_width, legible.max(least_height))
            }
            _ => room.filled(least_width, least_height),
        };
        let left = (width * 0.19).clamp(150.0, 200.0);
        let right = width - consumer_width - 1.0;
        let flight = ((width - 480.0) * 0.29).clamp(50.0, 112.0);
        let end = if clients > 0 || ledger { right - flight } else { width - 24.0 };

        let has_key = clients > 0 && height - f64::from(servers) * 98.0 >= KEY_HEIGHT;
        let lines_height = height - if has_key { KEY_HEIGHT + 9.0 } else { 7.0 };
        let lines = Area::new(left, 6.0, end - left, lines_height);
        let gap = (lines.height / f64::from(servers) * 0.1).clamp(4.0, 14.0);
        let brokers = column(lines, servers, if servers == 1 { 160.0 } else { 132.0 }, gap);
        let key_top = brokers.last().map_or(0.0, |last| last.bottom() + 6.0);

        let area = Area::new(right, 1.0, consumer_width, height - below - 2.0);
        let is_small = clients > MAX_FULL || area.height < f64::from(clients) * 90.0;
        let cards = if is_small {
            let area = Area::new(right, TEXT + 2.0, 104.0, area.height - TEXT - 2.0);
            column(area, clients, 40.0, 2.0)
        } else {
            let area = Area { top: BADGE_TOP, height: area.bottom() - BADGE_TOP, ..area };
            let gap = if area.height < f64::from(clients) * 104.0 { 3.0 } else { BADGE_GAP };
            column(area, clients, if prefetches { 190.0 } else { 104.0 }, gap)
        };
        let mut all: Vec<_> = cards.into_iter().map(|it| Client::consumer(it, is_small)).collect();

        let keeper = Area::new(1.0, height - SERVICE - 1.0, left - 12.0, SERVICE);
        let area = Area::new(1.0, SWITCH, 104.0, keeper.top - SWITCH - 3.0);
        if producers > MAX_FULL || area.height < f64::from(producers) * 76.0 {
            let area = Area::new(1.0, SWITCH + TEXT, 80.0, area.height - TEXT);
            let cards = column(area, producers, 38.0, 1.0);
            all.extend(cards.into_iter().map(|card| Client::flat(card, true)));
        } else {
            let cards = column(area, producers, 88.0, 3.0);
            all.extend(cards.into_iter().map(|card| Client::upright(card, false)));
        }
        let services = [keeper, Area { left: right, width: consumer_width, ..keeper }];
        let key = has_key.then_some(Area { top: key_top, height: KEY_HEIGHT - 4.0, ..lines });
        let frame = Self { width, height, ..Self::wide_frame(servers) };
        frame.with_nodes(names, &brokers, all, services, key)
    }

    fn narrow_queue(names: Names, prefetches: bool) -> Self {
        let Names { servers, clients, producers, ledger, .. } = names;
        let frame = Self::narrow_frame(servers);
        let row = |top: f64, height: f64| Area::new(4.0, top, frame.width - 8.0, height);
        let keeper = Area::new(frame.width - 106.0, 4.0, 102.0, SERVICE);
        let (cards, place): (_, fn(Area, bool) -> Client) = match producers {
            ..=1 => (rows(Area::new(134.0, 2.0, 120.0, 44.0), producers, 1, 120.0), Client::flat),
            2..=MAX_FULL => (rows(row(SWITCH + 4.0, 42.0), producers, 3, 130.0), Client::flat),
            _ => (rows(row(SWITCH + TEXT, 52.0), producers, 8, 60.0), Client::upright),
        };
        let top = cards.last().map_or(SWITCH, |last| last.bottom()) + 36.0;

        // The whole system adds a footer. Further rows of clients take their room from the lines.
        let is_small = clients > MAX_FULL;
        let height = if names.is_shared() { 402.0 } else { 432.0 };
        let height = height + if is_small && producers > 1 { 40.0 } else { 0.0 };
        let (consumer, all_consumers) = match clients {
            0 => (0.0, 0.0),
            1..=2 if prefetches => (CONSUMER_TEXT + 70.0, CONSUMER_TEXT + 70.0),
            1..=MAX_FULL => (CONSUMER_TEXT + 44.0, CONSUMER_TEXT + 44.0),
            4 => (36.0, 40.0),
            _ => (36.0, 82.0),
        };
        let consumers_top = height - all_consumers - if ledger { SERVICE + 2.0 } else { 1.0 };
        let flight = match clients {
            0 => 4.0,
            1..=MAX_FULL => 26.0,
            _ => 42.0,
        };
        let mut brokers = rows(row(top, consumers_top - flight - top), servers, 8, 270.0);
        if let [left, right] = &mut brokers[..] {
            left.width -= HALF_LINK;
            (right.left, right.width) = (right.left + HALF_LINK, left.width);
        }
        let widest = if prefetches { frame.width } else { 190.0 };
        // The badge of a question needs room at the left.
        let inset = if is_small { 0.0 } else { 9.0 };
        let first = Area::new(4.0 + inset, consumers_top, frame.width - 8.0 - inset, consumer);
        let consumers = rows(first, clients, 4, widest);
        let mut all: Vec<_> =
            consumers.into_iter().map(|card| Client::consumer(card, is_small)).collect();
        all.extend(cards.into_iter().map(|card| place(card, producers > MAX_FULL)));
        let services = [keeper, Area::new(83.0, height - SERVICE - 1.0, 200.0, SERVICE)];
        Self { height, ..frame }.with_nodes(names, &brokers, all, services, None)
    }

    /// Adds the nodes' cards, in the kernel's order. `services` are the keeper and the ledger.
    fn with_nodes(
        self,
        names: Names,
        lines: &[Area],
        clients: Vec<Client>,
        services: [Area; 2],
        key: Option<Area>,
    ) -> Self {
        let mut cards = lines.to_vec();
        cards.extend(clients.iter().map(|client| client.card));
        cards.extend(&services[..=usize::from(names.ledger)]);
        let (brokers, consumers) = (lines.len(), names.clients.into());
        Self {
            others: cards.iter().map(|card| card.card()).collect(),
            speakers: Some(brokers),
            lab: Lab::Brokers,
            own: Some(Own::new(QueuePlaces { brokers, consumers, clients, key })),
            ..self
        }
    }
}

impl QueuePlaces {
    /// Returns the place of a node, if it is a producer or a consumer.
    pub(super) fn client(&self, node: usize) -> Option<Client> {
        self.clients.get(node.checked_sub(self.brokers)?).copied()
    }

    /// Returns the line between two nodes. With `beside`, a reply flies next to the route.
    pub(super) fn lane(
        &self,
        layout: &Layout,
        [from, to]: [usize; 2],
        beside: f64,
    ) -> Option<Lane> {
        let (low, high) = (from.min(to), from.max(to));
        let is_wide = layout.form == Form::Wide;
        // Work with a flow from left to right, and turn the result for a phone.
        let turned = |at: Point| if is_wide { at } else { Point::new(at.y, at.x) };
        let [entry, exit] = [-0.5, 0.5].map(|side: f64| {
            move |area: Area| {
                let (centre, size) = (turned(area.centre()), Point::new(area.width, area.height));
                Point::new(centre.x + side * (turned(size).x + 4.0), centre.y)
            }
        });
        let is_consumer = |node| (self.brokers..self.brokers + self.consumers).contains(&node);
        let (one, other) = (layout.card(low), layout.card(high));
        let aside = |at: Point| Point::new(at.x, at.y + 14.0);
        let (start, end, bulge) = match (self.client(low), self.client(high)) {
            (Some(client), None) if is_wide && is_consumer(low) => {
                (aside(entry(client.beside)), entry(other), 70.0)
            }
            _ if low >= self.brokers => return None,
            _ if !is_wide && (high, self.brokers) == (1, 2) => return None,
            (_, Some(client)) if is_consumer(high) => (exit(one), entry(client.beside), 0.0),
            (_, Some(client)) if is_wide || !client.is_small => {
                (exit(client.disc), entry(one), 0.0)
            }
            _ if high < self.brokers => (aside(entry(one)), aside(entry(other)), 56.0),
            _ if is_wide => (Point::new(other.middle(), other.top), aside(entry(one)), 0.0),
            _ => (exit(other), entry(one), 0.0),
        };
        let via = match bulge > 0.0 {
            true => Point::new(start.x - bulge, f64::midpoint(start.y, end.y)),
            false => Point::new(start.x + 0.3 * (end.x - start.x), end.y),
        };
        let is_forward = (from == low) == (bulge > 0.0 || is_consumer(high));
        let offset = if is_forward { 0.0 } else { beside * REPLY_OFFSET };
        let [start, via, end] = [start, via, end].map(|at| turned(Point::new(at.x, at.y + offset)));
        let (from, to) = if is_forward { (start, end) } else { (end, start) };
        Some(Lane { from, to, via: Some(via) })
    }
}
