//! A step shows the picture that it names, and a link shows its sender's screen.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::show::{Picture, SavedScreen, Show};
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::process::NodeId;
use yew::Callback;

use crate::app::action::{Action, Open, Page};
use crate::app::model::Model;
use crate::app::update::tests::{act, fragment, of_lab, page, seek, settle};
use crate::app::view::rendered::{self, Rendered};
use crate::app::view::stage_card;
use crate::labs::system::update::Sight;
use crate::labs::{self, choice};
use crate::player::map;
use crate::screens::story::Action::{Tell, To};
use crate::screens::story_editor::{Action as Edit, Field};
use crate::shared::run::Selection;
use crate::shared::run::embed::Embed;
use crate::tools::inspect::Tab;

fn does(model: &mut Model, action: Action) {
    act(model, [action]);
    settle(model);
}

fn visited_with(query: &str, link: &str) -> Model {
    let mut model = page();
    (model.run.window.reduced_motion, model.run.window.embed) = (true, Embed::of_query(query));
    does(&mut model, Action::Open(Open::Visit(None, link.to_owned())));
    model
}

fn visited(link: &str) -> Model {
    visited_with("", link)
}

fn shared(model: &mut Model) -> String {
    fragment(&act(model, [Action::Share]))
}

fn drawing(model: &Model) -> String {
    let page = rendered::context(model, Callback::noop());
    rendered::markup(stage_card::picture(&model.shown(), &page), page)
}

/// Lists the choice of picture at each step of the first branch.
fn choices(model: &mut Model) -> Vec<Show> {
    let steps = 0..model.run.told_on(0).len();
    let seen = |step| {
        does(model, Action::Story(To(step)));
        choice::seen(&model.run)
    };
    steps.map(seen).collect()
}

#[test]
fn shifting_rewording_or_deleting_a_note_changes_no_picture() {
    for story in Story::ALL {
        let scenario = story.in_english();
        let steps = scenario.captions.iter().filter(|step| step.branch == 0);
        let named: Vec<Show> = steps.map(|it| *it.show.clone().unwrap_or_default()).collect();
        let mut author = visited(&scenario.encode());
        let text = "Exclusive nextIndex IS_D of n1 and n2 in 5 ms".to_owned();
        for edit in
            [Edit::Write(true), Edit::Drop(0), Edit::Shift(0, 1), Edit::Type(Field::Sentence, text)]
        {
            does(&mut author, Action::Author(edit));
        }
        let mut class = visited(&shared(&mut author));
        // Raft's default follows from the run, so the notes must not change it either.
        if scenario.config.lab() == Lab::Raft {
            let original = visited(&format!("story={}&step=2", story.name()));
            let has_table = |model: &Model| model.run.scene.layout.log_table().is_some();
            assert_eq!(has_table(&class), has_table(&original), "{}", story.name());
        }
        assert_eq!(choices(&mut class), named[1..], "{}", story.name());
    }
}

#[test]
fn a_note_stores_the_authors_picture_and_the_preview_is_the_link() {
    for lab in Lab::ALL {
        for picture in lab.pictures() {
            let mut author = visited(&labs::first_story(lab).in_english().encode());
            for edit in [Edit::Write(true), Edit::Picture(Some(*picture)), Edit::Preview] {
                does(&mut author, Action::Author(edit));
            }
            let class = visited(&shared(&mut author));
            assert_eq!(class.run.picture(), Some(*picture));
            assert!(drawing(&class) == drawing(&author), "{lab:?} {picture:?}");
        }
    }
}

#[test]
fn a_switch_on_the_stage_changes_the_note_until_it_is_undone() {
    let mut author = visited("story=split-vote");
    does(&mut author, Action::Author(Edit::Write(true)));
    does(&mut author, of_lab(labs::Action::ShowLogTable(true)));
    assert_eq!(visited(&shared(&mut author)).run.picture(), Some(Picture::LogTable));
    does(&mut author, Action::Author(Edit::Undo));
    assert_eq!(author.run.picture(), None);
}

#[test]
fn a_new_note_gets_the_layer_that_the_laboratory_showed() {
    let mut author = page();
    does(&mut author, Action::Open(Open::Lab(Lab::System)));
    seek(&mut author, 333_000);
    does(&mut author, of_lab(labs::Action::System(Sight::Alone(Lab::Brokers))));
    for edit in [
        Edit::Write(true),
        Edit::Picture(Some(Picture::Ring)),
        Edit::Type(Field::Sentence, "Look.".to_owned()),
    ] {
        does(&mut author, Action::Author(edit));
    }
    let ring = Show { layer: Some(Lab::Brokers), picture: Some(Picture::Ring), ..Show::default() };
    assert!(choices(&mut visited(&shared(&mut author))).contains(&ring));
}

#[test]
fn the_recipient_sees_the_senders_screen() {
    let (laboratory, node) = (|| Action::Story(Tell(false)), Selection::Node(NodeId(1)));
    let table = |is_shown| of_lab(labs::Action::ShowLogTable(is_shown));
    let sight = |sight| of_lab(labs::Action::System(sight));
    let checks = Action::Page(Page::Tab(Tab::Checks));
    let event = Selection::Event(EventId::new(3, 0));
    for (start, actions) in [
        (
            "story=first-election&step=4",
            vec![laboratory(), table(false), Action::Select(Some(node)), checks],
        ),
        ("story=first-election&step=4", vec![laboratory(), Action::SelectNextMessage]),
        ("story=first-election&step=4", vec![laboratory(), Action::Select(Some(event))]),
        ("story=conflicting-log&step=2", vec![table(false)]),
        ("story=far-leader", vec![Action::Map(map::Action::Show(false))]),
        ("story=queue-blip&step=4", vec![laboratory()]),
        ("story=cache-read-modified&step=2", vec![laboratory()]),
        ("tour=6a&step=3", vec![sight(Sight::Whole)]),
        ("tour=4", vec![laboratory(), sight(Sight::Alone(Lab::Detectors))]),
    ] {
        let mut sender = visited(start);
        actions.into_iter().for_each(|action| does(&mut sender, action));
        let link = shared(&mut sender);
        let (mut recipient, embedded) = (visited(&link), visited_with("?embed", &link));
        assert!(drawing(&recipient) == drawing(&sender), "{start}");
        assert_eq!(shared(&mut recipient), link, "{start}");
        let screen = |it: &Model| (it.story.is_some(), it.run.selection, it.tab, it.shows_details);
        assert_eq!([screen(&recipient), screen(&embedded)], [screen(&sender); 2], "{start}");
        assert_eq!(choice::seen(&embedded.run), choice::seen(&recipient.run), "{start}");
    }
}

#[test]
fn an_embedded_story_between_two_steps_stays_a_story() {
    let mut sender = visited("story=first-election");
    seek(&mut sender, 150_000);
    assert!(visited_with("?embed", &shared(&mut sender)).story.is_some());
}

#[test]
fn every_lab_opens_with_any_panel_and_an_event_that_never_happened() {
    for lab in Lab::with_protocol() {
        for tab in Tab::ALL {
            let selection = Some(Selection::Event(EventId::new(999_999, 7)));
            let screen = SavedScreen {
                is_story: Some(false),
                panel: Some(tab),
                selection,
                ..SavedScreen::default()
            };
            let run =
                Scenario { screen: Some(screen.into()), ..labs::first_story(lab).in_english() };
            let model = visited(&run.encode());
            assert_eq!(model.run.selection, None);
            assert!(!Rendered::of(&model).texts("main").is_empty());
        }
    }
}
