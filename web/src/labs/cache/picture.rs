//! Chooses the cache lab's picture, and the line that it is about.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::scenario::show::{Detail, Element, Picture as Named};
use lockstep_core::scenario::{Caption, Question};

use crate::labs::cache::geometry::CachePlaces;
use crate::labs::cache::{Lately, lately};
use crate::shared::geometry::Layout;
use crate::shared::run::Run;
use crate::shared::table::Own;

/// The number of steps before a story's step that are searched for its last operation. The whole
/// system takes this many in about half a second.
const STEPS_BEFORE_CAPTION: u64 = 1_500;

/// A picture of the cache lab. Each has the cards of the caches and of the homes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Picture {
    /// The four stable states, with a token for each cache.
    States,
    /// The diagram of all states, and the open transactions.
    Transient,
    /// The cards alone, for a story about races, faults or performance.
    Cards,
}

/// Shows the picture that the reader has chosen, or else the one that suits the run.
pub(super) fn arrange(run: &mut Run) {
    let Some(places) = run.scene.layout.cache() else { return };
    let wanted = match run.picture() {
        _ if !run.draws(Element::StateDiagram) => Picture::Cards,
        Some(Named::States) => Picture::States,
        Some(Named::AllStates) => Picture::Transient,
        // The cards have no switch that leads to the other pictures.
        Some(Named::Cards) if run.is_told() => Picture::Cards,
        _ if run.is_told() && run.scene.lab != Lab::Cache => Picture::Cards,
        _ if !run.is_told() && names_transient_states(run) => Picture::Transient,
        _ => Picture::States,
    };
    if places.picture != wanted {
        let own = Some(Own::new(CachePlaces { picture: wanted, ..places.clone() }));
        run.lay_out_like(&Layout { own, ..Layout::clone(&run.scene.layout) });
    }
    if wanted == Picture::States {
        follow_requests(run);
        look_further_back(run);
    }
}

/// Tells whether transient states are shown by their names: where the reader has asked for them,
/// or the story is about them.
pub(crate) fn names_transient_states(run: &Run) -> bool {
    match run.focus.picture {
        Some(Named::States) => false,
        _ if run.picture() == Some(Named::AllStates) => true,
        _ if run.is_told() => {
            run.step_show().is_some_and(|show| show.details.contains(&Detail::TransientNames))
        }
        _ => run.captions.iter().any(|step| step.shows(Detail::TransientNames)),
    }
}

/// Tells whether a step asks for the state of a copy.
pub(crate) fn asks_for_state(step: &Caption) -> bool {
    step.ask.as_ref().and_then(Question::query).is_some_and(|query| query.starts_with("state "))
}

/// Chooses the line of the latest request. A line that the reader chooses stays until the next one.
fn follow_requests(run: &mut Run) {
    let made = run.session.choices().iter().rev().filter(|(at, _)| *at < run.scene.moment);
    let mut requests = made.filter_map(|(at, choice)| match choice {
        Choice::Operate { operation, .. } if let Some(operation) = operation.get::<Operation>() => {
            Some((*at, operation.line().0))
        }
        _ => None,
    });
    let (at, line) = requests.next().unzip();
    if std::mem::replace(&mut run.focus.request, at) != at {
        run.focus.line = line.unwrap_or(0);
    }
}

/// Reads more events where a story stops, because its last operation may be long over.
fn look_further_back(run: &mut Run) {
    let is_at_step = run.captions.iter().any(|step| step.at == run.scene.moment);
    let is_read = lately(run).is_some_and(|lately| lately.is_thorough);
    let last = run.scene.steps();
    if is_at_step && !is_read && last > 0 && !run.session.is_travelling() {
        let events = run.session.events(last.saturating_sub(STEPS_BEFORE_CAPTION).max(1), last);
        run.scene.own = Some(Own::new(Lately { is_thorough: true, ..Lately::of(&events) }));
    }
}
