//! Fills a picture's inboxes and buttons. Every waiting message and every running timer gets a
//! place, or is counted by a button that unfolds it.

use lockstep_core::lab::Choice;
use lockstep_core::lab::view::MessageKind;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::NodeId;

use crate::shared::geometry::inbox::{Direction, Inbox, Inboxes, Purpose};
use crate::shared::geometry::{Area, Point};
use crate::shared::run::Run;
use crate::tools::by_hand::Unfolded;
use crate::tools::by_hand::queue::{Queue, Seats, Waiting};
use crate::tools::by_hand::timers::{Alarm, alarms};

/// A move that a node's button makes.
#[derive(Clone, Debug)]
pub(crate) struct Offer {
    pub(crate) label: String,
    pub(crate) choices: Vec<Choice>,
}

/// Returns the move of a node's button that is not about timers, if it applies.
pub(crate) type Offers<'a> = &'a dyn Fn(NodeId, Purpose) -> Option<Offer>;

/// The content of a slot or a button.
#[derive(Clone, Debug)]
pub(super) enum Content<'a> {
    Message(&'a Waiting),
    Timer(Alarm),
    Move(NodeId, Offer),
    Name(NodeId),
    /// The number of items that are not shown, and the list that has them.
    More(usize, Unfolded),
}

impl Content<'_> {
    /// Returns the node at which it waits.
    pub(super) const fn node(&self) -> Option<NodeId> {
        match self {
            Self::Message(waiting) => Some(waiting.message.id.to),
            Self::Timer(Alarm { node, .. }) | Self::Move(node, _) | Self::Name(node) => Some(*node),
            Self::More(_, list) => list.node,
        }
    }
}

/// An item with its place.
#[derive(Clone, Debug)]
pub(super) struct Placed<'a> {
    pub(super) item: Content<'a>,
    pub(super) area: Area,
    /// The inbox whose slot it takes, if any.
    pub(super) inbox: Option<&'a Inbox>,
}

impl Placed<'_> {
    /// Tells whether no other slot lies directly in front of its own.
    pub(super) fn is_in_front(&self, text_size: f64) -> bool {
        let Some(inbox) = self.inbox else { return false };
        let (Area { width, height, .. }, centre) = (self.area, self.area.centre());
        let (across, down) = (width / 2.0 + text_size, height / 2.0 + text_size);
        let (x, y) = match inbox.points {
            Direction::Left => (-across, 0.0),
            Direction::Right => (across, 0.0),
            Direction::Up => (0.0, -down),
            Direction::Down => (0.0, down),
        };
        let ahead = Area::around(Point::new(centre.x + x, centre.y + y), (1.0, 1.0));
        !inbox.slots.iter().any(|slot| slot.overlaps(ahead) && !slot.overlaps(self.area))
    }
}

/// The filled places of a picture.
#[derive(Debug)]
pub(super) struct Contents<'a> {
    pub(super) placed: Vec<Placed<'a>>,
    /// The items that only a list shows, each with the node of that list.
    pub(super) folded: Vec<(Option<NodeId>, Content<'a>)>,
    places: &'a Inboxes,
    queue: &'a Queue,
}

impl<'a> Contents<'a> {
    pub(super) fn of(run: &Run, places: &'a Inboxes, queue: &'a Queue, offers: Offers<'_>) -> Self {
        let mut contents = Self { placed: Vec::new(), folded: Vec::new(), places, queue };
        for (node, _) in run.session.names().nodes() {
            let mut timers = alarms(run, node);
            contents.fill_buttons(node, &mut timers, offers);
            contents.fill_inboxes(node, timers);
        }
        let homeless = queue.waiting.iter().rev();
        let homeless =
            homeless.filter(|it| inbox_of(places, it.message.id, it.message.kind).is_none());
        contents.folded.extend(homeless.map(|it| (None, Content::Message(it))));
        let hidden = contents.folded.iter().filter(|(list, _)| list.is_none()).count();
        contents.put_more(None, hidden, places.rest);
        contents
    }

    /// Fills a node's buttons, and removes the timers that get one.
    fn fill_buttons(&mut self, node: NodeId, timers: &mut Vec<Alarm>, offers: Offers<'_>) {
        for button in self.places.buttons.iter().filter(|button| button.node == node) {
            let item = match button.purpose {
                _ if self.placed.iter().any(|it| it.area == button.area) => None,
                Purpose::Timer => (!timers.is_empty()).then(|| Content::Timer(timers.remove(0))),
                Purpose::Name => Some(Content::Name(node)),
                Purpose::More => None,
                purpose => offers(node, purpose).map(|offer| Content::Move(node, offer)),
            };
            self.placed.extend(item.map(|item| Placed { item, area: button.area, inbox: None }));
        }
    }

