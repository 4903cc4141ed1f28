//! The diagram: its arrows against the run's events, its labels, and the ways to it.

use std::collections::BTreeSet;

use lockstep_core::analysis::message_clocks::{Clock, ticks};
use lockstep_core::lab::{Choice, EventKind, Lab};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::show::{Overlay, View};
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::{NodeId, TimerKind};
use regex::Regex;
use yew::Callback;

use crate::app::action::{Action, Page, Window};
use crate::app::features;
use crate::app::model::Model;
use crate::app::update::driver::{apply, attributes, count};
use crate::app::update::playground::{frame, keys, opened, play, press, visited};
use crate::app::update::tests::act;
use crate::app::view::diagram::sections;
use crate::app::view::rendered::{Rendered, context, markup};
use crate::player::beats;
use crate::player::diagram::drawing::Drawing;
use crate::player::diagram::plot::{Arrow, Axis, Plot, UNARRIVED};
use crate::player::diagram::record::MAX_STEPS;
use crate::player::diagram::{self, view};
use crate::player::interventions::Action::Make;
use crate::screens::screen::Screen;
use crate::screens::story;
use crate::shared::geometry::stepper::Counted;
use crate::shared::geometry::{Area, Form};
use crate::shared::hop::Outcome;
use crate::shared::run::beats::words;
use crate::shared::words::Language;
use crate::tools::by_hand;
use crate::tools::film::still;
use crate::tools::inspect::Tab;
use crate::tools::settings;

const ROWS: &str = ".run-diagram[aria-label=Diagram] [role=listitem] > [role=button]";
/// The rooms beside the picture, on a small phone and on a whole stage.
const ROOMS: [(Axis, (f64, f64)); 3] =
    [(Axis::Down, (350.0, 400.0)), (Axis::Down, (302.0, 300.0)), (Axis::Right, (1_230.0, 400.0))];

fn at_desk(mut model: Model) -> Model {
    act(&mut model, [Action::Page(Page::Window(Window::Broad(true)))]);
    model
}

fn lesson(lab: Lab, keys: &[&str]) -> Model {
    let mut model = at_desk(opened(lab));
    model.run.player.pause();
    keys.iter().for_each(|key| press(&mut model, key));
    model
}

fn choose(model: &mut Model, view: View) {
    apply(model, Action::Diagram(diagram::Action::View(view)));
}

/// Plays each key of each lab, longer lessons, and clusters with seven lanes.
fn runs() -> impl Iterator<Item = (String, Model)> {
    let single = Lab::with_protocol().flat_map(|lab| {
        let keys = keys(&opened(lab)).into_iter().filter(|key| key.action.is_ok());
        keys.map(move |key| (lab, 0, vec![key.name]))
    });
    let longer = [
        (Lab::Raft, 0, "partition write write partition"),
        (Lab::Pbft, 0, "write crash write"),
        (Lab::Cache, 0, "read read write read"),
        (Lab::Queue, 0, "send take ack"),
        (Lab::Locks, 0, "share share upgrade upgrade"),
        (Lab::Pbft, 7, "lie"),
        (Lab::Raft, 7, "write crash"),
        (Lab::Pbft, 7, "write"),
        (Lab::Paxos, 7, "duel"),
    ];
    let longer = longer.map(|(lab, servers, keys)| (lab, servers, keys.split(' ').collect()));
    single.chain(longer).map(|(lab, servers, keys): (_, _, Vec<_>)| {
        let mut model = lesson(lab, &[]);
        if servers > 0 {
            play(&mut model, Action::Settings(settings::Action::Step(Counted::Servers, servers)));
        }
        keys.iter().for_each(|key| press(&mut model, key));
        (format!("{lab:?} {keys:?}"), model)
    })
}

