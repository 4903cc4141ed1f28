//! Looks at the picture of every step of every story, and after every key of every lab, on
//! a phone and at a desk.
//!
//! | Variable | Effect |
//! | --- | --- |
//! | `LOCKSTEP_STORIES` | A regular expression for story names, `lab-NAME` or `exercise-NAME` |
//! | `LOCKSTEP_ALL` | Checks every language, and every story on the larger phone too |
//! | `LOCKSTEP_SHOTS` | Names a folder for the markup of each picture and caption |

use std::path::Path;
use std::{env, fs};

use lockstep_core::exercise::BuiltIn;
use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::Story;
use regex::Regex;
use yew::Callback;

use crate::app::action::{Action, Open};
use crate::app::model::{Model, Preferences};
use crate::app::update::playground;
use crate::app::update::tests::{act, sampled_stories, settle};
use crate::app::view::{rendered, stage_card};
use crate::screens::exercise;
use crate::screens::story::{self, Telling};
use crate::shared::geometry::{Area, Form};
use crate::shared::picture::findings::findings;
use crate::shared::picture::{Item, Role};
use crate::shared::run::Surroundings;
use crate::shared::words::Language;
use crate::tools::by_hand;

/// The room that a story's screen leaves for its picture, and the least size of text in it.
#[derive(Clone, Copy)]
struct Screen {
    name: &'static str,
    form: Form,
    room_px: [u32; 2],
    min_text_px: f64,
}

impl Screen {
    fn page(self, language: Language) -> Model {
        let (form, stage_px) = (self.form, Some(self.room_px));
        let window =
            Surroundings { form, stage_px, reduced_motion: true, ..Surroundings::default() };
        Model::new(Preferences { language, ..Preferences::default() }, window)
    }

    fn min_text_px(self, lab: Lab) -> f64 {
        let is_system = lab == Lab::System && self.form == Form::Narrow;
        if is_system { MIN_SYSTEM_TEXT_PX } else { self.min_text_px }
    }
}

/// A window of 360 × 640 with a long caption.
const SMALL_PHONE: Screen =
    Screen { name: "small", form: Form::Narrow, room_px: [360, 340], min_text_px: 11.0 };
/// A window of 390 × 664 with a short caption.
const PHONE: Screen = Screen { name: "phone", room_px: [390, 426], ..SMALL_PHONE };
/// A window of 1280 × 720.
const DESK: Screen =
    Screen { name: "desk", form: Form::Wide, room_px: [1_248, 436], min_text_px: 14.0 };
/// The least size of text in the whole system's pictures on a phone.
const MIN_SYSTEM_TEXT_PX: f64 = 10.0;

