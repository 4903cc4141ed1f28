//! The pool of questions, and rounds played through the whole page.

use lockstep_core::analysis::futures::Tally;
use lockstep_core::scenario::Answer;
use lockstep_core::scenario::gallery::{ExamStory, ShortLink, Story};
use lockstep_core::sim::run::Goal;

use crate::app::action::{Action as PageAction, Open, Page, Window};
use crate::app::effect::{Effect, Slot};
use crate::app::model::Model;
use crate::app::update::tests::{act, page, settle};
use crate::find::progress::Progress;
use crate::find::{self, NOT_PRACTISED, Shown};
use crate::geometry::Form;
use crate::practice::question::{Question, steps};
use crate::practice::{Action, Practice, ROUND_LENGTH, Round, Selection, Stage, is_right, pool};
use crate::run::Origin;
use crate::story::{self, answers::options};
use crate::words::Language;

fn all_questions() -> Vec<ShortLink> {
    pool::topics().pop().expect("the last topic has all questions").questions
}

fn practising() -> Model {
    let mut model = page();
    act(&mut model, [PageAction::Find(find::Action::Show(Shown::Practice))]);
    model
}

fn send(model: &mut Model, action: Action) -> Vec<Effect> {
    act(model, [PageAction::Practice(action)])
}

fn practice(model: &Model) -> &Practice {
    model.practice.as_ref().expect("practice was opened")
}

fn round(model: &Model) -> &Round {
    practice(model).round.as_ref().expect("a round has begun")
}

fn stage(model: &Model) -> &Stage {
    practice(model).stage.as_ref().expect("a question is shown")
}

fn links(model: &Model) -> Vec<ShortLink> {
    round(model).questions.iter().map(|question| question.link).collect()
}

fn names(links: &[ShortLink]) -> Vec<String> {
    let mut names: Vec<_> = links.iter().map(ToString::to_string).collect();
    names.sort();
    names
}

fn start(model: &mut Model, selection: Selection) {
    assert!(send(model, Action::Start(selection)).contains(&Effect::DrawRound(selection)));
    send(model, Action::Drawn(selection, 7));
}

/// Finds the right answer without the page.
fn right_answer(ShortLink { story, step }: ShortLink) -> story::Action {
    let steps = steps(story);
    match &steps[step].ask.as_ref().expect("the step asks").answer {
        Answer::Written { right, .. } => story::Action::Choose(*right),
        Answer::Run(query) => {
            let mut session = story.scenario().open();
            session.switch(0);
            session.go(Goal::Moment(steps[step + 1].at));
            story::Action::Guess(session.answer(query))
        }
        other => panic!("{other:?} is in the pool"),
    }
}

/// Presses one of the offered answers to the current question.
fn answer(model: &mut Model, is_right: bool) -> Vec<Effect> {
    let link = links(model)[round(model).position];
    let (right, Stage { run, telling }) = (right_answer(link), stage(model));
    let mut offered = options(telling, run, Language::English).into_iter();
    let found = offered.find(|(_, choice)| (*choice == right) == is_right);
    let (_, choice) = found.unwrap_or_else(|| panic!("{link} offers no such answer"));
    send(model, Action::Answer(choice))
}

#[test]
fn reseeding_at_a_question_does_not_change_its_answer() {
    let mut lucky = Vec::new();
    for link in all_questions() {
        let steps = steps(link.story);
        let Some(query) = steps[link.step].ask.as_ref().and_then(|ask| ask.query()) else {
            continue;
        };
        let mut session = link.story.scenario().open();
        session.switch(0);
        session.go(Goal::Moment(steps[link.step + 1].at));
        let tally = Tally::count(&session, steps[link.step].at, query, 0..12);
        if tally.answers.iter().any(|one| one.answer != session.answer(query)) {
            lucky.push(format!("{link}: {} {:?}", session.answer(query), tally.answers));
        }
    }
    assert!(lucky.is_empty(), "call these guesses, or list them in NOT_PRACTISED: {lucky:#?}");
}

#[test]
fn the_registry_leaves_out_only_questions_that_the_rule_would_take() {
    let pool = all_questions();
    for (name, number) in NOT_PRACTISED {
        let story = Story::ALL.into_iter().find(|story| story.name() == *name).expect(name);
        assert!(pool::asks_for_reasoning(&steps(story)[number - 1]), "{name}");
        assert!(!pool.contains(&ShortLink { story, step: number - 1 }), "{name}");
    }
}

