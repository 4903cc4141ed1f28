//! Search: what a person looks for in a run, and what the page has found of it.
//!
//! Steps to the next commit, breakpoints, the list of events, why something happened, cause and
//! effect. All of it is found by reading the run in slices, a little in each frame; the cursor is
//! moved only once something is found.
//!
//! - `update`: what an action does, and how the run is read;
//! - [`target`]: what can be gone to, and stopped at;
//! - `events`: the list of events, with what [filters](mod@filter) and [reads](listing) it;
//! - `why`: the selected event, and what led to it;
//! - `followed`: the messages of a transaction;
//! - `view`: the step buttons, and the breakpoints;
//! - `compose`: the form in which a condition is put together;
//! - `sentence`: conditions, read aloud.

pub(crate) mod compose;
pub(crate) mod events;
pub mod expression;
pub mod filter;
pub(crate) mod followed;
pub mod listing;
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

/// The field in which the search of the list is written.
pub const SEARCH_FIELD: &str = "search-events";

/// What the page looks for, and what it has found.
#[derive(Clone, Debug, Default)]
pub struct Search {
    /// What the step buttons go to.
    pub target: Target,
    /// A search that is under way.
    pub quest: Option<Quest>,
    /// What playing stops at.
    pub breakpoints: Vec<Condition>,
    /// A condition that is being put together, to stop at or to go to.
    pub draft: Option<Condition>,
    /// Looks for breakpoints ahead of the cursor while the run plays.
    pub scout: Option<condition::search::Search>,
    /// The list of events.
    pub listing: Listing,
    /// Looks for the causes of the selected event.
    pub inquiry: Option<Inquiry>,
    /// What it has found, once it is done.
    pub reason: Option<Rc<Reason>>,
    /// Counts the clocks of the selected event.
    pub clocks: Option<Clocks>,
    /// Follows the operation that is looked at.
    pub trace: Option<Trace>,
    /// What has become of it, as far as was read.
    pub operation_outcome: Option<Rc<OperationOutcome>>,
    /// Whether the cone of the selected event is asked for.
    pub cone_wanted: bool,
    /// The cone of the selected event, in a stretch of the run around it.
    pub cone: Option<Rc<Cone>>,
    /// The steps of that stretch: from, to.
    pub cone_of: (u64, u64),
}

impl Search {
    /// The search in another run: for the same, as far as there is such a thing. Nothing that was
    /// found holds of it.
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

/// A search, and what it is for.
#[derive(Clone, Debug)]
pub struct Quest {
    /// The search.
    pub search: condition::search::Search,
    /// Which way it goes.
    pub backwards: bool,
    /// Whether the cursor goes to what it finds; else it is only selected.
    pub goes: bool,
}

/// A list of the side panel that is read as long as it is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum List {
    /// What happened.
    Events,
    /// What clients asked for.
    Operations,
}

/// Something that was asked for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// The step buttons go to something else.
    Target(Target),
    /// To the nearest of what the step buttons go to.
    Step {
        /// Which way.
        backwards: bool,
    },
    /// To the next of something.
    Next(Landmark),
    /// To the next place at which a condition comes true, or back to the last one.
    GoTo {
        /// The condition.
        condition: Condition,
        /// Which way.
        backwards: bool,
    },
    /// Goes back to the last landmark of a kind before this moment.
    Previous(Landmark),
    /// Why a server is what it is: its last change of role is selected.
    WhyRole(NodeId),
    /// A breakpoint is set, or taken away.
    Breakpoint(Condition),
    /// A condition is put together otherwise, or no longer.
    Draft(Option<Condition>),
    /// A condition is put together that begins with what the run says to this query; to the most
    /// telling one, where none is given.
    Compose(Option<String>),
    /// To an event, which is selected.
    Visit(EventId),
    /// Why an event happened.
    Why(EventId),
    /// Both clocks of the selected event.
    Clocks,
    /// Its cone, or no longer.
    Cone(bool),
    /// The list shows other events.
    Filter(Filter),
    /// Somebody wants to search the list.
    Search,
    /// The list keeps to the cursor, or stays where it is.
    Follow(bool),
    /// The list shows what came before or after.
    Browse {
        /// Which way.
        backwards: bool,
    },
}

/// What only the page can do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Say this.
    Say(Finding),
    /// Say why it cannot be done.
    SayWhyNot(run::Reason),
    /// Say nothing any more.
    Hush,
    /// Close the dialog: what is looked for is to be seen.
    CloseDialog,
    /// Show what is selected, in the side panel.
    Inspect,
    /// Pull the side panel up, where it is a sheet.
    OpenPanel,
    /// Show the list of events, with the cursor in its [field](SEARCH_FIELD).
    SearchEvents,
}

/// What the page has to say about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// A search has come so far.
    Searching {
        /// The step that it is at.
        step: u64,
    },
    /// There is none.
    Nothing {
        /// Which way was looked.
        backwards: bool,
    },
    /// The cursor went to this event.
    Found(Box<Event>),
    /// The cursor went to where a condition has come true, by no event.
    Reached(Condition),
    /// Playing stopped at a breakpoint.
    Stopped(Condition, Option<Box<Event>>),
}