fn check(screen: Screen) {
    let pattern = Regex::new(&env::var("LOCKSTEP_STORIES").unwrap_or_default()).unwrap();
    // The small phone has the same form as this one, and shows every story.
    let stories: Vec<_> = if screen.name == PHONE.name && pattern.as_str().is_empty() {
        sampled_stories().collect()
    } else {
        Story::ALL.into_iter().filter(|it| pattern.is_match(it.name())).collect()
    };
    let is_chosen = |lab: &Lab| pattern.is_match(&format!("lab-{}", lab.name()));
    let labs: Vec<_> = Lab::with_protocol().filter(is_chosen).collect();
    let exercises: Vec<_> =
        BuiltIn::all().filter(|it| pattern.is_match(&format!("exercise-{}", it.name))).collect();
    assert!(stories.len() + labs.len() + exercises.len() > 0, "nothing has such a name");
    let languages = if lockstep_test_kit::sample::is_long_sample() {
        Language::all()
    } else {
        vec![Language::ENGLISH]
    };
    let mut faults = Vec::new();
    for language in languages {
        faults.extend(stories.iter().flat_map(|story| read(*story, screen, language)));
        faults.extend(exercises.iter().flat_map(|it| attempt(*it, screen, language)));
        faults.extend(labs.iter().flat_map(|lab| play(*lab, screen, language)));
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

/// Goes through a story, and lists the faults of its pictures.
fn read(story: Story, screen: Screen, language: Language) -> Vec<String> {
    let mut model = screen.page(language);
    model.story = Some(Telling::default());
    act(&mut model, [Action::Open(Open::Story(story))]);
    settle(&mut model);
    let min_text_px = screen.min_text_px(story.section().lab());
    let (mut faults, mut first_scale) = (Vec::new(), None);
    for (branch, step) in places(&model) {
        if branch != model.run.scene.branch {
            act(&mut model, [Action::Story(story::Action::Branch(branch))]);
            settle(&mut model);
        }
        act(&mut model, [Action::Story(story::Action::To(step))]);
        settle(&mut model);
        let page = rendered::context(&model, Callback::noop());
        let (mut picture, bounds) = stage_card::picture_of(&model, &page);
        let scale = scale(screen, bounds);
        let mut found = findings(&mut picture, bounds, min_text_px / scale - 0.01);
        let caption = steps(&model).get(step).cloned().unwrap_or_default();
        found.extend(missing_nodes(&model, &caption, &mut picture));
        if screen.form == Form::Narrow && (scale - *first_scale.get_or_insert(scale)).abs() > 0.01 {
            found.push("the scale has changed".to_owned());
        }
        if branch != model.run.scene.branch {
            found.push("the branch is not shown".to_owned());
        }
        let fork = if branch == 0 { String::new() } else { format!("b{branch}-") };
        let place =
            format!("{}.{fork}{}.{}.{}", story.name(), step + 1, screen.name, language.tag());
        shoot(&model, &place, &caption);
        faults.extend(found.into_iter().map(|fault| format!("{place}: {fault}")));
    }
    faults
}

/// Taps each of a lab's keys in two rounds, and then each in a new run. Lists the faults of the
/// pictures.
fn play(lab: Lab, screen: Screen, language: Language) -> Vec<String> {
    let mut model = screen.page(language);
    model.preferences.autoplay = true;
    playground::play(&mut model, Action::Open(Open::Lab(lab)));
    let (mut faults, keys) = (Vec::new(), playground::keys(&model).len());
    for tap in 0..=3 * keys {
        let page = rendered::context(&model, Callback::noop());
        let (mut picture, bounds) = stage_card::picture_of(&model, &page);
        let min_size = screen.min_text_px(lab) / scale(screen, bounds) - 0.01;
        let place = format!("lab-{}.{tap}.{}.{}", lab.name(), screen.name, language.tag());
        shoot(&model, &place, &playground::headline(&model));
        let found = findings(&mut picture, bounds, min_size);
        faults.extend(found.into_iter().map(|fault| format!("{place}: {fault}")));
        if tap >= 2 * keys {
            playground::play(&mut model, Action::Open(Open::Lab(lab)));
        }
        let key = playground::keys(&model).into_iter().cycle().nth(tap);
        if let Some(Ok(action)) = key.map(|key| key.action) {
            playground::play(&mut model, action);
        }
    }
    faults
}

/// Starts an exercise, delivers some rounds if it is by hand, and checks it. Lists the faults of
/// the pictures.
fn attempt(built_in: BuiltIn, screen: Screen, language: Language) -> Vec<String> {
    let (mut model, name) = (screen.page(language), built_in.name);
    act(&mut model, [Action::Open(Open::Link(format!("#exercise={name}")))]);
    let rounds = if built_in.assignment().is_manual() { 4 } else { 0 };
    let mut actions = vec![Action::Exercise(exercise::Action::StartWithoutNumber)];
    actions.extend((0..rounds).map(|_| Action::ByHand(by_hand::Action::DeliverAll)));
    actions.push(Action::Exercise(exercise::Action::Check));
    let mut faults = Vec::new();
    for (tap, action) in actions.into_iter().enumerate() {
        act(&mut model, [action]);
        settle(&mut model);
        let page = rendered::context(&model, Callback::noop());
        let (mut picture, bounds) = stage_card::picture_of(&model, &page);
        let min_size = screen.min_text_px(built_in.lab) / scale(screen, bounds) - 0.01;
        let place = format!("exercise-{name}.{tap}.{}.{}", screen.name, language.tag());
        shoot(&model, &place, "");
        let found = findings(&mut picture, bounds, min_size);
        faults.extend(found.into_iter().map(|fault| format!("{place}: {fault}")));
    }
    faults
}

/// Saves the markup of the picture with its caption, if `LOCKSTEP_SHOTS` asks for it.
pub(super) fn shoot(model: &Model, place: &str, caption: &str) {
    let Some(folder) = env::var_os("LOCKSTEP_SHOTS") else { return };
    let page = rendered::context(model, Callback::noop());
    let markup = rendered::markup(stage_card::drawing(model, &page), page);
    let file = Path::new(&folder).join(format!("{place}.html"));
    fs::write(file, format!("{markup}<p>{caption}</p>")).expect("the folder exists");
}

/// Lists the branch of each caption, and its index among the steps that are told there.
fn places(model: &Model) -> Vec<(usize, usize)> {
    let mut places = vec![(0, 0)];
    for branch in 0..model.run.scene.branches.len() {
        let steps = model.run.told_on(branch).into_iter().enumerate();
        places.extend(steps.filter(|(_, it)| it.branch == branch).map(|(step, _)| (branch, step)));
    }
    places.dedup();
    places
}

/// Lists the English sentence of each step.
fn steps(model: &Model) -> Vec<String> {
    let steps = model.story.iter().flat_map(|telling| telling.steps(&model.run));
    steps.map(|caption| caption.english.clone()).collect()
}

/// Returns the pixels per unit at which all of a picture fits the screen's room.
fn scale(screen: Screen, bounds: Area) -> f64 {
    let [width, height] = screen.room_px.map(f64::from);
    (width / bounds.width).min(height / bounds.height)
}

/// Reports each numbered node, such as `n2`, that the caption names and the picture lacks.
pub(super) fn missing_nodes(model: &Model, caption: &str, picture: &mut Item) -> Vec<String> {
    let names = model.run.session.names();
    let is_named = |name: &String| {
        let mut words = caption.split(|letter: char| !letter.is_alphanumeric());
        name.ends_with(char::is_numeric) && words.any(|word| word == name)
    };
    let all = names.nodes().map(|(node, _)| names.name(node).to_string());
    let mut missing: Vec<_> = all.filter(is_named).collect();
    picture.visit(&mut |item| {
        if let Role::Node(drawn) = item.role {
            missing.retain(|name| *name != drawn.to_string());
        }
    });
    missing.into_iter().map(|name| format!("{name} is not drawn")).collect()
}

mod long {
    use super::*;

    /// Row `every_step_can_be_read` of `measurements`: No step of a story has cropped or
    /// overlapping text. Its text has at least 11 px on a phone (10 px in the whole system), and
    /// 14 px at a desk.
    #[test]
    fn every_step_can_be_read_on_a_small_phone() {
        check(SMALL_PHONE);
    }

    #[test]
    fn every_step_can_be_read_on_a_phone() {
        check(PHONE);
    }

    #[test]
    fn every_step_can_be_read_at_a_desk() {
        check(DESK);
    }
}
