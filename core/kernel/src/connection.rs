//! Connections for the stream transport.
//!
//! Datagrams are independent of each other. With streams, as over TCP (RFC 9293), every pair of
//! nodes has a *connection*, and messages on it arrive in order and at most once. In detail:
//!
//! - **Loss appears as delay.** A lost transmission is repeated after a *retransmission timeout* of
//!   two to four times the link's maximum delay (a round trip plus a margin, as RFC 6298 would
//!   estimate). The timeout doubles after each further loss. All of this is drawn when the message
//!   is sent. The first transmission uses the same random draw as a datagram would, so the same run
//!   can be compared across transports.
//! - **A delayed message blocks all messages behind it.** Nothing is duplicated or reordered.
//! - **A connection breaks** when one of its links is cut, when either node crashes, when a choice
//!   drops one of its messages, or when a message is lost [`MAX_TRANSMISSIONS`] times in a row.
//!   Messages in flight are then lost in both directions, as are messages sent while there is no
//!   connection.
//! - **Each end detects the break independently** ([`Process::disconnected`]). If the links are up,
//!   it receives a *reset* after one message delay. If a link is cut, it times out after as long as
//!   the maximum number of transmissions would take. Until then, its messages are lost silently.
//! - **A handshake reopens the connection** as soon as both links are up and both nodes are
//!   running. The lower-numbered node initiates, and is connected after one round trip. Its
//!   messages then follow its acknowledgement, which connects the other end
//!   ([`Process::connected`]). The new connection has a new *epoch*, and no message from an earlier
//!   epoch arrives on it. An end that has not yet detected the break is notified just before it is
//!   connected. A handshake that exhausts its transmissions starts over.
//!
//! A process may send some messages on a second stream ([`Process::is_apart`]), as if over a second
//! connection. The two streams do not block each other, but they open and break together.
//!
//! At the start of a run, every connection is open in epoch 1 and no process is notified, so
//! messages sent in [`Process::start`] are carried. A node's messages to itself also arrive in
//! order, and only a crash or a choice can lose them.
//!
//! [`Process::is_apart`]: super::process::Process::is_apart
//! [`Process::start`]: super::process::Process::start
//! [`Process::connected`]: super::process::Process::connected
//! [`Process::disconnected`]: super::process::Process::disconnected

use super::event::EventId;
use super::network::{DELAY, HOLD_UP, LOSS, LinkSettings, REORDER};
use super::process::NodeId;
use super::random::RandomStream;

/// The number of times a message is transmitted before its connection breaks.
pub const MAX_TRANSMISSIONS: u32 = 6;

/// The first of the random streams used for a message's transmissions. Lower numbers are reserved
/// for duplicates, which the stream transport does not have.
const TRANSMISSION: u64 = 256;
/// The slot of the retransmission timeout in a transmission's random stream.
const TIMEOUT: u64 = 1;

/// The delivery plan of a message on a stream, ignoring the messages ahead of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Journey {
    /// The time until the message arrives or the sender gives up, in microseconds.
    pub(super) delay_us: u64,
    /// Whether every transmission is lost.
    pub(super) given_up: bool,
}

impl Journey {
    /// Draws the delivery plan of message `count` from its link's random stream.
    pub(super) fn draw(luck: RandomStream, count: u64, settings: &LinkSettings) -> Self {
        let mut waited_us = 0;
        for transmission in 0..MAX_TRANSMISSIONS {
            let own = match transmission {
                0 => luck,
                later => luck.stream(TRANSMISSION + u64::from(later)),
            };
            if !own.happens(count, LOSS, settings.loss) {
                let delay_us = waited_us + plain_delay_us(luck, count, settings);
                return Self { delay_us, given_up: false };
            }
            waited_us += timeout_us(luck, count, transmission, settings);
        }
        Self { delay_us: waited_us, given_up: true }
    }
}

/// Returns the delay of a transmission that is not lost, which equals that of a datagram.
pub(super) fn plain_delay_us(luck: RandomStream, count: u64, settings: &LinkSettings) -> u64 {
    let LinkSettings { delay_min_us, delay_max_us, reorder, .. } = *settings;
    let delay_us = luck.between(count, DELAY, delay_min_us, delay_max_us);
    if luck.happens(count, REORDER, reorder) {
        delay_us + luck.between(count, HOLD_UP, 0, delay_max_us * 4)
    } else {
        delay_us
    }
}

