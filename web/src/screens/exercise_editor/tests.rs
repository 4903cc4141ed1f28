//! The editor, driven through the whole page.

use lockstep_core::exercise::Attempt;
use lockstep_core::exercise::trial::Flaw;
use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::{Choice, Lab, NodeName};
use lockstep_core::raft::participant::Timer;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::MoveKind;
use lockstep_core::sim::process::{NodeId, TimerKind};

use super::{Action, Draft, Editor, Number, Passed, Step, Text, Work};
use crate::app::action::{Action as PageAction, Open};
use crate::app::effect::Effect;
use crate::app::features::{interventions, trail};
use crate::app::model::Model;
use crate::app::update::tests::{act, open_file, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::screens::{exercise, story_editor};
use crate::shared::worker::{Answer, Errand, carry_out};
use crate::tools::by_hand;

const RUN: &str = r#"{ lockstep: 1, lab: "raft", until: "900ms", config: { servers: 3 },
    choices: [{ at: "20ms", timeout: "n1" }, { at: "300ms", say: "Now crash n1." }],
    bookmarks: [{ at: "310ms", say: "Here." }] }"#;
const N1: NodeId = NodeId(0);

fn editor(model: &Model) -> &Editor {
    model.per_run.exercise_editor.as_ref().expect("the editor is open")
}

fn draft(model: &Model) -> &Draft {
    &editor(model).draft
}

fn solution(model: &Model) -> Vec<Choice> {
    draft(model).moves().into_iter().map(|(_, choice)| choice).collect()
}

fn make(model: &mut Model, time_ms: u64, choice: Choice) {
    seek(model, time_ms * 1_000);
    interventions::make(model, choice);
}

/// Returns the web worker's answer to the job among these effects.
fn answer(effects: &[Effect]) -> Option<Answer> {
    effects.iter().find_map(|effect| match effect {
        Effect::Ask(errand @ Errand::Exercise(..), language) => {
            Some(carry_out(*language, &errand.parts(), Vec::new(), &mut |_| ()))
        }
        _ => None,
    })
}

/// Sends actions to the editor, and answers its jobs as the web worker would.
fn edit(model: &mut Model, actions: impl IntoIterator<Item = Action>) -> Vec<Effect> {
    let effects = act(model, actions.into_iter().map(PageAction::ExerciseEditor));
    act(model, answer(&effects).map(Action::Answered).map(PageAction::ExerciseEditor));
    effects
}

fn opened() -> Model {
    let mut model = page();
    open_file(&mut model, RUN);
    assert_eq!(model.run.captions.len(), 2, "{:?}", model.notice);
    model
}

/// Returns a page whose editor has the crash of the leader as its solution.
fn solved() -> Model {
    let mut model = opened();
    edit(&mut model, [Action::Begin]);
    make(&mut model, 300, Choice::Crash(N1));
    model
}

fn finished() -> Model {
    let mut model = solved();
    let task = Action::Write(Text::Task, "Replace the leader.".to_owned());
    edit(&mut model, [Action::ToggleLine("leader 2 times".to_owned()), task]);
    model
}

#[test]
fn faults_from_the_story_editor_are_the_solution() {
    let mut model = opened();
    act(&mut model, [PageAction::Author(story_editor::Action::Write(true))]);
    make(&mut model, 300, Choice::Crash(N1));
    act(&mut model, [PageAction::Author(story_editor::Action::MakeExercise)]);
    assert_eq!((solution(&model), draft(&model).choices().len()), (vec![Choice::Crash(N1)], 2));
    assert!(model.story.is_none());
}

#[test]
fn the_laboratorys_current_branch_is_the_solution() {
    let mut model = opened();
    make(&mut model, 500, Choice::Pause(N1));
    make(&mut model, 300, Choice::Crash(N1));
    assert_eq!(model.run.scene.branches.len(), 2);
    edit(&mut model, [Action::Begin]);
    assert_eq!((solution(&model), model.run.scene.branches.len()), (vec![Choice::Crash(N1)], 1));
}

