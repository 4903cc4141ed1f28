//! Chooses the detectors and the pair of nodes that the picture shows.
//!
//! In the laboratory the user chooses. A story chooses through the queries in its questions and
//! expectations, such as `opinion n1 n2 phi`.

use lockstep_core::lab::{NodeName, Session};
use lockstep_core::labs::detectors::DetectorsView;
use lockstep_core::labs::detectors::protocol::bug::Bug;
use lockstep_core::labs::detectors::protocol::opinion::Detector;
use lockstep_core::labs::detectors::view::{NodeView, ThoughtView};
use lockstep_core::scenario::{Caption, Question};

use crate::labs::Shown;
use crate::labs::detectors::geometry::FEW;
use crate::shared::run::Selection;

fn queries(caption: &Caption) -> impl Iterator<Item = &str> {
    let expected = caption.expect.iter().map(|(query, _)| query.as_str());
    caption.ask.iter().filter_map(Question::query).map(AsRef::as_ref).chain(expected)
}

/// Lists the detectors that these captions name, in their usual order.
fn named(captions: &[Caption]) -> Vec<Detector> {
    let is_named = |by: &Detector| {
        let mut all = captions.iter().flat_map(queries);
        all.any(|query| query.split(' ').next_back() == Some(by.name()))
    };
    Detector::ALL.into_iter().filter(is_named).collect()
}

/// Returns the detector chosen in the laboratory, or `None` if all are shown.
pub(super) fn chosen(shown: &Shown<'_>) -> Option<Detector> {
    let place = usize::from(shown.run.focus.line).checked_sub(1)?;
    Detector::ALL.get(place).copied()
}

/// Lists the detectors that are shown throughout the run.
pub(super) fn of_run(shown: &Shown<'_>) -> Vec<Detector> {
    let some = match shown.run.is_told() {
        true => named(&shown.run.captions),
        false => chosen(shown).into_iter().collect(),
    };
    // A broken connection is not a verdict of its own, so the default leaves it out.
    let all = || Detector::ALL.into_iter().filter(|by| *by != Detector::Connection).collect();
    if some.is_empty() { all() } else { some }
}

/// Returns the detectors that the cards show: the only one that the current step of a story names,
/// or else those of the whole run.
pub(super) fn of_step(shown: &Shown<'_>) -> Vec<Detector> {
    let step = shown.step.filter(|_| shown.run.is_told());
    let some = step.map(|step| named(std::slice::from_ref(step)));
    some.filter(|some| some.len() == 1).unwrap_or_else(|| of_run(shown))
}

/// Returns the detector that a step of a story is about, if it or its whole story names only one.
pub(super) fn sole(captions: &[Caption], step: usize) -> Option<Detector> {
    let only = |captions| <[Detector; 1]>::try_from(named(captions)).ok();
    captions.get(step..=step).and_then(only).or_else(|| only(captions)).map(|[by]| by)
}

/// Tells whether incarnation numbers matter in a run: it stores them, or has a bug about them.
pub(super) fn shows_incarnations(session: &Session) -> bool {
    let is_about_numbers = |bug: &Bug| {
        matches!(
            bug,
            Bug::DeafToRefutation
                | Bug::RaisedByOthers
                | Bug::AliveWinsTies
                | Bug::RefutesEqual
                | Bug::RestartUnheard
        )
    };
    session.config().detectors().is_some_and(|own| {
        own.nodes <= FEW && (own.features.kept_number || own.bugs.iter().any(is_about_numbers))
    })
}

/// Tells whether it matters whose reports of a suspicion a node has counted: a bug is about that.
pub(super) fn shows_reports(session: &Session) -> bool {
    let is_about_reports =
        |bug: &Bug| matches!(bug, Bug::AccuserCountsTwice | Bug::MaxWithoutAccusers);
    let own = session.config().detectors();
    own.is_some_and(|own| own.nodes <= FEW && own.bugs.iter().any(is_about_reports))
}

/// Tells whether cards show Lifeguard's health penalty. A story shows it only if it is about that.
pub(super) fn shows_penalty(shown: &Shown<'_>) -> bool {
    let mut all = shown.run.captions.iter().flat_map(queries);
    !shown.run.is_told() || all.any(|query| query.starts_with("score "))
}

/// Parses the observer and the observed node from a query.
fn pair(query: &str) -> Option<(NodeName, NodeName)> {
    let mut names = query.split(' ').skip(1).map(str::parse);
    Some((names.next()?.ok()?, names.next()?.ok()?))
}

/// Picks an observer and its opinion of one peer. It prefers the selected node, then the pair that
/// the story names, then the pair with the longest recent silence.
pub(super) fn listener<'a>(
    shown: &Shown<'_>,
    view: &'a DetectorsView,
) -> Option<(&'a NodeView, &'a ThoughtView)> {
    let captions = shown.step.into_iter().chain(shown.run.captions.iter());
    let told = captions.flat_map(queries).find_map(pair);
    let all = view.nodes.iter().flat_map(|node| node.thinks.iter().map(move |one| (node, one)));
    // `max_by_key` returns the last of equals, so reverse the order to get the first.
    all.rev().max_by_key(|(node, thought)| {
        let is_selected = shown.run.selection == Some(Selection::Node(node.node));
        let gaps =
            thought.trace.windows(2).map(|two| two[1].came_us.saturating_sub(two[0].came_us));
        let longest_us = gaps.fold(thought.silent_us, u64::max);
        // Count whole missed heartbeats, so that jitter does not change the choice.
        let missed = (longest_us * 2 / view.features.beat_us.max(1)).saturating_sub(1) / 2;
        (is_selected, told == Some((node.name, thought.about)), missed)
    })
}
