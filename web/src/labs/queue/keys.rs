//! The queue lab's first run, and its keys.

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{Choice, Lab, LabConfig, LabView};
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::queue::protocol::setting::Setting;
use lockstep_core::labs::queue::rates::BUSY_RATE;
use lockstep_core::labs::queue::view::BrokerView;
use lockstep_core::sim::time::SECOND_US;

use crate::labs::fault_keys::crash_or_restart;
use crate::labs::play::Key;
use crate::labs::queue::{own, progress, verbs};
use crate::player::interventions::Verb;
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, say, tr};

/// The setting that the keys for more and less load change.
pub(super) const LOAD: AnySetting = Setting::LoadPercent.any();
/// The percentage points by which one tap changes it.
const LOAD_STEP: u64 = 25;

/// Returns the configuration that the lab opens with.
pub(super) fn first_config() -> Option<LabConfig> {
    let mut config = LabConfig::default_of(Lab::Queue);
    let queue = config.queue_mut()?;
    // The third broker is left for the user to add.
    queue.members = 2;
    // With one point for each broker, the ring's rule can be read off the picture.
    queue.features.points = 1;
    queue.features.manual_consumers = true;
    // Other moves take time too, and should not use up the timeout of a held message.
    queue.features.visibility_us = 2 * SECOND_US;
    Some(config)
}

/// Lists the keys. Consumers that work by themselves need no Take and no Ack, and under a heavy
/// load a single message would not be seen.
pub(super) fn all(run: &Run, language: Language) -> Vec<Key> {
    let (view, queue) = (&*run.scene.view, own(&run.scene.view));
    let send = |name, count| {
        let verb = verbs::producer(queue).and_then(|it| verbs::send(language, it, count));
        key(name, &verbs::send_label(language, count), verb, Reason::NoProducer)
    };
    let (ring, crash) = (ring(queue, language).minor(true), crash(run, language));
    if has_heavy_load(run) && !progress::is_manual(queue) {
        let percent = run.session.setting(LOAD).unwrap_or_default();
        return vec![
            load_key("more", tr!(language, "More load"), percent, percent + LOAD_STEP),
            load_key(
                "less",
                tr!(language, "Less load"),
                percent,
                percent.saturating_sub(LOAD_STEP),
            ),
            ring.minor(false),
            crash.minor(true),
        ];
    }
    if !progress::is_manual(queue) {
        return vec![send("send", 1), send("batch", verbs::BATCH), ring, crash];
    }
    let holder = progress::holder(queue);
    let ack = holder.and_then(|it| verbs::ack(language, it));
    vec![
        send("send", 1).minor(holder.is_some()),
        take(view, language),
        key("ack", verbs::ack_label(language), ack, Reason::NothingTaken),
        ring,
        crash,
    ]
}

/// Tells whether the run's load is heavy, and has not ended.
fn has_heavy_load(run: &Run) -> bool {
    let config = run.session.config();
    let lasts = config.queue().is_some_and(|it| it.load.lasts_at(run.scene.view.time_us));
    lasts && config.queue_load_rate() >= BUSY_RATE
}

/// Returns a key that changes the load from `percent` towards `wanted`.
fn load_key(name: &'static str, label: &str, percent: u64, wanted: u64) -> Key {
    let value = LOAD.bounds().clamp(wanted);
    let set = (value != percent).then(|| vec![Choice::Set { setting: LOAD.number(), value }]);
    Key::making(name, label, set.ok_or(Reason::LoadAtLimit))
}

fn key(name: &'static str, label: &str, verb: Option<Verb>, reason: Reason) -> Key {
    Key::calling(name, label, verb.map(|verb| verb.call).ok_or(reason))
}

fn take(view: &LabView, language: Language) -> Key {
    let free = || progress::consumers(own(view)).filter(|it| it.pocket.is_empty());
    let takes = free().filter_map(|it| Some((it.asked, verbs::take(view, language, it)?)));
    // A second tap goes to another consumer, if the first still waits for its message.
    let verb = takes.min_by_key(|(asked, _)| asked.is_some()).map(|(_, verb)| verb);
    let reason = if free().next().is_some() { Reason::NothingToTake } else { Reason::NoConsumer };
    key("take", verbs::take_label(language), verb, reason)
}

/// Returns the key that adds a spare broker to the ring, or else removes the last one.
fn ring(view: &QueueView, language: Language) -> Key {
    let change = |it: &BrokerView| Some((it.name, verbs::membership(view, language, it)?));
    let added = progress::brokers(view).filter(|it| !it.member).find_map(change);
    let removed = view.brokers.iter().rfind(|it| it.member).and_then(change);
    let (label, verb) = match (added, removed) {
        (None, Some((broker, verb))) => (say!(language, "Remove {broker}"), Some(verb)),
        (added, _) => (say!(language, "Add a broker"), added.map(|(_, verb)| verb)),
    };
    key("ring", &label, verb, Reason::NoSpareNode)
}

/// Returns the key that crashes the consumer that holds a message. An automatic consumer holds one
/// too briefly to wait for that.
fn crash(run: &Run, language: Language) -> Key {
    let view = own(&run.scene.view);
    let victim =
        progress::holder(view).or_else(|| progress::consumers(view).find(|it| !it.is_manual));
    let label = match victim.map(|it| it.name) {
        Some(name) => say!(language, "Crash {name}"),
        None => tr!(language, "Crash consumer").to_owned(),
    };
    let key = crash_or_restart(run, language, &label, victim.map(|it| it.node));
    Key { action: key.action.or(Err(Reason::NothingTaken)), ..key }
}
