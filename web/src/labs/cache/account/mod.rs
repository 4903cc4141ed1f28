//! The account of the latest transition: the change of state, its reason and its effects.
//!
//! It is read from the trace events, so it reports what happened, also under a planted bug. It
//! lasts until the next access begins or another copy changes its state.

use lockstep_core::analysis::timeline_data::about;
use lockstep_core::lab::{Event, EventKind, Lab};
use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::protocol::event::{CacheEvent, CellLandmark};
use lockstep_core::labs::cache::protocol::note::TraceEvent;
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::cache::protocol::state::CacheState;
use lockstep_core::labs::cache::protocol::workload::Pattern;
use lockstep_core::raft;
use lockstep_core::sim::process::NodeId;

use crate::labs::cache::transitions::{Cause, Transition};
use crate::shared::run::{Run, Scene};
use crate::shared::table::Own;

/// The numbers of steps that are read, one after the other, until the account is complete. The
/// last covers more than half a minute of lease renewals.
const REACHES: [u64; 4] = [24, 200, 1_600, 12_800];

/// The reason for a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Why {
    /// An operation of the cache's own processor.
    Access(Operation),
    /// The request of another cache, which is named if the events show it.
    Request(Option<NodeId>),
    /// The end of a lease.
    Lease,
    /// The write-back timer.
    WriteBack,
    /// A capacity that was lowered.
    Full,
    /// An invalidation that overtook the data of a read.
    Overtaken,
}

/// A change of one copy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Change {
    pub(crate) node: NodeId,
    pub(crate) line: u8,
    /// The stable states before and after. `None` for an access that has changed no state.
    pub(crate) states: Option<(CacheState, CacheState)>,
    pub(crate) why: Why,
}

/// The latest change, with those that belong to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Account {
    pub(crate) main: Change,
    /// The changes that its access caused in other caches, then later ones of the same step.
    pub(crate) others: Vec<Change>,
    /// The line that its access evicted to make room.
    pub(crate) evicted: Option<u8>,
}

/// An access in progress.
#[derive(Debug)]
struct Access {
    node: NodeId,
    operation: Operation,
    is_hit: bool,
    /// Whether it has changed the state of its own copy.
    has_changed: bool,
    effects: Vec<Change>,
    evicted: Option<u8>,
}

/// A cache and one of its lines.
type Place = (NodeId, u8);

/// The state of reading consecutive events.
#[derive(Debug, Default)]
struct Reader {
    account: Option<Account>,
    /// The step that has last set or cleared the account.
    latest: Option<u64>,
    /// Whether the account lacks the beginning of its access or eviction.
    is_partial: bool,
    step: u64,
    open: Vec<Access>,
    /// The line and the requester of this step's message, until a cache has handled it.
    delivered: Option<(u8, NodeId)>,
    /// The requesters of stalled messages, oldest first.
    stalled: Vec<(Place, Option<NodeId>)>,
    /// The evictions that no processor has asked for. Those that make room have no reason here,
    /// because their access tells them.
    evictions: Vec<(Place, Option<Why>)>,
}

impl Reader {
    fn of(events: &[Event]) -> Self {
        let mut reader = Self::default();
        for event in events {
            if std::mem::replace(&mut reader.step, event.id.step()) != reader.step {
                reader.delivered = None;
            }
            match &event.what {
                EventKind::Started => {
                    reader.open.retain(|access| access.node != event.node);
                    reader.stalled.retain(|((node, _), _)| *node != event.node);
                    reader.set(None);
                }
                EventKind::Delivered { message, .. } => {
                    reader.delivered = about(message).map(|it| (it.line, it.transaction.requester));
                }
                EventKind::Noted(raft::note::TraceEvent::Own(own))
                    if let Some(note) = own.get() =>
                {
                    reader.note(event.node, *note);
                }
                _ => {}
            }
        }
        reader
    }

    fn note(&mut self, node: NodeId, note: TraceEvent) {
        match note {
            TraceEvent::Began { operation, hit: is_hit } => {
                // A queued access begins in the step that ends the last one, which is still told.
                if self.latest != Some(self.step) {
                    self.set(None);
                }
                let (has_changed, effects, evicted) = (false, Vec::new(), None);
                self.open.push(Access { node, operation, is_hit, has_changed, effects, evicted });
            }
            TraceEvent::Finished { operation, .. } => self.finish(node, operation),
            TraceEvent::Moved { line, from, event, to } => {
                let requester = self.requester((node, line.0), event);
                if let Some(transition) = Transition::of_cell(from, event, to) {
                    self.change((node, line.0), transition, requester);
                }
            }
            TraceEvent::Stalled { line, cell: Some(CellLandmark::Cache(_, event)) }
                if Cause::is_request(event) =>
            {
                let requester = self.delivered.take().map(|(_, requester)| requester);
                self.stalled.push(((node, line.0), requester));
            }
            TraceEvent::Replaced { line } => {
                let access = self.open.iter_mut().find(|access| access.node == node);
                let why = access.is_none().then_some(Why::Full);
                if let Some(access) = access {
                    access.evicted = Some(line.0);
                }
                self.evictions.push(((node, line.0), why));
            }
            TraceEvent::WriteBackDue { line } => {
                self.evictions.push(((node, line.0), Some(Why::WriteBack)));
            }
            _ => {}
        }
    }

