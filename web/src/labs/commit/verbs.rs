//! The verbs of the commit lab: Transfer and Read.

use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::sim::process::NodeId;

use crate::labs::declared::RequestForm;
use crate::player::interventions::Verb;
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

/// The indexes of `spread` and `read` among the lab's requests.
pub(super) const SPREAD: u8 = 0;
pub(super) const READ: u8 = 2;
/// The amount of a transfer.
const AMOUNT: u64 = 30;

/// Lists the verbs of a node. They are about its account if it has one, and else about the first.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    let nodes = run.scene.view.declared_nodes().iter();
    let clients = nodes.filter(|it| it.up && !it.paused && matches!(it.name, NodeName::Client(_)));
    let Some(client) = clients.map(|client| client.node).min_by_key(|client| *client != node)
    else {
        return Vec::new();
    };
    let account = if node.0 < run.session.names().servers { node.0.into() } else { 0 };
    let transfer = RequestForm::with(Lab::Commit, client, SPREAD, &[account, AMOUNT]);
    let read = RequestForm::with(Lab::Commit, client, READ, &[account]);
    let verbs = [
        transfer.into_verb(tr!(language, "Transfer", context = "verb: move money")),
        read.into_verb(tr!(language, "Read", context = "verb")),
    ];
    verbs.into_iter().flatten().collect()
}
