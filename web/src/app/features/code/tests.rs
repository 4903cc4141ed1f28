//! Tests of the viewer through the whole page.

use lockstep_core::lab::Lab;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open, Page};
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::playground::{frame, keys, opened, press, visited};
use crate::app::update::tests::{act, page, settle};
use crate::app::view::rendered::{Rendered, offered_actions};
use crate::player::interventions::Command;
use crate::screens::story;
use crate::shared::run::embed::Embed;
use crate::shared::run::rule::Rule;
use crate::tools::code::Place;
use crate::tools::code::excerpt::{Excerpt, Kind, Line, Listing, Role};
use crate::tools::code::{Action as Code, Excerpts};
use crate::tools::inspect::Tab;

fn at(fragment: &str) -> Model {
    let mut model = page();
    model.run.window.reduced_motion = true;
    act(&mut model, [Action::Open(Open::Visit(None, fragment.to_owned()))]);
    settle(&mut model);
    model
}

fn show(model: &mut Model, is_open: bool) -> Vec<Effect> {
    act(model, [Action::Code(Code::Show(is_open))])
}

fn head(model: &Model) -> String {
    Rendered::of(model).text(".rule-head > p")
}

fn excerpt(rule: &str) -> Excerpt {
    let line = |text: &str, role, real: Option<&str>| Line {
        number: Some(7),
        depth: 1,
        phrases: vec![vec![(Kind::Plain, text.to_owned())]],
        role,
        real: real.map(str::to_owned),
    };
    let brief =
        vec![line("if a {", None, Some("if a || bug {")), line(rule, Some(Role::Marked), None)];
    let listing = |name: &str, lines| Listing { file: String::new(), name: name.to_owned(), lines };
    let functions =
        vec![listing("own", brief.clone()), listing("decides", vec![line("b", None, None)])];
    Excerpt { rule: rule.to_owned(), brief, functions }
}

#[test]
fn the_panel_opens_on_request_with_the_node_the_rule_and_its_marked_line() {
    let mut model = at("story=split-vote&step=2");
    assert!(Rendered::of(&model).texts(".code-panel").is_empty());
    assert_eq!(Rendered::of(&model).text(".show-code"), "Show the code");
    assert!(show(&mut model, true).contains(&Effect::FetchExcerpts) && model.has_pending_work());
    let excerpts = ["paxos/refuse_second_vote", "raft/refuse_second_vote"].map(excerpt);
    act(&mut model, [Action::Code(Code::Fetched(Excerpts::Loaded(excerpts.into())))]);

    let page = Rendered::of(&model);
    assert_eq!(head(&model), "n3 Already voted for another this term: reject.");
    assert_eq!(page.texts(".brief code"), ["if a {", "raft/refuse_second_vote"]);
    assert_eq!(page.text(".brief .folded-bug pre"), "if a || bug {");
    assert_eq!(page.text(".more-lines[open] > summary"), "More lines, with decides");
    let file = page.text("a[href='source/raft.html#rule-refuse_second_vote']");
    assert_eq!(file, "Whole file: election.rs");
    assert_eq!(page.text("a[href='#story=bug-vote-twice']"), "Break this rule");
    assert!(show(&mut model, false).contains(&Effect::Focus("show-code")));
    assert!(!show(&mut model, true).contains(&Effect::FetchExcerpts));
}

#[test]
fn free_play_shows_the_rule_behind_its_answer_and_offers_the_others() {
    let mut model = opened(Lab::Raft);
    assert!(Rendered::of(&model).texts(".show-code").is_empty());
    press(&mut model, "write");
    assert_eq!(Rendered::of(&model).text(".situation .show-code"), "Show the code");
    assert!(show(&mut model, true).contains(&Effect::FetchExcerpts));
    let rule = |name| Rule::named(Lab::Raft, name).unwrap();
    let shows =
        |model: &Model, name| head(model).ends_with(rule(name).text(model.preferences.language));
    assert!(shows(&model, "commit"), "{}", head(&model));
    assert!(Rendered::of(&model).texts(".other-rules button").len() > 2);

    act(&mut model, [Action::Code(Code::Choose(rule("store")))]);
    assert!(shows(&model, "store"), "{}", head(&model));
    press(&mut model, "crash");
    assert!(shows(&model, "win_election"), "{}", head(&model));
}

#[test]
fn a_card_s_lines_are_lit_beat_by_beat() {
    let mut model = opened(Lab::Paxos);
    model.run.window.reduced_motion = false;
    let propose = keys(&model).remove(0).action.unwrap();
    act(&mut model, [Action::Page(Page::Tab(Tab::Rules)), propose.into()]);
    let (mut firings, mut lit) = (Vec::new(), Vec::new());
    while model.run.player.plays_move() {
        frame(&mut model);
        if std::mem::replace(&mut firings, model.run.firings()) != firings {
            let page = Rendered::of(&model);
            lit.push((page.texts(".pinned .number").concat(), page.texts(".lit .number")));
        }
    }
    lit.dedup_by_key(|it| it.0.clone());
    // The ballot, the promises, the choice of a value, the votes, their count, and the news of it.
    let main = Vec::from_iter(lit.iter().map(|it| it.0.as_str()));
    assert_eq!(main, ["4", "9", "6", "10", "7", "3"], "{lit:?}");
    assert_eq!(lit[1].1, ["1", "9"], "an acceptor saves its promise");
}

