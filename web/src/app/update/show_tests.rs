//! A step shows the picture that it names, and a link shows its sender's screen.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::show::{Element, Picture, SavedScreen, Show};
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::process::NodeId;
use yew::Callback;

use crate::app::action::{Action, Open, Page};
use crate::app::model::Model;
use crate::app::update::tests::{
    act, fragment, of_lab, open_file, page, sampled_stories, seek, settle,
};
use crate::app::view::rendered::{self, Rendered};
use crate::app::view::stage_card;
use crate::labs::system::update::Sight;
use crate::labs::{self, picture_choice};
use crate::player::map;
use crate::screens::story::Action::{Halt, Next, Tell, To};
use crate::screens::story::controls::play_action;
use crate::screens::story_editor::{Action as Edit, Field, notes};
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
        picture_choice::seen(&model.run)
    };
    steps.map(seen).collect()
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
fn an_author_leaves_a_part_out_of_all_steps_and_the_laboratory_still_has_it() {
    let has_terms = |model: &Model| Rendered::of(model).text("[data-node=n1]").contains("term");
    let mut author = visited("story=split-vote");
    does(&mut author, Action::Author(Edit::Write(true)));
    does(&mut author, Action::Author(Edit::Toggle(Element::Terms)));
    let mut class = visited(&shared(&mut author));
    assert!(choices(&mut class).iter().all(|show| show.without.contains(Element::Terms)));
    assert!(!has_terms(&author) && !has_terms(&class));
    does(&mut class, Action::Story(Tell(false)));
    does(&mut author, Action::Author(Edit::Toggle(Element::Terms)));
    assert!(has_terms(&author) && has_terms(&class));
}

