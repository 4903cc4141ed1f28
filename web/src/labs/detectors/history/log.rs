//! The messages and verdicts of one branch that concern a pair of nodes.

use lockstep_core::lab::machine::AnyStateMachine;
use lockstep_core::lab::reader::EventReader;
use lockstep_core::lab::{Event, EventKind, Session};
use lockstep_core::labs::detectors::protocol::claim::Claim;
use lockstep_core::labs::detectors::protocol::message::{Group, Packet, SwimMessage};
use lockstep_core::labs::detectors::protocol::note::TraceEvent;
use lockstep_core::labs::detectors::protocol::opinion::{Detector, MemberState};
use lockstep_core::raft::message::Message;
use lockstep_core::raft::note::TraceEvent as RaftEvent;
use lockstep_core::registry::messages::payload_of;
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;

use crate::labs::detectors::history::spells::{self, Spell};

/// The number of steps up to which a log starts with the run, so that seeking never restarts it.
const SHORT_RUN: u64 = 4_000;
/// The number of steps whose events are in memory at once.
const SLICE: u64 = 1_024;
/// The length at which a list drops its old entries.
const MAX_KEPT: usize = 2_000;

/// The inputs that determine a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Key {
    pub(crate) branch: usize,
    pub(crate) revision: u64,
    /// The observer and the watched node.
    pub(crate) pair: (NodeId, NodeId),
    /// The group whose messages are logged. `None` logs heartbeats and jobs.
    pub(crate) group: Option<Group>,
}

/// An event and its time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stamp {
    pub(crate) event: EventId,
    pub(crate) time_us: u64,
}

/// A message from its sending to its end.
#[derive(Clone, Debug)]
pub(crate) struct Hop {
    pub(crate) id: MessageId,
    /// The usual name of its kind.
    pub(crate) name: &'static str,
    pub(crate) sent: Stamp,
    pub(crate) due_us: u64,
    /// Its arrival or loss.
    pub(crate) end: Option<Stamp>,
    /// The step that handled it. At a paused node, that is later than its arrival.
    pub(crate) read: Option<Stamp>,
    pub(crate) is_lost: bool,
    /// The sequence number, if it is a heartbeat.
    pub(crate) beat: Option<u32>,
    /// The claim about the watched node that it carries.
    pub(crate) claim: Option<Claim>,
    /// Whether it belongs to the observer's probe of the watched node.
    pub(crate) is_probe: bool,
    /// Whether its claim made the receiver change its opinion, or refute.
    pub(crate) is_news: bool,
    /// Whether it is the watched node's reply to an accusation.
    pub(crate) is_refutation: bool,
}

/// A new opinion of the observer about the watched node.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Change {
    pub(crate) at: Stamp,
    /// `None` stands for all detectors, when the observer starts.
    pub(crate) by: Option<Detector>,
    pub(crate) opinion: MemberState,
    /// The opinion that the event implies for the time before it, if that is certain. The chart
    /// uses it where the log has no earlier change.
    pub(crate) before: Option<MemberState>,
}

/// The log of one branch. It may reach beyond the cursor.
#[derive(Debug)]
pub(crate) struct Log {
    pub(crate) key: Key,
    pub(crate) spells: Vec<Spell>,
    /// The messages, in the order of their sending.
    pub(crate) hops: Vec<Hop>,
    pub(crate) changes: Vec<Change>,
    reader: EventReader,
    /// The time from which the log is complete.
    from_us: u64,
    /// The sequence number of the observer's last ping of the watched node.
    probe: Option<u32>,
    /// The last delivery of a probe's ping or ping-req.
    asked: Option<EventId>,
    /// The step of the watched node's last refutation.
    refuted: Option<u64>,
}

