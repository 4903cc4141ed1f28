//! The membership by which the whole system excuses a late order.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::run::Goal;
use lockstep_scenario::Scenario;
use lockstep_system::excuses::is_removed;

#[test]
fn a_server_that_has_missed_a_change_does_not_decide_who_is_removed() {
    let file =
        "{ lockstep: 1, lab: 'raft', until: '3s', config: { servers: 5, voters: 4 }, choices: [
        { at: '0s', timeout: 'n1' },
        { at: '500ms', client: 'c1', put: ['x', '1'] },
        { at: '900ms', crash: 'n4' },
        { at: '1s', reconfigure: 'n1', voters: ['n1', 'n2', 'n3', 'n4', 'n5'] },
        { at: '2s', reconfigure: 'n1', voters: ['n1', 'n2', 'n3', 'n5'] }] }";
    let scenario = Scenario::from_json(file).unwrap();
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    assert_eq!([3, 4].map(|server| is_removed(session.world(), NodeId(server))), [true, false]);
}
