//! Tests of lists through the whole page, with a map in place of the browser's storage.

use std::collections::BTreeMap;

use lockstep_core::exercise::BuiltIn;
use lockstep_core::labs::code::Challenge;
use lockstep_core::list::{List, ListHandIn, Refusal};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Scenario, Wording};

use super::draft::Loss;
use super::work::{Key, Work};
use super::{Action, Edit, Following, Stored, Target};
use crate::app::action::{Action as Any, Open};
use crate::app::effect::{Effect, Slot};
use crate::app::model::{Model, Notice};
use crate::app::update::tests::{page, settle};
use crate::app::update::update;
use crate::screens::exercise;
use crate::screens::screen::Screen;
use crate::screens::story;
use crate::shared::run::Origin;

/// A page with a simulated browser.
struct Tab {
    model: Model,
    storage: BTreeMap<String, String>,
    clipboard: String,
}

impl Tab {
    fn at(fragment: &str) -> Self {
        let mut tab = Self { model: page(), storage: BTreeMap::new(), clipboard: String::new() };
        tab.visit(fragment);
        tab
    }

    fn visit(&mut self, fragment: &str) {
        self.act(Any::Open(Open::Visit(None, fragment.to_owned())));
    }

    fn send(&mut self, action: Action) {
        self.act(Any::List(action));
    }

    fn edit(&mut self, edits: impl IntoIterator<Item = Edit>) {
        edits.into_iter().for_each(|edit| self.send(Action::Edit(edit)));
    }

    fn solve(&mut self, actions: impl IntoIterator<Item = exercise::Action>) {
        actions.into_iter().for_each(|action| self.act(Any::Exercise(action)));
    }

    fn act(&mut self, action: Any) {
        for effect in update(&mut self.model, action) {
            match effect {
                Effect::GoTo(fragment) => self.visit(&fragment),
                Effect::Copy(text) => self.clipboard = text,
                Effect::Store(slot, text) => _ = self.storage.insert(format!("{slot:?}"), text),
                Effect::Recall(Slot::Attempts(name)) => {
                    let text = self.stored(&Slot::Attempts(name.clone()));
                    self.solve([exercise::Action::Recalled(name, text)]);
                }
                Effect::Recall(Slot::Work(keys)) => {
                    let text = |key| match key {
                        Key::Attempts(name) => self.stored(&Slot::Attempts(name)),
                        Key::Code(name) => self.storage.get(name).cloned().unwrap_or_default(),
                    };
                    self.send(Action::RecalledWork(keys.into_iter().map(text).collect()));
                }
                _ => {}
            }
        }
    }

    fn stored(&self, slot: &Slot) -> String {
        self.storage.get(&format!("{slot:?}")).cloned().unwrap_or_default()
    }

    /// Opens the page again at an address, with what the browser has stored.
    fn reload(&mut self, fragment: &str) {
        self.model = page();
        self.visit(fragment);
        for stored in [Stored::Draft, Stored::Student, Stored::Place] {
            self.send(Action::Recalled(stored, self.stored(&Slot::List(stored))));
        }
    }

    fn following(&self) -> &Following {
        self.model.lists.following.as_ref().expect("a list is followed")
    }

    fn targets(&self) -> Vec<Target> {
        self.model.lists.own().items.iter().map(|item| item.target.clone()).collect()
    }

    /// Presses Next in a story until another item is open.
    fn read_story(&mut self) {
        let open = self.following().open;
        for _ in 0..100 {
            self.act(Any::Story(story::Action::Next));
            settle(&mut self.model);
            if self.following().open != open {
                return;
            }
        }
        panic!("the story does not lead on");
    }
}

fn story(index: usize) -> Target {
    Target::Story(Story::ALL[index])
}

fn exercise(name: &str) -> Target {
    Target::Exercise(BuiltIn::named(name).unwrap())
}

fn link(targets: impl IntoIterator<Item = Target>) -> String {
    let mut list = List::default();
    targets.into_iter().for_each(|target| list.add(target).unwrap());
    list.link()
}

