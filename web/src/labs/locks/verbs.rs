//! The verbs of the lock lab: Lock, Lock two and Release.

use lockstep_core::labs::locks::protocol::payload::Order;
use lockstep_core::sim::process::NodeId;

use crate::labs::locks::form::{ScriptForm, Snippet, resources};
use crate::labs::locks::own;
use crate::player::interventions::{Tool, Verb};
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

/// Lists the verbs of a client. Those of a server go to a client, an idle one if there is any.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    let clients = own(&run.scene.view).clients.iter().filter(|it| it.up && !it.paused);
    let is_server = node.0 < run.session.names().servers;
    let fitting = clients.filter(|client| is_server || client.node == node);
    let Some(client) = fitting.min_by_key(|client| !client.script.is_empty()) else {
        return Vec::new();
    };
    let script = |label, arguments: String, text: String| {
        let verb = Verb::new(label, client.node, Order::Run(text.parse().ok()?));
        let form = ScriptForm { client: client.node, text };
        Some(verb.changed_by(arguments, Tool::of_lab(client.node, form)))
    };
    let resources = resources(&run.session);
    let lock = resources.first().and_then(|resource| {
        // A script releases its locks when it ends, so this one works for as long as a run can be.
        let text = format!("lock {resource} x; write; work 3600s");
        script(tr!(language, "Lock", context = "button: take a lock"), resource.to_string(), text)
    });
    let both = resources.first_chunk().and_then(|[one, other]| {
        // Neighbouring clients lock in opposite orders, so two taps can make a deadlock.
        let (snippet, first) = match (client.node.0 - run.session.names().servers) % 2 {
            0 => (Snippet::TwoLocks, one),
            _ => (Snippet::OppositeOrder, other),
        };
        let label = tr!(language, "Lock two");
        script(label, format!("{first}, …"), snippet.script(&resources))
    });
    let release = (!is_server && !client.script.is_empty()).then(|| {
        let label = match client.holds.is_empty() {
            true => tr!(language, "Give up", context = "button: stop waiting for a lock"),
            false => tr!(language, "Release", context = "button: release locks"),
        };
        Verb::new(label, node, Order::Stop)
    });
    [release, lock, both].into_iter().flatten().collect()
}
