//! Looks at the picture of every step of every story, on a phone and at a desk.
//!
//! | Variable | Effect |
//! | --- | --- |
//! | `LOCKSTEP_STORIES` | Selects the stories whose names match a regular expression |
//! | `LOCKSTEP_ALL` | Checks every language, and not only English |
//! | `LOCKSTEP_SHOTS` | Names a folder for the markup of each picture and caption |

use std::path::Path;
use std::{env, fs};

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::Story;
use regex::Regex;
use yew::Callback;

use crate::app::action::{Action, Open};
use crate::app::model::{Model, Preferences};
use crate::app::update::tests::{act, settle};
use crate::app::view::{rendered, stage_card};
use crate::screens::story::{self, Telling};
use crate::shared::geometry::{Area, Form};
use crate::shared::picture::findings::findings;
use crate::shared::picture::{Item, Role};
use crate::shared::run::Surroundings;
use crate::shared::words::Language;

/// The room that a story's screen leaves for its picture, and the least size of text in it.
#[derive(Clone, Copy)]
struct Screen {
    name: &'static str,
    form: Form,
    room_px: [u32; 2],
    min_text_px: f64,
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

fn check(screen: Screen) {
    let pattern = Regex::new(&env::var("LOCKSTEP_STORIES").unwrap_or_default()).unwrap();
    let stories: Vec<_> = Story::ALL.into_iter().filter(|it| pattern.is_match(it.name())).collect();
    assert!(!stories.is_empty(), "no story has such a name");
    let languages = if env::var_os("LOCKSTEP_ALL").is_some() {
        Language::all()
    } else {
        vec![Language::ENGLISH]
    };
    let mut faults = Vec::new();
    for language in languages {
        faults.extend(stories.iter().flat_map(|story| read(*story, screen, language)));
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

/// Goes through a story, and lists the faults of its pictures.
fn read(story: Story, screen: Screen, language: Language) -> Vec<String> {
    let mut model = open(story, screen, language);
    let is_system = story.section().lab() == Lab::System && screen.form == Form::Narrow;
    let min_text_px = if is_system { MIN_SYSTEM_TEXT_PX } else { screen.min_text_px };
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
        if let Some(folder) = env::var_os("LOCKSTEP_SHOTS") {
            let markup = rendered::markup(stage_card::drawing(&model, &page), page);
            let file = Path::new(&folder).join(format!("{place}.html"));
            fs::write(file, format!("{markup}<p>{caption}</p>")).expect("the folder exists");
        }
        faults.extend(found.into_iter().map(|fault| format!("{place}: {fault}")));
    }
    faults
}

fn open(story: Story, Screen { form, room_px, .. }: Screen, language: Language) -> Model {
    let stage_px = Some(room_px);
    let window = Surroundings { form, stage_px, reduced_motion: true, ..Surroundings::default() };
    let mut model = Model::new(Preferences { language, ..Preferences::default() }, window);
    model.story = Some(Telling::default());
    act(&mut model, [Action::Open(Open::Story(story))]);
    settle(&mut model);
    model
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
fn missing_nodes(model: &Model, caption: &str, picture: &mut Item) -> Vec<String> {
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
