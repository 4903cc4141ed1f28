//! Local reads: any member answers, and the checks name a stale read without calling it a bug.

use lockstep_core::check::raft::RaftCheck;
use lockstep_core::check::{Assumption, Verdict};
use lockstep_core::lab::Session;
use lockstep_core::lab::linearizability::BUDGET;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;

/// Plays a run like etcd, in which n1 leads and has committed x = 1 by 200 ms.
fn played(config: &str, choices: &str) -> Session {
    let text = format!(
        "{{ lockstep: 1, lab: 'raft', until: '2s', config: {{ like: 'etcd', clients: 2, {config} }},
            choices: [{{ at: 0, timeout: 'n1' }}, {{ at: '50ms', client: 'c1', put: ['x', '1'] }},
                      {choices}] }}"
    );
    let scenario = Scenario::from_json(&text).unwrap_or_else(|problem| panic!("{problem}"));
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

fn verdict(session: &Session, check: RaftCheck) -> Verdict {
    let mut reports = session.verdicts(BUDGET).into_iter();
    reports.find(|report| report.check == check).expect("it is checked").verdict
}

const LOCAL: &str = "features: { reads: 'local' }";
const READ_AT_CUT_OFF_MEMBER: &str = "{ at: '300ms', partition: [['n1', 'n2'], ['n3']] },
    { at: '400ms', client: 'c1', put: ['x', '2'] },
    { at: '500ms', client: 'c2', connect: 'n3' }, { at: '500ms', client: 'c2', get: 'x' }";

#[test]
fn a_member_that_is_cut_off_gives_a_stale_answer_and_the_checks_name_it() {
    let session = played(LOCAL, READ_AT_CUT_OFF_MEMBER);
    assert_eq!(session.answer("told c2"), "1");
    let (n3, c2) = (NodeId(2), NodeId(4));
    for check in [RaftCheck::ReadFreshness, RaftCheck::LinearizableHistory] {
        let verdict = verdict(&session, check);
        assert_eq!(verdict.assumption(), Some(Assumption::LocalReads), "{check:?}");
        let failure = verdict.failure().expect("the stale read is kept");
        assert!(failure.nodes.contains(&c2) && failure.moment.time_us > 500_000);
    }
    assert_eq!(verdict(&session, RaftCheck::ReadFreshness).failure().unwrap().nodes, [n3, c2]);
}

#[test]
fn without_local_reads_that_member_gives_no_value() {
    let cut_off = READ_AT_CUT_OFF_MEMBER.replace("['n3']", "['n3', 'c2']");
    let session = played("", &cut_off);
    assert_eq!(session.answer("told c2"), "unknown");
    assert_eq!(verdict(&session, RaftCheck::LinearizableHistory), Verdict::Holds);
}

#[test]
fn a_fresh_local_read_leaves_the_history_linearizable() {
    let session = played(LOCAL, "{ at: '500ms', client: 'c2', get: 'x' }");
    assert_eq!(verdict(&session, RaftCheck::LinearizableHistory), Verdict::Holds);
    for check in [RaftCheck::ReadFreshness, RaftCheck::ReadConfirmed] {
        let verdict = verdict(&session, check);
        assert_eq!((verdict.assumption(), verdict.failure()), (Some(Assumption::LocalReads), None));
    }
}

#[test]
fn a_client_returns_to_its_endpoint_after_a_write() {
    // c2's endpoint is n2, which cannot learn of the write.
    let choices =
        "{ at: '300ms', cut: ['n1', 'n2'] }, { at: '400ms', client: 'c2', put: ['x', '2'] },
                   { at: '500ms', client: 'c2', get: 'x' }";
    let session = played(LOCAL, choices);
    assert_eq!([session.answer("value x"), session.answer("told c2")], ["2", "1"]);
}

#[test]
fn a_client_whose_endpoint_is_down_moves_on() {
    let choices = "{ at: '300ms', crash: 'n2' }, { at: '400ms', client: 'c2', get: 'x' },
                   { at: '1.5s', client: 'c2', get: 'x' }";
    assert_eq!(played(LOCAL, choices).answer("told c2"), "1");
}

#[test]
fn a_hung_disk_does_not_hold_up_a_local_read() {
    let choices =
        "{ at: '300ms', disk: 'n2', sync: 'hung' }, { at: '400ms', client: 'c1', put: ['y', '2'] },
                   { at: '500ms', client: 'c2', get: 'x' }";
    assert_eq!(played(LOCAL, choices).answer("told c2"), "1");
}

#[test]
fn a_server_outside_the_cluster_answers_no_read() {
    let choices =
        "{ at: '500ms', client: 'c2', connect: 'n4' }, { at: '500ms', client: 'c2', get: 'x' }";
    assert_eq!(played(&format!("{LOCAL}, servers: 4, voters: 3"), choices).answer("told c2"), "1");
}

#[test]
fn a_lock_table_serves_local_reads_like_read_index() {
    let steps = |reads: &str| {
        let text = format!(
            "{{ lockstep: 1, lab: 'locks', until: '2s',
                config: {{ servers: 6, groups: 2, features: {{ reads: '{reads}' }} }} }}"
        );
        let scenario = Scenario::from_json(&text).unwrap_or_else(|problem| panic!("{problem}"));
        let mut session = scenario.open();
        session.go(Goal::Moment(scenario.end()));
        (session.digest(), session.checks())
    };
    assert_eq!(steps("local"), steps("read_index"));
    assert_ne!(steps("local").0, steps("log").0);
}
