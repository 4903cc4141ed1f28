//! Tests of saving runs through the whole page.

use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::export::Format;

use crate::app::action::Action;
use crate::app::effect::Effect;
use crate::app::model::{Dialog, Model, Notice, Preferences};
use crate::app::update::update;
use crate::shared::run::{Play, Surroundings};
use crate::shared::worker::Errand;
use crate::store::Kind;
use crate::tools::saved::{Action as Keep, Edit, Kept, LONGEST_NAME, Said, clean_name};

fn page_at(seconds: u64) -> Model {
    let mut model = Model::new(Preferences::default(), Surroundings::default());
    update(&mut model, Action::Play(Play::Seek(seconds * 1_000_000)));
    while model.run.session.is_travelling() {
        update(&mut model, Action::Frame(0.0));
    }
    model
}

fn act(model: &mut Model, keeps: impl IntoIterator<Item = Keep>) -> Vec<Effect> {
    keeps.into_iter().flat_map(|keep| update(model, Action::Saved(keep))).collect()
}

fn kept(name: &str, fragment: &str) -> Kept {
    let (key, date) = Default::default();
    Kept { key, name: name.to_owned(), date, fragment: fragment.to_owned(), is_unsaved: false }
}

#[test]
fn a_run_is_kept_and_opened_as_the_same_moment() {
    let mut model = page_at(1);
    let (digest, moment) = (model.run.scene.digest, model.run.scene.moment);
    act(&mut model, [Keep::Show, Keep::Save]);
    assert_eq!(model.saved.kept, [], "without a name nothing is kept");
    act(&mut model, [Keep::Name(" mine ".to_owned()), Keep::Save]);
    let [one] = model.saved.kept.clone().try_into().unwrap();
    assert_eq!((&*one.name, &model.notice), ("mine", &Some(Notice::Saved(Said::Kept))));
    let mut other = page_at(0);
    act(&mut other, [Keep::Show, Keep::Open(one)]);
    while other.is_moving() {
        update(&mut other, Action::Frame(0.0));
    }
    assert_eq!((other.run.scene.digest, other.run.scene.moment), (digest, moment));
    assert_eq!((&other.dialog, other.saved.name.as_str()), (&None, "mine"));
}

#[test]
fn a_kept_run_that_cannot_be_opened_stays_in_the_list() {
    let mut model = page_at(1);
    let digest = model.run.scene.digest;
    act(&mut model, [Keep::Show, Keep::Open(kept("bad", "%%%"))]);
    assert!(matches!(model.notice, Some(Notice::BadLink(_))), "{:?}", model.notice);
    assert_eq!((model.run.scene.digest, &model.dialog), (digest, &Some(Dialog::Saved)));
}

#[test]
fn renaming_takes_no_other_runs_name_and_deleting_asks_first() {
    let mut model = page_at(0);
    ["b", "a"].into_iter().for_each(|name| model.store.put(&Kind::Run.slot(name), name));
    act(&mut model, [Keep::Show]);
    let mut edit = |nth: usize, edit, last| {
        let begin = Keep::Edit(Some((model.saved.kept[nth].key.clone(), edit)));
        act(&mut model, [begin].into_iter().chain(last));
        let runs = model.saved.kept.iter().map(|it| format!("{}={}", it.name, it.fragment));
        (Vec::from_iter(runs).join(" "), model.notice.take())
    };
    let (rename, confirm) = (|to: &str| Edit::Rename(to.to_owned()), || vec![Keep::Confirm]);
    let taken = Some(Notice::Saved(Said::NameTaken));
    assert_eq!(edit(0, rename("b"), confirm()), ("a=a b=b".to_owned(), taken));
    assert_eq!(edit(0, rename("a"), confirm()), ("a=a b=b".to_owned(), None), "it has that name");
    assert_eq!(edit(0, rename(" c "), confirm()).0, "c=a b=b");
    let taken_back = vec![Keep::Edit(None), Keep::Confirm];
    assert_eq!(edit(1, Edit::Delete, taken_back).0, "c=a b=b");
    assert_eq!(edit(1, Edit::Delete, confirm()).0, "c=a");
}

