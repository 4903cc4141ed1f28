//! The contract of `lockstep stories`, on the program itself.

use std::process::Command;

use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;

/// Returns the standard output, the standard error and the exit code.
fn stories(arguments: &[&str]) -> (String, String, Option<i32>) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
    let output = command.arg("stories").args(arguments).output().expect("the program runs");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (text(output.stdout), text(output.stderr), output.status.code())
}

#[test]
fn every_story_is_listed_with_its_lab_and_question() {
    let (list, _, code) = stories(&[]);
    let lines: Vec<_> = list.lines().map(|it| Vec::from_iter(it.split_whitespace())).collect();
    assert_eq!((lines.len(), code), (Story::ALL.len(), Some(0)));
    for story in Story::ALL {
        let line = lines.iter().find(|line| line[0] == story.name()).expect("it is listed");
        assert_eq!(line[1], story.section().lab().name());
        let is_bug = story.name().starts_with("bug-") || story.name().contains("-bug-");
        assert_eq!(line[2..].join(" ") == "A planted bug", is_bug, "{line:?}");
    }
    assert!(list.contains("  commit     Why does two-phase commit block?\n"), "{list}");
}

#[test]
fn a_story_is_printed_as_its_file_and_a_wrong_name_gets_the_nearest() {
    let (file, ..) = stories(&["split-vote"]);
    assert_eq!(Scenario::from_json(&file), Scenario::from_json(story!("split-vote").json()));
    let (output, complaint, code) = stories(&["split-vot"]);
    assert_eq!((&*output, code), ("", Some(2)));
    assert!(complaint.contains("did you mean `split-vote`?"), "{complaint}");
}