#[test]
fn a_move_in_the_past_keeps_later_moves_and_a_refused_kind_is_set_up() {
    let mut model = solved();
    make(&mut model, 200, Choice::Pause(NodeId(2)));
    make(&mut model, 100, Choice::Reseed(7));
    assert_eq!(solution(&model), [Choice::Pause(NodeId(2)), Choice::Crash(N1)]);
    edit(&mut model, [Action::Classify(1, true), Action::Classify(2, false), Action::Remove(0)]);
    assert_eq!((solution(&model), draft(&model).choices().len()), (vec![Choice::Crash(N1)], 3));
    assert_eq!(model.run.session.choices(), draft(&model).solved.choices);
    assert_eq!(model.run.scene.branches.len(), 1);
}

#[test]
fn edited_rules_stay_but_never_forbid_the_solution() {
    let mut model = finished();
    let number = |number, text: &str| Action::TypeNumber(number, text.to_owned());
    edit(&mut model, [number(Number::MaxMoves, "1"), number(Number::From, "250")]);
    edit(&mut model, [number(Number::From, "301"), number(Number::End, "300")]);
    edit(&mut model, [MoveKind::Crash, MoveKind::Restart].map(Action::ToggleKind));
    edit(&mut model, [0, 1].map(|node| Action::ToggleNode(MoveKind::Crash, NodeId(node))));
    let allow = &draft(&model).exercise.allow;
    assert_eq!((allow.max_moves, allow.from_us, model.run.until_us), (1, 250_000, 900_000));
    assert_eq!((allow.moves.len(), &allow.moves[0].nodes[..]), (1, &[N1, NodeId(2)][..]));
    make(&mut model, 100, Choice::Crash(NodeId(1)));
    let attempt = Attempt::claimed(&draft(&model).solved);
    assert_eq!(draft(&model).assignment().expect("it is finished").check(&attempt), Ok(()));
}

#[test]
fn a_mistyped_goal_line_is_refused_with_a_suggestion() {
    let mut model = solved();
    edit(&mut model, [Action::TypeLine("role n1 is leder".to_owned()), Action::AddLine]);
    assert_eq!(editor(&model).line.1.as_ref().expect("it is refused").instead, ["leader"]);
    edit(&mut model, [Action::TypeLine(" never role n2 is leader ".to_owned()), Action::AddLine]);
    assert_eq!(draft(&model).exercise.goal[0].condition, "never role n2 is leader");
}

#[test]
fn the_link_to_hand_out_holds_nothing_of_the_solution() {
    let mut model = finished();
    edit(&mut model, [Action::Show(Step::Trial)]);
    let [Effect::Copy(link)] = &edit(&mut model, [Action::CopyLink])[..1] else {
        panic!("no link")
    };
    assert_eq!(act(&mut model, [PageAction::Share])[0], Effect::Copy(link.clone()));
    let handout = Scenario::decode(link).expect("the link opens");
    let Scenario { config, seed, until_us, choices, .. } =
        Scenario::from_json(RUN).expect("a file");
    let exercise = handout.exercise.clone();
    assert_eq!(
        handout,
        Scenario { config, seed, until_us, choices, exercise, ..Scenario::default() }
    );
    let exercise = handout.exercise.expect("it is an exercise");
    assert_eq!((exercise.fewest_moves, exercise.allow.from_us), (Some(1), 21_000));
}

#[test]
fn an_edit_makes_the_trial_stale_and_its_late_answer_is_ignored() {
    let mut model = solved();
    let task = Action::Write(Text::Task, "Nothing.".to_owned());
    edit(&mut model, [Action::ToggleLine("never failure".to_owned()), task]);
    let effects = edit(&mut model, [Action::Show(Step::Trial)]);
    assert_eq!(editor(&model).trial, Work::Done(Err(Flaw::NeedsNoMove)));
    edit(&mut model, [Action::Show(Step::Task), Action::Write(Text::Title, "T".to_owned())]);
    edit(&mut model, answer(&effects).map(Action::Answered));
    assert_eq!(editor(&model).trial, Work::Stale);
    assert!(!edit(&mut model, [Action::CopyLink]).iter().any(|it| matches!(it, Effect::Copy(_))));
}