/// Says where the arrows differ from the run's events, which it reads itself.
fn wrong_arrows(model: &Model) -> Vec<String> {
    let (run, sections) = (&model.run, sections(&model.run, Language::ENGLISH));
    let (plot, events) = (
        Plot::of(run, Language::ENGLISH, &sections, Axis::Down),
        run.session.events(0, run.session.steps()),
    );
    let (mut faults, mut points) = (Vec::new(), Vec::new());
    for arrow in plot.arrows.iter().filter(|it| it.start <= run.session.moment()) {
        let own = arrow.hop.message.id;
        let sent =
            events.iter().position(|it| matches!(it.what, EventKind::Sent { id, .. } if id == own));
        let ended = events.iter().enumerate().find_map(|(index, event)| match event.what {
            EventKind::Delivered { id, .. } if id == own => Some((index, Outcome::Arrived)),
            EventKind::Lost { id, .. } if id == own => Some((index, Outcome::Lost)),
            _ => None,
        });
        // A message for a paused node has reached it, and waits there.
        let waits = || events.iter().any(|it| it.node == own.to && it.what == EventKind::Queued);
        let is_right = ended.is_none() && waits()
            || arrow.hop.outcome == Outcome::Flying
            || ended.map(|it| it.1) == Some(arrow.hop.outcome);
        if sent.is_none() || !is_right || arrow.places[0] >= arrow.places[1] {
            faults.push(format!("{own:?} is drawn as {:?}", arrow.hop.outcome));
        }
        // A message from before the first step, or from between two, starts with its section.
        let sent = sent.filter(|_| !arrow.hop.is_from_before() || arrow.start != arrow.hop.start);
        points.extend(sent.map(|index| (own.from, index, arrow.places[0])));
        let received = ended.filter(|_| arrow.hop.outcome == Outcome::Arrived);
        points.extend(received.map(|(index, _)| (own.to, index, arrow.places[1])));
    }
    let ids = BTreeSet::from_iter(plot.arrows.iter().map(|it| it.hop.message.id));
    faults.extend((ids.len() < plot.arrows.len()).then(|| "a message has two arrows".to_owned()));
    points.sort_by_key(|(node, index, _)| (*node, *index));
    let swapped = points.windows(2).filter(|it| it[0].0 == it[1].0 && it[0].2 >= it[1].2);
    faults.extend(swapped.map(|it| format!("{it:?} are not in their order")));
    faults
}

/// Says which labels cover another, are too small, or leave the drawing.
fn wrong_labels(model: &Model, language: Language) -> Vec<String> {
    let page = context(model, Callback::noop()).of(Action::Beats);
    let (run, page) = (&model.run, crate::shared::ui::Page { language, ..page });
    let (sections, mut faults) = (sections(run, language), Vec::new());
    for (axis, room) in ROOMS {
        let plot = Plot::of(run, language, &sections, axis);
        let drawing = Drawing::new(run, &page, (&sections, &plot), room);
        let (picture, (width, height)) = (drawing.picture(), drawing.size());
        let placed = picture.placed();
        let is_cut_off = |it: &&Arrow<'_>| {
            it.places[0] + UNARRIVED * (it.places[1] - it.places[0]) > plot.length
        };
        faults
            .extend(plot.arrows.iter().filter(is_cut_off).map(|it| format!("{it:?} ends outside")));
        let labels = Vec::from_iter(placed.iter().filter_map(|it| Some((it.area, it.text()?))));
        for (nth, (area, (text, font))) in labels.iter().enumerate() {
            let covered = labels[..nth].iter().find(|other| other.0.overlaps(*area));
            faults.extend(covered.map(|it| format!("{axis:?}: “{text}” covers “{}”", it.1.0)));
            if font.size < 13.0 || !Area::new(0.0, 0.0, width, height).contains(*area) {
                faults.push(format!("{axis:?}: “{text}” cannot be read"));
            }
        }
    }
    faults
}

#[test]
fn every_arrow_is_a_message_of_the_run_and_no_label_covers_another() {
    let mut faults = Vec::new();
    for (name, mut model) in runs() {
        let mut found = wrong_arrows(&model);
        found.extend(
            Language::all().into_iter().flat_map(|language| wrong_labels(&model, language)),
        );
        for overlay in Overlay::ALL {
            model.run.window.diagram.toggle(overlay);
            found.extend(wrong_labels(&model, Language::ENGLISH));
        }
        found.extend(wrong_arrows(&model));
        faults.extend(found.iter().map(|fault| format!("{name}: {fault}")));
    }
    assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
}

