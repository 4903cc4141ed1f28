//! Decisions that a reader makes for a node: in files and links, and at any moment of a run.

use lockstep_core::lab::{Choice, Lab, Session};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::random::RandomStream;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment};
use lockstep_test_kit::sample;

/// A leader that is cut off from its followers, and has taken a write.
const ALONE: &str = "{ at: '1ms', timeout: 'n1' },
    { at: '100ms', partition: [['n1'], ['n2', 'n3', 'n4', 'n5']] },
    { at: '101ms', client: 'c1', put: ['x', '1'] }";

fn read(lab: &str, choices: &str) -> Result<Scenario, String> {
    let file = format!("{{ lockstep: 1, until: '200ms', lab: '{lab}', choices: [{choices}] }}");
    Scenario::from_json(&file).map_err(|problem| problem.to_string())
}

fn play(scenario: &Scenario) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

#[test]
fn a_leader_commits_as_told_and_a_follower_does_not() {
    for (node, index, ignored) in [("n1", 1, 0), ("n2", 0, 1)] {
        let told = format!("{{ at: '190ms', overrule: '{node}', decision: 'commit', with: 1 }}");
        let session = play(&read("raft", &format!("{ALONE}, {told}")).unwrap());
        let found = (session.view(1).servers[0].commit_index, session.ignored().len());
        assert_eq!(found, (index, ignored), "{node}");
    }
}

#[test]
fn a_decision_is_written_as_it_is_read() {
    for (lab, choice) in [
        ("raft", "decision: 'commit', with: 3"),
        ("raft", "decision: 'accept', removes: [1, 32]"),
        ("raft", "decision: 'accept', removes: []"),
        ("locks", "decision: 'grant'"),
        ("cache", "decision: 'shared', with: 7"),
    ] {
        let scenario = read(lab, &format!("{{ at: '2ms', overrule: 'n2', {choice} }}")).unwrap();
        assert_eq!(Scenario::from_json(&scenario.to_json()).unwrap().choices, scenario.choices);
        assert_eq!(Scenario::decode(&scenario.encode()).unwrap().choices, scenario.choices);
    }
}

#[test]
fn a_wrong_decision_is_refused_with_its_place() {
    for (lab, choice, place) in [
        ("raft", "decision: 'comit'", "choices[0].decision"),
        ("raft", "decision: 'accept'", "choices[0].removes"),
        ("raft", "decision: 'accept', removes: [2, 0]", "choices[0].removes[1]"),
        ("raft", "decision: 'commit', with: 5000000000", "choices[0].with"),
        ("paxos", "decision: 'commit'", "choices[0].overrule"),
    ] {
        let problem = read(lab, &format!("{{ at: '2ms', overrule: 'n1', {choice} }}")).unwrap_err();
        assert!(problem.contains(place), "{choice}: {problem}");
    }
}

mod long {
    use super::*;

    #[test]
    fn no_decision_at_any_moment_of_a_story_breaks_an_assertion() {
        for lab in [Lab::Raft, Lab::Locks, Lab::Cache] {
            let mut taken = 0;
            for story in sample::stories().filter(|it| it.section().lab() == lab) {
                let (scenario, luck) =
                    (story.in_english(), RandomStream::new(sample::hash_of(story)));
                let (mut session, decisions) = (scenario.open(), lab.decisions());
                let (nodes, end_us) = (session.names().count(), scenario.end().time_us);
                for nth in 1..=40 {
                    session.go(Goal::Moment(Moment::before(end_us * nth / 40)));
                    let draw = |which, count: u64| luck.between(nth, which, 0, count - 1);
                    session.act(Choice::Overrule {
                        node: NodeId(draw(0, nodes.into()).try_into().unwrap()),
                        decision: decisions[usize::try_from(draw(1, 4)).unwrap() % decisions.len()],
                        operand: draw(2, 16).try_into().unwrap(),
                    });
                }
                session.go(Goal::Moment(Moment::before(end_us + 500 * MILLISECOND_US)));
                drop((session.checks(), session.view(16)));
                taken += 40_usize.saturating_sub(session.ignored().len());
            }
            assert!(taken > 20, "{lab:?}: only {taken} decisions were taken");
        }
    }
}
