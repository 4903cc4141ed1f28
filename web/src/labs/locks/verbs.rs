//! The verbs of a lock client: Lock, Lock two and Release.

use lockstep_core::labs::locks::protocol::payload::Order;
use lockstep_core::sim::process::NodeId;

use crate::labs::locks::form::{ScriptForm, Snippet, resources};
use crate::labs::locks::{keys, own};
use crate::player::interventions::{Tool, Verb};
use crate::shared::run::Run;
use crate::shared::words::{Language, say, tr};

/// Lists the verbs of a client. Other nodes have none.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    let view = own(&run.scene.view);
    let Some(client) = view.clients.iter().find(|client| client.node == node) else {
        return Vec::new();
    };
    let resources = resources(&run.session);
    let free = resources.iter().find(|it| keys::KeyState::of(client, it) == keys::KeyState::Free);
    let lock = free.filter(|_| keys::can_extend(view, client)).and_then(|resource| {
        let order = keys::extension(keys::lock(run, resource))?;
        Some(Verb::new(&say!(language, "Lock {resource}"), node, order))
    });
    let both = resources.first_chunk().and_then(|[one, other]| {
        // Neighbouring clients lock in opposite orders, so two taps can make a deadlock.
        let (snippet, first) = match (node.0 - run.session.names().servers) % 2 {
            0 => (Snippet::TwoLocks, one),
            _ => (Snippet::OppositeOrder, other),
        };
        let text = snippet.script(&resources);
        let verb = Verb::new(tr!(language, "Lock two"), node, Order::Run(text.parse().ok()?));
        let form = Tool::of_lab(node, ScriptForm { client: node, text });
        Some(verb.changed_by(format!("{first}, …"), form))
    });
    let release = (!client.script.is_empty()).then(|| {
        let label = match client.holds.is_empty() {
            true => tr!(language, "Give up", context = "button: stop waiting for a lock"),
            false => tr!(language, "Release", context = "button: release locks"),
        };
        Verb::new(label, node, Order::Stop)
    });
    [release, lock, both].into_iter().flatten().collect()
}
