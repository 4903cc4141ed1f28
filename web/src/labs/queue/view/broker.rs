//! A broker: its line of envelopes, which stand on its disk or float in its memory.

use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::view::{BrokerView, MessageState};
use yew::classes;

use crate::labs::Shown;
use crate::labs::queue::view::items::{Letter, Stock};
use crate::labs::queue::view::line::{Height, Line, Placed};
use crate::labs::queue::view::picture::Picture;
use crate::labs::queue::view::rates;
use crate::labs::queue::view::shapes::Look;
use crate::player::stage::node::{Node, Outline};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, Role, list, path, rect, text};
use crate::shared::words::{plural, tr};

const DISK_ICON: &str = "M-6-4.5a6 2.5 0 0 0 12 0a6 2.5 0 0 0-12 0v9a6 2.5 0 0 0 12 0v-9";
/// The space before a broker's name, which leaves the corner to the badge of a question.
const INSET: f64 = 14.0;
/// The width of a broker's name, with the space after it.
const NAME_WIDTH: f64 = 27.0;

impl Picture<'_> {
    pub(super) fn broker(&self, broker: &BrokerView) -> Item {
        let (language, card) = (self.language, self.layout.card(broker.node.index()));
        let outage = Outage::of(broker.up, broker.paused);
        let unusual = language.queue_broker(broker, self.view.ring.epoch);
        let busy = rates::busy(language, self.view, broker);
        let (tone, font, state) = match (outage, &unusual) {
            (Some(outage), _) => ("state", Font::BOLD, outage.word(language)),
            (_, Some(state)) => ("is-unusual", Font::BOLD, state.as_str()),
            _ if let Some(busy) = &busy => ("queue-busy", Font::PLAIN, busy.as_str()),
            _ if self.shown.has_restarted(broker.node) => {
                ("", Font::PLAIN, tr!(language, "restarted"))
            }
            _ => ("", Font::PLAIN, tr!(language, "broker")),
        };
        let head_width = INSET + NAME_WIDTH + font.width(state).max(44.0) + 3.0;
        let line = Line::new(card, head_width);
        let is_thin = line.height == Height::Thin;
        let head = Point::new(card.left + INSET, card.top + if is_thin { 10.0 } else { 14.0 });
        let (contents, placed) = if self.view.rates.is_busy {
            let width = card.width - head_width - INSET;
            let rate =
                self.broker_rate(broker, Area { left: card.left + head_width, width, ..card });
            (list([rate, self.busy_bar(broker, card).into()]), vec![])
        } else {
            self.messages(broker, line, head)
        };
        let content = [
            contents,
            text("broker-name", head, Font::BOLD.sized(16.0).start(), &broker.name.to_string()),
            text(tone, head.shifted(NAME_WIDTH, 1.0), font.start(), state),
        ];
        let node = self.node(Node::new(broker.node, Outline::Card(card), outage), content);
        let class = classes!("broker", (!broker.member).then_some("is-outside"));
        list([node.class(class), self.envelopes(placed)]).with("data-line", broker.name.to_string())
    }

    /// Fills a broker's line. Returns the disk with the line's words, and the envelopes.
    fn messages(&self, broker: &BrokerView, mut line: Line, head: Point) -> (Item, Vec<Placed>) {
        let (language, is_thin) = (self.language, line.height == Height::Thin);
        let lost = lost(self.shown, self.view, broker);
        let stock = Stock::new(language, self.names, broker, self.view, lost);
        let copies = stock.copies.count;
        line.fill(language, stock, self.lit);
        let copies = (is_thin && copies > 0).then(|| {
            let copies = plural!(language, copies, "{copies} copy", "{copies} copies");
            text("", head.shifted(0.0, 13.0), Font::PLAIN.start(), &copies)
        });
        let word = |&(class, word, area): &(&'static str, &str, Area)| {
            text(class, Point::new(area.right(), area.centre().y), Font::PLAIN.end(), word)
        };
        let parts = [
            self.disk(line.disk, is_thin),
            copies.into(),
            self.stored(broker, line.free_disk).into(),
            list(line.words.iter().map(word)),
        ];
        (list(parts), line.placed)
    }

    /// Counts the messages of the line in the `free` part of a disk that would else look empty.
    fn stored(&self, broker: &BrokerView, free: Area) -> Option<Item> {
        let count = broker.contents.line.saturating_sub(broker.contents.line_in_memory);
        let said = plural!(self.language, count, "{count} message", "{count} messages");
        let at = Point::new(free.right() - 9.0, free.centre().y);
        (count > 0 && Font::PLAIN.fits(&said, free.width - 18.0))
            .then(|| text("stored-count", at, Font::PLAIN.end(), &said))
    }

    /// Draws the disk, and the floor between it and the line.
    fn disk(&self, disk: Area, is_thin: bool) -> Item {
        let floor = rect("disk-floor", Area { height: 2.0, ..disk }, 1.0);
        if is_thin {
            return floor;
        }
        let (strip, at) =
            (disk.inset(1.0, 1.0), Point::new(disk.left + 16.0, disk.centre().y + 1.0));
        let icon = path("disk-icon", DISK_ICON).filling(Area::around(Point::ORIGIN, (12.0, 14.0)));
        list([
            // Only the lower corners are round.
            rect("disk-strip", strip, 7.0),
            rect("disk-strip", Area { height: 8.0, ..strip }, 0.0),
            floor,
            icon.role(Role::Icon).at(at),
            text("", at.shifted(11.0, 0.0), Font::BOLD.start(), tr!(self.language, "disk")),
        ])
    }
}

/// Lists the lost messages that a broker owns. While it is away, only a story's step without a
/// question shows them, because their loss is often the answer.
pub(super) fn lost(shown: &Shown<'_>, view: &QueueView, broker: &BrokerView) -> Vec<Letter> {
    let is_ready = broker.up && !broker.paused && broker.member && broker.settled;
    let is_told = !broker.up && shown.step.is_some_and(|step| step.ask.is_none());
    let lost = view
        .messages
        .iter()
        .filter(|message| message.state == MessageState::Lost && message.owner == broker.name);
    let item = |name: &str| Letter {
        note: Some(shown.language.queue_state(MessageState::Lost).to_owned()),
        ..Letter::new(shown.run.session.names(), name, Look::Lost)
    };
    lost.filter(|_| is_ready || is_told).map(|message| item(&message.name)).collect()
}
