//! The side panel's pages: why things are as they are.
//!
//! - `view`: what is selected, inside out;
//! - `liar`: the two copies of a selected server that lies;
//! - `tuning`: a selected server's tuned timeouts, over their round trips;
//! - `logs`: all logs, side by side;
//! - `rules`: the rules of the protocol, and where each fires next;
//! - `checks`: what the checks say of the run;
//! - `clients`: what clients asked for, and what the judge says of it.
//!
//! The page of events is drawn by [`search`]. The panel has no state but the page that is open, and
//! what is done in it concerns other features.

pub(crate) mod checks;
pub(crate) mod clients;
pub(crate) mod liar;
pub(crate) mod logs;
pub(crate) mod rules;
mod tuning;
pub(crate) mod view;
pub(crate) mod words;

use crate::player::interventions;
use crate::tools::futures;
use crate::tools::search;

/// A page of the side panel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// What is selected.
    #[default]
    Inspect,
    /// All logs, side by side.
    Logs,
    /// What happened.
    Events,
    /// The checks.
    Checks,
    /// What clients asked for.
    Clients,
    /// The rules of the protocol.
    Rules,
    /// The notes on the run.
    Notes,
    /// Questions about futures.
    Futures,
}

impl Tab {
    /// Every page, in order.
    pub const ALL: [Self; 8] = [
        Self::Inspect,
        Self::Logs,
        Self::Events,
        Self::Rules,
        Self::Checks,
        Self::Clients,
        Self::Notes,
        Self::Futures,
    ];
}

/// What is done in the side panel.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Another page opens.
    Show(Tab),
    /// Something is looked for.
    Search(search::Action),
    /// A person does something to the run.
    Interventions(interventions::Action),
    /// Somebody asks since when it was to end so.
    Futures(futures::Action),
}
