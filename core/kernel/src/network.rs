//! The network: directed links that carry datagrams.
//!
//! Every pair of nodes has two links, one per direction, because real networks can fail in one
//! direction only. A link is up or cut, and has a delay distribution and probabilities of loss,
//! duplication and reordering. A message's delivery plan is drawn when it is sent. Its position on
//! screen is therefore a function of time, and a random loss is known from the start.
//!
//! Datagrams have no guarantees: they may be lost, duplicated or reordered. Protocols that need
//! more build it on top ([`reliable`](super::reliable)), or use streams as their [`Transport`]
//! ([`connection`](super::connection)).

use serde::{Deserialize, Serialize};

use super::connection::{Journey, plain_delay_us};
use super::digest::{Digest, Encode};
use super::event::EventId;
use super::process::NodeId;
use super::random::{Probability, RandomStream};

/// The ID of a message: sender, receiver, sequence number on the link, and copy number. IDs are
/// stable across replays, so a choice always refers to the same message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct MessageId {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sequence number on this link, counted from 1.
    pub count: u32,
    /// 0 for the original, 1 and up for duplicates.
    pub copy: u8,
}

impl Encode for MessageId {
    fn encode(&self, digest: &mut Digest) {
        digest.word(
            u64::from(self.from.0) << 48
                | u64::from(self.to.0) << 40
                | u64::from(self.copy) << 32
                | u64::from(self.count),
        );
    }
}

/// The transport that carries all messages of a world. Share links store the variant's index:
/// **variants are never reordered, new ones come at the end.**
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Transport {
    /// Independent messages, as over UDP.
    #[default]
    Datagrams,
    /// Ordered messages on one connection per pair of nodes, which can break, as over TCP.
    Streams,
}

impl Transport {
    /// Every transport.
    pub const ALL: [Self; 2] = [Self::Datagrams, Self::Streams];

    /// Returns the name used in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Datagrams => "datagrams",
            Self::Streams => "streams",
        }
    }
}

/// The behaviour of a link while it is up.
///
/// The default is a delay of 5 to 15 ms, with all three probabilities zero. Datagrams can still
/// overtake each other, because their delays differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct LinkSettings {
    /// The shortest delay, in microseconds.
    pub delay_min_us: u64,
    /// The longest delay of a message that is not reordered, in microseconds. Delays are uniformly
    /// distributed between the two bounds.
    pub delay_max_us: u64,
    /// The probability that a message is lost.
    pub loss: Probability,
    /// The probability that a message is duplicated. The copy gets its own delay.
    pub duplicate: Probability,
    /// The probability that a message gets an extra delay of up to four times `delay_max_us`, so
    /// that later messages overtake it.
    pub reorder: Probability,
}

impl Default for LinkSettings {
    /// Returns a delay of 5 to 15 ms, without faults. These defaults must never change, because
    /// share links omit default values.
    fn default() -> Self {
        Self {
            delay_min_us: 5_000,
            delay_max_us: 15_000,
            loss: Probability::NEVER,
            duplicate: Probability::NEVER,
            reorder: Probability::NEVER,
        }
    }
}

impl Encode for LinkSettings {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.delay_min_us);
        digest.word(self.delay_max_us);
        digest.word(self.loss.parts());
        digest.word(self.duplicate.parts());
        digest.word(self.reorder.parts());
    }
}

/// The network's decision for one copy of a message: its delay, and whether it is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct DeliveryPlan {
    /// The time from sending to arrival, unless the message is lost, in microseconds.
    pub delay_us: u64,
    /// The time from sending to the loss, in microseconds; `None` if the message is not lost.
    pub breaks_us: Option<u64>,
}

/// A directed link between two nodes.
#[derive(Clone, Debug)]
pub struct Link {
    /// Whether messages pass.
    pub up: bool,
    /// The link's behaviour while it is up.
    pub settings: LinkSettings,
    /// The choice that cut it, while it is cut.
    pub(super) cut_by: Option<EventId>,
    sent: u32,
    luck: RandomStream,
}

// The slots of one message's random draws. Its duplicate uses the same slots plus `COPY`.
pub(super) const LOSS: u64 = 0;
pub(super) const DELAY: u64 = 1;
pub(super) const REORDER: u64 = 2;
pub(super) const HOLD_UP: u64 = 3;
const COPY: u64 = 4;

impl Link {
    /// Creates a link that is up, with its own random stream.
    #[must_use]
    pub const fn new(settings: LinkSettings, luck: RandomStream) -> Self {
        Self { up: true, settings, cut_by: None, sent: 0, luck }
    }

    /// Cuts the link. `by` is the event of the choice that cut it.
    pub(super) const fn cut(&mut self, by: EventId) {
        self.up = false;
        self.cut_by = Some(by);
    }

    /// Heals the link.
    pub(super) const fn heal(&mut self) {
        self.up = true;
        self.cut_by = None;
    }

