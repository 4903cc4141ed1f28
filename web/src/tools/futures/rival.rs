//! The message that a deciding message raced against.
//!
//! If the outcome depends on whether a message's delay exceeds some limit, another message often
//! reaches the same node at about that limit. Their order then decides the run.

use lockstep_core::analysis::futures::Chance;
use lockstep_core::lab::{Event, EventKind, Session};
use lockstep_core::sim::process::NodeId;

use crate::tools::futures::Asked;

/// The number of steps that are searched before and after the decision.
const NEARBY_STEPS: u64 = 60;

/// A message that raced against the deciding one to the same node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rival {
    pub from: NodeId,
    /// The receiver of both messages.
    pub to: NodeId,
    pub sent_us: u64,
    pub arrived_us: u64,
}

/// Finds the message from another sender that arrived closest to the deciding message's limit.
pub(crate) fn find(asked: &Asked, session: &Session) -> Option<Rival> {
    let decision = asked.decision()?;
    let decider = decision.decider?;
    let Chance::Message(own) = decider.chance else { return None };
    let limit_us = decider.limit_us?;
    let miss_us = |rival: &Rival| rival.arrived_us.abs_diff(decision.time_us + limit_us);
    let rival = |event: &Event| {
        let EventKind::Delivered { id, sent_us, .. } = event.what else { return None };
        let rival = Rival { from: id.from, to: id.to, sent_us, arrived_us: event.time_us };
        // The limit is an estimate, so the arrival may miss it by a little.
        (id.to == own.to && id.from != own.from && miss_us(&rival) <= limit_us / 4).then_some(rival)
    };
    let first = decision.step.saturating_sub(NEARBY_STEPS);
    let mut reader = session.reader(asked.branch(session)?, first);
    let events = session.read(&mut reader, decision.step + NEARBY_STEPS, u64::MAX);
    events.iter().filter_map(rival).min_by_key(miss_us)
}
