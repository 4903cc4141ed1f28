//! Verdicts, from the failures and violated assumptions of a run.

use lockstep_core::check::raft::RaftCheck;
use lockstep_core::check::{Assumption, Verdict};
use lockstep_core::raft::ClusterNode;
use lockstep_core::raft::store::Store;
use lockstep_core::sim::network::{LinkSettings, Transport};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::rules::EngineVersion;
use lockstep_core::sim::world::{World, WorldConfig};
use lockstep_framework::test_support::check::Findings;

const CHECK: RaftCheck = RaftCheck::SessionExactness;
const MISSING: Assumption = Assumption::SessionsOff;

fn world() -> World<ClusterNode<Store>> {
    let network = LinkSettings::default();
    let transport = Transport::Datagrams;
    let (sync_min_us, sync_max_us) = (1, 1);
    let surroundings = WorldConfig {
        seed: 1,
        transport,
        network,
        sync_min_us,
        sync_max_us,
        rules: EngineVersion::TODAY,
    };
    World::new(Vec::new(), surroundings, false)
}

#[test]
fn a_failure_without_its_assumption_is_kept_but_is_no_violation() {
    let world = world();
    let mut findings = Findings::default();
    assert_eq!(findings.verdict(CHECK, true), Verdict::Holds);
    findings.void(CHECK, MISSING);
    let verdict = findings.verdict(CHECK, true);
    assert_eq!((verdict.assumption(), verdict.failure()), (Some(MISSING), None));
    for index in [7, 8] {
        let place = (None, Some(index));
        findings.fail_unless(Some(MISSING), CHECK, vec![NodeId(1)], place, &world);
    }
    let verdict = findings.verdict(CHECK, true);
    assert_eq!(verdict.assumption(), Some(MISSING));
    let failure = verdict.failure().expect("what happened is kept");
    assert_eq!((failure.index, &failure.nodes), (Some(7), &vec![NodeId(1)]), "the first");
    assert_eq!(findings.failures().count(), 0);
}

#[test]
fn a_failure_while_all_assumptions_hold_is_a_violation_whatever_was_missing_before() {
    let world = world();
    let mut findings = Findings::default();
    findings.fail_unless(Some(MISSING), CHECK, vec![NodeId(1)], (None, Some(1)), &world);
    findings.fail_unless(None, CHECK, vec![NodeId(2)], (None, Some(2)), &world);
    let verdict = findings.verdict(CHECK, true);
    assert_eq!(verdict.name(), "fails");
    assert_eq!(verdict.failure().map(|failure| failure.index), Some(Some(2)));
}

#[test]
fn a_met_bound_holds_despite_periods_without_assumptions() {
    let mut findings = Findings::default();
    findings.void(RaftCheck::Liveness, Assumption::NetworkLossy);
    assert_eq!(findings.verdict(RaftCheck::Liveness, false).name(), "assumption void");
    assert_eq!(findings.verdict(RaftCheck::Liveness, true), Verdict::Holds);
}

#[test]
fn a_bound_that_was_met_once_and_missed_once_does_not_hold() {
    let mut findings = Findings::default();
    let (check, lossy) = (RaftCheck::Liveness, Some(Assumption::NetworkLossy));
    findings.fail_unless(lossy, check, vec![NodeId(1)], (None, None), &world());
    assert_eq!(findings.verdict(check, true).assumption(), lossy);
}

#[test]
fn a_violated_global_assumption_voids_all_but_sometimes_checks() {
    let mut findings = Findings::default();
    findings.lose_ground(Assumption::DisksDestroyed);
    for check in [RaftCheck::ElectionSafety, RaftCheck::Liveness] {
        let verdict = findings.verdict(check, true);
        assert_eq!(verdict.assumption(), Some(Assumption::DisksDestroyed), "{check:?}");
    }
    assert_eq!(findings.verdict(RaftCheck::LeaderElected, true), Verdict::Holds);
    assert_eq!(findings.verdict(RaftCheck::LeaderElected, false), Verdict::NotReached);
}
