//! Tests of searching a run through the whole page.

use lockstep_core::analysis::landmark::Landmark;
use lockstep_core::check::Verdict;
use lockstep_core::check::raft::RaftCheck;
use lockstep_core::lab::cluster::Rule;
use lockstep_core::lab::{Event, EventKind, Lab};
use lockstep_core::raft::note::TraceEvent;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open, Page};
use crate::app::model::{Model, Notice};
use crate::app::update::tests::{act, open_requests, page, seek, settle};
use crate::app::update::update;
use crate::player::interventions::{Action as Act, Command};
use crate::shared::run::speed::Speed;
use crate::shared::run::{Play, Reason, Selection};
use crate::shared::words::Language;
use crate::tools::branches;
use crate::tools::inspect::Tab;
use crate::tools::search::target::failure_of;
use crate::tools::search::{Action as SearchAction, Filter, Finding, Target};

fn does(model: &mut Model, action: SearchAction) {
    act(model, [Action::Search(action)]);
    settle(model);
}

fn story(story: Story) -> Model {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Story(story))]);
    model
}

fn steps_with(model: &Model, is: impl Fn(&EventKind) -> bool) -> Vec<u64> {
    let events = model.run.session.events(0, 5_000);
    let is = |event: &&Event| is(&event.what);
    let mut steps: Vec<u64> = events.iter().filter(is).map(|event| event.id.step()).collect();
    steps.dedup();
    steps
}

const fn commits(what: &EventKind) -> bool {
    matches!(what, EventKind::Noted(TraceEvent::Committed { .. }))
}

const fn elects(what: &EventKind) -> bool {
    matches!(what, EventKind::Noted(TraceEvent::BecameLeader { .. }))
}

const ON: SearchAction = SearchAction::Step { backwards: false };
const BACK: SearchAction = SearchAction::Step { backwards: true };

#[test]
fn step_buttons_go_from_commit_to_commit_and_back() {
    let mut model = story(story!("leader-crash"));
    let steps = steps_with(&model, commits);
    for step in &steps[..4] {
        does(&mut model, ON);
        assert_eq!(model.run.scene.steps(), *step);
        assert!(matches!(&model.notice, Some(Notice::Search(Finding::Found(event)))
            if commits(&event.what)));
    }
    does(&mut model, BACK);
    assert_eq!(model.run.scene.steps(), steps[2]);
    seek(&mut model, 0);
    does(&mut model, BACK);
    let nothing = Finding::Nothing { backwards: true };
    assert_eq!(model.notice, Some(Notice::Search(nothing)));
    assert_eq!(model.run.scene.steps(), 0);
}

#[test]
fn an_aim_at_a_node_asks_for_one() {
    let mut model = story(story!("first-election"));
    does(&mut model, SearchAction::Target(Target::Message));
    does(&mut model, ON);
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::SelectNode)));
    act(&mut model, [Action::Touch(NodeId(1))]);
    does(&mut model, ON);
    let arrives = |event: &Event| matches!(event.what, EventKind::Delivered { .. });
    let events = model.run.session.events(model.run.scene.steps(), model.run.scene.steps());
    assert!(events.iter().any(|event| arrives(event) && event.node.0 == 1));
    assert!(matches!(model.run.selection, Some(Selection::Node(_))), "the node stays selected");
}

#[test]
fn a_search_that_takes_long_can_be_stopped() {
    let mut model = story(story!("first-election"));
    does(&mut model, SearchAction::Target(Target::Failure));
    act(&mut model, [Action::Search(ON)]);
    assert!(matches!(model.notice, Some(Notice::Search(Finding::Searching { .. }))));
    assert!(model.is_moving());
    act(&mut model, [Action::Frame(16.0), Action::Page(Page::Escape)]);
    assert!(!model.is_moving() && model.notice.is_none());
    assert_eq!(model.run.scene.steps(), 0, "the cursor stays where it was");
}

