//! Problems: what each kind promises over many seeds, and that a kind never changes.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use lockstep_core::problems::{
    Address, Answer, Cell, Deal, Kind, Lesson, Part, Request, Row, Sequel, Set, Statement, Work,
};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::digest::Digest;
use lockstep_core::sim::run::Goal;
use lockstep_core::words::English;
use lockstep_test_kit::sample;

use crate::problems_by_card as by_card;

fn deal(kind: Kind, seed: u64) -> Deal {
    Address { kind, seed }.deal(None, English)
}

/// Opens a scenario by its link, and runs it to its end.
fn replayed(scenario: &Scenario) -> lockstep_core::lab::Session {
    let opened = Scenario::decode(&scenario.encode()).unwrap();
    let mut session = opened.open();
    session.go(Goal::Moment(opened.end()));
    assert!(opened.is_met_by(&session) && session.ignored().is_empty(), "{}", opened.encode());
    session
}

#[test]
fn addresses_are_read_as_they_are_written() {
    for kind in Kind::ALL {
        let address = Address { kind, seed: u64::MAX };
        let link = format!("https://example.org/lockstep/#{address}");
        assert_eq!(Request::read(&link).unwrap().unwrap().first(0), address);
    }
    let set = Set::new(Kind::ALL.into(), 20, u32::MAX).unwrap();
    assert_eq!(Set::read(&set.to_string()), Some(Ok(set)));
    let refusal = |link| Request::read(link).unwrap().unwrap_err().to_string();
    assert!(refusal("problem=raft-voet").contains("raft-vote"));
    assert!(refusal("problem=raft-vote&seed=-1").starts_with("seed"));
    for (set, cause) in [
        ("raft-vote_0_1", "1 to 20 problems"),
        ("raft-vote_21_1", "1 to 20 problems"),
        ("raft-vote_300_1", "1 to 20 problems"),
        ("raft-vote_5_4294967296", "salt: must lie between"),
        ("raft-vote_raft-voet_5_1", "\"raft-voet\""),
        ("raft-vote_raft-vote_5_1", "more than once"),
        ("5_1", "KINDS_COUNT_SALT"),
        ("", "KINDS_COUNT_SALT"),
    ] {
        let refusal = Set::read(&format!("problems={set}")).unwrap().unwrap_err().to_string();
        assert!(refusal.contains(cause), "{set}: {refusal}");
    }
}

#[test]
fn each_student_place_and_try_has_a_problem_of_its_own_which_never_changes() {
    let set = Set::new(vec![Kind::RaftVote, Kind::PaxosValue], 4, 9).unwrap();
    let cases = [("7", 0, 0), ("8", 0, 0), ("7", 1, 0), ("7", 0, 1)];
    let problems =
        cases.map(|(student, place, tries)| set.problem(student, place, tries).to_string());
    assert_eq!(
        problems,
        [
            "problem=raft-vote&seed=3446095506",
            "problem=raft-vote&seed=2908826176",
            "problem=paxos-value&seed=3334766203",
            "problem=raft-vote&seed=3168140929"
        ]
    );
    assert_eq!(set.problem("0-07", 1, 0), set.problem("7", 1, 0));
}

#[test]
fn work_is_stored_as_text_and_a_damaged_end_is_dropped() {
    let mut work = Work::default();
    for is_right in [false, true, false] {
        work.add(Answer(5), is_right);
    }
    assert_eq!((work.next(), work.tries()), ((1, 1), 3));
    assert_eq!(Work::read(&format!("{work},x")), work);
}

/// Holds the answers and the runs of 50 seeds. Marking deals a released kind again, so its line in
/// `tests/links/problems.txt` never changes.
#[test]
fn a_kind_never_changes() {
    let mut lines = String::new();
    for kind in Kind::ALL {
        let mut digest = Digest::new();
        for Deal { right, scenario, .. } in (0..50).map(|seed| deal(kind, seed)) {
            digest.word(right.0.into());
            digest.word(replayed(&scenario).digest());
        }
        writeln!(lines, "{} {:016x}", kind.name(), digest.value()).unwrap();
    }
    assert_eq!(lines, include_str!("../links/problems.txt"));
}

#[test]
fn a_problem_names_the_rule_by_which_it_is_judged() {
    for kind in Kind::ALL {
        let rule = match kind {
            Kind::RaftVote | Kind::RaftWin | Kind::RaftAppend | Kind::RaftCommit => "Raft's rule",
            Kind::Linearizable | Kind::TwoWriters => "must take effect at one instant",
            Kind::LockRequest => "No request passes a waiter that conflicts with it",
            Kind::MesiAccess => "A directory keeps the copies coherent",
            Kind::PaxosValue => "the rule of Paxos",
            Kind::CommitTimeout | Kind::CommitRestart => "two-phase commit",
            Kind::QuorumRead => "returns the highest version",
            Kind::ClockStamp => "Each send and each receipt is an event",
            Kind::Concurrent => "neither happened before the other",
            Kind::ConsistentCut => "so that it is consistent",
            Kind::BusAccesses => "MESI caches snoop on a bus",
            Kind::PbftPhase => "In PBFT with a quorum of",
        };
        let Statement { setting, question, .. } = deal(kind, 1).statement;
        assert!(setting.contains(rule) || question.contains(rule), "{setting} {question}");
    }
}

