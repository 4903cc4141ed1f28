//! The failure detector lab's actions.

use lockstep_core::lab::Choice;
use lockstep_core::labs::detectors::protocol::message;
use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::{NodeId, TimerKind};

use crate::labs::Request;
use crate::labs::detectors::{own, picture};
use crate::player::interventions::{Deed, fire, selected_node};
use crate::shared::run::{Reason, Run};

/// An action in the failure detector lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Regard {
    /// Shows one detector's opinions in the picture, the table and the lanes. `None` shows all.
    By(Option<Detector>),
    /// Sends a request to a node.
    Tell(NodeId, message::Request),
    /// Shows what the first node hears and thinks of the second.
    Pair(NodeId, NodeId),
    /// Switches to the picture of a pair, or else to that of everyone.
    ShowPair(bool),
}

pub(crate) fn deal(run: &mut Run, deal: Regard) -> Option<Request> {
    match deal {
        Regard::By(by) => {
            let place = by.map_or(0, |by| by as usize + 1);
            run.focus.line = u8::try_from(place).unwrap_or(0);
            None
        }
        Regard::Pair(observer, watched) => {
            picture::choose(run, true, Some((observer, watched)));
            None
        }
        Regard::ShowPair(is_pair) => {
            picture::choose(run, is_pair, None);
            None
        }
        Regard::Tell(node, order) => {
            Some(Request::Make(Choice::Operate { node, operation: order.into() }))
        }
    }
}

/// Stalls or resumes the selected node's work.
pub(crate) fn ask(run: &Run) -> Result<Deed, Reason> {
    let selected = selected_node(run)?;
    let view = own(&run.scene.view);
    let node = view.nodes.iter().find(|node| node.node == selected).ok_or(Reason::SelectNode)?;
    if !node.up {
        return Err(Reason::IsDown);
    }
    let operation = message::Request::Work(!node.works).into();
    Ok(Deed::Make(Choice::Operate { node: selected, operation }))
}

/// Makes the selected node send its next heartbeat or probe now.
pub(crate) fn time_out(run: &Run) -> Result<Deed, Reason> {
    let node = selected_node(run)?;
    let running = run.session.timers(node);
    let runs = |timer: &Timer| running.iter().any(|(other, _)| other == timer);
    let timer = [Timer::Heartbeat, Timer::Probe, Timer::OtherProbe].into_iter().find(runs);
    // Report a node that is down or paused before a missing timer.
    let choice = fire(run, node, timer.unwrap_or(Timer::ALL[0]))?;
    if timer.is_some() { Ok(Deed::Make(choice)) } else { Err(Reason::NoTimer) }
}
