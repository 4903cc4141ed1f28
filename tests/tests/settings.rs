//! A setting that is changed in the middle of a run holds from then on: what was worked out or
//! wound up by the old one is done anew. So each setting of a lab is first set to the least and the
//! most that it may be, and then to what is usual; before long, everything is as it always is.

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{Choice, Session};
use lockstep_core::labs::cache::protocol::setting::Setting as CacheSetting;
use lockstep_core::labs::detectors::protocol::setting::Setting as DetectorSetting;
use lockstep_core::labs::locks::protocol::setting::Setting as LockSetting;
use lockstep_core::labs::queue::protocol::setting::Setting as QueueSetting;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::bounds::Bounds;
use lockstep_core::sim::rules::EngineVersion;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{Moment, SECOND_US};

/// Where each run is when a setting is usual again, in microseconds.
const SET_US: u64 = 3 * SECOND_US;

/// A run in which a setting is another number until then.
fn played(scenario: &Scenario, setting: AnySetting, value: u64, rules: EngineVersion) -> Session {
    let mut scenario = scenario.clone();
    scenario.config.rules = rules;
    let usual = scenario.config.setting(setting).expect("it is of this lab");
    scenario.config.set(setting, value);
    let set = Choice::Set { setting: setting.number(), value: usual };
    let place = scenario.choices.partition_point(|(at, _)| at.time_us <= SET_US);
    scenario.choices.insert(place, (Moment::after(SET_US), set));
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

/// What a run says to each query.
fn answers(session: &Session, queries: &[&str]) -> Vec<String> {
    queries.iter().map(|query| session.answer(query)).collect()
}

/// The settings of a lab after whose change a run ends otherwise than it should.
fn forgotten(
    text: &str,
    settings: impl Iterator<Item = (AnySetting, Bounds)>,
    expected: &[(&str, &str)],
    rules: EngineVersion,
) -> Vec<(&'static str, u64, Vec<String>)> {
    let scenario = Scenario::from_json(text).unwrap_or_else(|problem| panic!("{problem}"));
    let (queries, right): (Vec<&str>, Vec<&str>) = expected.iter().copied().unzip();
    let mut wrong = Vec::new();
    for (setting, Bounds { low, high }) in settings {
        for value in [low, high] {
            let session = played(&scenario, setting, value, rules);
            let found = answers(&session, &queries);
            if found != right {
                wrong.push((setting.name(), value, found));
            }
        }
    }
    wrong
}

/// n3 crashes before the setting is changed, and the others run all the time.
const DETECTORS: &str = r#"{ "lockstep": 1, "lab": "detectors", "until": "11s",
    "config": { "nodes": 3, "features": { "lifeguard": true, "forget": 0 },
                "network": { "transport": "datagrams" } },
    "choices": [ { "at": "2s", "crash": "n3" } ] }"#;

const OPINIONS: [(&str, &str); 8] = [
    ("opinion n1 n3 timeout", "failed"),
    ("opinion n1 n3 phi", "failed"),
    ("opinion n1 n3 phi_akka", "failed"),
    ("opinion n1 n3 swim", "failed"),
    ("opinion n1 n3 lifeguard", "failed"),
    ("opinion n1 n2 timeout", "alive"),
    ("opinion n1 n2 swim", "alive"),
    ("opinion n1 n2 lifeguard", "alive"),
];

fn of_detectors(rules: EngineVersion) -> Vec<(&'static str, u64, Vec<String>)> {
    let settings = DetectorSetting::ALL.into_iter();
    let settings = settings.map(|one| (AnySetting::from(one), one.bounds()));
    forgotten(DETECTORS, settings, &OPINIONS, rules)
}

#[test]
fn detectors_go_by_what_is_set_now() {
    assert_eq!(of_detectors(EngineVersion::TODAY), []);
    let of_old = of_detectors(EngineVersion::FIRST);
    let names: Vec<&str> = of_old.iter().map(|(name, ..)| *name).collect();
    assert!(names.contains(&"timeout"), "once the old one ran on: {of_old:?}");
}

/// c1 lives and holds a lock all the time; c2 crashes with one, for which c3 waits.
const LOCKS: &str = r#"{ "lockstep": 1, "lab": "locks", "until": "9s",
    "config": { "clients": 3, "resources": ["gate", "yard"] },
    "choices": [
        { "at": "1s", "client": "c1", "run": "lock gate x; work 20s" },
        { "at": "1s", "client": "c2", "run": "lock yard x; work 20s" },
        { "at": "2900ms", "crash": "c2" },
        { "at": "3100ms", "client": "c3", "run": "lock yard x; work 20s" } ] }"#;

