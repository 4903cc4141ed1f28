//! Keeps the layout in step with the picture's subject.

use lockstep_core::scenario::show::{Picture, Show};
use lockstep_core::sim::process::NodeId;

use crate::labs::detectors::geometry::Places;
use crate::labs::detectors::own;
use crate::labs::detectors::subject::Subject;
use crate::shared::geometry::Layout;
use crate::shared::run::{Run, Selection};
use crate::shared::table::Own;

/// Lays the picture out again if the run has changed its subject.
pub(super) fn arrange(run: &mut Run) {
    let layout = &run.scene.layout;
    let Some(mut subject) = Places::of(layout).map(|it| it.subject.clone()) else { return };
    // A node that the pair leaves out can still be selected by a key or on the timeline.
    if subject.is_pair && is_selection_hidden(run) {
        run.focus.picture = Some(Picture::Everyone);
    }
    subject.follow(run);
    show(run, subject);
}

/// Shows a pair, or everyone. Without `pair`, the laboratory picks the most suspicious one.
pub(super) fn choose(run: &mut Run, is_pair: bool, pair: Option<(NodeId, NodeId)>) {
    let Some(Places { subject, .. }) = Places::of(&run.scene.layout) else { return };
    let is_free = is_pair && !subject.is_pair && !run.is_told();
    let pair = pair.or_else(|| most_suspicious(run, subject.pair).filter(|_| is_free));
    let subject = Subject { is_pair, pair: pair.unwrap_or(subject.pair), ..subject.clone() };
    run.focus.picture = Some(subject.picture());
    (run.focus.observer, run.focus.subject) = Some(subject.pair).filter(|(a, b)| a != b).unzip();
    show(run, subject);
}

/// Writes the picture on the stage and its pair into `show`.
pub(super) fn name(run: &Run, show: &mut Show) {
    if let Some(Places { subject, .. }) = Places::of(&run.scene.layout) {
        show.picture = Some(subject.picture());
        (show.observer, show.subject) = Some(subject.pair).filter(|(a, b)| a != b).unzip();
    }
}

fn is_selection_hidden(run: &Run) -> bool {
    let Some(Selection::Node(node)) = run.selection else { return false };
    node.index() < run.scene.layout.bodies() && !run.scene.layout.shows(node.index())
}

/// Returns the pair with the most bad opinions, or else one whose watched node has a fault. Among
/// equals, `shown` wins.
fn most_suspicious(run: &Run, shown: (NodeId, NodeId)) -> Option<(NodeId, NodeId)> {
    let view = own(&run.scene.view);
    let mut best = None;
    for (observer, watched) in
        view.nodes.iter().flat_map(|a| view.nodes.iter().map(move |b| (a, b)))
    {
        let Some(thought) = view.thought(observer.node, watched.name) else { continue };
        let bad = thought.opinions.iter().filter(|one| one.opinion.is_bad()).count();
        let pair = (observer.node, watched.node);
        let rank = (bad, !watched.up || watched.paused || !watched.works, pair == shown);
        if best.is_none_or(|(best, _)| rank > best) {
            best = Some((rank, pair));
        }
    }
    best.map(|(_, pair)| pair)
}

fn show(run: &mut Run, subject: Subject) {
    let Some(places) = Places::of(&run.scene.layout).filter(|it| it.subject != subject) else {
        return;
    };
    let own = Some(Own::new(Places { subject, ..places.clone() }));
    let like = Layout { own, ..Layout::clone(&run.scene.layout) };
    run.lay_out_like(&like);
    if is_selection_hidden(run) {
        run.selection = None;
    }
    // The view has only the messages of the nodes that are shown. A seek ends with a new view.
    if !run.session.is_travelling() {
        run.refresh();
    }
}
