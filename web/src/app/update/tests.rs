//! The page without a browser: actions in, model and effects out.

use std::ops::Range;

use lockstep_core::lab::config::Field;
use lockstep_core::lab::view::RoleView;
use lockstep_core::lab::{Choice, Lab};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{ENGINE_VERSION, MAX_BRANCHES, Scenario};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::random::RandomStream;
use lockstep_core::sim::rules::EngineVersion;

use crate::app::action::{Action, Open, Page, Window};
use crate::app::effect::Effect;
use crate::app::model::{Dialog, Model, Notice, Preferences, Theme};
use crate::app::update::update;
use crate::labs;
use crate::player::interventions::{Action as Act, Command, Tool};
use crate::player::timeline::ruler::horizon_us;
use crate::shared::run::speed::Speed;
use crate::shared::run::{Origin, Play, Reason, Replay, Selection, Surroundings};
use crate::shared::words::Language;
use crate::shared::worker::carry_out;
use crate::tools::inspect::Tab;
use crate::tools::settings::Pane;
use crate::tools::{branches, new_run};

pub(crate) fn page() -> Model {
    Model::new(Preferences::default(), Surroundings::default())
}

pub(crate) fn act(model: &mut Model, actions: impl IntoIterator<Item = Action>) -> Vec<Effect> {
    actions.into_iter().flat_map(|action| update(model, action)).collect()
}

/// Wraps a lab's own action.
pub(crate) fn of_lab(action: impl Into<labs::Action>) -> Action {
    action.into().into()
}

/// Opens a file, reading it as the web worker would.
pub(crate) fn open_file(model: &mut Model, text: &str) {
    for effect in act(model, [Action::Open(Open::File(text.into()))]) {
        let Effect::Ask(errand, language) = effect else { continue };
        let file = errand.file().unwrap_or_default().to_vec();
        let answer = carry_out(language, &errand.parts(), file, &mut |_| ());
        act(model, [Action::Open(Open::Read(answer))]);
    }
}

/// Sends frames until nothing moves, as the browser would.
pub(crate) fn settle(model: &mut Model) {
    for frame in 0..10_000 {
        if !model.is_moving() {
            return;
        }
        update(model, Action::Frame(f64::from(frame) * 16.0));
    }
    panic!("the page does not come to rest");
}

pub(crate) fn seek(model: &mut Model, time_us: u64) {
    act(model, [Action::Play(Play::Seek(time_us))]);
    settle(model);
}

/// A seeded source of random decisions.
pub(crate) struct Random {
    luck: RandomStream,
    drawn: u64,
}

impl Random {
    pub(crate) const fn new(seed: u64) -> Self {
        Self { luck: RandomStream::new(seed), drawn: 0 }
    }

    pub(crate) fn below(&mut self, end: usize) -> usize {
        self.drawn += 1;
        self.luck.between(self.drawn, 0, 0, end as u64 - 1).try_into().unwrap()
    }

    pub(crate) fn pick<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())].clone()
    }
}

/// Returns the seeds of a short sample, or of a long one under `LOCKSTEP_ALL`.
pub(crate) fn seeds(short: u64, long: u64) -> Range<u64> {
    0..if lockstep_test_kit::sample::is_long_sample() { long } else { short }
}

/// Returns the sampled stories and the first of each lab, or all stories under `LOCKSTEP_ALL`.
pub(crate) fn sampled_stories() -> impl Iterator<Item = Story> {
    Story::ALL.into_iter().filter(|story| {
        let first = Story::of_lab(story.section().lab()).next();
        first == Some(*story) || lockstep_test_kit::sample::has(*story, 4)
    })
}

fn leader(model: &Model) -> NodeId {
    let mut servers = model.run.scene.view.servers.iter();
    servers.find(|server| server.role == RoleView::Leader).expect("somebody leads").node
}

pub(crate) fn fragment(effects: &[Effect]) -> String {
    let share = effects.iter().find_map(|effect| match effect {
        Effect::ShareLink(fragment) => Some(fragment.clone()),
        _ => None,
    });
    share.expect("a link is shared")
}

