//! Random moves by keys and by nodes' menus.

#![expect(clippy::print_stdout, reason = "`--nocapture` shows the counts and the walks")]

use std::fmt::Write as _;
use std::path::Path;

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{LogLine, Scenario};
use lockstep_core::sim::process::NodeId;

use super::replay;
use crate::app::action::Action;
use crate::app::features::autoplay::case_tests::figure;
use crate::app::features::autoplay::find_last_move;
use crate::app::features::interventions::{deed, verbs};
use crate::app::model::Model;
use crate::app::update::playground::{headline, idle, keys, opened, play, visited};
use crate::app::update::tests::{Random, settle};
use crate::app::view::story;
use crate::labs::obstacle::Fault;
use crate::labs::play::answer_at;
use crate::player::interventions::sides::move_across;
use crate::player::interventions::update::cut_off;
use crate::player::interventions::{self, Command, Deed};
use crate::shared::run::Selection;
use crate::shared::run::narration::has_bug;
use crate::shared::run::scene::LISTED_ENTRIES;
use crate::shared::words::Language;

/// The moves of a walk in a lab, and in a figure.
const LAB_MOVES: usize = 8;
const FIGURE_MOVES: usize = 2;
/// The most lines of a move's log that are shown, apart from half as many packets.
const LOG_LINES: usize = 30;

/// The counts of a sample, and the walks that have led to a refuted claim.
#[derive(Default)]
pub(super) struct Tally {
    moves: usize,
    unanswered: usize,
    with_claims: usize,
    refuted: Vec<String>,
}

impl Tally {
    /// Prints the counts, and fails if a claim is refuted or over 2 % of the moves have no answer.
    pub(super) fn judge(&self) {
        let Self { moves, unanswered, with_claims, refuted } = self;
        let count = refuted.len();
        println!(
            "{moves} moves, {unanswered} unanswered, {with_claims} with claims, {count} refuted"
        );
        assert!(refuted.is_empty(), "{}", refuted.join("\n"));
        assert!(unanswered * 50 <= *moves);
    }
}

/// Walks in a lab's first run, or under the settings of one of its stories.
pub(super) fn in_lab(lab: Lab, seed: u64, tally: &mut Tally) {
    let mut random = Random::new(seed);
    let scenarios = Story::ALL.into_iter().map(Story::scenario).filter(|it| it.config.lab() == lab);
    let is_plain = |it: &Scenario| it.config.load_us.is_none() && !has_bug(&it.open());
    let configs: Vec<_> = scenarios.filter(is_plain).map(|it| it.config).collect();
    let mut model = opened(lab);
    if !seed.is_multiple_of(3) && !configs.is_empty() {
        let scenario = Scenario { config: random.pick(&configs), seed, ..Scenario::default() };
        model = visited(&scenario.encode());
    }
    idle(&mut model, 1_000_000);
    model.run.window.reduced_motion = true;
    walk(&mut model, &mut random, LAB_MOVES, format!("{}, seed {seed}:", lab.name()), tally);
}

/// Walks from a step of each figure of the chapters.
pub(super) fn in_figures(seed: u64, tally: &mut Tally) {
    let mut random = Random::new(seed);
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    for chapter in lockstep_learn::chapters(&root).unwrap() {
        for it in chapter.figures() {
            let step = random.pick(&Vec::from_iter(it.steps.clone()));
            let mut model = figure(&it.story, step, it.steps.clone());
            let told = format!("{}, step {step}, seed {seed}:", it.story);
            walk(&mut model, &mut random, FIGURE_MOVES, told, tally);
        }
    }
}