#[test]
fn playing_stops_at_the_very_step_of_a_breakpoint_and_goes_on() {
    for speed in [0.05, 1.0, 20.0] {
        let mut model = story(story!("minority-leader"));
        let elected = steps_with(&model, elects);
        does(&mut model, SearchAction::Breakpoint(Landmark::Leader.into()));
        act(&mut model, [Action::Play(Play::Speed(Speed::near(speed)))]);
        for step in &elected[..2] {
            act(&mut model, [Action::Play(Play::Start)]);
            settle(&mut model);
            assert_eq!(model.run.scene.steps(), *step, "at {speed}");
            assert!(matches!(&model.notice,
                Some(Notice::Search(Finding::Stopped(condition, Some(event))))
                    if elects(&event.what) && *condition == Landmark::Leader.into()));
        }
    }
}

#[test]
fn a_breakpoint_of_a_check_stops_where_it_fails() {
    let mut model = story(story!("old-term-counted"));
    let check = RaftCheck::LeaderCompleteness;
    does(&mut model, SearchAction::Breakpoint(failure_of(check.into()).into()));
    act(&mut model, [Action::Play(Play::Speed(Speed::near(10.0))), Action::Play(Play::Start)]);
    settle(&mut model);
    let report = model.run.scene.checks.iter().find(|report| report.check == check);
    let Verdict::Fails(failure) = &report.expect("it is checked").verdict else {
        panic!("the check fails in this story")
    };
    assert_eq!(model.run.scene.steps(), failure.step);
    // A removed breakpoint no longer pauses playback.
    does(&mut model, SearchAction::Breakpoint(failure_of(check.into()).into()));
    seek(&mut model, 0);
    act(&mut model, [Action::Play(Play::Start)]);
    settle(&mut model);
    assert_eq!(model.run.scene.moment.time_us, model.run.until_us);
}

#[test]
fn going_back_meets_the_same_breakpoint_again() {
    let mut model = story(story!("first-election"));
    does(&mut model, SearchAction::Breakpoint(Landmark::Leader.into()));
    for _ in 0..2 {
        seek(&mut model, 0);
        act(&mut model, [Action::Play(Play::Start)]);
        settle(&mut model);
        assert_eq!(model.run.scene.steps(), steps_with(&model, elects)[0]);
    }
}

#[test]
fn an_event_that_is_selected_says_why() {
    let mut model = story(story!("first-election"));
    does(&mut model, ON);
    let Some(Notice::Search(Finding::Found(event))) = model.notice.clone() else {
        panic!("a commit is found")
    };
    act(&mut model, [Action::Select(Some(Selection::Event(event.id)))]);
    settle(&mut model);
    let reason = model.per_run.search.reason.clone().expect("a reason");
    assert_eq!(reason.members.len(), 3);
    does(&mut model, SearchAction::Clocks);
    let stamp = model.per_run.search.clocks.as_ref().and_then(|clocks| clocks.stamp().copied());
    assert!(stamp.expect("clocks").lamport > 10);
    does(&mut model, SearchAction::Cone(true));
    let counts = model.per_run.search.cone.as_ref().expect("a cone").counts();
    assert!(counts.past > 0 && counts.concurrent > 0);
    act(&mut model, [Action::Select(None)]);
    assert!(model.per_run.search.reason.is_none() && model.per_run.search.cone.is_none());
}

#[test]
fn a_server_says_why_it_leads() {
    let mut model = story(story!("first-election"));
    seek(&mut model, 600_000);
    let leader = model.run.scene.view.situation.leader.expect("somebody leads");
    let node = model.run.session.names().id(leader).expect("it exists");
    let before = model.run.scene.moment;
    does(&mut model, SearchAction::WhyRole(node));
    assert_eq!(model.run.scene.moment, before, "the cursor stays");
    let reason = model.per_run.search.reason.clone().expect("a reason");
    let last = &reason.chain.links.last().expect("a link").event;
    assert!(elects(&last.what) && last.node == node);
}

