//! Searching a run: stepping to events, breakpoints, the event list, and the causes of an event.
//!
//! Every search reads the run in slices, one per frame. The cursor moves only once something is
//! found.
//!
//! `view` draws the step buttons and the breakpoints, and [`target`] defines what they stop at.
//! `compose` edits a condition, and `sentence` describes one. `events` draws the event list, which
//! [`listing`] reads and [`filter`](mod@filter) narrows. `why` explains the selected event, and
//! `followed` lists a transaction's messages.

pub(crate) mod compose;
pub(crate) mod events;
pub mod expression;
pub mod filter;
pub(crate) mod followed;
pub mod listing;
#[cfg(test)]
mod panel_tests;
pub(crate) mod refusal;
pub(crate) mod sentence;
pub mod target;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod why;
pub(crate) mod words;

use std::rc::Rc;

use lockstep_core::analysis::causality::{Clocks, Cone};
use lockstep_core::analysis::condition;
use lockstep_core::analysis::condition::Condition;
use lockstep_core::analysis::landmark::Landmark;
use lockstep_core::analysis::why::{Inquiry, Reason};
use lockstep_core::lab::{Event, Session};
use lockstep_core::labs::raft::operation_outcome::{OperationOutcome, Trace};
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::process::NodeId;

pub use crate::tools::search::filter::{Filter, Kind};
pub use crate::tools::search::target::Target;

use crate::shared::run;
use crate::tools::search::listing::Listing;

/// The id of the event list's search field.
pub const SEARCH_FIELD: &str = "search-events";

/// The state of all searches in the run.
#[derive(Clone, Debug, Default)]
pub struct Search {
    /// The kind of event that the step buttons jump to.
    pub target: Target,
    /// The search in progress, if any.
    pub quest: Option<Quest>,
    /// The conditions that pause playback.
    pub breakpoints: Vec<Condition>,
    /// The condition that is being edited in the form.
    pub draft: Option<Condition>,
    /// The search for breakpoints ahead of the cursor during playback.
    pub scout: Option<condition::search::Search>,
    pub listing: Listing,
    /// The search for the causes of the selected event.
    pub inquiry: Option<Inquiry>,
    /// The result of `inquiry`, once it has finished.
    pub reason: Option<Rc<Reason>>,
    /// The computation of the selected event's logical clocks.
    pub clocks: Option<Clocks>,
    /// The trace of the selected operation.
    pub trace: Option<Trace>,
    /// The result of `trace` so far.
    pub operation_outcome: Option<Rc<OperationOutcome>>,
    /// Whether to show the causal cone of the selected event.
    pub cone_wanted: bool,
    /// The selected event's causal cone, within the steps of `cone_of`.
    pub cone: Option<Rc<Cone>>,
    /// The first and the last step that `cone` covers.
    pub cone_of: (u64, u64),
}

impl Search {
    /// Returns the state for a newly opened run. Keeps the target and the filter where they still
    /// apply, and drops all results.
    #[must_use]
    pub fn of_another(&self, session: &Session, breakpoints: &[Condition]) -> Self {
        let names = session.names();
        let is_there = |node: &NodeId| node.0 < names.servers + names.clients;
        let node = self.listing.filter.node.filter(is_there);
        let mut other = Self {
            target: self.target.within(session.config().lab()),
            breakpoints: breakpoints.to_vec(),
            ..Self::default()
        };
        other.listing.filter = Filter { node, ..self.listing.filter.clone() };
        other
    }
}

/// A search for a condition, and what to do with its result.
#[derive(Clone, Debug)]
pub struct Quest {
    pub search: condition::search::Search,
    pub backwards: bool,
    /// Whether the cursor moves to the result. Otherwise the result is only selected.
    pub goes: bool,
}

/// A list in the side panel that is kept up to date while it is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum List {
    Events,
    /// The clients' operations.
    Operations,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Sets the target of the step buttons.
    Target(Target),
    /// Jumps to the nearest occurrence of that target.
    Step {
        backwards: bool,
    },
    /// Jumps to the next landmark of this kind.
    Next(Landmark),
    /// Jumps to the next or the previous moment at which a condition becomes true.
    GoTo {
        condition: Condition,
        backwards: bool,
    },
    /// Jumps to the previous landmark of this kind.
    Previous(Landmark),
    /// Selects a server's last role change, to explain its role.
    WhyRole(NodeId),
    /// Toggles a breakpoint.
    Breakpoint(Condition),
    /// Sets the form's condition. `None` closes the form.
    Draft(Option<Condition>),
    /// Starts a condition from this query's current answer. `None` uses the run's first query.
    Compose(Option<String>),
    /// Selects an event, and jumps to it.
    Visit(EventId),
    /// Selects an event, and shows its causes.
    Why(EventId),
    /// Computes the Lamport and vector clocks of the selected event.
    Clocks,
    /// Shows or hides the selected event's causal cone.
    Cone(bool),
    Filter(Filter),
    /// Opens the event list, and focuses its search field.
    Search,
    /// Sets whether the event list follows the cursor.
    Follow(bool),
    /// Shows the previous or the next page of events.
    Browse {
        backwards: bool,
    },
}

/// A request to the rest of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Show a finding as a notice.
    Say(Finding),
    /// Tell the user why the action is not possible.
    SayWhyNot(run::Reason),
    /// Dismiss the notice.
    Hush,
    /// Close the dialog, so that the result is visible.
    CloseDialog,
    /// Show the selection in the side panel.
    Inspect,
    /// Open the side panel, if it is a bottom sheet.
    OpenPanel,
    /// Show the event list, and focus its [search field](SEARCH_FIELD).
    SearchEvents,
}

/// The status or the result of a search, for a notice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The search is still running.
    Searching {
        /// The step that it has reached.
        step: u64,
    },
    /// The search found nothing in this direction.
    Nothing { backwards: bool },
    /// The cursor has moved to this event.
    Found(Box<Event>),
    /// The cursor has moved to where a condition became true without an event.
    Reached(Condition),
    /// Playback has paused at a breakpoint.
    Stopped(Condition, Option<Box<Event>>),
}