#[test]
fn a_reload_restores_a_draft_however_unfinished() {
    for mut model in [solved(), finished()] {
        edit(&mut model, [Action::TypeNumber(Number::MaxMoves, "5".to_owned())]);
        let state = trail::here(&model).expect("a link can hold the draft").text();
        let mut reloaded = page();
        act(&mut reloaded, [PageAction::Open(Open::Visit(Some(state), String::new()))]);
        settle(&mut reloaded);
        assert_eq!(draft(&reloaded), draft(&model));
    }
}

#[test]
fn the_editor_stays_open_in_another_lab() {
    let mut model = page();
    edit(&mut model, [Action::MakeOwn]);
    for lab in Lab::with_protocol() {
        act(&mut model, [PageAction::Open(Open::Lab(lab))]);
        assert_eq!((draft(&model).solved.config.lab(), solution(&model)), (lab, Vec::new()));
        assert!(model.run.captions.is_empty() && model.run.session.choices().is_empty());
    }
    edit(&mut model, [Action::Close]);
    assert!(model.per_run.exercise_editor.is_none());
}

#[test]
fn back_from_the_students_page_leads_to_the_draft() {
    let mut model = finished();
    edit(&mut model, [Action::Show(Step::Trial)]);
    let (before, state) = (draft(&model).clone(), trail::here(&model).expect("a link").text());
    edit(&mut model, [Action::TryAsStudent]);
    assert!(model.per_run.exercise.is_some() && model.per_run.exercise_editor.is_none());
    act(&mut model, [PageAction::Open(Open::Visit(Some(state), String::new()))]);
    assert!(model.per_run.exercise.is_none());
    assert_eq!((draft(&model), editor(&model).step), (&before, Step::Trial));
}

#[test]
fn a_goal_can_be_about_a_key_that_only_the_solution_writes() {
    let mut model = solved();
    let operation = AnyRequest::parse(Lab::Raft, "put", "fresh 7").expect("a request");
    make(&mut model, 100, Choice::Operate { node: NodeId(3), operation });
    edit(&mut model, [Action::Remove(2), Action::Write(Text::Task, "Write 7.".to_owned())]);
    edit(&mut model, [Action::TypeLine("value fresh is 7".to_owned()), Action::AddLine]);
    edit(&mut model, [Action::Show(Step::Trial)]);
    let Work::Done(Ok(passed)) = &editor(&model).trial else { panic!("{:?}", editor(&model)) };
    assert_eq!(passed.assignment.exercise().vary.value, Some(7));
}

fn tap(model: &mut Model, action: by_hand::Action) {
    act(model, [PageAction::ByHand(action)]);
}

/// Plays a transfer by hand until both participants have voted, and crashes the coordinator.
fn block(model: &mut Model) {
    let names = model.run.session.names();
    let operation = AnyRequest::parse(Lab::Commit, "pay", "n1 n2 30").expect("a request");
    tap(model, by_hand::Action::Switch);
    let node = names.id(NodeName::Client(1)).expect("the lab has a client");
    interventions::make(model, Choice::Operate { node, operation });
    while model.run.session.answer("state n2") != "prepared" {
        assert!(!model.run.session.round().is_empty(), "nothing waits");
        tap(model, by_hand::Action::DeliverAll);
    }
    let coordinator = names.id(NodeName::Coordinator).expect("the lab has one");
    interventions::make(model, Choice::Crash(coordinator));
}

/// Finishes the draft with one goal line, and returns the result of its trial.
fn tried(model: &mut Model, line: &str) -> Passed {
    let task = Action::Write(Text::Task, "Do it.".to_owned());
    edit(model, [Action::ToggleLine(line.to_owned()), task, Action::Show(Step::Trial)]);
    let Work::Done(Ok(passed)) = &editor(model).trial else { panic!("{:?}", editor(model)) };
    passed.clone()
}