#[test]
fn a_lab_opens_with_both_and_the_diagram_grows_with_the_move() {
    let mut model = lesson(Lab::Paxos, &[]);
    assert_eq!((count(&model, ".run-diagram.beside"), count(&model, ".stage")), (1, 1));
    let propose = keys(&model).remove(0).action.unwrap();
    act(&mut model, [propose.into()]);
    while count(&model, ".diagram-arrow") < 3 {
        frame(&mut model);
    }
    let rows = attributes(&model, ROWS, "aria-label");
    assert!(rows[1].starts_with("2. n2 and n3 promise") && rows[2] == "Beat 3", "{rows:?}");
    assert_eq!(count(&model, ".turn-pill"), 0);
    play(&mut model, Action::Beats(beats::Action::Skip));
    let shown = Rendered::of(&model);
    let words = |selector| shown.texts(selector).concat();
    assert_eq!(
        words(".row-name"),
        "prepare 1.1 promise 1.1 accept 1.1 X accepted 1.1 chosen chosen X "
    );
    assert_eq!(
        (&*words(".turn-name"), count(&model, ".diagram-arrow")),
        ("quorum: n1 and n2 chosen: votes of n1 and n2 ", 10)
    );
    apply(&mut model, Action::Page(Page::Details(true)));
    assert_eq!(count(&model, ".run-diagram"), 0);
    choose(&mut model, View::Both);
    assert_eq!((count(&model, ".run-diagram"), count(&model, ".panel")), (1, 0));
}

#[test]
fn a_row_of_an_earlier_step_plays_its_beat_and_stops_there() {
    let mut model = lesson(Lab::Raft, &["write", "crash"]);
    choose(&mut model, View::Diagram);
    assert_eq!(
        Rendered::of(&model).texts(".step-title").concat(),
        "1. Write x=1 · leader: n1 2. Crash n1 "
    );
    assert_eq!((count(&model, ".stage"), count(&model, ".diagram-lane.is-down")), (0, 1));
    let all = sections(&model.run, Language::ENGLISH);
    let plot = Plot::of(&model.run, Language::ENGLISH, &all, Axis::Right);
    let lost = Vec::from_iter(plot.arrows.iter().filter(|it| it.hop.outcome == Outcome::Lost));
    assert!(
        lost.iter().any(|it| it.places[0] < plot.starts[1]),
        "an ack flies as its receiver crashes"
    );
    assert!(lost.iter().all(|it| it.places[1] > plot.starts[1]));
    let first = &all[0].beats;
    play(&mut model, Action::Beats(beats::Action::PlayBetween(first.from, first.to, 1)));
    let shown = Rendered::of(&model);
    assert!(shown.text("#headline").starts_with("n1 copies the entry"));
    assert!(shown.attributes(".diagram-row[aria-current]", "aria-label")[0].starts_with("2. n1"));
    assert!(!model.run.player.is_moving() && count(&model, ".diagram-arrow.later") > 0);
}

#[test]
fn stamps_follow_the_rules_of_both_clocks() {
    let mut model = lesson(Lab::Cache, &["read", "read"]);
    choose(&mut model, View::Diagram);
    let mut stamps = |overlay| {
        apply(&mut model, Action::Diagram(diagram::Action::Toggle(overlay)));
        Rendered::of(&model).texts(".event-stamp")[..6].concat()
    };
    assert_eq!(stamps(Overlay::Lamport), "1 2 3 4 1 4 ");
    assert_eq!(stamps(Overlay::Vector), "[1,0,0] [1,0,1] [1,0,2] [2,0,2] [0,1,0] [1,1,3] ");
}