    /// Returns the requester of the message that a cache handles: the one that has just arrived,
    /// or else the oldest stalled one.
    fn requester(&mut self, place: Place, event: CacheEvent) -> Option<NodeId> {
        let delivered = self.delivered.take_if(|(line, _)| *line == place.1);
        if event == CacheEvent::LeaseOver {
            self.stalled.retain(|(other, _)| *other != place);
        }
        if delivered.is_some() || !Cause::is_request(event) {
            return delivered.map(|(_, requester)| requester);
        }
        let oldest = self.stalled.iter().position(|(other, _)| *other == place)?;
        self.stalled.remove(oldest).1
    }

    /// Records a transition between two stable states.
    fn change(&mut self, place: Place, transition: Transition, requester: Option<NodeId>) {
        let ((node, line), Transition { from, to, cause }) = (place, transition);
        let change = |why| Change { node, line, states: Some((from, to)), why };
        let actor = if cause == Cause::Other { requester } else { Some(node) };
        let is_it = |it: &&mut Access| Some(it.node) == actor && it.operation.line().0 == line;
        let access = self.open.iter_mut().find(is_it);
        match (cause, access) {
            (Cause::Other, access) => {
                let change = change(Why::Request(requester));
                if let Some(access) = access {
                    access.effects.push(change);
                }
                self.add(change);
            }
            (Cause::Lease, _) => self.add(change(Why::Lease)),
            // A read or a write may wait for an earlier eviction of its line.
            (_, Some(access)) if cause != Cause::Eviction || evicts(access.operation) => {
                access.has_changed = true;
                let main = change(Why::Access(access.operation));
                let (others, evicted) = (access.effects.clone(), access.evicted);
                self.set(Some(Account { main, others, evicted }));
            }
            _ => match self.evictions.iter().rfind(|(other, _)| *other == place) {
                Some((_, Some(why))) if cause == Cause::Eviction => self.add(change(*why)),
                Some(_) if cause == Cause::Eviction => {}
                _ => self.set_partial(),
            },
        }
    }

    /// Ends an access, and tells it if it has changed no state.
    fn finish(&mut self, node: NodeId, operation: Operation) {
        let Some(index) = self.open.iter().position(|access| access.node == node) else {
            return self.set_partial();
        };
        let Access { is_hit, has_changed, evicted, .. } = self.open.remove(index);
        let why = match operation {
            _ if has_changed => return,
            _ if is_hit => Why::Access(operation),
            Operation::Read(_) => Why::Overtaken,
            _ => return,
        };
        let main = Change { node, line: operation.line().0, states: None, why };
        self.set(Some(Account { main, others: Vec::new(), evicted }));
    }

    /// Adds a change to the account of this step, or begins an account with it.
    fn add(&mut self, change: Change) {
        match &mut self.account {
            Some(account) if self.latest == Some(self.step) => account.others.push(change),
            _ => self.set(Some(Account { main: change, others: Vec::new(), evicted: None })),
        }
    }

    fn set(&mut self, account: Option<Account>) {
        self.is_partial &= self.latest == Some(self.step);
        (self.account, self.latest) = (account, Some(self.step));
    }

    fn set_partial(&mut self) {
        self.set(None);
        self.is_partial = true;
    }
}

/// Tells whether an operation gives up the cache's copy.
const fn evicts(operation: Operation) -> bool {
    matches!(operation, Operation::Evict(_) | Operation::Flush(_) | Operation::Invalidate(_))
}

/// An account, with the steps for which it holds.
#[derive(Clone, Debug, PartialEq)]
struct Kept {
    account: Option<Account>,
    /// The branch, and the revision of the run.
    history: (usize, u64),
    since: u64,
    until: u64,
}

/// Returns the account at the cursor.
pub(crate) fn of(scene: &Scene) -> Option<&Account> {
    let kept: &Kept = scene.kept.as_ref()?.get()?;
    kept.account.as_ref().filter(|_| (kept.since..=kept.until).contains(&scene.steps()))
}

/// Brings the account up to the cursor. Reads only as far back as it has not read before.
pub(super) fn update(run: &mut Run) {
    let (history, last) = ((run.scene.branch, run.session.revision()), run.scene.steps());
    let kept = run.scene.kept.as_ref().and_then(Own::get::<Kept>);
    let kept = kept.filter(|kept| kept.history == history && kept.since <= last);
    if kept.is_some_and(|kept| last <= kept.until) {
        return;
    }
    // A workload that plays too fast for its events to be read has no account.
    let config = run.session.config().cache().filter(|_| run.scene.lab == Lab::Cache);
    let is_readable = config.is_some_and(|cache| {
        cache.workload.pattern == Pattern::None || !run.scene.events.is_empty()
    });
    let is_wanted = is_readable && last > 0 && !run.session.is_travelling();
    let read = |reach: u64| {
        let first = last.saturating_sub(reach).max(1);
        let Reader { account, latest, is_partial, .. } =
            Reader::of(&run.session.events(first, last));
        let is_continued =
            |kept: &&Kept| first <= kept.until + 1 && latest.is_none_or(|it| it <= kept.until);
        if let Some(kept) = kept.filter(is_continued) {
            return Some(Kept { until: last, ..kept.clone() });
        }
        let is_complete = latest.is_some() && !is_partial;
        (is_complete || first == 1 || reach == REACHES[REACHES.len() - 1]).then(|| Kept {
            account,
            history,
            since: latest.unwrap_or(first),
            until: last,
        })
    };
    let kept = if is_wanted { REACHES.into_iter().find_map(read) } else { None };
    run.scene.kept = kept.map(Own::new);
}

#[cfg(test)]
mod tests;
