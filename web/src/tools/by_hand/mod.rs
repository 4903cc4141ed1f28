//! Leading a run by hand: messages and timers wait in a tray, and each takes one tap.
//!
//! The rules are the kernel's [manual mode](lockstep_core::sim::manual). A tap is an ordinary move.
//!
//! - `inbox`: what waits at each node;
//! - `view`: the tray, the switch and the button that delivers all;
//! - `words`: their texts.

mod inbox;
#[cfg(test)]
mod tests;
pub(crate) mod view;
mod words;

use lockstep_core::lab::Choice;
use lockstep_core::sim::process::NodeId;

use crate::shared::run::{Reason, Run};

/// The state of the tray.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tray {
    /// The node whose inbox shows all that waits.
    unfolded: Option<NodeId>,
}

/// An input of the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Switches between leading the run by hand and letting it play.
    Switch,
    /// Delivers all waiting messages. Their replies wait.
    DeliverAll,
    /// Delivers or drops a message, or fires a timer.
    Tap(Choice),
    /// Shows all of one inbox, or folds it again.
    Unfold(Option<NodeId>),
}

/// Applies an action, and returns the choices of the move that it makes, if any.
///
/// # Errors
/// If there is nothing to deliver.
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

/// Tells whether the run is led by hand and has no choice ahead that playing would show.
pub(crate) fn awaits_tap(run: &Run) -> bool {
    let is_past = |(at, _): &(_, Choice)| *at < run.scene.moment;
    run.scene.view.manual && run.session.choices().last().is_none_or(is_past)
}