#[test]
fn guesses_and_questions_about_futures_are_left_out() {
    let pool = all_questions();
    let is_asked = |story| pool.iter().any(|link| link.story == story);
    assert!(is_asked(Story::MinorityLeader));
    assert!(!is_asked(Story::LeaderCrash) && !is_asked(Story::WriteJustTooLate));
}

#[test]
fn every_question_is_worded_explained_and_can_be_answered_right() {
    let mut model = practising();
    let questions: Vec<_> = all_questions().into_iter().map(Question::new).collect();
    for (question, language) in questions.iter().flat_map(|one| Language::ALL.map(|l| (one, l))) {
        assert!(question.words(language).contains('?'), "{}", question.link);
        assert!(!question.explanation(language).is_empty(), "{}", question.link);
    }
    let count = questions.len();
    let whole = Round { topic: 0, questions, verdicts: Vec::new(), position: 0 };
    model.practice.as_mut().expect("practice was opened").round = Some(whole);
    for _ in 0..count {
        send(&mut model, Action::Next);
        answer(&mut model, true);
    }
    assert_eq!((round(&model).verdicts.len(), round(&model).mistakes()), (count, Vec::new()));
}

#[test]
fn a_question_is_shown_with_the_story_before_it_and_nothing_after_it() {
    let question = Question::new(ShortLink { story: Story::MinorityLeader, step: 3 });
    let context = question.context(Language::English);
    assert_eq!(context.len(), 4);
    assert!(context[3].ends_with("The partition is about to heal."));
    assert_eq!(question.words(Language::English), "Will x = 2 survive?");
    assert!(question.explanation(Language::English).starts_with("No. n4 sees"));
}

#[test]
fn an_earlier_question_in_a_line_of_its_own_precedes_its_answer() {
    let story = Story::Exam(ExamStory::PossibleLogs);
    let context = Question::new(ShortLink { story, step: 2 }).context(Language::English);
    assert!(context[0].ends_with('?') && context[1].starts_with("Earlier: No."), "{context:?}");
}

#[test]
fn raft_is_divided_and_every_topic_fills_a_round_from_different_stories() {
    let topics = pool::topics();
    let parts_of_raft = ["Raft: Leader election", "Raft: Log replication"];
    for name in
        ["Raft", "Paxos", "Commit", "PBFT", "Locks", "Everything"].into_iter().chain(parts_of_raft)
    {
        assert!(topics.iter().any(|topic| topic.name.english == name), "{name}");
    }
    for (topic, seed) in topics.iter().flat_map(|topic| (0..20).map(move |seed| (topic, seed))) {
        let count_stories = |links: &[ShortLink]| {
            links.iter().map(|link| link.story).collect::<std::collections::BTreeSet<_>>().len()
        };
        let drawn = pool::draw(&topic.questions, &Progress::default(), seed);
        let mut different = names(&drawn);
        different.dedup();
        assert_eq!(different.len(), ROUND_LENGTH);
        assert_eq!(count_stories(&drawn), count_stories(&topic.questions).min(ROUND_LENGTH));
    }
}

#[test]
fn a_round_prefers_questions_not_yet_answered_right_and_follows_its_seed() {
    let (pool, mut progress) = (all_questions(), Progress::default());
    assert_ne!(pool::draw(&pool, &progress, 1), pool::draw(&pool, &progress, 2));
    let (open, known) = pool.split_at(4);
    for link in known {
        progress.answer(*link, true);
    }
    progress.answer(open[0], false);
    let drawn = pool::draw(&pool, &progress, 1);
    assert!(drawn.len() == ROUND_LENGTH && open.iter().all(|link| drawn.contains(link)));
}

#[test]
fn questions_of_one_story_are_asked_in_the_order_of_the_story() {
    let candidates = [0, 1, 2].map(|step| ShortLink { story: Story::SplitVote, step });
    for seed in 0..20 {
        assert_eq!(pool::draw(&candidates, &Progress::default(), seed), candidates);
    }
}

#[test]
fn mistakes_are_repeated_after_the_round_and_on_a_later_day() {
    let (mut model, mut stored) = (practising(), Vec::new());
    start(&mut model, Selection::Topic(0));
    let asked = links(&model);
    for index in 0..ROUND_LENGTH {
        send(&mut model, Action::Next);
        assert_eq!(round(&model).position, index, "a question cannot be skipped");
        stored.extend(answer(&mut model, index >= 3));
        send(&mut model, Action::Next);
    }
    assert_eq!(round(&model).mistakes(), asked[..3]);
    start(&mut model, Selection::RoundMistakes);
    assert_eq!(names(&links(&model)), names(&asked[..3]));

    let mut later = practising();
    for effect in stored {
        if let Effect::RememberProgress(record) = effect {
            later.find.progress.add(&record);
        }
    }
    assert_eq!(practice(&later).topics[0].answered(&later.find.progress, true).len(), 7);
    start(&mut later, Selection::Mistakes(0));
    assert_eq!(names(&links(&later)), names(&asked[..3]));
    answer(&mut later, true);
    assert_eq!(practice(&later).topics[0].answered(&later.find.progress, false).len(), 2);
}

