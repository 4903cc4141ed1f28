//! The manual mode: messages and timers wait at their node, and one tap delivers or fires each.
//!
//! The kernel's [manual mode](lockstep_core::sim::manual) defines the rules, and a tap is an
//! ordinary move. A picture [reserves places](crate::shared::geometry::inbox) for its inboxes, or
//! else gets a `margin` for them. `queue` reads the waiting messages and gives each its slot,
//! `contents` fills all places, and `drawing` draws them into the stage.

pub(crate) mod contents;
pub(crate) mod control;
pub(crate) mod drawing;
pub(crate) mod label;
pub(crate) mod margin;
pub(crate) mod queue;
mod shapes;
#[cfg(test)]
mod tests;
mod timers;
mod unfolded;
pub(crate) mod view;
pub mod words;

use lockstep_core::lab::Choice;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::NodeId;

use crate::shared::geometry::Area;
use crate::shared::picture::Item;
use crate::shared::run::{Reason, Run};
use crate::tools::by_hand::margin::{Circumstances, Margin};
use crate::tools::by_hand::queue::Queue;

/// The state of the inboxes.
#[derive(Clone, Debug, Default)]
pub struct ByHand {
    /// The open list of messages and timers.
    pub(crate) unfolded: Option<Unfolded>,
    /// The message that was tapped last. The keyboard's focus goes to the one after it.
    tapped: Option<MessageId>,
    /// Whether the picture has been laid out for the manual mode.
    pub(crate) is_laid_out: bool,
    /// The margin of a picture that reserves no places, and the circumstances that it suits.
    pub(crate) margin: Option<(Circumstances, Margin)>,
    /// The waiting messages at the cursor, once they have been read.
    pub(crate) queue: Option<Queue>,
}

impl ByHand {
    /// Returns the state for the same run after it has been opened again.
    pub(crate) fn reopened(self) -> Self {
        Self { is_laid_out: false, queue: None, ..self }
    }
}

/// A page of the list of all that waits at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unfolded {
    /// The node. `None` lists the messages and timers that have no place in the picture.
    node: Option<NodeId>,
    page: usize,
}

/// The drawn inboxes, as the stage needs them.
#[derive(Clone, Debug)]
pub struct Layers {
    /// The stage's view box, which includes the margin.
    pub(crate) bounds: Area,
    /// The lines, which lie below the nodes.
    pub(crate) below: Item,
    /// The messages and buttons.
    pub(crate) above: Item,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Switches the manual mode on or off.
    Switch,
    /// Delivers all waiting messages, but not the replies that they cause.
    DeliverAll,
    /// Delivers or drops a message, or fires a timer.
    Tap(Choice),
    /// Makes the move of a button in the picture. After a key, the focus goes to the next message.
    Press { choices: Vec<Choice>, is_by_key: bool },
    /// Opens a waiting message's menu.
    Menu(MessageId),
    /// Opens the list of all that waits at a node. `None` closes it.
    Unfold(Option<Unfolded>),
}

/// Applies an action, and returns the choices of the resulting move, if any. Fails if there is
/// nothing to deliver.
pub(crate) fn update(state: &mut ByHand, run: &Run, action: Action) -> Result<Vec<Choice>, Reason> {
    let is_round = action == Action::DeliverAll;
    let choices = match action {
        Action::Switch => vec![Choice::Manual(!run.session.is_manual())],
        Action::DeliverAll => {
            Some(run.session.round()).filter(|it| !it.is_empty()).ok_or(Reason::NothingWaits)?
        }
        Action::Tap(choice) => vec![choice],
        Action::Press { choices, .. } => choices,
        Action::Menu(_) => return Ok(Vec::new()),
        Action::Unfold(unfolded) => {
            state.unfolded = unfolded;
            return Ok(Vec::new());
        }
    };
    state.tapped = match choices[..] {
        [Choice::Deliver(id) | Choice::Lose(id)] if !is_round => Some(id),
        _ => None,
    };
    // The list covers a part of the picture, so it stays open only while its messages are tapped.
    let receiver = state.tapped.map(|id| id.to);
    state.unfolded.take_if(|it| receiver.is_none() || it.node.is_some() && it.node != receiver);
    Ok(choices)
}

/// Tells whether the run is in manual mode and has no later choices to play.
pub(crate) fn awaits_tap(run: &Run) -> bool {
    let is_past = |(at, _): &(_, Choice)| *at < run.scene.moment;
    run.scene.view.manual && run.session.choices().last().is_none_or(is_past)
}
