//! Tests of the reader's errors, and of the order of the tables.

use super::*;

const TEXTS: &str = r#""title": "T", "question": "Q?", "guide": "G.""#;

fn lab(files: &[(&str, &str)]) -> Result<Lab, String> {
    let files = files.iter().map(|(name, text)| (name.to_string(), text.to_string()));
    Lab::of_files("locks".to_owned(), &files.collect())
}

/// Reads stories that have the three texts, and these further fields.
fn lab_with(stories: &[(&str, &str)]) -> Result<Lab, String> {
    let files = stories.iter().flat_map(|(name, fields)| {
        let about = (format!("{name}.about.jsonc"), format!("{{ {TEXTS},\n{fields} }}"));
        [about, (format!("{name}.json"), String::new())]
    });
    Lab::of_files("locks".to_owned(), &files.collect())
}

#[test]
fn a_mistake_is_named_with_its_file_line_and_column() {
    for (fields, expected) in [
        (r#""titel": "T""#, r#"2:1: "titel" is not a field here; expected one of ["title", "#),
        (r#""title": "U""#, r#"2:1: "title" is given twice"#),
        (r#""terms": "a, b""#, r#"1:1: "topic" is missing"#),
        (r#""topic": "é", "terms": " ""#, r#"2:24: "terms": expected a text that is not empty"#),
        (r#""branches": "Bug""#, r#"2:13: "branches": expected a list"#),
        (r#""loads_with_viewer": 1"#, r#"2:22: "loads_with_viewer": expected true or false"#),
        (
            r#""practice": [{ "step": 1 }, { "step": 0 }]"#,
            r#"2:39: "practice": "step": expected a whole number from 1"#,
        ),
        (r#""code": [{ "step": 1, "rule": "vote" }]"#, r#"2:10: "code": "node" is missing"#),
        (r#""place": ]"#, "2:10: "),
    ] {
        let error = lab_with(&[("a", fields)]).unwrap_err();
        let expected = format!("core/labs/locks/stories/a.about.jsonc:{expected}");
        assert!(error.starts_with(&expected), "{error}");
    }
    let error = |text| lab(&[("a.json", ""), ("a.about.jsonc", text)]).unwrap_err();
    assert!(error(r#"{ "title": "T" }"#).ends_with(r#":1:1: "question" is missing"#));
    assert!(error("// Later.").ends_with(":1:1: the file is empty"));
    assert!(error("\n[]").ends_with(":2:1: expected an object"));
}

#[test]
fn a_story_needs_both_files_unless_it_shows_a_bug() {
    let error = |name| lab(&[(name, "{}")]).unwrap_err();
    assert!(error("a.json").contains("stories/a.json: a.about.jsonc is missing"));
    assert!(error("a.about.jsonc").contains("a.about.jsonc: there is no a.json"));
    assert!(error("My story.json").contains("only a-z, 0-9 and -"));
    assert_eq!(lab(&[("lock-bug-a.json", "")]).unwrap().stories, []);
    assert!(lab_with(&[("lock-bug-a", "")]).unwrap_err().contains(r#""title" is not a field"#));
}

#[test]
fn a_lab_lists_all_its_stories_by_topic_or_none() {
    assert!(lab_with(&[("a", ""), ("b", "")]).is_ok());
    let error = lab_with(&[("a", r#""topic": "x", "terms": "t""#), ("b", "")]).unwrap_err();
    assert!(error.contains(r#"b.about.jsonc: "topic" is missing"#));
}

#[test]
fn a_topic_lists_its_stories_by_place_and_those_without_one_last() {
    let lab = lab_with(&[
        ("a", r#""topic": "x", "terms": "t""#),
        ("b", r#""topic": "x", "terms": "t", "place": 20"#),
        ("c", r#""topic": "x", "terms": "t", "place": 3"#),
    ]);
    let source = tables::listings(&[lab.unwrap()]);
    let names: Vec<_> = source.split("named(\"").skip(1).map(|rest| &rest[..1]).collect();
    assert_eq!(names, ["c", "b", "a"]);
}
