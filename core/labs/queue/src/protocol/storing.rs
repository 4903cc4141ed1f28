//! Puts and replication: how a broker accepts messages and copies them to other brokers.
//!
//! A *put* is a producer's request to store a message. The ring assigns each message to as many
//! brokers as the setting `copies` says. These are its *replicas*; one of them, the *owner*,
//! delivers it.
//!
//! The owner copies the message to the other replicas, and each of those copies it to the owner. A
//! broker that is not a replica copies the message to all replicas, and then deletes it. A change
//! therefore reaches every replica, whichever broker learns of it first. If two brokers disagree on
//! a message's [`State`], the higher state wins.

use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedSet;

use super::bug::Bug;
use super::kernel::RawContext;
use super::member::Broker;
use super::message::{Attempt, Packet, Passing, Replica};
use super::note::TraceEvent;
use super::old::OldRule;
use super::record::{Content, Id, Record, State};
use super::replication::MAX_BATCH;
use super::ring::{Key, Placement, Places};
use super::store::Entry;

/// The number of unfinished messages that a broker keeps under the planted bug `TrimUndone`.
const TRIM_LIMIT: u32 = 8;

impl Broker {
    /// Handles a put from its producer, or from a broker that has passed it on.
    pub(super) fn put(
        &mut self,
        content: &Rc<Content>,
        attempt: Attempt,
        Passing { shift, copy, .. }: Passing,
        kernel: &mut RawContext<'_>,
    ) {
        let Content { producer, number, key, ref draft } = **content;
        // Inactive: this broker is back from a restart or a long pause, so its ring may be
        // outdated. Drop the put; the producer will retry.
        if !self.is_active {
            return;
        }
        // Not the owner: drop the put. If it came straight from the producer, reply with our ring
        // so that the producer can find the owner.
        if self.places(key, shift).owner != self.setup.node {
            if shift == 0 {
                let ring = *self.table.ring();
                self.send(producer, Packet::Moved { number, ring });
            }
            return;
        }
        // Repeated put within the deduplication window: store nothing new (as in Kafka and SQS).
        let known = self.store.of_put(producer, number);
        if let Some((id, record)) = known
            && self.is_deduplicated(record, self.now_us(kernel))
        {
            let (to, shift) = (self.places_of(record).owner, record.shift);
            if to != self.setup.node {
                // The first attempt was passed on to another owner. Forward the retry too: only the
                // owner knows whether enough brokers store the message.
                let content = Rc::clone(content);
                let passing = Passing { shift, copy: id.copy(), load: self.queue.len() };
                return self.send(to, Packet::Put { content, attempt, passing });
            }
            // The owner has this message already: answer the repeat once the copies are stored.
            self.trace(kernel, TraceEvent::Deduplicated(id));
            self.puts.insert(id);
            // Rule: deduplicate
            return self.answer_clients(id);
        }
        // A repeated put outside the window becomes a second message, with the next copy number.
        let copy = known.map_or(copy, |(id, _)| id.copy().saturating_add(1));
        let id = Id::new(producer, number, copy);
        let keeps_order = self.setup.features.ordered && draft.group.is_some();
        // Bounded loads: a full broker passes the put on clockwise (Mirrokni, Thorup and
        // Zadimoghaddam, 2016). A retry goes to the same broker as the first attempt, so that it
        // can be deduplicated there. A message of an ordered group is never passed on, because the
        // whole group needs a single owner.
        if self.table.ring().placement == Placement::Bounded && !keeps_order {
            let onward = self.store.passed(producer, number).filter(|onward| *onward > shift);
            let onward = onward.unwrap_or_else(|| self.shift_to_free_broker(key, shift));
            if onward > shift {
                self.append(Entry::PassedOn(producer, number, onward));
                let to = self.places(key, onward).owner;
                self.trace(kernel, TraceEvent::PassedOn(id, to));
                let content = Rc::clone(content);
                let passing = Passing { shift: onward, copy, load: self.queue.len() };
                return self.send(to, Packet::Put { content, attempt, passing });
            }
        }
        let record = Record {
            content: Rc::clone(content),
            turn: self.store.next_turn(self.table.ring().epoch),
            shift,
            taken_us: self.now_us(kernel),
            deliveries: 0,
            state: State::Waiting,
            by: self.setup.node,
            is_replicated: false,
        };
        self.trace(kernel, TraceEvent::Accepted(id));
        // This broker owns the new message: store it. The producer gets its answer once the
        // replicas have their copies.
        // Rule: accept_put, with walk
        self.append(Entry::Stored(id, record.clone()));
        // Queue the message at once if it is a first attempt, was sent under the current ring, and
        // is not in an ordered group. Otherwise a previous owner may have delivered it already, or
        // may hold an earlier message of its group. So ask `may_deliver`; if that returns `false`,
        // the message is queued when the handover ends.
        let is_new = attempt.number == 0 && attempt.epoch == self.table.ring().epoch;
        if is_new && !keeps_order || self.may_deliver(&record) {
            self.queue.add(id, &record, self.setup.features.ordered);
        }
        self.puts.insert(id);
        self.replicate(id);
        self.answer_clients(id);
        self.trim();
    }