#[test]
fn an_answer_given_in_a_story_counts_in_practice() {
    let (mut model, link) = (page(), ShortLink { story: Story::MinorityLeader, step: 3 });
    act(&mut model, [PageAction::Open(Open::Link(link.to_string()))]);
    settle(&mut model);
    act(&mut model, [PageAction::Story(right_answer(link))]);
    settle(&mut model);
    assert_eq!(model.find.progress.was_right(link), Some(true));
}

#[test]
fn watching_plays_the_way_to_the_answer_and_keeps_the_round_and_the_mistake() {
    let mut model = practising();
    start(&mut model, Selection::Topic(0));
    let (link, asked_at) = (links(&model)[0], stage(&model).run.scene.moment);
    answer(&mut model, false);
    let answered_at = stage(&model).run.scene.moment;
    send(&mut model, Action::Watch(0));
    assert_eq!((model.run.origin, &model.find.shown), (Origin::Gallery(link.story), &None));
    assert_eq!(model.run.scene.moment, asked_at);
    settle(&mut model);
    assert_eq!(model.run.scene.moment, answered_at);
    act(&mut model, [PageAction::Open(Open::Visit(None, "practice".to_owned()))]);
    assert!(practice(&model).is_answered() && !is_right(&round(&model).verdicts[0]));
    assert_eq!(model.find.progress.was_right(link), Some(false));
}

#[test]
fn the_picture_follows_the_window() {
    let mut model = practising();
    start(&mut model, Selection::Topic(0));
    assert_eq!(stage(&model).run.scene.layout.form, Form::Wide);
    act(&mut model, [PageAction::Page(Page::Window(Window::Form(Form::Narrow)))]);
    assert_eq!(stage(&model).run.scene.layout.form, Form::Narrow);
}

/// Opens practice in a new page, with the round that `effects` stored last.
fn reloaded(effects: &[Effect]) -> Model {
    let stored = effects.iter().rev().find_map(|effect| match effect {
        Effect::Store(Slot::Round, text) => Some(text.clone()),
        _ => None,
    });
    let mut model = page();
    let effects = act(&mut model, [PageAction::Find(find::Action::Show(Shown::Practice))]);
    assert!(effects.contains(&Effect::Recall(Slot::Round)));
    send(&mut model, Action::Recalled(stored.expect("the round was stored")));
    model
}

#[test]
fn a_round_outlasts_a_reload_at_every_question_answer_and_its_score() {
    let mut model = practising();
    let everything = practice(&model).topics.len() - 1;
    let mut effects = send(&mut model, Action::Drawn(Selection::Topic(everything), 7));
    let seen = |model: &Model| {
        let Round { topic, verdicts, position, .. } = round(model);
        let moment = practice(model).stage.as_ref().map(|stage| stage.run.scene.moment);
        (*topic, links(model), verdicts.clone(), *position, moment)
    };
    for index in 0..ROUND_LENGTH {
        assert_eq!(seen(&reloaded(&effects)), seen(&model));
        effects = answer(&mut model, index % 2 == 0);
        assert_eq!(seen(&reloaded(&effects)), seen(&model));
        effects = send(&mut model, Action::Next);
    }
    assert_eq!(seen(&reloaded(&effects)), seen(&model));
    assert!(practice(&reloaded(&send(&mut model, Action::Quit))).round.is_none());
}

#[test]
fn a_stored_round_that_does_not_fit_is_dropped() {
    let topics = pool::topics();
    let (name, link) = (&topics[0].name.english, topics[0].questions[0]);
    assert!(Round::read(&format!("0\t{name}\n{link}"), &topics).is_some());
    for text in [
        format!("0\t{name}"),
        format!("1\t{name}\n{link}"),
        format!("0\tAstrology\n{link}"),
        format!("0\t{name}\nstory=removed"),
        format!("0\t{name}\n{link}\trun\tyes"),
        format!("0\t{name}\n{link}\n{link}\trun\tyes\t\tno\t"),
    ] {
        assert!(Round::read(&text, &topics).is_none(), "{text}");
    }
}