fn walk(model: &mut Model, random: &mut Random, moves: usize, mut told: String, tally: &mut Tally) {
    let (mut made, mut tries) = (0, 0..10 * moves);
    while made < moves && tries.next().is_some() {
        let Some(action) = any_move(model, random) else { continue };
        let revision = model.run.session.revision();
        play(model, action);
        if model.story.is_some() {
            settle(model);
        }
        model.run.refresh();
        find_last_move(model);
        let Some(last) = &model.run.last_move else { continue };
        if model.run.session.revision() == revision {
            continue;
        }
        let (run, names) = (&model.run, model.run.session.names());
        let choice = Language::ENGLISH.choice(names, &last.choices[last.choices.len() - 1]);
        let answer =
            answer_at(run, Language::ENGLISH, &run.session, &run.session.view(LISTED_ENTRIES));
        let text = answer.as_ref().map_or_else(|| headline(model), |it| it.text.clone());
        write!(told, "\n  {choice} → {text}").unwrap();
        if std::env::var_os("LOCKSTEP_LOGS").is_some() {
            told += &evidence(model);
        }
        (made, tally.moves) = (made + 1, tally.moves + 1);
        // A failed check, a liar's harm, or a lab's account of its latest outcome is the headline.
        let is_told = run.first_failure(Language::ENGLISH).is_some()
            || Language::ENGLISH.main_harm_by_liars(&run.scene.checks, names).is_some()
            || crate::app::view::lab_page(model).outcome(Language::ENGLISH, &run.scene).is_some();
        if answer.as_ref().map_or(!is_told, |it| it.text == choice) {
            println!("unanswered in {}: {choice} → {text}", run.scene.lab.name());
            tally.unanswered += 1;
        }
        let claims = answer.map(|it| it.claims).unwrap_or_default();
        tally.with_claims += usize::from(!claims.is_empty());
        if let Some(claim) = claims.iter().find(|claim| !replay::holds(run, claim)) {
            return tally.refuted.push(format!("{told}\n  refuted: {claim:?}"));
        }
        idle(model, random.pick(&[0, 0, 200_000]));
    }
    if std::env::var_os("LOCKSTEP_WALKS").is_some() {
        println!("{told}");
    }
}

/// Lists what a reader needs to judge an answer: the page's sentence, and the log since the move.
fn evidence(model: &Model) -> String {
    let (run, language) = (&model.run, Language::ENGLISH);
    let shown = match &model.story {
        Some(telling) => story::sentence(run, telling, language),
        None => headline(model),
    };
    let first = run.last_move.as_ref().map_or(0, |it| it.before.steps + 1);
    let events = run.session.events(first, run.session.steps());
    let lines = events.iter().filter_map(|it| LogLine::in_run(it, run.session.config()));
    let (packets, others): (Vec<_>, Vec<_>) = (lines.map(|it| it.printed(run.session.names())))
        .enumerate()
        .partition(|(_, line)| line.contains(": sent to "));
    let mut lines: Vec<_> =
        packets.into_iter().take(LOG_LINES / 2).chain(others.into_iter().take(LOG_LINES)).collect();
    lines.sort();
    let log = lines.into_iter().map(|(_, line)| line).collect::<Vec<_>>().join("\n      ");
    format!("\n    Shown at {} µs: {shown}\n      {log}", run.scene.moment.time_us)
}

/// Picks a key or an entry of a node's menu. A repair is likelier while faults stand.
fn any_move(model: &mut Model, random: &mut Random) -> Option<Action> {
    let usable: Vec<_> = keys(model).into_iter().filter_map(|key| key.action.ok()).collect();
    if model.story.is_none() && !usable.is_empty() && random.below(2) == 0 {
        return Some(random.pick(&usable).into());
    }
    let run = &model.run;
    let nodes: Vec<NodeId> = run.session.names().nodes().map(|(node, _)| node).collect();
    let faults: Vec<_> =
        nodes.iter().filter_map(|it| Fault::of_node(&run.scene.view, *it)).collect();
    let node = random.pick(&nodes);
    let choice = match random.below(8) {
        _ if random.below(4) + 1 < faults.len() => replay::repair(random.pick(&faults)),
        0 => cut_off(run, node).ok()?,
        1 => move_across(run, node)?,
        2..5 => {
            let verbs = Some(verbs(run, Language::ENGLISH, node)).filter(|it| !it.is_empty())?;
            let call = verbs[random.below(verbs.len())].call.clone();
            return Some(Action::Interventions(interventions::Action::Call(call)));
        }
        _ => command(model, node, random)?,
    };
    Some(Action::Interventions(interventions::Action::Make(vec![choice])))
}

fn command(model: &mut Model, node: NodeId, random: &mut Random) -> Option<Choice> {
    let command =
        random.pick(&[Command::Crash, Command::Restart, Command::Pause, Command::TimeOut]);
    model.run.selection = Some(Selection::Node(node));
    let deed = deed(model, command);
    model.run.selection = None;
    if let Ok(Deed::Make(choice)) = deed { Some(choice) } else { None }
}
