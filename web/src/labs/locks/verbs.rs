//! The verbs of a lock client: the steps of its open transaction, and a script with two locks.

use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::payload::Request;
use lockstep_core::sim::process::NodeId;

use crate::labs::locks::form::{ScriptForm, Snippet, resources};
use crate::labs::locks::own;
use crate::labs::locks::steps::{self, Claim};
use crate::player::interventions::{Tool, Verb};
use crate::shared::run::Run;
use crate::shared::words::{Language, say, tr};

/// Lists the verbs of a client, the likeliest first. Other nodes have none.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    let view = own(&run.scene.view);
    let Some(client) = view.clients.iter().find(|client| client.node == node) else {
        return Vec::new();
    };
    let resources = resources(&run.session);
    let can_extend = steps::can_extend(view, client);
    let claimed =
        |claim| resources.iter().filter(move |it| can_extend && Claim::of(client, it) == claim);
    let upgrades = steps::upgradable(client).filter(|_| can_extend).map(|resource| {
        Verb::new(&say!(language, "Upgrade {resource}"), node, steps::upgrade(resource))
    });
    let locks = claimed(Claim::Free).map(|resource| {
        Verb::new(&say!(language, "Lock {resource}"), node, steps::lock(resource, Mode::Exclusive))
    });
    let shares = claimed(Claim::Free).map(|resource| {
        Verb::new(
            &say!(language, "Lock {resource} shared"),
            node,
            steps::lock(resource, Mode::Shared),
        )
    });
    let releases = claimed(Claim::Held).filter(|_| client.holds.len() > 1).map(|resource| {
        Verb::new(&say!(language, "Release {resource}"), node, steps::release(resource))
    });
    let both = resources.first_chunk().filter(|_| !client.is_open).and_then(|[one, other]| {
        // Neighbouring clients lock in opposite orders, so two taps can make a deadlock.
        let (snippet, first) = match (node.0 - run.session.names().servers) % 2 {
            0 => (Snippet::TwoLocks, one),
            _ => (Snippet::OppositeOrder, other),
        };
        let text = snippet.script(&resources);
        let verb = Verb::new(tr!(language, "Lock two"), node, Request::Run(text.parse().ok()?));
        let form = Tool::of_lab(node, ScriptForm { client: node, text });
        Some(verb.changed_by(format!("{first}, …"), form))
    });
    let release = (!client.script.is_empty()).then(|| {
        let label = match client.holds.is_empty() {
            true => tr!(language, "Give up", context = "button: stop waiting for a lock"),
            false => tr!(language, "Release", context = "button: release locks"),
        };
        Verb::new(label, node, Request::Stop)
    });
    upgrades.chain(release).chain(locks).chain(shares).chain(releases).chain(both).collect()
}
