//! Tests of the default page, with the example lab, and of every declared lab's dictionary.

use std::collections::BTreeSet;

use lockstep_core::lab::declared::{Fields, Number};
use lockstep_core::lab::faults::{RandomOptions, draw};
use lockstep_core::lab::machine::AnyTraceEvent;
use lockstep_core::lab::{EventKind, Lab, TraceEvent};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_test_kit::sample;

use crate::app::features::interventions::{deed, touch, update, verbs};
use crate::app::model::Model;
use crate::app::update::playground;
use crate::app::update::tests::{open_file, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::declared::dictionary::Kind;
use crate::labs::declared::{RequestForm, cards, manifest};
use crate::labs::register::dictionary;
use crate::labs::{self, Request, first_story};
use crate::player::interventions::{Action, Command, Deed, Tool};
use crate::shared::run::{Reason, Selection};
use crate::shared::words::{Language, Text, words};
use crate::tools::new_run::NewRun;

const CLIENT: NodeId = NodeId(3);

/// Opens the example's first story: n3 crashes at 50 ms, and c1 writes 7 at 100 ms.
fn at(time_us: u64) -> Model {
    let mut model = page();
    open_file(&mut model, first_story(Lab::Example).json());
    seek(&mut model, time_us);
    model
}

#[test]
fn the_headline_and_the_cards_show_states_and_fields() {
    let model = at(165_000);
    let view = &model.run.scene.view;
    let (subject, states) = labs::page(Lab::Example).head(Language::indonesian(), view);
    assert_eq!(subject, "Penulisan dengan kuorum");
    assert_eq!(states, "melayani: n1, n2 · mati: n3 · menulis: c1");
    let fields = |node: usize| cards::fields(&model.shown(), &view.declared_nodes()[node]);
    assert_eq!(fields(0), [("stores", "7".to_owned()), ("version", "1".to_owned())]);
    assert_eq!(fields(3), [("version", "1".to_owned()), ("acks", "—".to_owned())]);
}

#[test]
fn messages_and_events_have_the_labs_own_words() {
    let model = at(165_000);
    let kind = model.run.scene.view.messages[0].kind;
    assert_eq!(Language::indonesian().message_kind_in(Lab::Example, kind), "tersimpan");
    assert_eq!(Language::indonesian().told_option(Lab::Example, "writing"), "menulis");
    let tone = model.run.scene.view.declared_nodes()[0].state.look.lane_state();
    assert_eq!(words(Lab::Example).lane_state(Language::ENGLISH, tone), "serving");
    let mut run = first_story(Lab::Example).scenario();
    let (names, choices) = (run.config.names(), std::mem::take(&mut run.choices));
    let mut run = run.config.begin(1, true);
    while run.step(&choices, Goal::Steps(100)).is_some() {}
    let events = run.world.take_events();
    let said: Vec<_> = events.iter().filter_map(|it| Language::ENGLISH.event(names, it)).collect();
    for sentence in ["n1 receives from c1: store.", "c1 has written 7."] {
        assert!(said.iter().any(|one| one == sentence), "{sentence} in {said:?}");
    }
}

#[test]
fn a_query_has_its_own_words_or_the_default_ones() {
    let (english, lab) = (Language::ENGLISH, Lab::Example);
    assert_eq!(english.question(lab, "stores n2"), "Which value does n2 store?");
    assert_eq!(english.statement(lab, "stores n2", "7"), "n2 stores 7");
    assert_eq!(english.statement(lab, "stores n2", "nothing"), "n2 stores no value");
    assert_eq!(Language::indonesian().statement(lab, "state c1", "writing"), "status c1: menulis");
    assert_eq!(english.question(lab, "version"), "What is “version”?");
    assert_eq!(english.statement(lab, "version 3", "yes"), "“version 3”: yes");
}

#[test]
fn a_request_is_sent_only_with_valid_arguments() {
    let model = at(10_000);
    let Ok(Deed::Ask(mut tool)) = deed(&model, Command::Operate) else { panic!("no bar opens") };
    let mut form = tool.own::<RequestForm>().expect("the bar is for a request").clone();
    let sent = labs::page(Lab::Example).confirm(&model.run, &mut tool);
    let [Request::Make(choice)] = &sent[..] else { panic!("{sent:?}") };
    assert_eq!((choice.nodes(), tool), (vec![CLIENT], Tool::None));
    assert!(model.run.session.config().allows(choice));
    for wrong in ["", "x", "0", "100"] {
        form.arguments[0] = wrong.to_owned();
        assert_eq!(form.choice(), None, "{wrong}");
    }
}

#[test]
fn only_a_running_timer_can_be_fired() {
    let mut model = at(120_000);
    model.run.selection = Some(Selection::Node(NodeId(0)));
    assert_eq!(deed(&model, Command::TimeOut), Err(Reason::NoTimer));
    model.run.selection = Some(Selection::Node(CLIENT));
    let Ok(Deed::Make(choice)) = deed(&model, Command::TimeOut) else { panic!("no timer fires") };
    assert_eq!(choice.nodes(), [CLIENT]);
}

#[test]
fn a_configuration_comes_back_from_its_form_and_a_wrong_number_starts_nothing() {
    for lab in Lab::manifests().map(|manifest| manifest.lab) {
        for seed in 0..20 {
            let mut config =
                draw(seed, RandomOptions { lab, ..RandomOptions::default() }).trial.config;
            config.network = lockstep_core::lab::LabConfig::default_of(lab).network;
            let mut new_run = NewRun::of(&config);
            assert_eq!(new_run.config(), Some(config), "{lab:?}, seed {seed}");
            "10".clone_into(&mut new_run.own_texts_mut()[0]);
            assert_eq!(new_run.config(), None);
        }
    }
}

/// Collects the names of the fields and trace events that some random runs show. An event with a
/// sentence needs no labels, but must fill all its placeholders.
fn names_in_runs(lab: Lab) -> BTreeSet<&'static str> {
    let mut names = BTreeSet::new();
    let of = |fields: &Fields| fields.iter().map(|(name, _)| name).collect::<Vec<_>>();
    for seed in 0..sample::runs(50) {
        let trial = draw(seed, RandomOptions { lab, ..RandomOptions::default() }).trial;
        let mut run = trial.config.begin(seed, true);
        while run.step(&trial.choices, Goal::Moment(trial.end)).is_some() {}
        for event in run.world.take_events() {
            let EventKind::Noted(TraceEvent::Own(AnyTraceEvent::Declared(own))) = &event.what
            else {
                continue;
            };
            if dictionary(lab).entry(Kind::Event, own.name).is_none() {
                names.extend(of(&own.fields).into_iter().chain([own.name]));
            }
            for language in [Language::ENGLISH, Language::indonesian()] {
                let sentence = language.event(trial.config.names(), &event).unwrap_or_default();
                assert!(!sentence.contains('{'), "{sentence}");
            }
        }
        let view = lockstep_core::lab::Session::open(&trial.config, seed, Vec::new()).view(0);
        names.extend(view.declared_nodes().iter().flat_map(|node| of(&node.fields)));
    }
    names
}

