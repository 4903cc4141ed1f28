//! The buttons in a wide picture: one for each client and resource, and the mode of the next lock.
//!
//! A tap extends the client's open transaction by a lock or a release. On a phone, the client's
//! menu has these moves.

use lockstep_core::lab::Lab;
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::view::LockerView;

use crate::labs::Action;
use crate::labs::locks::steps::{self, Claim};
use crate::labs::locks::update::Ordered;
use crate::labs::locks::{own, playing};
use crate::shared::run::Run;
use crate::shared::run::embed::{Control, shows};
use crate::shared::words::{Language, say};

/// A client's button for one resource.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Button {
    pub state: Claim,
    /// The action of a tap. A button without one is drawn flat.
    pub action: Option<Action>,
}

impl Button {
    /// Returns the button of `client` for `resource`.
    pub(crate) fn of(run: &Run, client: &LockerView, resource: &str) -> Self {
        let state = Claim::of(client, resource);
        let order = match state {
            _ if !are_offered(run) || !steps::can_extend(own(&run.scene.view), client) => None,
            Claim::Free => Some(steps::lock(resource, mode(run))),
            Claim::Awaited => None,
            Claim::Held => Some(steps::release(resource)),
        };
        Self { state, action: order.map(|order| Ordered::Key(client.node, order).into()) }
    }

    /// Returns the button's text: what a tap does, or else what the client holds or waits for.
    pub(crate) fn label(&self, language: Language, resource: &str) -> String {
        match self.state {
            Claim::Free => say!(language, "Lock {resource}"),
            Claim::Awaited => say!(language, "waits for {resource}"),
            Claim::Held if self.action.is_some() => say!(language, "Release {resource}"),
            Claim::Held => say!(language, "holds {resource}"),
        }
    }
}

/// Tells whether the picture has controls. Stories, exercises and the whole system have none.
fn are_offered(run: &Run) -> bool {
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

/// Returns the action of Abort, which is in the picture by hand, where there are no keys.
pub(crate) fn abort(run: &Run) -> Option<Action> {
    let view = &run.scene.view;
    let is_offered = view.manual && are_offered(run) && playing::victim(own(view)).is_some();
    is_offered.then_some(Action::Script(Ordered::Abort))
}