/// Returns the time it takes to give up on a silent peer: the sum of all retransmission timeouts.
fn patience_us(luck: RandomStream, count: u64, settings: &LinkSettings) -> u64 {
    (0..MAX_TRANSMISSIONS).map(|lost| timeout_us(luck, count, lost, settings)).sum()
}

/// Returns the timeout that follows the given transmission, counted from 0.
fn timeout_us(luck: RandomStream, count: u64, transmission: u32, settings: &LinkSettings) -> u64 {
    let longest_us = settings.delay_max_us;
    let luck = luck.stream(TRANSMISSION + u64::from(transmission));
    luck.between(count, TIMEOUT, longest_us * 2, longest_us * 4) << transmission
}

/// The kind of notification that one end of a connection receives. The variant's index is part of
/// the digest: **variants are never reordered, new ones come at the end.**
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SignalKind {
    /// The connection is broken: a reset arrived, or the peer timed out.
    Broken,
    /// The handshake timed out and starts over.
    Unanswered,
    /// The handshake was answered: the initiator is connected.
    Answered,
    /// The answer was acknowledged: the responder is connected.
    Acknowledged,
}

/// A notification for one end of a connection.
#[derive(Clone, Copy, Debug)]
pub(super) struct Signal {
    /// The node to notify.
    pub(super) node: NodeId,
    /// The other end of the connection.
    pub(super) peer: NodeId,
    pub(super) kind: SignalKind,
    /// The event that caused the notification.
    pub(super) cause: EventId,
}

/// The way in which the ends detect a broken connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    /// A link is cut, so the ends can only time out.
    Silence,
    /// Any other cause: each surviving end receives a reset.
    Reset,
}

/// The state of a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The connection carries messages. The responder may not have been notified yet.
    Open,
    /// There is no connection, and a cut link or a stopped node prevents a new one.
    Broken,
    /// A handshake is in progress.
    Opening,
}

/// The ordering state of one outgoing stream.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Stream {
    /// The earliest arrival time of a new message, in microseconds: that of the previous message or
    /// of the handshake.
    pub(super) last_us: u64,
    /// Whether new messages wait behind a held message.
    pub(super) held: bool,
}

/// One end of a connection, with its outgoing streams.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct End {
    /// The epoch in which this node believes it is connected, if any.
    pub(super) believes: Option<u32>,
    /// Whether a notification of the break is pending.
    pub(super) warned: bool,
    /// The arrival time of the handshake's final acknowledgement, in microseconds.
    pub(super) opens_us: u64,
    /// The main stream and the second stream (see `Process::is_apart`).
    pub(super) streams: [Stream; 2],
}

impl End {
    pub(super) const fn stream(&mut self, apart: bool) -> &mut Stream {
        &mut self.streams[apart as usize]
    }
}

/// The connection between two nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Connection {
    lower: NodeId,
    higher: NodeId,
    epoch: u32,
    phase: Phase,
    /// The ends at the lower-numbered and the higher-numbered node.
    ends: [End; 2],
    luck: RandomStream,
    /// The number of handshakes started.
    attempts: u32,
    /// The number of times the connection has broken.
    breaks: u32,
    broken_by: Option<EventId>,
    /// The node that forwards it or its handshake, on a [detour](super::detour).
    pub(super) relay: Option<NodeId>,
}

// The random streams of a connection, by purpose.
const HANDSHAKE: u64 = 0;
const BREAK: u64 = 1;

impl Connection {
    /// Creates an open connection with its own random stream.
    pub(super) const fn new(lower: NodeId, higher: NodeId, luck: RandomStream) -> Self {
        assert!(lower.0 <= higher.0);
        let believes = Some(1);
        let streams = [Stream { last_us: 0, held: false }; 2];
        let end = End { believes, warned: false, opens_us: 0, streams };
        Self {
            lower,
            higher,
            epoch: 1,
            phase: Phase::Open,
            ends: [end; 2],
            luck,
            attempts: 0,
            breaks: 0,
            broken_by: None,
            relay: None,
        }
    }

    /// Switches to this connection's random stream under the root `luck`, keeping the counters.
    pub(super) const fn draw_from(&mut self, luck: RandomStream) {
        self.luck = luck.stream((self.lower.0 as u64) << 8 | self.higher.0 as u64);
    }