#[test]
fn a_blocked_commit_becomes_an_exercise_whether_it_is_played_in_the_editor_or_before() {
    let drafts = [true, false].map(|is_in_editor| {
        let mut model = page();
        open_file(&mut model, r#"{ lockstep: 1, lab: "commit" }"#);
        edit(&mut model, is_in_editor.then_some(Action::Begin));
        block(&mut model);
        edit(&mut model, (!is_in_editor).then_some(Action::MakeOwn));
        // The payment sets the scene.
        edit(&mut model, [Action::Classify(1, false)]);
        tap(&mut model, by_hand::Action::Switch);
        assert!(draft(&model).goes_on() && !model.run.session.is_manual());
        let Passed { assignment, report, .. } = tried(&mut model, "state n2 is prepared");
        assert!(assignment.is_manual() && !assignment.exercise().vary.roles.is_empty());
        assert!(matches!(solution(&model)[..], [Choice::Deliver(_), .., Choice::Crash(_)]));
        let fewest = usize::from(assignment.exercise().fewest_moves.expect("one was found"));
        assert_eq!(fewest, assignment.count(&report.shortest));
        assert!(fewest <= draft(&model).solution().count() && report.random.of == 200);
        draft(&model).clone()
    });
    assert_eq!(drafts[0], drafts[1]);
}

/// Returns a page whose editor has an election as its solution: n1 and n2 stand, and n2 wins.
fn elected() -> Model {
    let mut model = page();
    open_file(&mut model, r#"{ lockstep: 1, lab: "raft", config: { servers: 3, clients: 0 } }"#);
    edit(&mut model, [Action::Begin]);
    tap(&mut model, by_hand::Action::Switch);
    for node in [N1, NodeId(1)] {
        let timer = Timer::Election.number();
        tap(&mut model, by_hand::Action::Tap(Choice::Fire { node, timer }));
    }
    let last = model.run.session.round().pop().expect("n2 asks n3");
    tap(&mut model, by_hand::Action::Tap(last));
    tap(&mut model, by_hand::Action::DeliverAll);
    assert_eq!(model.run.session.answer("leader"), "n2");
    model
}

#[test]
fn deliveries_alone_can_be_the_solution_and_a_student_can_repeat_them() {
    let mut model = elected();
    edit(&mut model, [Action::Classify(2, false)]);
    assert_eq!((draft(&model).solution().count(), model.run.session.moves().len()), (2, 2));
    let Passed { assignment, .. } = tried(&mut model, "leader is n2");
    assert!(assignment.exercise().allow.moves.is_empty());
    assert_eq!(Scenario::from_json(&assignment.handout().to_json()), Ok(assignment.handout()));
    let taps: Vec<Vec<Choice>> =
        model.run.session.moves().into_iter().map(|it| it.choices).collect();
    edit(&mut model, [Action::TryAsStudent]);
    let student = |action| [PageAction::Exercise(action)];
    act(&mut model, student(exercise::Action::StartWithoutNumber));
    for choices in taps {
        settle(&mut model);
        act(&mut model, student(exercise::Action::Tap(choices)));
    }
    let attempt = Attempt::claimed(&Scenario::capture(&model.run.session, model.run.until_us));
    assert_eq!((assignment.check(&attempt), assignment.count(&attempt.moves)), (Ok(()), 2));
    assert!(assignment.judge(&attempt).is_ok_and(|verdict| verdict.is_reached()));
}

#[test]
fn taps_are_removed_undone_and_restored_whole() {
    let mut model = elected();
    let whole = draft(&model).clone();
    let state = trail::here(&model).expect("a link can hold the draft").text();
    let mut reloaded = page();
    act(&mut reloaded, [PageAction::Open(Open::Visit(Some(state), String::new()))]);
    assert_eq!(draft(&reloaded), &whole);

    // Without n2's timeout, its request cannot be delivered.
    edit(&mut model, [Action::Remove(2)]);
    assert_eq!(draft(&model).solution().count(), 2);
    edit(&mut model, [Action::Undo]);
    assert_eq!((draft(&model), &*model.run.session.answer("leader")), (&whole, "n2"));

    edit(&mut model, [Action::Remove(0)]);
    assert!(model.run.session.choices().is_empty() && !draft(&model).is_by_hand());
}

#[test]
fn the_trial_gives_one_verdict_with_its_remedy() {
    let mut model = finished();
    edit(&mut model, [Action::Show(Step::Trial)]);
    let shown = Rendered::of(&model);
    assert_eq!(shown.text(".editor-verdict"), "The exercise works, but could be better.");
    assert_eq!(shown.texts(".editor-status > ul > li .editor-hint").len(), 1);
    assert!(shown.text(".editor-status details").contains("Your solution reaches the goal"));
}
