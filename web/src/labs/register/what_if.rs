//! The settings of each lab's lecture, which "What if" offers beside the keys.

use lockstep_core::lab::Lab;

use crate::shared::geometry::stepper::Counted;
use crate::shared::words::{Text, text};

/// A setting, a parameter, or the number of servers.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Variable {
    pub(crate) counted: Counted,
    /// A name that is short enough for the row.
    pub(crate) label: Text,
    pub(crate) values: Values,
    /// The name of a story in which it matters.
    pub(crate) story: &'static str,
}

/// The values that are offered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Values {
    /// One less, and one more.
    Neighbours,
    /// Off, which is 0, and this value.
    Switch(u64),
    /// All that the setting has.
    All,
    These(&'static [u64]),
}

impl Variable {
    /// Returns its name in files, and in the form of settings.
    pub(crate) const fn name(&self) -> &'static str {
        match self.counted {
            Counted::Servers => "servers",
            Counted::Named(name) => name,
        }
    }
}

/// Lists up to three variables. The fourth is always a rule to break.
pub(crate) fn variables(lab: Lab) -> Vec<Variable> {
    use Values::{All, Switch, These};
    let servers = |story| Variable {
        counted: Counted::Servers,
        label: text!("Servers"),
        values: Values::Neighbours,
        story,
    };
    let named = |name, label, values, story| Variable {
        counted: Counted::Named(name),
        label,
        values,
        story,
    };
    match lab {
        Lab::Raft => vec![
            servers("smallest-cluster"),
            named("pre_vote", text!("Pre-vote"), Switch(1), "disruptive-server"),
            named("snapshot_every", text!("Snapshots"), Switch(2), "snapshot-race"),
        ],
        Lab::Locks => vec![
            servers("lock-leader-crash"),
            named("policy", text!("Deadlocks"), All, "lock-prevention"),
            named("fencing", text!("Fencing"), Switch(1), "lock-paused-client"),
        ],
        Lab::Cache => vec![
            named("exclusive", text!("Protocol"), All, "cache-silent-upgrade"),
            named("cache_lease", text!("Leases"), Switch(500), "cache-partitioned-sharer"),
        ],
        Lab::Queue => vec![
            named("copies", text!("Copies"), These(&[1, 2, 3]), "queue-owner-down"),
            named("sync", text!("Write to disk"), All, "queue-acknowledged-gone"),
        ],
        Lab::Detectors => vec![
            named("timeout", text!("Timeout"), These(&[200, 500, 2_000]), "exam-detection-time"),
            named("sent_by", text!("Heartbeats"), All, "detector-heart-beats"),
        ],
        Lab::System => vec![
            servers("system-machine-crash"),
            named("known_orders", text!("Sell once"), Switch(1), "system-tour-5"),
            named("effects_once", text!("Ship once"), Switch(1), "queue-exactly-once"),
        ],
        Lab::Paxos => vec![
            servers("paxos-chosen"),
            named("backoff", text!("Random waits"), Switch(1), "paxos-duel"),
        ],
        Lab::Pbft => vec![
            servers("pbft-three-replicas"),
            named("fast_reads", text!("Fast reads"), Switch(1), "pbft-fast-read"),
        ],
        Lab::Commit => vec![
            servers("commit-no-majority"),
            named("protocol", text!("Protocol"), All, "commit-three-phase"),
            named("cooperative_termination", text!("Ask peers"), Switch(1), "commit-ask-peer"),
        ],
        Lab::Quorums => vec![
            servers("quorums-meet"),
            named("read_replies", text!("Read quorum (R)"), All, "quorums-meet"),
            named("read_repair", text!("Read repair"), All, "quorums-back-in-time"),
        ],
        _ if lab.manifest().is_some() && !lab.has_program() => vec![servers("")],
        _ => Vec::new(),
    }
}