const SAFE: &str = "That would be safe";

#[test]
fn an_old_entry_that_every_server_has_is_called_safe_but_not_committed() {
    let problem = Address { kind: Kind::RaftCommit, seed: 18 };
    let Deal { right, lesson, .. } = problem.deal(Some(Answer::of(3)), English);
    let lesson = lesson.unwrap();
    assert_eq!(right, Answer::of(0));
    assert!(lesson.remark.contains(SAFE) && lesson.sequel.is_none(), "{}", lesson.remark);
}

mod long {
    use lockstep_core::lab::Session;
    use lockstep_core::lab::faults::{RandomOptions, draw};
    use lockstep_core::question::{Question, cut};
    use lockstep_core::scenario::show::Show;
    use lockstep_core::sim::time::Moment;

    use super::*;

    /// Returns the answer of a student who ticks every row, and lets no cache lose its copy.
    fn bold(statement: &Statement, right: Answer) -> Answer {
        let pick = |row: &Row| match &row.cells[..] {
            [now, next @ ..] if row.part == Part::Choice => {
                let is_subject = statement.question.starts_with(&row.name);
                let is_picked = |it: &&Cell| {
                    if is_subject { right.has(it.pick.unwrap()) } else { it.text == now.text }
                };
                next.iter().find(is_picked)?.pick
            }
            _ => row.pick,
        };
        Some(statement.board.rows.iter().filter_map(pick).collect())
            .filter(|it| *it != Answer::NONE)
            .unwrap_or(right)
    }

    /// Situations that differ only in the nodes' names count as different.
    ///
    /// Row `problems::long` of `measurements`: Different situations in 200 seeds of a problem: 200
    /// for `raft-vote`, `clock-stamp`, `concurrent` and `consistent-cut`; 199 for `raft-win` and
    /// `paxos-value`; 197 for `raft-append`, `raft-commit` and `quorum-read`. `linearizable` has
    /// 195, `lock-request` 174, `two-writers` 171, `pbft-phase` 163 and `bus-accesses` 151.
    /// Row `problems::long` of `measurements`: Seeds of 200 for which a problem's best fixed answer
    /// is right (target: at most 100): `commit-timeout` 90, `commit-restart` 80, `lock-request` 80,
    /// `raft-commit` 79, `paxos-value` 76, `raft-append` 70, `two-writers` 70, `quorum-read` 45,
    /// `consistent-cut` 42, `raft-vote` 28, `raft-win` 21, `mesi-access` 21, `bus-accesses` 12,
    /// `concurrent` 10, `clock-stamp` 5. `linearizable` and `pbft-phase` have the most.
    #[test]
    #[expect(clippy::print_stdout, reason = "`--nocapture` shows the counts")]
    fn the_card_agrees_no_check_fails_and_no_fixed_answer_does_well() {
        // A quarter of the seeds would leave the share of an answer to chance.
        let (seeds, replays) = (200, sample::runs(200));
        for kind in Kind::ALL {
            let (mut answers, mut situations) = (BTreeMap::new(), BTreeSet::new());
            for seed in 0..seeds {
                let Deal { statement, right, scenario, .. } = deal(kind, seed);
                assert_eq!(
                    by_card::answer(kind, &statement),
                    right,
                    "{kind:?} {seed}: {statement:#?}"
                );
                assert!(scenario.expect.is_empty(), "{kind:?} {seed}: {:?}", scenario.expect);
                if seed < replays {
                    replayed(&scenario);
                }
                *answers.entry(right).or_insert(0) += 1;
                situations.insert(format!(
                    "{:?}{}{}",
                    statement.board, statement.setting, statement.question
                ));
            }
            let best = answers.into_values().max().unwrap();
            println!("{}: {} situations, best fixed answer {best}", kind.name(), situations.len());
            assert!(2 * best <= seeds, "{kind:?}: {best}");
        }
    }

