//! Marking: results, one row for each student, flags, and the CSV.

use lockstep_core::exercise::{Assignment, Breach, BuiltIn, Difference};
use lockstep_core::lab::{Choice, TimedChoice};
use lockstep_core::marking::read::{Content, Link, Submission, Timestamp, Unreadable};
use lockstep_core::marking::{
    Class, Doubt, Entry, Group, Judgement, Outcome, Refusal, Row, Table, exercise_in,
    linked_scenario, matching_built_in,
};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;

const FILE: &str = r#"{ lockstep: 1, lab: "raft", until: "400ms",
    config: { servers: 3, clients: 0, election_timeout: ["5s", "6s"] },
    choices: [{ at: "20ms", timeout: "n1" }],
    exercise: {
        task: { en: "Leave the cluster without a leader.", id: "Buat klaster tanpa leader." },
        allow: [{ move: "crash", nodes: ["n1", "n2"] }], max_moves: 1, from: "100.5ms",
        goal: ["leader is nobody"],
    } }"#;

pub(super) fn exercise() -> Assignment {
    Assignment::new(&Scenario::from_json(FILE).unwrap()).unwrap()
}

fn crash(node: u8, time_us: u64) -> TimedChoice {
    (Moment::before(time_us), Choice::Crash(NodeId(node)))
}

fn hand_in(number: &str, moves: &[TimedChoice]) -> Scenario {
    let own =
        HandIn { student: number.into(), reason: "Because.".into(), tries: 2, ..HandIn::default() };
    exercise().for_student(number).hand_in(moves, own)
}

pub(super) fn right(number: &str) -> Scenario {
    hand_in(number, &[crash(0, 200_000)])
}

pub(super) fn wrong(number: &str) -> Scenario {
    hand_in(number, &[crash(1, 200_000)])
}

/// Returns a link with a move that is not allowed. It has as little merit as a wrong one.
pub(super) fn broken(number: &str) -> Scenario {
    hand_in(number, &[crash(2, 200_000)])
}

pub(super) fn changed(mut link: Scenario, change: impl FnOnce(&mut Scenario)) -> Scenario {
    change(&mut link);
    link
}

fn link(text: String) -> Link {
    Link { scenario: Scenario::decode(&text), text }
}

fn with(name: &str, content: Content) -> Submission {
    Submission { name: name.into(), content, ..Submission::default() }
}

fn named(name: &str, scenario: &Scenario) -> Submission {
    with(name, Content::Links(vec![link(scenario.encode())]))
}

fn numbered(number: &str, submission: Submission) -> Submission {
    Submission { student_number: Some(number.into()), ..submission }
}

fn identified(id: &str, submission: Submission) -> Submission {
    Submission { id: Some(id.into()), ..submission }
}

fn on_day(day: u8, submission: Submission) -> Submission {
    let time = Timestamp { year: 2026, month: 10, day, hour: 8, minute: 0, second: 0 };
    Submission { time: Some(time), ..submission }
}

fn class(submissions: impl IntoIterator<Item = Submission>) -> Class {
    let mut class = Class::default();
    class.add(submissions.into_iter().map(Entry::from).collect());
    class
}

fn marked(submissions: impl IntoIterator<Item = Submission>) -> Table {
    judged([submissions.into_iter().map(Entry::from).collect()])
}

/// Marks the entries of several files.
pub(super) fn judged(files: impl IntoIterator<Item = Vec<Entry>>) -> Table {
    let (exercise, mut class) = (exercise(), Class::default());
    files.into_iter().for_each(|entries| _ = class.add(entries));
    let judge = |link: &str| (link.to_owned(), Judgement::new(&exercise, link));
    class.judgements = class.unmarked().into_iter().map(judge).collect();
    Table::new(&exercise, &class)
}

fn results(table: &Table) -> Vec<(&str, &str)> {
    table.rows.iter().map(|row| (row.entry.label(), row.outcome.name())).collect()
}

fn row<'a>(table: &'a Table, label: &str) -> &'a Row {
    table.rows.iter().find(|row| row.entry.label() == label).expect(label)
}

fn flags(table: &Table, label: &str) -> Vec<String> {
    row(table, label).flags.iter().map(ToString::to_string).collect()
}

fn cause(table: &Table, label: &str) -> String {
    row(table, label).cause(&exercise()).unwrap()
}