impl Log {
    /// Returns a log that covers a period. Extends the `known` one, unless starting again is less
    /// work.
    pub(super) fn follow(
        known: Option<Self>,
        session: &Session,
        key: Key,
        period: [u64; 2],
    ) -> Self {
        let [shown_us, now_us] = period;
        let span_us = now_us.saturating_sub(shown_us);
        // Gossip of a failure does not tell whether a suspicion was running, so look for one.
        let from_us = shown_us.saturating_sub(if key.group.is_some() { 3 * span_us } else { 0 });
        // Start earlier than needed, so that scrubbing backwards seldom starts again.
        let early_us = from_us.saturating_sub(span_us);
        let first = session.density(key.branch).steps_before(early_us);
        let (first, early_us) = if first < SHORT_RUN { (0, 0) } else { (first, early_us) };
        let known = known.filter(|log| log.from_us <= from_us && log.reader.steps() >= first);
        let mut log = known.unwrap_or_else(|| Self {
            key,
            spells: spells::of_branch(session, key.branch, key.pair),
            hops: Vec::new(),
            changes: Vec::new(),
            reader: session.reader(key.branch, first),
            from_us: early_us,
            probe: None,
            asked: None,
            refuted: None,
        });
        loop {
            let before = log.reader.steps();
            let events = session.read_until(&mut log.reader, Moment::after(now_us), SLICE);
            events.iter().for_each(|event| log.record(event));
            log.forget_before(from_us);
            if log.reader.steps() == before || log.reader.excess().is_some() {
                return log;
            }
        }
    }

    /// Drops old entries, once there are many.
    fn forget_before(&mut self, from_us: u64) {
        if self.hops.len().max(self.changes.len()) > MAX_KEPT {
            self.hops.retain(|hop| hop.read.or(hop.end).is_none_or(|it| it.time_us >= from_us));
            self.hops.drain(..self.hops.len().saturating_sub(MAX_KEPT));
            self.changes.drain(..self.changes.len().saturating_sub(MAX_KEPT / 2));
            self.from_us = from_us;
        }
    }

    fn record(&mut self, event: &Event) {
        let at = Stamp { event: event.id, time_us: event.time_us };
        let cause = event.causes.first().copied();
        match &event.what {
            EventKind::Started if event.node == self.key.pair.0 => {
                let opinion = MemberState::Alive;
                self.changes.push(Change { at, by: None, opinion, before: None });
            }
            EventKind::Sent { id, due_us, message } => {
                if let Some(packet) = self.packet(*id, message) {
                    self.record_sending(*id, packet, (at, *due_us), cause);
                }
            }
            EventKind::Delivered { id, message, .. } | EventKind::Lost { id, message, .. }
                if self.packet(*id, message).is_some() =>
            {
                let Some(hop) = self.hops.iter_mut().rfind(|hop| hop.id == *id) else { return };
                hop.is_lost = matches!(event.what, EventKind::Lost { .. });
                hop.read = (!hop.is_lost).then_some(at);
                hop.end = hop.end.filter(|_| !hop.is_lost).or(Some(at));
                if hop.is_probe && hop.name.starts_with("ping") {
                    self.asked = Some(at.event);
                }
            }
            EventKind::Queued => {
                if let Some(hop) = self.hops.iter_mut().rfind(|it| Some(it.sent.event) == cause) {
                    hop.end = Some(at);
                }
            }
            EventKind::Noted(RaftEvent::Own(own)) if let Some(note) = own.get::<TraceEvent>() => {
                self.record_note(event.node, note, at);
            }
            _ => {}
        }
    }

