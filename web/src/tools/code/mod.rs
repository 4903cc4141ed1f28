//! Show the code: the lines of a protocol that implement a rule.
//!
//! One viewer serves stories, the chapters' figures and the laboratory. `web/build/source` cuts
//! each rule's [`Excerpt`] out of its protocol, and the page fetches them all when the first is
//! asked for. A [story](crate::screens::story::code) names the rule of each step. The laboratory
//! offers those that have `fired`.

pub mod excerpt;
pub(crate) mod fired;
mod lines;
pub(crate) mod view;

use std::rc::Rc;

use lockstep_core::lab::Lab;

use crate::shared::run::rule::Rule;
use crate::tools::code::excerpt::Excerpt;

/// The excerpts of all rules.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Excerpts {
    /// They have not been asked for, or did not come.
    #[default]
    Absent,
    Loading,
    Loaded(Rc<[Excerpt]>),
}

/// The open viewer of the laboratory.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Viewing {
    /// The rule that the user has chosen, with the count of the run's choices at that time. Without
    /// one, and after the next move, the viewer follows the run.
    pub(crate) chosen: Option<(Rule, usize)>,
    /// Whether it has taken the place of the details, which return when it closes.
    pub(crate) covers_details: bool,
}

/// A line of a card, by its lab and its index among all lines of that card.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place(pub(crate) Lab, pub(crate) usize);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Opens or closes the viewer.
    Show(bool),
    /// Shows this rule in the laboratory.
    Choose(Rule),
    /// Opens the code of a card's line in its place, or closes it.
    OpenLine(Option<Place>),
    /// The result of fetching the excerpts.
    Fetched(Excerpts),
}