    /// Tells whether a repeated put of this message is still recognised as a duplicate.
    fn is_deduplicated(&self, record: &Record, now_us: u64) -> bool {
        let forgotten = self.setup.has(Bug::DedupInMemory) && record.taken_us < self.began_us
            || self.setup.has(Bug::DedupUntilDone) && record.state != State::Waiting;
        !forgotten && now_us.saturating_sub(record.taken_us) < self.setup.features.dedup_us
    }

    /// Returns how many brokers a message must skip clockwise to reach one below the load bound.
    /// The search starts at `shift`, the number skipped so far. Returns `shift` if all brokers are
    /// full.
    fn shift_to_free_broker(&self, key: Key, shift: u8) -> u8 {
        if self.setup.has(Bug::BoundForgotten) {
            return shift;
        }
        let load = |node: NodeId| {
            let known = self.loads[node.index()];
            u64::from(if node == self.setup.node { self.queue.len() } else { known })
        };
        let members = self.table.ring().members;
        let all: u64 = members.iter().map(load).sum();
        let bound = self.table.bound(all + 1);
        // The other brokers' loads may be stale, so a message may circle the ring more than once.
        let last = u8::try_from(3 * members.len()).unwrap_or(u8::MAX);
        let has_room = |onward: &u8| load(self.places(key, *onward).owner) < bound;
        (shift..last).find(has_room).unwrap_or(shift)
    }

    /// Under the planted bug `TrimUndone`, deletes the oldest unfinished messages beyond
    /// `TRIM_LIMIT`.
    fn trim(&mut self) {
        if !self.setup.has(Bug::TrimUndone) {
            return;
        }
        while self.store.waiting() > TRIM_LIMIT {
            let waiting = self.store.iter().filter(|(_, record)| record.state == State::Waiting);
            let Some((id, _)) = waiting.min_by_key(|(_, record)| record.turn) else { return };
            self.forget(id);
        }
    }

    /// Deletes a message.
    pub(super) fn forget(&mut self, id: Id) {
        if let Some(record) = self.store.get(id).cloned() {
            self.queue.remove(id, &record);
        }
        self.replication.set(id, NodeSet::EMPTY);
        self.append(Entry::Forgotten(id));
    }

    /// Returns the brokers to which this one must copy a message.
    pub(super) fn copy_targets(&self, places: Places) -> NodeSet {
        let Places { owner, all } = places;
        let own = self.setup.node;
        match all.contains(own) {
            // The owner copies to the other replicas.
            _ if owner == own => all.without(own),
            // A replica copies to the owner, which reaches the rest.
            true => NodeSet::of(owner),
            false if self.setup.has(Bug::NeverGivenBack) => NodeSet::EMPTY,
            // A broker that is not a replica copies to all replicas, and then deletes the message.
            false => all,
        }
    }

    /// Starts copying a message, in its current state, to the other brokers that must store it.
    pub(super) fn replicate(&mut self, id: Id) {
        let Some(record) = self.store.get(id) else { return };
        let targets = self.copy_targets(self.places_of(record));
        self.replication.set(id, targets);
        if targets.is_empty() {
            self.append_lazily(Entry::Replicated(id));
        }
    }

    /// Marks a message as done or as a dead letter, and replicates the new state.
    pub(super) fn set_state(&mut self, id: Id, state: State) {
        let Some(record) = self.store.get(id).cloned() else { return };
        self.append(Entry::StateChanged(id, state));
        self.queue.remove(id, &record);
        if !(state == State::Done && self.setup.has(Bug::AckNotCopied)) {
            self.replicate(id);
        }
    }

