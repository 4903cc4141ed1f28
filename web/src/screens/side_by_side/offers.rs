//! The variants that one press makes: other protocols, and shorter or longer times.

use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::Field;

use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::{form, shorter_and_longer};

/// The times that are offered where a lab has them. The ends of a range change together.
const TIMES: [&[Field]; 4] = [
    &[Field::ElectionMin, Field::ElectionMax],
    &[Field::Heartbeat],
    &[Field::RequestTimeout],
    &[Field::DelayMin, Field::DelayMax],
];

/// Lists groups of valid configurations. Each group differs from `config` in the same value.
pub(super) fn offers(config: &LabConfig) -> Vec<Vec<LabConfig>> {
    let new_run = NewRun::of(config);
    let scaled = |fields: &[Field], index: usize| {
        let mut other = config.clone();
        for field in fields {
            field.set(&mut other, shorter_and_longer(field.get(config).unwrap_or(0))[index]);
        }
        other
    };
    let times = TIMES.into_iter().filter(|fields| new_run.has(fields[0]));
    let mut groups = form(config.lab()).alternatives(config);
    groups.extend(times.map(|fields| vec![scaled(fields, 0), scaled(fields, 1)]));
    for group in &mut groups {
        group.retain(|other| other != config && other.check().is_ok());
    }
    groups.retain(|group| !group.is_empty());
    groups
}