#[test]
fn every_result_has_its_cause_and_attention_comes_first() {
    let paused = [(Moment::before(200_000), Choice::Pause(NodeId(0)))];
    let more_moves = |link: &mut Scenario| link.exercise.as_mut().unwrap().allow.max_moves = 9;
    let table = marked([
        named("Reached", &right("1")),
        named("Missed", &wrong("2")),
        with("Absent", Content::Nothing),
        with("Chatty", Content::NoLink),
        with("Photo", Content::Unreadable(Unreadable::Picture)),
        with("Cut", Content::Links(vec![link(right("3").encode()[..60].to_owned())])),
        named("Unnumbered", &right("")),
        named("Paused", &hand_in("4", &paused)),
        named("Other node", &hand_in("5", &[crash(2, 200_000)])),
        named("Early", &hand_in("6", &[crash(0, 50_000)])),
        named("Twice", &hand_in("7", &[crash(0, 200_000), crash(1, 210_000)])),
        named("Generous", &changed(right("8"), more_moves)),
        named("Short", &changed(right("9"), |link| link.until_us = 300_000)),
        named("Reseeded", &changed(right("10"), |link| link.seed = 5)),
    ]);
    let expected = [
        ("Reseeded", "wrong variant", "The run is not the variant of number 10."),
        ("Generous", "task differs", "Moves allowed: 9 in the link, 1 in the exercise."),
        ("Short", "task differs", "The link differs from the exercise in its end time."),
        ("Early", "move not allowed", "This move is too early: crash n1 at 50ms."),
        ("Other node", "move not allowed", "This move may not name n3: crash n3 at 200ms."),
        ("Paused", "move not allowed", "This kind of move is not allowed: pause n1 at 200ms."),
        ("Twice", "too many moves", "2 moves; the limit is 1."),
        ("Unnumbered", "no student number", "The link belongs to no student's variant."),
        (
            "Cut",
            "damaged link",
            "The link is cut short or garbled. If it is from a PDF, copy the link's address \
             there, not its text. Otherwise ask for it again.",
        ),
        ("Photo", "unreadable", ": this is a picture; the link is needed as text."),
        ("Chatty", "no link", "The hand-in holds no Lockstep link."),
        ("Absent", "nothing handed in", ""),
        ("Missed", "not reached", ""),
        ("Reached", "reached", ""),
    ];
    assert_eq!(results(&table), expected.map(|(name, result, _)| (name, result)));
    let causes = table.rows.iter().map(|row| row.cause(&exercise()).unwrap_or_default());
    assert_eq!(Vec::from_iter(causes), expected.map(|(.., cause)| cause));
    assert_eq!(Group::ALL.map(|group| table.group(group).len()), [12, 1, 1, 0]);
    assert_eq!(row(&table, "Unnumbered").judgement.as_ref().unwrap().is_reached(), Some(true));
    assert_eq!(row(&table, "Short").outcome, Outcome::Differs(Difference::End));
    assert_eq!(row(&table, "Twice").outcome, Outcome::Breach(Breach::TooMany));
}

#[test]
fn a_borrowed_link_names_its_owner_and_flags_both_rows() {
    let renumbered = |link: &mut Scenario| link.hand_in.as_mut().unwrap().student = "3".into();
    let table = marked([
        numbered("2", named("Bima", &right("A.01"))),
        named("Citra", &changed(right("A.01"), renumbered)),
        numbered("a 01", named("Ayu", &right("A.01"))),
    ]);
    let expected = [("Bima", "wrong variant"), ("Ayu", "reached"), ("Citra", "wrong variant")];
    assert_eq!(results(&table), expected);
    assert_eq!(cause(&table, "Bima"), "The link was made for number A.01, which belongs to Ayu.");
    assert_eq!(cause(&table, "Citra"), "The run is the variant of Ayu.");
    assert_eq!(flags(&table, "Ayu"), ["Same link as Bima."]);
    assert_eq!(flags(&table, "Bima"), ["Same link as Ayu."]);
    assert_eq!((table.reached_count(), table.group(Group::Attention).len()), (1, 3));
}