#[test]
fn a_story_about_clocks_has_the_letters_and_the_stamps_that_its_captions_query() {
    for (story, clock) in [("lamport-clocks", Clock::Lamport), ("vector-clocks", Clock::Vector)] {
        let mut model = visited(&format!("story={story}"));
        for step in 0..model.run.told_on(0).len() {
            apply(&mut model, Action::Story(story::Action::To(step)));
            let (session, shown) = (&model.run.session, Rendered::of(&model));
            let ticks = ticks(session, session.moment()).unwrap();
            let stamps = ticks.iter().map(|it| clock.text(session.names(), &it.stamp) + " ");
            assert_eq!(shown.texts(".event-stamp").concat(), String::from_iter(stamps), "{story}");
            let letters = ('a'..).take(ticks.len()).map(|it| format!("{it} "));
            assert_eq!(shown.texts(".event-name").concat(), String::from_iter(letters));
        }
        apply(&mut model, Action::Story(story::Action::Tell(false)));
        assert_eq!(count(&model, ".sequence"), 0);
    }
}

#[test]
fn a_duplicate_starts_at_the_send_of_its_original() {
    let mut model = lesson(Lab::Paxos, &[]);
    let propose = keys(&model).remove(0).action.unwrap();
    act(&mut model, [propose.into()]);
    while model.run.scene.view.messages.is_empty() {
        frame(&mut model);
    }
    let id = model.run.scene.view.messages[0].id;
    play(&mut model, Action::Interventions(Make(vec![Choice::Duplicate(id)])));
    let sections = sections(&model.run, Language::ENGLISH);
    let plot = Plot::of(&model.run, Language::ENGLISH, &sections, Axis::Down);
    let of_it = plot.arrows.iter().filter(|it| MessageId { copy: 0, ..it.hop.message.id } == id);
    let [one, other] = Vec::from_iter(of_it.map(|it| it.places))[..] else { panic!("{plot:?}") };
    assert!(one[0] == other[0] && one[1] != other[1], "{one:?} {other:?}");
}