#[test]
fn my_list_is_ordered_named_and_copied_and_survives_a_reload() {
    let mut tab = Tab::at("find");
    assert!(!tab.model.lists.draft.is_shown());
    tab.edit([Edit::Toggle(story(0)), Edit::AddAll(vec![story(0), story(1), story(2)])]);
    tab.edit([Edit::Move(2, 0), Edit::Name("Week 6".into()), Edit::NameItem(1, "First".into())]);
    tab.reload("find=paxos");
    tab.send(Action::CopyLink);
    let copied = List::read(&tab.clipboard).unwrap().unwrap();
    assert_eq!((&*copied.name, &*copied.items[1].name), ("Week 6", "First"));
    assert_eq!(tab.targets(), [story(2), story(0), story(1)]);
}

#[test]
fn removals_clearing_and_replacing_are_undone_in_turn() {
    let mut tab = Tab::at("find");
    tab.edit([Edit::AddAll(vec![story(0), story(1), story(2)]), Edit::Name("Mine".into())]);
    let whole = tab.model.lists.own().clone();
    tab.edit([Edit::Remove(1), Edit::Toggle(story(0))]);
    tab.edit([Edit::Start("Week 2".into(), vec![story(5)]), Edit::Clear]);
    assert!(tab.targets().is_empty() && tab.model.lists.draft.is_shown());
    tab.edit([Edit::Undo, Edit::Undo]);
    assert_eq!(tab.targets(), [story(2)]);
    tab.edit([Edit::Undo, Edit::Undo]);
    assert_eq!(tab.stored(&Slot::List(Stored::Draft)), whole.link());
    tab.edit([Edit::Remove(0), Edit::Toggle(story(7)), Edit::Undo]);
    assert_eq!(tab.targets(), [story(1), story(2), story(7)], "a later tick is never lost");
}

#[test]
fn undo_survives_an_addition_of_nothing_and_names_the_last_change() {
    let mut tab = Tab::at("find");
    tab.edit([Edit::AddAll(vec![story(0), story(1)]), Edit::Remove(1)]);
    tab.edit([Edit::AddAll(vec![story(0)]), Edit::Undo]);
    assert_eq!(tab.targets(), [story(0), story(1)]);
    tab.edit([Edit::Clear, Edit::Start("Week 2".into(), vec![story(5)])]);
    assert_eq!(tab.model.lists.draft.earlier.last().unwrap().0, Loss::Replaced);
    tab.edit([Edit::Undo, Edit::Undo]);
    assert_eq!(tab.targets(), [story(0), story(1)]);
}

#[test]
fn a_refused_link_stays_in_its_field() {
    let (mut tab, text) = (Tab::at("find"), Some("https://example.org/".to_owned()));
    tab.edit([Edit::TypeLink(text.clone()), Edit::AddLink]);
    let draft = &tab.model.lists.draft;
    assert_eq!((&draft.refusal, &draft.typed_link), (&Some(Refusal::NoLockstepLink), &text));
}

#[test]
fn next_follows_the_list_through_own_stories_and_ends_on_its_page() {
    let own = Scenario { title: Wording::one("Mine"), ..Story::ALL[0].scenario() };
    let link = link([story(3), Target::Scenario(Box::new(own)), story(1)]);
    let mut tab = Tab::at(&link);
    tab.send(Action::Open(0));
    tab.read_story();
    assert_eq!(tab.model.run.title.english, "Mine");
    assert!(!tab.model.story.as_ref().unwrap().is_last_item());
    let record = tab.following().record(1);
    assert!(!tab.model.find.progress.is_solved(&record));
    tab.read_story();
    assert!(tab.model.find.progress.is_solved(&record));
    assert_eq!(tab.model.run.origin, Origin::Gallery(Story::ALL[1]));
    tab.reload(&story(1).fragment());
    assert_eq!(tab.following().open, Some(2));
    assert!(tab.model.story.as_ref().unwrap().is_last_item());
    tab.read_story();
    assert_eq!(tab.model.screen, Screen::List(link));
}

