//! The history of memory operations as the processors observed them, for the history checker.
//!
//! Memory promises coherence, not linearizability: each address has one order of all its reads and
//! writes that agrees with each processor's program order ([`check::coherence`]). Operations that
//! only move copies, such as a read for ownership or an eviction, are not in the history.
//!
//! [`check::coherence`]: lockstep_framework::check::coherence

use std::collections::BTreeSet;

use lockstep_framework::check::Assumption;
use lockstep_framework::check::coherence::{self, Memory, MemoryAction, MemoryAnswer};
use lockstep_framework::check::linearizability::{Operation, Verdict, Violation};
use lockstep_framework::lab::linearizability::{
    BUDGET, Charge, Histories, Judging, Seen, first_in_vain_us,
};
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::{Lab, Names, NodeName, Session};
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::order::arrange;
use lockstep_kernel::world::World;
use lockstep_raft::store::Text;

use crate::checks::CacheCheck;
use crate::ext::*;
use crate::protocol::home::Home;
use crate::protocol::operation::{HistoryEntry, Operation as Asked, Outcome};

/// Returns the reads and writes of all processors, sorted by start time. Each processor's
/// operations stay in program order.
fn history(names: Names, world: &World<ClusterNode<AnyStateMachine>>) -> Vec<Operation<Memory>> {
    let of_node = |(node, name): (_, NodeName)| {
        let cache = world.node(node).process.cache_node()?.cache()?;
        let client = Text::from(name.to_string());
        let observed = |operated: &HistoryEntry| observed(&client, operated);
        Some(cache.processor().record().iter().filter_map(observed).collect::<Vec<_>>())
    };
    let mut all: Vec<_> = names.nodes().filter_map(of_node).flatten().collect();
    // The sort is stable, so a processor's operations with equal start times keep their order.
    arrange(&mut all, |operation| (operation.called, 0));
    all
}

/// Converts a processor's operation to a history entry, if it reads or writes a word.
fn observed(client: &Text, operated: &HistoryEntry) -> Option<Operation<Memory>> {
    let at = Text::from(operated.operation.address()?.to_string());
    let action = match operated.operation {
        Asked::Read(_) => MemoryAction::Read(at),
        Asked::Write(_, value) => MemoryAction::Write(at, value),
        Asked::CompareAndSwap(_, old, new) => MemoryAction::CompareAndSwap(at, old, new),
        Asked::Own(_) | Asked::Evict(_) | Asked::Flush(_) | Asked::Invalidate(_) => return None,
    };
    let answer = match operated.outcome {
        Outcome::Pending | Outcome::Unknown => None,
        Outcome::Read(value) => Some(MemoryAnswer::Value(value)),
        Outcome::Done => Some(MemoryAnswer::Done),
        Outcome::Swapped => Some(MemoryAnswer::Swapped(true)),
        Outcome::Differed(_) => Some(MemoryAnswer::Swapped(false)),
    };
    let returned = operated.completed_us.filter(|_| answer.is_some());
    Some(Operation {
        client: client.clone(),
        action,
        called: operated.invoked_us,
        returned,
        answer,
    })
}

/// Tells whether `address` is in one of the named `lines`.
fn is_of(lines: &BTreeSet<String>, address: &Text) -> bool {
    let address = address.to_string();
    address.split('.').next().is_some_and(|line| lines.contains(line))
}

/// Finds a violation that the loss of the lines in `lost` does not explain, and returns it with the
/// history that shows it. The loss of one line does not excuse a violation on another.
fn unexplained(
    history: Vec<Operation<Memory>>,
    violation: &Violation,
    lost: &BTreeSet<String>,
    budget: u64,
) -> Option<(Vec<Operation<Memory>>, Violation)> {
    let is_explained = violation.key.as_ref().is_some_and(|address| is_of(lost, address));
    if !is_explained {
        return Some((history, violation.clone()));
    }
    let mut rest = history;
    rest.retain(|operation| !is_of(lost, operation.action.address()));
    match as_verdict(&coherence::judge(&rest, budget), &rest) {
        Verdict::NotLinearizable(violation) => Some((rest, violation)),
        Verdict::Linearizable | Verdict::Undecided => None,
    }
}

