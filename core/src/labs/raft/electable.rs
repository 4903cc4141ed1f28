//! Who can be elected, by the logs as they are: a server gets the votes of those whose logs are not
//! more up to date than its own (Raft §5.4.1).
//!
//! That a server leads in none of some futures proves nothing. This does, for the next election.

use crate::lab::Session;
use crate::raft::log::is_up_to_date;
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;

/// The votes that a server's log allows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Support {
    /// How many, at most, with its own.
    pub votes: usize,
    /// How many servers vote.
    pub voters: usize,
    /// Whether that is a majority.
    pub is_enough: bool,
}

impl Session {
    /// The votes that a server could get at the cursor; `None` of any other node.
    #[must_use]
    pub fn support(&self, candidate: NodeId) -> Option<Support> {
        let server = |node| self.history().run().world.node(node).process.server();
        let last = |node| server(node).map(|it| (it.log().last_term(), it.log().last_index()));
        let (own, configuration) = (last(candidate)?, server(candidate)?.configuration());
        let voters = configuration.all_voters();
        let agrees = |voter: &NodeId| last(*voter).is_some_and(|other| is_up_to_date(own, other));
        let votes = voters.iter().filter(agrees).fold(NodeSet::EMPTY, NodeSet::with);
        Some(Support {
            votes: votes.iter().count(),
            voters: voters.iter().count(),
            is_enough: configuration.reached(votes),
        })
    }
}
