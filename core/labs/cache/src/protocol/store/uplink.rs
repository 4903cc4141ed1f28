//! The *uplink*: a home's connection to the [store](super). It saves the home's lines, renews the
//! home's lease, and holds back the home's messages to caches (the store's rules 1 and 2).

use std::collections::VecDeque;

use lockstep_kernel::process::NodeId;

use super::{SavedLine, Stamp, StoreMessage, period_us};
use crate::protocol::home::Home;
use crate::protocol::message::Message;

/// The number of times that an unanswered request is repeated per renewal interval.
const RETRIES_PER_PERIOD: u64 = 3;

/// A home's connection to the store. Its times are on the node's steady (monotonic) clock.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(in crate::protocol) struct Uplink {
    pub(in crate::protocol) store: NodeId,
    /// The last request.
    sent: Stamp,
    /// The home's lines at the version of the last request.
    lines: Vec<SavedLine>,
    /// The newest request that the store has answered. The home's lease counts from when that
    /// request was sent.
    answered: Option<Stamp>,
    /// The lease duration, and the time since which it has been in force.
    lease: (u64, u64),
    /// The messages sent during the current event. `seal` moves them to `held`.
    unversioned: Vec<(NodeId, Message)>,
    /// Earlier messages, in order, each with the version that the store must have saved first.
    held: VecDeque<(u64, NodeId, Message)>,
    /// The newest `Renewed` reply for each cache. These replies wait until the home has a lease
    /// from the store, but not until any lines are saved.
    renewals: Vec<(NodeId, Message)>,
}

impl Uplink {
    /// Creates the uplink of a home that starts for the `incarnation`th time.
    pub(in crate::protocol) fn new(store: NodeId, home: &Home, incarnation: u32) -> Self {
        Self {
            store,
            sent: Stamp { incarnation, ..Stamp::default() },
            lines: home.saved_lines().collect(),
            answered: None,
            lease: (home.setup().features.lease_us, 0),
            unversioned: Vec::new(),
            held: VecDeque::new(),
            renewals: Vec::new(),
        }
    }

    /// Holds back a message of the home until [`Self::release`] returns it.
    pub(in crate::protocol) fn hold(&mut self, to: NodeId, message: Message) {
        // A renewal depends on no saved line, and replaces an older one for the same cache.
        if matches!(message, Message::Renewed { .. }) {
            self.renewals.retain(|(other, _)| *other != to);
            self.renewals.push((to, message));
        } else {
            self.unversioned.push((to, message));
        }
    }

    /// Makes a request that renews the lease, and carries the lines unless the store has them.
    pub(in crate::protocol) fn request(&mut self, home: &Home, now_us: u64) -> StoreMessage {
        self.sent.sent_us = now_us;
        let is_saved = self.saved_version() == self.sent.version;
        let lines = if is_saved { Vec::new() } else { self.lines.clone() };
        StoreMessage::Save { stamp: self.sent, assignment: *home.assignment(), lines }
    }

    /// Handles a settings change. A new lease duration, or a change during a pause (`slept`), ends
    /// the home's lease. Otherwise a longer duration could revive a lease that the store considers
    /// expired.
    pub(in crate::protocol) const fn adjust(&mut self, home: &Home, slept: bool, now_us: u64) {
        let lease_us = home.setup().features.lease_us;
        if slept || lease_us != self.lease.0 {
            self.lease = (lease_us, now_us);
        }
    }

    /// Handles the home's timer. Returns the request that is due, if any, and the next delay.
    pub(in crate::protocol) fn timeout(
        &mut self,
        home: &Home,
        now_us: u64,
    ) -> (Option<StoreMessage>, u64) {
        let period_us = period_us(&home.setup().features);
        let retry_us = period_us.div_ceil(RETRIES_PER_PERIOD);
        let is_answered = self.answered == Some(self.sent);
        let due_us = self.sent.sent_us + if is_answered { period_us } else { retry_us };
        if now_us < due_us && self.answered.is_some() && self.sent.sent_us >= self.lease.1 {
            return (None, due_us - now_us);
        }
        (Some(self.request(home, now_us)), retry_us)
    }

    /// Records the store's answer. Returns `false` if it is for an earlier incarnation.
    pub(in crate::protocol) fn confirm(&mut self, stamp: Stamp) -> bool {
        let is_own = stamp.incarnation == self.sent.incarnation;
        let order = |stamp: Stamp| (stamp.version, stamp.sent_us);
        if is_own && self.answered.map(order) < Some(order(stamp)) {
            self.answered = Some(stamp);
        }
        is_own
    }

    /// Runs after each event of the home: tags the event's messages with the version of the lines
    /// that they depend on. Returns `true` if the lines have changed and must be saved.
    pub(in crate::protocol) fn seal(&mut self, home: &Home) -> bool {
        let has_changed =
            home.may_have_changed() && !home.saved_lines().eq(self.lines.iter().copied());
        if has_changed {
            self.lines = home.saved_lines().collect();
            self.sent.version += 1;
        }
        let version = self.sent.version;
        if !self.unversioned.is_empty() {
            self.held
                .extend(self.unversioned.drain(..).map(|(to, message)| (version, to, message)));
        }
        has_changed
    }

    /// Drops the held messages about lines that the home has lost.
    pub(in crate::protocol) fn drop_held(&mut self, is_lost: impl Fn(&Message) -> bool) {
        self.held.retain(|(_, _, message)| !is_lost(message));
    }

    /// Returns the next message that may be sent.
    pub(in crate::protocol) fn release(&mut self, now_us: u64) -> Option<(NodeId, Message)> {
        // Without a lease from the store, another home may have taken over: send nothing (rule 2).
        let (lease_us, since_us) = self.lease;
        let lasts = |stamp: Stamp| since_us <= stamp.sent_us && now_us < stamp.sent_us + lease_us;
        if lease_us > 0 && !self.answered.is_some_and(lasts) {
            return None;
        }
        let saved = self.saved_version();
        // A message waits until the store has saved the state that the message depends on (rule 1).
        let held = self.held.pop_front_if(|(version, ..)| *version <= saved);
        held.map(|(_, to, message)| (to, message)).or_else(|| self.renewals.pop())
    }

    fn saved_version(&self) -> u64 {
        self.answered.map_or(0, |stamp| stamp.version)
    }
}
