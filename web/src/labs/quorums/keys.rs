//! The first run and the keys of the quorums lab.

use lockstep_core::lab::{Lab, LabConfig};
use lockstep_core::labs::quorums::Setting;
use lockstep_core::labs::quorums::picture::Board;

use crate::labs::declared::keys::{config_in_rounds, crash, read, write};
use crate::labs::declared::reach::running;
use crate::labs::fault_keys::partition_or_heal;
use crate::labs::play::Key;
use crate::shared::run::Run;
use crate::shared::words::Language;

/// Returns a configuration without anti-entropy, so that a stale replica waits for the user's read.
pub(super) fn first_config() -> LabConfig {
    let mut config = config_in_rounds(Lab::Quorums);
    if let Some(own) = config.declared_mut() {
        own.settings[usize::from(Setting::AntiEntropy)] = 0;
    }
    config
}

/// Lists the keys. Writes go to the first replica, and reads to the last, which the faults hit.
pub(super) fn of(run: &Run, language: Language) -> Option<Vec<Key>> {
    let view = &run.scene.view;
    let replicas = view.picture::<Board>()?.cluster.replicas;
    let asked = || running(view).map(|it| it.node).filter(|node| replicas.contains(*node));
    let last = replicas.iter().last()?;
    Some(vec![
        write(run, language, asked().next()),
        read(run, language, asked().next_back()),
        crash(run, language, last).minor(!view.cuts.is_empty()),
        partition_or_heal(run, language, vec![last]).minor(view.cuts.is_empty()),
    ])
}