#[test]
fn the_worker_is_asked_to_write_this_very_moment_down() {
    let mut model = page_at(3);
    let steps = model.run.scene.steps();
    let effects = act(&mut model, [Keep::Write(Format::Ndjson)]);
    let [Effect::Ask(Errand::Export { name, link, intent, .. }, _)] = effects.as_slice() else {
        panic!("{effects:?}")
    };
    assert_eq!(name, &format!("lockstep-{steps}.ndjson"));
    assert_eq!(intent, "How does a cluster get its first leader?");
    let scenario = Scenario::decode(link).expect("a link");
    assert_eq!(scenario.cursor.map(|cursor| cursor.at), Some(model.run.scene.moment));
    assert_eq!(act(&mut model, [Keep::Write(Format::Mermaid)]), [], "one file at a time");
    act(&mut model, [Keep::Progress(40)]);
    assert_eq!(model.saved.writing, Some(40));
    act(&mut model, [Keep::Written]);
    assert_eq!(model.saved.writing, None);
}

#[test]
fn what_the_timeline_shows_becomes_a_picture() {
    let mut model = page_at(1);
    let effects = act(&mut model, [Keep::Draw]);
    let [Effect::Download { name, text }, ..] = effects.as_slice() else { panic!("{effects:?}") };
    assert!(name.starts_with("lockstep-") && name.ends_with(".svg"), "{name}");
    assert!(text.contains("<title>How does a cluster get its first leader? 0.000 – 2.000 s"));
    assert!(text.contains(">c1 write x=9</text>"), "{text}");
}

#[test]
fn a_file_that_is_not_wanted_any_more_stops_the_worker() {
    let mut model = page_at(1);
    act(&mut model, [Keep::Write(Format::Ndjson)]);
    assert_eq!(act(&mut model, [Keep::StopWriting]), [Effect::DismissWorker]);
    act(&mut model, [Keep::Progress(70)]);
    assert_eq!(model.saved.writing, None, "what came late is passed over");
}

#[test]
fn a_long_link_is_not_passed_over_in_silence() {
    let mut model = page_at(0);
    let long = format!("https://a.example/#{}", "a".repeat(2_000));
    update(&mut model, Action::Copied { link: long.clone(), copied: true });
    assert_eq!(model.dialog, Some(Dialog::Link { link: long, copied: true }));
    model.dialog = None;
    let short = "https://a.example/#abc".to_owned();
    update(&mut model, Action::Copied { link: short.clone(), copied: true });
    assert_eq!(model.dialog, None);
    act(&mut model, [Keep::Details]);
    update(&mut model, Action::Copied { link: short.clone(), copied: true });
    assert_eq!(model.dialog, Some(Dialog::Link { link: short, copied: true }));
}

#[test]
fn names_are_kept_clean() {
    assert_eq!(clean_name("  my run \n"), "my run");
    assert_eq!(clean_name(&"é".repeat(99)).chars().count(), LONGEST_NAME);
    assert_eq!(clean_name("   "), "");
}

#[test]
fn local_addresses_are_told_from_public_ones() {
    for local in [
        "file:///home/dist/index.html#Ac",
        "http://localhost:8080/#Ac",
        "http://course.localhost/",
        "http://127.0.0.1/",
        "http://127.0.1.1:8080/",
        "http://[::1]:80/",
        "http://0.0.0.0:8000/",
        "http://[::]:8000/",
    ] {
        assert!(super::link::is_local(local), "{local}");
    }
    for public in [
        "https://example.edu/lockstep/#Ac",
        "http://localhost.example.edu/",
        "http://127.example.edu/",
        "http://192.168.1.7:8080/",
        "http://[2001:db8::1]/",
    ] {
        assert!(!super::link::is_local(public), "{public}");
    }
}