    /// Fills a node's inboxes with its messages, and with the `timers` that have no button.
    fn fill_inboxes(&mut self, node: NodeId, mut timers: Vec<Alarm>) {
        let places = self.places;
        let mut buttons = places.buttons.iter();
        let more = buttons.find(|it| it.node == node && it.purpose == Purpose::More);
        let mut hidden = 0;
        for (index, inbox) in places.inboxes.iter().enumerate() {
            if inbox.node == node && !inbox.slots.is_empty() && owner(places, index) == index {
                let own =
                    if inbox.from.is_none() { std::mem::take(&mut timers) } else { Vec::new() };
                hidden += self.fill_inbox(index, own, more.is_some());
            }
        }
        hidden += timers.len();
        self.folded.extend(timers.into_iter().map(|it| (more.map(|_| node), Content::Timer(it))));
        if let Some(more) = more {
            self.put_more(Some(node), hidden, more.area);
        }
    }

    /// Fills one inbox, and returns the number of its items that are folded. Unless its node
    /// `has_more`, a button for them, the last slot counts them.
    fn fill_inbox(&mut self, index: usize, timers: Vec<Alarm>, has_more: bool) -> usize {
        let (places, queue) = (self.places, self.queue);
        let inbox = &places.inboxes[index];
        let (count, folded_before) = (inbox.slots.len(), self.folded.len());
        let takes = |id, kind| {
            inbox_of(places, id, kind).is_some_and(|it| places.inboxes[it].slots == inbox.slots)
        };
        let seats = match (has_more || count == 1, timers.is_empty()) {
            (true, _) => Seats::new(count, false),
            (false, true) => Seats::new(count, true),
            (false, false) => Seats::new(count - 1, false),
        };
        let mut seated = queue.seat(seats, &takes);
        seated.resize(count, None);
        for waiting in queue.waiting.iter().rev().filter(|it| takes(it.message.id, it.message.kind))
        {
            let item = Content::Message(waiting);
            match seated.iter().position(|id| *id == Some(waiting.message.id)) {
                Some(slot) => {
                    let own = inbox_of(places, waiting.message.id, waiting.message.kind);
                    self.put(item, &places.inboxes[own.unwrap_or(index)], slot);
                }
                None => self.folded.push((Some(inbox.node), item)),
            }
        }
        // Timers take the last slots, if all of them fit there.
        let free = seated.iter().rev().take_while(|id| id.is_none()).count();
        let is_shown = timers.len() <= free && self.folded.len() == folded_before;
        for (nth, timer) in timers.into_iter().enumerate() {
            if is_shown {
                self.put(Content::Timer(timer), inbox, count - 1 - nth);
            } else {
                self.folded.push((Some(inbox.node), Content::Timer(timer)));
            }
        }
        let hidden = self.folded.len() - folded_before;
        if hidden > 0 && !has_more {
            let area = self.free_last_slot(inbox, free > 0);
            self.put_more(Some(inbox.node), hidden, area);
        }
        hidden
    }

    /// Returns the part of the last slot that counts folded items. An only slot shares its room.
    fn free_last_slot(&mut self, inbox: &Inbox, is_free: bool) -> Area {
        let slot = inbox.slots[inbox.slots.len() - 1];
        let least = slot.height.max(2.6 * self.places.text_size);
        let width = if is_free { 1.4 * least } else { least }.min(slot.width);
        // It stands at the end that the messages point to.
        let is_left = inbox.points == Direction::Left;
        if !is_free && let Some(message) = self.placed.last_mut() {
            message.area.width -= width + 2.0;
            message.area.left += if is_left { width + 2.0 } else { 0.0 };
        }
        Area {
            left: if is_left { slot.left } else { slot.left + slot.width - width },
            width,
            ..slot
        }
    }

    fn put(&mut self, item: Content<'a>, inbox: &'a Inbox, slot: usize) {
        self.placed.push(Placed { item, area: inbox.slots[slot], inbox: Some(inbox) });
    }

    fn put_more(&mut self, node: Option<NodeId>, hidden: usize, area: Area) {
        if hidden > 0 {
            let item = Content::More(hidden, Unfolded { node, page: 0 });
            self.placed.push(Placed { item, area, inbox: None });
        }
    }
}

/// Returns the index of the inbox that seats the messages of this one: the first with its slots.
fn owner(places: &Inboxes, index: usize) -> usize {
    places.inboxes.iter().position(|it| it.slots == places.inboxes[index].slots).unwrap_or(index)
}

/// Returns the index of the inbox that takes a message: that for its sender, or else its receiver's
/// general one.
fn inbox_of(places: &Inboxes, id: MessageId, kind: MessageKind) -> Option<usize> {
    let find = |from: Option<NodeId>| {
        places.inboxes.iter().position(|it| {
            let is_open = !it.slots.is_empty() && it.takes.is_none_or(|takes| takes(kind));
            (it.node, it.from) == (id.to, from) && is_open
        })
    };
    find(Some(id.from)).or_else(|| find(None))
}
