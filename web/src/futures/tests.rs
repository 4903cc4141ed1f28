//! Futures without a browser: what a person asks, what the clerk finds, and where a press leads.

use lockstep_core::lab::condition::Condition;

use crate::app::action::{Action as PageAction, Open};
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::tests::{act, page, seek, settle};
use crate::clerk::carry_out;
use crate::clerk::futures::Kind;
use crate::futures::{Action, Asked, Verdict};

/// Two clients take two locks in opposite order, and get away with it.
const NO_DEADLOCK: &str = "gRcjZYFtjssJgDAQRBMRLEKELcHfLdUEXUGMRDYBrcBGbMTSNCpEg5eF2YH3JmGcx9G-rTxl\
    cZQxNWsaoM7z0QhQuhlAU4tkYBFwVYVvjHXXFdRbFECoUBq8_z7eAJcnlBZkZ5GgcoaMP7ryDxrYXju-Os8P9G9ddYIO";

/// A server forgets its vote in a crash, and votes twice.
const VOTE_LOST: &str = "ARgI4EUPAAEBAw8KwMwlAAACiJ4DAAEC6AcABAEAoB8ABAEAwLsBAAAAoJwBAAQCAKCcAQAAAegHAAAC\
    6AcAAQCA7gUAAQEDAwQCBcCvBcDVCQbwqwEI7gLxFQAAAAnQD5BOCqCWAwuA-gEMmPIBDgERAJ_NMwESbv8tSAC0N0I";

/// A page that shows a link's run at its end.
fn at_end(link: &str) -> Model {
    let mut model = page();
    act(&mut model, [PageAction::Open(Open::Link(link.to_owned()))]);
    let end_us = model.run.until_us;
    seek(&mut model, end_us);
    model
}

/// Asks, and has the clerk answer at once.
fn ask(model: &mut Model, action: Action) {
    let effects = act(model, [PageAction::Futures(action)]);
    let errand = effects.into_iter().find_map(|effect| match effect {
        Effect::Ask(errand, language) => Some((errand, language)),
        _ => None,
    });
    let (errand, language) = errand.expect("the clerk is asked");
    let mut pieces = Vec::new();
    let answer = carry_out(language, &errand.parts(), vec![], &mut |piece| pieces.push(piece));
    let parts = pieces.into_iter().map(|(text, percent)| Action::Part(text, percent));
    let parts = parts.chain([Action::Done(answer.is_ok())]);
    act(model, parts.map(PageAction::Futures));
}

fn goal(model: &Model, text: &str) -> Condition {
    let session = &model.run.session;
    Condition::read(text, session.config().lab(), session.names()).expect(text)
}

fn asked(model: &Model) -> &Asked {
    model.futures.asked.as_ref().expect("a question")
}

fn verdict(model: &Model) -> &Verdict {
    asked(model).verdict.as_ref().expect("an answer")
}

#[test]
fn a_deadlock_that_did_not_happen_hung_on_one_request() {
    let mut model = at_end(NO_DEADLOCK);
    let goal = goal(&model, "victim is nobody");
    ask(&mut model, Action::Ask(goal));
    let Verdict { time_us, text, sides, .. } = verdict(&model);
    assert_eq!(time_us.map(|time_us| time_us / 1_000), Some(432), "{text:?}");
    let said = "Decided at 0.432 s: c1's message to n3 (request) took 2.78 ms.";
    assert_eq!(text.english, said);
    let counted: Vec<(u32, u32)> = sides.iter().map(|(_, spot)| (spot.hits, spot.of)).collect();
    assert!(matches!(counted[..], [(own, all), (0, 1..)] if own == all), "{counted:?}");
    assert_eq!(asked(&model).percent, None, "it is done");

    assert!(verdict(&model).other.is_some(), "no other end");
    act(&mut model, [PageAction::Futures(Action::Other)]);
    settle(&mut model);
    assert_eq!(model.run.session.current_branch(), 1);
    assert_ne!(model.run.session.answer("victim"), "nobody", "the other end");
    assert!(!asked(&model).is_outdated(&model.run.session), "the curve is of the first branch");
    act(&mut model, [PageAction::Futures(Action::Other)]);
    assert_eq!(model.run.session.branches().len(), 2, "no second one grows");
}

#[test]
fn where_a_rule_was_broken_it_is_asked_what_made_it_fragile() {
    let mut model = at_end(VOTE_LOST);
    let goal = goal(&model, "failure election_safety");
    ask(&mut model, Action::Ask(goal));
    let (kind, _) = asked(&model).curve.as_ref().expect("a curve");
    assert_eq!(*kind, Kind::Faults, "luck breaks no rule");
    assert_eq!(verdict(&model).text.english, "From 0.836 s on it was likely. n2 is restarted.");
    act(&mut model, [PageAction::Futures(Action::Other)]);
    settle(&mut model);
    let checks = model.run.session.checks();
    assert!(checks.iter().all(|report| report.verdict.failure().is_none()), "the other end");
}

#[test]
fn who_has_seen_enough_hears_no_more() {
    let mut model = at_end(NO_DEADLOCK);
    let goal = goal(&model, "victim is nobody");
    act(&mut model, [PageAction::Futures(Action::Ask(goal))]);
    let part = |text: &str| PageAction::Futures(Action::Part(text.to_owned(), 9));
    act(&mut model, [part("curve\tluck\t0 3 30")]);
    let stopped = act(&mut model, [PageAction::Futures(Action::Stop)]);
    assert!(stopped.contains(&Effect::StopFutures));
    act(&mut model, [part("curve\tluck\t0 3 30\t5 9 30")]);
    let (kind, spots) = asked(&model).curve.as_ref().expect("what was known stays");
    assert_eq!((*kind, spots.len()), (Kind::Luck, 1));
}
