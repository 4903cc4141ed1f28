//! Go programs in the page, with small modules in their shape.

use lockstep_sandbox::go::file::{ABOUT, with_section};

use super::*;
use crate::screens::screen::Screen;

const WRONG: &str = r#"{"handler":"node.go:2","deliver":"<b>"}"#;

/// Returns the file of a program that prints `line` at each event, and loads it as a browser would.
fn file(challenge: &str, line: &str) -> Vec<u8> {
    let text = include_str!("../../../../../core/sandbox/tests/printer.wat");
    let module = wat::parse_str(text.replace("LINE", &line.escape_default().to_string())).unwrap();
    let about = format!(r#"{{"challenge":"{challenge}","sources":[["node.go","a\n<i>b\nc"]]}}"#);
    let file = with_section(&module, ABOUT, &about);
    lockstep_sandbox::native::go::load(&lockstep_sandbox::go::meter::read(&file).unwrap()).unwrap();
    file
}

impl Tab {
    fn drop_file(&mut self, bytes: Vec<u8>) {
        self.act(Action::Go(go::Action::Read("node.wasm".to_owned(), bytes)));
    }

    fn text(&self, selector: &str) -> String {
        Rendered::of(&self.model).text(selector)
    }

    fn failed() -> Self {
        let mut tab = Self::at("go", &InMemory::default());
        tab.drop_file(file("broadcast", WRONG));
        while !tab.jobs.is_empty() {
            tab.work();
        }
        tab
    }
}

#[test]
fn a_dropped_program_is_tested_and_its_next_build_gets_its_failure_first() {
    let mut tab = Tab::failed();
    assert_eq!(tab.text("#headline"), r#"n1 delivered "<b>", which nobody had posted."#);
    assert_eq!(tab.text(".go-source [aria-current]"), "<i>b");
    assert!(tab.memory.texts.is_empty(), "the drafts are untouched");
    tab.drop_file(file("broadcast", "fixed"));
    assert!(matches!(&tab.jobs[0].work, Work::Try(runs) if runs[0].seed().is_none()));

    tab.send(PageAction::Open(Open::Visit(None, "write=broadcast".to_owned())));
    assert_eq!(source_of(&tab.model.run), Challenge::Broadcast.starter());
    assert!(tab.writing().test.is_none());
}

#[test]
fn shrinking_does_not_wait_for_the_queued_runs() {
    let mut tab = Tab::at("go", &InMemory::default());
    tab.drop_file(file("broadcast", WRONG));
    assert_eq!(tab.stops, 0);
    tab.work();
    assert!(matches!(tab.jobs[0].work, Work::Shorten(_)));
    assert_eq!(tab.stops, 1);
    tab.work();
    assert_eq!(tab.stops, 1, "the second stage keeps its web worker");
}

#[test]
fn the_test_goes_on_until_stop() {
    let mut tab = Tab::echo();
    tab.drop_file(file("blank", "quiet"));
    (0..3).for_each(|_| tab.work());
    assert_eq!(tab.text(".code-head > label"), "Runs passed: 3 …");
    tab.act(Action::Stop);
    assert_eq!(tab.text("#headline"), "No check failed in 3 runs. That is no proof.");
}

#[test]
fn a_pass_says_that_an_earlier_failure_was_repeated() {
    let mut tab = Tab::at("go", &InMemory::default());
    tab.drop_file(file("blank", r#"{"dest":7}"#));
    while !tab.jobs.is_empty() {
        tab.work();
    }
    tab.drop_file(file("blank", "fixed"));
    (0..2).for_each(|_| tab.work());
    tab.act(Action::Stop);
    let remark = tab.text(".test-remark");
    assert!(remark.ends_with("The run that failed before now passes."), "{remark}");
}

#[test]
fn a_link_asks_for_its_file_and_a_saved_file_needs_no_link() {
    let mut sender = Tab::failed();
    let link = sender.model.scenario().encode();
    let mut tab = Tab::at(&link, &InMemory::default());
    assert_eq!(tab.model.screen, Screen::Go(link.clone()));
    assert_eq!(Screen::of_fragment(&tab.model.screen.fragment()).as_ref(), Some(&tab.model.screen));
    for (bytes, reason) in [(file("broadcast", "other"), "not one of this"), (vec![1], "not a Web")]
    {
        tab.drop_file(bytes);
        assert!(tab.text(".go-drop [role=alert]").contains(reason), "{reason}");
    }
    tab.drop_file(file("broadcast", WRONG));
    assert_eq!((tab.model.scenario().encode(), tab.jobs.len()), (link.clone(), 0));

    sender.act(Action::Go(go::Action::Save));
    let mut tab = Tab::echo();
    tab.drop_file(sender.download);
    assert_eq!(tab.model.scenario().encode(), link);
}
