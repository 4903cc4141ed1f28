//! The checks of what `Start` returns, in a part of a course's lab.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_kernel::time::SECOND_US;
use lockstep_raft::store::Text;

use super::leaders::Leaders;
use super::liveness::Goal;
use super::stability::Reign;
use super::{Finding, Part};
use crate::node::Server;
use crate::{State, Statement};

/// The time for which a leader may refuse commands, as one does until its no-op has committed.
const REFUSING_US: u64 = 5 * SECOND_US;

#[derive(Clone, Debug, Default)]
pub(super) struct Starts {
    /// The server that has accepted each command, and the index that it has given.
    given: SharedMap<Text, (NodeId, i64)>,
    /// The latest command that has been accepted in each term.
    latest: SharedMap<u64, Goal>,
    /// The leader that has refused a command, and since when it has accepted none.
    refusing: Option<(Reign, u64)>,
}

impl Starts {
    /// Returns the latest command that a leader has accepted.
    pub(super) fn goal(&self, reign: Reign) -> Option<Goal> {
        self.latest.get(&reign.term).cloned()
    }

    /// Checks an event. `calm` is the reign, if no fault excuses a refusal.
    pub(super) fn observe(
        &mut self,
        (node, server): (NodeId, &Server),
        leaders: &Leaders,
        calm: Option<Reign>,
        now_us: u64,
    ) -> Option<Finding> {
        let calm = calm.filter(|reign| reign.leader == node);
        for (_, statement) in &server.activity.statements {
            let Statement::Started { ref command, index, term, is_leader } = *statement else {
                continue;
            };
            let leads = server.shown.role == Some(State::Leader);
            let not_begun = Finding::NotBegun { part: Part::B, node };
            if leads && is_leader && index < 0 && self.given.is_empty() {
                return Some(not_begun);
            }
            if !is_leader {
                let Some(reign) = calm else { continue };
                self.refusing.take_if(|(known, _)| *known != reign);
                if now_us >= self.refusing.get_or_insert((reign, now_us)).1 + REFUSING_US {
                    let refuses = Finding::Refuses { node, term: reign.term };
                    return Some(if self.given.is_empty() { not_begun } else { refuses });
                }
                continue;
            }
            // Only the leader of a term takes commands in it (Raft §5.3). While a call is open,
            // `GetState` may not have told of that leader yet.
            let own_term = u64::try_from(term).ok();
            let is_own = own_term.and_then(|term| leaders.of_term(term)) == Some(node);
            if !is_own && server.stated.calls.is_empty() {
                let shown = (server.shown.role?, server.shown.term?);
                return Some(Finding::StartDisagrees { node, term, shown });
            }
            self.refusing = None;
            self.given.insert(command.clone(), (node, index));
            // A wrong index below 1 fails once the command is applied, or because it never is.
            let goal = usize::try_from(index).ok().filter(|it| *it > 0).unwrap_or(usize::MAX);
            self.latest.insert(own_term?, (goal, Some(command.clone())));
        }
        // A leader never moves its entries (figure 3), so a command has only its first index.
        server.activity.applied.iter().find_map(|(applied, command)| {
            let &(leader, given) = self.given.get(command).filter(|it| it.1 != *applied)?;
            let (command, applied) = (command.clone(), *applied);
            Some(Finding::WrongIndex { leader, command, given, node, applied })
        })
    }
}
