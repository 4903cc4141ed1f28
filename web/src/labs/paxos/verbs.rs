//! The verb of single decree: Propose. Multi-Paxos has the verbs of the store.

use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::{Choice, Lab};
use lockstep_core::labs::paxos::State;
use lockstep_core::labs::paxos::protocol::Letter;
use lockstep_core::sim::process::NodeId;

use crate::labs::declared::RequestForm;
use crate::player::interventions::Verb;
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

/// Lists the verbs of a server. It proposes its own last value again, or else the first value that
/// no server has been asked to propose.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    if run.scene.view.declared_nodes()[node.index()].state == State::LearningOnly.row() {
        return Vec::new();
    }
    let proposals = || run.applied().iter().rev().filter_map(|(_, choice)| proposal(choice));
    let own = proposals().find(|(proposer, _)| *proposer == node).map(|(_, value)| value);
    let unused = || Letter::ALL.into_iter().find(|value| proposals().all(|(_, it)| it != *value));
    propose(language, node, own.or_else(unused).unwrap_or(Letter::X)).into_iter().collect()
}

/// Returns the verb that asks a server to propose a value.
pub(super) fn propose(language: Language, node: NodeId, value: Letter) -> Option<Verb> {
    RequestForm::with(Lab::Paxos, node, 0, &[value as u64]).into_verb(tr!(language, "Propose"))
}

/// Returns the server and the value of a choice that asks for a proposal.
pub(super) fn proposal(choice: &Choice) -> Option<(NodeId, Letter)> {
    let Choice::Operate { node, operation: AnyRequest::Declared(request) } = choice else {
        return None;
    };
    Some((*node, *Letter::ALL.get(usize::try_from(*request.arguments.first()?).ok()?)?))
}
