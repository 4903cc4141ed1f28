//! Each lab's requests: whether one waits, and whether a new one is served.

use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::view::{AnyView, OutcomeView};
use lockstep_core::lab::{Choice, LabView, NodeName, Session};
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::protocol::address::Line;
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::commit::picture::Scene;
use lockstep_core::labs::commit::protocol::{Answer, Outcome};
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::ClientStatus;
use lockstep_core::labs::paxos::State;
use lockstep_core::labs::paxos::picture::Board;
use lockstep_core::labs::queue::QueueView;
use lockstep_core::labs::system::SystemView;
use lockstep_core::labs::system::ext::*;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::SECOND_US;

use super::replay::{faults, pass, repair};
use crate::app::features::interventions::verbs;
use crate::labs::obstacle::Fault;
use crate::player::interventions::verb;
use crate::shared::geometry::Form;
use crate::shared::run::Run;
use crate::shared::words::Language;

/// The number of times that a client tries. It may give up on a lossy network, or in an election.
const ATTEMPTS: usize = 3;

/// Tells whether a node's last request has no answer. A participant in doubt waits too.
pub(super) fn waits(view: &LabView, node: NodeId) -> bool {
    if let Some(scene) = view.picture::<Scene>() {
        return scene.participants.iter().any(|it| it.node == node && it.doubt.is_some())
            || scene.clients.iter().any(|it| it.node == node && it.waiting.is_some());
    }
    if let Some(Board::Decree(_)) = view.picture() {
        let state = view.declared_nodes()[node.index()].state;
        return state != State::Idle.row() && state != State::LearningOnly.row();
    }
    match &view.own {
        Some(own) if let Some(own) = own.get::<CacheView>() => {
            own.caches.iter().any(|it| it.node == node && it.operation.is_some())
        }
        Some(own) if let Some(own) = own.get::<SystemView>() => {
            own.cache.caches.iter().any(|it| it.node == node && it.operation.is_some())
        }
        Some(own) if let Some(own) = own.get::<QueueView>() => {
            own.producers.iter().any(|it| it.node == node && it.putting.is_some())
                || own.consumers.iter().any(|it| it.node == node && it.unconfirmed.is_some())
        }
        Some(own) if let Some(own) = own.get::<LocksView>() => own.clients.iter().any(|it| {
            it.node == node
                && !matches!(
                    it.doing,
                    ClientStatus::Idle | ClientStatus::Working | ClientStatus::Waiting
                )
        }),
        _ => view.clients.iter().any(|it| {
            let is_done = it.last.as_ref().is_some_and(|last| last.outcome == OutcomeView::Ok);
            it.node == node && (it.waiting > 0 || !is_done)
        }),
    }
}

/// Tells whether any node's first verb is served, and its second too if that is a read. The clients
/// are repaired first, because the claim is about the servers. Returns `None` if no node can ask.
pub(super) fn serves(run: &Run, mut session: Session) -> Option<bool> {
    let names = session.names();
    let is_shop = session.config().system().is_some();
    let clients = || names.nodes().filter(|it| matches!(it.1, NodeName::Client(_)) && !is_shop);
    for (client, _) in clients() {
        let own = faults(&session).into_iter().filter(|it| !matches!(it, Fault::Cut(..)));
        own.filter(|it| it.concerns(client)).for_each(|fault| session.act(repair(fault)));
        for (to, _) in names.nodes().filter(|it| it.0 != client) {
            session.act(Choice::Heal { from: client, to, both_ways: true });
        }
    }
    pass(&mut session, 2 * SECOND_US);
    let mut run = Run { session, ..run.copy(Form::Wide) };
    run.refresh();
    if let Some(own) = run.scene.view.own.as_ref().and_then(AnyView::get::<CacheView>) {
        let idle = own.caches.iter().filter(|it| it.up && !it.paused && it.operation.is_none());
        return idle.map(|it| serves_miss(run.session.clone(), it.node)).reduce(|a, b| a || b);
    }
    let outcomes = names.nodes().filter_map(|(node, _)| try_at(&run, node));
    let mut outcomes = outcomes.peekable();
    outcomes.peek()?;
    Some(outcomes.any(|is_served| is_served))
}

/// Tells whether a cache gets the first line after it has evicted it.
fn serves_miss(mut session: Session, node: NodeId) -> bool {
    for operation in [Operation::Evict(Line(0)), Operation::Own(Line(0))] {
        session.act(Choice::Operate { node, operation: AnyRequest::from(operation) });
        pass(&mut session, 4 * SECOND_US);
    }
    !waits(&session.view(0), node)
}

fn try_at(run: &Run, node: NodeId) -> Option<bool> {
    let verbs = verbs(run, Language::ENGLISH, node);
    let is_store = matches!(verbs.first()?.call.ask, AnyRequest::Store(_));
    let calls = verbs.into_iter().take(if is_store { 2 } else { 1 });
    let calls: Vec<_> = calls.map(|verb| verb.call).collect();
    let (asker, mut session) = (calls.first()?.node, run.session.clone());
    let before = progress(&run.scene.view);
    Some(calls.into_iter().all(|call| {
        let choices = verb::choices(run, call);
        (0..if is_store { ATTEMPTS } else { 1 }).any(|_| {
            let asked_us = session.moment().time_us;
            session.make_move(&choices);
            pass(&mut session, 4 * SECOND_US);
            let view = session.view(0);
            if is_store && session.config().load_us.is_some() {
                // The client's last request is one of the workload's.
                session.operations_begun(asker, asked_us).any(|it| it.outcome == OutcomeView::Ok)
            } else if is_store || view.picture::<Board>().is_some() {
                !waits(&view, asker)
            } else {
                progress(&view) > before
            }
        })
    }))
}

/// Returns a number that grows with each transfer that commits, or request that a table of locks
/// takes.
fn progress(view: &LabView) -> u64 {
    if let Some(scene) = view.picture::<Scene>() {
        let answers = scene.clients.iter().flat_map(|it| &it.answers);
        let commits = answers.filter(|it| it.1 == Answer::Transfer(Outcome::Committed));
        return commits.map(|it| u64::from(it.0.id.0)).max().unwrap_or(0);
    }
    match &view.own {
        // The machines' log also grows on a side that has no shop.
        Some(own) if let Some(own) = own.get::<SystemView>() => own.locks.metrics.grants,
        _ => view.situation.committed,
    }
}
