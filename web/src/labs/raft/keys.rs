//! The keys of the Raft lab.

use lockstep_core::lab::view::ServerView;
use lockstep_core::lab::{Choice, LabView};
use lockstep_core::raft::store::Operation;
use lockstep_core::sim::process::NodeId;

use crate::labs::fault_keys::partition_or_heal;
use crate::labs::play::Key;
use crate::labs::raft::reach::{Reach, majority_leader, minority_leader, open_write, running};
use crate::player::interventions::verb::{self, Call};
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, say, tr};

/// Lists the keys. On a phone, a key that ends a fault takes the place of one that adds another.
pub(super) fn keys(run: &Run, language: Language) -> Vec<Key> {
    let view = &*run.scene.view;
    let leader = majority_leader(view).or_else(|| minority_leader(view));
    let asked = leader.or_else(|| running(view).max_by_key(|it| Reach::of(view, it).some));
    // A leader that is cut off gets one write, so that two taps write on both sides.
    let written = minority_leader(view).filter(|it| open_write(it).is_none()).or(asked);
    let (key, value) = (verb::KEY, verb::next_value(run).to_string());
    let write = call(run, written, Operation::Put(key.into(), value.as_str().into()));
    let read = call(run, asked, Operation::Get(key.into()));
    let crash = leader.map(|it| vec![Choice::Crash(it.node)]).ok_or(Reason::NobodyLeads);
    let down = view.servers.iter().find(|server| !server.up);
    let is_cut = !view.cuts.is_empty();
    let mut keys = vec![
        Key::calling("write", &say!(language, "Write {key}={value}"), write),
        Key::calling("read", &say!(language, "Read {key}"), read).minor(true),
        Key::making("crash", tr!(language, "Crash the leader"), crash)
            .minor(down.is_some() && is_cut),
        partition_or_heal(run, language, minority(view, asked)).minor(down.is_some() && !is_cut),
    ];
    keys.extend(down.map(|server| {
        let (node, restart) = (server.name, vec![Choice::Restart(server.node)]);
        Key::making("restart", &say!(language, "Restart {node}"), Ok(restart))
    }));
    keys
}

fn call(run: &Run, server: Option<&ServerView>, operation: Operation) -> Result<Call, Reason> {
    let server = server.ok_or(Reason::NobodyLeads)?.node;
    let lack =
        if run.scene.view.clients.is_empty() { Reason::NoClients } else { Reason::ClientsBusy };
    let node = verb::client_for(run, server).ok_or(lack)?;
    Ok(Call { node, server: Some(server), ask: operation.into() })
}

/// Lists a server with as many neighbours as leave the others a running majority. They lie towards
/// the nearer end of the log table, so that one line parts its rows wherever possible.
fn minority(view: &LabView, server: Option<&ServerView>) -> Vec<NodeId> {
    let (count, place) = (view.servers.len(), server.map_or(0, |it| it.node.index()));
    let reach = server.map(|it| Reach::of(view, it));
    let size = reach.map_or(0, |it| it.some.saturating_sub(it.majority)).max(1);
    let first =
        if 2 * place < count { (place + 1).saturating_sub(size) } else { place.min(count - size) };
    view.servers.iter().skip(first).take(size).map(|it| it.node).collect()
}