#[test]
fn a_story_outside_the_list_leads_on_as_before() {
    let mut tab = Tab::at(&link([story(3)]));
    tab.send(Action::Open(0));
    tab.visit(&story(0).fragment());
    assert_eq!(tab.following().open, None);
    assert!(!tab.model.story.as_ref().unwrap().is_listed());
    tab.send(Action::Leave);
    tab.reload(&story(3).fragment());
    assert!(tab.model.lists.following.is_none());
}

#[test]
fn the_number_is_asked_once_and_the_link_holds_the_tasks_that_were_started() {
    let tasks = ["two-leaders", "split-vote", "no-majority"].map(exercise);
    let link = link(tasks.into_iter().chain([Target::Challenge(Challenge::Echo)]));
    let mut tab = Tab::at(&link);
    tab.send(Action::Open(0));
    tab.solve([exercise::Action::Number("2301".into()), exercise::Action::Start]);
    tab.solve([exercise::Action::Reason("No idea.".into()), exercise::Action::Next]);
    let solving = tab.model.per_run.exercise.as_ref().unwrap();
    assert_eq!((tab.following().open, solving.awaits_number()), (Some(1), false));
    tab.storage.insert("echo".into(), "// one\n// two".into());
    tab.reload(&link);
    let moves = Work::Moves { is_reached: false, is_explained: true };
    let expected = [moves, Work::NotStarted, Work::NotStarted, Work::Code { lines: 2 }];
    assert_eq!([0, 1, 2, 3].map(|it| tab.following().gathering.work(it).unwrap()), expected);
    tab.send(Action::CopyHandIn);
    let parts = ListHandIn::read(&tab.clipboard).unwrap().unwrap().parts;
    let own = parts[0].hand_in.as_ref().unwrap();
    assert_eq!((parts.len(), &*own.student, &*own.reason), (2, "2301", "No idea."));

    tab.send(Action::TypeNumber("2302".into()));
    tab.send(Action::UseNumber);
    assert_eq!(tab.following().gathering.work(0), Some(Work::NotStarted));
    let fragment = tab.clipboard.rsplit('#').next().unwrap().to_owned();
    tab.visit(&fragment);
    assert_eq!(tab.following().handed_in_by(), Some("2301"));
}

#[test]
fn a_received_list_becomes_my_list_without_losing_the_one_before() {
    let mut tab = Tab::at(&link([story(3)]));
    tab.edit([Edit::Toggle(story(0))]);
    tab.send(Action::Adopt);
    assert_eq!((tab.targets(), &tab.model.screen), (vec![story(3)], &Screen::Catalogue));
    tab.edit([Edit::Undo]);
    assert_eq!(tab.targets(), [story(0)]);
}

#[test]
fn a_cut_link_says_so_and_opens_the_catalogue() {
    let tab = Tab::at(&link([story(3), story(4)])[..30]);
    assert!(matches!(tab.model.notice, Some(Notice::BadLink(_))));
    assert_eq!(tab.model.screen, Screen::Catalogue);
}

#[test]
fn a_list_leads_through_a_chapter_and_a_lab_and_refuses_a_chapter_that_does_not_exist() {
    let mut tab = Tab::at("find");
    for link in ["https://a.example/learn/election/", "#lab=locks", "#learn=elections"] {
        tab.edit([Edit::TypeLink(Some(link.to_owned())), Edit::AddLink]);
    }
    let chapter = Target::Chapter("election".to_owned());
    assert_eq!(tab.targets(), [chapter, Target::Lab(lockstep_core::lab::Lab::Locks)]);
    assert!(matches!(tab.model.lists.draft.refusal, Some(Refusal::Link(_))));

    let link = tab.model.lists.own().link();
    tab.visit(&link);
    let effects = update(&mut tab.model, Any::List(Action::Open(0)));
    assert!(effects.contains(&Effect::OpenPage("learn/election/".to_owned())), "{effects:?}");
    tab.send(Action::Open(1));
    assert_eq!(tab.following().open, Some(1));
    tab.model.find.chapters = crate::screens::chapters::read::Read::of(&[r#"["election"]"#]);
    tab.send(Action::Next);
    let shown = crate::app::view::rendered::Rendered::of(&tab.model);
    assert_eq!(shown.text(".list-page header p"), "2 of 2 done");
}