#[test]
fn why_a_server_campaigned_is_told_to_the_end() {
    let told = |from, after_us| {
        let mut model = story(from);
        seek(&mut model, after_us + 400_000);
        let events = model.run.session.events(0, model.run.session.steps());
        let campaigns = |event: &&Event| {
            event.time_us > after_us
                && matches!(event.what, EventKind::Noted(TraceEvent::BecameCandidate { .. }))
        };
        let campaign = events.iter().find(campaigns).expect("somebody campaigns");
        does(&mut model, SearchAction::Why(campaign.id));
        let reason = model.per_run.search.reason.clone().expect("a reason");
        let silence = reason.chain.links[0].silence.clone().expect("its timer ran out");
        let (language, names) = (Language::ENGLISH, model.run.session.names());
        let mut told = vec![language.silence(names, campaign.node, &silence)];
        told.extend(silence.obstacles.iter().map(|one| language.obstacle(names, one)));
        does(&mut model, SearchAction::Visit(silence.obstacles[0].event.id));
        assert_eq!(model.run.scene.moment.time_us, after_us, "it leads to the intervention");
        told.join(" ")
    };
    let crashed = told(story!("leader-crash"), 1_200_000);
    assert!(crashed.contains(" has heard nothing from the leader, n2, since 1."), "{crashed}");
    assert!(crashed.ends_with(" s, because n2 crashed."), "{crashed}");
    let cut = told(story!("minority-leader"), 800_000);
    assert!(cut.contains("since 0.") && cut.contains(" s, because the link n4 → n"), "{cut}");
}

#[test]
fn the_list_follows_the_cursor_and_its_rows_lead_to_events() {
    let mut model = story(story!("first-election"));
    act(&mut model, [Action::Page(Page::Tab(Tab::Events))]);
    seek(&mut model, 600_000);
    let filter = Filter { text: "becomes the leader".to_owned(), ..Filter::default() };
    does(&mut model, SearchAction::Filter(filter));
    let rows: Vec<_> = model.per_run.search.listing.rows().iter().map(|event| event.id).collect();
    assert_eq!(rows.len(), 1);
    does(&mut model, SearchAction::Visit(rows[0]));
    assert_eq!(model.run.scene.steps(), rows[0].step());
    assert_eq!((model.run.selection, model.tab), (Some(Selection::Event(rows[0])), Tab::Events));
    seek(&mut model, 1_000);
    assert!(model.per_run.search.listing.rows().is_empty(), "nobody has been elected by then");
}

#[test]
fn a_rule_goes_to_its_next_firing() {
    let mut model = story(story!("first-election"));
    let rule = Rule::Vote;
    for _ in 0..2 {
        let before = model.run.scene.steps();
        does(&mut model, SearchAction::Next(Landmark::Rule(rule)));
        assert!(model.run.scene.steps() > before);
        assert!(model.run.scene.events.iter().any(|event| rule.fires(event)));
    }
}

#[test]
fn breakpoints_travel_in_a_link() {
    let mut model = story(story!("first-election"));
    does(&mut model, SearchAction::Breakpoint(Landmark::Commit.into()));
    let link = model.scenario().encode();
    let mut other = page();
    act(&mut other, [Action::Open(Open::Link(link))]);
    assert_eq!(other.per_run.search.breakpoints, [Landmark::Commit.into()]);
}

#[test]
fn another_run_forgets_what_was_found() {
    let mut model = story(story!("first-election"));
    does(&mut model, SearchAction::Breakpoint(Landmark::Commit.into()));
    does(&mut model, ON);
    model.per_run.search.listing.filter.node = Some(NodeId(8));
    update(&mut model, Action::Open(Open::Story(story!("split-vote"))));
    assert_eq!(model.per_run.search.listing.filter.node, None, "there is no such node");
    assert!(model.per_run.search.breakpoints.is_empty() && model.per_run.search.reason.is_none());
}

#[test]
fn a_search_of_a_run_that_has_become_another_says_nothing() {
    let mut model = story(story!("first-election"));
    does(&mut model, SearchAction::Target(Target::Failure));
    act(&mut model, [Action::Search(ON)]);
    act(&mut model, [Action::Branches(branches::Action::Rename)]);
    act(&mut model, [Action::Branches(branches::Action::Draft("calm".to_owned()))]);
    act(&mut model, [Action::Branches(branches::Action::Enter), Action::Frame(16.0)]);
    assert!(model.per_run.search.quest.is_none() && model.notice.is_none(), "{:?}", model.notice);
}