#[test]
fn a_card_s_line_opens_its_code_and_its_broken_runs() {
    let mut model = opened(Lab::Raft);
    act(&mut model, [Action::Page(Page::Tab(Tab::Rules))]);
    let open = Action::Code(Code::OpenLine(Some(Place(Lab::Raft, 6))));
    assert!(offered_actions(&model, || "").contains(&open));
    assert!(act(&mut model, [open]).contains(&Effect::FetchExcerpts));
    let excerpts = ["paxos/vote", "raft/vote", "raft/refuse_stale_log"].map(excerpt);
    act(&mut model, [Action::Code(Code::Fetched(Excerpts::Loaded(excerpts.into())))]);
    let page = Rendered::of(&model);
    assert!(page.text("[aria-expanded=true] > .wording").starts_with("Also refuse a candidate"));
    assert_eq!(page.texts(".rule-card .brief .ran code"), ["raft/refuse_stale_log", "raft/vote"]);
    assert!(page.text("[href='#story=bug-vote-for-stale-log']").starts_with("Planted bug:"));
}

#[test]
fn a_lab_without_a_card_keeps_its_rules() {
    let mut model = visited("lab=detectors");
    act(&mut model, [Action::Page(Page::Tab(Tab::Rules))]);
    let page = Rendered::of(&model);
    assert!(page.texts(".rule-card").is_empty() && page.text(".reference > summary") == "Terms");
    assert!(page.texts(".rule-list li")[0].starts_with("A node has been silent"));
}

#[test]
fn the_rules_begin_with_the_lab_on_the_stage_and_return_after_their_code() {
    let mut model = visited("lab=locks");
    act(&mut model, [Action::Page(Page::Tab(Tab::Rules))]);
    assert_eq!(Rendered::of(&model).texts(".rule-card > h3"), ["Locks, whole", "Raft, whole"]);

    let rule = Rule::named(Lab::Locks, "find_deadlock").unwrap();
    act(&mut model, [Action::Code(Code::Choose(rule))]);
    assert!(head(&model).starts_with("Clients wait for each other in a cycle"));
    assert!(Rendered::of(&model).texts(".panel .rules").is_empty());
    show(&mut model, false);
    assert_eq!(Rendered::of(&model).texts(".panel .rules, .code-panel").len(), 1);
    show(&mut model, true);
    act(&mut model, [Action::Page(Page::Tab(Tab::Checks))]);
    assert!(Rendered::of(&model).texts(".code-panel").is_empty());
}

#[test]
fn excerpts_that_did_not_come_can_be_asked_for_again() {
    let mut model = at("story=split-vote&step=2");
    show(&mut model, true);
    act(&mut model, [Action::Code(Code::Fetched(Excerpts::Absent))]);
    assert_eq!(Rendered::of(&model).text(".rule-note button"), "Try again");
    assert!(!model.has_pending_work() && show(&mut model, true).contains(&Effect::FetchExcerpts));
}

#[test]
fn a_step_without_a_rule_and_a_changed_run_show_no_code() {
    let changes = [
        vec![Action::Story(story::Action::To(0))],
        vec![Action::Touch(NodeId(0)), Action::from(Command::Crash)],
    ];
    for change in changes {
        let mut model = at("story=first-election&step=2");
        show(&mut model, true);
        act(&mut model, change);
        settle(&mut model);
        assert_eq!(Rendered::of(&model).text(".code-panel p"), "This step has no code to show.");
        show(&mut model, false);
        assert!(Rendered::of(&model).texts(".show-code").is_empty());
    }
}

#[test]
fn a_figure_shows_the_code_and_a_frame_does_not() {
    let mut model = at("story=split-vote&step=2");
    model.run.window.embed = Embed::of_query("?embed");
    assert!(Rendered::of(&model).texts(".show-code").is_empty());
    let figure = Embed::of_query("?embed&figure").expect("it is embedded");
    model.run.window.embed = Some(figure);
    assert!(Action::Code(Code::Show(true)).is_allowed(figure));
    show(&mut model, true);
    assert_eq!(Rendered::of(&model).texts(".show-code, .code-panel").len(), 2);
}

#[test]
fn the_demo_pauses_for_its_code() {
    let mut model = page();
    model.run.window.reduced_motion = false;
    act(&mut model, [Action::Open(Open::Visit(None, "demo&step=3".to_owned()))]);
    let plays = |model: &Model| model.per_run.demo.is_playing(&model.run);
    assert!(plays(&model));
    show(&mut model, true);
    assert!(!plays(&model));
    assert_eq!(Rendered::of(&model).text(".rule-head > p"), "n3 Majority of votes: become leader.");
}
