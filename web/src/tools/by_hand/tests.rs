//! Tests of the manual mode through the whole page.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::process::NodeId;

use super::inbox::{Item, ROWS, inboxes};
use super::{Action, awaits_tap};
use crate::app::action::{Action as Any, Open};
use crate::app::model::{Model, Notice};
use crate::app::update::tests::{act, page, seek, settle};
use crate::shared::run::{Play, Reason};

fn send(model: &mut Model, action: Action) {
    act(model, [Any::ByHand(action)]);
}

fn by_hand(lab: Lab) -> Model {
    let mut model = page();
    act(&mut model, [Any::Open(Open::Lab(lab))]);
    send(&mut model, Action::Switch);
    model
}

fn time_out(model: &mut Model, node: usize) {
    let alarm = inboxes(&model.run)[node].alarm.expect("a timer runs");
    send(model, Action::Tap(alarm.choice()));
}

#[test]
fn an_election_takes_three_taps_and_space_delivers_all() {
    let mut model = by_hand(Lab::Raft);
    send(&mut model, Action::DeliverAll);
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::NothingWaits)));
    act(
        &mut model,
        [crate::tools::moves::Action::Undo, crate::tools::moves::Action::Redo].map(Any::Moves),
    );
    assert_eq!(model.notice, None);
    time_out(&mut model, 1);
    send(&mut model, Action::DeliverAll);
    act(&mut model, [Any::Play(Play::Toggle)]);
    assert_eq!(model.run.session.answer("leader"), "n2");
    assert!(awaits_tap(&model.run) && !model.is_moving());
    send(&mut model, Action::Switch);
    assert!(model.run.player.playing && !model.run.scene.view.manual);
}

#[test]
fn an_inbox_shows_its_newest_messages_and_folds_the_others() {
    let mut model = by_hand(Lab::Raft);
    (0..5).for_each(|_| time_out(&mut model, 0));
    let all = inboxes(&model.run);
    let term = |item: &Item<'_>| if let Item::Message(it) = item { it.term } else { None };
    assert_eq!(all[1].items.iter().filter_map(term).collect::<Vec<_>>(), [5, 4, 3, 2, 1]);
    assert_eq!(all[1].shown, ROWS);
    let Item::Timer(repeat) = all[0].items[0] else { panic!("a candidate has a second timer") };
    assert_eq!(super::words::alarm(crate::shared::words::Language::ENGLISH, repeat), "Ask again");
}

#[test]
fn every_lab_offers_all_that_waits_and_can_be_led_on() {
    for lab in Lab::with_protocol().filter(|lab| *lab != Lab::Example) {
        let mut model = by_hand(lab);
        for _ in 0..6 {
            let all = inboxes(&model.run);
            let is_message = |item: &&Item<'_>| !matches!(item, Item::Timer(_));
            let listed = all.iter().flat_map(|inbox| &inbox.items).filter(is_message).count();
            assert_eq!(listed, model.run.session.waiting().len(), "{lab:?}");
            let alarm = all.iter().find_map(|inbox| inbox.alarm).filter(|_| listed == 0);
            send(&mut model, alarm.map_or(Action::DeliverAll, |it| Action::Tap(it.choice())));
        }
        assert!(model.run.session.ignored().is_empty(), "{lab:?}");
    }
}

#[test]
fn a_story_is_taken_over_at_its_moment_and_stays_as_it_is() {
    let mut model = page();
    act(&mut model, [Open::Welcome, Open::Story(Story::SplitVote)].map(Any::Open));
    settle(&mut model);
    seek(&mut model, 100_000);
    let script = model.run.session.choices().to_vec();
    send(&mut model, Action::Switch);
    assert!(model.story.is_none() && awaits_tap(&model.run));
    assert_eq!(model.run.session.moves()[0].at.time_us, 100_000);
    assert_eq!(model.run.session.choices_of(0), script);
    send(&mut model, Action::Tap(Choice::Crash(NodeId(0))));
    assert_eq!(model.run.session.moves().len(), 2);
}