#[test]
fn playing_lets_the_run_pass_in_proportion_to_speed() {
    let mut model = page();
    let effects =
        act(&mut model, [Action::Play(Play::Speed(Speed::near(0.1))), Action::Play(Play::Start)]);
    assert_eq!(effects, [Effect::NextFrame]);
    for frame in 0..=60 {
        update(&mut model, Action::Frame(f64::from(frame) * 16.0));
    }
    // 960 ms of the watcher's time, the first frame only starts the clock.
    assert_eq!(model.run.scene.moment.time_us, 96_000);
    assert_eq!(act(&mut model, [Action::Play(Play::Stop)]), []);
    assert_eq!(act(&mut model, [Action::Frame(2_000.0)]), [], "a stopped page asks for no frame");
    assert_eq!(model.run.scene.moment.time_us, 96_000);
}

#[test]
fn time_below_a_microsecond_is_not_lost() {
    let mut model = page();
    act(&mut model, [Action::Play(Play::Speed(Speed::new(0))), Action::Play(Play::Start)]);
    for frame in 0..=1_000 {
        update(&mut model, Action::Frame(f64::from(frame) * 0.3));
    }
    assert_eq!(model.run.scene.moment.time_us, 300);
}

#[test]
fn a_late_frame_does_not_make_the_run_jump() {
    let mut model = page();
    act(&mut model, [Action::Play(Play::Speed(Speed::near(1.0))), Action::Play(Play::Start)]);
    act(&mut model, [Action::Frame(0.0), Action::Frame(60_000.0)]);
    assert!(model.run.scene.moment.time_us <= 100_000, "{:?}", model.run.scene.moment);
}

#[test]
fn playing_stops_once_at_the_end_and_then_goes_beyond() {
    let mut model = page();
    let until_us = model.run.until_us;
    seek(&mut model, until_us - 10_000);
    act(&mut model, [Action::Play(Play::Speed(Speed::near(1.0))), Action::Play(Play::Start)]);
    act(&mut model, [Action::Frame(0.0), Action::Frame(100.0)]);
    assert_eq!((model.run.player.is_playing(), model.run.scene.moment.time_us), (false, until_us));
    act(&mut model, [Action::Play(Play::Start), Action::Frame(0.0), Action::Frame(50.0)]);
    assert!(model.run.player.is_playing() && model.run.scene.moment.time_us > until_us);
    assert!(horizon_us(&model.run) > model.run.scene.moment.time_us);
}

#[test]
fn one_event_back_undoes_one_event_forward() {
    let mut model = page();
    seek(&mut model, 250_000);
    let step = |events| Action::Play(Play::Step(events));
    act(&mut model, [step(1)]);
    let (moment, digest) = (model.run.scene.moment, model.run.scene.digest);
    act(&mut model, [step(1), step(1), step(-1), step(-1)]);
    assert_eq!((model.run.scene.moment, model.run.scene.digest), (moment, digest));
    assert!(!model.run.scene.events.is_empty(), "what happened is told");
}

#[test]
fn there_is_nothing_before_the_beginning() {
    let mut model = page();
    let effects = act(&mut model, [Action::Play(Play::Step(-1))]);
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::AtStart)));
    assert_eq!(effects, [Effect::ExpireNotice]);
}

#[test]
fn an_intervention_without_a_selection_says_what_it_needs() {
    let mut model = page();
    for (command, reason) in [
        (Command::Crash, Reason::SelectNode),
        (Command::TimeOut, Reason::SelectNode),
        (Command::Lose, Reason::SelectMessage),
        (Command::Heal, Reason::NothingCut),
    ] {
        act(&mut model, [Action::from(command)]);
        assert_eq!(model.notice, Some(Notice::CannotDo(reason)), "{command:?}");
    }
    assert!(
        model.run.session.choices().len() == page().run.session.choices().len(),
        "nothing was done"
    );
}

