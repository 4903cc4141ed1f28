//! Tests of the log table's cells, and of the runs that open with it.

use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::run::Goal;

use super::view::summary_lines;
use super::*;

fn story(name: &str) -> Story {
    Story::ALL.into_iter().find(|story| story.name() == name).expect("the story exists")
}

#[test]
fn stories_about_logs_have_the_table_and_stories_about_elections_do_not() {
    let has_table = |name| is_about_logs(&story(name).scenario().open());
    for name in
        ["conflicting-log", "lost-write", "old-term-entry", "snapshot-race", "removed-server"]
    {
        assert!(has_table(name), "{name}");
    }
    for name in ["first-election", "split-vote", "bug-vote-twice", "maintenance"] {
        assert!(!has_table(name), "{name}");
    }
}

#[test]
fn the_last_column_shows_where_servers_disagree() {
    let at_end = |name, summary| {
        let scenario = story(name).scenario();
        let mut session = scenario.open();
        session.go(Goal::Moment(scenario.captions.last().expect("it has captions").at));
        let servers = session.view(16).servers;
        [0, 2].map(|server| summary_lines(summary, &servers[server]).join(" "))
    };
    assert_eq!(at_end("bug-two-changes-at-once", Summary::Members), ["n1 n2 n3 n4 n5", "n1 n2 n3"]);
    assert_eq!(at_end("bug-no-consistency-check", Summary::Applied), ["x=2@2 y=9", "x=2@1 y=9"]);
}