#[test]
fn a_crash_stands_in_its_own_step_although_the_next_has_the_same_time() {
    let model = lesson(Lab::Paxos, &["crash", "propose"]);
    let (run, sections) = (&model.run, sections(&model.run, Language::ENGLISH));
    let (page, plot) = (
        context(&model, Callback::noop()).of(Action::Beats),
        Plot::of(run, Language::ENGLISH, &sections, Axis::Down),
    );
    let drawn = markup(
        view::whole_drawing(&Drawing::new(run, &page, (&sections, &plot), (350.0, 0.0))),
        context(&model, Callback::noop()),
    );
    let down = Regex::new(r#"d="M[\d.]+ ([\d.]+)L[^"]*" class="diagram-lane is-down""#).unwrap();
    let y: f64 = down.captures(&drawn).expect(&drawn)[1].parse().unwrap();
    assert!(y < plot.starts[1], "{y} {:?}", plot.starts);
}

#[test]
fn the_generals_diagram_has_the_messages_before_the_one_that_is_lost() {
    let mut model = lesson(Lab::Generals, &["confirm"]);
    choose(&mut model, View::Diagram);
    assert_eq!((count(&model, ".diagram-arrow"), count(&model, ".diagram-cross")), (4, 1));
    assert_eq!(Rendered::of(&model).texts(".turn-name").concat(), "stays back attacks ");
}

#[test]
fn a_read_on_a_bus_is_one_transaction_in_the_terms_of_a_bus() {
    let mut model = lesson(Lab::Cache, &[]);
    let file = model.scenario().to_json().replacen(r#""caches""#, r#""bus": true, "caches""#, 1);
    let config = Scenario::from_json(&file).unwrap().config;
    features::settings::replay_with(&mut model, config);
    press(&mut model, "read");
    let shown = Rendered::of(&model);
    assert_eq!(shown.text(".state-key").trim(), "1 bus transaction: BusRd");
    for beat in 0..4 {
        play(&mut model, Action::Beats(beats::Action::Play(beat)));
        apply(&mut model, Action::Page(Page::Tab(Tab::Rules)));
        let lit = Rendered::of(&model).texts(".rule-card .lit .wording").concat();
        assert!(lit.contains("bus") && !lit.contains("directory"), "{beat}: {lit}");
    }
    choose(&mut model, View::Diagram);
    let lines = attributes(&model, ROWS, "aria-label").concat();
    assert!(lines.contains("The bus shows BusRd") && !lines.contains("Get"), "{lines}");
}

#[test]
fn the_rows_name_what_explains_the_result() {
    for (lab, key, expected) in [
        (Lab::Generals, "plan", "plan timeout"),
        (Lab::Locks, "crash", "RequestVote yes elected"),
        (Lab::Locks, "lock", "lock orders granted"),
        (Lab::Commit, "transfer", "transfer T1 yes prepare yes committed"),
        (Lab::Commit, "crash", "decision? don't know"),
        (Lab::Pbft, "write", "prepare 4 × prepared commit 4 × decided"),
        (Lab::Raft, "write", "ack dashed: in flight committed"),
    ] {
        let names = Rendered::of(&lesson(lab, &[key])).texts(".row-name").concat();
        assert!(names.contains(expected), "{lab:?}: {names}");
    }
}

#[test]
fn a_small_laptop_opens_with_the_picture_and_offers_both() {
    let mut model = lesson(Lab::System, &["order"]);
    act(&mut model, [Action::Page(Page::Window(Window::Cramped(true)))]);
    assert_eq!(model.run.view(), View::Picture);
    choose(&mut model, View::Both);
    assert_eq!(model.run.view(), View::Both);
}

#[test]
fn a_broadcast_and_its_answers_are_drawn_whole_and_a_layer_has_its_answer() {
    let arrows = |model: &Model, name: &str| {
        let beats = model.run.beats().unwrap().list.iter();
        let mut named =
            beats.filter(|it| words::names(Language::ENGLISH, &model.run, it)[0].0 == name);
        named.next_back().map(|it| it.hops.len())
    };
    let model = lesson(Lab::Raft, &["write", "partition"]);
    assert_eq!(["heartbeat", "ack"].map(|name| arrows(&model, name)), [Some(4), Some(2)]);
    let model = lesson(Lab::System, &["order"]);
    assert_eq!(["lock", "sale", "queue"].map(|name| arrows(&model, name)), [2, 4, 2].map(Some));
}

#[test]
fn a_long_election_has_its_last_votes_although_the_picture_limits_its_messages() {
    for keys in [&["order", "partition"][..], &["partition"], &["order", "crash"]] {
        let names = Rendered::of(&lesson(Lab::System, keys)).texts(".row-name").concat();
        assert!(names.contains("yes elected"), "{keys:?}: {names}");
    }
}

#[test]
fn a_liars_lane_says_so() {
    let names = Rendered::of(&lesson(Lab::Pbft, &["lie"])).texts(".sequence .lane-name").concat();
    assert_eq!(names, "c1 n1 n2 n3 n4 (lies) ");
}

#[test]
fn a_link_keeps_its_view_and_one_that_asks_for_none_keeps_the_picture() {
    let mut model = lesson(Lab::Quorums, &["write"]);
    let opens = |scenario: Scenario| at_desk(visited(&scenario.encode()));
    assert_eq!(count(&opens(model.scenario()), ".run-diagram.beside"), 1);
    assert_eq!(count(&opens(Scenario { screen: None, ..model.scenario() }), ".run-diagram"), 0);
    choose(&mut model, View::Diagram);
    apply(&mut model, Action::Diagram(diagram::Action::Toggle(Overlay::Requests)));
    let reader = opens(Scenario::from_json(&model.scenario().to_json()).unwrap());
    assert_eq!(Rendered::of(&reader).text(".request-name").trim(), "write x=1: ok");
}

#[test]
fn the_view_is_kept_while_another_screen_covers_the_run() {
    let mut model = lesson(Lab::Quorums, &["write"]);
    choose(&mut model, View::Diagram);
    apply(&mut model, Action::Diagram(diagram::Action::Toggle(Overlay::Lamport)));
    crate::app::screen::cover(&mut model, Screen::of_fragment("find").unwrap());
    let show = model.scenario().screen.unwrap().show;
    assert_eq!((show.view, show.overlays), (Some(View::Diagram), vec![Overlay::Lamport]));
}

#[test]
fn a_phone_has_one_or_the_other() {
    let mut model = lesson(Lab::Raft, &["write"]);
    apply(&mut model, Action::Page(Page::Window(Window::Form(Form::Narrow))));
    assert_eq!((count(&model, ".run-diagram"), count(&model, ".beats [aria-pressed]")), (0, 1));
    choose(&mut model, View::Diagram);
    assert_eq!((count(&model, ".stage"), count(&model, ROWS)), (0, 5));
}

#[test]
fn a_phone_opens_the_broadcast_lab_with_it_unless_the_inboxes_or_the_picture_are_wanted() {
    let phone = || {
        let mut model = lesson(Lab::Broadcast, &[]);
        apply(&mut model, Action::Page(Page::Window(Window::Form(Form::Narrow))));
        model
    };
    let views = |model: &Model| (count(model, ".stage"), count(model, ".run-diagram"));
    let mut model = phone();
    assert_eq!(views(&model), (0, 1));
    press(&mut model, "overtake");
    assert_eq!(views(&model), (0, 1));
    choose(&mut model, View::Picture);
    assert_eq!(views(&model), (1, 0));
    let mut model = phone();
    play(&mut model, Action::Interventions(Make(vec![Choice::Manual(true)])));
    assert_eq!(views(&model), (1, 0));
}

#[test]
fn a_step_of_a_story_asks_for_it_and_shows_nothing_of_later_steps() {
    let file = "{ lockstep: 1, lab: 'paxos', choices: [{ at: 0, say: { en: 'One.' } },
        { at: '10ms', client: 'n1', propose: { value: 'X' } },
        { at: '11ms', say: { en: 'Two.', show: { view: 'diagram' } } },
        { at: '1s', say: { en: 'Three.', show: { view: 'diagram' } } }] }";
    let mut model = visited(&Scenario::from_json(file).unwrap().encode());
    let arrows = [2, 1, 0].map(|step| {
        apply(&mut model, Action::Story(story::Action::To(step)));
        (count(&model, ".run-diagram"), count(&model, ".turn-pill"))
    });
    assert_eq!(arrows, [(1, 2), (1, 0), (0, 0)]);
}

