//! The orders by which a tap extends a client's open transaction, and the clients that take them.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::ClientStatus;
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::payload::Request;
use lockstep_core::labs::locks::protocol::script::{MAX_STEPS, Script, Step};
use lockstep_core::labs::locks::view::{LockerView, ResourceView};

/// A client's relation to a resource, as the client sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Claim {
    /// The client neither holds the lock nor wants it.
    Free,
    /// The client has asked for the lock, or waits in its queue.
    Awaited,
    /// The client believes that it holds the lock.
    Held,
}

impl Claim {
    pub(super) fn of(client: &LockerView, resource: &str) -> Self {
        if client.waits.as_ref().is_some_and(|wait| wait.resource == resource) {
            Self::Awaited
        } else if client.holds.iter().any(|held| held.resource == resource) {
            Self::Held
        } else {
            Self::Free
        }
    }
}

pub(super) const fn is_running(client: &LockerView) -> bool {
    client.up && !client.paused
}

/// Tells whether a client can take another step. One that waits, or whose script is full, cannot.
pub(super) fn can_extend(view: &LocksView, client: &LockerView) -> bool {
    let is_busy = matches!(client.doing, ClientStatus::Waiting | ClientStatus::LettingGo);
    let has_room = client.script.len() < MAX_STEPS;
    is_running(client) && has_room && !is_busy && queue_of(view, client.name).is_none()
}

/// Finds the resource in whose queue a table has a client.
pub(super) fn queue_of(view: &LocksView, client: NodeName) -> Option<&ResourceView> {
    view.resources.iter().find(|it| it.queue.iter().any(|waiter| waiter.client == client))
}

/// Lists the resources that a client holds in shared mode, and has not asked to upgrade.
pub(super) fn upgradable(client: &LockerView) -> impl Iterator<Item = &str> {
    let shared = client.holds.iter().filter(|held| held.mode == Mode::Shared.letter());
    shared.map(|held| held.resource.as_str()).filter(move |it| Claim::of(client, it) == Claim::Held)
}

pub(super) fn lock(resource: &str, mode: Mode) -> Request {
    extension(Step::Lock { resource: resource.into(), mode, within_us: None })
}

pub(super) fn upgrade(resource: &str) -> Request {
    extension(Step::Upgrade { resource: resource.into(), within_us: None })
}

pub(super) fn release(resource: &str) -> Request {
    extension(Step::Release { resource: resource.into() })
}

fn extension(step: Step) -> Request {
    Request::Extend(Script::new(vec![step]).expect("a step on a run's resource is a script"))
}
