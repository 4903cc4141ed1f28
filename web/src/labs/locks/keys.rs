//! The controls in the lock lab's picture: the keys, the mode of the next lock, and Abort.
//!
//! A client has one *key* per resource. A tap on it extends the client's open transaction by a lock
//! or a release.

use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::Doing;
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::payload::Order;
use lockstep_core::labs::locks::protocol::script::{MAX_STEPS, Script, Step};
use lockstep_core::labs::locks::situation::Going;
use lockstep_core::labs::locks::view::LockerView;

use crate::labs::Action;
use crate::labs::locks::own;
use crate::labs::locks::update::Ordered;
use crate::shared::run::Run;
use crate::shared::run::embed::{Control, shows};
use crate::shared::words::{Language, say};

/// A client's relation to a resource, as the client sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyState {
    /// The client neither holds the lock nor wants it.
    Free,
    /// The client has asked for the lock, or waits in its queue.
    Awaited,
    /// The client believes that it holds the lock.
    Held,
}

impl KeyState {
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

/// A client's key for one resource.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Key {
    pub state: KeyState,
    /// The action of a tap. A key without one is drawn flat.
    pub action: Option<Action>,
}

impl Key {
    /// Returns the key of `client` for `resource`.
    pub(crate) fn of(run: &Run, client: &LockerView, resource: &str) -> Self {
        let state = KeyState::of(client, resource);
        let step = match state {
            _ if !are_offered(run) || !can_extend(own(&run.scene.view), client) => None,
            KeyState::Free => Some(lock(run, resource)),
            KeyState::Awaited => None,
            KeyState::Held => Some(Step::Release { resource: resource.into() }),
        };
        let action = step.and_then(extension).map(|order| Ordered::Key(client.node, order).into());
        Self { state, action }
    }

    /// Returns the key's text: what a tap does, or else what the client holds or waits for.
    pub(crate) fn label(&self, language: Language, resource: &str) -> String {
        match self.state {
            KeyState::Free => say!(language, "Lock {resource}"),
            KeyState::Awaited => say!(language, "waits for {resource}"),
            KeyState::Held if self.action.is_some() => say!(language, "Unlock {resource}"),
            KeyState::Held => say!(language, "holds {resource}"),
        }
    }
}

/// Tells whether the picture has controls. Stories, exercises and the whole system have none.
pub(crate) fn are_offered(run: &Run) -> bool {
    run.scene.lab == Lab::Locks && !run.is_told() && shows(run.window.embed, Control::Act)
}

/// Returns the mode in which the next tap locks.
pub(crate) const fn mode(run: &Run) -> Mode {
    if run.focus.wants_shared { Mode::Shared } else { Mode::Exclusive }
}

/// Returns the action that chooses the mode of the next lock.
pub(crate) const fn switch(mode: Mode) -> Action {
    Action::Script(Ordered::Mode(mode))
}

/// Returns the client that the protocol aborts to break the shown cycle, and whether the setting
/// `victim` selects it. Returns `None` without a cycle, and if no victim is known or needed.
pub(crate) fn victim(view: &LocksView) -> Option<(NodeName, bool)> {
    let Going::Deadlock { victim, by_rule, .. } = view.situation.going else { return None };
    victim.map(|victim| (victim, by_rule)).or(view.next_victim.map(|victim| (victim, true)))
}

/// Returns the action of Abort, if the button is offered. It only lets the run go on until the
/// protocol has aborted the [`victim`].
pub(crate) fn abort(run: &Run) -> Option<Action> {
    let is_offered = are_offered(run) && victim(own(&run.scene.view)).is_some();
    is_offered.then_some(Action::Script(Ordered::Abort))
}

/// Tells whether a client can take another step. One that waits, or whose script is full, cannot.
pub(super) fn can_extend(view: &LocksView, client: &LockerView) -> bool {
    let is_busy = matches!(client.doing, Doing::Waiting | Doing::LettingGo);
    let has_room = client.script.len() < MAX_STEPS;
    client.up && !client.paused && has_room && !is_busy && !is_queued(view, client.name)
}

/// Tells whether a table has a client in one of its queues.
pub(super) fn is_queued(view: &LocksView, client: NodeName) -> bool {
    view.resources.iter().any(|it| it.queue.iter().any(|waiter| waiter.client == client))
}

/// Returns the step that locks `resource` in the chosen mode.
pub(super) fn lock(run: &Run, resource: &str) -> Step {
    Step::Lock { resource: resource.into(), mode: mode(run), within_us: None }
}

/// Returns the order that extends a client's transaction by `step`.
pub(super) fn extension(step: Step) -> Option<Order> {
    Script::new(vec![step]).ok().map(Order::Extend)
}
