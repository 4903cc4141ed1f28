//! What a person is told about a file that cannot be opened: where, and what is wrong.
//!
//! The messages are pinned word by word, because they are what a student reads who has mistyped a
//! name.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::json::LONGEST_FILE;
use lockstep_core::scenario::{ErrorKind, InputError, Kind, Position, Scenario};
use serde_json::{Value, json};

fn refusal(text: &str) -> InputError {
    Scenario::from_json(text).expect_err(text)
}

/// What is said of a file, but for the line and column.
fn of_file(text: &str) -> String {
    InputError { position: None, ..refusal(text) }.to_string()
}

/// A scenario file with these further fields.
fn file(fields: Value) -> String {
    file_of("raft", fields)
}

/// A scenario file of a lab, with these further fields.
fn file_of(lab: &str, fields: Value) -> String {
    let mut file = json!({ "lockstep": 1, "lab": lab });
    let Value::Object(fields) = fields else { panic!("fields are an object") };
    file.as_object_mut().expect("an object").extend(fields);
    file.to_string()
}

#[test]
fn what_is_no_scenario_file_is_refused() {
    let deep = "[".repeat(100_000);
    for (text, expected) in [
        ("", "1, 1: the file is empty; a scenario begins with {"),
        ("{", "1, 1: this { has no closing }"),
        ("{\n\"choices\": [\n", "2, 12: this [ has no closing ]"),
        ("[1]", "1, 1: must be an object { … }"),
        ("{} x", "1, 4: unexpected text after the end of the scenario"),
        (&deep, "1, 65: brackets are nested too deeply"),
        ("{\"lockstep\": 1\r\n \"lab\": \"raft\"}", "1, 15: a comma is missing here"),
        ("{\"lockstep\" 1}", "1, 13: expected a colon and a value after the field name"),
        ("{\"lockstep\":", "1, 13: a value is missing here"),
        ("{\n\"seed\": 05}", "2, 10: invalid number; write it like 5, 0.05 or 1e3"),
        ("{\n\"seed\": -}", "2, 10: invalid number; write it like 5, 0.05 or 1e3"),
        ("{\"lab\": raft, \"seed\": 1}", "1, 9: a string must be in quotes, such as \"raft\""),
        ("{\"quiz\": True}", "1, 10: expected true, false or null, in lower case"),
        ("{\"lab\": “raft”}", "1, 9: quotes must be straight: \" or '"),
        ("{\"lab\": \"raft,\n\"seed\": 1}", "1, 9: this string has no closing quote on its line"),
        (
            "{\"first\": \"a\\b\\c\"}",
            "1, 15: invalid escape in a string; write \\\\ for a backslash",
        ),
        ("{ /* \"lockstep\": 1 }", "1, 3: this /* has no closing */"),
        ("{\"seed\" = 1}", "1, 9: unexpected character"),
        ("{,}", "1, 2: unexpected character"),
        ("```json\n{ lab: }\n```", "2, 8: a value is missing here"),
        ("```", "1, 1: the file is empty; a scenario begins with {"),
        (
            "{\"lockstep\": 1, \"lab\": \"raft\",\n\"seed\": 2, \"seed\": 3}",
            "2, 12: seed: is listed more than once",
        ),
        ("{\"lockstep\": 2}", "1, 2: lockstep: unsupported format version 2"),
    ] {
        let told = refusal(text).to_string().replace("column ", "");
        let about = &text[..text.len().min(80)];
        assert_eq!(told.strip_prefix("line "), Some(expected), "{about}");
    }
    for (text, expected) in [
        ("{}", "lockstep: must be 1, the version of the format"),
        (r#"{"lockstep": "one"}"#, "lockstep: must be 1, the version of the format"),
        (
            r#"{"lockstep": 1, "lab": "raft", "sede": 3}"#,
            r#"sede: there is no such field; did you mean "seed"?"#,
        ),
        (r#"{"lockstep": 1, "lab": "raft", "seed": 1e999}"#, "seed: must be a whole number"),
    ] {
        assert_eq!(of_file(text), expected, "{text}");
    }
}

#[test]
fn a_file_that_names_no_lab_is_told_which_there_are() {
    let labs = Lab::ALL.map(Lab::name).join(", ");
    for (text, wrong) in [
        (r#"{"lockstep": 1}"#, "must be given"),
        (r#"{"lockstep": 1, "lab": 7}"#, "must be a string"),
        (r#"{"lockstep": 1, "lab": "post"}"#, r#"unknown name "post""#),
    ] {
        assert_eq!(of_file(text), format!("lab: {wrong}; possible: {labs}"), "{text}");
    }
}

#[test]
fn a_mistake_is_told_with_its_line_and_column() {
    let text = r#"// A file as somebody writes it.
{ lockstep: 1, lab: "raft",
  config: { bugs: [], features: {} },
  choices: [
    // Captions stand among the choices, and count.
    { at: "1s", say: { en: "Look: ü" } }, { at: "2s", crash: "n1" },
  ],
  bookmarks: [ { at: "3s" }, { at: "2s" } ],
}"#;
    assert!(Scenario::from_json(text).is_ok());
    let crash = r#"{ at: "2s", crash: "n1" }"#;
    for (right, wrong, place, line, column) in [
        ("bugs: []", "bugs: ['vote_twice', 'x']", "config.bugs[1]", 3, 34),
        ("features: {}", "Features: {pipeline: 9}", "config.Features.pipeline", 3, 34),
        (crash, r#"{ at: "2s", crash: "n9" }"#, "choices[1].crash", 6, 55),
        (crash, r#"{ at: "2s", plant: "dirty_dropped" }"#, "choices[1].plant", 6, 55),
        (crash, r#"{ crash: "n1" }"#, "choices[1].at", 6, 43),
        (crash, r#"{ at: "0.5s", crash: "n1" }"#, "", 0, 0),
        (r#"{ at: "2s" } ]"#, r#"{ at: "3 s" } ]"#, "bookmarks[1].at", 8, 32),
        ("bookmarks", "until: '2h', bookmarks", "until", 8, 3),
    ] {
        let text = text.replace(right, wrong);
        let Err(problem) = Scenario::from_json(&text) else {
            assert_eq!(line, 0, "{text}");
            continue;
        };
        assert_eq!(problem.place, place);
        assert_eq!(problem.position, Some(Position { line, column }), "{problem}");
    }
}

/// Goes through a list of mistakes in files of a lab, and counts them.
fn listed(lab: &str, list: &str) -> usize {
    let lines = list.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let lines: Vec<&str> = lines.collect();
    for case in lines.chunks(2) {
        let [fields, expected] = case else { panic!("a case is two lines: {case:?}") };
        let text = file_of(lab, serde_json::from_str(fields).expect(fields));
        assert_eq!(of_file(&text), expected.trim_start(), "{fields}");
    }
    lines.len() / 2
}

#[test]
fn every_listed_mistake_is_told_where_it_is() {
    assert!(listed("raft", include_str!("../bad_input/files.txt")) > 75, "the list is read");
    assert!(listed("locks", include_str!("../bad_input/locks.txt")) > 40, "the list is read");
    assert!(listed("cache", include_str!("../bad_input/cache.txt")) > 50, "the list is read");
}

#[test]
fn too_much_of_anything_is_refused() {
    let long = |length: usize| "x".repeat(length);
    let crash = |time_ms: u64| json!({ "at": format!("{time_ms}ms"), "crash": "n1" });
    let mark = |time_ms: u64| json!({ "at": format!("{time_ms}ms") });
    let say = |text: String| json!({ "at": "1s", "say": { "en": text } });
    let put = json!({ "at": "1s", "client": "c1", "put": ["x", long(101)] });
    let preset = |log: Value| json!({ "config": { "start": { "n2": { "log": log } } } });
    for (fields, expected) in [
        (
            json!({ "choices": (0..2_001).map(crash).collect::<Vec<_>>() }),
            "choices: more than the 2000 choices allowed",
        ),
        (
            json!({ "branches": vec![json!({ "at": "1s" }); 201] }),
            "branches: more than the 200 branches allowed",
        ),
        (
            json!({ "choices": vec![say(long(1)); 501] }),
            "captions: more than the 500 captions allowed",
        ),
        (
            json!({ "choices": [say(long(501))] }),
            "choices[0].say.en: more than the 500 characters allowed",
        ),
        (
            json!({ "bookmarks": (0..501).map(mark).collect::<Vec<_>>() }),
            "bookmarks: more than the 500 bookmarks allowed",
        ),
        (
            json!({ "bookmarks": [{ "at": "1s", "say": long(501) }] }),
            "bookmarks[0].say: more than the 500 characters allowed",
        ),
        (
            json!({ "breakpoints": ["leader", "commit", "leader"] }),
            "breakpoints[2]: is listed more than once",
        ),
        (
            json!({ "breakpoints": ["role_change n9"] }),
            "breakpoints[0]: unknown name \"role_change n9\"; possible: role_change n1, \
             role_change n2, role_change n3, role_change n4, role_change n5",
        ),
        (json!({ "choices": [put] }), "choices[0].put[1]: more than the 100 bytes allowed"),
        (
            preset(json!([{ "term": 1, "put": ["x", long(101)] }])),
            "config.start.n2.log[0].put[1]: more than the 100 bytes allowed",
        ),
        (preset(json!(vec![1; 101])), "config.start.n2: must have a log of at most 100 entries"),
    ] {
        assert_eq!(of_file(&file(fields)), expected);
    }
}

#[test]
fn a_file_that_is_too_long_is_refused_unread() {
    let text = " ".repeat(LONGEST_FILE + 1);
    assert_eq!(of_file(&text), "file: more than the 4194304 bytes allowed");
}

#[test]
fn an_unknown_field_of_a_configuration_is_offered_those_of_its_lab() {
    let of = |lab: &str, field: &str| {
        of_file(&format!("{{ lockstep: 1, lab: '{lab}', config: {{ {field} }} }}"))
    };
    assert!(of("queue", "loadx: 1").ends_with(r#"did you mean "load"?"#));
    assert!(of("paxos", "lod: 1").contains("load"));
    assert_eq!(
        of("queue", "put_window: 5"),
        "config.put_window: is a setting, and belongs in “features”"
    );
    assert!(of("raft", "pre_vote: true").ends_with("belongs in “features”"));
    assert!(of("queue", "start: { n1: { term: 1 } }").starts_with("config.start: "));
    for field in ["zzz: 1", "retry: '50ms', zzz: 1"] {
        let offer = of("queue", field);
        assert!(["disk", "request_timeout", "load"].iter().all(|it| offer.contains(it)), "{offer}");
        assert!(!offer.contains("start") && !offer.contains("servers"), "{offer}");
    }
}

#[test]
fn every_kind_of_problem_is_one_line() {
    let kinds = [
        Kind::Object,
        Kind::List,
        Kind::Text,
        Kind::Number,
        Kind::Boolean,
        Kind::Probability,
        Kind::Version,
        Kind::Milliseconds,
        Kind::Clock,
        Kind::Time,
        Kind::Moment,
        Kind::TimeRange,
        Kind::Node,
        Kind::Message,
        Kind::Link,
        Kind::Choice,
        Kind::Operation,
        Kind::Factor,
        Kind::Digest,
        Kind::Date,
        Kind::WebPage,
        Kind::Order,
        Kind::Access,
        Kind::Line,
        Kind::Address,
    ];
    for kind in kinds {
        let words = InputError::new("here", ErrorKind::NotA(kind)).to_string();
        assert!(words.starts_with("here: must be ") && !words.contains('\n'), "{words}");
    }
}