#[test]
fn every_name_of_a_declared_lab_has_words() {
    for lab in Lab::manifests().map(|manifest| manifest.lab) {
        let (table, dictionary) = (manifest(lab), dictionary(lab));
        let numbers = || table.parameters.iter().chain(table.settings);
        let arguments = || table.requests.iter().flat_map(|request| request.arguments);
        let mut labelled = names_in_runs(lab);
        labelled.extend(table.messages.iter().map(|label| label.name));
        labelled.extend(table.states.iter().map(|label| label.name));
        labelled.extend(table.requests.iter().map(|request| request.name));
        labelled.extend(arguments().map(|argument| argument.name));
        labelled.extend(numbers().flat_map(|number: &Number| number.options));
        let explained = numbers().map(|number| number.name);
        let explained = explained.chain(table.presets.iter().map(|preset| preset.name));
        let explained = explained.chain(table.bugs.iter().map(|bug| bug.name));
        let explained = explained.chain(table.checks.iter().map(|check| check.name));
        let needs = labelled.into_iter().map(|name| (name, 1)).chain(explained.map(|it| (it, 2)));
        let is_missing = |(name, texts): &(&str, usize)| {
            let entry = dictionary.entry(Kind::Term, name);
            entry.is_none_or(|entry| entry.texts[..*texts].contains(&Text::EMPTY))
        };
        let missing: Vec<_> = needs.filter(is_missing).map(|(name, _)| name).collect();
        assert_eq!(missing, [""; 0], "these lack a label or `about` in {lab:?}");
        let mut stories = Story::of_lab(lab);
        assert!(stories.all(|story| Language::ENGLISH.story(story) != story.name()));
    }
}

