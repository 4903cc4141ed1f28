//! The keys of the cache lab. Each chooses its cache, so that Read, Read and Write lead through
//! Exclusive, Shared and Modified, with an invalidation.

use lockstep_core::lab::Choice;
use lockstep_core::labs::cache::protocol::address::{Address, Line};
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::cache::protocol::state::CacheState::{self, E, I, M, S};
use lockstep_core::labs::cache::view::CacheNodeView;

use crate::labs::cache::verbs::fresh_value;
use crate::labs::cache::{own, state_of};
use crate::labs::play::Key;
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, say};

/// Lists the keys, for the line in focus.
pub(super) fn keys(run: &Run, language: Language) -> Vec<Key> {
    let (view, line) = (own(&run.scene.view), Line(run.focus.line));
    let (address, value) = (Address { line, word: 0 }, fresh_value(view, line.0));
    let is_free = |it: &&CacheNodeView| it.up && !it.paused && it.operation.is_none();
    let free = || view.caches.iter().filter(is_free);
    // A key takes the first free cache in the first of these states that has one.
    let key = |name, label: String, states: &[CacheState], operation: Operation| {
        let cache =
            states.iter().find_map(|state| free().find(|it| state_of(it, line.0) == *state));
        let Some(cache) = cache else {
            let reason = if states.contains(&I) { Reason::ProcessorsBusy } else { Reason::NoCopy };
            return Key::making(name, &label, Err(reason));
        };
        let choice = Choice::Operate { node: cache.node, operation: operation.into() };
        Key::making(name, &language.with_label(&cache.name, &label), Ok(vec![choice]))
    };
    let (read, write) = (Operation::Read(address), Operation::Write(address, value));
    vec![
        key("read", say!(language, "Read {line}"), &[I, S, E, M], read),
        key("write", say!(language, "Write {line}={value}"), &[E, S, I, M], write),
        key("hit", say!(language, "Read again"), &[M, E, S], read),
        key("evict", say!(language, "Evict {line}"), &[M, E, S], Operation::Evict(line))
            .minor(true),
    ]
}