#[test]
fn of_equals_the_last_hand_in_counts_by_time_and_else_by_order() {
    let table = marked([
        on_day(13, numbered("1", named("Ayu", &wrong("1")))),
        on_day(12, numbered("01", named("ayu ", &broken("1")))),
        identified("m7", named("Bima", &broken("2"))),
        identified("m7", named("Bima", &wrong("2"))),
        identified("m7", with("Bima", Content::NoLink)),
        named("", &wrong("3")),
        named("", &right("3")),
    ]);
    assert_eq!(
        results(&table),
        [("Bima", "not reached"), ("Ayu", "not reached"), ("3", "reached")]
    );
    assert_eq!(row(&table, "Ayu").notes(), ["2 hand-ins; the best counts."]);
    assert_eq!(table.replaced_count(), 4);
}

#[test]
fn the_best_of_one_hand_in_s_links_counts_and_never_the_exercise_itself() {
    let links = [right("1"), wrong("1"), exercise().handout()].map(|it| link(it.encode()));
    let table = marked([with("Ayu", Content::Links(links.into()))]);
    assert_eq!(results(&table), [("Ayu", "reached")]);
    assert_eq!(table.rows[0].notes(), ["3 links; the best counts."]);
}

#[test]
fn neither_a_name_nor_a_copied_number_makes_two_students_one() {
    let row_count = |one, other| marked([one, other]).rows.len();
    assert_eq!(row_count(named("Ayu", &right("1")), named("Ayu", &right("2"))), 2);
    assert_eq!(row_count(with("Ayu", Content::NoLink), with("Ayu", Content::NoLink)), 2);
    assert_eq!(row_count(named("", &right("1")), named("", &right("1"))), 2);
    let with_id = |id| identified(id, numbered("1", named("Ayu", &right("1"))));
    assert_eq!(row_count(with_id("m1"), with_id("m2")), 2);
    let table = marked([named("Ayu", &right("1")), named("Bima", &wrong("1"))]);
    assert_eq!(flags(&table, "Ayu"), ["Same student number as Bima."]);
}

#[test]
fn a_mistyped_number_does_not_hide_a_classmate() {
    let table = marked([
        numbered("1", named("Bima", &right("2"))),
        numbered("1", named("Ayu", &right("1"))),
    ]);
    assert_eq!(results(&table), [("Bima", "wrong variant"), ("Ayu", "reached")]);
}

#[test]
fn a_join_under_another_name_or_none_is_flagged() {
    let own = |name, link| identified("m1", named(name, &link));
    let table = marked([own("Bima", right("1")), own("Ayu", right("1"))]);
    assert_eq!(flags(&table, "Ayu"), ["Replaces a hand-in under the name Bima."]);
    assert_eq!(table.rows[0].group(), Group::Attention);
    let listed = identified("m1", with("Bima", Content::Nothing));
    let table = judged([vec![listed.into()], vec![own("Ayu", right("1")).into()]]);
    assert_eq!(flags(&table, "Ayu"), ["Includes an entry under the name Bima."]);
    let table = marked([numbered("1", named("Ayu", &broken("1"))), named("", &wrong("1"))]);
    assert_eq!(table.rows[0].doubts, [Doubt::Order, Doubt::Unnamed]);
}

#[test]
fn identical_explanations_are_flagged_unless_they_are_short() {
    let pair = |reasons: [&str; 2]| {
        let student = |(number, reason): (&str, &str)| {
            let explain = |it: &mut Scenario| it.hand_in.as_mut().unwrap().reason = reason.into();
            named(number, &changed(right(number), explain))
        };
        flags(&marked(["1", "2"].into_iter().zip(reasons).map(student)), "2")
    };
    let reason = "The leader crashes, and nobody else times out before the end.";
    assert_eq!(pair([reason, &reason.to_uppercase().replace(',', "")]), ["Same explanation as 1."]);
    assert!(pair([reason, &reason.replace("end", "run ends")]).is_empty());
    assert!(pair(["I crashed the leader."; 2]).is_empty());
}

#[test]
fn a_class_list_adds_the_absent_and_their_numbers() {
    let listed = |id, number, name| identified(id, numbered(number, with(name, Content::Nothing)));
    let table = marked([
        identified("m1", named("Ayu", &right("1"))),
        identified("m2", named("Bima", &right("9"))),
        listed("m1", "1", "Ayu"),
        listed("m2", "2", "Bima"),
        listed("m3", "3", "Citra"),
    ]);
    let expected = [("Bima", "wrong variant"), ("Citra", "nothing handed in"), ("Ayu", "reached")];
    assert_eq!(results(&table), expected);
    assert_eq!(table.replaced_count(), 0);
}

