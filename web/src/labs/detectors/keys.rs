//! The first run and the keys of the failure detector lab.

use lockstep_core::lab::{Choice, LabConfig};
use lockstep_core::labs::detectors::ext::*;
use lockstep_core::sim::network::Transport;
use lockstep_core::sim::process::NodeId;

use crate::labs::detectors::geometry::Places;
use crate::labs::detectors::{own, verbs};
use crate::labs::fault_keys::{crash_or_restart, partition_or_heal};
use crate::labs::play::Key;
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, say};

/// Returns two nodes that send heartbeats, whose chart has room for every verdict on a phone. They
/// use datagrams, since a closed connection would give a crash away.
pub(super) fn first_config() -> LabConfig {
    let mut config = LabConfig { transport: Transport::Datagrams, ..LabConfig::of_detectors() };
    if let Some(own) = config.detectors_mut() {
        (own.nodes, own.features.swim) = (2, false);
    }
    config
}

/// Lists the keys. Each is a fault of the watched node.
pub(super) fn of(run: &Run, language: Language) -> Option<Vec<Key>> {
    let node = Places::of(&run.scene.layout).map_or(NodeId(1), |places| places.subject.pair.1);
    let watched = own(&run.scene.view).nodes.iter().find(|it| it.node == node)?;
    let name = watched.name;
    let (label, pause) = match watched.paused {
        true => (say!(language, "Resume {name}"), Choice::Resume(node)),
        false => (say!(language, "Pause {name}"), Choice::Pause(node)),
    };
    let stall = verbs::of(run, language, node).pop()?;
    let call = match (watched.up, watched.paused) {
        (false, _) => Err(Reason::IsDown),
        (_, true) => Err(Reason::IsPaused),
        _ => Ok(stall.call),
    };
    Some(vec![
        crash_or_restart(run, language, &say!(language, "Crash {name}"), Some(node)),
        Key::making("pause", &label, watched.up.then(|| vec![pause]).ok_or(Reason::IsDown)),
        partition_or_heal(run, language, vec![node]),
        Key::calling("stall", &stall.label, call).minor(true),
    ])
}
