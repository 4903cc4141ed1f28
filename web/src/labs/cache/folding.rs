//! Chooses the caches, homes and lines that a story of the whole system draws, and folds the
//! diagram of the four states in a phone's free play and in a figure.

use lockstep_core::lab::{Choice, Lab, NodeName};
use lockstep_core::labs::cache::protocol::address::Line;
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::cache::view::{CacheNodeView, HomeView};
use lockstep_core::scenario::Question;
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::process::NodeId;

use crate::labs::cache::geometry::CachePlaces;
use crate::labs::cache::own;
use crate::labs::cache::picture::Picture;
use crate::shared::geometry::{Form, Layout};
use crate::shared::run::{Run, Selection};
use crate::shared::table::Own;

/// The parts that a picture leaves out. The default is none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Folding {
    /// The numbers of the folded caches, in order.
    pub(super) caches: Vec<u8>,
    /// The numbers of the folded homes, in order.
    pub(super) homes: Vec<u8>,
    /// The line that is shown alone.
    pub(super) only_line: Option<u8>,
    /// Whether the four states are one row, with only the arrows that are taken.
    pub(super) is_row: bool,
}

impl Folding {
    pub(super) fn shows_line(&self, line: u8) -> bool {
        self.only_line.is_none_or(|only| only == line)
    }

    pub(super) const fn has_nodes(&self) -> bool {
        !self.caches.is_empty() || !self.homes.is_empty()
    }

    /// Folds all that takes no part. Returns `None` if no cache would be left.
    fn of(run: &Run, picture: Picture) -> Option<Self> {
        let only_line = match picture {
            Picture::States => Some(run.focus.line),
            Picture::Cards => sole_line(run),
            Picture::Transient => return None,
        };
        let (view, folding) = (own(&run.scene.view), Self { only_line, ..Self::default() });
        let takes_part = |cache: &CacheNodeView| {
            let asked = requests(run).filter(|(node, _)| *node == cache.node).map(|(_, line)| line);
            let used = cache.operation.iter().chain(&cache.last).map(|it| it.line);
            let mut lines = cache.copies.iter().map(|copy| copy.line).chain(used).chain(asked);
            lines.any(|line| folding.shows_line(line))
                || is_queried(run, cache.name, Line(only_line.unwrap_or(0)))
                || has_fault(run, cache)
                || run.selection == Some(Selection::Node(cache.node))
        };
        // A line's first home stays, so that its move can be seen.
        let has_line = |home: &HomeView| {
            view.lines.iter().filter(|it| folding.shows_line(it.line)).any(|it| {
                let first = Line(it.line).home(run.session.names().homes);
                it.home == Some(home.name) || first == home.node.0
            })
        };
        let caches = view.caches.iter().filter(|it| !takes_part(it)).map(|it| it.node.0).collect();
        let homes = view.homes.iter().filter(|it| !has_line(it)).map(|it| it.node.0).collect();
        Some(Self { caches, homes, ..folding }).filter(|it| it.caches.len() < view.caches.len())
    }
}

/// Lays the picture out again if other nodes take part now.
pub(super) fn update(run: &mut Run) {
    let Some(places) = run.scene.layout.cache() else { return };
    let may_fold = run.is_told() && run.scene.lab != Lab::Cache;
    let folding = may_fold.then(|| Folding::of(run, places.picture)).flatten();
    let folding = folding.unwrap_or_else(|| Folding {
        only_line: (!run.draws(Element::Unused)).then(|| sole_line(run).unwrap_or(run.focus.line)),
        is_row: has_row(run) && run.focus.picture.is_none(),
        ..Folding::default()
    });
    if folding != places.folding {
        let own = Some(Own::new(CachePlaces { folding, ..places.clone() }));
        run.lay_out_like(&Layout { own, ..Layout::clone(&run.scene.layout) });
        // The view has only the messages of the nodes that are shown. A seek ends with a new view.
        if !run.session.is_travelling() {
            run.refresh();
        }
    }
}

/// Tells whether the states are one row unless the user chooses the whole diagram. The messages
/// get its room.
pub(super) fn has_row(run: &Run) -> bool {
    let is_simplified = run.is_free_play() || run.window.is_figure();
    is_simplified && run.scene.lab == Lab::Cache && run.scene.layout.form == Form::Narrow
}

/// Tells whether a cache is down or paused, or has a faulty link.
fn has_fault(run: &Run, cache: &CacheNodeView) -> bool {
    let view = &*run.scene.view;
    let mut links = [&view.cuts, &view.clogged, &view.broken, &view.opening].into_iter().flatten();
    !cache.up || cache.paused || links.any(|(from, to)| [*from, *to].contains(&cache.name))
}

/// Lists the cache and the line of each request in the run's script.
fn requests(run: &Run) -> impl Iterator<Item = (NodeId, u8)> {
    run.session.choices().iter().filter_map(|(_, choice)| match choice {
        Choice::Operate { node, operation } if let Some(it) = operation.get::<Operation>() => {
            Some((*node, it.line().0))
        }
        _ => None,
    })
}

/// Returns the line that the script asks for, or else the cached one, unless there are several.
fn sole_line(run: &Run) -> Option<u8> {
    let mut lines: Vec<u8> = requests(run).map(|(_, line)| line).collect();
    if lines.is_empty() {
        let copies = own(&run.scene.view).caches.iter().flat_map(|cache| &cache.copies);
        lines.extend(copies.map(|copy| copy.line));
    }
    let first = lines.first().copied().unwrap_or(0);
    lines.iter().all(|line| *line == first).then_some(first)
}

/// Tells whether a step asks about a cache, or expects it to have a copy of a line.
fn is_queried(run: &Run, cache: NodeName, line: Line) -> bool {
    let (name, copy) = (cache.to_string(), format!(" {cache} {line}"));
    run.captions.iter().any(|step| {
        let asked = step.ask.as_ref().and_then(Question::query);
        asked.is_some_and(|query| query.split(' ').any(|word| word == name))
            || step.expect.iter().any(|(query, answer)| query.ends_with(&copy) && answer != "I")
    })
}