#[test]
fn locks_go_by_what_is_set_now() {
    // By a lease of 100 ms nobody could renew it in time, whatever is set later.
    let bounds = |one: LockSetting| match one {
        LockSetting::Lease => Bounds::new(500, one.bounds().high),
        _ => one.bounds(),
    };
    let settings = || LockSetting::ALL.into_iter().map(|one| (AnySetting::from(one), bounds(one)));
    let holders = [("holder gate", "c1"), ("holder yard", "c3")];
    assert_eq!(forgotten(LOCKS, settings(), &holders, EngineVersion::TODAY), []);
    let of_old = forgotten(LOCKS, settings(), &holders, EngineVersion::FIRST);
    assert!(of_old.iter().any(|(name, ..)| *name == "lease"), "{of_old:?}");
}

/// n1 has written two lines, and has room for one. It lives until n2 has read the first, and
/// crashes with the third.
const CACHE: &str = r#"{ "lockstep": 1, "lab": "cache", "until": "4600ms",
    "config": { "caches": 2, "lines": 3,
                "features": { "capacity": 1, "cache_lease": 200, "write_back_within": 100 } },
    "choices": [
        { "at": "2s", "client": "n1", "write": ["x", 5] },
        { "at": "2900ms", "client": "n1", "write": ["y", 6] },
        { "at": "3500ms", "client": "n2", "read": "x" },
        { "at": "3600ms", "client": "n1", "write": ["z", 7] },
        { "at": "3900ms", "crash": "n1" },
        { "at": "4s", "client": "n2", "read": "z" } ] }"#;

#[test]
fn caches_go_by_what_is_set_now() {
    let settings =
        || CacheSetting::ALL.into_iter().map(|one| (AnySetting::from(one), one.bounds()));
    // What was modified was written back in time; and who has crashed is given up in time.
    let expected = [("memory x", "5"), ("memory y", "6"), ("memory z", "7"), ("copy n2 z", "7")];
    assert_eq!(forgotten(CACHE, settings(), &expected, EngineVersion::TODAY), []);
}

/// c1 has refused a message, and crashes with another; c2 begins a long one. Then n3 is gone, and
/// more comes than anybody can do.
const QUEUE: &str = r#"{ "lockstep": 1, "lab": "queue", "until": "8900ms",
    "config": { "consumers": 3, "work": "20ms",
                "features": { "extending": true, "grace": 300, "credit": 2 } },
    "choices": [
        { "at": "0s", "client": "c2", "leave": true },
        { "at": "0s", "client": "c3", "leave": true },
        { "at": "2500ms", "client": "p1", "put": "refused once", "group": "a", "fails": 1 },
        { "at": "2700ms", "client": "p1", "put": "lost", "group": "b", "work": "300ms" },
        { "at": "2800ms", "crash": "c1" },
        { "at": "2820ms", "client": "c2", "join": true },
        { "at": "2850ms", "client": "p1", "put": "long", "group": "c", "work": "1500ms" },
        { "at": "2950ms", "client": "c3", "join": true },
        { "at": "2960ms", "crash": "n3" },
        { "at": "5s", "client": "p1", "put": "longer", "work": "20s", "times": 60 } ] }"#;

const PARCELS: [(&str, &str); 7] = [
    ("state p1-1", "done"),
    ("state p1-2", "done"),
    ("works p1-3", "1"),
    ("members", "n1 n2"),
    ("copies p1-9", "n1 n2"),
    // Two of each broker.
    ("pocket c2", "4"),
    ("pocket c3", "4"),
];

#[test]
fn queues_go_by_what_is_set_now() {
    // With a timeout of 20 ms nobody could ask for more time before it is over.
    let bounds = |one: QueueSetting| match one {
        QueueSetting::Visibility => Bounds::new(200, one.bounds().high),
        _ => one.bounds(),
    };
    let settings = || QueueSetting::ALL.into_iter().map(|one| (AnySetting::from(one), bounds(one)));
    assert_eq!(forgotten(QUEUE, settings(), &PARCELS, EngineVersion::TODAY), []);
    let of_old = forgotten(QUEUE, settings(), &PARCELS, EngineVersion::FIRST);
    let names: Vec<&str> = of_old.iter().map(|(name, ..)| *name).collect();
    assert!(names.contains(&"visibility") && names.contains(&"extending"), "{of_old:?}");
}
