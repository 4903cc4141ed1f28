//! Landmarks: what a person wants to go to next, or wants playing to stop at.
//!
//! "The next commit", "when a leader is elected", "the last time that this rule fired": one closed
//! list of kinds and one predicate serve the step buttons, the breakpoints and the rules beside the
//! run. A [`Condition`](super::condition::Condition) can be made of each, and is what is searched
//! for.

use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::event::EventId;
use lockstep_kernel::process::NodeId;

use super::walk::Glance;
use crate::check::Check;
use crate::lab::cluster::Rule;
use crate::lab::{Choice, Event, EventKind, TraceEvent};
pub use crate::registry::AnyLandmark;

/// Something worth going to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Landmark {
    /// Anything that happens.
    Event,
    /// A message arrives at a node.
    MessageTo(NodeId),
    /// A server, or this one, becomes follower, candidate or leader; not by crashing.
    RoleChange(Option<NodeId>),
    /// A leader is elected.
    Leader,
    /// A leader commits an entry.
    Commit,
    /// Somebody breaks something: a node, a link, a message, a clock or a rule.
    Fault,
    /// A check, or this one, fails for the first time.
    Failure(Option<Check>),
    /// A rule fires.
    Rule(Rule),
    /// Something that only one lab has.
    Own(AnyLandmark),
}

impl Landmark {
    /// The event that makes it, if it is in sight.
    #[must_use]
    pub fn in_sight(self, glance: &Glance<'_>) -> Option<EventId> {
        let root = || glance.events.first().map(|event| event.id);
        let first = |is: fn(&Event) -> bool| {
            glance.events.iter().find(|event| is(event)).map(|event| event.id)
        };
        match self {
            Self::Event => root(),
            Self::MessageTo(node) => glance.events.first().and_then(|event| {
                let arrives = matches!(event.what, EventKind::Delivered { .. });
                (arrives && event.node == node).then_some(event.id)
            }),
            Self::RoleChange(node) => {
                let turned = glance.turned?;
                let wanted = node.is_none_or(|node| node == turned);
                if wanted { first(turns).or_else(root) } else { None }
            }
            Self::Leader => first(|event| {
                matches!(event.what, EventKind::Noted(TraceEvent::BecameLeader { .. }))
            }),
            Self::Commit => {
                first(|event| matches!(event.what, EventKind::Noted(TraceEvent::Committed { .. })))
            }
            Self::Fault => first(is_fault),
            Self::Failure(check) => {
                let mut failed = glance.failed.iter();
                let fails = failed.any(|other| check.is_none_or(|check| check == *other));
                if fails { root() } else { None }
            }
            Self::Own(mark) => {
                let tells = |event: &&Event| match &event.what {
                    EventKind::Noted(TraceEvent::Own(note)) => mark.is_told_by(note),
                    _ => false,
                };
                glance.events.iter().find(tells).map(|event| event.id)
            }
            Self::Rule(rule) => {
                glance.events.iter().find(|event| rule.fires(event)).map(|event| event.id)
            }
        }
    }

    /// The node that it names, if it names one.
    #[must_use]
    pub const fn node(self) -> Option<NodeId> {
        match self {
            Self::MessageTo(node) | Self::RoleChange(Some(node)) => Some(node),
            _ => None,
        }
    }
}

/// Whether a server says that its role changes.
const fn turns(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::Noted(
            TraceEvent::BecameCandidate { .. }
                | TraceEvent::BecameLeader { .. }
                | TraceEvent::BecameFollower { .. }
        )
    )
}

/// Whether somebody breaks something.
#[must_use]
pub const fn is_fault(event: &Event) -> bool {
    let EventKind::Chosen(choice) = &event.what else { return false };
    match choice {
        Choice::Disk { speed, .. } => !matches!(speed, DiskSpeed::Normal),
        Choice::Crash(_)
        | Choice::DestroyDisk(_)
        | Choice::Pause(_)
        | Choice::Cut { .. }
        | Choice::Partition(_)
        | Choice::Lose(_)
        | Choice::Duplicate(_)
        | Choice::Delay { .. }
        | Choice::Hold(_)
        | Choice::Network(_)
        | Choice::Link { .. }
        | Choice::ClockRate { .. }
        | Choice::ClockJump { .. }
        | Choice::Twin { .. }
        | Choice::Tamper { .. }
        | Choice::Plant { planted: true, .. } => true,
        Choice::Restart(_)
        | Choice::Resume(_)
        | Choice::Fire { .. }
        | Choice::FireTwin { .. }
        | Choice::Manual(_)
        | Choice::Heal { .. }
        | Choice::HealAll
        | Choice::Deliver(_)
        | Choice::Operate { .. }
        | Choice::Plant { planted: false, .. }
        | Choice::Set { .. }
        | Choice::Instruct { .. }
        | Choice::Overrule { .. }
        | Choice::StopLying(_)
        | Choice::Locate { .. }
        | Choice::Reseed(_) => false,
        // A loss of power counts through its crashes, which are events of their own.
        Choice::AtPlace { .. } => choice.cuts(),
    }
}
