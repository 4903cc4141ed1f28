//! The logs in the rows, with the leader's next indexes and the entries that were compared.

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::{PeerView, ServerView};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::stage::drawn::{fitted, word};
use crate::player::stage::log_table::rows::BASELINE;
use crate::player::stage::log_table::rows::repair::{Comparison, Repair, leader};
use crate::player::stage::log_table::view::{Columns, entries, rectangle};
use crate::player::stage::message::translate;
use crate::shared::geometry::log_rows::LogRows;
use crate::shared::geometry::{Area, Point};
use crate::shared::run::Run;
use crate::shared::words::number::{real, whole};
use crate::shared::words::{Language, say};

/// The least width of a column, in a wide table and in a narrow one.
const LEAST_WIDTHS: [f64; 2] = [22.0, 17.0];
/// The greatest width of a column.
const GREATEST_WIDTH: f64 = 28.0;
/// The most entries of each log that are read to show a repair far from the logs' end.
const MAX_READ: u64 = 200;
/// The arrow of a next index, with its tip at the origin.
pub(super) const ARROW: &str = "M0 0l6.5 9h-13z";

/// The table's columns. The entries before and after them are each folded into one more column.
struct Window<'a> {
    rows: &'a LogRows,
    columns: Columns,
    last_index: u64,
}

impl<'a> Window<'a> {
    /// Chooses the columns: the end of the logs, or else the entries round `focus`.
    fn of(view: &LabView, rows: &'a LogRows, focus: Option<u64>) -> Self {
        let log = rows.server(0).log;
        let fitting = |width: f64| u64::try_from(whole((log.width / width).floor())).unwrap_or(0);
        let most = fitting(LEAST_WIDTHS[usize::from(rows.is_stacked)]).max(5);
        // A next index may lie after the longest log.
        let end = view.last_index + 1;
        let mut first = view.servers.iter().map(|it| it.first_index).min().unwrap_or(1);
        if end + 1 - first + u64::from(first > 1) > most {
            first = end + 2 - most;
        }
        let focus = focus.filter(|focus| *focus < first && end - first + 2 >= most);
        let focus = focus.filter(|focus| end - focus < MAX_READ);
        if let Some(focus) = focus {
            first = focus.saturating_sub(2).max(1);
        }
        let folds = u64::from(first > 1);
        let count = (end + 1 - first + folds).max(fitting(GREATEST_WIDTH)).min(most);
        let width = log.width / real(count);
        let mut last = first + count - folds - 1;
        last -= u64::from(last < view.last_index);
        let left = log.left + width * real(folds);
        let columns = Columns { indexes: first..=last, left, width, summary: None };
        Self { rows, columns, last_index: view.last_index }
    }

    fn first(&self) -> u64 {
        *self.columns.indexes.start()
    }

    fn last(&self) -> u64 {
        *self.columns.indexes.end()
    }

    /// Returns the cell of an index in a server's row, or the fold that hides it.
    fn cell(&self, server: NodeId, index: u64) -> Area {
        let Columns { left, width, .. } = self.columns;
        let place = real(index.clamp(self.first() - 1, self.last() + 1) + 1 - self.first()) - 1.0;
        Area {
            left: left + width * place + 1.0,
            width: width - 2.0,
            ..self.rows.server(server.0).log
        }
    }

    /// Draws the line of indexes.
    fn head(&self, repair: &Repair) -> Html {
        let title = |index: u64, text: String| {
            let is_differing = |it: &Comparison| it.index == index && !it.is_match;
            let class =
                if repair.comparisons.iter().any(is_differing) { "index differs" } else { "index" };
            let at = Point::new(self.cell(NodeId(0), index).middle(), self.rows.head_height - 5.0);
            let text = fitted(class, at, &text, self.columns.width - 1.0);
            html! { <g key={index + 1 - self.first()}>{ text }</g> }
        };
        let fold = |index: u64| title(index, "…".to_owned());
        let before = (self.first() > 1).then(|| fold(self.first() - 1));
        let shown = self.columns.indexes.clone().map(|index| title(index, index.to_string()));
        let after = (self.last() < self.last_index).then(|| fold(self.last() + 1));
        html! { <g aria-hidden="true">{ for before.into_iter().chain(shown).chain(after) }</g> }
    }

