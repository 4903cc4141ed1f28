//! The logs in the rows, with the leader's next indexes and the entries that were compared.

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::{PeerView, ServerView};
use lockstep_core::sim::process::NodeId;
use yew::classes;

use crate::player::stage::log_table::columns::{Columns, Wording, compacted};
use crate::player::stage::log_table::rows::repair::{Comparison, Repair, leader};
use crate::shared::geometry::log_rows::LogRows;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, disc, group, list, path, rect, text};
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
        let columns = Columns { indexes: first..=last, left, width, wording: Wording::Term };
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
    fn head(&self, repair: &Repair) -> Item {
        let title = |index: u64, number: String| {
            let is_differing = |it: &Comparison| it.index == index && !it.is_match;
            let (class, font) = match repair.comparisons.iter().any(is_differing) {
                true => ("index differs", Font::BOLD),
                false => ("index", Font::PLAIN),
            };
            let at = Point::new(self.cell(NodeId(0), index).middle(), self.rows.head_height - 9.0);
            // Of numbers that are wider than their columns, every second is written.
            let fits = Font::PLAIN.fits(&number, self.columns.width) || index.is_multiple_of(2);
            Item::from(fits.then(|| text(class, at, font, &number)))
        };
        let fold = |index: u64| title(index, "…".to_owned());
        let before = (self.first() > 1).then(|| fold(self.first() - 1));
        let shown = self.columns.indexes.clone().map(|index| title(index, index.to_string()));
        let after = (self.last() < self.last_index).then(|| fold(self.last() + 1));
        list(before.into_iter().chain(shown).chain(after)).unspoken()
    }

    /// Draws a server's entries and folds.
    fn log(&self, server: &ServerView, peer: Option<&PeerView>, language: Language) -> Item {
        let fold = |index: u64| compacted(self.cell(server.node, index), &["…"]);
        let before = (self.first() > 1 && server.last_index > 0).then(|| fold(0));
        let after = (server.last_index > self.last()).then(|| fold(u64::MAX - 1));
        let shown = self.columns.shown(server);
        let next = peer.map(|PeerView { next_index, .. }| say!(language, "nextIndex {next_index}"));
        let said = language.with_semicolons(shown.map(|it| language.log_entry(it)).chain(next));
        let log = self.rows.server(server.node.0).log;
        let entries = self.columns.entries(language, server, log.inset(0.0, -1.0));
        group("log-row", [before.into(), after.into(), entries])
            .with("role", "img")
            .named(language.with_label(&server.name, &said))
    }

    /// Draws the arrow below the entry that the leader will send to a server next.
    fn next_index(&self, server: &ServerView, index: u64) -> Item {
        let cell = self.cell(server.node, index);
        let is_vacant = index > server.last_index && server.last_index + 1 >= self.first();
        let tip = Point::new(cell.middle(), cell.bottom() - 1.5);
        group(
            "next-index",
            [is_vacant.then(|| outline(cell)).into(), path("glides", ARROW).at(tip)],
        )
        .key(server.node.0)
        .with("data-index", index.to_string())
    }

    /// Outlines the two entries that a follower has compared, and puts = or ≠ on its own.
    fn comparison(&self, comparison: &Comparison) -> Item {
        let Comparison { sender, follower, index, own_index, is_match } = *comparison;
        let own = self.cell(follower, own_index);
        let sign = if is_match { "M-3.5-1.6h7m-7 3.2h7" } else { "M-3.5-1.6h7m-7 3.2h7M2-4-2 4" };
        let sign = list([disc("", Point::ORIGIN, 6.5), path("", sign)]);
        let parts = [
            outline(self.cell(sender, index)),
            outline(own),
            sign.at(Point::new(own.left, own.top)),
        ];
        group(classes!("compared", (!is_match).then_some("differs")), parts)
    }

    /// Shades the column of a mismatch.
    fn stripe(&self, index: u64) -> Item {
        let (top, bottom) = (self.rows.head_height - 18.0, self.rows.bottom());
        let Area { left, width, .. } = self.cell(NodeId(0), index);
        outline(Area::new(left - 1.0, top, width + 2.0, bottom - top))
    }
}

/// Draws the indexes, each server's log and the marks of the repair.
pub(super) fn logs(run: &Run, rows: &LogRows, repair: &Repair, language: Language) -> Item {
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
    let mismatch = repair
        .comparisons
        .iter()
        .rfind(|it| !it.is_match && it.index == it.own_index && !rows.is_stacked);
    list([
        group("stripe", mismatch.map(|it| window.stripe(it.index))),
        window.head(repair),
        list(logs),
        group("just-stored", stored.map(outline)),
        list(repair.comparisons.iter().map(|it| window.comparison(it))),
        list(arrows),
    ])
}

/// Draws an outline or a tint, which hides nothing.
pub(super) fn outline(area: Area) -> Item {
    rect("", area, 3.0).role(Role::Hollow)
}
