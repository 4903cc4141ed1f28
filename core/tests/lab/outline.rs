//! The view of a run that leaves out most log entries.

use lockstep_core::lab::{LabConfig, Session};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_framework::test_support::lab::{log_entries, outline};

#[test]
fn an_outline_holds_few_entries_however_long_the_logs_are() {
    let config = LabConfig { clients: 3, load_us: Some(5_000), ..LabConfig::default() };
    let mut session = Session::open(&config, 1, Vec::new());
    session.go(Goal::Steps(30_000));
    let outline = outline(&session);
    assert!(log_entries(&session, NodeId(0)).count() > 1_000);
    let held: usize = outline.servers.iter().map(|server| server.log.len()).sum();
    assert!(held <= 3, "{held} entries, of three clients with one request each");
}
