//! The headline for a transition: "n1: I → E, because nobody else has x".
//!
//! A reason that mentions other caches is checked against their copies, so it is true under a
//! planted bug too.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::protocol::address::Line;
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::cache::protocol::state::CacheState::{self, E, I, M, S};
use lockstep_core::labs::cache::situation::Status;
use lockstep_core::labs::cache::view::CacheNodeView;
use lockstep_core::sim::process::NodeId;

use crate::labs::cache::account::{Account, Change, Why};
use crate::labs::cache::state_of;
use crate::labs::cache::transitions::stable;
use crate::shared::words::{Language, plural, say, sentences};

/// The most sentences about other changes in a remark.
const MAX_OTHERS: usize = 2;

fn cache(view: &CacheView, node: NodeId) -> Option<&CacheNodeView> {
    view.caches.iter().find(|cache| cache.node == node)
}

impl Language {
    /// Returns the headline, without a full stop, and the remark. Returns `None` if the cache has
    /// crashed since.
    pub(crate) fn account(self, view: &CacheView, account: &Account) -> Option<(String, String)> {
        let own = cache(view, account.main.node).filter(|cache| cache.up)?;
        let (node, stop) = (own.name, |headline: String| say!(self, "{headline}."));
        let mut remarks = Vec::new();
        // Caches that have changed in the same way share a sentence.
        let is_alike = |one: &Change, other: &Change| Change { node: other.node, ..*one } == *other;
        for alike in account.others.chunk_by(is_alike).take(MAX_OTHERS) {
            let names = alike.iter().filter_map(|change| Some(cache(view, change.node)?.name));
            let names: Vec<NodeName> = names.collect();
            remarks.push(stop(self.change(view, &self.list(&names), alike[0])));
        }
        if let Some(line) = account.evicted.map(Line) {
            remarks.push(say!(self, "To make room, {node} evicts {line}."));
        }
        if !matches!(view.situation.going, Status::Quiet | Status::Travelling { .. }) {
            remarks.push(stop(self.cache_headline(view)));
        } else if remarks.is_empty() || view.situation.outdated.is_some() {
            remarks.push(self.memory_behind(view));
        }
        Some((self.change(view, &node.to_string(), account.main), sentences(remarks)))
    }

    /// Says that the caches `names` have made a change, and why.
    fn change(self, view: &CacheView, names: &str, change: Change) -> String {
        let reason = self.reason_for(view, change);
        if let Some((from, to)) = change.states {
            let (from, to) = (from.name(), to.name());
            // Translators: {reason} is a clause such as "because nobody else has x".
            return say!(self, "{names}: {from} → {to}, {reason}");
        }
        let state = cache(view, change.node).map_or(I, |cache| state_of(cache, change.line));
        let state = stable(state).name();
        // Translators: {reason} is a clause such as "because reading x is a hit".
        say!(self, "{names} stays in {state}, {reason}")
    }

    fn reason_for(self, view: &CacheView, change: Change) -> String {
        let line = Line(change.line);
        match (change.why, change.states) {
            (Why::Access(operation), Some(states)) => {
                self.reason_for_access(view, change.node, operation, states)
            }
            (Why::Access(Operation::Read(_)), None) => {
                say!(self, "because reading {line} is a hit")
            }
            (Why::Access(Operation::Write(..) | Operation::CompareAndSwap(..)), None) => {
                say!(self, "because writing {line} is a hit")
            }
            // Translators: {operation} is an untranslated command, such as "flush x".
            (Why::Access(operation), None) => say!(self, "because “{operation}” has nothing to do"),
            (Why::Request(requester), states) => {
                let requester = match requester.and_then(|node| cache(view, node)) {
                    Some(cache) => cache.name.to_string(),
                    None => say!(self, "another cache"),
                };
                match states {
                    Some((_, S)) => say!(self, "because {requester} reads {line}"),
                    _ => say!(self, "because {requester} needs the only copy of {line}"),
                }
            }
            (Why::Lease, _) => say!(self, "because it has lost its lease on {line}"),
            (Why::WriteBack, _) => say!(self, "because the write-back of {line} is due"),
            (Why::Full, _) => say!(self, "because it has no room for {line}"),
            (Why::Overtaken, _) => {
                say!(self, "because {line} was invalidated before its data arrived")
            }
        }
    }

    /// Explains the transition that a cache has made for its own processor.
    fn reason_for_access(
        self,
        view: &CacheView,
        node: NodeId,
        operation: Operation,
        states: (CacheState, CacheState),
    ) -> String {
        let line = operation.line();
        let has_copy = |it: &&CacheNodeView| it.node != node && state_of(it, line.0).may_read();
        let holders: Vec<NodeName> =
            view.caches.iter().filter(has_copy).map(|it| it.name).collect();
        let (count, others) = (holders.len(), self.list(&holders));
        match (states, operation) {
            ((M, I), _) => say!(self, "because it evicts {line} and writes it back"),
            ((_, I), _) => say!(self, "because it evicts {line}"),
            ((_, S), _) if !view.variant.exclusive => {
                say!(self, "because it reads {line}, and MSI has no state E")
            }
            ((_, S), _) if count == 0 => {
                say!(self, "because it cannot be sure that nobody else has {line}")
            }
            ((_, S), _) => plural!(
                self,
                count,
                "because {others} also has {line}",
                "because {others} also have {line}"
            ),
            _ if count > 0 => plural!(
                self,
                count,
                "although {others} still has {line}",
                "although {others} still have {line}"
            ),
            ((_, E), _) => say!(self, "because nobody else has {line}"),
            ((E, _), _) => say!(self, "without a message, because nobody else has {line}"),
            (_, Operation::Write(..)) => say!(self, "because it writes {line}"),
            _ => say!(self, "because it takes the only copy of {line}"),
        }
    }
}