#[test]
fn the_timeline_opens_fitted_to_what_has_happened() {
    let mut model = lesson(Lab::Quorums, &["write", "read"]);
    apply(&mut model, Action::Timeline(crate::player::timeline::Action::Unfold(true)));
    let (window, now_us) =
        (model.per_run.timeline.window_us(&model.run), model.run.scene.moment.time_us);
    assert!(window.from_us == 0 && (now_us..now_us * 5 / 4).contains(&window.to_us), "{window:?}");
}

#[test]
fn the_handout_has_each_steps_diagram() {
    let mut model = lesson(Lab::Commit, &["transfer", "read"]);
    model.run.window.prints = true;
    assert_eq!(count(&model, ".handout .sequence"), 2);
    model.run.window.diagram.view = Some(View::Picture);
    assert_eq!(count(&model, ".sequence"), 0);
}

#[test]
fn a_long_run_draws_the_steps_round_the_cursor_and_saves_all() {
    let mut model = lesson(Lab::Paxos, &[]);
    model.run.window.reduced_motion = true;
    for _ in 0..MAX_STEPS {
        for choice in [Choice::Crash(NodeId(2)), Choice::Restart(NodeId(2))] {
            play(&mut model, Action::Interventions(Make(vec![choice])));
        }
    }
    choose(&mut model, View::Diagram);
    let drawn = |model: &Model| {
        let shown = Rendered::of(model);
        let titles = shown.texts(".step-title");
        (titles.len(), titles[0].clone(), shown.texts(".diagram-tools div + div > button").concat())
    };
    assert_eq!(drawn(&model), (MAX_STEPS, "17. Crash n3 ".into(), "Earlier steps".into()));
    apply(&mut model, Action::Steps(crate::player::steps::Action::Show(0)));
    assert_eq!(drawn(&model), (MAX_STEPS, "1. Crash n3 ".into(), "Later steps".into()));
    apply(&mut model, Action::Still(still::Action::Show));
    assert_eq!(drawn(&model), (2 * MAX_STEPS, "1. Crash n3 ".into(), String::new()));
}

