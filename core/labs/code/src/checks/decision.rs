//! Agreement and validity of one decision (Lamport, *Paxos Made Simple*, §2.1).

use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;
use serde_json::Value as Json;

use super::Finding;
use crate::node::{Call, Outcome, shortened};

#[derive(Clone, Debug, Default)]
pub(super) struct Decision {
    /// The values that have reached a server, as JSON. Each client has one.
    proposed: Vec<Text>,
    /// The first answer, and the server that gave it.
    first: Option<(NodeId, Text)>,
}

impl Decision {
    pub(super) fn propose(&mut self, request: &Json) {
        let value: Text = request["value"].to_string().into();
        if !self.proposed.contains(&value) {
            self.proposed.push(value);
        }
    }

    pub(super) fn observe(&mut self, client: NodeId, call: &Call) -> Option<Finding> {
        let Outcome::Answered(server, Some(value)) = &call.outcome else { return None };
        // Validity: the answer is a value that some client has sent.
        if !self.proposed.contains(value) {
            return Some(Finding::NotProposed { client, value: shortened(value, 40) });
        }
        // Agreement: all answers name the same value.
        let first = self.first.get_or_insert_with(|| (*server, value.clone())).clone();
        (first.1 != *value).then(|| Finding::TwoDecisions([first, (*server, value.clone())]))
    }
}
