//! Homework in code: its hand-ins, the lecturer's test, and the table.

use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::Challenge;
use lockstep_core::marking::read::{Unreadable, read, read_folder};
use lockstep_core::marking::{
    Class, CodeTest, Doubt, Entry, Likeness, Missing, Outcome, Row, Table, code_hand_in,
    linked_program,
};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::HandIn;

/// Passes the blank challenge, and no other.
const SILENT: &str = "on('request', () => {});";
const THROWS: &str = "throw new Error('=1+1\\n<b>');";
const TEST: CodeTest = CodeTest::new(Challenge::Blank, 9, 1);

fn hand_in(challenge: Challenge, source: &str, number: &str) -> Scenario {
    let own = HandIn { student: number.into(), reason: "Because.".into(), ..HandIn::default() };
    code_hand_in(challenge, Program::new(source), own)
}

fn marked(test: &CodeTest, entries: Vec<Entry>) -> Table {
    let mut class = Class::default();
    class.add(entries);
    let judge = |link: &str| {
        let failure = linked_program(link).and_then(|it| test.first_failure(&it, 0..test.runs));
        (link.to_owned(), test.judgement(link, failure.as_ref()))
    };
    while let links @ [_, ..] = &class.unmarked()[..] {
        let judgements = Vec::from_iter(links.iter().copied().map(judge));
        class.judgements.extend(judgements);
    }
    Table::of_code(&class)
}

/// Marks a form with a name, a number and a link in each row.
fn marked_form(test: &CodeTest, rows: &[(&str, &str, Scenario)]) -> Table {
    let line = |(name, number, it): &(_, _, Scenario)| format!("{name},{number},#{}", it.encode());
    let form = format!("Name,NIM,Link\n{}", Vec::from_iter(rows.iter().map(line)).join("\n"));
    marked(test, read("form.csv", form.as_bytes()).unwrap().into_iter().map(Entry::from).collect())
}

fn row<'a>(table: &'a Table, name: &str) -> &'a Row {
    table.rows.iter().find(|row| row.entry.name == name).expect(name)
}

#[test]
fn a_hand_in_of_code_needs_no_exercise_and_any_other_does() {
    let scenario = hand_in(Challenge::Echo, SILENT, "7");
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    let without_code = Scenario { hand_in: scenario.hand_in, ..Scenario::default() };
    assert!(Scenario::decode(&without_code.encode()).is_err());
}

#[test]
fn only_the_code_is_taken_from_a_link_and_a_failing_row_has_its_run() {
    let test = CodeTest { challenge: Challenge::Echo, ..TEST };
    let easy = Scenario { seed: 5, until_us: 1, ..hand_in(Challenge::Blank, SILENT, "1") };
    let table = marked_form(&test, &[("Ayu", "1", easy)]);
    let code = table.rows[0].code().unwrap();
    let failure = code.failure.as_ref().unwrap();
    assert_eq!((failure.seed, &*failure.check), (9, "code_progress"));
    let run = Scenario::decode(&code.run).unwrap();
    assert_eq!((run.seed, Challenge::of(&run.config)), (9, Some(Challenge::Echo)));
    let mut session = run.open();
    while !session.work(u64::MAX) {}
    assert!(!run.is_met_by(&session), "its run fails a check");
}

#[test]
fn a_form_gives_results_flags_and_a_csv_that_stays_text() {
    let spaced = SILENT.replace(' ', "  ");
    let table = marked_form(
        &TEST,
        &[
            ("Ayu", "1", hand_in(Challenge::Blank, SILENT, "1")),
            ("Ayu", "1", hand_in(Challenge::Echo, THROWS, "1")),
            ("Bima", "2", hand_in(Challenge::Blank, &spaced, "2")),
            ("Citra", "3", hand_in(Challenge::Echo, THROWS, "8")),
            ("Dewi", "4", Scenario { seed: 4, ..Scenario::default() }),
        ],
    );
    let [ayu, bima, citra, dewi] = ["Ayu", "Bima", "Citra", "Dewi"].map(|it| row(&table, it));
    let outcomes = [ayu, bima, citra, dewi].map(|row| row.outcome.name());
    assert_eq!(outcomes, ["passed", "passed", "failed", "no code"]);
    assert!(ayu.has_other_task, "her later link is for another challenge");
    assert_eq!(Vec::from_iter(bima.flags.iter().map(ToString::to_string)), ["Same code as Ayu."]);
    assert_eq!(citra.doubts, [Doubt::OtherNumber]);
    assert_eq!(citra.notes(), ["The link was made for the challenge echo."]);
    let csv = table.to_code_csv(&TEST);
    let line = csv.lines().find(|line| line.starts_with("Citra")).unwrap();
    assert!(line.starts_with("Citra,3,,failed,yes,code_no_error,") && csv.lines().count() == 5);
    assert!(line.contains(&format!(",blank,9,1,#{},#", citra.code().unwrap().run)), "{line}");
}

#[test]
fn code_is_tested_newest_first_until_one_link_passes() {
    let sources = ["// Never tested.", SILENT, THROWS];
    let links = sources.map(|source| hand_in(Challenge::Blank, source, "1").encode());
    let form = format!("Name,Link\nAyu,#{}", links.join("\nAyu,#"));
    let mut class = Class::default();
    class.add(read("form.csv", form.as_bytes()).unwrap().into_iter().map(Entry::from).collect());
    for link in [&links[2], &links[1]] {
        assert_eq!(class.unmarked(), [link]);
        assert_eq!(Table::of_code(&class).rows[0].outcome, Outcome::NotMarked);
        let failure = TEST.first_failure(&linked_program(link).unwrap(), 0..1);
        class.judgements.insert(link.clone(), TEST.judgement(link, failure.as_ref()));
    }
    assert!(class.unmarked().is_empty());
    let row = &Table::of_code(&class).rows[0];
    assert_eq!((&row.outcome, row.link()), (&Outcome::Passed, Some(&*links[1])));
}

