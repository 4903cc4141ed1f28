//! A one-line summary of the state of the caches.
//!
//! As in the other labs, a student who opens the page in the middle of a run should see the most
//! important fact first. This module picks that fact from the view alone; the page's catalogue puts
//! it into words.
//!
//! The summary reports what did happen, not what should have. It takes copies from the caches and
//! the progress of a request from the messages in flight, so it stays true when a bug is planted.

use lockstep_framework::lab::NodeName;
use lockstep_kernel::time::MILLISECOND_US;
use serde::Serialize;

use super::messages::Travelling;
use super::view::{CacheView, CopyView, LeaseView, LineView};
use crate::protocol::state::CacheState;

/// The time for which a possible loss is reported, in microseconds.
const FRESH_US: u64 = 500 * MILLISECOND_US;

/// A summary of the caches' state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CacheSituation {
    /// The most important fact.
    pub going: Status,
    /// The number of lines that are stale in memory.
    pub modified: u64,
    /// Whether each of those lines has its latest value in some running cache.
    pub kept: bool,
    /// The first cache that may read a stale copy, and the line.
    pub outdated: Option<(NodeName, String)>,
}

/// The most important fact about the caches' state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case", tag = "kind")]
pub enum Status {
    /// A home gave up on a node that may have written a line, so those writes may be lost.
    Lost {
        /// The line.
        line: String,
        /// The node.
        node: NodeName,
        /// Whether that node is up and still has its copy.
        kept: bool,
    },
    /// A node is down or its lease has expired, and a home has not yet given up on it.
    WaitingOut {
        /// The node.
        node: NodeName,
        /// The home.
        home: NodeName,
        /// One of the lines that the node holds, according to the home's directory.
        line: String,
    },
    /// A node waits for acknowledgements before it may write.
    Invalidating {
        /// The node that wants to write.
        writer: NodeName,
        /// The line.
        line: String,
        /// The number of acknowledgements still awaited.
        left: u8,
        /// The other caches that may still read a copy.
        readers: Vec<NodeName>,
    },
    /// A cache has sent its copy to a requester.
    Handing {
        /// The sending cache.
        from: NodeName,
        /// The requester.
        to: NodeName,
        /// The line.
        line: String,
        /// Whether the requester wants to write.
        to_write: bool,
        /// The line's current state in the sending cache, or `None` if that has no copy left.
        keeps: Option<&'static str>,
    },
    /// A node waits for data.
    Fetching {
        /// The requester.
        node: NodeName,
        /// The line.
        line: String,
        /// Whether the requester wants to write.
        to_write: bool,
        /// The request's latest message in flight: its name, sender and receiver.
        message: Option<(&'static str, NodeName, NodeName)>,
    },
    /// A node is evicting a copy.
    GivingUp {
        /// The node.
        node: NodeName,
        /// The line.
        line: String,
    },
    /// A processor waits for an operation, but its cache has not requested the line. The cache may
    /// have no session.
    Pending {
        /// The node.
        node: NodeName,
        /// The operation, in script syntax.
        operation: String,
    },
    /// A message about a line is in flight, but no node waits for it.
    Travelling {
        /// The message's name.
        says: &'static str,
        /// The line.
        line: String,
        /// The sender.
        from: NodeName,
        /// The receiver.
        to: NodeName,
    },
    /// Nothing is in progress.
    #[default]
    Quiet,
}

/// Summarizes `view` and picks its most important fact.
pub(super) fn situation(view: &CacheView, messages: &[Travelling<'_>]) -> CacheSituation {
    let modified = || view.lines.iter().filter(|line| line.stale.contains(&true));
    let copies = || copies(view).filter(|(_, copy)| !copy.words.is_empty());
    let is_latest = |copy: &CopyView, line| copy.line == line && !copy.stale.contains(&true);
    let kept = modified().all(|line| copies().any(|(_, copy)| is_latest(copy, line.line)));
    let outdated = copies().find(|(_, copy)| copy.status.may_read() && copy.stale.contains(&true));
    let going = going(view, messages).or_else(|| pending(view)).or_else(|| travelling(messages));
    CacheSituation {
        going: going.unwrap_or_default(),
        modified: modified().count() as u64,
        kept,
        outdated: outdated.map(|(name, copy)| (name, copy.name.clone())),
    }
}

/// Lists the copies in all caches that are up.
fn copies(view: &CacheView) -> impl Iterator<Item = (NodeName, &CopyView)> {
    let running = view.caches.iter().filter(|cache| cache.up);
    running.flat_map(|cache| cache.copies.iter().map(move |copy| (cache.name, copy)))
}

/// Reports the first processor with a pending operation.
fn pending(view: &CacheView) -> Option<Status> {
    view.caches.iter().filter(|cache| cache.up).find_map(|cache| {
        let operation = cache.operation.as_ref()?.operation.clone();
        Some(Status::Pending { node: cache.name, operation })
    })
}

/// Reports the first coherence message in flight.
fn travelling(messages: &[Travelling<'_>]) -> Option<Status> {
    let Travelling { from, to, about, .. } = *messages.first()?;
    Some(Status::Travelling { says: about.says, line: about.name.clone(), from, to })
}

fn going(view: &CacheView, messages: &[Travelling<'_>]) -> Option<Status> {
    use CacheState::{EI_A, II_A, IM_A, IM_AD, MI_A, SI_A, SM_A, SM_AD};
    let mut losses = view.homes.iter().flat_map(|home| &home.losses);
    let fresh = |time_us: u64| view.time_us < time_us + FRESH_US;
    if let Some(lost) = losses.rfind(|loss| fresh(loss.time_us)) {
        let is_it = |(node, copy): (NodeName, &CopyView)| {
            node == lost.node && copy.name == lost.line && copy.status.may_read()
        };
        let kept = copies(view).any(is_it);
        return Some(Status::Lost { line: lost.line.clone(), node: lost.node, kept });
    }
    if let Some(waiting) = waited_out(view) {
        return Some(waiting);
    }
    let find = |is_so: fn(CacheState) -> bool| copies(view).find(|(_, copy)| is_so(copy.status));
    if let Some((writer, copy)) = find(|state| matches!(state, IM_A | SM_A)) {
        let left = copy.acks.unwrap_or(0);
        let others = copies(view).filter(|(node, _)| *node != writer);
        let others = others.filter(|(_, held)| held.line == copy.line && held.status.may_read());
        let readers = others.map(|(node, _)| node).collect();
        return Some(Status::Invalidating { writer, line: copy.name.clone(), left, readers });
    }
    if let Some((node, copy)) = find(CacheState::awaits_data) {
        let to_write = matches!(copy.status, IM_AD | SM_AD);
        return Some(awaited(view, messages, (node, copy), to_write));
    }
    let (node, copy) = find(|state| matches!(state, MI_A | EI_A | SI_A | II_A))?;
    Some(Status::GivingUp { node, line: copy.name.clone() })
}

/// Reports the progress of a node's request for a line.
fn awaited(
    view: &CacheView,
    messages: &[Travelling<'_>],
    (node, copy): (NodeName, &CopyView),
    to_write: bool,
) -> Status {
    let line = copy.name.clone();
    let is_own = |message: &&Travelling<'_>| {
        message.about.requester == node && message.about.line == copy.line
    };
    let own = messages.iter().filter(is_own);
    let is_answer = |message: &&Travelling<'_>| message.about.words.is_some() && message.to == node;
    // Prefer a reply with data; otherwise take the latest message.
    let last = own.max_by_key(|one| (is_answer(one), one.sent_us));
    let from_cache = last
        .filter(is_answer)
        .and_then(|message| view.caches.iter().find(|cache| cache.name == message.from));
    if let Some(cache) = from_cache {
        let kept = cache.copies.iter().find(|held| held.line == copy.line);
        let keeps = kept.filter(|held| !held.words.is_empty()).map(|held| held.state);
        return Status::Handing { from: cache.name, to: node, line, to_write, keeps };
    }
    let message = last.map(|message| (message.about.says, message.from, message.to));
    Status::Fetching { node, line, to_write, message }
}

/// Reports a node that is down or has no lease left, although the directory lists it as a line's
/// owner or expects data from it. The home will give up on it by the home's own clock.
fn waited_out(view: &CacheView) -> Option<Status> {
    let gone = |owner: NodeName, home: NodeName| {
        let mut caches = view.caches.iter().filter(|cache| cache.name == owner);
        caches.any(|cache| {
            let is_over = |lease: &LeaseView| lease.home == home && lease.left_us == 0;
            !cache.up || cache.leases.iter().any(is_over)
        })
    };
    let of_line = |line: &LineView| {
        let home = line.home?;
        let senders = line.sharers.iter().filter(|_| line.awaits_data);
        let mut needed = line.owner.iter().chain(senders);
        let node = *needed.find(|node| gone(**node, home))?;
        Some(Status::WaitingOut { node, home, line: line.name.clone() })
    };
    view.lines.iter().filter(|_| view.variant.leases).find_map(of_line)
}
