//! The slowdowns that are in force, and the delay that they give each link.

use lockstep_framework::lab::Choice;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::{EngineVersion, Old};

use super::CONDITIONS;

/// A rule of comparisons that has changed: see [`rules`](lockstep_kernel::rules).
#[derive(Clone, Copy, Debug)]
enum OldRule {
    /// A slowdown replaced every other slowdown on its links, so it could make them faster.
    SlowdownsOverwrite,
}

impl Old for OldRule {
    fn last(self) -> u32 {
        match self {
            Self::SlowdownsOverwrite => 3,
        }
    }
}

/// The slowdowns since the last heal.
#[derive(Clone, Debug)]
pub(super) struct Slowdowns {
    rules: EngineVersion,
    /// A server or the two ends of a link, and the delay that it adds in microseconds.
    added_us: Vec<(NodeSet, u64)>,
}

impl Slowdowns {
    pub(super) const fn new(rules: EngineVersion) -> Self {
        Self { rules, added_us: Vec::new() }
    }

    /// Slows a server or a link down, in place of its own earlier slowdown.
    pub(super) fn set(&mut self, slow: NodeSet, by_us: u64) {
        let overwrites = self.rules.has(OldRule::SlowdownsOverwrite);
        self.added_us.retain(|(other, _)| *other != slow && !overwrites);
        self.added_us.push((slow, by_us));
    }

    /// Ends all slowdowns.
    pub(super) fn clear(&mut self) {
        self.added_us.clear();
    }

    /// Returns the choice that delays a link by its own slowdown and by those of its two ends.
    pub(super) fn choice(&self, from: NodeId, to: NodeId) -> Choice {
        let ends = NodeSet::of(from).with(to);
        let on_link = self.added_us.iter().filter(|(slow, _)| slow.minus(ends).is_empty());
        let by_us: u64 = on_link.map(|(_, by_us)| by_us).sum();
        let settings = LinkSettings {
            delay_min_us: CONDITIONS.delay_us.low + by_us,
            delay_max_us: CONDITIONS.delay_us.high + by_us,
            ..LinkSettings::default()
        };
        Choice::Link { from, to, both_ways: true, settings }
    }
}
