//! The checks that a Raft in Go wastes no calls, in part B. They end at a run's first fault.

use std::collections::BTreeMap;

use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::SECOND_US;
use lockstep_raft::store::Text;

use super::Finding;
use crate::{Activity, Trigger};

/// The most calls that a server may make to each other one in an idle second. The course's tests
/// allow 30, and real sleeps last a little longer than simulated ones.
const IDLE_CALLS: usize = 35;

#[derive(Clone, Debug, Default)]
pub(super) struct Traffic {
    /// The command that each server has applied last, and when.
    applied: BTreeMap<NodeId, (Text, u64)>,
    /// The time of the latest offer of a command, or of the latest entry applied.
    busy_us: Option<u64>,
    /// For each server, the start of its idle second, and its calls in that.
    idle: BTreeMap<NodeId, (u64, usize)>,
}

impl Traffic {
    pub(super) fn observe(
        &mut self,
        node: NodeId,
        activity: &Activity,
        servers: usize,
        now_us: u64,
    ) -> Option<Finding> {
        let command = activity.applied.last().map(|(_, command)| command);
        if let Some(command) = command.filter(|it| ***it != *"null") {
            self.applied.insert(node, (command.clone(), now_us));
        }
        if command.is_some() || matches!(activity.trigger, Trigger::Message(None, _)) {
            (self.busy_us, self.idle) = (Some(now_us), BTreeMap::new());
        }
        if now_us < self.busy_us? + SECOND_US {
            return None;
        }
        let calls = || activity.sent.iter().filter(|(_, it)| it.is_call());
        // A leader sends the entries from a follower's next index on (Raft, figure 2).
        let resent = calls().find_map(|(to, message)| {
            let (command, applied_us) = self.applied.get(to)?.clone();
            let (is_resent, age_us) = (message.json.contains(&*command), now_us - applied_us);
            is_resent.then_some(Finding::SentAgain { node, to: *to, command, age_us })
        });
        let (start_us, count) = self.idle.entry(node).or_insert((now_us, 0));
        if now_us >= *start_us + SECOND_US {
            (*start_us, *count) = (now_us, 0);
        }
        *count += calls().count();
        let allowed = IDLE_CALLS * (servers - 1);
        resent.or((*count > allowed).then_some(Finding::TooManyCalls { node, allowed }))
    }
}