    /// Returns the index of the connection between two nodes among all connections of a world.
    pub(super) const fn place(one: NodeId, other: NodeId) -> usize {
        let (lower, higher) = if one.0 < other.0 { (one, other) } else { (other, one) };
        higher.index() * (higher.index() + 1) / 2 + lower.index()
    }

    /// Returns the two nodes, lower number first.
    #[must_use]
    pub const fn nodes(&self) -> (NodeId, NodeId) {
        (self.lower, self.higher)
    }

    /// Returns the epoch, which numbers the connections between the two nodes from 1. While there
    /// is no connection, returns the last epoch.
    #[must_use]
    pub const fn epoch(&self) -> u32 {
        self.epoch
    }

    /// Returns the state of the connection.
    #[must_use]
    pub const fn phase(&self) -> Phase {
        self.phase
    }

    /// Tells whether `node` believes that it is connected to the other end.
    #[must_use]
    pub fn is_believed_by(&self, node: NodeId) -> bool {
        self.end(node).believes.is_some()
    }

    /// Returns the event that last broke the connection.
    pub(super) const fn broken_by(&self) -> Option<EventId> {
        self.broken_by
    }

    /// Tells whether the connection carries a message that `from` sends now.
    pub(super) fn carries(&self, from: NodeId) -> bool {
        self.phase == Phase::Open && self.end(from).believes == Some(self.epoch)
    }

    const fn is_with_itself(&self) -> bool {
        self.lower.0 == self.higher.0
    }

    fn end(&self, node: NodeId) -> &End {
        &self.ends[usize::from(node != self.lower)]
    }

    pub(super) fn end_mut(&mut self, node: NodeId) -> &mut End {
        &mut self.ends[usize::from(node != self.lower)]
    }

    /// Breaks the connection. Returns `true` if it was open, in which case its messages are lost.
    pub(super) fn fall(&mut self, event: EventId) -> bool {
        let was_open = self.phase == Phase::Open;
        self.relay = None;
        for end in &mut self.ends {
            *end = End { opens_us: 0, streams: [Stream::default(); 2], ..*end };
        }
        if !self.is_with_itself() {
            self.phase = Phase::Broken;
            if was_open {
                self.breaks += 1;
                self.broken_by = Some(event);
            }
            assert!(!self.carries(self.lower) && !self.carries(self.higher));
        }
        was_open
    }

    /// Clears `node`'s knowledge of the connection, as after a crash.
    pub(super) fn forget(&mut self, node: NodeId) {
        if !self.is_with_itself() {
            let end = self.end_mut(node);
            (end.believes, end.warned) = (None, false);
        }
    }

    /// Tells whether `node` still needs a notification of the break, and marks it as pending if so.
    pub(super) fn warn(&mut self, node: NodeId) -> bool {
        let is_with_itself = self.is_with_itself();
        let end = self.end_mut(node);
        let must = end.believes.is_some() && !end.warned && !is_with_itself;
        end.warned |= must;
        must
    }

    /// Returns the time until `node` detects the break, in microseconds. `link` describes the link
    /// to `node`.
    pub(super) fn notice_us(&self, node: NodeId, ending: Ending, link: &LinkSettings) -> u64 {
        let count = u64::from(self.breaks) * 2 + u64::from(node != self.lower);
        let luck = self.luck.stream(BREAK);
        match ending {
            Ending::Silence => patience_us(luck, count, link),
            Ending::Reset => plain_delay_us(luck, count, link),
        }
    }

    /// Records that `node` was notified of the break. Returns the epoch that ended.
    pub(super) fn tell_broken(&mut self, node: NodeId) -> u32 {
        let end = self.end_mut(node);
        end.warned = false;
        end.believes.take().expect("a node that is told had been connected")
    }

    /// Starts a handshake. Returns the time until the initiator is connected or the attempt fails.
    pub(super) fn dial(&mut self, there: &LinkSettings, back: &LinkSettings) -> Journey {
        assert_eq!(self.phase, Phase::Broken, "a connection opens where there is none");
        self.phase = Phase::Opening;
        self.attempts += 1;
        let [there, back] = [(0, there), (1, back)].map(|(leg, link)| self.leg(leg, link));
        let given_up = there.given_up || back.given_up;
        Journey { delay_us: there.delay_us + back.delay_us, given_up }
    }

    /// Records that the handshake failed.
    pub(super) fn give_up_dialling(&mut self) {
        assert_eq!(self.phase, Phase::Opening);
        (self.phase, self.relay) = (Phase::Broken, None);
    }