    /// Tells whether enough brokers store a message in its current state: as many as the setting
    /// `confirm` says, or all its replicas if there are fewer.
    fn is_confirmed(&self, id: Id) -> bool {
        let Some(record) = self.store.get(id) else { return false };
        let (Places { owner, all }, own) = (self.places_of(record), self.setup.node);
        // A replica copies only to the owner, so it can count only the owner and itself.
        let asked =
            if owner != own && all.contains(own) { NodeSet::of(own).with(owner) } else { all };
        let have = asked.minus(self.replication.missing_on(id)).len();
        let needed = u32::from(self.table.ring().confirm).min(all.len());
        have >= needed || self.setup.has(Bug::OneCopyEnough)
    }

    /// Replies to the producer and the consumer that wait for news of a message, once enough
    /// brokers store the message in its current state.
    pub(super) fn answer_clients(&mut self, id: Id) {
        if !self.puts.contains(&id) && !self.acks.contains_key(&id) || !self.is_confirmed(id) {
            return;
        }
        if self.puts.contains(&id) {
            self.puts.remove(&id);
            self.send(id.producer(), Packet::Stored { number: id.number() });
        }
        let is_done = self.store.get(id).is_some_and(|record| record.state == State::Done);
        if is_done && let Some(consumer) = self.acks.remove(&id) {
            self.send(consumer, Packet::Acked { id });
        }
    }

    /// Selects the next batch of messages that `to` has not confirmed.
    fn next_batch(&self, to: NodeId, kernel: &RawContext<'_>) -> Vec<Id> {
        let missing = || self.replication.missing_for(to);
        if missing().nth(MAX_BATCH).is_none() || kernel.rules().has(OldRule::HandoverGoesFirst) {
            return missing().take(MAX_BATCH).collect();
        }
        // More than a batch, as in a handover: half of it is for messages whose clients wait.
        let awaited = self.puts.iter().chain(self.acks.keys()).copied();
        let awaited = awaited.filter(|id| self.replication.missing_on(*id).contains(to));
        let mut batch = SharedSet::default();
        awaited.take(MAX_BATCH / 2).for_each(|id| batch.insert(id));
        for id in missing() {
            if batch.len() == MAX_BATCH {
                break;
            }
            batch.insert(id);
        }
        batch.iter().copied().collect()
    }

    /// Sends `to` the next batch of messages that it has not confirmed. Returns `false` if there
    /// are none.
    pub(super) fn send_batch(&mut self, to: NodeId, kernel: &RawContext<'_>) -> bool {
        let now_us = self.now_us(kernel);
        let replica = |id: Id| {
            let record = self.store.get(id)?.clone();
            let is_in_flight = self.may_be_in_flight(id, now_us);
            let hidden_for_us = self.hidden_for_us(id, now_us);
            Some(Replica { id, record, is_in_flight, hidden_for_us })
        };
        let batch = self.next_batch(to, kernel).into_iter();
        let replicas: Vec<Replica> = batch.filter_map(replica).collect();
        if replicas.is_empty() {
            return false;
        }
        if self.setup.has(Bug::GiveAndForget) {
            for Replica { id, record, .. } in &replicas {
                if !self.places_of(record).all.contains(self.setup.node) {
                    self.moving.remove(&(to, *id));
                    self.forget(*id);
                }
            }
        }
        let sent = &mut self.batches_sent[to.index()];
        let number = *sent;
        *sent += 1;
        let ring = *self.table.ring();
        self.send(to, Packet::Copy { ring, number, replicas: replicas.into() });
        true
    }

    /// Stores a batch of copies from another broker. Replies with the state that each message now
    /// has on this broker.
    pub(super) fn store_copies(
        &mut self,
        from: NodeId,
        number: u32,
        replicas: &[Replica],
        kernel: &mut RawContext<'_>,
    ) {
        if !self.is_active {
            return;
        }
        for replica in replicas {
            self.store_copy(from, replica, kernel);
        }
        let state = |replica: &Replica| Some((replica.id, self.store.get(replica.id)?.state));
        let held: Vec<(Id, State)> = replicas.iter().filter_map(state).collect();
        let epoch = self.table.ring().epoch;
        self.send(from, Packet::Copied { epoch, number, held: held.into() });
    }

