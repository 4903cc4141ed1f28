//! A machine's queue: its envelopes, and the copies that it keeps for other brokers.

use lockstep_core::labs::queue::contents::{StoredMessage, Wait};
use lockstep_core::labs::queue::protocol::record::State;

use crate::labs::queue::view::shapes::{Look, drain, envelope};
use crate::labs::system::plan::Shape;
use crate::labs::system::view::picture::Picture;
use crate::labs::system::view::shelves::{COUNT, MAX_SHOWN, fitting};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, group, list, rect};
use crate::shared::words::number::{fraction, real};
use crate::shared::words::{plural, say};

impl Picture<'_> {
    /// Draws the broker's line of messages, whose front is on the right. An empty line shows a
    /// copy of another broker's message instead.
    pub(super) fn queue(&self, index: usize, area: Area) -> Item {
        let (language, broker) = (self.language, &self.system.queue.brokers[index]);
        let unfinished = broker.contents.messages.iter().filter(|it| it.state == State::Waiting);
        let line = || unfinished.clone().filter(|message| message.is_in_line);
        let length = usize::try_from(broker.contents.line).unwrap_or(0);
        let size = (area.height.min(30.0) + 3.0, (area.height - 5.0).min(26.0));
        let count = fitting(length, size.0 + 2.0, area.width);
        let right = area.left + area.width;
        let draw = |(nth, message): (u8, &StoredMessage)| {
            let x = right - (size.0 + 2.0) * (f64::from(nth) + 0.5);
            let at = Point::new(x, area.bottom() - 3.5 - size.1 / 2.0);
            let (look, timer) = match &message.wait {
                _ if !broker.up || !message.is_in_line => (Look::Copy, None),
                Some(Wait::Ack { timer, .. }) => (Look::Ghost, *timer),
                _ => (Look::Waiting, None),
            };
            let timer = timer.map(|it| fraction(0, it.length_us, it.left_us));
            let timer = timer.map(|left| drain(size.1 / 2.0 - 4.5, size.0 - 10.0, left));
            group("envelope", [envelope("", size, false), timer.into()]).class(look.class()).at(at)
        };
        let worker = line().find_map(|message| match &message.wait {
            Some(Wait::Ack { consumer, .. }) => *consumer,
            _ => None,
        });
        let copies = broker.stored.saturating_sub(broker.contents.line);
        let (tone, said) = match worker {
            _ if !broker.member => ("bad", say!(language, "off the ring")),
            _ if !broker.up => ("busy", say!(language, "still on ring")),
            Some(workers) => {
                ("", say!(language, "with {workers}", context = "messages held by workers"))
            }
            None if copies > 0 => {
                ("minor", plural!(language, copies, "{copies} copy", "{copies} copies"))
            }
            None => ("", String::new()),
        };
        let floor = Area {
            top: area.bottom() - 1.0,
            height: if self.plan.has_labels { 15.0 } else { 4.0 },
            ..area
        };
        let has_name = self.plan.shape == Shape::Rows && length < MAX_SHOWN;
        let corner = Point::new(area.left, area.top + 6.0);
        // In a low row, an empty line has room for the label.
        let label = if self.plan.has_labels || length > 0 {
            self.label(tone, area, Font::PLAIN, &[&said])
        } else {
            self.text(tone, area.shifted(0.0, area.height - 9.0), Font::PLAIN, &[&said])
        };
        let copy = unfinished.clone().next().filter(|_| length == 0 && self.plan.has_labels);
        let has_count = area.width >= real(count as u64) * (size.0 + 2.0) + COUNT;
        let name = || self.word("minor", corner, Font::BOLD.start(), &broker.name.to_string());
        let parts = [
            rect("queue-floor", floor, 0.0),
            rect("queue-edge", Area { height: 1.6, ..floor }, 0.0),
            list((0..).zip(line().take(count).chain(copy)).map(draw)),
            has_name.then(name).into(),
            has_count.then(|| self.more(area, area.left, length - count)).into(),
            label,
        ];
        group("machine-queue", parts)
    }
}