#[test]
fn an_event_stays_selected_only_on_a_branch_that_has_it() {
    let mut model = story(story!("leader-crash"));
    seek(&mut model, 2_000_000);
    seek(&mut model, 500_000);
    act(&mut model, [Action::Touch(NodeId(1)), Action::from(Command::Pause)]);
    seek(&mut model, 2_000_000);
    let at = |model: &Model, time_us| {
        let events = model.run.session.events(0, model.run.session.steps());
        events.into_iter().find(|event| event.time_us > time_us).expect("something happens").id
    };
    for (time_us, stays) in [(300_000, true), (600_000, false)] {
        let event = Selection::Event(at(&model, time_us));
        act(&mut model, [Action::Select(Some(event)), Action::NextBranch]);
        settle(&mut model);
        assert_eq!(model.run.selection == Some(event), stays, "at {time_us} us");
    }
    // An intervention forks a branch that lacks the later event, so the selection is cleared.
    let event = Selection::Event(at(&model, 1_000_000));
    act(&mut model, [Action::Select(Some(event))]);
    seek(&mut model, 700_000);
    assert_eq!(model.run.selection, Some(event));
    let heal = Act::Heal { from: NodeId(0), to: NodeId(1), both_ways: true };
    act(&mut model, [Action::Interventions(heal)]);
    assert_eq!(model.run.selection, None);
}

#[test]
fn what_stays_to_be_read_outlasts_the_notice_before_it() {
    let mut model = story(story!("first-election"));
    act(&mut model, [Action::Search(BACK), Action::Open(Open::Link("x".to_owned()))]);
    act(&mut model, [Action::Page(Page::Expire)]);
    assert!(matches!(model.notice, Some(Notice::BadLink(_))), "{:?}", model.notice);
    act(&mut model, [Action::Page(Page::Dismiss), Action::Search(BACK)]);
    act(&mut model, [Action::Page(Page::Expire)]);
    assert_eq!(model.notice, None);
}

#[test]
fn an_operation_that_is_looked_at_tells_what_became_of_it() {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Story(story!("minority-leader")))]);
    seek(&mut model, 3_000_000);
    act(&mut model, [Action::Page(Page::Tab(Tab::Clients))]);
    let operations = model.run.scene.operations.rows.iter();
    let lost = operations.into_iter().find(|one| one.operation.to_string() == "put x 2");
    let lost = lost.expect("it was asked for").clone();
    let picked = Some((lost.client, lost.request));
    act(&mut model, [Action::Pick(picked)]);
    settle(&mut model);
    let operation_outcome =
        model.per_run.search.operation_outcome.clone().expect("it was followed");
    let told = Language::ENGLISH.became(&operation_outcome, lost.outcome);
    assert_eq!(told, "Lost: only n4 and n5 had stored it, and 3 of 5 were needed.");
    act(&mut model, [Action::Pick(Some((lost.client, 1)))]);
    settle(&mut model);
    let operation_outcome =
        model.per_run.search.operation_outcome.clone().expect("another is followed");
    assert_eq!(
        Language::ENGLISH.became(&operation_outcome, lost.outcome),
        "Committed: a majority has stored it."
    );
    act(&mut model, [Action::Pick(None)]);
    seek(&mut model, 3_300_000);
    settle(&mut model);
    assert!(
        model.per_run.search.trace.is_none(),
        "nothing is followed any more, however the run goes on"
    );
}

#[test]
fn in_every_lab_the_effects_of_a_step_stand_under_their_cause() {
    let mut with_effects = Vec::new();
    for lab in Lab::with_protocol() {
        let mut model = page();
        open_requests(&mut model, lab);
        act(&mut model, [Action::Page(Page::Tab(Tab::Events))]);
        let end_us = model.run.until_us;
        seek(&mut model, end_us);
        settle(&mut model);
        let listing = &model.per_run.search.listing;
        let ids: Vec<_> = listing.steps().flatten().map(|event| event.id).collect();
        assert_eq!(ids.len(), listing.rows().len(), "{lab:?}");
        with_effects.extend(listing.steps().any(|step| step.len() > 1).then_some(lab));
        assert!(ids.is_sorted_by_key(|id| (std::cmp::Reverse(id.step()), id.ordinal())), "{lab:?}");
    }
    assert!([Lab::Paxos, Lab::Commit, Lab::Pbft].iter().all(|lab| with_effects.contains(lab)));
}
