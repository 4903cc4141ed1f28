//! The tabs of the side panel, which explain the state of the run.
//!
//! `view` draws the selected node or message, with `liar` for a split server and `tuning` for tuned
//! timeouts. `logs`, `rules`, `checks` and `clients` draw one tab each, and [`search`] draws the
//! events.
//!
//! The panel's only state is the open tab. Its other actions are forwarded to other features.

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

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    /// The details of the selection.
    #[default]
    Inspect,
    /// All logs, side by side.
    Logs,
    Events,
    Checks,
    /// The clients' history.
    Clients,
    Rules,
    Notes,
    /// Questions about futures.
    Futures,
}

impl Tab {
    /// All tabs, in display order.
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

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Show(Tab),
    Search(search::Action),
    Interventions(interventions::Action),
    Futures(futures::Action),
}
