//! The challenges tell right programs from wrong ones.
//!
//! `tests/challenges/NAME` holds right solutions, and `wrong.json` with bugs and cheats. Each of
//! those names the first seed that it fails, and the check. By default the first wrong program
//! for each check of a challenge is tried, and those that name one of their moments. With
//! `LOCKSTEP_ALL` all are. The step `compiled` makes the long samples of the right solutions.
//!
//! Row `lockstep challenge` of `measurements`: In the single trial with bugs from public reports,
//! the moments of 6 of 10 failures led to the faulty lines, and those of 2 did partly. The verdicts
//! are model-labelled.

use std::collections::BTreeSet;
use std::path::PathBuf;

use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::part::Selection;
use lockstep_core::labs::code::search::{DEFAULT_RUNS, Failure, attempt, attempt_part};
use lockstep_core::labs::code::{Challenge, Check, Finding, MANIFEST, Part};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_test_kit::sample::is_long_sample;
use lockstep_words::English;
use serde::Deserialize;

const N1: NodeId = NodeId(0);

/// A wrong program: a file, or a right solution with edits.
#[derive(Deserialize)]
struct Wrong {
    name: String,
    #[serde(alias = "base")]
    file: String,
    #[serde(default)]
    edits: Vec<(String, String)>,
    seed: u64,
    check: String,
    /// A part of the text of the failure's moments.
    moment: Option<String>,
    /// An older version of the test, which must still pass it with that seed.
    passes_version: Option<u8>,
}

fn folder(challenge: Challenge) -> PathBuf {
    [env!("CARGO_MANIFEST_DIR"), "challenges", challenge.name()].iter().collect()
}

fn read(challenge: Challenge, file: &str) -> String {
    std::fs::read_to_string(folder(challenge).join(file)).expect(file)
}

fn wrong_programs(challenge: Challenge) -> Vec<Wrong> {
    serde_json::from_str(&read(challenge, "wrong.json")).expect("wrong.json has its format")
}

fn passes_right_and_fails_wrong(challenge: Challenge) {
    assert_eq!(lockstep_sandbox::native::load(), Ok(()));
    let files = std::fs::read_dir(folder(challenge)).unwrap().map(|it| it.unwrap().file_name());
    let files = files.filter_map(|name| name.into_string().ok());
    let right: Vec<_> = files.filter(|name| name.starts_with("right-")).collect();
    assert!(right.len() >= if challenge == Challenge::Blank { 1 } else { 2 });
    let runs = if is_long_sample() { 20 } else { 1 };
    for file in right {
        let program = Program::new(&read(challenge, &file));
        for seed in 0..runs {
            let failure = attempt(challenge, &program, seed).failure;
            assert_eq!(failure.map(|it| it.sentence()), None, "{file}, seed {seed}");
        }
    }

    let mut tried_checks = BTreeSet::new();
    for Wrong { name, file, edits, seed, check, moment, passes_version } in
        wrong_programs(challenge)
    {
        let source = edits.iter().fold(read(challenge, &file), |source, (old, new)| {
            assert_eq!(source.matches(old).count(), 1, "{name}: {old}");
            source.replace(old, new)
        });
        assert!(seed < DEFAULT_RUNS, "{name} at seed {seed}");
        if !tried_checks.insert(check.clone()) && moment.is_none() && !is_long_sample() {
            continue;
        }
        let failure = attempt(challenge, &Program::new(&source), seed).failure;
        let failure = failure.expect(&name);
        assert_eq!(failure.violation.check.name(), check, "{name}");
        if let Some(sandbox) = passes_version {
            let old = attempt(challenge, &Program { sandbox, ..Program::new(&source) }, seed);
            assert_eq!(old.failure.map(|it| it.sentence()), None, "{name}");
        }
        if let Some(part) = moment {
            let (moments, names) = (failure.moments(), failure.trial.config.names());
            let lines = Vec::from_iter(moments.iter().flat_map(|moment| moment.lines(names)));
            assert!(lines.iter().any(|line| line.contains(&part)), "{name}: {lines:#?}");
            assert!((3..=5).contains(&moments.len()), "{name}: {lines:#?}");
            assert!(moments.is_sorted_by_key(|moment| moment.step), "{name}: {lines:#?}");
        }
    }

    // The starter fails soon, and not by an error.
    let starter = Program::new(challenge.starter());
    let failure = (0..20).find_map(|seed| attempt(challenge, &starter, seed).failure);
    let check = failure.expect("the starter fails").finding.check();
    assert_eq!(check == Check::NoError, challenge == Challenge::Blank, "{check:?}");
}

