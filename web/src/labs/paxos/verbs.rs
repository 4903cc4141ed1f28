//! The verb of single decree: Propose. Multi-Paxos has the verbs of the store.

use lockstep_core::lab::machine::Ask;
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
    let proposals = || {
        run.applied().iter().rev().filter_map(|(_, choice)| match choice {
            Choice::Operate { node, operation: Ask::Declared(request) } => {
                Some((*node, *request.arguments.first()?))
            }
            _ => None,
        })
    };
    let own = proposals().find(|(proposer, _)| *proposer == node).map(|(_, value)| value);
    let mut values = Letter::ALL.into_iter().map(|letter| letter as u64);
    let value = own.or_else(|| values.find(|value| proposals().all(|(_, it)| it != *value)));
    let form = RequestForm::with(Lab::Paxos, node, 0, &[value.unwrap_or(0)]);
    form.into_verb(tr!(language, "Propose")).into_iter().collect()
}