#[test]
fn equal_times_are_flagged_only_if_they_are_irregular() {
    let pair = |time_us| {
        let student = |number| named(number, &hand_in(number, &[crash(0, time_us)]));
        flags(&marked(["1", "2"].map(student)), "2")
    };
    assert_eq!(pair(200_137), ["Same moves as 1, at the same microseconds."]);
    assert!(pair(201_000).is_empty(), "a round time");
    assert!(pair(100_500).is_empty(), "the earliest allowed time");
}

#[test]
fn a_flag_names_three_others_at_most_and_a_link_is_run_once() {
    let copy = named("", &right("1"));
    let copies = (0..2_000).map(|index| Submission { name: format!("S{index}"), ..copy.clone() });
    assert_eq!(class(copies.clone()).unmarked().len(), 1);
    assert_eq!(flags(&marked(copies), "S1"), ["Same link as S0, S2, S3 and 1996 more."]);
}

#[test]
fn a_link_without_a_judgement_is_not_marked_yet() {
    let mut class = class([named("Ayu", &right("1"))]);
    assert!(!class.add(vec![named("Ayu", &right("1")).into()]), "the same file again");
    assert_eq!(results(&Table::new(&exercise(), &class)), [("Ayu", "not marked yet")]);
}

#[test]
fn the_csv_has_the_unmet_goal_and_keeps_claims_apart() {
    let csv = marked([on_day(12, named("Zoë, S.", &wrong("2301140001")))]).to_csv(&exercise());
    let expected = format!(
        "\u{feff}claimed_name,claimed_number,course_id,result,goal_reached,needs_attention,cause,\
         flags,move_count,moves,setting,claimed_tries,claimed_reason,submitted,late,notes,source,\
         link,columns,number_verified\r\n\
         \"Zoë, S.\",2301140001,,not reached,no,no,Not met: leader is nobody (the \
         run answers n1).,,1,crash n2 at 200ms,,2,Because.,2026-10-12 08:00:00,,,,#{},,no\r\n",
        wrong("2301140001").encode(),
    );
    assert_eq!(csv, expected);
}

#[test]
fn a_spreadsheet_runs_no_cell_and_rounds_no_number() {
    let line = |number: &str, reason: &str| {
        let link = changed(right(number), |it| it.hand_in.as_mut().unwrap().reason = reason.into());
        let csv = marked([named("=Putri", &link)]).to_csv(&exercise());
        csv.lines().nth(1).unwrap().to_owned()
    };
    let reasons = [
        ("+1", "'+1"),
        ("-1", "'-1"),
        ("@A1", "'@A1"),
        ("\tx", "' x"),
        ("\rx", "' x"),
        (" =1", "' =1"),
        ("a;=1\n=2", "a;'=1 =2"),
    ];
    for (reason, cell) in reasons {
        assert!(line("1", reason).contains(&format!(",2,{cell},")), "{reason:?}");
    }
    for number in ["2010101100123456", "007", "12E5", "21.11.04"] {
        assert!(line(number, "").starts_with(&format!("'=Putri,'{number},")), "{number}");
    }
    assert!(line("A11.2021.007", "").starts_with("'=Putri,A11.2021.007,"));
}

#[test]
fn the_exercise_is_a_name_or_the_lecturer_s_link_and_never_a_hand_in() {
    let built_in = BuiltIn::all().next().unwrap();
    let address = format!("https://example.edu/lockstep/#exercise={}", built_in.name);
    for text in [built_in.name, &address, &built_in.scenario().encode()] {
        assert_eq!(linked_scenario(text), Ok(built_in.scenario()), "{text}");
    }
    let mistyped = linked_scenario(&built_in.name[1..]).unwrap_err();
    assert_eq!(mistyped.instead, [built_in.name]);
    assert_eq!(exercise_in(&right("1")), Err(Refusal::HandIn));
    assert_eq!(exercise_in(&right("")), Err(Refusal::HandIn));
    assert_eq!(exercise_in(&Scenario::default()), Err(Refusal::NoExercise));
}

#[test]
fn a_hand_in_of_a_built_in_exercise_matches_that_one() {
    for built_in in BuiltIn::all() {
        let own = HandIn { student: "7".into(), ..HandIn::default() };
        let link = built_in.assignment().for_student("7").hand_in(&[], own).encode();
        assert_eq!(matching_built_in(&[&link]), Some(built_in));
    }
    assert_eq!(matching_built_in(&[&right("1").encode()]), None);
}
