//! Rules and goal lines that follow from a lecturer's solution.

use std::collections::BTreeSet;
use std::mem::discriminant;

use lockstep_framework::lab::query::{CHECK, NOTHING, Values, topic};
use lockstep_framework::lab::session::{Excess, watched};
use lockstep_framework::lab::{Choice, LabConfig, NodeName, Session, TimedChoice};
use lockstep_kernel::place::PlaceAction;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{MILLISECOND_US, Moment};
use lockstep_scenario::Scenario;
use lockstep_scenario::exercise::{
    Allowed, MAX_MOVES, MAX_TAPS, MoveKind, Permission, limited_nodes,
};
use lockstep_scenario::goal::{Finding, GoalLine, evaluate};

use super::{Attempt, taps};

/// The goal line that no check fails.
pub const NO_FAILURE: &str = "never failure";
/// The most goal lines that are proposed, besides [`NO_FAILURE`].
const MAX_PROPOSED: usize = 7;
/// The most proposed lines that start with the same word.
const MAX_PER_TOPIC: usize = 2;
/// The most lines about facts on the way that are evaluated. Each costs a query in every step.
const MAX_WATCHED: usize = 40;
/// The number of evenly spaced moments at which two runs are compared.
const SAMPLES: u64 = 48;
/// The number of other seeds that show whether a line is met by luck.
const OTHER_SEEDS: u64 = 3;
/// The fewest spare taps of an exercise by hand, and the taps of its solution for each spare one.
/// A student may deliver one by one what the author has delivered at once.
const MIN_SPARE_TAPS: usize = 2;
const TAPS_PER_SPARE: usize = 3;
/// The greatest count that says more about a solution than about its timing.
const SMALL_COUNT: u64 = 3;

/// Returns the choices of a scenario that were not made by hand.
fn script(solved: &Scenario) -> Vec<TimedChoice> {
    let choices = solved.choices.iter().enumerate();
    let script = choices.filter(|(index, _)| !solved.by_hand.contains(index));
    script.map(|(_, timed)| timed.clone()).collect()
}

/// Proposes rules under which the choices made by hand are allowed. They hide the solution: each
/// fault comes with its repair, nodes of one kind are treated alike, and there is a spare move.
/// If the first of them is made in the manual mode, students go on where the set-up ends.
#[must_use]
pub fn propose_rules(solved: &Scenario) -> Allowed {
    let (config, mut moves) = (&solved.config, Attempt::claimed(solved).moves);
    let first_us = moves.first().map_or(0, |(at, _)| at.time_us);
    let before = &solved.choices[..solved.by_hand.first().copied().unwrap_or(0)];
    let set_up_us = before.last().map_or(0, |(at, _)| at.time_us);
    if !before.is_empty() && solved.is_manual_from(set_up_us) {
        let count = taps::group(solved, &solved.by_hand).map_or(moves.len(), |taps| taps.len());
        let count = count + MIN_SPARE_TAPS.max(count / TAPS_PER_SPARE);
        let max_moves = u8::try_from(count).map_or(MAX_TAPS, |count| count.min(MAX_TAPS));
        moves.retain(|(_, choice)| !taps::is_always_allowed(choice));
        return Allowed { moves: permissions(config, &moves), max_moves, from_us: set_up_us };
    }
    // Students start after the faults that set the scene. That time is in the script anyway.
    let faults = script(solved).into_iter().filter(|it| !matches!(it.1, Choice::Operate { .. }));
    let ends_us = faults.map(|(at, _)| (at.time_us / MILLISECOND_US + 1) * MILLISECOND_US);
    let from_us = ends_us.filter(|time_us| *time_us <= first_us).max().unwrap_or(0);
    let max_moves = u8::try_from(moves.len() + 1).map_or(MAX_MOVES, |count| count.min(MAX_MOVES));
    Allowed { moves: permissions(config, &moves), max_moves, from_us }
}

/// Lists the kinds of these moves and of their repairs, each for all nodes like those named.
fn permissions(config: &LabConfig, moves: &[TimedChoice]) -> Vec<Permission> {
    let mut permissions: Vec<Permission> = Vec::new();
    let kinds = || moves.iter().filter_map(|(_, choice)| MoveKind::of(choice, config));
    for kind in MoveKind::all(config) {
        let is_related = |other: &MoveKind| *other == kind || repair(other).as_ref() == Some(&kind);
        if kinds().any(|other| is_related(&other)) {
            let related = moves.iter().map(|(_, choice)| choice);
            let related =
                related.filter(|it| MoveKind::of(it, config).is_some_and(|it| is_related(&it)));
            let nodes = peers(&kind, &related.flat_map(limited_nodes).collect::<Vec<_>>(), config);
            permissions.push(Permission { kind, nodes });
        }
    }
    permissions
}

