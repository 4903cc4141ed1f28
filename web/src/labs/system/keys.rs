//! The whole system's first run, and its keys.

use lockstep_core::lab::{Choice, LabConfig};
use lockstep_core::labs::system::ext::*;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use crate::labs::fault_keys::{crash_or_restart, partition_or_heal};
use crate::labs::play::Key;
use crate::labs::system::{own, verbs};
use crate::player::interventions::Verb;
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, tr};

/// The first run's stock of each item. At the usual speed, it lasts for a rush of ten minutes.
const PIECES: u32 = 500;
/// The interval at which a new run is examined for its first leader, and the most such probes.
const PROBE_US: u64 = 100_000;
const MAX_PROBES: u64 = 20;

/// Returns the configuration that the lab opens with.
pub(super) fn first_config() -> Option<LabConfig> {
    let mut config = LabConfig::of_system();
    let system = config.system_mut()?;
    for item in system.items.iter_mut().take(system.locks.resources.len()) {
        item.pieces = PIECES;
    }
    Some(config)
}

/// Returns the moment at which all machines follow one leader, unless orders come by themselves.
pub(super) fn start(scenario: &Scenario) -> Option<Moment> {
    let (config, system) = (&scenario.config, scenario.config.system()?);
    let has_load = config.load_us.is_some() || system.features.rush;
    if has_load || !system.locks.scripts.is_empty() || !scenario.choices.is_empty() {
        return None;
    }
    let mut session = scenario.open();
    (1..=MAX_PROBES).find_map(|probe| {
        session.go(Goal::Moment(Moment::after(probe * PROBE_US)));
        let view = session.view(0);
        let leader = view.situation.leader?;
        let is_led = view.servers.iter().all(|it| it.name == leader || it.leader == Some(leader));
        is_led.then(|| session.moment())
    })
}

pub(super) fn all(run: &Run, language: Language) -> Vec<Key> {
    let (view, names) = (&run.scene.view, run.session.names());
    let call = |verb: Option<Verb>| verb.map(|verb| verb.call).ok_or(Reason::NobodyRuns);
    let mut machines = (0..names.servers).map(NodeId);
    let machine = machines.find(|it| own(view).shop.nodes[it.index()].1 == "up");
    let price = machine.map(|machine| verbs::raise_price(run, language, machine));
    let leader = view.situation.leader.and_then(|name| names.id(name));
    let (rush, setting, value) = verbs::rush(run, language);
    let set = Choice::Set { setting: setting.number(), value };
    let is_whole = view.cuts.is_empty();
    vec![
        Key::calling(
            "order",
            verbs::order_label(language),
            call(verbs::order(run, language, None)),
        ),
        Key::calling("price", verbs::price_label(language), call(price)).minor(true),
        crash_or_restart(run, language, tr!(language, "Crash the leader"), leader),
        partition_or_heal(run, language, leader.or(machine).into_iter().collect()).minor(is_whole),
        Key::making("rush", rush, Ok(vec![set])).minor(!is_whole),
    ]
}
