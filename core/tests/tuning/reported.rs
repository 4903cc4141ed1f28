//! Scenarios in which advice can mislead.

use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;
use lockstep_core::tuning::{Objection, Point, Report, Switches, Timeouts};

use super::{advised, case, oracle, raft, search};

const STEPS: u64 = 1_000_000;

fn has_objection(report: &Report, objection: Objection) -> bool {
    report.points.iter().any(|point| point.objection == Some(objection))
}

fn recommended(report: &Report) -> &Point {
    &report.points[report.recommended().expect("there is a recommendation")]
}

/// Returns a scenario with timeouts that suit one data centre.
fn hasty(scenario: &Scenario) -> Scenario {
    Timeouts { election_min_us: 100_000, election_max_us: 120_000, heartbeat_us: 30_000 }
        .apply(scenario)
}

#[test]
fn timeouts_under_which_a_majority_elects_nobody_are_reported_with_a_cure() {
    let own = hasty(&Scenario { choices: Vec::new(), ..case("far-fifth-member") });
    let report = search(&own, STEPS);
    assert_eq!(report.points[0].objection, Some(Objection::Majority));
    let cure = report.points[report.recommended().or(report.trade_off).unwrap()].setting();
    assert!(oracle::every_majority_commits(&cure.apply(&own)));
}

#[test]
fn tuned_timeouts_are_measured_once_they_are_tuned_and_timed_heartbeats_count() {
    let report = search(&case("with-tuned-timeouts"), 1);
    let per_second = report.points[0].metrics().heartbeats_per_ten_seconds() / 10;
    assert!((170..220).contains(&per_second), "{per_second}");
    assert!(report.points[0].metrics().longest_outage_us.unwrap() < 500_000);
    assert_eq!(report.plan.etcd_flags(report.points[0].setting()), None, "etcd cannot tune");
}

#[test]
fn a_cluster_like_etcd_is_offered_only_what_etcd_accepts() {
    let places = "places: { n1: 'jakarta', n2: 'amsterdam', n3: 'virginia' }";
    let slow = "election_timeout: ['40s', '45s'], heartbeat: '9s'";
    for fields in ["", places, slow, "features: { pre_vote: false }"] {
        let report = search(&raft(&format!("config: {{ like: 'etcd', {fields} }}")), 1);
        assert!(report.points.len() > 5, "{fields}");
        for point in &report.points[1..] {
            let Timeouts { election_min_us, election_max_us, heartbeat_us } = point.timeouts;
            assert!((5 * heartbeat_us..=50_000_000).contains(&election_min_us), "{point:?}");
            assert_eq!((election_max_us, election_min_us % heartbeat_us), (2 * election_min_us, 0));
            let flags = report.plan.etcd_flags(point.setting()).unwrap();
            assert_eq!(flags.ends_with(" --pre-vote=true"), point.switches.pre_vote);
        }
    }
}

mod long {
    use super::*;

    #[test]
    fn a_far_member_can_still_help_to_elect_whether_or_not_the_script_needs_it() {
        let scripted = case("far-fifth-member");
        assert!(!oracle::every_majority_commits(&hasty(&scripted)));
        for own in [Scenario { choices: Vec::new(), ..scripted.clone() }, scripted] {
            let report = search(&own, STEPS);
            assert!(has_objection(&report, Objection::Majority));
            assert!(own.choices.len() > 1 || report.recommended().is_some());
            if let Some(advised) = advised(&own, &report) {
                assert!(advised.config.election_min_us > 245_000);
                assert!(oracle::every_majority_commits(&advised));
                assert_eq!(oracle::harms(&own, &advised), [""; 0]);
            }
        }
    }

    #[test]
    fn advice_outlasts_a_stall_at_any_phase_of_the_heartbeat() {
        let own = raft(
            "until: '6s',
             config: { servers: 3, election_timeout: ['1s', '2s'], heartbeat: '100ms' },
             choices: [{ at: 0, timeout: 'n1' },
                       { at: '4s', pause: 'n1' }, { at: '4.8s', resume: 'n1' }]",
        );
        let report = search(&own, STEPS);
        let is_exposed =
            |it: &&Point| it.timeouts.election_min_us < 800_000 + it.timeouts.heartbeat_us;
        let exposed: Vec<_> = report.points.iter().filter(is_exposed).collect();
        assert!(exposed.iter().any(|point| point.timeouts.election_min_us > 800_000));
        assert!(exposed.iter().all(|point| point.objection.is_some()), "{exposed:?}");
    }

    #[test]
    fn advice_does_not_turn_short_disk_stalls_into_elections() {
        let own = case("short-disk-stalls");
        assert!(oracle::harms(&own, &hasty(&own)).contains(&"more elections"));
        let report = search(&own, STEPS);
        assert!(has_objection(&report, Objection::Script));
        let harms = advised(&own, &report).map(|advised| oracle::harms(&own, &advised));
        assert_eq!(harms.unwrap_or_default(), [""; 0]);
    }

    #[test]
    fn a_long_and_late_pause_counts_although_the_watched_runs_leave_it_out() {
        let config = "config: { servers: 3, election_timeout: ['2s', '3s'], heartbeat: '200ms' }";
        let pause = "{ at: '130s', pause: 'n1' }, { at: '131.2s', resume: 'n1' }";
        let own = raft(&format!(
            "until: '135s', {config}, choices: [{{ at: 0, timeout: 'n1' }}, {pause}]"
        ));
        let report = search(&own, 1);
        assert!(report.plan.script.kept == 0 && has_objection(&report, Objection::Script));
        let harms = advised(&own, &report).map(|advised| oracle::harms(&own, &advised));
        assert_eq!(harms.unwrap_or_default(), [""; 0]);
    }

    #[test]
    fn the_cloudflare_story_needs_pre_vote_and_a_crash_needs_no_switch() {
        let switches = |story: Story| recommended(&search(&story.scenario(), STEPS)).switches;
        assert!(switches(story!("incident-cloudflare-2020")).pre_vote);
        assert_eq!(switches(story!("first-election")), Switches::default());
    }

    #[test]
    fn a_leader_that_hears_nobody_needs_check_quorum() {
        let cut = |from| format!("{{ at: '1s', cut: ['{from}', 'n1'], one_way: true }}");
        let choices = format!("{{ at: 0, timeout: 'n1' }}, {}, {}", cut("n2"), cut("n3"));
        let report =
            search(&raft(&format!("config: {{ servers: 3 }}, choices: [{choices}]")), STEPS);
        assert!(recommended(&report).switches.check_quorum);
    }
}