#[test]
fn a_crash_in_the_past_grows_a_branch_and_keeps_the_other_future() {
    let mut model = page();
    seek(&mut model, 1_500_000);
    let (edge, digest) = (model.run.scene.edge, model.run.scene.digest);
    seek(&mut model, 600_000);
    let old = leader(&model);
    act(&mut model, [Action::Touch(old), Action::from(Command::Crash)]);
    assert_eq!((model.run.scene.branch, model.run.scene.branches.len()), (1, 2));
    assert_eq!(model.notice, Some(Notice::Branched));
    assert!(!model.run.scene.view.servers[old.index()].up);
    seek(&mut model, 1_500_000);
    assert_ne!(leader(&model), old, "another leads");
    act(&mut model, [Action::NextBranch]);
    settle(&mut model);
    assert_eq!((model.run.scene.branch, model.run.scene.edge), (0, edge));
    assert_eq!(model.run.scene.digest, digest, "the old future is as it was");
}

#[test]
fn a_partition_asks_for_both_sides() {
    let mut model = page();
    seek(&mut model, 600_000);
    act(&mut model, [Action::from(Command::Partition)]);
    assert_eq!(model.per_run.interventions.tool, Tool::Partition { side: Vec::new() });
    act(&mut model, [Action::Interventions(Act::Confirm)]);
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::OneSided)));
    let touches = [3, 0, 2, 2].map(|node| Action::Touch(NodeId(node)));
    act(&mut model, touches);
    assert_eq!(
        model.per_run.interventions.tool,
        Tool::Partition { side: vec![NodeId(0), NodeId(3)] }
    );
    act(&mut model, [Action::Interventions(Act::Confirm)]);
    // Two servers on one side, three on the other: six links, each cut both ways.
    assert_eq!(
        (model.run.scene.view.cuts.len(), &model.per_run.interventions.tool),
        (12, &Tool::None)
    );
    act(&mut model, [Action::from(Command::Heal)]);
    assert_eq!(model.run.scene.view.cuts, []);
}

#[test]
fn a_link_can_be_cut_one_way() {
    let mut model = page();
    seek(&mut model, 100_000);
    act(&mut model, [Action::Touch(NodeId(1)), Action::from(Command::CutLink)]);
    let one_way = Tool::Cut { from: NodeId(1), both_ways: false, clogs: false };
    act(&mut model, [Action::Interventions(Act::Take(one_way)), Action::Touch(NodeId(4))]);
    let cuts: Vec<String> =
        model.run.scene.view.cuts.iter().map(|(from, to)| format!("{from}>{to}")).collect();
    assert_eq!(cuts, ["n2>n5"]);
}

#[test]
fn a_client_does_what_the_form_says() {
    let mut model = page();
    seek(&mut model, 600_000);
    act(&mut model, [Action::from(Command::Operate)]);
    let Tool::Operate(mut form) = model.per_run.interventions.tool.clone() else {
        panic!("{:?}", model.per_run.interventions.tool)
    };
    form.value = "a value that is much too long for the box".to_owned();
    act(&mut model, [Action::Interventions(Act::Form(form)), Action::Interventions(Act::Confirm)]);
    seek(&mut model, 800_000);
    let last = model.run.scene.view.clients[0].last.clone().expect("it did something");
    assert_eq!(last.operation.to_string(), "put x a value that is much too");
}

#[test]
fn a_shared_moment_opens_as_the_same_moment() {
    let mut model = page();
    seek(&mut model, 700_000);
    let chosen = leader(&model);
    act(&mut model, [Action::Touch(chosen), Action::from(Command::Crash)]);
    seek(&mut model, 1_200_000);
    let link = fragment(&act(&mut model, [Action::Share]));
    let mut other = page();
    act(&mut other, [Action::Open(Open::Link(link))]);
    settle(&mut other);
    assert_eq!(other.run.replay, Replay::Verified(model.run.scene.digest));
    assert_eq!(other.run.scene.moment, model.run.scene.moment);
    assert_eq!(other.run.origin, Origin::Link);
    assert_eq!(*other.run.scene.view, *model.run.scene.view);
    let chosen = leader(&other);
    act(&mut other, [Action::Touch(chosen), Action::from(Command::Crash)]);
    assert_eq!(other.run.replay, Replay::Unclaimed, "somebody has acted since");
}

