//! The tabs of the side panel, which explain the state of the run.
//!
//! `view` draws the selected node or message, with `liar` for a split server and `tuning` for tuned
//! timeouts. `logs`, `rules`, `checks` and `clients` draw one section each, and [`search`] draws
//! the events. `group` puts the sections under four tabs.
//!
//! The panel's only state is the open tab. Its other actions are forwarded to other features.

pub(crate) mod checks;
pub(crate) mod clients;
pub(crate) mod group;
pub(crate) mod liar;
pub(crate) mod logs;
pub(crate) mod rules;
mod tuning;
pub(crate) mod view;
pub(crate) mod words;

use crate::player::interventions;
use crate::shared::run::rule::Rule;
use crate::tools::cards;
use crate::tools::futures;
use crate::tools::search;

pub(crate) use lockstep_core::scenario::show::Panel as Tab;

#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Show(Tab),
    /// Shows the code of a rule.
    Code(Rule),
    Cards(cards::Action),
    Search(search::Action),
    Interventions(interventions::Action),
    Futures(futures::Action),
}
