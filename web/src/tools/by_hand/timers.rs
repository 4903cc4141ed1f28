//! The running timers of a node.

use lockstep_core::lab::view::{Countdown, RoleView};
use lockstep_core::lab::{Choice, Lab};
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::order::arrange;
use lockstep_core::sim::process::{NodeId, TimerKind};

use crate::player::interventions::condition;
use crate::shared::run::Run;

/// A running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Alarm {
    pub(super) node: NodeId,
    pub(super) timer: Timer,
    /// Whether it belongs to the second copy of a liar.
    pub(super) is_twin: bool,
    /// Whether its node is a candidate, whose heartbeat timer repeats the vote requests.
    pub(super) is_candidate: bool,
    pub(super) lab: Lab,
    /// The node's own name for the timer, if any.
    pub(super) name: Option<&'static str>,
    due_us: u64,
}

impl Alarm {
    /// Returns the choice that fires the timer.
    pub(super) fn choice(self) -> Choice {
        let (node, timer) = (self.node, self.timer.number());
        if self.is_twin { Choice::FireTwin { node, timer } } else { Choice::Fire { node, timer } }
    }
}

/// Lists the timers of a node, the most important first: a timeout that waits for other nodes, or
/// else the next timer due. Those of a paused node cannot fire.
pub(super) fn alarms(run: &Run, node: NodeId) -> Vec<Alarm> {
    if condition(&run.scene.view, node).1 {
        return Vec::new();
    }
    let role = run.scene.view.servers.iter().find(|it| it.node == node).map(|it| it.role);
    let is_candidate = matches!(role, Some(RoleView::Candidate | RoleView::PreCandidate));
    let of = |is_twin| {
        move |(timer, Countdown { due_us, .. }): (Timer, _)| Alarm {
            node,
            timer,
            is_twin,
            is_candidate,
            lab: run.scene.lab,
            name: run.session.timer_name(node, timer),
            due_us,
        }
    };
    let own = run.session.timers(node).into_iter().map(of(false));
    let mut all: Vec<_> =
        own.chain(run.session.twin_timers(node).into_iter().map(of(true))).collect();
    arrange(&mut all, |it| {
        let is_timeout = it.name.is_none() && it.timer.awaits_others();
        (u64::from(it.is_twin) * 2 + u64::from(!is_timeout), it.due_us)
    });
    all
}