    #[test]
    #[expect(clippy::print_stdout, reason = "`--nocapture` shows the counts")]
    fn ask_agrees_with_the_card_on_random_runs() {
        let mut counts = BTreeMap::<_, u32>::new();
        for lab in BTreeSet::from_iter(Kind::ALL.map(Kind::lab)) {
            for seed in 0..sample::runs(200) {
                let trial = draw(seed, RandomOptions { lab, wild: false, bug: None }).trial;
                let mut session = Session::open(&trial.config, trial.seed, trial.choices);
                // Most kinds need short logs, so the cuts are early: after a fault, and at any
                // step.
                let fault = session
                    .choices()
                    .get(usize::try_from(seed % 8).unwrap())
                    .map(|it| it.0.time_us);
                let goals = fault.map(|time_us| Goal::Moment(Moment::after(time_us + 1)));
                for goal in goals.into_iter().chain([Goal::Steps(5 + seed * 7 % 150)]) {
                    session.go(goal);
                    let run = cut(&session, session.moment(), Show::default());
                    for (form, posed) in Question::offers(&run, English) {
                        let kind = form.kind().unwrap();
                        let question = Question {
                            id: "a".into(),
                            run: Some(run.clone().into()),
                            form,
                            ..Question::default()
                        };
                        if kind != Kind::Linearizable {
                            let by_card = by_card::answer(kind, &posed.statement);
                            assert_eq!(
                                by_card, posed.right,
                                "{kind:?} {seed}: {:#?}",
                                posed.statement
                            );
                        }
                        let count = counts.entry(kind.name()).or_default();
                        *count += 1;
                        if *count % 16 == 1 {
                            let read = Question::read(&question.link()).unwrap().unwrap();
                            assert_eq!(
                                read.pose(None, English),
                                Ok(Some(posed)),
                                "{kind:?} {seed}"
                            );
                        }
                    }
                }
            }
        }
        println!("{counts:?}");
        assert!(counts.len() >= 7, "{counts:?}");
    }

    /// Random runs use several lines and requests, so they never fit this kind.
    #[test]
    fn ask_offers_the_table_of_a_runs_accesses_and_agrees_with_the_card() {
        for seed in 0..sample::runs(200) {
            let dealt = deal(Kind::BusAccesses, seed);
            let mut session = dealt.scenario.open();
            session.go(Goal::Moment(Moment::after(dealt.scenario.until_us)));
            let offers =
                Question::offers(&cut(&session, session.moment(), Show::default()), English);
            let offer = offers.iter().find(|it| it.0.kind() == Some(Kind::BusAccesses));
            let (_, posed) = offer.unwrap_or_else(|| panic!("{seed}: it is not offered"));
            let by_card = by_card::answer(Kind::BusAccesses, &posed.statement);
            assert_eq!([posed.right, by_card], [dealt.right; 2], "{seed}");
        }
    }

    fn does_harm(kind: Kind, seed: u64, given: Answer) -> bool {
        let lesson = Address { kind, seed }.deal(Some(given), English).lesson.unwrap();
        matches!(lesson.sequel, Some(Sequel::Harm(run)) if !run.expect.is_empty())
    }

    #[test]
    fn every_answer_with_an_owner_beside_another_copy_or_with_a_copy_too_many_is_played() {
        for seed in (0..sample::runs(24)).chain([8201]) {
            let right = deal(Kind::MesiAccess, seed).right;
            // I, S, E and M are 0 to 3.
            for states in (0..64_u8).map(|it| [it / 16, it / 4 % 4, it % 4]) {
                let has_rival = states.iter().any(|it| *it >= 2)
                    && states.iter().filter(|it| **it > 0).count() > 1;
                let given: Answer = (0..).zip(states).map(|(node, it)| 4 * node + it).collect();
                let mut wrong = given.minus(right).picks().peekable();
                // Every wrong state is a copy in a cache that should have none.
                let has_extra = wrong.peek().is_some() && wrong.all(|it| right.has(it / 4 * 4));
                if has_rival || has_extra {
                    assert!(does_harm(Kind::MesiAccess, seed, given), "{seed}: {states:?}");
                }
            }
        }
    }

    #[test]
    fn every_commit_of_an_entry_that_only_a_minority_stores_is_played() {
        let mut played = 0;
        for seed in 0..sample::runs(80) {
            let Deal { statement, scenario, .. } = deal(Kind::RaftCommit, seed);
            let servers = replayed(&scenario).view(16).servers;
            for cell in &statement.board.rows[1].cells {
                let entries = servers.iter().filter_map(|it| it.log.get(usize::from(cell.column)));
                if entries.filter(|it| it.term.to_string() == cell.text).count() < 3 {
                    assert!(
                        does_harm(Kind::RaftCommit, seed, Answer::of(cell.pick.unwrap())),
                        "{seed}"
                    );
                    played += 1;
                }
            }
        }
        assert!(played > 5, "{played}");
    }

