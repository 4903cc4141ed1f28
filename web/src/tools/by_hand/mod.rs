//! The manual mode: messages and timers wait in a tray, and one tap delivers or fires each.
//!
//! The kernel's [manual mode](lockstep_core::sim::manual) defines the rules, and a tap is an
//! ordinary move. `inbox` collects the messages and timers of each node, and `view` draws the tray
//! and its controls.

mod inbox;
#[cfg(test)]
mod tests;
pub(crate) mod view;
mod words;

use lockstep_core::lab::Choice;
use lockstep_core::sim::process::NodeId;

use crate::shared::run::{Reason, Run};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tray {
    /// The node whose inbox is expanded.
    unfolded: Option<NodeId>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Switches the manual mode on or off.
    Switch,
    /// Delivers all waiting messages, but not the replies that they cause.
    DeliverAll,
    /// Delivers or drops a message, or fires a timer.
    Tap(Choice),
    /// Expands one node's inbox. `None` folds it again.
    Unfold(Option<NodeId>),
}

/// Applies an action, and returns the choices of the resulting move, if any. Fails if there is
/// nothing to deliver.
pub(crate) fn update(tray: &mut Tray, run: &Run, action: Action) -> Result<Vec<Choice>, Reason> {
    Ok(match action {
        Action::Switch => vec![Choice::Manual(!run.session.is_manual())],
        Action::DeliverAll => {
            Some(run.session.round()).filter(|it| !it.is_empty()).ok_or(Reason::NothingWaits)?
        }
        Action::Tap(choice) => vec![choice],
        Action::Unfold(node) => {
            tray.unfolded = node;
            Vec::new()
        }
    })
}

/// Tells whether the run is in manual mode and has no later choices to play.
pub(crate) fn awaits_tap(run: &Run) -> bool {
    let is_past = |(at, _): &(_, Choice)| *at < run.scene.moment;
    run.scene.view.manual && run.session.choices().last().is_none_or(is_past)
}
