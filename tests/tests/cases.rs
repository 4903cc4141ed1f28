//! Cases that people have reported of other programs, in small runs: each file of `cases` says what
//! is right.

use std::path::Path;

use lockstep_core::lab::Session;
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::ext::*;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::run::Goal;

/// The scenario of a file.
fn case(name: &str) -> Scenario {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("cases").join(name);
    let file = std::fs::read(path).expect("it is there");
    Scenario::from_bytes(file).unwrap_or_else(|problem| panic!("{name}: {problem}"))
}

fn played(scenario: &Scenario) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

#[test]
fn each_run_is_as_its_file_says() {
    let files = Path::new(env!("CARGO_MANIFEST_DIR")).join("cases");
    let mut count = 0;
    for file in files.read_dir().expect("there are some") {
        let file = file.expect("it can be read");
        // Each folder has tests of its own.
        if file.path().is_dir() {
            continue;
        }
        let name = file.file_name().into_string().expect("a plain name");
        let scenario = case(&name);
        assert!(
            !scenario.expect.is_empty() || !scenario.captions.is_empty(),
            "{name} says nothing"
        );
        assert_eq!(scenario.untrue(scenario.end()), [], "{name}");
        let session = played(&scenario);
        let verdicts = || session.verdicts(100_000).into_iter();
        let said: Vec<_> =
            verdicts().map(|report| (report.check.name(), report.verdict.name())).collect();
        assert!(scenario.is_met_by(&session), "{name}: {said:?}");
        count += 1;
    }
    assert!(count >= 5, "{count} files");
}

#[test]
fn what_a_cache_has_no_copy_of_it_does_not_hit() {
    let session = played(&case("invalidate-without-a-copy.json"));
    let view: CacheView = session.view(8).cache().cloned().expect("it is a cache lab");
    assert_eq!((view.metrics.hits, view.metrics.write_backs), (0, 1));
}