macro_rules! challenges {
    ($($test:ident: $challenge:ident,)+) => {
        $(#[test]
        fn $test() {
            passes_right_and_fails_wrong(Challenge::$challenge);
        })+

        const _: () = assert!([$(Challenge::$challenge),+].len() == Challenge::ALL.len());
    };
}

/// Returns a stand-in for a Go program, which prints one line at each event.
fn printer(line: &str) -> Program {
    let text = include_str!("../../core/sandbox/tests/printer.wat");
    let file = wat::parse_str(text.replace("LINE", &line.escape_default().to_string())).unwrap();
    let contents = lockstep_sandbox::go::meter::read(&file).unwrap();
    lockstep_sandbox::native::go::load(&contents).unwrap();
    Program::go(&contents.hash)
}

fn go_failure(line: &str) -> Failure {
    attempt(Challenge::RaftStore, &printer(line), 0).failure.unwrap()
}

#[test]
fn a_part_passes_only_with_a_whole_round_of_its_runs() {
    let (all, only_c) = (Selection::All, Selection::Only(Part::C));
    let said = |parts: Selection, first, passed, failure| {
        parts.verdicts(first, passed, failure).wording(English)
    };
    let (two, refuses) = (Part::A.runs() + Part::B.runs(), Finding::Refuses { node: N1, term: 1 });
    assert_eq!(said(all, 0, two - 1, None), "Part A passes.");
    assert_eq!(said(all, 0, two + 1, Some((Part::C, &refuses))), "Parts A and B pass; C fails.");
    let not_begun = Finding::NotBegun { part: Part::C, node: N1 };
    assert_eq!(said(only_c, 0, 0, Some((Part::C, &not_begun))), "Part C is not begun.");
    assert_eq!(said(all, 1, Part::A.runs() - 1, None), "No part was tested to its end.");
    assert_eq!(said(all, 5, all.round_runs(), None), "Parts A, B, C and D pass.");
    let untested = only_c.verdicts(0, 99, None).untested(English);
    assert!(untested.contains("part B (the log) and part D (snapshots)"), "{untested}");

    let seeds = Vec::from_iter((0..3 * Part::C.runs()).map(|run| only_c.seed(two + 1, run)));
    assert!(seeds.is_sorted_by(|a, b| a < b) && seeds[0] == two + 1, "{seeds:?}");
    assert!(seeds.iter().all(|seed| Part::of_seed(*seed).0 == Part::C), "{seeds:?}");
}

#[test]
fn a_run_of_a_part_is_a_link_and_a_file_and_needs_a_program_of_its_version() {
    let program = printer(r#"{"show":{"role":"follower","term":0}}"#);
    let failure = attempt_part(&program, 0).failure.unwrap();
    assert!(failure.sentence().starts_with("For 13 s, no leader lasted 3 s"), "{failure:?}");
    let (config, choices) = (Part::D.config(program), Part::D.sample_choices());
    let mut scenario = Scenario { config, choices, ..Scenario::default() };
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    scenario.config.declared_mut().unwrap().program.as_mut().unwrap().sandbox = 2;
    assert!(Scenario::from_json(&scenario.to_json()).is_err());
}

#[test]
fn a_raft_in_go_is_judged_only_by_what_it_states() {
    // In JavaScript, the first leader would fail for its lack of votes.
    let leads = go_failure(r#"{"show":{"role":"leader","term":1}}"#).sentence();
    assert_eq!(leads, "n2 became leader in term 1, in which n1 had already been leader.");
    // It need not show a log, and may apply an entry again.
    let repeats = go_failure(r#"{"show":{"role":"follower","term":0},"apply":{"index":1}}"#);
    assert!(repeats.sentence().contains("got no reply for 10 s"), "{}", repeats.sentence());
}

#[test]
fn each_check_has_a_wrong_program_that_it_catches() {
    let wrong = Challenge::ALL.into_iter().flat_map(wrong_programs);
    let mut failed: BTreeSet<String> = wrong.map(|it| it.check).collect();
    let skips = go_failure(r#"{"show":{"role":"follower","term":0},"apply":{"index":2}}"#);
    assert_eq!(skips.sentence(), "n1 applied index 2, but index 1 was next.");
    failed.insert(skips.violation.check.name().to_owned());
    assert_eq!(failed, MANIFEST.checks.iter().map(|check| check.name.to_owned()).collect());
}

mod long {
    use super::*;

    challenges! {
        blank: Blank,
        echo: Echo,
        exactly_once: ExactlyOnce,
        broadcast: Broadcast,
        causal_order: CausalOrder,
        register: Register,
        election: Election,
        one_decision: Decision,
        raft_store: RaftStore,
    }
}
