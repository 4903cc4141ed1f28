//! The election restriction, applied to the current logs: a server can get votes only from servers
//! whose logs are not more up-to-date than its own (Raft §5.4.1).
//!
//! Sampled futures cannot prove that a server is unelectable. This count can, for the next
//! election.

use lockstep_framework::lab::Session;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::log::is_up_to_date;

/// The votes that a server's log could win.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Support {
    /// The maximum number of votes, including its own.
    pub votes: usize,
    /// The number of voters.
    pub voters: usize,
    /// Whether those votes form a quorum.
    pub is_enough: bool,
}

/// The lab's methods for a `Session`.
#[easy_ext::ext(SessionExt)]
pub impl Session {
    /// Returns the votes that `candidate` could get at the cursor, or `None` if it is not a server.
    fn support(&self, candidate: NodeId) -> Option<Support> {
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