    /// Switches to another random stream, keeping the message count.
    pub(super) const fn draw_from(&mut self, luck: RandomStream) {
        self.luck = luck;
    }

    /// Returns the number of messages sent on the link.
    #[must_use]
    pub const fn sent(&self) -> u32 {
        self.sent
    }

    /// Accepts a datagram. Returns its sequence number on this link, its delivery plan and, if the
    /// network duplicates it, the copy's plan.
    pub fn accept(&mut self) -> (u32, DeliveryPlan, Option<DeliveryPlan>) {
        self.sent += 1;
        let count = u64::from(self.sent) * 2;
        let original = self.plan(count, 0);
        let doubled = self.up && self.luck.happens(count + 1, LOSS, self.settings.duplicate);
        (self.sent, original, doubled.then(|| self.plan(count, COPY)))
    }

    /// Accepts a stream message. Returns its sequence number on this link and its delivery plan,
    /// ignoring the messages ahead of it. A node's messages to itself are never lost at random.
    pub(super) fn accept_on_stream(&mut self, to_itself: bool) -> (u32, Journey) {
        self.sent += 1;
        let count = u64::from(self.sent) * 2;
        let journey = if to_itself {
            let delay_us = plain_delay_us(self.luck, count, &self.settings);
            Journey { delay_us, given_up: false }
        } else {
            Journey::draw(self.luck, count, &self.settings)
        };
        (self.sent, journey)
    }

    /// Returns the delivery plan of the last stream message, if it takes `route` in place of this
    /// link.
    pub(super) fn journey_over(&self, route: &LinkSettings) -> Journey {
        Journey::draw(self.luck, u64::from(self.sent) * 2, route)
    }

    /// Returns the delivery plan for a copy of message `count` made by a choice. The copy has its
    /// own delay and is never lost while the link is up.
    #[must_use]
    pub const fn plan_of_copy(&self, count: u32, copy: u8) -> DeliveryPlan {
        let LinkSettings { delay_min_us, delay_max_us, .. } = self.settings;
        let luck = self.luck.stream(copy as u64);
        let delay_us = luck.between(count as u64, DELAY, delay_min_us, delay_max_us);
        let breaks_us = if self.up { None } else { Some(delay_us / 2) };
        DeliveryPlan { delay_us, breaks_us }
    }

    fn plan(&self, count: u64, slots: u64) -> DeliveryPlan {
        let LinkSettings { delay_min_us, delay_max_us, loss, reorder, .. } = self.settings;
        let mut delay_us = self.luck.between(count, slots + DELAY, delay_min_us, delay_max_us);
        if self.luck.happens(count, slots + REORDER, reorder) {
            delay_us += self.luck.between(count, slots + HOLD_UP, 0, delay_max_us * 4);
        }
        // A lost message is dropped halfway, so that the page can show it in flight.
        let lost = !self.up || self.luck.happens(count, slots + LOSS, loss);
        DeliveryPlan { delay_us, breaks_us: lost.then_some(delay_us / 2) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn link(settings: LinkSettings) -> Link {
        Link::new(settings, RandomStream::new(3))
    }

    #[test]
    fn a_quiet_link_delivers_everything_once_within_its_delays() {
        let mut link = link(LinkSettings::default());
        for expected in 1..=500 {
            let (count, plan, copy) = link.accept();
            assert_eq!(count, expected);
            assert!((5_000..=15_000).contains(&plan.delay_us));
            assert_eq!((plan.breaks_us, copy), (None, None));
        }
    }

    #[test]
    fn a_cut_link_loses_everything_and_copies_nothing() {
        let settings = LinkSettings { duplicate: Probability::ALWAYS, ..LinkSettings::default() };
        let mut link = link(settings);
        link.up = false;
        let (_, plan, copy) = link.accept();
        assert_eq!(plan.breaks_us, Some(plan.delay_us / 2));
        assert_eq!(copy, None);
    }

    #[test]
    fn a_copy_has_a_delay_of_its_own() {
        let settings = LinkSettings { duplicate: Probability::ALWAYS, ..LinkSettings::default() };
        let mut link = link(settings);
        let differing = (0..100).filter(|_| {
            let (_, plan, copy) = link.accept();
            copy.expect("every message is doubled").delay_us != plan.delay_us
        });
        assert!(differing.count() > 90);
    }

    #[test]
    fn a_held_up_message_is_overtaken() {
        let settings = LinkSettings { reorder: Probability::ALWAYS, ..LinkSettings::default() };
        let mut link = link(settings);
        assert!((0..100).any(|_| link.accept().1.delay_us > 60_000));
    }

    #[test]
    fn losing_one_message_does_not_change_the_delay_of_the_next() {
        let mut fault_free = link(LinkSettings::default());
        let mut cut = fault_free.clone();
        cut.up = false;
        let _ = (fault_free.accept(), cut.accept());
        cut.up = true;
        assert_eq!(fault_free.accept(), cut.accept());
    }
}
