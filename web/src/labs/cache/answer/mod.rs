//! The cache lab's answer to a move, from the copies before it and now.
//!
//! Those copies cannot explain accesses that overlap, a workload or a planted bug. Then there is no
//! answer, and the [account](super::account) of the latest transition is the headline.

mod fault;
#[cfg(test)]
mod tests;

use lockstep_core::lab::machine::Ask;
use lockstep_core::lab::{Choice, NodeName};
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::protocol::address::{Address, Line, Word};
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::cache::protocol::state::CacheState::{self, E, I, M, S};
use lockstep_core::labs::cache::protocol::workload::Pattern;
use lockstep_core::sim::process::NodeId;

use crate::labs::cache::{own, state_of};
use crate::labs::play::{Answer, Moved};
use crate::shared::words::{Language, plural, say, sentences};

pub(super) fn answer(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    if moved.plants_bug() || moved.session.config().cache()?.workload.pattern != Pattern::None {
        return None;
    }
    match moved.choices.last()? {
        Choice::Operate { node, operation: Ask::Cache(it) } => access(language, moved, *node, *it),
        choice => fault::answer(language, moved, choice),
    }
}

fn access(
    language: Language,
    moved: &Moved<'_>,
    id: NodeId,
    operation: Operation,
) -> Option<Answer> {
    let (before, now, line) = (own(moved.before), own(moved.now), operation.line());
    let (was, cache) = before.caches.iter().zip(&now.caches).find(|(it, _)| it.node == id)?;
    let node = cache.name;
    if cache.operation.is_some() {
        let asks = match operation {
            Operation::Read(_) => {
                say!(language, "{node} has no copy of {line}, so it asks for one.")
            }
            Operation::Evict(_) | Operation::Flush(_) => say!(language, "{node} evicts {line}."),
            _ => say!(language, "{node} asks for the only copy of {line}."),
        };
        return fault::stuck(language, moved)
            .or(was.operation.is_none().then_some(Answer::Pending(asks)));
    }
    let is_alone = before.transactions.iter().all(|it| it.line != line.0);
    let done =
        cache.last.as_ref().filter(|it| is_alone && it.invoked_us >= moved.before.time_us)?;
    let states = (state_of(was, line.0), state_of(cache, line.0));
    let access = Access { language, before, now, node, line, states };
    let text = match operation {
        Operation::Read(address) => access.read(address, done.value?),
        Operation::Write(address, value) => access.write(address, value),
        Operation::Evict(_) => access.eviction(),
        _ => None,
    }?;
    // The last messages, such as the data for memory, belong to the move.
    let is_open = now.transactions.iter().any(|it| it.requester == node);
    Some(if is_open { Answer::Pending(text) } else { Answer::Result(text) })
}

/// A finished operation of one cache.
#[derive(Clone, Copy)]
struct Access<'a> {
    language: Language,
    before: &'a CacheView,
    now: &'a CacheView,
    node: NodeName,
    line: Line,
    /// The state of its copy before, and now.
    states: (CacheState, CacheState),
}

impl Access<'_> {
    /// Lists the other caches that have a copy in `view`.
    fn others(&self, view: &CacheView) -> Vec<NodeName> {
        let holders = view.caches.iter().filter(|it| state_of(it, self.line.0).may_read());
        holders.map(|it| it.name).filter(|name| *name != self.node).collect()
    }

    fn read(&self, address: Address, value: Word) -> Option<String> {
        let (Self { language, node, line, .. }, holders) = (*self, self.others(self.now));
        let (count, others) = (holders.len(), language.list(&holders));
        let writer = self.before.caches.iter().find(|it| state_of(it, line.0) == M);
        let reason = match (self.states, count) {
            ((M, M) | (E, E) | (S, S), _) => {
                say!(language, "It has a copy, so this is a hit and needs no message.")
            }
            ((I, E), 0) => say!(language, "Nobody else has {line}, so its copy is Exclusive."),
            ((I, S), 1) if writer.is_some() => {
                say!(language, "{others} sends its Modified copy, and both are now Shared.")
            }
            ((I, S), 1..) => plural!(
                language,
                count,
                "{others} has {line} too, so the copies are Shared.",
                "{others} have {line} too, so the copies are Shared.",
            ),
            _ => return None,
        };
        Some(sentences([say!(language, "{node} reads {address}={value}."), reason]))
    }

    fn write(&self, address: Address, value: Word) -> Option<String> {
        let (Self { language, node, .. }, losers) = (*self, self.others(self.before));
        let (count, others) = (losers.len(), language.list(&losers));
        let reason = match self.states {
            _ if !self.others(self.now).is_empty() => return None,
            (M, M) => say!(language, "Its copy is Modified already, so it needs no message."),
            (E, M) => {
                say!(language, "Its copy was Exclusive, so it is Modified without a message.")
            }
            (_, M) if count == 0 => say!(language, "It has the only copy, which is now Modified."),
            (_, M) => plural!(
                language,
                count,
                "A Modified copy must be the only one, so {others} is invalidated.",
                "A Modified copy must be the only one, so {others} are invalidated.",
            ),
            _ => return None,
        };
        Some(sentences([say!(language, "{node} writes {address}={value}."), reason]))
    }

    fn eviction(&self) -> Option<String> {
        let Self { language, node, line, .. } = *self;
        let reason = match self.states {
            (M, I) => say!(language, "Its copy was Modified, so it writes it back to memory."),
            (E | S, I) => {
                say!(language, "Its copy was unchanged, so there is nothing to write back.")
            }
            _ => return None,
        };
        Some(sentences([say!(language, "{node} evicts {line}."), reason]))
    }
}
