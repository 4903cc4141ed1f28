//! Go programs in the page, with small modules in their shape.

use lockstep_sandbox::go::file::{ABOUT, with_section};

use lockstep_core::lab::Choice;
use lockstep_core::lab::faults::Trial;
use lockstep_core::labs::code::{part, search};
use lockstep_core::sim::time::Moment;

use super::*;
use crate::screens::screen::Screen;

const WRONG: &str = r#"{"handler":"node.go:2","deliver":"<b>"}"#;

/// Returns the file of a program that prints `line` at each event, and loads it as a browser would.
fn file(challenge: &str, line: &str) -> Vec<u8> {
    let text = include_str!("../../../../../core/sandbox/tests/printer.wat");
    let module = wat::parse_str(text.replace("LINE", &line.escape_default().to_string())).unwrap();
    let (sources, has_parts) = (r#"[["node.go","a\n<i>b\nc"]]"#, challenge == "raft-store");
    let about =
        format!(r#"{{"challenge":"{challenge}","sources":{sources},"has_parts":{has_parts}}}"#);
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
    assert!(tab.model.store.all(crate::store::Kind::Code).is_empty(), "the drafts are untouched");
    tab.drop_file(file("broadcast", "fixed"));
    assert!(matches!(&tab.jobs[0].work, Work::Try(runs) if runs[0].seed().is_none()));

    tab.send(PageAction::Open(Open::Visit(None, "write=broadcast".to_owned())));
    assert_eq!(source_of(&tab.model.run), Challenge::Broadcast.starter());
    assert!(tab.writing().test.is_none());
}

#[test]
fn a_run_without_faults_opens_at_once() {
    let mut tab = Tab::at("go", &InMemory::default());
    tab.drop_file(file("broadcast", WRONG));
    tab.work();
    assert!(tab.jobs.is_empty() && tab.writing().test.is_none());
    assert_eq!(tab.stops, 1, "the queued runs are stopped");
}

#[test]
fn shrinking_does_not_wait_for_the_queued_runs() {
    let mut tab = Tab::at("go", &InMemory::default());
    tab.drop_file(file("broadcast", "quiet"));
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
    assert!(tab.text(".test-remark").contains("lost disks are not tested"));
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
    assert!(remark.contains("The run that failed before now passes."), "{remark}");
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

/// A Raft that never stands, and whose RPCs drop a field.
const IDLE_RAFT: &str =
    r#"{"show":{"role":"follower","term":0},"adapter":["dropped","Args.term"]}"#;

#[test]
fn a_raft_is_tested_part_by_part_and_one_part_can_be_chosen() {
    let mut tab = Tab::at("go", &InMemory::default());
    tab.drop_file(file("raft-store", IDLE_RAFT));
    // The stand-in cannot elect, so the runs of the first two parts are taken as passed.
    let (first_of_c, tally) =
        (Part::A.runs() + Part::B.runs(), Tally { seeds: 1, ..Tally::default() });
    for seed in 0..first_of_c {
        let job = tab.jobs.remove(0);
        assert_eq!(job.work, Work::Try(vec![Subject::InPart(seed)]));
        tab.act(Action::Done(Box::new(job), Ok(pack(&Reply { tally, found: None }))));
    }
    assert!(
        tab.text(".go-parts [role=status]").starts_with("Parts A and B pass. The test goes on")
    );
    assert_eq!(tab.text(".code-head > label"), "Testing part C. Runs passed: 14 …");
    while !tab.jobs.is_empty() {
        tab.work();
    }
    assert!(tab.text(".test-verdict").starts_with("Parts A and B pass; C fails. Seed 14 failed"));
    assert!(tab.text("#headline").ends_with("it dropped Args.term."));

    tab.act(Action::Go(go::Action::Select(part::Selection::Only(Part::D))));
    let first_of_d = Subject::InPart(first_of_c + Part::C.runs());
    assert_eq!(tab.jobs[0].work, Work::Try(vec![first_of_d]));
    assert_eq!(tab.text(".go-parts [aria-pressed=true]"), "D snapshots");
}

#[test]
fn a_choice_that_the_test_made_in_vain_gets_no_notice() {
    let mut tab = Tab::echo();
    tab.act(Action::Test);
    let config = Challenge::Echo.config(Program::new("setTimeout(() => null.x, 5);"));
    let choices = vec![(Moment::before(1_000), Choice::Restart(NodeId(0)))];
    let trial = Trial { config, seed: 0, choices, end: Moment::before(9_000) };
    let trial = search::Failure::of(trial).expect("the code throws").trial;
    let (link, subject) = (Scenario::of_trial(&trial).encode(), Subject::Seed(0));
    assert_eq!(Scenario::decode(&link).err(), None);
    let found = Found { subject, moves: 1, moves_left: 1, bare_link: link.clone(), link };
    let reply = Reply { tally: Tally::default(), found: Some(found) };
    let job = tab.jobs.remove(0);
    tab.act(Action::Done(Box::new(job), Ok(pack(&reply))));
    tab.act(Action::Stop);
    assert_eq!(tab.model.run.session.ignored().len(), 1);
    assert!(tab.model.notice.is_none());
}

#[test]
fn the_way_in_has_the_manual_and_a_sample_that_a_real_run_gives() {
    let tab = Tab::at("go", &InMemory::default());
    assert_eq!(tab.text("a[href='manual/go.html']"), "Read the manual for Go");
    let sample = tab.text(".go-sample");
    for line in include_str!("../../../../../tests/go/sample.txt").lines() {
        assert!(sample.contains(line), "{line}\n{sample}");
    }
}