    /// Opens a new epoch when the initiator receives its answer. Returns the time until the
    /// responder is connected too. The acknowledgement always arrives, because every message
    /// repeats it.
    pub(super) fn establish(&mut self, there: &LinkSettings, now_us: u64) -> u64 {
        assert_eq!(self.phase, Phase::Opening);
        self.phase = Phase::Open;
        self.epoch += 1;
        let after_us = self.leg(2, there).delay_us;
        let end = self.end_mut(self.lower);
        end.opens_us = now_us.saturating_add(after_us);
        end.streams = [Stream { last_us: end.opens_us, held: false }; 2];
        after_us
    }

    fn leg(&self, leg: u64, link: &LinkSettings) -> Journey {
        Journey::draw(self.luck.stream(HANDSHAKE), u64::from(self.attempts) * 4 + leg, link)
    }

    /// Records that `node` was notified of the new connection. Returns the epoch.
    pub(super) fn tell_connected(&mut self, node: NodeId) -> u32 {
        assert_eq!(self.phase, Phase::Open, "a break takes the news of a connection back");
        let epoch = self.epoch;
        let end = self.end_mut(node);
        assert!(end.believes.is_none(), "it was told that the one before is over");
        end.believes = Some(epoch);
        epoch
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::Link;
    use crate::random::Probability;

    const SETTINGS: LinkSettings = LinkSettings {
        delay_min_us: 1_000,
        delay_max_us: 2_000,
        loss: Probability::NEVER,
        duplicate: Probability::NEVER,
        reorder: Probability::NEVER,
    };

    fn journeys(settings: LinkSettings) -> Vec<Journey> {
        (1..=2_000).map(|count| Journey::draw(RandomStream::new(5), count * 2, &settings)).collect()
    }

    #[test]
    fn on_a_quiet_link_a_message_takes_as_long_as_a_datagram() {
        let mut link = Link::new(SETTINGS, RandomStream::new(5));
        for journey in journeys(SETTINGS) {
            let (_, plan, _) = link.accept();
            assert_eq!((journey.delay_us, journey.given_up), (plan.delay_us, false));
        }
    }

    #[test]
    fn what_would_lose_a_datagram_delays_a_message_by_a_timeout_at_least() {
        let loss = Probability::from_parts(1 << 30).expect("a quarter");
        let lossy = LinkSettings { loss, ..SETTINGS };
        let mut link = Link::new(lossy, RandomStream::new(5));
        let mut lost = 0;
        for (journey, quiet) in journeys(lossy).into_iter().zip(journeys(SETTINGS)) {
            let (_, plan, _) = link.accept();
            let delayed_us = journey.delay_us - quiet.delay_us;
            assert_eq!(plan.breaks_us.is_some(), delayed_us > 0);
            assert!(delayed_us == 0 || delayed_us >= 4_000, "{delayed_us}");
            lost += u32::from(delayed_us > 0);
        }
        assert!((400..600).contains(&lost), "{lost} of 2000");
    }

    #[test]
    fn timeouts_double_and_the_last_one_gives_up() {
        let hopeless = LinkSettings { loss: Probability::ALWAYS, ..SETTINGS };
        for journey in journeys(hopeless) {
            assert!(journey.given_up);
            // 1 + 2 + 4 + … + 32 timeouts of 4 to 8 ms.
            assert!((63 * 4_000..=63 * 8_000).contains(&journey.delay_us));
        }
        let luck = RandomStream::new(1);
        for transmission in 0..MAX_TRANSMISSIONS {
            let timeout_us = timeout_us(luck, 1, transmission, &SETTINGS);
            assert!((4_000 << transmission..=8_000 << transmission).contains(&timeout_us));
        }
    }

    #[test]
    fn every_pair_has_a_place_of_its_own() {
        let nodes = || (0..64).map(NodeId);
        let pairs = nodes().flat_map(|higher| (0..=higher.0).map(move |one| (NodeId(one), higher)));
        let places: Vec<usize> = pairs.map(|(one, other)| Connection::place(one, other)).collect();
        assert!(places.iter().copied().eq(0..64 * 65 / 2));
        assert_eq!(
            Connection::place(NodeId(3), NodeId(1)),
            Connection::place(NodeId(1), NodeId(3))
        );
    }
}
