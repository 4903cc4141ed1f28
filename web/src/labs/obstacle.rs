//! The explanation of a wait, for all labs.
//!
//! A request is followed through the causes of events to the messages that have not arrived. The
//! newest one that has a fault on its way names the obstacle. Without one, no cause is named.

use lockstep_core::lab::{Choice, LabView, Names};
use lockstep_core::sim::event::LossReason;
use lockstep_core::sim::process::NodeId;

use crate::labs::play::{Answer, Claim, Moved};
use crate::player::interventions::condition;
use crate::shared::words::{Language, say};

/// A fault that stands in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Down(NodeId),
    Paused(NodeId),
    /// The link from the first node to the second is cut.
    Cut(NodeId, NodeId),
}

impl Fault {
    /// Returns the fault of a node that does not run.
    pub(crate) fn of_node(view: &LabView, node: NodeId) -> Option<Self> {
        match condition(view, node) {
            (false, _) => Some(Self::Down(node)),
            (_, true) => Some(Self::Paused(node)),
            _ => None,
        }
    }

    /// Returns the fault that holds a message up. At a paused node, it may have passed a later cut.
    fn on_the_way(view: &LabView, names: Names, from: NodeId, to: NodeId) -> Option<Self> {
        let is_cut = view.cuts.contains(&(names.name(from), names.name(to)));
        match Self::of_node(view, to) {
            None | Some(Self::Down(_)) if is_cut => Some(Self::Cut(from, to)),
            fault => fault,
        }
    }

    /// Tells whether the fault is that of a node, or of one of its links.
    pub(crate) fn concerns(self, node: NodeId) -> bool {
        match self {
            Self::Down(one) | Self::Paused(one) => one == node,
            Self::Cut(from, to) => from == node || to == node,
        }
    }

    /// States the fault.
    pub(crate) fn stated(self, language: Language, names: Names) -> String {
        let label = |node| language.node_label(names.name(node));
        match self {
            Self::Down(node) => {
                let node = label(node);
                say!(language, "{node} is down.")
            }
            Self::Paused(node) => {
                let node = label(node);
                say!(language, "{node} is paused.")
            }
            Self::Cut(from, to) => {
                let (from, to) = (label(from), label(to));
                say!(language, "{from} cannot reach {to}.")
            }
        }
    }
}

impl Moved<'_> {
    /// Finds the fault that holds up the last request, if `node` has made it.
    pub(crate) fn obstacle(&self, node: NodeId) -> Option<Fault> {
        self.obstacle_among(node, |_| true)
    }

    /// Finds that fault among those that `matters` accepts. A request may go to nodes that it can
    /// do without.
    pub(crate) fn obstacle_among(
        &self,
        node: NodeId,
        matters: impl Fn(Fault) -> bool,
    ) -> Option<Fault> {
        let (names, mut aftermath) = (self.session.names(), self.last.aftermath.borrow_mut());
        let mut open = aftermath.undelivered(self.session, node);
        open.find_map(|(id, loss)| {
            let is_cut = self.now.cuts.contains(&(names.name(id.from), names.name(id.to)));
            let cut = is_cut.then_some(Fault::Cut(id.from, id.to));
            let down = Fault::of_node(self.now, id.to).filter(|it| matches!(it, Fault::Down(_)));
            // A fault that has come after a message's loss is a bystander.
            let fault = match loss {
                None | Some(LossReason::Disconnected) if is_cut && down.is_some() => {
                    if self.has_crashed_before_cut(id.to) { down } else { cut }
                }
                None => Fault::on_the_way(self.now, names, id.from, id.to),
                Some(LossReason::Cut) => cut,
                Some(LossReason::Down) => down,
                Some(LossReason::Disconnected) => cut.or(down),
                Some(LossReason::Chance | LossReason::Choice) => None,
            };
            fault.filter(|it| matters(*it))
        })
    }

    /// Tells whether the last crash of a node has come before the last cut.
    pub(crate) fn has_crashed_before_cut(&self, node: NodeId) -> bool {
        let made = self.session.choices().iter().filter(|it| it.0 < self.session.moment());
        let last = made.map(|it| &it.1).rfind(|it| it.cuts() || **it == Choice::Crash(node));
        last.is_some_and(Choice::cuts)
    }

    /// States that fault as the reason for the wait.
    pub(crate) fn blame(&self, language: Language, node: NodeId) -> Option<Answer> {
        Some(self.blaming(language, node, self.obstacle(node)?))
    }

    /// States a fault, with the claim that the request of `node` waits for it.
    pub(crate) fn blaming(&self, language: Language, node: NodeId, fault: Fault) -> Answer {
        let text = fault.stated(language, self.session.names());
        Answer::result(text).claiming(Claim::Blames(node, fault))
    }

    /// States that fault only if it is a cut link of the client itself. A request that goes to many
    /// servers can do without some, so their faults need a count.
    pub(crate) fn blame_own_link(&self, language: Language, client: NodeId) -> Option<Answer> {
        let is_own = matches!(self.obstacle(client)?, it @ Fault::Cut(..) if it.concerns(client));
        is_own.then(|| self.blame(language, client))?
    }

    /// Finds a fault between `node` and any of `peers`. A sentence on what a node can do again must
    /// not pass over it.
    pub(crate) fn fault_between(
        &self,
        node: NodeId,
        peers: impl IntoIterator<Item = NodeId>,
    ) -> Option<Fault> {
        let way = |from, to| Fault::on_the_way(self.now, self.session.names(), from, to);
        peers.into_iter().find_map(|peer| way(node, peer).or_else(|| way(peer, node)))
    }
}
