//! How a broker accepts messages, and copies them to the other brokers that are to store them.
//!
//! The setting `copies` says on how many brokers a message is stored. Its owner sends it to the
//! others; a broker that stores it without owning it sends it to the owner; and a broker that has
//! it though it belongs elsewhere sends it to all of them, and then deletes it. So it does not
//! matter which broker hears of a change first: it reaches all. Where two brokers know different
//! states of a message, the later one counts ([`State`]).

use std::rc::Rc;

use super::bug::Bug;
use super::kernel::Kernel;
use super::member::Broker;
use super::message::{Attempt, Packet, Passing, Replica};
use super::note::Note;
use super::old::OldRule;
use super::record::{Content, Id, Record, State};
use super::ring::{Key, Placement, Places};
use super::store::Entry;
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;

/// The most messages that one packet carries.
const LARGEST_BATCH: usize = 64;
/// How many messages are kept under the planted bug `TrimUndone`.
const KEPT_WHERE_TRIMMED: u32 = 8;

impl Broker {
    /// A put arrives, from its producer or from a broker that has passed it on.
    pub(super) fn put(
        &mut self,
        content: &Rc<Content>,
        attempt: Attempt,
        Passing { shift, copy, .. }: Passing,
        kernel: &mut Kernel<'_>,
    ) {
        let Content { producer, number, key, ref draft } = **content;
        if !self.is_active {
            return;
        }
        if self.places(key, shift).owner != self.setup.node {
            if shift == 0 {
                let ring = *self.table.ring();
                self.send(producer, Packet::Moved { number, ring });
            }
            return;
        }
        let known = self.store.of_put(producer, number);
        if let Some((id, record)) = known
            && self.is_deduplicated(record, self.now_us(kernel))
        {
            let (to, shift) = (self.places_of(record).owner, record.shift);
            if to != self.setup.node {
                // It was passed on before: only its owner knows whether enough brokers store it.
                let content = Rc::clone(content);
                let passing = Passing { shift, copy: id.copy(), load: self.queue.len() };
                return self.send(to, Packet::Put { content, attempt, passing });
            }
            self.note(kernel, Note::Deduplicated(id));
            self.puts.insert(id);
            return self.answer_clients(id);
        }
        let copy = known.map_or(copy, |(id, _)| id.copy().saturating_add(1));
        let id = Id::new(producer, number, copy);
        let keeps_order = self.setup.features.ordered && draft.group.is_some();
        if self.table.ring().placement == Placement::Bounded && !keeps_order {
            let onward = self.store.passed(producer, number).filter(|onward| *onward > shift);
            let onward = onward.unwrap_or_else(|| self.with_room(key, shift));
            if onward > shift {
                self.append(Entry::PassedOn(producer, number, onward));
                let to = self.places(key, onward).owner;
                self.note(kernel, Note::PassedOn(id, to));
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
        self.note(kernel, Note::Accepted(id));
        self.append(Entry::Stored(id, record.clone()));
        // A put that is repeated, or was sent under an earlier ring, may have reached another owner
        // first, which may have delivered the message.
        let is_new = attempt.number == 0 && attempt.epoch == self.table.ring().epoch;
        if is_new && !keeps_order || self.is_open(&record) {
            self.queue.add(id, &record, self.setup.features.ordered);
        }
        self.puts.insert(id);
        self.replicate(id);
        self.answer_clients(id);
        self.trim();
    }

    /// Whether a repeated put is recognised by its message, and not taken for a new one.
    fn is_deduplicated(&self, record: &Record, now_us: u64) -> bool {
        let forgotten = self.setup.has(Bug::DedupInMemory) && record.taken_us < self.began_us
            || self.setup.has(Bug::DedupUntilDone) && record.state != State::Waiting;
        !forgotten && now_us.saturating_sub(record.taken_us) < self.setup.features.dedup_us
    }

    /// Where loads are bounded: how far a message must be passed on to reach a broker with room.
    fn with_room(&self, key: Key, shift: u8) -> u8 {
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
        // The loads of the others may be out of date: a message may go round more than once.
        let last = u8::try_from(3 * members.len()).unwrap_or(u8::MAX);
        let has_room = |onward: &u8| load(self.places(key, *onward).owner) < bound;
        (shift..last).find(has_room).unwrap_or(shift)
    }

    /// Under the planted bug `TrimUndone`, deletes all but the newest messages.
    fn trim(&mut self) {
        if !self.setup.has(Bug::TrimUndone) {
            return;
        }
        while self.store.waiting() > KEPT_WHERE_TRIMMED {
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

    /// To which brokers this one has to copy a message.
    pub(super) fn copy_targets(&self, places: Places) -> NodeSet {
        let Places { owner, all } = places;
        let own = self.setup.node;
        match all.contains(own) {
            _ if owner == own => all.without(own),
            true => NodeSet::of(owner),
            false if self.setup.has(Bug::NeverGivenBack) => NodeSet::EMPTY,
            false => all,
        }
    }

    /// Begins to copy a message, in its present state, to the others that are to store it.
    pub(super) fn replicate(&mut self, id: Id) {
        let Some(record) = self.store.get(id) else { return };
        let targets = self.copy_targets(self.places_of(record));
        self.replication.set(id, targets);
        if targets.is_empty() {
            self.append_lazily(Entry::Replicated(id));
        }
    }

    /// A message is done, or is a dead letter: that is written down, and copied.
    pub(super) fn set_state(&mut self, id: Id, state: State) {
        let Some(record) = self.store.get(id).cloned() else { return };
        self.append(Entry::StateChanged(id, state));
        self.queue.remove(id, &record);
        if !(state == State::Done && self.setup.has(Bug::AckNotCopied)) {
            self.replicate(id);
        }
    }

    /// Whether as many brokers as the setting `confirm` says store a message in its present state.
    fn is_confirmed(&self, id: Id) -> bool {
        let Some(record) = self.store.get(id) else { return false };
        let (Places { owner, all }, own) = (self.places_of(record), self.setup.node);
        // A broker that does not own the message copies it only to the owner, and so knows only of
        // that and of itself.
        let asked =
            if owner != own && all.contains(own) { NodeSet::of(own).with(owner) } else { all };
        let have = asked.minus(self.replication.missing_on(id)).len();
        let needed = u32::from(self.table.ring().confirm).min(all.len());
        have >= needed || self.setup.has(Bug::OneCopyEnough)
    }

    /// Answers the producer and the consumer of a message, if they wait and enough brokers have
    /// confirmed it.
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

    /// Sends a broker the next messages that it has not confirmed. `false`: there are none.
    pub(super) fn send_batch(&mut self, to: NodeId, now_us: u64) -> bool {
        let replica = |id: Id| {
            let record = self.store.get(id)?.clone();
            let is_in_flight = self.may_be_in_flight(id, now_us);
            let hidden_for_us = self.hidden_for_us(id, now_us);
            Some(Replica { id, record, is_in_flight, hidden_for_us })
        };
        let missing = self.replication.missing_for(to).take(LARGEST_BATCH);
        let replicas: Vec<Replica> = missing.filter_map(replica).collect();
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

    /// Another broker sends messages that are to be stored here, or their new states.
    pub(super) fn store_copies(
        &mut self,
        from: NodeId,
        number: u32,
        replicas: &[Replica],
        kernel: &mut Kernel<'_>,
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

    fn store_copy(&mut self, from: NodeId, replica: &Replica, kernel: &mut Kernel<'_>) {
        let Replica { id, ref record, is_in_flight, hidden_for_us } = *replica;
        let known = self.store.get(id).map(|known| (known.state, known.deliveries));
        if known.is_some_and(|(_, deliveries)| deliveries < record.deliveries) {
            self.append_lazily(Entry::Delivered(id, record.deliveries));
        }
        match known {
            Some((state, _)) if state < record.state => self.set_state(id, record.state),
            Some(_) => self.take_earlier_turn(id, record, kernel),
            None => {
                self.append(Entry::Stored(id, Record { is_replicated: false, ..record.clone() }));
                if record.state == State::Waiting && self.owns(record) && self.is_open(record) {
                    self.queue.add(id, record, self.setup.features.ordered);
                }
                self.replicate(id);
            }
        }
        // The sender stores the message itself, so it need not get it from here; unless it does not
        // know that the message has another state, or that a consumer has it.
        let state = self.store.get(id).map(|known| known.state);
        let is_waiting = state == Some(State::Waiting);
        let is_news = is_waiting && !is_in_flight && self.may_be_in_flight(id, self.now_us(kernel));
        if !is_news && state == Some(record.state) {
            self.copy_confirmed(id, from);
        }
        if is_in_flight && is_waiting {
            self.hide_delivered_elsewhere(id, hidden_for_us, kernel);
        }
        self.answer_clients(id);
    }

    /// Two brokers have accepted the same put, because one of them had an older ring: the earlier
    /// of the two turns counts.
    fn take_earlier_turn(&mut self, id: Id, other: &Record, kernel: &Kernel<'_>) {
        let Some(known) = self.store.get(id).cloned() else { return };
        let is_free = known.state == State::Waiting && self.queue.in_flight(id).is_none();
        if !is_free || other.turn >= known.turn || other.shift != known.shift {
            return;
        }
        let rests_us = self.queue.hidden_until_us(id);
        self.queue.remove(id, &known);
        let record = Record { turn: other.turn, by: other.by, is_replicated: false, ..known };
        self.append(Entry::Stored(id, record.clone()));
        // If it was rejected, its rest goes on.
        if let Some(until_us) = rests_us.filter(|_| !kernel.rules().has(OldRule::NewTurnEndsRest)) {
            self.queue.hide(id, &record, until_us);
        }
        if self.owns(&record) && self.is_open(&record) {
            self.queue.add(id, &record, self.setup.features.ordered);
        }
        self.replicate(id);
    }

    /// A broker has confirmed that it stores a message in the state that it has here.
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

    /// Another broker confirms that it has messages on its disk, and in which states.
    pub(super) fn receive_copied(
        &mut self,
        from: NodeId,
        (epoch, held): (u32, &[(Id, State)]),
        kernel: &mut Kernel<'_>,
    ) {
        // A confirmation under an older ring does not count: the message may have to be copied
        // again under the new one.
        let is_current = epoch == self.table.ring().epoch;
        for (id, state) in held {
            let Some(record) = self.store.get(*id) else { continue };
            if record.state < *state {
                self.note(kernel, Note::Done(*id));
                self.set_state(*id, *state);
            }
            if is_current && self.store.get(*id).is_some_and(|record| record.state == *state) {
                self.copy_confirmed(*id, from);
            }
            self.answer_clients(*id);
        }
    }
}
