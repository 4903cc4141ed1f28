//! The evidence for a failed check of the cache.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::cache::checks::{Evidence, Seen};
use lockstep_core::labs::cache::protocol::address::{Line, Word};
use lockstep_core::labs::cache::protocol::state::CacheState;
use lockstep_core::sim::process::NodeId;

use crate::labs::cache::transitions::{stable, stable_name};
use crate::shared::words::{Language, say};

impl Language {
    /// Describes the contradiction that a check has found.
    pub(crate) fn evidence(self, line: Option<Line>, evidence: &Evidence, names: Names) -> String {
        let line = line.map_or_else(String::new, |line| line.to_string());
        let name = |node: NodeId| names.name(node);
        match evidence {
            Evidence::Value { seen, node, address, found, written } => {
                self.value(*seen, name(*node), &format!("{address} = {found}"), *written)
            }
            Evidence::States(copies) => {
                let copies = self.copies(copies, names);
                // Translators: {copies} is a list such as "M in n1 and S in n2".
                say!(self, "{line} is {copies} at once")
            }
            Evidence::Directory { home, state, owner, sharers, copies } => {
                let (home, copies) = (name(*home), self.copies(copies, names));
                let state = state.map(|state| stable_name(state).to_owned());
                let owner = owner.map(|owner| self.line_owner(name(owner)));
                let sharers = sharers.iter().map(|sharer| name(sharer).to_string());
                let mut known = self.enumerated(state.into_iter().chain(owner).chain(sharers));
                if known.is_empty() {
                    known.push('–');
                }
                // Translators: {known} is like "M, owner n1", and {copies} like "S in n2".
                say!(self, "{home} lists {line} as {known}, but it is {copies}")
            }
            Evidence::Waits { node, since_us } => {
                let (node, since) = (name(*node), self.seconds(*since_us));
                say!(self, "{node} has waited since {since} s")
            }
        }
    }

    /// Says that a word differs from its last write.
    fn value(self, seen: Seen, node: NodeName, found: &str, written: Word) -> String {
        match seen {
            // Translators: {found} is an address with its value, such as "x = 1".
            Seen::Read => say!(self, "{node} read {found}, the last write was {written}"),
            Seen::Copy => say!(self, "{node}'s copy says {found}, the last write was {written}"),
            Seen::Memory => {
                say!(self, "memory at {node} says {found}, the last write was {written}")
            }
        }
    }

    /// Lists the caches that hold a line, with their states.
    fn copies(self, copies: &[(NodeId, CacheState)], names: Names) -> String {
        let place = |(node, state): &(NodeId, CacheState)| {
            let (state, node) = (stable(*state).name(), names.name(*node));
            say!(self, "{state} in {node}")
        };
        let places: Vec<String> = copies.iter().map(place).collect();
        self.listed(&places)
    }
}