#[test]
fn a_link_whose_digest_is_another_is_told_apart() {
    let mut model = page();
    seek(&mut model, 700_000);
    let mut scenario = model.scenario();
    scenario.digest = scenario.digest.map(|digest| digest ^ 1);
    act(&mut model, [Action::Open(Open::Link(scenario.encode()))]);
    settle(&mut model);
    assert!(matches!(model.run.replay, Replay::Differs { .. }), "{:?}", model.run.replay);
    scenario.config.rules = EngineVersion::of(ENGINE_VERSION + 1);
    act(&mut model, [Action::Open(Open::Link(scenario.encode()))]);
    settle(&mut model);
    assert_eq!(model.run.replay, Replay::OtherEngine);
}

#[test]
fn what_cannot_be_opened_leaves_the_run_as_it_is() {
    let mut model = page();
    seek(&mut model, 700_000);
    let digest = model.run.scene.digest;
    act(&mut model, [Action::Open(Open::Link("no-link".to_owned()))]);
    assert!(matches!(model.notice, Some(Notice::BadLink(_))), "{:?}", model.notice);
    open_file(&mut model, "{");
    assert!(matches!(model.notice, Some(Notice::BadFile(_))), "{:?}", model.notice);
    seek(&mut model, 600_000);
    seek(&mut model, 700_000);
    assert_eq!(model.run.scene.digest, digest);
}

#[test]
fn a_new_run_is_what_was_set_up() {
    let mut model = page();
    let effects = act(&mut model, [Action::Page(Page::Dialog(Dialog::Settings(Pane::NewRun)))]);
    assert_eq!(effects, [Effect::DrawSeed], "a seed of its own");
    let mut new_run = model.new_run.clone();
    for (field, text) in [(Field::Servers, "9"), (Field::Clients, "4"), (Field::Load, "60")] {
        let place = Field::ALL.iter().position(|other| *other == field).expect("a field");
        text.clone_into(&mut new_run.texts[place]);
    }
    act(
        &mut model,
        [
            Action::NewRun(new_run::Action::Change(Box::new(new_run))),
            Action::NewRun(new_run::Action::Seed(77)),
        ],
    );
    act(&mut model, [Action::NewRun(new_run::Action::Begin)]);
    let view = &model.run.scene.view;
    assert_eq!((view.servers.len(), view.clients.len()), (9, 4));
    assert_eq!((model.run.session.seed(), &model.dialog), (77, &None));
}

#[test]
fn a_link_that_was_not_copied_is_shown() {
    let mut model = page();
    let link = "https://a.example/#abc".to_owned();
    act(&mut model, [Action::Copied { link: link.clone(), copied: false }]);
    assert_eq!(model.dialog, Some(Dialog::Link { link: link.clone(), copied: false }));
    act(&mut model, [Action::Copied { link, copied: true }]);
    assert_eq!(model.notice, Some(Notice::LinkCopied { characters: 22 }));
    let (lab, names) = (model.run.scene.lab, model.run.session.names());
    let said =
        |characters| Language::ENGLISH.notice(lab, names, &Notice::LinkCopied { characters });
    assert!(!said(2_000).contains("file") && said(2_001).contains("a file is safer"));
}

#[test]
fn escape_closes_one_thing_at_a_time() {
    let mut model = page();
    act(&mut model, [Action::Touch(NodeId(0)), Action::from(Command::Partition)]);
    act(&mut model, [Action::Page(Page::Dialog(Dialog::Keys))]);
    model.notice = Some(Notice::Branched);
    let escape = || Action::Page(Page::Escape);
    act(&mut model, [escape()]);
    assert!(model.dialog.is_none() && model.per_run.interventions.tool != Tool::None);
    act(&mut model, [escape()]);
    assert!(model.per_run.interventions.tool == Tool::None && model.notice.is_some());
    act(&mut model, [escape()]);
    assert!(model.notice.is_none() && model.run.selection == Some(Selection::Node(NodeId(0))));
    act(&mut model, [escape()]);
    assert_eq!(model.run.selection, None);
}