const fn repair(fault: &MoveKind) -> Option<MoveKind> {
    match fault {
        MoveKind::Crash => Some(MoveKind::Restart),
        MoveKind::Pause => Some(MoveKind::Resume),
        MoveKind::Cut | MoveKind::Partition => Some(MoveKind::Heal),
        MoveKind::AtPlace(PlaceAction::CutOff) => Some(MoveKind::AtPlace(PlaceAction::Reconnect)),
        MoveKind::AtPlace(PlaceAction::PowerOff) => Some(MoveKind::AtPlace(PlaceAction::PowerOn)),
        MoveKind::Twin => Some(MoveKind::StopLying),
        _ => None,
    }
}

/// Lists the nodes of the same kinds as `named`. Returns none, which allows all, for a move on the
/// network and where the list would name nothing but the solution's nodes.
fn peers(kind: &MoveKind, named: &[NodeId], config: &LabConfig) -> Vec<NodeId> {
    use MoveKind::{Clock, Crash, DestroyDisk, Disk, Locate, Pause, Request, Restart, Resume};
    let names = config.names();
    let is_peer =
        |name| named.iter().any(|it| discriminant(&names.name(*it)) == discriminant(&name));
    let peers: Vec<NodeId> = names.nodes().filter(|it| is_peer(it.1)).map(|it| it.0).collect();
    match kind {
        Request(_) => peers,
        Crash | Restart | Pause | Resume | Clock | DestroyDisk | Disk | Locate
            if peers.len() > 1 =>
        {
            peers
        }
        _ => Vec::new(),
    }
}

/// A query and its answer.
type Answered = (String, String);

/// The facts that a run shows.
struct Observed {
    /// Those at the end.
    at_end: Vec<Answered>,
    /// Those at any sampled moment, in the order of their first appearance.
    on_the_way: Vec<Answered>,
    /// Those that a move makes true in its own step.
    immediate: BTreeSet<Answered>,
    /// Those of each sampled moment.
    samples: Vec<Vec<Answered>>,
}

impl Observed {
    fn of(solved: &Scenario) -> Self {
        let mut session = Session::open(&solved.config, solved.seed, solved.choices.clone());
        let facts = |session: &Session| -> Vec<Answered> {
            let queries = session.queries().into_iter().filter(|it| !it.starts_with(CHECK.word));
            queries.map(|query| (query.clone(), session.answer(&query))).collect()
        };
        let samples =
            (1..=SAMPLES).map(|it| (Moment::after(solved.until_us * it / SAMPLES), false));
        // The effect of a delivery is the protocol's own work.
        let stop = |(at, choice): TimedChoice| (at, !matches!(choice, Choice::Deliver(_)));
        let moves = Attempt::claimed(solved).moves.into_iter().map(stop);
        let mut stops: Vec<_> = samples.chain(moves).collect();
        stops.retain(|(at, _)| at.time_us <= solved.until_us);
        stops.sort_unstable();
        let (mut at_end, mut on_the_way, mut samples) = (Vec::new(), Vec::new(), Vec::new());
        let (mut seen, mut immediate) = (BTreeSet::new(), BTreeSet::new());
        for (at, is_move) in stops {
            session.go(Goal::Moment(at));
            at_end = facts(&session);
            on_the_way.extend(at_end.iter().filter(|fact| seen.insert((*fact).clone())).cloned());
            samples.push(at_end.clone());
            if is_move {
                let before = session.clone();
                session.go(Goal::Steps(session.steps() + 1));
                let after = facts(&session).into_iter();
                immediate.extend(after.filter(|(query, answer)| before.answer(query) != *answer));
            }
        }
        Self { at_end, on_the_way, immediate, samples }
    }

    /// Tells whether another query always answers with the number of nodes that `list` names.
    fn has_count_of(&self, list: &str) -> bool {
        let agrees = |count: &str, facts: &[Answered]| {
            let answer = |query: &str| facts.iter().find(|it| it.0 == query).map(|it| &*it.1);
            answer(list).map(|it| node_count(it).to_string()).as_deref() == answer(count)
        };
        self.at_end.iter().any(|(count, _)| self.samples.iter().all(|facts| agrees(count, facts)))
    }

    /// Rates how little a fact tells about the solution's idea.
    fn dullness(&self, fact: &Answered) -> u32 {
        let names_server = |text: &str| {
            text.split(' ').any(|word| matches!(word.parse(), Ok(NodeName::Server(_))))
        };
        let (query, answer) = fact;
        let is_one_server = names_server(answer) && !answer.contains(' ');
        let is_large = answer.parse().is_ok_and(|count: u64| count > SMALL_COUNT);
        2 + u32::from(names_server(query))
            + 2 * u32::from(is_one_server || answer == NOTHING)
            + 2 * u32::from(is_large || answer.ends_with(" s"))
            + 4 * u32::from(self.immediate.contains(fact))
    }
}

fn node_count(answer: &str) -> usize {
    answer.split(' ').filter(|word| word.parse::<NodeName>().is_ok()).count()
}

