//! The author's solution, carried over to a student's variant.
//!
//! With another seed, another server may lead and other messages are in flight. A student would
//! look at the picture and adapt the moves. The search here does the same in a few cheap ways. It
//! can miss a solution, but every solution that it returns has been run.

use std::mem::discriminant;

use lockstep_framework::lab::renaming::{named_nodes, with_nodes};
use lockstep_framework::lab::{Choice, NodeName, Session, TimedChoice};
use lockstep_kernel::network::MessageId;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{MILLISECOND_US, Moment};

use super::{AFTER_VARIANTS, Runner};
use crate::exercise::{Assignment, Variant};

/// The shifts of all moves that are tried, in milliseconds.
const SHIFTS_MS: [i64; 14] = [1, -1, 3, -3, 8, -8, 20, -20, 50, -50, 120, -120, 300, -300];
/// The most exchanges of two nodes that are tried.
const MAX_SWAPS: usize = 12;
/// The most steps to wait for a message like the author's.
const MAX_WAITED_STEPS: u64 = 200;

/// The author's moves, and what she saw when she made them.
pub(super) struct Adapter<'a> {
    assignment: &'a Assignment,
    /// The moves, grouped into taps.
    taps: Vec<Vec<TimedChoice>>,
    situations: Vec<Situation>,
}

/// The state of the author's run just before a move.
struct Situation {
    /// The queries that a node answers, such as `leader`, each with that node.
    roles: Vec<(String, NodeId)>,
    /// The kind of the message that the move names.
    message_kind: Option<&'static str>,
}

/// Plays an exercise with these moves up to a moment.
fn played(
    assignment: &Assignment,
    moves: &[TimedChoice],
    to: Moment,
    runner: &mut Runner,
) -> Session {
    let mut session = assignment.open(moves);
    session.go(Goal::Moment(to));
    runner.steps += session.steps();
    session
}

fn answering_node(session: &Session, query: &str) -> Option<NodeId> {
    session.names().id(session.answer(query).parse().ok()?)
}

const fn message_of(choice: &mut Choice) -> Option<&mut MessageId> {
    match choice {
        Choice::Lose(id) | Choice::Duplicate(id) | Choice::Delay { message: id, .. } => Some(id),
        _ => None,
    }
}

fn renamed(choice: &Choice, node: impl Fn(NodeId) -> NodeId) -> Choice {
    with_nodes(choice, |old| Some(node(old))).unwrap_or_else(|| choice.clone())
}

impl Situation {
    fn of(session: &Session, choice: &Choice) -> Self {
        let is_general =
            |query: &String| query.split(' ').all(|it| it.parse::<NodeName>().is_err());
        let queries = session.queries().into_iter().filter(is_general);
        let roles = queries.filter_map(|it| answering_node(session, &it).map(|node| (it, node)));
        let id = message_of(&mut choice.clone()).copied();
        let message = session.view(0).messages.into_iter().find(|it| Some(it.id) == id);
        Self { roles: roles.collect(), message_kind: message.map(|it| it.kind_name) }
    }
}

/// Steps on until a message of this kind is in flight on the link of `like`, and returns it.
fn next_message(session: &mut Session, like: MessageId, kind: &str) -> Option<MessageId> {
    (0..MAX_WAITED_STEPS).find_map(|_| {
        let messages = session.view(0).messages.into_iter();
        let mut ids = messages.filter(|it| it.kind_name == kind).map(|it| it.id);
        ids.find(|id| (id.from, id.to) == (like.from, like.to)).or_else(|| {
            session.go(Goal::Steps(session.steps() + 1));
            None
        })
    })
}

impl<'a> Adapter<'a> {
    /// Replays the author's run, and records the situation of each move.
    pub(super) fn new(
        assignment: &'a Assignment,
        moves: &[TimedChoice],
        runner: &mut Runner,
    ) -> Self {
        let mut session = played(assignment, moves, Moment::START, runner);
        let situation = |(at, choice): &TimedChoice| {
            session.go(Goal::Moment(*at));
            Situation::of(&session, choice)
        };
        let situations = moves.iter().map(situation).collect();
        runner.steps += session.steps();
        Self { assignment, taps: assignment.split(moves), situations }
    }

    /// Returns the moves with the roles, times and value of `variant`, whose exercise is `own`.
    pub(super) fn translated(&self, own: &Assignment, variant: &Variant) -> Vec<TimedChoice> {
        let translate = |timed: &TimedChoice| variant.choice(timed, self.assignment.config());
        let taps = self.taps.iter().map(|tap| tap.iter().map(translate).collect());
        own.joined(&taps.collect::<Vec<_>>())
    }