#[test]
fn a_fault_has_a_line_of_its_own_and_a_later_step_says_what_still_stands() {
    let mut model = lesson(Lab::Raft, &["partition"]);
    let told = |model: &Model| {
        let shown = Rendered::of(model);
        let [state, faults] = [".step-title", ".fault-name"].map(|it| shown.texts(it).concat());
        (state + "/ " + &faults, count(model, ".cut-off-lane"))
    };
    assert_eq!(told(&model), ("leader: n1 / partition: n1 n2 | n3 n4 n5 ".into(), 2));
    press(&mut model, "write");
    assert_eq!(told(&model), ("leader: n1 n4 partition: n1 n2 | n3 n4 n5 / ".into(), 2));
    press(&mut model, "partition");
    assert!(told(&model).0.ends_with("/ All links are healed "), "{:?}", told(&model));
    let mut model = lesson(Lab::Pbft, &["crash", "write"]);
    play(&mut model, Action::Interventions(Make(vec![Choice::Restart(NodeId(0))])));
    assert_eq!(told(&model).0, "primary: n2 · down: n1 / n1 restarts ");
    let cut = Choice::Cut { from: NodeId(0), to: NodeId(1), both_ways: true };
    play(&mut model, Action::Interventions(Make(vec![cut])));
    assert!(told(&model).0.ends_with("Link n1 ↔ n2 is cut ") && told(&model).1 == 0);
}

#[test]
fn a_row_is_finished_before_the_next_unless_a_lanes_order_forbids_that() {
    let model = lesson(Lab::Commit, &["transfer"]);
    let sections = sections(&model.run, Language::ENGLISH);
    let plot = Plot::of(&model.run, Language::ENGLISH, &sections, Axis::Down);
    for arrow in plot.arrows.iter().filter(|it| it.hop.outcome == Outcome::Arrived) {
        let [sent, ended] = arrow.places.map(|at| plot.rows.iter().position(|it| at <= it.end));
        assert_eq!(sent, ended, "{:?}", arrow.hop.message);
    }
}

#[test]
fn taps_by_hand_are_one_diagram_whose_rows_lead_to_their_moments() {
    let mut model = lesson(Lab::Raft, &[]);
    choose(&mut model, View::Diagram);
    apply(&mut model, Action::ByHand(by_hand::Action::Switch));
    assert_eq!(model.run.view(), View::Picture);
    let timer = lockstep_core::raft::participant::Timer::Election.number();
    apply(&mut model, Action::Interventions(Make(vec![Choice::Fire { node: NodeId(1), timer }])));
    choose(&mut model, View::Both);
    let names = |model: &Model| Rendered::of(model).texts(".row-name").concat();
    assert_eq!(names(&model), "timeout RequestVote dashed: in flight ");
    for _ in 0..2 {
        let round = model.run.session.round();
        apply(&mut model, Action::Interventions(Make(round)));
    }
    assert!(names(&model).contains("yes elected"), "{}", names(&model));
    assert_eq!((wrong_arrows(&model), wrong_labels(&model, Language::ENGLISH)), (vec![], vec![]));
    choose(&mut model, View::Diagram);
    assert!(Rendered::of(&model).text(".step-title").contains("By hand"));
    let taps = sections(&model.run, Language::ENGLISH).remove(0).beats;
    apply(&mut model, Action::Beats(beats::Action::PlayBetween(taps.from, taps.to, 0)));
    assert_eq!(model.run.session.moment(), taps.list[0].end);
    assert!(count(&model, ".diagram-arrow.later") > 0);
}