#[test]
fn preferences_are_shown_and_remembered() {
    let mut model = page();
    let effects = act(&mut model, [Action::Page(Page::OtherTheme)]);
    let preferences = Preferences { theme: Some(Theme::Dark), ..Preferences::default() };
    assert_eq!(effects, [Effect::Prefer(preferences, Theme::Dark)]);
}

#[test]
fn what_is_selected_is_what_is_inspected() {
    let mut model = page();
    act(&mut model, [Action::Page(Page::Tab(Tab::Checks)), Action::SelectNextClient]);
    assert_eq!((model.run.selection, model.tab), (Some(Selection::Node(NodeId(5))), Tab::Inspect));
    seek(&mut model, 203_000);
    act(&mut model, [Action::SelectNextMessage]);
    let first = model.run.scene.view.messages[0].id;
    assert_eq!(model.run.selection, Some(Selection::Message(first)));
    act(&mut model, [Action::from(Command::Lose)]);
    seek(&mut model, 204_000);
    act(&mut model, [Action::from(Command::Lose)]);
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::MessageGone)));
}

#[test]
fn where_less_motion_is_asked_for_the_stage_steps() {
    let mut model = page();
    act(
        &mut model,
        [Action::Page(Page::Window(Window::ReducedMotion(true))), Action::Play(Play::Start)],
    );
    let mut times: Vec<u64> = (0..=120)
        .map(|frame| {
            update(&mut model, Action::Frame(f64::from(frame) * 16.0));
            model.run.scene.moment.time_us
        })
        .collect();
    times.dedup();
    assert!((3..=6).contains(&times.len()), "two seconds, some pictures: {times:?}");
}

#[test]
fn a_grid_changes_at_most_six_times_a_second_in_fast_playback() {
    let mut model = page();
    open_file(&mut model, r#"{ "lockstep": 1, "lab": "quorums", "until": "10s" }"#);
    seek(&mut model, 0);
    act(&mut model, [Play::Speed(Speed::near(1.0)), Play::Start].map(Action::Play));
    let mut times: Vec<u64> = (0..=120)
        .map(|frame| {
            update(&mut model, Action::Frame(f64::from(frame) * 16.0));
            model.run.scene.moment.time_us
        })
        .collect();
    times.dedup();
    assert!((8..=13).contains(&times.len()), "two seconds: {times:?}");
}

#[test]
fn a_run_that_reaches_a_limit_stops_there_and_says_why() {
    let mut model = page();
    // Every message takes a minute, so the messages in flight pile up.
    let text = r#"{ "lockstep": 1, "lab": "raft", "until": "3600s",
        "config": { "servers": 9, "heartbeat": "1ms", "network": { "delay": ["60s", "60s"] },
                    "election_timeout": ["100ms", "200ms"] } }"#;
    open_file(&mut model, text);
    seek(&mut model, 3_000_000_000);
    assert!(matches!(model.notice, Some(Notice::AtLimit(_))), "{:?}", model.notice);
    assert!(model.run.scene.moment.time_us < 3_000_000_000);
    act(&mut model, [Action::Page(Page::Dismiss), Action::Play(Play::Start)]);
    settle(&mut model);
    assert!(!model.run.player.is_playing());
    assert!(matches!(model.notice, Some(Notice::AtLimit(_))), "{:?}", model.notice);
}

#[test]
fn a_run_with_more_branches_than_a_link_holds_is_not_shared() {
    let mut model = page();
    for _ in 0..MAX_BRANCHES + 2 {
        seek(&mut model, 300_000);
        act(&mut model, [Action::Select(Some(Selection::Node(NodeId(0))))]);
        act(&mut model, [Action::from(Command::Pause)]);
        seek(&mut model, 310_000);
        act(&mut model, [Action::Branch(0)]);
        settle(&mut model);
    }
    let effects = act(&mut model, [Action::Share]);
    assert!(!effects.iter().any(|effect| matches!(effect, Effect::ShareLink(..))));
    assert!(matches!(model.notice, Some(Notice::CannotShare(_))), "{:?}", model.notice);
}

