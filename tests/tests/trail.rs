//! The trail of a transaction, in the cache lab.

use lockstep_core::analysis::timeline_data::*;
use lockstep_core::analysis::trail::{finished, trail};
use lockstep_core::lab::{LabConfig, Session};
use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::protocol::address::{Address, Line};
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::sim::choice::Choice;
use lockstep_core::sim::network::LinkSettings;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment};
use lockstep_core::sim::transaction::Transaction;

const WRITE: Transaction = Transaction { requester: NodeId(0), number: 2 };

/// Two caches share x; then the first writes it. Every message takes 10 ms.
fn upgrade() -> Session {
    let at = Address { line: Line(0), word: 0 };
    let asked = |at_ms: u64, node, operation: Operation| {
        let choice = Choice::Operate { node: NodeId(node), operation: operation.into() };
        (Moment::before(at_ms * MILLISECOND_US), choice)
    };
    let choices = vec![
        asked(5, 0, Operation::Read(at)),
        asked(40, 1, Operation::Read(at)),
        asked(80, 0, Operation::Write(at, 7)),
    ];
    let delay_us = 10 * MILLISECOND_US;
    let network =
        LinkSettings { delay_min_us: delay_us, delay_max_us: delay_us, ..LinkSettings::default() };
    let config = LabConfig { network, ..LabConfig::of_cache() };
    let mut session = Session::open(&config, 1, choices);
    session.go(Goal::Moment(Moment::after(200 * MILLISECOND_US)));
    session
}

fn timeline_data(session: &Session) -> TimelineData {
    let mut timeline_data = TimelineData::new(session, 0, 1);
    assert!(timeline_data.read(session, session.steps(), u64::MAX));
    timeline_data
}

/// The last step up to a time.
fn step_at(session: &Session, at_ms: u64) -> u64 {
    session.density(0).steps_until(at_ms * MILLISECOND_US)
}

#[test]
fn a_trail_leads_from_the_request_to_the_last_acknowledgement() {
    let session = upgrade();
    let timeline_data = timeline_data(&session);
    let told = |at_ms| -> Vec<_> {
        let step = step_at(&session, at_ms);
        let one = |arrow: &Arrow| {
            let says = arrow.about.expect("it is of a transaction").says;
            let ended = arrow.ended_by(step).map(|(_, time_us)| time_us / MILLISECOND_US);
            let way = (arrow.id.from.0, arrow.id.to.0);
            (says, way, arrow.sent_us / MILLISECOND_US, ended)
        };
        trail(&timeline_data, WRITE, step).iter().map(one).collect()
    };
    let home = 4;
    assert_eq!(told(79), []);
    assert_eq!(told(85), [("GetM", (0, home), 80, None)], "it is on its way");
    let all = told(150);
    assert_eq!(all[0], ("GetM", (0, home), 80, Some(90)));
    let mut answers = all[1..3].to_vec();
    answers.sort_unstable();
    let expected = [("Data", (home, 0), 90, Some(100)), ("Inv", (home, 1), 90, Some(100))];
    assert_eq!(answers, expected);
    assert_eq!(all[3..], [("Inv-Ack", (1, 0), 100, Some(110))]);
}

#[test]
fn what_is_finished_is_listed_last_ended_first_and_nothing_that_is_open() {
    let session = upgrade();
    let timeline_data = timeline_data(&session);
    let listed = |at_ms, most, open: &[Transaction]| -> Vec<(u16, u32)> {
        let step = step_at(&session, at_ms);
        let all = finished(&timeline_data, step, most, |one| open.contains(&one));
        assert!(all.iter().all(|(_, line)| *line == 0));
        all.iter().map(|(one, _)| (one.requester.0.into(), one.number)).collect()
    };
    assert_eq!(listed(14, 8, &[]), []);
    assert_eq!(listed(79, 8, &[]), [(1, 1), (0, 1)]);
    assert_eq!(listed(105, 8, &[WRITE]), [(1, 1), (0, 1)], "the write is under way");
    assert_eq!(listed(150, 8, &[]), [(0, 2), (1, 1), (0, 1)]);
    assert_eq!(listed(150, 2, &[]), [(0, 2), (1, 1)]);
}
