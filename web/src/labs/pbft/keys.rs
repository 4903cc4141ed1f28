//! The first run and the keys of the PBFT lab.

use lockstep_core::lab::{Choice, Lab, LabConfig};
use lockstep_core::labs::pbft::picture::Board;
use lockstep_core::raft::store::Operation;
use lockstep_core::sim::liar::Edit;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::SECOND_US;

use crate::labs::declared::keys::{call, config_in_rounds, crash, last_server, read, write};
use crate::labs::declared::reach::running;
use crate::labs::fault_keys::partition_or_heal;
use crate::labs::play::Key;
use crate::player::interventions::verb;
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, say, tr};

/// Returns a configuration with a client for each copy of a liar. They wait out a view change.
pub(super) fn first_config() -> LabConfig {
    LabConfig { clients: 2, request_timeout_us: 2 * SECOND_US, ..config_in_rounds(Lab::Pbft) }
}

/// Lists the keys. A crash and a partition hit the primary.
pub(super) fn of(run: &Run, language: Language) -> Vec<Key> {
    let view = &run.scene.view;
    let primary = view.picture::<Board>().map_or(NodeId(0), |board| board.primary);
    vec![
        write(run, language, None),
        read(run, language, None).minor(true),
        lie(run, language).minor(!view.cuts.is_empty()),
        crash(run, language, primary),
        partition_or_heal(run, language, vec![primary]).minor(view.cuts.is_empty()),
    ]
}

/// Returns the key that makes the last replica lie about a read, or that stops a liar.
fn lie(run: &Run, language: Language) -> Key {
    let (view, node) = (&run.scene.view, last_server(run));
    if let Some(liar) = view.liars.first() {
        return Key::making(
            "lie",
            tr!(language, "Stop lying"),
            Ok(vec![Choice::StopLying(liar.node)]),
        );
    }
    let choices = || {
        running(view).find(|it| it.node == node).ok_or(Reason::IsDown)?;
        let towards = view.clients.iter().map(|client| client.node).collect();
        let mut choices = vec![Choice::Tamper { node, edit: Edit::WrongResult, towards }];
        choices.extend(verb::choices(run, call(run, None, Operation::Get(verb::KEY.into()))?));
        Ok(choices)
    };
    let name = run.session.names().name(node);
    Key::making("lie", &say!(language, "Make {name} lie"), choices())
}