    /// Draws a server's entries and folds.
    fn log(&self, server: &ServerView, peer: Option<&PeerView>, language: Language) -> Html {
        let fold = |index: u64, text: &str| {
            let cell = self.cell(server.node, index);
            let text = word("", Point::new(cell.middle(), cell.centre().y + BASELINE), text);
            html! { <g key={index} class="cell compacted">{ rectangle(cell) }{ text }</g> }
        };
        let before = (self.first() > 1 && server.last_index > 0).then(|| fold(0, "…"));
        let after = (server.last_index > self.last()).then(|| fold(u64::MAX - 1, "…"));
        let shown = server.log.iter().filter(|it| self.columns.indexes.contains(&it.index));
        let next = peer.map(|PeerView { next_index, .. }| say!(language, "nextIndex {next_index}"));
        let said = language.with_semicolons(shown.map(|it| language.log_entry(it)).chain(next));
        let log = self.rows.server(server.node.0).log;
        let line = Area { top: log.top - 1.0, height: log.height + 2.0, ..log };
        html! {
            <g
                key={server.node.0}
                class="log-row"
                role="img"
                aria-label={language.with_label(&server.name, &said)}
            >
                <g>{ for before.into_iter().chain(after) }</g>
                { entries(language, &self.columns, server, line) }
            </g>
        }
    }

    /// Draws the arrow below the entry that the leader will send to a server next.
    fn next_index(&self, server: &ServerView, index: u64) -> Html {
        let cell = self.cell(server.node, index);
        let is_vacant = index > server.last_index && server.last_index + 1 >= self.first();
        let tip = Point::new(cell.middle(), cell.bottom() - 1.5);
        html! {
            <g key={server.node.0} class="next-index" data-index={index.to_string()}>
                <g>{ for is_vacant.then(|| rectangle(cell)) }</g>
                <path class="glides" d={ARROW} transform={translate(tip)} />
            </g>
        }
    }

    /// Outlines the two entries that a follower has compared, and puts = or ≠ on its own.
    fn comparison(&self, comparison: &Comparison) -> Html {
        let Comparison { leader, follower, index, is_match } = *comparison;
        let own = self.cell(follower, index);
        let sign = if is_match { "M-3.5-1.6h7m-7 3.2h7" } else { "M-3.5-1.6h7m-7 3.2h7M2-4-2 4" };
        html! {
            <g key={follower.0} class={classes!("compared", (!is_match).then_some("differs"))}>
                { rectangle(self.cell(leader, index)) }
                { rectangle(own) }
                <g transform={translate(Point::new(own.left, own.top))}>
                    <circle r="6.5" />
                    <path d={sign} />
                </g>
            </g>
        }
    }

    /// Shades the column of a mismatch.
    fn stripe(&self, index: u64) -> Html {
        let (top, bottom) = (self.rows.head_height - 18.0, self.rows.bottom());
        let Area { left, width, .. } = self.cell(NodeId(0), index);
        rectangle(Area::new(left - 1.0, top, width + 2.0, bottom - top))
    }
}

/// Draws the indexes, each server's log and the marks of the repair.
pub(super) fn logs(run: &Run, rows: &LogRows, repair: &Repair, language: Language) -> Html {
    let window = Window::of(&run.scene.view, rows, repair.focus);
    let is_beyond = window.first() < run.scene.view.first_index && !run.session.is_travelling();
    let longer = is_beyond.then(|| run.session.view(window.last_index + 1 - window.first()));
    let view = longer.as_ref().unwrap_or(&run.scene.view);
    let peer = |server: &ServerView| leader(view)?.peers.iter().find(|it| it.name == server.name);
    let logs = view.servers.iter().map(|server| window.log(server, peer(server), language));
    let arrows =
        view.servers.iter().filter_map(|it| Some(window.next_index(it, peer(it)?.next_index)));
    let stored = view.servers.iter().filter_map(|server| {
        let own = repair.stored.iter().filter(|(node, _)| *node == server.node);
        own.map(|(node, index)| window.cell(*node, *index)).reduce(Area::union)
    });
    let mismatch = repair.comparisons.iter().rfind(|it| !it.is_match && !rows.is_stacked);
    html! {
        <>
            <g class="stripe">{ for mismatch.map(|it| window.stripe(it.index)) }</g>
            { window.head(repair) }
            <g>{ for logs }</g>
            <g class="just-stored">{ for stored.map(rectangle) }</g>
            <g>{ for repair.comparisons.iter().map(|it| window.comparison(it)) }</g>
            <g>{ for arrows }</g>
        </>
    }
}
