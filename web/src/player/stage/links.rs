//! The lines between nodes that can exchange messages.

use std::rc::Rc;

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::shared::geometry::{Layout, STAGES};
use crate::shared::picture::{group, line, svg};

/// A faulty link between two nodes, in one direction or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CutLink {
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) both_ways: bool,
}

/// Merges the two directions of each link into one entry. Omits links between nodes that never
/// exchange messages.
pub(crate) fn pairs(links: &[(NodeName, NodeName)], names: Names, layout: &Layout) -> Vec<CutLink> {
    let number = |name| names.id(name).map_or(0, NodeId::index);
    let cuts: Vec<_> = links.iter().map(|(from, to)| (number(*from), number(*to))).collect();
    let cut = |&(from, to): &(usize, usize)| {
        let both_ways = cuts.contains(&(to, from));
        let shown = layout.talk(from, to) && (!both_ways || from < to);
        shown.then_some(CutLink { from, to, both_ways })
    };
    cuts.iter().filter_map(cut).collect()
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct LinksProps {
    pub(crate) layout: Rc<Layout>,
    pub(crate) cuts: Vec<CutLink>,
}

/// Draws the links that are not cut in both directions. As a component, it is not computed again
/// in every frame.
#[component]
pub(crate) fn Links(props: &LinksProps) -> Html {
    let LinksProps { layout, cuts } = props;
    let whole = |from: usize, to: usize| {
        let is_cut = |cut: &CutLink| cut.both_ways && (cut.from, cut.to) == (from, to);
        !cuts.iter().any(is_cut) && !STAGES.of(layout.lab).omits(layout, [from, to])
    };
    // Omit the lines between speakers, unless all nodes are: they would be many and carry little.
    let count = layout.bodies();
    let (first, others) = match layout.speakers {
        // In rows, the nodes stand in one column, where links would say nothing.
        _ if layout.log_rows().is_some() => (0, 0..0),
        Some(speakers) if speakers == count => (count, 0..count),
        Some(speakers) => (speakers, speakers..count),
        None => (layout.server_count(), 0..layout.server_count()),
    };
    let pairs = (0..first)
        .flat_map(|from| others.clone().filter(move |to| from < *to).map(move |to| (from, to)));
    let links = pairs
        .filter(|(from, to)| layout.talk(*from, *to) && whole(*from, *to))
        .map(|(from, to)| line("link", layout.link(from, to)));
    svg(group("links", links))
}
