//! The check of each kind of claim, on a replay of the run up to the cursor.

use lockstep_core::lab::{Choice, EventKind, NodeName, Session, TimedChoice};
use lockstep_core::scenario::LogLine;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{Moment, SECOND_US};

use super::request_tests;
use crate::labs::obstacle::Fault;
use crate::labs::play::Claim;
use crate::shared::run::Run;

/// The time after which a request counts as blocked.
const LONG_US: u64 = 8 * SECOND_US;

/// Tells whether a claim about the run's last move withstands its check.
pub(super) fn holds(run: &Run, claim: &Claim) -> bool {
    let mut session = replayed(run, run.scene.moment);
    let since_move = |session: &Session| {
        let made = run.session.moves().into_iter().rfind(|it| it.at < run.scene.moment).unwrap();
        session.events(session.steps_before(0, made.at) + 1, session.steps())
    };
    match claim {
        Claim::Happened(id, names) => since_move(&session).iter().any(|event| {
            let line =
                LogLine::in_run(event, session.config()).map(|it| it.printed(session.names()));
            let is_named =
                |name: &NodeName| line.as_ref().is_some_and(|it| it.contains(&name.to_string()));
            event.id == *id && names.iter().all(is_named)
        }),
        Claim::Sent(from, to) => since_move(&session).iter().any(|it| match it.what {
            EventKind::Delivered { id, .. } => (id.from, id.to) == (*from, *to),
            _ => false,
        }),
        Claim::Blocked(node) => waits_after(&mut session, *node, LONG_US),
        Claim::Stuck(node) => outlasts_repairs(session, *node, |_| false),
        Claim::Blames(node, fault) => {
            let is_blamed = |other| is_same(other, *fault);
            // A fault that has come after the request may be the one that is left.
            let is_last = || {
                outlasts_repairs(session.clone(), *node, is_blamed)
                    && !outlasts_repairs(session.clone(), *node, |_| false)
            };
            waits_with(run, *node, is_blamed)
                || !waits_with(run, *node, |other| !is_blamed(other))
                || is_last()
        }
        Claim::Serves(serves) => request_tests::serves(run, session).is_none_or(|it| it == *serves),
    }
}

/// Opens a new session with the choices before `end`, and goes there.
fn replayed(run: &Run, end: Moment) -> Session {
    let choices = run.applied().iter().filter(|(at, _)| *at < end).cloned().collect();
    let mut session = Session::open(run.session.config(), run.session.seed(), choices);
    session.go(Goal::Moment(end));
    session
}

pub(super) fn pass(session: &mut Session, time_us: u64) {
    session.go(Goal::Moment(Moment::after(session.moment().time_us + time_us)));
}

fn waits_after(session: &mut Session, node: NodeId, time_us: u64) -> bool {
    pass(session, time_us);
    request_tests::waits(&session.view(0), node)
}

/// Repairs the faults that `keeps` does not accept, and tells whether the node goes on waiting.
fn outlasts_repairs(mut session: Session, node: NodeId, keeps: impl Fn(Fault) -> bool) -> bool {
    repair_all(&mut session, &keeps);
    waits_after(&mut session, node, LONG_US)
}

fn repair_all(session: &mut Session, keeps: impl Fn(Fault) -> bool) {
    let others = faults(session).into_iter().filter(|it| !keeps(*it));
    others.for_each(|fault| session.act(repair(fault)));
}

/// Makes the node's last request again, with only the faults that `keeps` accepts, and tells
/// whether it has no answer at the cursor's time, or after a second if that is later.
fn waits_with(run: &Run, node: NodeId, keeps: impl Fn(Fault) -> bool) -> bool {
    let is_request =
        |(_, it): &TimedChoice| matches!(it, Choice::Operate { node: own, .. } if *own == node);
    let first = run.applied().iter().rposition(is_request).expect("the node has made a request");
    let asked = run.applied()[first].0;
    let mut session = replayed(run, asked);
    // Connections reopen in the second by which everything is then later.
    repair_all(&mut session, &keeps);
    pass(&mut session, SECOND_US);
    for (at, choice) in &run.applied()[first..] {
        let wait_us = (at.time_us + SECOND_US).saturating_sub(session.moment().time_us);
        pass(&mut session, wait_us);
        session.act(choice.clone());
        repair_all(&mut session, &keeps);
    }
    let end_us = run.scene.moment.time_us.max(asked.time_us + SECOND_US) + SECOND_US;
    let left_us = end_us.saturating_sub(session.moment().time_us);
    waits_after(&mut session, node, left_us)
}

/// Lists the faults that stand. The cuts count as one, because a partition makes many.
pub(super) fn faults(session: &Session) -> Vec<Fault> {
    let (view, names) = (session.view(0), session.names());
    let cut =
        view.cuts.first().and_then(|(from, to)| Some(Fault::Cut(names.id(*from)?, names.id(*to)?)));
    names.nodes().filter_map(|(node, _)| Fault::of_node(&view, node)).chain(cut).collect()
}

/// Tells whether two faults are one. A crash of a paused node continues its outage.
fn is_same(one: Fault, other: Fault) -> bool {
    match (one, other) {
        (Fault::Cut(..), Fault::Cut(..)) => true,
        (Fault::Down(one) | Fault::Paused(one), Fault::Down(other) | Fault::Paused(other)) => {
            one == other
        }
        _ => false,
    }
}

pub(super) const fn repair(fault: Fault) -> Choice {
    match fault {
        Fault::Down(node) => Choice::Restart(node),
        Fault::Paused(node) => Choice::Resume(node),
        Fault::Cut(..) => Choice::HealAll,
    }
}
