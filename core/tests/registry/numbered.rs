//! The numbers and names of all labs' bugs, settings and checks.

use std::collections::BTreeSet;

use lockstep_core::check::Check;
use lockstep_core::registry::Lab;
use lockstep_core::registry::numbered::{AnyBug, AnySetting};
use lockstep_framework::test_support::format::plain;

#[test]
fn a_lab_has_its_own_bugs_and_those_of_its_layers() {
    let has = |lab, name| AnyBug::of_lab(lab).any(|bug| bug.name() == name);
    assert!(has(Lab::Locks, "blind_to_queues") && has(Lab::Locks, "vote_twice"));
    assert!(!has(Lab::Locks, "shared_written") && has(Lab::System, "shared_written"));
    assert!(has(Lab::Raft, "one_read_waits") && !has(Lab::System, "one_read_waits"));
}

#[test]
fn numbers_and_names_lead_back() {
    assert!(AnyBug::all().all(|bug| AnyBug::numbered(bug.number()) == Some(bug)));
    assert!(AnyBug::all().all(|bug| AnyBug::named(bug.name()) == Some(bug)));
    assert!(AnySetting::all().all(|one| AnySetting::numbered(one.number()) == Some(one)));
    assert!(AnySetting::all().all(|one| AnySetting::named(one.name()) == Some(one)));
}

#[test]
fn no_two_names_are_written_alike() {
    for names in [
        AnyBug::all().map(AnyBug::name).collect::<Vec<_>>(),
        AnySetting::all().map(AnySetting::name).collect(),
        Check::all().map(Check::name).collect(),
    ] {
        let written: BTreeSet<String> = names.iter().map(|name| plain(name)).collect();
        assert_eq!(written.len(), names.len());
    }
}