#[test]
fn a_file_keeps_its_parts_and_refuses_those_of_another_lab() {
    let file = |parts: &str| {
        let step = format!(r#"{{ "en": "Look.", "show": {{ "without": [{parts}] }} }}"#);
        let choices = format!(r#"[{{ "at": "1ms", "say": {step} }}]"#);
        Scenario::from_json(&format!(r#"{{ "lockstep": 1, "lab": "raft", "choices": {choices} }}"#))
    };
    let read = file(r#""timers", "terms""#).unwrap();
    let without = read.captions[0].show.as_ref().unwrap().without;
    assert_eq!(Vec::from_iter(without.members()), [Element::Terms, Element::Timers]);
    assert_eq!(Scenario::from_json(&read.to_json()).unwrap(), read);
    assert!(file(r#""tokens""#).unwrap_err().place.ends_with("show.without[0]"));
}

#[test]
fn every_lab_draws_each_of_its_pictures_without_any_part() {
    for lab in Lab::ALL.into_iter().filter(|lab| !lab.parts().is_empty()) {
        // A close-up has only its subject, and so no part to leave out.
        let pictures = lab.pictures().iter().copied().filter(|picture| !picture.is_closeup());
        for picture in pictures.map(Some).chain([None]) {
            let mut scenario = labs::first_story(lab).in_english();
            let mut sizes = Vec::new();
            for without in [&[], lab.parts()].map(|parts| parts.iter().copied().collect()) {
                let show = Show { picture, without, ..Show::default() };
                scenario.captions.iter_mut().for_each(|it| it.show = Some(Box::new(show.clone())));
                sizes.push(Rendered::of(&visited(&scenario.encode())).texts(".stage text").len());
            }
            assert!(sizes[1] < sizes[0], "{lab:?} {picture:?}: {sizes:?}");
        }
    }
}

#[test]
fn the_order_of_accesses_keeps_both_reads_of_a_lost_update() {
    let story = Story::named("exam-not-two-phase");
    let mut scenario = story.unwrap().in_english();
    let show = Show { picture: Some(Picture::Schedule), ..Show::default() };
    scenario.captions.iter_mut().for_each(|it| it.show = Some(Box::new(show.clone())));
    let mut model = visited(&scenario.encode());
    does(&mut model, Action::Story(To(1)));
    let texts = Rendered::of(&model).texts(".stage text");
    let count = |text| texts.iter().filter(|it| it.contains(text)).count();
    // c2 reads again under its exclusive lock.
    let counts = ["under a shared lock", "reads stock = 0", "writes stock = 1"].map(count);
    assert_eq!(counts, [2, 3, 2], "{texts:?}");
}

#[test]
fn a_step_marks_the_messages_that_were_lost_since_the_one_before() {
    let lost = |step| {
        let model = visited(&format!("story=paxos-different-ballots&step={step}"));
        Rendered::of(&model).texts(".lost-message").len()
    };
    assert_eq!([1, 2, 3, 4].map(lost), [2, 2, 2, 0]);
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
    does(&mut author, of_lab(labs::Action::System(Sight::Alone(Lab::Queue))));
    for edit in [
        Edit::Write(true),
        Edit::Picture(Some(Picture::Ring)),
        Edit::Type(Field::Sentence, "Look.".to_owned()),
    ] {
        does(&mut author, Action::Author(edit));
    }
    let ring = Show { layer: Some(Lab::Queue), picture: Some(Picture::Ring), ..Show::default() };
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
        assert_eq!(
            picture_choice::seen(&embedded.run),
            picture_choice::seen(&recipient.run),
            "{start}"
        );
    }
}

#[test]
fn an_embedded_story_between_two_steps_stays_a_story() {
    let mut sender = visited("story=first-election");
    seek(&mut sender, 150_000);
    assert!(visited_with("?embed", &shared(&mut sender)).story.is_some());
}

/// Opens a run whose only step has this `show`.
fn showing(lab: Lab, show: Show) -> Model {
    let mut run = labs::first_story(lab).in_english();
    run.captions.truncate(1);
    (run.captions[0].ask, run.captions[0].show) = (None, Some(show.into()));
    visited(&run.encode())
}

#[test]
fn a_subject_needs_no_observer() {
    let pair = |observer| {
        let (picture, subject) = (Some(Picture::Pair), Some(NodeId(0)));
        drawing(&showing(Lab::Detectors, Show { picture, subject, observer, ..Show::default() }))
    };
    assert!(pair(None) == pair(Some(NodeId(1))));
}

#[test]
fn the_cache_laboratory_always_has_its_switches() {
    let mut model = showing(Lab::Cache, Show::default());
    does(&mut model, Action::Story(Tell(false)));
    model.run.focus.picture = Some(Picture::Cards);
    labs::arrange(&mut model.run);
    assert!(model.run.scene.layout.cache().unwrap().bar.height > 0.0);
}

#[test]
fn the_lease_stays_on_offer_when_the_servers_are_opened() {
    let mut model = visited("story=lock-bug-expire-unchecked");
    does(&mut model, of_lab(labs::Action::ShowLease(false)));
    does(&mut model, of_lab(labs::Action::ShowRaft(true)));
    assert!(drawing(&model).contains("lease-switch"));
}

#[test]
fn an_asked_log_is_whole_or_ends_with_an_ellipsis() {
    for (length, is_cut) in [(10, false), (100, true)] {
        let show =
            Show { picture: Some(Picture::LogTable), log: vec![7; length], ..Show::default() };
        let row = Rendered::of(&showing(Lab::Raft, show)).text(".asked-log");
        assert_eq!([row.matches('7').count() < length, row.contains('…')], [is_cut; 2], "{row}");
    }
}

#[test]
fn an_asked_log_goes_with_its_question() {
    let mut steps = visited("story=q3-could-this-log-occur").run.captions.to_vec();
    assert!(steps.iter().flat_map(|step| &step.show).any(|show| !show.log.is_empty()));
    for nth in (0..steps.len()).rev() {
        notes::ask(&mut steps, nth, None);
    }
    assert!(steps.iter().flat_map(|step| &step.show).all(|show| show.log.is_empty()));
}

#[test]
fn a_file_without_captions_is_never_a_story() {
    let mut model = page();
    open_file(
        &mut model,
        r#"{ "lockstep": 1, "lab": "raft", "seed": 77, "show": { "story": true } }"#,
    );
    assert_eq!((model.scenario().seed, model.story.is_some()), (77, false), "{:?}", model.notice);
}

#[test]
fn every_embedded_story_can_show_its_timeline() {
    let embed = Embed::of_query("?embed&controls=speed").unwrap();
    assert!(Action::Timeline(crate::player::timeline::Action::Unfold(true)).is_allowed(embed));
}

#[test]
fn play_pauses_at_once_and_passes_neither_a_question_nor_the_end() {
    let action = |model: &Model| play_action(model.story.as_ref().unwrap(), &model.run);
    let mut model = visited("story=first-election");
    let asks: Vec<bool> = model.run.told_on(0).iter().map(|step| step.ask.is_some()).collect();
    for step in (0..asks.len()).rev() {
        does(&mut model, Action::Story(To(step)));
        assert_eq!(action(&model), (!asks[step] && step + 1 < asks.len()).then_some(Next));
    }
    model.run.window.reduced_motion = false;
    act(&mut model, [Action::Story(Next)]);
    assert_eq!(action(&model), Some(Halt));
}

#[test]
fn a_narrow_clients_name_has_the_whole_operation() {
    let mut model = visited("story=q3-could-this-log-occur");
    seek(&mut model, 90_000);
    std::rc::Rc::make_mut(&mut model.run.scene.layout).card_width = 70.0;
    assert!(drawing(&model).contains("(writes x=1 "));
}

mod long {
    use super::*;

    #[test]
    fn shifting_rewording_or_deleting_a_note_changes_no_picture() {
        for story in sampled_stories() {
            let scenario = story.in_english();
            let steps = scenario.captions.iter().filter(|step| step.branch == 0);
            let named: Vec<Show> = steps.map(|it| *it.show.clone().unwrap_or_default()).collect();
            let mut author = visited(&scenario.encode());
            let text = "Exclusive nextIndex IS_D of n1 and n2 in 5 ms".to_owned();
            for edit in [
                Edit::Write(true),
                Edit::Drop(0),
                Edit::Shift(0, 1),
                Edit::Type(Field::Sentence, text),
            ] {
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
}