/// Converts a coherence verdict to a linearizability verdict, for callers that handle only the
/// latter.
fn as_verdict(verdict: &coherence::Verdict, history: &[Operation<Memory>]) -> Verdict {
    let violation = match verdict {
        coherence::Verdict::Coherent => return Verdict::Linearizable,
        coherence::Verdict::Undecided => return Verdict::Undecided,
        coherence::Verdict::NotCoherent(violation) => violation,
    };
    let unorderable: Vec<usize> = violation.cycle.iter().map(|link| link.operation).collect();
    let mut operations: Vec<usize> =
        unorderable.iter().chain(&violation.sources).copied().collect();
    arrange(&mut operations, |place| (*place as u64, 0));
    operations.dedup();
    let begun = operations.iter().map(|place| history[*place].called);
    let ended = operations.iter().map(|place| {
        let operation = &history[*place];
        operation.returned.unwrap_or(operation.called)
    });
    Verdict::NotLinearizable(Violation {
        key: Some(violation.address.clone()),
        from: begun.min().unwrap_or(0),
        to: ended.max().unwrap_or(0),
        operations,
        unorderable,
        is_least: violation.is_least,
    })
}

/// The checker of a memory history. It checks coherence, not linearizability.
#[derive(Clone, Debug)]
struct MemoryChecker {
    checker: coherence::Judge,
    history: Vec<Operation<Memory>>,
}

impl Judging for MemoryChecker {
    fn copied(&self) -> Box<dyn Judging> {
        Box::new(self.clone())
    }

    fn work(&mut self, steps: u64) -> bool {
        self.checker.work(steps)
    }

    fn verdict(&self) -> Option<Verdict> {
        self.checker.verdict().map(|verdict| as_verdict(verdict, &self.history))
    }
}

/// The lab's methods for a `Session`.
#[easy_ext::ext(SessionExt)]
pub impl Session {
    /// Returns the memory operations as the processors observed them, or `None` if the lab has no
    /// cache.
    fn memory_history(&self) -> Option<Vec<Operation<Memory>>> {
        self.config().cache()?;
        Some(history(self.names(), self.seen().world))
    }
}

/// The histories of the cache lab.
#[derive(Debug)]
pub struct MemoryHistories;

/// The history checker of this lab.
pub static HISTORIES: MemoryHistories = MemoryHistories;

impl Histories for MemoryHistories {
    fn lab(&self) -> Lab {
        Lab::Cache
    }

    fn judge(&self, seen: Seen<'_>, budget: u64) -> Box<dyn Judging> {
        let history = history(seen.config.names(), seen.world);
        let checker = coherence::Judge::new(&history, budget);
        Box::new(MemoryChecker { checker, history })
    }

    /// Returns the violated assumption, if any, under which a read may miss the latest write. The
    /// data-value check tracks it.
    fn excuse(&self, seen: Seen<'_>) -> Option<Assumption> {
        seen.monitor.verdict(CacheCheck::DataValue.into()).assumption()
    }

    fn fruitless_since_us(&self, seen: Seen<'_>) -> Option<u64> {
        let caches = seen.world.nodes().iter().filter_map(|it| it.process.cache_node()?.cache());
        let operations = caches.flat_map(|cache| cache.processor().record().iter());
        let accesses = operations.filter(|it| it.operation.address().is_some());
        let is_done =
            |it: &HistoryEntry| !matches!(it.outcome, Outcome::Pending | Outcome::Unknown);
        first_in_vain_us(accesses.map(|it| (it.invoked_us, is_done(it))))
    }

    /// Attributes a violation to nodes. Excuses lines whose writes a home has reported as possibly
    /// lost.
    fn charge(&self, seen: Seen<'_>, violation: &Violation) -> Charge {
        let names = seen.config.names();
        let history = history(names, seen.world);
        let homes = seen.world.nodes().iter().filter_map(|node| node.process.home_node()?.home());
        let lost = homes.flat_map(Home::losses).map(|loss| loss.line.to_string()).collect();
        let found = unexplained(history.clone(), violation, &lost, BUDGET);
        let explained = found.is_none().then_some(Assumption::LinesLost);
        let (history, violation) = found.unwrap_or_else(|| (history, violation.clone()));
        let of = |place: &usize| names.id(history.get(*place)?.client.parse::<NodeName>().ok()?);
        let nodes = violation.unorderable.iter().filter_map(of).collect();
        Charge { conviction: violation, nodes, explained }
    }
}

#[cfg(test)]
mod tests;