    /// Looks for moves like the author's that solve `own`, the exercise of `variant`.
    pub(super) fn search(
        &self,
        own: &Assignment,
        variant: &Variant,
        runner: &mut Runner,
    ) -> Option<Vec<TimedChoice>> {
        // By hand, the taps decide every role and every order, so the seed leaves nothing to adapt.
        if own.is_manual() {
            return None;
        }
        let followed = self.followed(own, variant, runner);
        let mut tried = vec![self.translated(own, variant)];
        let nearby = SHIFTS_MS.iter().map(|by_ms| shifted(&followed, *by_ms));
        let others = swaps(own, &followed).into_iter().chain(nearby);
        for moves in std::iter::once(followed.clone()).chain(others) {
            if !tried.contains(&moves) && runner.is_below(AFTER_VARIANTS) {
                if runner.passes(own, &moves) {
                    return Some(moves);
                }
                tried.push(moves);
            }
        }
        None
    }

    /// Plays the variant move by move. Each move names the nodes that have the same roles there as
    /// in the author's run, and a message of the same kind.
    fn followed(
        &self,
        own: &Assignment,
        variant: &Variant,
        runner: &mut Runner,
    ) -> Vec<TimedChoice> {
        let names = own.config().names();
        let kind = |node: NodeId| discriminant(&names.name(node));
        // For each node of the translated moves, the node that stands in for it.
        let mut stand_ins: Vec<NodeId> = names.nodes().map(|(node, _)| node).collect();
        // A node that a move has named keeps its stand-in, so that a restart follows its crash.
        let mut fixed: Vec<NodeId> = Vec::new();
        let mut moves: Vec<TimedChoice> = Vec::new();
        for ((at, choice), situation) in self.translated(own, variant).iter().zip(&self.situations)
        {
            let mut at = moves.last().map_or(*at, |(last, _)| *last.max(at));
            let mut session = played(own, &moves, at, runner);
            let mut settled = fixed.clone();
            for (query, node) in &situation.roles {
                let (node, there) = (variant.node(*node), answering_node(&session, query));
                let other = names.nodes().find(|(it, _)| Some(stand_ins[it.index()]) == there);
                if let Some((other, _)) = other
                    && kind(other) == kind(node)
                    && !settled.contains(&node)
                    && !settled.contains(&other)
                {
                    stand_ins.swap(node.index(), other.index());
                    settled.push(node);
                }
            }
            fixed.extend(named_nodes(choice));
            let mut choice = renamed(choice, |node| stand_ins[node.index()]);
            if let Some((id, kind)) = message_of(&mut choice).zip(situation.message_kind) {
                let before = session.steps();
                if let Some(found) = next_message(&mut session, *id, kind) {
                    (*id, at) = (found, session.moment());
                }
                runner.steps += session.steps() - before;
            }
            moves.push((at, choice));
        }
        moves
    }
}

/// Lists the moves with a node that they name exchanged for another of its kind.
fn swaps(own: &Assignment, moves: &[TimedChoice]) -> Vec<Vec<TimedChoice>> {
    let names = own.config().names();
    let mut pairs = Vec::new();
    for one in moves.iter().flat_map(|(_, choice)| named_nodes(choice)) {
        for (other, name) in names.nodes() {
            let pair = (one.min(other), one.max(other));
            let is_alike = discriminant(&name) == discriminant(&names.name(one));
            if one != other && is_alike && !pairs.contains(&pair) {
                pairs.push(pair);
            }
        }
    }
    let swapped = |(one, other): (NodeId, NodeId)| {
        let swap = |node| match node {
            _ if node == one => other,
            _ if node == other => one,
            _ => node,
        };
        moves.iter().map(|(at, choice)| (*at, renamed(choice, swap))).collect()
    };
    pairs.into_iter().take(MAX_SWAPS).map(swapped).collect()
}

fn shifted(moves: &[TimedChoice], by_ms: i64) -> Vec<TimedChoice> {
    let by_us = by_ms * MILLISECOND_US.cast_signed();
    let shift = |at: &Moment| Moment { time_us: at.time_us.saturating_add_signed(by_us), ..*at };
    moves.iter().map(|(at, choice)| (shift(at), choice.clone())).collect()
}