/// Lists goal lines that the solution may meet, each with its dullness.
fn candidates(solved: &Scenario, idle: &Scenario) -> Vec<(u32, String)> {
    let lab = solved.config.lab();
    let checks = watched(lab).chain(lab.runtime().history_check());
    let mut lines: Vec<_> = checks.map(|check| (0, format!("failure {}", check.name()))).collect();
    lines.extend((2..=SMALL_COUNT).map(|count| (1, format!("leader {count} times"))));
    let (with, without) = (Observed::of(solved), Observed::of(idle));
    let claim = |(query, answer): &Answered, usual: Option<&Answered>| {
        let nodes = node_count(answer);
        let usual = usual.and_then(|(_, usual)| usual.parse::<u64>().ok());
        // Bounds and sizes hold in more variants than exact counts and particular nodes.
        match answer.parse::<u64>().ok().zip(usual).filter(|_| is_count(solved, query)) {
            Some((count, usual)) if count > usual => format!("{query} at least {count}"),
            Some((count, _)) if count > 0 => format!("{query} at most {count}"),
            _ if nodes > 1 => format!("{query} at least {nodes}"),
            _ => format!("{query} is {answer}"),
        }
    };
    let usual = |fact: &Answered| without.at_end.iter().find(|(query, _)| *query == fact.0);
    // The size of a list would repeat the line about its count.
    let is_distinct =
        |(query, answer): &&Answered| node_count(answer) < 2 || !with.has_count_of(query);
    let ends = with.at_end.iter().filter(|fact| !without.at_end.contains(fact)).filter(is_distinct);
    lines.extend(ends.map(|fact| (with.dullness(fact), claim(fact, usual(fact)))));
    let is_new =
        |fact: &&Answered| !without.on_the_way.contains(fact) && !with.at_end.contains(fact);
    let passing = with.on_the_way.iter().filter(is_new).filter(is_distinct);
    let passing = passing.map(|it| (with.dullness(it) + 1, claim(it, usual(it)) + " at any time"));
    let mut passing: Vec<_> = passing.collect();
    passing.sort_by_key(|(dullness, _)| *dullness);
    lines.extend(passing.into_iter().take(MAX_WATCHED));
    lines
}

fn is_count(scenario: &Scenario, query: &str) -> bool {
    let topic = topic(scenario.config.lab(), scenario.config.names(), query, false);
    topic.is_ok_and(|topic| topic.values == Values::Count)
}

/// Proposes goal lines that the scenario meets with its choices made by hand, and not without them.
/// The most telling come first. [`NO_FAILURE`] comes last if it is met. In the page, the history
/// checkers must be loaded.
///
/// # Errors
/// If the run is too large to be judged.
pub fn propose_goal(solved: &Scenario) -> Result<Vec<String>, Excess> {
    let Scenario { config, seed, until_us, .. } = solved;
    let idle = Scenario { choices: script(solved), by_hand: Vec::new(), ..solved.clone() };
    let read = |text: &str| GoalLine::read(text, config, &idle.choices).ok();
    let judge = |seed: u64, choices: &[TimedChoice], lines: &[&GoalLine]| {
        evaluate(config, seed, choices, Moment::after(*until_us), lines)
    };
    // These two runs also show that the rest is affordable.
    let no_failure = read(NO_FAILURE);
    let is_safe = judge(*seed, &solved.choices, &Vec::from_iter(&no_failure))?;
    judge(*seed, &idle.choices, &[])?;
    let parsed = |(dullness, text): (u32, String)| Some((dullness, read(&text)?));
    let rated: Vec<_> = candidates(solved, &idle).into_iter().filter_map(parsed).collect();
    let lines: Vec<&GoalLine> = rated.iter().map(|(_, line)| line).collect();
    let (with, without) =
        (judge(*seed, &solved.choices, &lines)?, judge(*seed, &idle.choices, &lines)?);
    let others = (1..=OTHER_SEEDS).map(|it| judge(seed.wrapping_add(it), &idle.choices, &lines));
    let others: Vec<Vec<Finding>> = others.flatten().collect();
    let mut telling: Vec<usize> =
        (0..lines.len()).filter(|it| with[*it].is_met && !without[*it].is_met).collect();
    telling.sort_by_key(|it| (others.iter().any(|findings| findings[*it].is_met), rated[*it].0));
    let mut proposed: Vec<String> = Vec::new();
    for text in telling.into_iter().map(|it| lines[it].text(config.names())) {
        let alike = proposed.iter().filter(|it| it.split(' ').next() == text.split(' ').next());
        if proposed.len() < MAX_PROPOSED
            && alike.count() < MAX_PER_TOPIC
            && !proposed.contains(&text)
        {
            proposed.push(text);
        }
    }
    proposed.extend(is_safe.iter().filter(|it| it.is_met).map(|_| NO_FAILURE.to_owned()));
    Ok(proposed)
}
