//! The number that a stepper shows, and the configuration that a step leads to.

use lockstep_core::lab::config::Field;
use lockstep_core::lab::numbered::{AnyBug, AnySetting};
use lockstep_core::lab::{Lab, LabConfig, Session};
use lockstep_core::sim::bounds::Bounds;

use crate::shared::geometry::stepper::Counted;
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::form;
use crate::tools::settings::edit::{bounds, in_force};

/// The parameter that counts some of the servers. It takes the servers along when it outgrows them,
/// or has counted them all.
const REPLICAS: &str = "replicas";
/// The parameters in which 0 means a majority of the servers.
pub(crate) const MAJORITIES: [&str; 2] = ["phase1_quorum", "phase2_quorum"];

/// Returns the setting that a stepper changes, unless it changes a value that is fixed for a run.
pub(crate) fn setting(config: &LabConfig, counted: Counted) -> Option<AnySetting> {
    let Counted::Named(name) = counted else { return None };
    named_setting(config.lab(), name)
}

/// Returns the setting of a lab that has this name in files.
pub(crate) fn named_setting(lab: Lab, name: &str) -> Option<AnySetting> {
    AnySetting::of_lab(lab).find(|setting| setting.name() == name)
}

/// Returns the configuration in which only this bug is planted, or none.
pub(crate) fn planting(config: &LabConfig, bug: Option<AnyBug>) -> Option<LabConfig> {
    let mut new_run = NewRun::of(config);
    new_run.conceal_bugs();
    let mut next = LabConfig { rules: config.rules, ..new_run.config()? };
    bug.map_or(Ok(()), |bug| next.plant(bug)).ok()?;
    next.check().is_ok().then_some(next)
}

/// Returns the value in force, and the values that a stepper offers.
pub(crate) fn value(session: &Session, counted: Counted) -> Option<(u64, Bounds)> {
    let config = session.config();
    let Counted::Named(name) = counted else {
        return Some((config.servers.into(), server_bounds(config)));
    };
    if let Some(setting) = setting(config, counted) {
        return Some((in_force(session, setting)?, bounds(config, setting)));
    }
    let (manifest, index) = (config.lab().manifest()?, parameter(config, name)?);
    let (value, widest) = (config.declared()?.parameters[index], manifest.parameters[index].bounds);
    let narrowed = manifest.narrowed(name, config).unwrap_or(widest);
    Some(match name {
        REPLICAS => (value, widest),
        _ if MAJORITIES.contains(&name) => {
            (if value == 0 { majority(config) } else { value }, Bounds::new(1, narrowed.high))
        }
        _ => (value, narrowed),
    })
}

/// Returns the configuration in which a stepper has this value, and the numbers that depend on it
/// are within their bounds. Returns `None` if there is none.
pub(crate) fn stepped(config: &LabConfig, counted: Counted, value: u64) -> Option<LabConfig> {
    let Counted::Named(name) = counted else { return with_servers(config, value) };
    let (mut next, servers) = (config.clone(), u64::from(config.servers));
    if let Some(setting) = setting(config, counted) {
        next.set(setting, value);
    } else {
        let index = parameter(config, name)?;
        let counts_all = config.declared()?.parameters[index] == servers;
        if name == REPLICAS && (counts_all || value > servers) {
            next = with_servers(config, server_bounds(config).clamp(value))?;
        }
        // A majority goes on to follow the servers.
        let is_default = MAJORITIES.contains(&name) && value == majority(config);
        next.declared_mut()?.parameters[index] = if is_default { 0 } else { value };
    }
    config.lab().manifest().into_iter().for_each(|it| it.clamp(&mut next));
    next.check().is_ok().then_some(next)
}

fn parameter(config: &LabConfig, name: &str) -> Option<usize> {
    config.lab().manifest()?.parameters.iter().position(|row| row.name == name)
}

/// Returns the size of a majority of the servers.
pub(crate) fn majority(config: &LabConfig) -> u64 {
    u64::from(config.servers) / 2 + 1
}

fn server_bounds(config: &LabConfig) -> Bounds {
    let Some(manifest) = config.lab().manifest() else {
        let (low, high) = form(config.lab()).blank(Field::Servers).bounds();
        return Bounds::new(low.unsigned_abs(), high.unsigned_abs());
    };
    let widest = Bounds::new(manifest.servers.min.into(), manifest.servers.max.into());
    manifest.narrowed("servers", config).unwrap_or(widest)
}

/// Changes the servers as the form does, which also fits the places and the initial states.
fn with_servers(config: &LabConfig, servers: u64) -> Option<LabConfig> {
    let mut new_run = NewRun::of(config);
    if config.declared().is_some() {
        form(config.lab()).retype(new_run.own_texts_mut(), 0, servers.to_string());
    } else {
        let index = Field::ALL.iter().position(|field| *field == Field::Servers)?;
        new_run.texts[index] = servers.to_string();
    }
    if u64::from(config.voters) > servers {
        new_run.voters.clear();
    }
    Some(LabConfig { rules: config.rules, ..new_run.config()? })
}
