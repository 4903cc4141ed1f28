//! The targets of the step buttons, and the events that can be breakpoints.

use lockstep_core::analysis::landmark::{AnyLandmark, Landmark};
use lockstep_core::check::Check;
use lockstep_core::lab::{Lab, Names};
use lockstep_core::sim::process::NodeId;

/// A kind of event that the step buttons jump to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Target {
    #[default]
    Commit,
    /// The election of a leader.
    Leader,
    /// Any server's role change.
    Role,
    /// The selected server's role change.
    RoleHere,
    /// A message that arrives at the selected node.
    Message,
    Fault,
    Failure,
    /// An event that is specific to one lab.
    Own(AnyLandmark),
}

impl Target {
    /// Lists all targets, in display order.
    pub fn all() -> impl Iterator<Item = Self> {
        let shared = [
            Self::Commit,
            Self::Leader,
            Self::Role,
            Self::RoleHere,
            Self::Message,
            Self::Fault,
            Self::Failure,
        ];
        shared.into_iter().chain(AnyLandmark::all().map(Self::Own))
    }

    /// Tells whether `lab` has events of this kind.
    #[must_use]
    pub fn is_of(self, lab: Lab) -> bool {
        match self {
            Self::Commit | Self::Leader | Self::Role | Self::RoleHere => lab.has_raft(),
            Self::Message | Self::Fault | Self::Failure => true,
            Self::Own(mark) => mark.lab == lab || lab.layers().contains(&mark.lab),
        }
    }

    /// Returns this target if `lab` has it, or else the lab's first target.
    #[must_use]
    pub fn within(self, lab: Lab) -> Self {
        let first = || Self::all().find(|other| other.is_of(lab));
        if self.is_of(lab) { self } else { first().unwrap_or_default() }
    }

    /// Returns the landmark to search for, or `None` if the target needs a node and none is
    /// selected.
    #[must_use]
    pub fn landmark(self, node: Option<NodeId>) -> Option<Landmark> {
        Some(match self {
            Self::Commit => Landmark::Commit,
            Self::Leader => Landmark::Leader,
            Self::Role => Landmark::RoleChange(None),
            Self::RoleHere => Landmark::RoleChange(Some(node?)),
            Self::Message => Landmark::MessageTo(node?),
            Self::Fault => Landmark::Fault,
            Self::Failure => Landmark::Failure(None),
            Self::Own(mark) => Landmark::Own(mark),
        })
    }
}

/// Lists the events that can be breakpoints, in display order.
#[must_use]
pub fn breakpoints(lab: Lab, names: Names) -> Vec<Landmark> {
    let has_roles = lab.has_raft();
    let of_raft = [Landmark::Leader, Landmark::Commit, Landmark::RoleChange(None)];
    let mut all: Vec<_> = of_raft.into_iter().filter(|_| has_roles).collect();
    all.extend([Landmark::Fault, Landmark::Failure(None)]);
    all.extend(AnyLandmark::all().filter(|mark| Target::Own(*mark).is_of(lab)).map(Landmark::Own));
    let servers = names.nodes().filter(|(node, _)| has_roles && node.0 < names.servers);
    all.extend(servers.map(|(node, _)| Landmark::RoleChange(Some(node))));
    all.extend(names.nodes().map(|(node, _)| Landmark::MessageTo(node)));
    all
}

/// Returns the landmark for the failure of one check.
#[must_use]
pub const fn failure_of(check: Check) -> Landmark {
    Landmark::Failure(Some(check))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_aim_at_a_node_takes_one() {
        assert_eq!(Target::Message.landmark(None), None);
        let node = NodeId(2);
        assert_eq!(Target::Message.landmark(Some(node)), Some(Landmark::MessageTo(node)));
        assert_eq!(Target::Commit.landmark(None), Some(Landmark::Commit));
    }
}
