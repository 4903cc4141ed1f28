//! The messages that one broker stores, by its own records, and whether each is on its disk.
//!
//! A broker's records can differ from the state of the whole queue: it may keep a copy of a message
//! that is done elsewhere, or hold a message that no disk has yet.

use std::collections::BTreeSet;

use lockstep_framework::lab::{Names, NodeName};

use super::fields::id_name;
use crate::checks::QueueMonitor;
use crate::protocol::bug::Bug;
use crate::protocol::member::Broker;
use crate::protocol::record::{Id, Record, State, Turn};
use crate::protocol::ring::Table;
use crate::protocol::setting::Sync;
use crate::protocol::store::Entry;

/// The maximum number of listed messages, for each of disk and memory.
const MAX_LISTED: usize = 100;
/// The number of hidden messages, ready messages and dead letters that are listed in any case.
const MAX_FRONT: usize = 16;
/// The maximum number of entries or messages that a count reads, which bounds the cost of a view.
const MAX_READ: usize = 4_000;

/// The messages of one broker.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Contents {
    /// The oldest unfinished messages, and the last finished ones that this broker owns, in the
    /// order in which they were finished. The front of its line and its first dead letters follow.
    pub messages: Vec<StoredMessage>,
    /// The number of unfinished messages that are only in memory, listed or not.
    pub memory_only: u64,
    /// Whether the broker acknowledges a put before it is on disk, by a setting or a planted bug.
    pub acks_before_sync: bool,
    /// The number of unfinished messages in its line, listed or not.
    pub line: u64,
    /// The number of those that are only in memory.
    pub line_in_memory: u64,
    /// The number of its dead letters, listed or not.
    pub dead_letters: u64,
}

/// A message as one broker stores it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredMessage {
    /// Its name.
    pub name: String,
    /// Its state in this broker's record.
    pub state: State,
    /// Whether the newest ring assigns it to this broker. Otherwise it is a copy.
    pub is_owned: bool,
    /// Whether the message is on this broker's disk. Otherwise a crash erases it.
    pub is_on_disk: bool,
    /// Whether the broker is to deliver it, by the ring that the broker itself knows.
    pub is_in_line: bool,
    /// Its position in the order of delivery.
    pub turn: Turn,
    /// The reason why it is not ready for delivery, if there is one.
    pub wait: Option<Wait>,
}

/// The reason why a broker does not deliver one of its messages now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wait {
    /// It is delivered, and not acknowledged yet.
    Ack {
        /// The consumer, unless the broker has restarted or taken the message over since.
        consumer: Option<NodeName>,
        /// The visibility timeout. Only a planted bug leaves a delivery without one.
        timer: Option<Timeout>,
    },
    /// A consumer has rejected it, and the requeue delay runs.
    Delay(Timeout),
    /// Its visibility timeout has expired, but a planted bug keeps it hidden.
    Expired,
    /// The message of this name, the first of its ordered group, is unfinished.
    Behind(String),
}

/// A running timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timeout {
    /// The time until it expires, in microseconds on the broker's clock.
    pub left_us: u64,
    /// Its full length by the current settings, in microseconds.
    pub length_us: u64,
}

/// Lists the messages of `broker`, whose clock shows `now_us`. `table` is the newest ring.
pub(super) fn contents(
    broker: &Broker,
    now_us: u64,
    monitor: &QueueMonitor,
    table: &Table,
    names: Names,
) -> Contents {
    let (setup, queue) = (broker.setup(), broker.queue());
    let is_on_disk = |id: Id| monitor.message(id).is_some_and(|it| it.disks.contains(setup.node));
    let is_waiting = |id: Id| broker.store().get(id).is_some_and(|it| it.state == State::Waiting);
    let owns = |id: &Id, state: State| {
        broker.store().get(*id).is_some_and(|it| it.state == state && broker.owns(it))
    };

    // The monitor may not know a message that is only in memory, so read the unsynced entries.
    let first = monitor.synced_entries(setup.node).max(broker.written().saturating_sub(MAX_READ));
    let memory_only: BTreeSet<Id> = broker
        .entries(first)
        .filter_map(|entry| if let Entry::Stored(id, _) = entry { Some(*id) } else { None })
        .filter(|id| is_waiting(*id) && !is_on_disk(*id))
        .collect();
    let dead: Vec<Id> =
        monitor.dead_letters().take(MAX_READ).filter(|id| owns(id, State::Dead)).collect();

    let undone = || monitor.undone().map(|(id, _)| id);
    let mut finished: Vec<Id> = monitor.finished().map(|(id, _)| id).collect();
    finished.reverse();
    let mut ids: Vec<Id> =
        undone().take(MAX_LISTED).chain(finished).filter(|id| !memory_only.contains(id)).collect();
    ids.extend(memory_only.iter().take(MAX_LISTED));
    let front = queue.hidden().take(MAX_FRONT).chain(queue.ready().take(MAX_FRONT));
    for id in front.chain(dead.iter().copied().take(MAX_FRONT)) {
        if !ids.contains(&id) {
            ids.push(id);
        }
    }
    let describe = |id: Id| {
        let record = broker.store().get(id)?;
        let is_owned = table.places(record.content.key, record.shift).owner == setup.node;
        let is_in_line = broker.owns(record);
        (is_owned || is_in_line || record.state == State::Waiting).then(|| StoredMessage {
            name: id_name(id, names),
            state: record.state,
            is_owned,
            is_on_disk: is_on_disk(id),
            is_in_line,
            turn: queue.turn(id, record),
            wait: wait(broker, (id, record), now_us, names),
        })
    };

    let owned = |ids: &mut dyn Iterator<Item = Id>| {
        ids.filter(|id| owns(id, State::Waiting)).count() as u64
    };
    let line_in_memory = owned(&mut memory_only.iter().copied());
    // A broker that is down or unsettled has not queued all of its messages.
    let line = if broker.is_settled() && !queue.is_empty() {
        queue.len().into()
    } else {
        line_in_memory + owned(&mut undone().take(MAX_READ).filter(|id| is_on_disk(*id)))
    };
    Contents {
        messages: ids.into_iter().filter_map(describe).collect(),
        memory_only: memory_only.len() as u64,
        acks_before_sync: setup.features.sync != Sync::Always || setup.has(Bug::AckBeforeSync),
        line,
        line_in_memory,
        dead_letters: dead.len() as u64,
    }
}

/// Finds what keeps `broker` from delivering a message.
fn wait(broker: &Broker, (id, record): (Id, &Record), now_us: u64, names: Names) -> Option<Wait> {
    let (queue, features) = (broker.queue(), &broker.setup().features);
    let Some(until_us) = queue.hidden_until_us(id) else {
        let first = queue.first_of_group(record).filter(|first| *first != id)?;
        return Some(Wait::Behind(id_name(first, names)));
    };
    let timer = |length_us| {
        let left_us = until_us.saturating_sub(now_us);
        (until_us < u64::MAX).then_some(Timeout { left_us, length_us })
    };
    Some(match queue.in_flight(id) {
        Some(delivery) => Wait::Ack {
            consumer: delivery.consumer.map(|node| names.name(node)),
            timer: timer(features.visibility_us),
        },
        None => timer(features.rest_us).map_or(Wait::Expired, Wait::Delay),
    })
}