    /// Returns a message's packet, if it belongs in this log.
    fn packet<'a>(
        &self,
        id: MessageId,
        message: &'a Message<AnyStateMachine>,
    ) -> Option<&'a Packet> {
        let packet = payload_of::<Packet>(message)?;
        let is_wanted = match packet {
            Packet::Member { .. } => true,
            Packet::Job(_) if (id.from, id.to) == self.key.pair => true,
            _ => (id.to, id.from) == self.key.pair,
        };
        (is_wanted && packet.group() == self.key.group).then_some(packet)
    }

    fn record_sending(
        &mut self,
        id: MessageId,
        packet: &Packet,
        (sent, due_us): (Stamp, u64),
        cause: Option<EventId>,
    ) {
        let (observer, watched) = self.key.pair;
        let (mut beat, mut claim, mut is_probe) = (None, None, false);
        match packet {
            Packet::Heartbeat { number, .. } => beat = Some(*number),
            Packet::Member { incarnation, rumours, speech, .. } => {
                let told = rumours.iter().find(|rumour| rumour.about == watched);
                let own = (id.from == watched).then_some(Claim::alive(*incarnation));
                claim = own.or(told.map(|rumour| rumour.claim));
                is_probe = match *speech {
                    SwimMessage::Ping(number) if (id.from, id.to) == self.key.pair => {
                        self.probe = Some(number);
                        true
                    }
                    SwimMessage::PingRequest(_, target) => (id.from, target) == self.key.pair,
                    SwimMessage::Ack(number) | SwimMessage::Nack(number) if id.to == observer => {
                        id.from == watched || self.probe == Some(number)
                    }
                    // A helper's ping, or the ack of that ping.
                    _ => cause.is_some() && cause == self.asked,
                };
            }
            Packet::Job(_) | Packet::Done(_) => {}
        }
        self.hops.push(Hop {
            id,
            name: packet.name(),
            sent,
            due_us,
            end: None,
            read: None,
            is_lost: false,
            beat,
            claim,
            is_probe,
            is_news: false,
            is_refutation: cause.is_some_and(|cause| self.refuted == Some(cause.step())),
        });
    }

    fn record_note(&mut self, node: NodeId, note: &TraceEvent, at: Stamp) {
        let (observer, watched) = self.key.pair;
        let opinion = match note {
            TraceEvent::Objected(..) if node == watched => None,
            _ if note.about() != Some(watched) => return,
            TraceEvent::Failed(..) => Some(MemberState::Failed),
            TraceEvent::Recovered(..) | TraceEvent::Cleared(..) => Some(MemberState::Alive),
            TraceEvent::Suspected(..) => Some(MemberState::Suspect),
            TraceEvent::Forgotten(..) => Some(MemberState::Forgotten),
            _ => return,
        };
        if let Some(opinion) = opinion.filter(|_| node == observer) {
            let before = opinion_before(note);
            self.changes.push(Change { at, by: note.detector(), opinion, before });
        }
        if self.key.group.map(Group::detector) == note.detector() {
            let step = at.event.step();
            self.refuted = if opinion.is_none() { Some(step) } else { self.refuted };
            let is_read = |hop: &&mut Hop| hop.read.is_some_and(|it| it.event.step() == step);
            if let Some(hop) = self.hops.iter_mut().rfind(is_read) {
                hop.is_news = true;
            }
        }
    }
}

/// Returns the opinion that a trace event replaces, if only one is possible.
fn opinion_before(note: &TraceEvent) -> Option<MemberState> {
    // Gossip can replace any opinion. The other detectors have only two.
    let gossips = matches!(note.detector(), Some(Detector::Swim | Detector::Lifeguard));
    match note {
        TraceEvent::Cleared(..) => Some(MemberState::Suspect),
        TraceEvent::Forgotten(..) => Some(MemberState::Failed),
        TraceEvent::Recovered(..) => (!gossips).then_some(MemberState::Failed),
        TraceEvent::Failed(..) => (!gossips).then_some(MemberState::Alive),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::labs::detectors::protocol::note::Evidence;

    use super::{Detector, MemberState, NodeId, TraceEvent, opinion_before};

    #[test]
    fn a_node_that_gossip_revives_may_have_been_failed_or_forgotten() {
        let revived =
            |by, evidence| opinion_before(&TraceEvent::Recovered(NodeId(1), by, evidence));
        assert_eq!(revived(Detector::Swim, Evidence::OwnWord(1)), None);
        assert_eq!(revived(Detector::Connection, Evidence::Connection), Some(MemberState::Failed));
    }
}
