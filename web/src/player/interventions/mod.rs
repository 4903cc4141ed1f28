//! Interventions: what a person does to the run.
//!
//! Some are made at once, others ask for more first: in a row below the stage, or on the stage
//! itself, where links are cut and messages moved by hand.
//!
//! - `command`: the interventions that have buttons and keys;
//! - `deed`: what one of them comes to now, or why it makes no sense;
//! - `drag`: what a line or a message that is dragged on the stage comes to;
//! - `lie`: the choices that make a server lie;
//! - `verb`: the requests that a node's menu offers first;
//! - `placement`: the place of that menu in the drawing;
//! - `update`: what an action does, and what the page is asked for;
//! - `view`, `node_menu`, `asking`, `numbers`, `settings`: what is drawn;
//! - `words`: what is said, in every language.

pub(crate) mod asking;
pub mod command;
pub mod deed;
pub mod drag;
pub(crate) mod lie;
pub(crate) mod node_menu;
pub(crate) mod numbers;
mod placement;
pub(crate) mod settings;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub mod verb;
#[cfg(test)]
mod verb_tests;
pub(crate) mod view;
pub(crate) mod words;

use std::any::Any;
use std::fmt::Debug;

use lockstep_core::lab::Choice;
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::disk::DiskSpeed;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

pub use crate::player::interventions::command::Command;
pub use crate::player::interventions::deed::{Deed, condition, deed, fire, leads, selected_node};

pub use crate::player::interventions::verb::{Call, Verb};

use crate::player::interventions::drag::{Aim, Drag};
use crate::shared::geometry::Point;
use crate::shared::run::{Reason, Run, Selection};
use crate::shared::table::Own;
use crate::shared::ui::form::{Asked, NumberForm};

/// What a person has in hand.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Interventions {
    /// The intervention that is being put together.
    pub tool: Tool,
    /// What is being dragged on the stage.
    pub drag: Option<Drag>,
    /// The message whose menu is open.
    pub menu: Option<MessageId>,
    /// The node whose menu is open, while it is selected.
    pub node_menu: Option<NodeId>,
    /// Whether links are cut in one direction.
    pub one_way: bool,
}

/// An intervention that takes more than one click.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Tool {
    /// None.
    #[default]
    None,
    /// A link is about to be cut: its other end is asked for.
    Cut {
        /// The sending end.
        from: NodeId,
        /// Whether the opposite direction is cut too.
        both_ways: bool,
        /// Whether it is not cut, but behaves otherwise.
        clogs: bool,
    },
    /// Leadership is about to be handed over: to whom is asked for.
    Transfer {
        /// Who leads.
        from: NodeId,
    },
    /// The membership is about to be changed.
    Members {
        /// Who leads.
        leader: NodeId,
        /// Who is to vote.
        voters: NodeSet,
        /// Who is to receive the log without voting.
        learners: NodeSet,
    },
    /// The network is about to be partitioned: one side is asked for.
    Partition {
        /// The nodes of that side, in order.
        side: Vec<NodeId>,
    },
    /// A client is about to be asked for something.
    Operate(OperationForm),
    /// Something is being put together that only one lab has.
    Own {
        /// The node that it is about.
        node: NodeId,
        /// What is put together: its lab understands it.
        form: Own,
    },
    /// Numbers are asked for.
    Numbers(NumberForm),
}

/// The direction of the links that are cut, seen from one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// The node neither sends nor receives.
    Both,
    /// The node receives nothing.
    In,
    /// Nothing that the node sends arrives.
    Out,
}

/// An operation as a person puts it together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationForm {
    /// The client.
    pub client: NodeId,
    /// The server that the client asks first, if it can be chosen.
    pub server: Option<NodeId>,
    /// What to do.
    pub kind: OperationKind,
    /// The key.
    pub key: String,
    /// The value that a compare-and-set expects.
    pub old: String,
    /// The value.
    pub value: String,
}

/// The operations of the store.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OperationKind {
    /// Set a key.
    #[default]
    Put,
    /// Read a key.
    Get,
    /// Put text at the end of a value.
    Append,
    /// Set a key that holds an expected value.
    CompareAndSet,
    /// Add to a number.
    Add,
}

impl OperationKind {
    /// Every operation.
    pub const ALL: [Self; 5] = [Self::Put, Self::Get, Self::Add, Self::Append, Self::CompareAndSet];

    /// Its name in logs and scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Put => "put",
            Self::Get => "get",
            Self::Append => "append",
            Self::CompareAndSet => "cas",
            Self::Add => "add",
        }
    }
}