    /// Tries the answers that differ from the right one by a tap. An answer is not played if it is
    /// too cautious, or if its run shows no harm. Kinds that ask about the past play none.
    ///
    /// Row `problems::long` of `measurements`: Answers that are wrong by one tap and are played as
    /// a run, in 24 seeds of a problem: `raft-vote` 8 of 138, `raft-win` 58 of 144, `raft-append`
    /// 48 of 159, `raft-commit` 20 of 110, `lock-request` 22 of 48, `mesi-access` 19 of 406,
    /// `paxos-value` 32 of 48, `commit-timeout` 36 of 48, `quorum-read` 45 of 72.
    #[test]
    #[expect(clippy::print_stdout, reason = "`--nocapture` shows the counts")]
    fn every_wrong_answer_has_a_lesson_whose_run_replays() {
        for kind in Kind::ALL {
            let (mut played, mut wrong) = (0, 0);
            // In some kinds few wrong answers do harm at once, so a quarter of the seeds has none.
            for seed in 0..24 {
                let Deal { statement, right, .. } = deal(kind, seed);
                let toggled = |pick| match statement.nothing {
                    Some(_) if !statement.buttons.contains(&pick) => {
                        Answer(right.0 ^ Answer::of(pick).0)
                    }
                    _ => Answer::of(pick),
                };
                let picks = 0..statement.picks.len().try_into().unwrap();
                for given in
                    picks.map(toggled).chain([bold(&statement, right)]).filter(|it| *it != right)
                {
                    let lesson = Address { kind, seed }.deal(Some(given), English).lesson.unwrap();
                    wrong += 1;
                    match &lesson.sequel {
                        Some(Sequel::Harm(run) | Sequel::Proof(run)) => {
                            played += 1;
                            let is_proof = matches!(lesson.sequel, Some(Sequel::Proof(_)));
                            let waits = lesson.remark.contains("forever");
                            assert!(is_proof || waits || !run.expect.is_empty(), "{kind:?} {seed}");
                            assert_eq!(run.captions.len(), 2);
                            replayed(run);
                        }
                        Some(Sequel::Bug(bug)) => {
                            let name = format!("bug-{}", bug.replace('_', "-"));
                            assert!(
                                Story::ALL.iter().any(|it| it.name().ends_with(&name)),
                                "{bug}"
                            );
                        }
                        // `every_possible_answer_is_told_its_own_mistake` reads the remarks.
                        None => {}
                    }
                }
            }
            println!("{}: {played} of {wrong} wrong answers are played", kind.name());
            assert_eq!(played == 0, UNPLAYED.contains(&kind), "{kind:?}");
        }
    }

    /// The kinds that ask about the past, so that no answer can act on their run.
    const UNPLAYED: [Kind; 8] = [
        Kind::Linearizable,
        Kind::TwoWriters,
        Kind::ClockStamp,
        Kind::Concurrent,
        Kind::ConsistentCut,
        Kind::BusAccesses,
        Kind::PbftPhase,
        Kind::CommitRestart,
    ];

    /// Lists every complete answer that taps can reach.
    fn possible(statement: &Statement) -> Vec<Answer> {
        let picks = statement.tappable().picks().chain(statement.buttons.iter().copied());
        let (mut reached, mut open) = (BTreeSet::from([Answer::NONE]), vec![Answer::NONE]);
        while let Some(picked) = open.pop() {
            let next = picks.clone().map(|pick| statement.after_tap(picked, pick));
            open.extend(next.filter(|it| reached.insert(*it)));
        }
        reached.into_iter().filter(|it| statement.is_complete(*it)).collect()
    }

    #[test]
    fn every_possible_answer_is_told_its_own_mistake() {
        for kind in Kind::ALL {
            for seed in (0..sample::runs(4)).chain([37]) {
                let Deal { statement, right, .. } = deal(kind, seed);
                let mut answers = possible(&statement);
                assert!(answers.extract_if(.., |it| *it == right).count() == 1, "{kind:?} {seed}");
                let (lessons, mut named) =
                    (Address { kind, seed }.lessons(&answers, English), BTreeSet::new());
                for (given, Lesson { remark, .. }) in answers.into_iter().zip(lessons) {
                    let place =
                        format!("{kind:?} {seed}, {}: {remark}", statement.name(given, English));
                    // A misconception gives one answer, so no second one may be blamed on it.
                    let mistake =
                        remark.strip_prefix("You have chosen ").and_then(|it| it.split('.').next());
                    assert!(mistake.is_none_or(|it| named.insert(it.to_owned())), "{place}");
                    assert!(remark.ends_with(['.', '”']), "{place}");
                    // Only an answer that leaves something out is cautious.
                    let is_bold = statement.nothing.is_some()
                        && statement.buttons.is_empty()
                        && statement.choices().next().is_none()
                        && given.minus(right) != Answer::NONE;
                    assert!(!(is_bold && remark.contains("too cautious")), "{place}");
                }
            }
        }
    }
}
