//! Futures without a browser: the user's questions, the web worker's results, and where clicks
//! lead.

use lockstep_core::analysis::futures::{Kind, Outcome};
use lockstep_core::lab::faults::Family;
use lockstep_core::lab::{Choice, Lab};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action as PageAction, Open};
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::driver::{address, assert_says, click};
use crate::app::update::tests::{act, fragment, open_requests, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::screens::story::{Action as Tell, Detour, Telling};
use crate::shared::words::{Language, words};
use crate::shared::worker::carry_out;
use crate::shared::worker::futures::{Finding, pack};
use crate::tools::futures::form::fears;
use crate::tools::futures::{Action, Asked, Mode};

/// Performs an action, and answers its requests to the web worker at once.
fn does(model: &mut Model, action: PageAction) {
    for effect in act(model, [action]) {
        let Effect::Ask(errand, language) = effect else { continue };
        let mut give = |(text, percent)| {
            act(model, [PageAction::Futures(Action::Part(text, percent))]);
        };
        let answer = carry_out(language, &errand.parts(), vec![], &mut give);
        act(model, [PageAction::Futures(Action::Done(answer.is_ok()))]);
    }
    settle(model);
}

fn asks(model: &mut Model, actions: impl IntoIterator<Item = Action>) {
    actions.into_iter().for_each(|action| does(model, PageAction::Futures(action)));
}

/// Opens a story, and advances to its question about futures.
fn told(name: &str) -> Model {
    let story = Story::named(name).expect(name);
    let mut model = page();
    (model.story, model.run.window.reduced_motion) = (Some(Telling::default()), true);
    does(&mut model, PageAction::Open(Open::Story(story)));
    while !telling(&model).asks_futures(&model.run) {
        does(&mut model, PageAction::Story(Tell::Next));
    }
    model
}

fn telling(model: &Model) -> &Telling {
    model.story.as_ref().expect("a story")
}

fn asked(model: &Model) -> &Asked {
    model.per_run.futures.asked.as_ref().expect("a question")
}

fn said(model: &Model) -> String {
    Language::ENGLISH.finding_of_futures(&model.run.session, asked(model))
}

fn goal(model: &Model, text: &str) -> Outcome {
    Outcome::read(text, Lab::Raft, model.run.session.names()).expect(text)
}

#[test]
fn the_request_that_lost_the_race_is_found() {
    let model = told("lock-deadlock-decided");
    let (rival, names) = (asked(&model).rival.expect("a rival"), model.run.session.names());
    assert_eq!([rival.from, rival.to].map(|node| names.name(node).to_string()), ["c1", "n1"]);
    assert!((192_400..194_000).contains(&rival.arrived_us), "{rival:?}");
}

#[test]
fn a_story_goes_from_the_guess_through_the_other_end_to_its_next_step() {
    // The second story is decided before its first step, so its other outcome needs another seed.
    for (name, query) in [("lock-deadlock-decided", "victim"), ("write-in-the-minority", "kept c1")]
    {
        let mut model = told(name);
        let step = |model: &Model| telling(model).step(&model.run).expect("a step");
        let (at, digest, own) =
            (step(&model), model.run.scene.digest, model.run.session.answer(query));
        asks(&mut model, [Action::Tap(290_000)]);
        let guessed = Language::ENGLISH.tapped(asked(&model)).expect("a verdict");
        assert!(guessed.ends_with("ms earlier than you thought."), "{guessed}");
        does(&mut model, PageAction::Story(Tell::Next));
        assert_eq!(telling(&model).detour, Detour::Taken, "{name}");
        assert_ne!(model.run.session.answer(query), own, "{name}");
        does(&mut model, PageAction::Story(Tell::Back));
        assert_eq!((step(&model), model.run.scene.digest), (at, digest), "{name}");
        asks(&mut model, [Action::Show(0)]);
        does(&mut model, PageAction::Story(Tell::Next));
        assert_eq!((step(&model), model.run.scene.branch), (at + 1, 0), "{name}");
        assert!(model.run.scene.branches.len() <= 2, "the same future grows once");
    }
}

#[test]
fn the_sentence_gives_the_count_of_the_chart() {
    for (name, ending) in
        [("write-just-too-late", "end like this run"), ("lock-near-miss", "end differently")]
    {
        let mut model = told(name);
        asks(&mut model, [Action::Tap(0)]);
        let page = Rendered::of(&model);
        let (label, sentence) = (page.text("b.other-end"), page.text("#sentence"));
        let (_, count) = label.split_once(": ").expect("a count");
        assert!(sentence.contains(&format!(": {count} futures {ending}.")), "{sentence}: {label}");
        assert!(page.text(".chart-row > b:first-child").contains(ending), "{name}");
    }
}

#[test]
fn who_marks_servers_is_told_whom_they_missed_and_whose_log_forbids_it() {
    let mut model = told("who-can-be-elected");
    for node in [0, 2, 3, 3, 4] {
        does(&mut model, PageAction::Touch(NodeId(node)));
    }
    does(&mut model, PageAction::Story(Tell::Next));
    let verdict = Language::ENGLISH.marked(asked(&model), &model.run).expect("a verdict");
    let start = "We ran it again 150 times. Only n1, n2 and n5 ever won. You missed n2. You were \
                 wrong about n3. n3's log gets at most 2 of 5";
    assert!(verdict.starts_with(start), "{verdict}");
    does(&mut model, PageAction::Touch(NodeId(4)));
    assert_eq!(model.run.session.answer("leader"), "n5");
}

#[test]
fn what_is_feared_is_shared_as_a_branch_beside_the_run() {
    let mut model = page();
    seek(&mut model, 500_000);
    asks(&mut model, [Action::Open, Action::Mode(Mode::GoWrong), Action::Ask]);
    let link = fragment(&act(&mut model, [PageAction::Futures(Action::Share)]));
    let shared = Scenario::decode(&link).expect("a link");
    assert_eq!((&shared.choices, shared.branches.len()), (&Story::ALL[0].scenario().choices, 1));
    assert_eq!(model.run.session.answer("leaders").split(' ').count(), 2);
}

#[test]
fn every_usual_fear_means_something_in_its_lab() {
    for lab in Lab::with_protocol() {
        let mut model = page();
        act(&mut model, [PageAction::Open(Open::Lab(lab))]);
        assert_eq!(fears(&model.run.session).len(), words(lab).fears().len() + 1, "{lab:?}");
    }
}

#[test]
fn a_shrunk_failure_lists_nothing_that_comes_after_it() {
    let mut model = page();
    seek(&mut model, 500_000);
    asks(&mut model, [Action::Open, Action::Mode(Mode::GoWrong), Action::Ask]);
    let Some(Finding::Search(_, Some(found))) = &asked(&model).finding else {
        panic!("no failure")
    };
    let is_late = |(at, _): &(_, _)| *at >= found.future.end;
    assert!(!found.needed.is_empty() && !found.needed.iter().any(is_late), "{found:?}");
    let heals = |(_, choice): &(_, Choice)| !matches!(choice, Choice::Operate { .. });
    assert!(found.future.choices.iter().filter(|one| is_late(one)).any(heals), "{found:?}");
}

#[test]
fn after_an_answer_that_is_no_failure_a_story_asks_when_it_was_decided() {
    let mut model = address("story=first-election&step=3");
    click(&mut model, PageAction::Story(Tell::To(1)));
    assert_says(&model, ".from-when-on", "When was it decided?");
}

mod long {
    use super::*;

    #[test]
    fn the_sentence_says_what_would_have_had_to_be_otherwise() {
        let near_miss = said(&told("lock-near-miss"));
        let end = "2.78 ms. We ran it again with over 2.81 ms: 81 of 81 futures end differently.";
        assert!(near_miss.starts_with("c1's") && near_miss.ends_with(end), "{near_miss}");
        let restart = said(&told("fatal-restart"));
        assert!(restart.starts_with("The turning point is at 0.836 s: n2 restarts."), "{restart}");
    }

    #[test]
    fn where_luck_had_no_part_random_faults_are_tried() {
        let mut model = page();
        seek(&mut model, 1_200_000);
        let written = goal(&model, "outcome c1 1 is ok");
        asks(&mut model, [Action::FromWhen(written)]);
        let start = "Luck alone changes nothing, so we added random faults. It was settled at 0.9";
        assert!(said(&model).starts_with(start), "{}", said(&model));
        seek(&mut model, 100_000);
        asks(&mut model, [Action::Kind(Kind::Luck)]);
        let flat = "Luck played no part: from every moment, all 100";
        assert!(said(&model).starts_with(flat), "{}", said(&model));
        assert!(asked(&model).course().is_some_and(|it| it.in_the_run), "it is about the same end");
    }

    #[test]
    fn an_outcome_is_settled_by_the_protocol_and_not_by_its_request() {
        for (lab, start) in
            [(Lab::Paxos, "settled at 0.143 s"), (Lab::Commit, "settled at 0.290 s")]
        {
            let mut model = page();
            open_requests(&mut model, lab);
            seek(&mut model, 460_000);
            asks(&mut model, [Action::Open, Action::Ask]);
            let said = said(&model);
            assert!(
                said.contains(start) && said.ends_with("From just after it: 100 of 100."),
                "{said}"
            );
            let decision = asked(&model).decision().expect("it has a step");
            let points = &asked(&model).course().expect("it is a curve").points;
            let mut later = points.iter().filter(|(time_us, _)| *time_us > decision.time_us);
            assert!(
                decision.before.hits < 100 && later.all(|(_, share)| share.hits == 100),
                "{said}"
            );
        }
    }

    #[test]
    fn a_search_that_was_stopped_keeps_its_count_and_goes_on_from_there() {
        let mut model = page();
        let never = goal(&model, "role n1 is paused");
        asks(
            &mut model,
            [Action::Mode(Mode::GoWrong), Action::Fear(never), Action::Allow(Family::Pauses)],
        );
        let part = |tried| Action::Part(pack(&Finding::Search(tried, None)), 9);
        let actions = [Action::Ask, part(60), Action::Stop, part(90)];
        assert!(act(&mut model, actions.map(PageAction::Futures)).contains(&Effect::StopFutures));
        assert_eq!(said(&model), "Not found in 60 futures with these faults.");
        asks(&mut model, [Action::GoOn]);
        assert_eq!(said(&model), "Not found in 1\u{2009}560 futures with these faults.");
    }

    #[test]
    fn a_search_for_a_failed_check_finds_nothing_and_offers_to_keep_looking() {
        let mut model = page();
        let last = fears(&model.run.session).pop().expect("a failure is suggested");
        asks(&mut model, [Action::Open, Action::Mode(Mode::GoWrong), Action::Fear(last)]);
        asks(&mut model, [Action::Ask]);
        let said = "Not found in 1 500 futures with these faults";
        assert_says(&model, ".decided[aria-busy=false]", said);
        assert_says(&model, "button", "Keep looking");
        click(&mut model, PageAction::Futures(Action::GoOn));
        assert_eq!(Rendered::of(&model).texts(".counting button").len(), 1, "it can be stopped");
    }
}