/// Something that a person does. Places are those of the drawing.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// An intervention is asked for.
    Do(Command),
    /// Sends the request of a verb.
    Call(Call),
    /// Partitions a node from all others.
    CutOff(NodeId),
    /// Another is put together, or the same one set otherwise.
    Take(Tool),
    /// The operation is put together otherwise.
    Form(OperationForm),
    /// The numbers are others.
    Numbers(NumberForm),
    /// What is put together is done.
    Confirm,
    /// It is put away.
    Cancel,
    /// A setting is changed from now on.
    Set(AnySetting, u64),
    /// The run is compared with the same run in which a setting was otherwise from the beginning.
    Compare(AnySetting, u64),
    /// A timer of a node runs out now.
    Fire(NodeId, Timer),
    /// A link that is cut is healed.
    Heal {
        /// The sending end.
        from: NodeId,
        /// The receiving end.
        to: NodeId,
        /// Whether the opposite direction is healed too.
        both_ways: bool,
    },
    /// Cuts all links between a node and its peers.
    Isolate(NodeId, Way),
    /// Changes the speed of a node's disk.
    Disk(NodeId, DiskSpeed),
    /// Changes the sides or the edit of a liar, or stops its lie.
    Lie(Choice),
    /// Sends a write to one copy of a liar: 0 for the first, 1 for the second.
    WriteTo(NodeId, usize),
    /// Delivers a message that waits for a tap.
    Deliver(MessageId),
    /// The menu of a message opens.
    Menu(MessageId),
    /// A pointer is pressed on the stage.
    Press(Point),
    /// It is dragged, with the key for one direction held down or not.
    Drag(Point, bool),
    /// It is let go.
    Drop,
    /// The browser has taken it for something else.
    Lost,
}

/// What only the page can do.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// Make this choice where the cursor is.
    Make(Choice),
    /// Make this choice too, unless the user is solving an exercise or writing a script.
    Add(Choice),
    /// Say why something cannot be done.
    Say(Reason),
    /// Select this.
    Select(Selection),
    /// Select this node, and open its menu.
    OpenNodeMenu(NodeId),
    /// Select this message, and open its menu.
    OpenMenu(MessageId),
    /// Show all settings.
    ShowSettings,
    /// Show them no longer.
    HideSettings,
    /// Compare the run with the same run in which this setting was otherwise.
    Compare(AnySetting, u64),
    /// Do what was put together that only this lab has.
    ConfirmOwn,
}

impl Tool {
    /// Something that only one lab understands, about one of its nodes.
    #[must_use]
    pub fn of_lab<T: Any + Debug + PartialEq>(node: NodeId, form: T) -> Self {
        Self::Own { node, form: Own::new(form) }
    }

    /// What is put together in one lab alone, if it is of this kind.
    #[must_use]
    pub fn own<T: Any>(&self) -> Option<&T> {
        if let Self::Own { form, .. } = self { form.get() } else { None }
    }

    /// Whether a node is part of it.
    #[must_use]
    pub fn concerns(&self, node: NodeId) -> bool {
        match self {
            Self::None => false,
            Self::Cut { from, .. } | Self::Transfer { from } => *from == node,
            Self::Partition { side } => side.contains(&node),
            Self::Operate(form) => form.client == node,
            Self::Own { node: own, .. } => *own == node,
            Self::Numbers(form) => [Asked::Clock(node), Asked::Disk(node)].contains(&form.asked),
            Self::Members { voters, learners, .. } => voters.union(*learners).contains(node),
        }
    }

    /// Whether nodes are to be touched for it.
    #[must_use]
    pub const fn asks_for_nodes(&self) -> bool {
        matches!(
            self,
            Self::Cut { .. }
                | Self::Partition { .. }
                | Self::Transfer { .. }
                | Self::Members { .. }
        )
    }
}

impl Interventions {
    /// What letting go of what is dragged would come to.
    #[must_use]
    pub fn aim(&self, run: &Run) -> Aim {
        let aim = |drag: &Drag| drag.aim(&run.scene.view, &run.scene.layout);
        self.drag.as_ref().map_or(Aim::Nothing, aim)
    }

    /// Whether a node is part of what is put together or dragged.
    #[must_use]
    pub fn concerns(&self, run: &Run, node: NodeId) -> bool {
        self.tool.concerns(node) || self.aim(run).concerns(node)
    }

    /// Whether something is being dragged, and has gone so far that it is no click.
    #[must_use]
    pub fn is_dragging(&self) -> bool {
        self.drag.is_some_and(|drag| drag.moved)
    }
}
