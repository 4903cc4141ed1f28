//! Keeps the [`Backlog`] up to date between the inspections of a fault-free period.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedSet;

use super::QueueMonitor;
use crate::checks::backlog::{Backlog, Free, Tracked};
use crate::protocol::member::Broker;
use crate::protocol::record::{Id, State, Turn};
use crate::protocol::ring::Table;
use crate::protocol::store::Entry;

/// The state of the nodes at an inspection.
#[derive(Clone, Copy)]
pub(super) struct Nodes<'a> {
    /// The newest ring.
    pub table: &'a Table,
    /// The brokers that are up.
    pub brokers: &'a [(NodeId, &'a Broker)],
    /// The messages that consumers have.
    pub held: &'a SharedSet<Id>,
}

/// The backlog between two inspections.
#[derive(Clone, Debug, Default)]
pub(super) struct Review {
    /// The backlog at the last inspection. An intervention or a ring change discards it.
    pub(super) tracked: Option<Tracked>,
    pub(super) count: u64,
}

impl QueueMonitor {
    /// Returns how often the checks have examined a waiting message, in a fault-free period or
    /// after a crash: a machine-independent measure of their work.
    #[must_use]
    pub const fn reviews(&self) -> u64 {
        self.review.count
    }

    /// Marks a message for review because it has begun or ceased to wait, or was delivered.
    pub(super) fn mark_stale(&mut self, id: Id) {
        if let Some(tracked) = &mut self.review.tracked {
            tracked.stale.push(id);
        }
    }

    /// Returns the current backlog. Updates that of the previous inspection if there is one and
    /// brokers have since written fewer entries than there are waiting messages. Otherwise
    /// recomputes it.
    pub(super) fn review_backlog(&mut self, nodes: Nodes<'_>) -> Backlog {
        let waiting = self.stored.undone.len();
        let is_cheaper = |tracked: &Tracked| {
            let unread = |(node, broker): &(NodeId, &Broker)| {
                broker.written().saturating_sub(tracked.written[node.index()])
            };
            nodes.brokers.iter().map(unread).sum::<usize>() < waiting
        };
        let (mut backlog, mut stale) = match self.review.tracked.take().filter(is_cheaper) {
            Some(Tracked { backlog, mut stale, written }) => {
                for (node, broker) in nodes.brokers {
                    stale.extend(broker.entries(written[node.index()]).filter_map(changed_message));
                }
                (backlog, stale)
            }
            None => (Backlog::default(), self.undone().map(|(id, _)| id).collect()),
        };
        // No entry reports that a consumer has released a message, or that a group has a new first
        // message. These few are reviewed now, and again at the next inspection.
        let firsts = self.stored.groups.values().filter_map(|group| Some(group.first()?.1));
        let volatile: Vec<Id> = firsts.chain(nodes.held.iter().copied()).collect();
        stale.extend(&volatile);
        stale.sort_unstable();
        stale.dedup();
        self.review.count += stale.len() as u64;
        stale.into_iter().for_each(|id| self.review(id, nodes, &mut backlog));
        // Only in tests: this recomputes the whole backlog, which the tracking is there to avoid.
        #[cfg(feature = "test-support")]
        assert_eq!(backlog, self.whole_backlog(nodes), "a change was not reviewed");

        let mut tracked =
            Tracked { backlog: backlog.clone(), stale: volatile, ..Tracked::default() };
        for (node, broker) in nodes.brokers {
            tracked.written[node.index()] = broker.written();
        }
        self.review.tracked = Some(tracked);
        backlog
    }

    /// Returns the time since which the oldest misplaced message has waited. This runs for each
    /// frame, so it examines only the first waiting messages.
    pub(super) fn oldest_misplaced_us(&self, brokers: &[(NodeId, &Broker)]) -> Option<u64> {
        const MAX_EXAMINED: usize = 64;
        let nodes =
            Nodes { table: self.rings.tables.last()?, brokers, held: &SharedSet::default() };
        let mut backlog = Backlog::default();
        self.undone().take(MAX_EXAMINED).for_each(|(id, _)| self.review(id, nodes, &mut backlog));
        backlog.misplaced().filter_map(|id| Some(self.messages.get(&id)?.since_us)).min()
    }

    /// Computes the backlog from every waiting message.
    #[cfg(feature = "test-support")]
    fn whole_backlog(&self, nodes: Nodes<'_>) -> Backlog {
        let mut backlog = Backlog::default();
        self.undone().for_each(|(id, _)| self.review(id, nodes, &mut backlog));
        backlog
    }

    /// Records in `backlog` whether a message is free, and whether it is misplaced.
    fn review(&self, id: Id, Nodes { table, brokers, held }: Nodes<'_>, backlog: &mut Backlog) {
        let records =
            || brokers.iter().filter_map(|(node, broker)| Some((*node, broker.store().get(id)?)));
        // A message that no broker has is lost or was never stored. Other checks cover that.
        let is_stored = || records().map(|(_, record)| record.state).max() == Some(State::Waiting);
        let Some(message) = self.messages.get(&id).filter(|one| one.is_waiting() && is_stored())
        else {
            return backlog.set(id, None, false);
        };
        let group =
            message.content.draft.group.as_ref().filter(|_| self.conditions.features.ordered);
        let first = group.and_then(|group| self.stored.groups.get(group)?.first());
        let places = table.places(message.content.key, message.shift);
        let owner = brokers.iter().find(|(node, _)| *node == places.owner);
        let is_first = |(_, first): &(Turn, Id)| {
            *first == id && !owner.is_some_and(|(_, owner)| is_behind_earlier_turn(owner, id))
        };
        let is_free = !held.contains(&id) && first.is_none_or(is_first);
        // If two brokers have accepted the put, the owner may go by the later of its turns.
        let at_owner = owner.and_then(|(_, owner)| owner.store().get(id));
        let own = at_owner.filter(|it| it.by != message.by);
        let turn = own.map_or(message.turn, |record| record.turn.max(message.turn));
        let (deliveries, is_at_owner) = (message.deliveries, at_owner.is_some());
        let free = Free { owner: places.owner, turn, deliveries, is_at_owner };
        let has: NodeSet = records().map(|(node, _)| node).collect();
        backlog.set(id, is_free.then_some(free), has != places.all);
    }
}

/// Tells whether a message waits at its owner behind one with an earlier turn. A put that two
/// brokers have accepted has two turns, and the monitor may know only the later one.
fn is_behind_earlier_turn(owner: &Broker, id: Id) -> bool {
    owner.store().get(id).is_some_and(|record| {
        let first = owner.queue().first_of_group(record).and_then(|first| owner.store().get(first));
        first.is_some_and(|first| first.turn < record.turn)
    })
}

/// Returns the message whose presence or state an entry changes, if it does.
const fn changed_message(entry: &Entry) -> Option<Id> {
    match entry {
        Entry::Stored(id, _) | Entry::StateChanged(id, _) | Entry::Forgotten(id) => Some(*id),
        _ => None,
    }
}
