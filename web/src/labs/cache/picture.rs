//! Chooses the cache lab's picture, and the line that it is about.

use lockstep_core::lab::machine::Ask;
use lockstep_core::lab::{Choice, Lab};
use lockstep_core::labs::cache::protocol::state::CacheState;
use lockstep_core::scenario::{Caption, Question};

use crate::labs::cache::geometry::CachePlaces;
use crate::labs::cache::{Lately, lately};
use crate::shared::geometry::Layout;
use crate::shared::run::{Origin, Run};
use crate::shared::table::Own;

/// The number of steps before a story's step that are searched for its last operation. The whole
/// system takes this many in about half a second.
const STEPS_BEFORE_CAPTION: u64 = 1_500;

/// The times of the first steps of the introductory stories. They are recognised by these, so that
/// they have the same picture when they are opened from a file or a full link.
const INTRODUCTIONS_US: [[u64; 3]; 3] = [
    [5_000, 22_000, 41_000],  // cache-silent-upgrade
    [25_000, 46_000, 52_000], // cache-read-modified
    [17_000, 57_000, 75_000], // cache-bus
];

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
    let wanted = match run.focus.is_detailed {
        Some(false) => Picture::States,
        Some(true) => Picture::Transient,
        None if is_about_stable_states(run) => Picture::States,
        None if run.is_told() => Picture::Cards,
        None if is_about_transient_states(run) => Picture::Transient,
        None => Picture::States,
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

/// Tells whether a run is told with the four states: an introduction, a user's own run, or a story
/// of the whole system that is about a copy's state.
fn is_about_stable_states(run: &Run) -> bool {
    let steps = || run.captions.iter();
    if run.scene.lab != Lab::Cache {
        return steps().any(is_about_a_state);
    }
    let has_step = |time_us: &u64| steps().any(|step| step.at.time_us == *time_us);
    // The notes that a user writes on the page state no expectations, unlike a story's file.
    let is_own =
        !matches!(run.origin, Origin::Gallery(_)) && steps().all(|it| it.expect.is_empty());
    is_own || INTRODUCTIONS_US.iter().any(|times_us| times_us.iter().all(has_step))
}

/// Tells whether a caption names a transient state.
fn is_about_transient_states(run: &Run) -> bool {
    let names =
        |text: &str| CacheState::ALL.iter().any(|it| !it.is_stable() && text.contains(it.name()));
    run.captions.iter().any(|step| step.english.contains('_') && names(&step.english))
}

/// Tells whether transient states are shown by their names: where the reader has asked for them,
/// or the story is about them.
pub(crate) fn names_transient_states(run: &Run) -> bool {
    run.focus.is_detailed.unwrap_or_else(|| is_about_transient_states(run))
}

/// Tells whether a step asks for the state of a copy.
pub(crate) fn asks_for_state(step: &Caption) -> bool {
    step.ask.as_ref().and_then(Question::query).is_some_and(|query| query.starts_with("state "))
}

/// Tells whether a step asks for the state of a copy, or explains the exclusive state.
pub(crate) fn is_about_a_state(step: &Caption) -> bool {
    asks_for_state(step) || step.english.contains("Exclusive")
}

/// Chooses the line of the latest request. A line that the reader chooses stays until the next one.
fn follow_requests(run: &mut Run) {
    let made = run.session.choices().iter().rev().filter(|(at, _)| *at < run.scene.moment);
    let mut requests = made.filter_map(|(at, choice)| match choice {
        Choice::Operate { operation: Ask::Cache(operation), .. } => Some((*at, operation.line().0)),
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
