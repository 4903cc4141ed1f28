//! What is going on among the caches, in one line.
//!
//! As with the other labs: whoever opens the page in the middle of a run should be told first what
//! matters most. This module decides what that is, from what there is to see alone; the page's
//! catalogue puts it into words.
//!
//! It tells what has happened and not what should: who has a copy is said by the caches, and where
//! a request is, by the messages on their way. So it stays true where a rule of the protocol is
//! broken.

use serde::Serialize;

use super::messages::Travelling;
use super::view::{CacheView, CopyView, LeaseView, LineView};
use crate::lab::NodeName;
use crate::labs::cache::protocol::state::CacheState;
use crate::sim::time::MILLISECOND_US;

/// For how long it is told that something may have been lost, in microseconds.
const FRESH_US: u64 = 500 * MILLISECOND_US;

/// What is going on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct CacheSituation {
    /// What matters most.
    pub going: Going,
    /// How many lines memory is out of date for.
    pub modified: u64,
    /// Whether some cache has what was written last, for each of these.
    pub kept: bool,
    /// Who may read a copy that is out of date, and of which line: the first of them.
    pub outdated: Option<(NodeName, String)>,
}

/// What matters most.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case", tag = "kind")]
pub enum Going {
    /// A node that may have written a line is gone, and what it wrote with it.
    Lost {
        /// The line.
        line: String,
        /// Whose.
        node: NodeName,
        /// Whether that node runs and has its copy still.
        kept: bool,
    },
    /// A node is down, or its lease is over, and a home has not given it up.
    WaitingOut {
        /// Whom.
        node: NodeName,
        /// Which home.
        home: NodeName,
        /// What it has, by the home's directory: one of the lines.
        line: String,
    },
    /// A node waits for acknowledgements before it may write.
    Invalidating {
        /// Who wants to write.
        writer: NodeName,
        /// The line.
        line: String,
        /// How many acknowledgements it waits for.
        left: u8,
        /// Who else may still read a copy.
        readers: Vec<NodeName>,
    },
    /// A cache has sent its copy to who wants it.
    Handing {
        /// From whom.
        from: NodeName,
        /// To whom.
        to: NodeName,
        /// The line.
        line: String,
        /// Whether it is to be written.
        to_write: bool,
        /// In which state the first has the line now; nothing: it has no copy any more.
        keeps: Option<&'static str>,
    },
    /// A node waits for data.
    Fetching {
        /// Who.
        node: NodeName,
        /// The line.
        line: String,
        /// Whether it is to be written.
        to_write: bool,
        /// What was sent last for it and is on its way: what it says, from whom and to whom.
        message: Option<(&'static str, NodeName, NodeName)>,
    },
    /// A node gives a copy up.
    GivingUp {
        /// Who.
        node: NodeName,
        /// The line.
        line: String,
    },
    /// A processor waits for what it has asked for, though its cache has not asked for the line:
    /// it may have no session.
    Pending {
        /// Who.
        node: NodeName,
        /// What its processor was asked, as scripts write it.
        operation: String,
    },
    /// A message about a line is on its way, though nobody waits for it.
    Travelling {
        /// What it says.
        says: &'static str,
        /// The line.
        line: String,
        /// From whom.
        from: NodeName,
        /// To whom.
        to: NodeName,
    },
    /// Nothing is under way.
    #[default]
    Quiet,
}

/// Decides what is going on.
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

/// The copies of all caches that run.
fn copies(view: &CacheView) -> impl Iterator<Item = (NodeName, &CopyView)> {
    let running = view.caches.iter().filter(|cache| cache.up);
    running.flat_map(|cache| cache.copies.iter().map(move |copy| (cache.name, copy)))
}

/// What a processor waits for.
fn pending(view: &CacheView) -> Option<Going> {
    view.caches.iter().filter(|cache| cache.up).find_map(|cache| {
        let operation = cache.operation.as_ref()?.operation.clone();
        Some(Going::Pending { node: cache.name, operation })
    })
}

/// What is on its way about a line.
fn travelling(messages: &[Travelling<'_>]) -> Option<Going> {
    let Travelling { from, to, about, .. } = *messages.first()?;
    Some(Going::Travelling { says: about.says, line: about.name.clone(), from, to })
}

fn going(view: &CacheView, messages: &[Travelling<'_>]) -> Option<Going> {
    use CacheState::{EI_A, II_A, IM_A, IM_AD, MI_A, SI_A, SM_A, SM_AD};
    let mut losses = view.homes.iter().flat_map(|home| &home.losses);
    let fresh = |time_us: u64| view.time_us < time_us + FRESH_US;
    if let Some(lost) = losses.rfind(|loss| fresh(loss.time_us)) {
        let is_it = |(node, copy): (NodeName, &CopyView)| {
            node == lost.node && copy.name == lost.line && copy.status.may_read()
        };
        let kept = copies(view).any(is_it);
        return Some(Going::Lost { line: lost.line.clone(), node: lost.node, kept });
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
        return Some(Going::Invalidating { writer, line: copy.name.clone(), left, readers });
    }
    if let Some((node, copy)) = find(CacheState::awaits_data) {
        let to_write = matches!(copy.status, IM_AD | SM_AD);
        return Some(awaited(view, messages, (node, copy), to_write));
    }
    let (node, copy) = find(|state| matches!(state, MI_A | EI_A | SI_A | II_A))?;
    Some(Going::GivingUp { node, line: copy.name.clone() })
}

/// What has become of a node's request for a line.
fn awaited(
    view: &CacheView,
    messages: &[Travelling<'_>],
    (node, copy): (NodeName, &CopyView),
    to_write: bool,
) -> Going {
    let line = copy.name.clone();
    let is_own = |message: &&Travelling<'_>| {
        message.about.requester == node && message.about.line == copy.line
    };
    let own = messages.iter().filter(is_own);
    let is_answer = |message: &&Travelling<'_>| message.about.words.is_some() && message.to == node;
    // An answer says most, else what was sent last.
    let last = own.max_by_key(|one| (is_answer(one), one.sent_us));
    let from_cache = last
        .filter(is_answer)
        .and_then(|message| view.caches.iter().find(|cache| cache.name == message.from));
    if let Some(cache) = from_cache {
        let kept = cache.copies.iter().find(|held| held.line == copy.line);
        let keeps = kept.filter(|held| !held.words.is_empty()).map(|held| held.state);
        return Going::Handing { from: cache.name, to: node, line, to_write, keeps };
    }
    let message = last.map(|message| (message.about.says, message.from, message.to));
    Going::Fetching { node, line, to_write, message }
}

/// Who has a line, by its directory, or is to send it, and is down or has no lease any more: the
/// home gives it up by its own clock.
fn waited_out(view: &CacheView) -> Option<Going> {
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
        Some(Going::WaitingOut { node, home, line: line.name.clone() })
    };
    view.lines.iter().filter(|_| view.variant.leases).find_map(of_line)
}
