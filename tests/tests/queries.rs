//! Queries: what a run offers to be asked, it answers.

use lockstep_core::lab::query::{NOTHING, topic};
use lockstep_core::lab::{Lab, Session};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

/// A story at its end.
fn played(story: Story) -> Session {
    let scenario = story.scenario();
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(scenario.until_us)));
    session
}

fn words(queries: &[String]) -> Vec<&str> {
    queries.iter().filter_map(|query| query.split(' ').next()).collect()
}

#[test]
fn every_lab_offers_queries_that_its_run_answers() {
    for lab in Lab::with_protocol() {
        let story = Story::of_lab(lab).next();
        let session = played(story.expect("every lab has stories"));
        let queries = session.queries();
        assert!((3..=60).contains(&queries.len()), "{lab:?}: {queries:?}");
        for query in &queries {
            assert_ne!(session.answer(query), NOTHING, "{lab:?}: {query}");
            assert!(topic(lab, session.names(), query, false).is_ok(), "{lab:?}: {query}");
        }
        let mut different = queries.clone();
        different.sort();
        different.dedup();
        assert_eq!(different.len(), queries.len(), "{lab:?}: a query is offered once");
    }
}

#[test]
fn what_tells_most_is_offered_first() {
    let session = played(story!("first-election"));
    let queries = session.queries();
    assert_eq!(queries[0], "leader");
    let leader = session.answer("leader");
    assert_eq!(queries[1], format!("role {leader}"), "and not that of a follower");
    let all = words(&queries);
    assert!(["committed", "term", "told", "check"].into_iter().all(|word| all.contains(&word)));
    let session = played(story!("cache-silent-upgrade"));
    assert!(session.queries()[0].starts_with("state n"));
}
