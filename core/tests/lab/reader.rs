//! Reading the events of a run that has been played.

use lockstep_core::lab::{LabConfig, Session};
use lockstep_core::sim::run::Goal;
use lockstep_framework::test_support::lab::{reader_run, session_run};

#[test]
fn a_reader_tells_what_a_fresh_replay_does_but_keeps_no_second_copy_of_the_logs() {
    let config = LabConfig { load_us: Some(5_000), ..LabConfig::default() };
    let mut session = Session::open(&config, 1, Vec::new());
    let without_keyframes = session.events(0, 5_000);
    session.go(Goal::Steps(5_000));
    let mut reader = session.reader(0, 0);
    assert!(session.read(&mut reader, 5_000, u64::MAX) == without_keyframes);
    let [replayed, played] = [reader_run(&reader), session_run(&session)].map(|run| {
        let server = run.world.nodes()[0].process.server().expect("n1 is a server");
        server.log().entry(1).expect("its log has entries")
    });
    assert!(std::ptr::eq(replayed, played));
}