    fn store_copy(&mut self, from: NodeId, replica: &Replica, kernel: &mut RawContext<'_>) {
        let Replica { id, ref record, is_in_flight, hidden_for_us } = *replica;
        let known = self.store.get(id).map(|known| (known.state, known.deliveries));
        // Keep the higher delivery count, so that the delivery limit includes the sender's
        // deliveries.
        if known.is_some_and(|(_, deliveries)| deliveries < record.deliveries) {
            self.append_lazily(Entry::Delivered(id, record.deliveries));
        }
        match known {
            // The sender's state is higher: it wins.
            Some((state, _)) if state < record.state => self.set_state(id, record.state),
            Some(_) => self.keep_earlier_turn(id, record, kernel),
            // New here: store it, and queue it if this broker may deliver it.
            None => {
                self.append(Entry::Stored(id, Record { is_replicated: false, ..record.clone() }));
                if record.state == State::Waiting && self.owns(record) && self.may_deliver(record) {
                    self.queue.add(id, record, self.setup.features.ordered);
                }
                self.replicate(id);
            }
        }
        // The sender has sent the message, so it stores it: count this as its confirmation. The
        // exception is a sender that lacks news from us: our state is higher, or only we know that
        // a consumer may hold the message. That sender still needs our copy.
        let state = self.store.get(id).map(|known| known.state);
        let is_waiting = state == Some(State::Waiting);
        let is_news = is_waiting && !is_in_flight && self.may_be_in_flight(id, self.now_us(kernel));
        if !is_news && state == Some(record.state) {
            self.copy_confirmed(id, from);
        }
        // The sender reports that a consumer may hold the message: do not deliver it meanwhile.
        if is_in_flight && is_waiting {
            self.hide_delivered_elsewhere(id, hidden_for_us, kernel);
        }
        self.answer_clients(id);
    }

    /// Keeps the earlier of two turns (positions in the order of delivery) of one message. Two
    /// brokers can accept the same put if one has an outdated ring, and each then assigns a turn.
    fn keep_earlier_turn(&mut self, id: Id, other: &Record, kernel: &RawContext<'_>) {
        let Some(known) = self.store.get(id).cloned() else { return };
        let is_free = known.state == State::Waiting && self.queue.in_flight(id).is_none();
        if !is_free || other.turn >= known.turn || other.shift != known.shift {
            return;
        }
        let rests_us = self.queue.hidden_until_us(id);
        self.queue.remove(id, &known);
        let record = Record { turn: other.turn, by: other.by, is_replicated: false, ..known };
        self.append(Entry::Stored(id, record.clone()));
        // A rejected message keeps the remainder of its requeue delay.
        if let Some(until_us) = rests_us.filter(|_| !kernel.rules().has(OldRule::NewTurnEndsRest)) {
            self.queue.hide(id, &record, until_us);
        }
        if self.owns(&record) && self.may_deliver(&record) {
            self.queue.add(id, &record, self.setup.features.ordered);
        }
        self.replicate(id);
    }

    /// Records that `node` stores a message in its current state. After the last confirmation,
    /// deletes the message if it does not belong here.
    fn copy_confirmed(&mut self, id: Id, node: NodeId) {
        self.moving.remove(&(node, id));
        if !self.replication.confirm(id, node) {
            return;
        }
        let Some(record) = self.store.get(id) else { return };
        if self.places_of(record).all.contains(self.setup.node) {
            self.append_lazily(Entry::Replicated(id));
        } else {
            self.forget(id);
        }
    }

    /// Handles another broker's confirmation of a batch. `held` lists the state that each message
    /// has on that broker.
    pub(super) fn receive_copied(
        &mut self,
        from: NodeId,
        (epoch, held): (u32, &[(Id, State)]),
        kernel: &mut RawContext<'_>,
    ) {
        // A confirmation under an older ring does not count: the message may have to be copied
        // again under the new one.
        let is_current = epoch == self.table.ring().epoch;
        for (id, state) in held {
            let Some(record) = self.store.get(*id) else { continue };
            // The other broker's state is higher: it wins.
            if record.state < *state {
                let outcome =
                    if *state == State::Dead { TraceEvent::DeadLettered } else { TraceEvent::Done };
                self.trace(kernel, outcome(*id));
                self.set_state(*id, *state);
            }
            if is_current && self.store.get(*id).is_some_and(|record| record.state == *state) {
                self.copy_confirmed(*id, from);
            }
            self.answer_clients(*id);
        }
    }
}