#[test]
fn a_hint_narrows_the_bugs_down_but_does_not_name_one() {
    labs::come();
    for lab in [Lab::Paxos, Lab::Commit, Lab::Quorums, Lab::Example] {
        for (area, bugs) in words(lab).areas(Language::ENGLISH) {
            assert!((2..=4).contains(&bugs.len()), "{lab:?}: {area}");
        }
    }
}

#[test]
fn every_rule_has_words_and_code_and_fires_only_where_it_is_listed() {
    for manifest in Lab::manifests().filter(|manifest| !manifest.rules.is_empty()) {
        let (lab, mut fired) = (manifest.lab, BTreeSet::<&str>::new());
        for seed in 0..150 {
            // A short sample goes on until every rule has fired.
            if seed >= sample::runs(150) && manifest.rules.iter().all(|it| fired.contains(it.name))
            {
                break;
            }
            let trial = draw(seed, RandomOptions { lab, ..RandomOptions::default() }).trial;
            let mut run = trial.config.begin(seed, true);
            while run.step(&trial.choices, Goal::Moment(trial.end)).is_some() {}
            let config = trial.config.declared().expect("the lab is a declared one");
            for rule in run.world.take_events().iter().filter_map(|it| manifest.rule_in(it)) {
                assert!(rule.applies(config), "{lab:?}, seed {seed}: {rule:?}");
                fired.insert(rule.name);
            }
        }
        for rule in manifest.rules {
            assert!(fired.contains(rule.name), "{lab:?}: {rule:?} never fires");
            assert!(dictionary(lab).entry(Kind::Rule, rule.name).is_some(), "{rule:?}");
            assert!(dictionary(lab).entry(Kind::Heading, rule.file).is_some(), "{rule:?}");
            let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../core/labs");
            let file = format!("{folder}/{}/src/protocol/{}.rs", lab.name(), rule.file);
            let code = std::fs::read_to_string(file).expect("the file exists");
            assert!(code.contains(&format!("fn {}(", rule.function)), "{rule:?}");
        }
    }
}

#[test]
fn a_selection_keeps_the_roles_colour_and_ends_with_a_request() {
    let mut model = at(10_000);
    model.shows_details = false;
    touch(&mut model, NodeId(0));
    assert!(Rendered::of(&model).text(".node.selected.follower").contains("serving"));
    touch(&mut model, CLIENT);
    let call = verbs(&model.run, Language::ENGLISH, CLIENT).remove(0).call;
    update(&mut model, Action::Call(call));
    assert_eq!(model.run.selection, None);
}

#[test]
fn a_crashed_node_has_the_same_word_and_badge_in_every_lab() {
    for lab in [Lab::Paxos, Lab::Commit, Lab::Pbft, Lab::Quorums, Lab::Example] {
        let mut model = page();
        open_file(&mut model, &format!("{{lockstep: 1, lab: '{}'}}", lab.name()));
        seek(&mut model, 1);
        let names = model.run.session.names();
        for (node, _) in names.nodes() {
            touch(&mut model, node);
            update(&mut model, Action::Do(Command::Crash));
            settle(&mut model);
        }
        seek(&mut model, 1_000);
        let (page, count) = (Rendered::of(&model), usize::from(names.count()));
        assert_eq!(
            page.texts(".node.down .state").concat().matches("down").count(),
            count,
            "{lab:?}"
        );
        assert_eq!(page.texts(".node.down .is-down").len(), count, "{lab:?}");
    }
}

#[test]
fn a_lab_gets_its_keys_from_its_table() {
    let mut model = playground::opened(Lab::Example);
    let labels =
        |model: &Model| Vec::from_iter(playground::keys(model).into_iter().map(|it| it.label));
    assert_eq!(labels(&model), ["Write", "Crash n3", "Partition"]);
    playground::press(&mut model, "crash");
    playground::press(&mut model, "write");
    assert_eq!(labels(&model)[1], "Restart n3");
    let fields = cards::fields(&model.shown(), &model.run.scene.view.declared_nodes()[0]);
    assert_eq!(fields[1], ("version", "1".to_owned()));
}