#[test]
fn javascript_files_are_hand_ins() {
    let utf16 = Vec::from_iter("\u{feff}".encode_utf16().chain(SILENT.encode_utf16()));
    let utf16 = Vec::from_iter(utf16.into_iter().flat_map(u16::to_le_bytes));
    let (long, starter) = ("x".repeat(Program::MAX_BYTES + 1), Challenge::Blank.starter());
    let files = [
        ("Ayu_11_assignsubmission_file/node.js", SILENT.as_bytes()),
        ("Bima_12_assignsubmission_file/NODE.JS", &utf16),
        ("Citra_13_assignsubmission_file/a.js", THROWS.as_bytes()),
        ("Citra_13_assignsubmission_file/b.js", b"syntax error"),
        ("Dewi.js", long.as_bytes()),
        ("Eka.js", starter.as_bytes()),
        ("Gita.js", starter.as_bytes()),
    ];
    let submissions = read_folder("class", &files, &[]).unwrap().submissions;
    let table = marked(&TEST, submissions.into_iter().map(Entry::from).collect());
    let likenesses = |name| Vec::from_iter(row(&table, name).flags.iter().map(|it| it.likeness));
    assert_eq!(row(&table, "Bima").outcome, Outcome::Passed);
    assert_eq!((likenesses("Ayu"), likenesses("Eka")), (vec![Likeness::Code], vec![]));
    assert_eq!(row(&table, "Citra").doubts, [Doubt::RivalLinks]);
    let too_large = Outcome::Missing(Missing::Unreadable(Unreadable::TooLarge));
    assert_eq!(row(&table, "Dewi").outcome, too_large);
}

const ECHO: &str = include_str!("../challenges/echo/right-async.js");

/// Marks a folder for the challenge `echo`.
fn marked_folder(files: &[(&str, &str)]) -> Table {
    let files = Vec::from_iter(files.iter().map(|(path, text)| (*path, text.as_bytes())));
    let entries =
        read_folder("class", &files, &[]).unwrap().submissions.into_iter().map(Entry::from);
    marked(&CodeTest { challenge: Challenge::Echo, ..TEST }, entries.collect())
}

/// Lists each student's name, and whether the code has passed.
fn passes(table: &Table) -> Vec<(&str, bool)> {
    let has_passed = |row: &Row| row.code().is_some_and(|code| code.failure.is_none());
    let mut rows = Vec::from_iter(table.rows.iter().map(|row| (&*row.entry.name, has_passed(row))));
    rows.sort_unstable();
    rows
}

#[test]
fn a_repository_is_one_student_and_a_section_is_not() {
    let repositories = marked_folder(&[
        ("arum/.git/HEAD", "ref: refs/heads/main"),
        ("arum/README.md", "# Echo"),
        ("arum/node_modules/left/echo.js", THROWS),
        ("arum/src/echo.js", ECHO),
        ("arum/test/echo.test.js", THROWS),
        ("bagas/.eslintrc.js", ECHO),
        ("bagas/main.js", SILENT),
        ("citra/README.md", "# Echo"),
    ]);
    assert_eq!(passes(&repositories), [("arum", true), ("bagas", false), ("citra", false)]);
    assert!(repositories.rows.iter().all(|row| row.doubts.is_empty()));
    for paths in [
        ["A/arum.js", "A/budi.js", "B/budi.js"],
        ["A/arum/echo.js", "A/budi/echo.js", "B/citra/echo.js"],
    ] {
        assert_eq!(marked_folder(&paths.map(|path| (path, SILENT))).rows.len(), 3, "{paths:?}");
    }
}

#[test]
fn the_script_named_after_the_challenge_counts_and_otherwise_a_flag_names_the_files() {
    let table = marked_folder(&[
        ("Arum_1_assignsubmission_file/echo.js", ECHO),
        ("Arum_1_assignsubmission_file/election.js", SILENT),
        ("Arum_1_assignsubmission_file/test.js", THROWS),
        ("Bagas_2_assignsubmission_file/mine.js", ECHO),
        ("Bagas_2_assignsubmission_file/try.js", SILENT),
    ]);
    assert_eq!(passes(&table), [("Arum", true), ("Bagas", false)]);
    assert_eq!(row(&table, "Arum").doubts, []);
    assert!(
        table
            .to_code_csv(&TEST)
            .contains("Has several scripts: try.js was tested, and not mine.js.")
    );
}

#[test]
fn gradescopes_metadata_names_the_students() {
    let metadata = "---
submission_190200311:
  :submitters:
  - :name: Arum
    :sid: '2301140701'
    :email: arum@example.edu
  - :name: Bagas
    :sid:
  :created_at: &1 2026-11-03 06:50:05.746365000 Z
  :history:
  - :submitters:
    - :name: Nobody
submission_190200312:
  :submitters:
  - :name: Citra
  :created_at: *1
";
    let table = marked_folder(&[
        ("export/submission_190200311/echo.js", ECHO),
        ("export/submission_metadata.yml", metadata),
    ]);
    assert_eq!(passes(&table), [("Arum", true), ("Bagas", true), ("Citra", false)]);
    let [arum, bagas, citra] = ["Arum", "Bagas", "Citra"].map(|name| &row(&table, name).entry);
    assert_eq!([arum.number(), bagas.number()], [Some("2301140701"), None]);
    assert_eq!(
        [arum, citra].map(|it| it.possible_times[0].map(|time| (time.day, time.minute))),
        [Some((3, 50)); 2]
    );
}
