//! The positions of the queue lab's nodes.
//!
//! Messages flow from the producers at the left, through one line per broker, to the consumers at
//! the right. On a phone the producers are above the lines, and the consumers below them.

use lockstep_core::lab::{Lab, Names, NodeName};
use lockstep_core::scenario::show::Element;

use crate::shared::geometry::{Area, Form, LOWEST, Layout, OFF_STAGE, Room};
use crate::shared::table::Own;

/// The parts of the picture that the nodes' cards do not describe.
#[derive(Clone, Debug, PartialEq)]
pub struct QueuePlaces {
    pub(super) brokers: usize,
    pub(super) consumers: usize,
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
/// The height that is left free at the top, for the switch between the pictures.
const SWITCH: f64 = 46.0;
/// The height of the keeper and of the ledger.
const SERVICE: f64 = 40.0;
const KEY_HEIGHT: f64 = 24.0;
/// The most producers or consumers that are drawn in full.
const MAX_FULL: u8 = 3;
/// The height of a consumer's role and its two lines of status.
const CONSUMER_TEXT: f64 = 3.0 * TEXT + 2.0;
/// On a phone: the width beside several lines, in which their routes run.
pub(super) const GUTTER: f64 = 20.0;
/// On a phone: the least gap above and below the lines, and the gap that holds a flying envelope.
const FLIGHT: (f64, f64) = (12.0, 36.0);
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
        let disc = Area::new(card.left + card.width - size - 5.0, inner.top, size, size);
        Self { card, disc, beside: Area { width: card.width - size - 9.0, ..inner }, is_small }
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
        let (size, width) = (card.height, card.width - card.height - 6.0);
        let (disc, words) = if is_small { (width + 6.0, 0.0) } else { (0.0, size + 6.0) };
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
        let mut layout = match room.form {
            Form::Wide => Self::wide_queue(names, room, prefetches),
            Form::Narrow => Self::narrow_queue(names, room.upright(), prefetches),
        };
        let keeper = names.id(NodeName::Keeper).filter(|_| room.without.contains(Element::Keeper));
        if let Some(card) = keeper.and_then(|it| layout.others.get_mut(it.index())) {
            *card = OFF_STAGE;
        }
        Self { told, ..layout }
    }

    /// Returns the places of a queue lab's lines, if this is their layout.
    #[must_use]
    pub fn queue(&self) -> Option<&QueuePlaces> {
        self.own.as_ref()?.get()
    }

    fn wide_queue(names: Names, room: Room, prefetches: bool) -> Self {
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
            Some([_, px]) if names.is_shared() => {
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

    /// Lays out a phone's picture of this size. Many nodes make it higher.
    fn narrow_queue(names: Names, (width, height): (f64, f64), prefetches: bool) -> Self {
        let Names { servers, clients, producers, ledger, .. } = names;
        let row = |top: f64, height: f64| Area::new(4.0, top, width - 8.0, height);
        // Several brokers have a switch at the right, and their routes start in the left gutter.
        let (producer, keeper, gutter) = match servers {
            1 => (width / 2.0 - 20.0, Area::new(4.0, 5.0, 150.0, SERVICE), 6.0),
            _ => (3.0, Area::new(width / 2.0 - 36.0, 5.0, 108.0, SERVICE), GUTTER - 4.0),
        };
        let (cards, place): (_, fn(Area, bool) -> Client) = match producers {
            ..=1 => {
                (rows(Area::new(producer, 5.0, 142.0, 40.0), producers, 1, 142.0), Client::flat)
            }
            2..=MAX_FULL => (rows(row(SWITCH + 4.0, 36.0), producers, 3, 142.0), Client::flat),
            _ => (rows(row(SWITCH + TEXT, 52.0), producers, 8, 60.0), Client::upright),
        };
        let top = cards.last().map_or(SWITCH, |last| last.bottom());

        let is_small = clients > MAX_FULL;
        let (heading, consumer) = match clients {
            0 => (0.0, 0.0),
            1..=2 if prefetches => (0.0, CONSUMER_TEXT + 70.0),
            1..=MAX_FULL => (0.0, CONSUMER_TEXT + 40.0),
            _ => (TEXT, 32.0),
        };
        let all_consumers = heading + consumer + if clients > 4 { consumer + 6.0 } else { 0.0 };
        let count = f64::from(servers);
        let gap = if servers == 2 { FLIGHT.1 } else { 5.0 };
        let fixed = top + gap * (count - 1.0) + all_consumers + if ledger { SERVICE } else { 0.0 };
        let line = |flight: f64| (height - fixed - 2.0 * flight) / count;
        let least = if servers > 4 { 38.0 } else { 52.0 };
        let line = line(FLIGHT.1).clamp(78.0, 116.0).min(line(FLIGHT.0)).max(least).floor();
        let used = fixed + line * count;
        let flight = ((height - used) / 2.0).clamp(FLIGHT.0, 2.0 * FLIGHT.1);

        let lines = row(top + flight, (line + gap) * count - gap).inset(gutter, 0.0);
        let widest = if prefetches { width } else { 190.0 };
        // The badge of a question needs room at the left.
        let first = Area::new(10.0, lines.bottom() + flight + heading, width - 12.0, consumer);
        let consumers = rows(first, clients, 4, widest).into_iter();
        let mut all: Vec<_> = consumers.map(|card| Client::consumer(card, is_small)).collect();
        all.extend(cards.into_iter().map(|card| place(card, producers > MAX_FULL)));
        let end = used + 2.0 * flight;
        let services =
            [keeper, Area::new(width / 2.0 - 105.0, end - SERVICE, 210.0, SERVICE - 1.0)];
        let frame = Self { width, height: height.max(end), ..Self::narrow_frame(servers) };
        frame.with_nodes(names, &column(lines, servers, line, gap), all, services, None)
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
            lab: Lab::Queue,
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
}
