//! Tests that the pictures have a text, and that they agree with their stories' sentences.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::Story;

use crate::app::action::{Action, Open};
use crate::app::update::tests::{act, page, settle};
use crate::app::view::rendered::Rendered;
use crate::shared::words::Language;

fn at(story: &str, step: usize) -> Rendered {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Visit(None, format!("story={story}&step={step}")))]);
    settle(&mut model);
    Rendered::of(&model)
}

fn text(story: &str, step: usize) -> String {
    at(story, step).texts(".picture-text li").join("\n")
}

#[test]
fn the_picture_of_every_lab_has_a_text_that_follows_the_story() {
    for lab in Lab::with_protocol() {
        let story = Story::of_lab(lab).next().unwrap();
        let steps = story.scenario().notes().iter().filter(|note| note.branch == 0).count();
        let [first, last] = [1, steps].map(|step| text(story.name(), step));
        assert!(!first.is_empty() && first != last, "{}: {first}", story.name());
    }
}

#[test]
fn the_text_names_the_node_of_each_cell_and_arrow() {
    for (story, step, expected) in [
        ("paxos-chosen", 3, "Ballot 1.1: n1 voted X, n2 voted X, n3 promised"),
        ("quorums-sloppy", 3, "c1 writes A at n1: n1 stored, n2 stored, n3 replaced"),
        ("quorums-sloppy", 3, "A partition separates n1, n2, c1 from n3, n4, n5, c2"),
        ("pbft-three-replicas", 2, "commit: none from n1, A from n2, B from n3"),
        ("lock-opposite-order", 3, "started 2nd"),
        ("lock-soft-cycle", 3, "c1 waits for c3, c2 waits for c1"),
    ] {
        let text = text(story, step);
        assert!(text.contains(expected), "{story}, step {step}:\n{text}");
    }
}

#[test]
fn a_picture_shows_what_its_sentence_says() {
    for (story, step, part, expected) in [
        ("q6b-tail-of-log-lost", 6, ".lost-entry", "committed at 1: x=1 ✕ replaced by x=2"),
        ("q6b-tail-of-log-lost", 4, ".picture-text", "x=1 (index 1, term 1, committed)"),
        ("paxos-bug-vote-keeps-promise", 4, ".picture-text", "n2 voted X and lost that vote"),
        ("old-term-counted", 3, ".picture-text", "index 2, term 2, committed"),
        ("bug-one-heartbeat-per-timeout", 2, ".of-heartbeat", "heartbeat 2"),
        ("q4-wrong-next-index", 1, ".log-table", "nextIndex 4"),
        ("pbft-bug-view-timer-starts-early", 1, ".picture-text", "waits for A"),
        ("queue-poison", 2, ".stage", "crashed on"),
        ("queue-owner-down", 3, ".stage", "n1: not in ring"),
        ("commit-bug-abort-presumed-early", 3, ".stage", "disk: no longer needed"),
        ("commit-bug-vote-deadline-truncated", 2, ".accounts", "timeout: "),
        ("pbft-bug-any-request-resets-timer", 2, ".state", "timer: "),
        ("pbft-bug-first-reply-believed", 2, ".pbft .bad", "accepts: lie"),
        ("quorums-last-writer", 1, ".state", "+200"),
        ("quorums-back-in-time", 5, ".quorums", "by repair"),
        ("quorums-bug-write-back-insists", 2, ".quorums", "Still waits for n2"),
        ("detector-bug-wall-clock", 2, ".annotations", "clock +10"),
        ("generals-bug-attack-unconfirmed", 3, ".camp-fact", "has: nothing"),
        ("queue-bug-one-copy-enough", 1, ".producer", "1 confirmed"),
        ("pbft-bug-view-timer-starts-early", 2, ".state", "timer: "),
        ("pbft-bug-view-timer-starts-early", 2, ".picture-text", "1/3; view timer: "),
        ("detector-ghost", 2, ".picture-text", "n4 thinks that n3 is alive"),
    ] {
        let text = at(story, step).texts(part).concat();
        assert!(text.contains(expected), "{story}, step {step}:\n{text}");
    }
    let client = at("applied-twice", 3).texts(".stage").concat();
    assert!(client.contains("add x 1") && !client.contains("stored on"), "{client}");
    assert_eq!(at("commit-not-all-voted", 2).text(".explanations"), "");
}

#[test]
fn a_partition_is_one_button_and_a_message_is_named_by_its_ends() {
    let page = at("quorums-sloppy", 3);
    assert_eq!(page.texts(".divide[role=button]").len(), 1);
    assert_eq!(page.texts(".cut:not([aria-hidden])").len(), 0);
    let page = at("commit-not-all-voted", 1);
    assert_eq!(page.texts("[aria-label$='from n2 to coordinator']").len(), 1);
}

#[test]
fn a_role_is_translated_in_the_picture() {
    let mut model = page();
    model.preferences.language = Language::of_tag("zh");
    act(&mut model, [Action::Open(Open::Visit(None, "story=commit-blocks".to_owned()))]);
    settle(&mut model);
    let drawn = Rendered::of(&model).texts(".stage text").concat();
    assert!(drawn.contains("协调者") && !drawn.contains("coordinator"), "{drawn}");
}

#[test]
fn a_step_is_one_announcement_with_its_setting_before_its_question() {
    let page = at("commit-not-all-voted", 1);
    let said = page.text(".strip [aria-live]");
    assert!(said.starts_with("n1 and n2 have voted") && said.contains("crash.Who will"), "{said}");
}