#[test]
fn escape_leaves_projector_mode_last() {
    let mut model = page();
    let toggle = Action::Page(Page::ToggleProjector);
    assert_eq!(act(&mut model, [toggle]), [Effect::Fullscreen(true)]);
    act(&mut model, [Action::Branches(branches::Action::Rename)]);
    let escape = || [Action::Page(Page::Escape)];
    assert_eq!(act(&mut model, escape()), []);
    assert!(model.per_run.branches.entry.is_none() && model.run.window.projector);
    assert_eq!(act(&mut model, escape()), [Effect::Fullscreen(false)]);
    assert!(!model.run.window.projector);
}

#[test]
fn a_link_with_a_condition_that_cannot_be_meant_opens_with_a_warning() {
    let file = r#"{ "lockstep": 1, "lab": "raft", "breakpoints": ["role n1 is leder"] }"#;
    let scenario = Scenario::from_json(file).expect("a scenario");
    for (rules, is_older) in [(EngineVersion::TODAY, false), (EngineVersion::FIRST, true)] {
        let mut model = page();
        act(&mut model, [Action::Open(Open::Link(scenario.clone().by_rules(rules).encode()))]);
        settle(&mut model);
        assert_eq!(model.per_run.search.breakpoints, scenario.breakpoints);
        let notice = model.notice.as_ref().expect("a warning");
        let said = Language::ENGLISH.notice(Lab::Raft, model.run.session.names(), notice);
        let end = "in breakpoints[0]: the answer is never “leder”; did you mean “leader”?";
        assert!(said.ends_with(end), "{said}");
        assert_eq!(said.contains("earlier version"), is_older, "{said}");
    }
}

#[test]
fn an_older_run_is_said_to_be_one_and_can_be_seen_by_todays_rules() {
    let mut model = page();
    seek(&mut model, 700_000);
    assert_eq!(model.notice, None);
    let older = model.scenario().by_rules(EngineVersion::FIRST);
    act(&mut model, [Action::Open(Open::Link(older.encode()))]);
    settle(&mut model);
    assert_eq!(model.notice, Some(Notice::OlderRules));
    let moment = model.run.scene.moment;
    // A link from this run keeps the older rules.
    assert_eq!(model.scenario().config.rules, EngineVersion::FIRST);
    act(&mut model, [Action::Open(Open::TodaysRules)]);
    settle(&mut model);
    assert_eq!((model.notice.clone(), model.run.scene.moment), (None, moment));
    assert_eq!(model.scenario().config.rules, EngineVersion::TODAY);
}

#[test]
fn a_choice_without_effect_gets_one_note() {
    let file = r#"{ "lockstep": 1, "lab": "raft", "choices": [{ "at": "1s", "restart": "n2" }] }"#;
    let mut model = page();
    act(
        &mut model,
        [Action::Open(Open::Link(Scenario::from_json(file).expect("a file").encode()))],
    );
    settle(&mut model);
    seek(&mut model, 900_000);
    assert_eq!(model.notice, None);
    seek(&mut model, 1_100_000);
    let notice = model.notice.take().expect("a note");
    let said = Language::ENGLISH.notice(Lab::Raft, model.run.session.names(), &notice);
    assert!(said.contains("Ignored (the node is up)") && said.contains("n2"), "{said}");
    seek(&mut model, 1_200_000);
    assert_eq!(model.notice, None);
}

/// Opens a run with the requests of a lab's first story, and none of its faults or captions.
pub(crate) fn open_requests(model: &mut Model, lab: Lab) {
    let Scenario { config, seed, until_us, mut choices, .. } = labs::first_story(lab).scenario();
    choices.retain(|(_, choice)| matches!(choice, Choice::Operate { .. }));
    let scenario = Scenario { config, seed, until_us, choices, ..Scenario::default() };
    act(model, [Action::Open(Open::Link(scenario.encode()))]);
}

mod long {
    use super::*;

    #[test]
    fn every_story_plays_to_its_end_within_a_frame_budget_at_a_time() {
        for story in sampled_stories() {
            let mut model = page();
            act(&mut model, [Action::Open(Open::Story(story))]);
            let until_us = model.run.until_us;
            seek(&mut model, until_us);
            assert_eq!(model.run.scene.moment.time_us, until_us, "{story:?}");
        }
    }
}
