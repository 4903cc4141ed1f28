//! The drawing of the log table.

use lockstep_core::lab::view::{EntryView, PeerView, RoleView, ServerView};
use lockstep_core::lab::{LabView, NodeName};
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::process::NodeId;
use yew::{Html, classes, component, html};

use crate::player::stage::copies::{holders, tally};
use crate::player::stage::log_table::columns::{Columns, Wording};
use crate::player::stage::log_table::contents::Contents;
use crate::player::stage::log_table::{Summary, key};
use crate::player::stage::server::{state, term_class};
use crate::player::stage::view::NAMED;
use crate::shared::geometry::log_table::{LINE_HEIGHT, LogTable};
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{
    Font, Item, Role, fitted, group, line, list, paragraph, raw, rect, signs, svg, text,
};
use crate::shared::run::{Run, Selection};
use crate::shared::ui::icons::state_class;
use crate::shared::words::liars::copy_name;
use crate::shared::words::number::{real, whole};
use crate::shared::words::{Language, say, tr};

/// The width of the column of names, with the sign of folded entries.
pub(crate) const NAME_WIDTH: f64 = 35.0;
/// The least width of a column whose entries show their commands, and that of one with only terms.
const LEAST_WIDTHS: [f64; 2] = [52.0, 23.0];
/// The width to which columns of terms grow.
const AMPLE_TERM_WIDTH: f64 = 36.0;
/// The width beyond which a command is cut.
const GREATEST_WIDTH: f64 = 92.0;
/// The fewest columns of which the last stays free for the count of copies.
const MIN_COLUMNS_WITH_TALLY: u64 = 5;

/// The row of a server, or of one copy of a split server.
struct Row<'a> {
    name: String,
    server: &'a ServerView,
    area: Area,
    /// The lines of the last column.
    summary: Vec<String>,
}

/// Draws the table, if the run's layout has one. While the laboratory plays, nothing needs the
/// table's bounds, so it is built only when its contents change.
pub(crate) fn table(run: &Run, language: Language) -> Option<Item> {
    let contents = Contents::of(run, language)?;
    let is_playing = run.player.is_playing() && !run.is_told();
    Some(if is_playing { raw(html! { <Table ..contents /> }) } else { draw(&contents) })
}

#[component]
fn Table(contents: &Contents) -> Html {
    svg(draw(contents))
}

fn draw(contents: &Contents) -> Item {
    let Contents { language, summary, selection, without, named, .. } = *contents;
    let draws = |part| !without.contains(part);
    let Contents { table, twins, peers, asked, .. } = contents;
    let (view, top) = (&*contents.logs.0, table.row(0));
    let wording = match summary {
        None => Wording::Term,
        Some(_) if draws(Element::Terms) => Wording::with_commands(top.height),
        Some(_) => Wording::Command,
    };
    let summary = summary.filter(|it| *it != Summary::Applied || draws(Element::Applied));
    let mut rows = rows(view, twins, table);
    let (mut last_width, title) = (0.0, summary.map(|it| it.title(language, without.is_empty())));
    if let Some(summary) = summary {
        for row in &mut rows {
            row.summary = last_column(language, summary, wording, row.server, peers);
        }
        let widths = rows.iter().flat_map(|row| &row.summary).map(|it| Font::PLAIN.width(it));
        let widest = widths.fold(Font::BOLD.width(title.unwrap_or_default()), f64::max);
        // Grow in steps, so that the columns stand still while values change.
        last_width = ((widest / 16.0).ceil() * 16.0 + 4.0).min(0.42 * top.width);
    }
    let logs =
        Area { left: top.left + NAME_WIDTH, width: top.width - NAME_WIDTH - last_width, ..top };
    let columns = columns(language, view, wording, logs, asked.as_ref().map_or(0, Vec::len));
    let is_selected = |row: &&Row<'_>| selection == Some(Selection::Node(row.server.node));
    let band = |row: &Row<'_>| rect("selected-row", row.area.inset(-4.0, 0.0), 4.0);
    let leaders = view.servers.iter().filter(|it| it.up && it.role == RoleView::Leader);
    let below = table.row(view.servers.len());
    let mark = |index: u64| {
        let column = columns.cell(top.shifted(0.0, -LINE_HEIGHT), index);
        let column = column.union(columns.cell(below.shifted(0.0, -below.height), index));
        rect(NAMED, column.inset(-3.0, -2.0), 6.0).role(Role::Hollow)
    };
    let last_numbered = if draws(Element::Unused) { u64::MAX } else { view.last_index };
    let parts = [
        rect("log-card", table.area, 9.0).role(Role::Body),
        list(rows.iter().filter(is_selected).map(band)),
        named.filter(|index| columns.indexes.contains(index)).map(mark).into(),
        head(language, &columns, top, title, last_numbered),
        list(rows.iter().map(|row| row.draw(language, &columns, last_width))),
        list(contents.replaced.iter().filter_map(|it| strike(&rows, &columns, *it))),
        list(rows.windows(2).filter_map(|two| border(view, &two[0], &two[1]))),
        list(
            leaders
                .filter(|_| draws(Element::Copies))
                .filter_map(|it| majority(language, view, table, &columns, it)),
        ),
        asked.as_ref().map(|terms| asked_row(language, &columns, terms, below)).into(),
        draws(Element::Key).then(|| key::draw(language, view, table, &columns)).into(),
    ];
    group("log-table", parts).with("role", "group").named(language.log_table())
}

fn rows<'a>(view: &'a LabView, twins: &'a [ServerView], table: &LogTable) -> Vec<Row<'a>> {
    let mut rows = Vec::new();
    for server in &view.servers {
        let area = table.row(server.node.index());
        let mut add =
            |name, server, area| rows.push(Row { name, server, area, summary: Vec::new() });
        if let Some(twin) = twins.iter().find(|twin| twin.node == server.node) {
            add(copy_name(server.name, 0), server, area);
            add(copy_name(server.name, 1), twin, area.shifted(0.0, area.height));
        } else {
            add(server.name.to_string(), server, area);
        }
    }
    rows
}

/// Chooses the columns that fill the width of `area`. Long logs show their end. `asked` is the
/// length of the log that a question asks about.
fn columns(
    language: Language,
    view: &LabView,
    wording: Wording,
    area: Area,
    asked: usize,
) -> Columns {
    let is_term = wording == Wording::Term;
    let fitting = |width: f64| u64::try_from(whole((area.width / width).floor())).unwrap_or(0);
    let index_width = Font::PLAIN.width(&view.last_index.to_string()) + 4.0;
    let least = LEAST_WIDTHS[usize::from(is_term)].max(index_width);
    let is_recent = |entry: &&EntryView| entry.index + fitting(least) > view.last_index;
    let recent = view.servers.iter().flat_map(|server| &server.log).filter(is_recent);
    let needed = recent.map(|entry| wording.width(language, entry)).fold(least, f64::max);
    let most = fitting(needed.min(GREATEST_WIDTH)).max(1);
    let is_long = view.last_index > most && most >= MIN_COLUMNS_WITH_TALLY && !is_term;
    let first =
        (view.last_index + 1 + u64::from(is_long)).saturating_sub(most).max(view.first_index);
    let used = (view.last_index.max(asked as u64) + 1 - first).max(fitting(AMPLE_TERM_WIDTH));
    let count = if is_term { used.clamp(1, most) } else { most };
    let width = area.width / real(count);
    Columns { indexes: first..=first + count - 1, left: area.left, width, wording }
}

/// Draws the titles, and the indexes up to `last_index`, above the first row.
fn head(
    language: Language,
    columns: &Columns,
    row: Area,
    last_title: Option<&str>,
    last_index: u64,
) -> Item {
    let at = |x: f64| Point::new(x, row.top - LINE_HEIGHT / 2.0 + 1.0);
    let index = |index: u64| {
        text("index", at(columns.cell(row, index).middle()), Font::PLAIN, &index.to_string())
    };
    list([
        text("", at(row.left), Font::BOLD.start(), tr!(language, "Log", context = "of a server")),
        list(columns.indexes.clone().filter(|it| *it <= last_index).map(index)),
        last_title.map(|title| text("", at(row.right()), Font::BOLD.end(), title)).into(),
    ])
    .unspoken()
}

/// Returns a server's summary and its `nextIndex` among `peers`, in the lines that its row has.
fn last_column(
    language: Language,
    summary: Summary,
    wording: Wording,
    server: &ServerView,
    peers: &[PeerView],
) -> Vec<String> {
    let mut lines = summary.lines(server);
    let peer = peers.iter().find(|peer| peer.name == server.name && lines.len() < 2);
    lines.extend(peer.map(|PeerView { next_index, .. }| say!(language, "nextIndex {next_index}")));
    if wording != Wording::TwoLines && lines.len() > 1 { vec![lines.join(" ")] } else { lines }
}

impl Row<'_> {
    /// Draws the name, the log, and the last column in the width `last_width`.
    fn draw(&self, language: Language, columns: &Columns, last_width: f64) -> Item {
        let Self { name, server, area, summary } = self;
        let (first, at) = (*columns.indexes.start(), |x: f64| Point::new(x, area.centre().y));
        let is_folded = first > 1 && server.last_index > 0 && server.first_index <= first;
        let fold = || text("title", at(columns.left), Font::PLAIN.end(), "…");
        let vacant = columns.indexes.clone().filter(|index| *index > server.last_index);
        let vacant = vacant.map(|index| rect("", columns.cell(*area, index), 3.0));
        let line = |(nth, line): (u8, &String)| {
            let drop = 13.0 * (f64::from(nth) + 0.5 - real(summary.len() as u64) / 2.0);
            let end = at(area.right()).shifted(0.0, drop);
            fitted("summary", end, Font::PLAIN.end(), &[line], last_width - 4.0)
        };
        let parts = [
            text("owner", at(area.left), Font::BOLD.sized(13.0).start(), name),
            is_folded.then(fold).into(),
            group("no-entry", vacant),
            columns.entries(language, server, *area),
            list((0..).zip(summary).map(line)),
        ];
        let said = columns.shown(server).map(|entry| language.log_entry(entry));
        let said = language.with_semicolons(said.chain(summary.iter().cloned()));
        group(classes!("log-row", state_class(state(server))), parts)
            .role(Role::Node(server.name))
            .with("role", "img")
            .named(language.with_label(name, &said))
    }
}

/// Strikes out the entries of a server's log from an index on.
fn strike(rows: &[Row<'_>], columns: &Columns, (node, from): (NodeId, u64)) -> Option<Item> {
    let row = rows.iter().find(|row| row.server.node == node)?;
    let first = from.max(*columns.indexes.start());
    let last = row.server.last_index.min(*columns.indexes.end());
    let area = columns.cell(row.area, first).union(columns.cell(row.area, last));
    let [from, to] = [area.left, area.right()].map(|x| Point::new(x, area.centre().y));
    (first <= last).then(|| line("struck-entries", Lane::straight(from, to)))
}

/// Draws the line of a partition between two rows, if no server has a link to both.
fn border(view: &LabView, upper: &Row<'_>, lower: &Row<'_>) -> Option<Item> {
    let is_cut = |one: NodeName, row: &Row<'_>| {
        view.cuts.contains(&(one, row.server.name)) && view.cuts.contains(&(row.server.name, one))
    };
    let is_parted = view.servers.iter().all(|it| is_cut(it.name, upper) || is_cut(it.name, lower));
    let [from, to] = [lower.area.left, lower.area.right()].map(|x| Point::new(x, lower.area.top));
    is_parted.then(|| line("row-divide", Lane::straight(from, to)))
}

/// Marks the copies of a leader's last entry, and counts them behind it if there is room.
fn majority(
    language: Language,
    view: &LabView,
    table: &LogTable,
    columns: &Columns,
    leader: &ServerView,
) -> Option<Item> {
    // A liar's entries can differ although their indexes and terms agree.
    let entry = columns.shown(leader).last().filter(|_| view.liars.is_empty())?;
    // Beside a new leader, the copies of an old commit would read as its votes.
    if entry.committed && entry.term < leader.current_term {
        return None;
    }
    let (row, holders) = (table.row(leader.node.index()), holders(view, leader, entry));
    let (count, x) =
        (tally(language, leader, &holders), columns.cell(row, entry.index).right() + 2.5);
    let pill = Area::new(x, row.centre().y - 8.0, Font::BOLD.width(&count) + 9.0, 16.0);
    let bar = |server: &&ServerView| {
        let row = table.row(server.node.index());
        line("", Lane::straight(Point::new(x, row.top), Point::new(x, row.bottom())))
    };
    let parts = [
        list(holders.iter().map(bar)),
        rect("", pill, 8.0).role(Role::Sign),
        text("", pill.centre(), Font::BOLD, &count),
    ];
    let fits = pill.right() <= columns.cell(row, *columns.indexes.end()).right() + 5.0;
    fits.then(|| group(classes!("log-copies", entry.committed.then_some("is-enough")), parts))
}

/// Draws the log that a question asks about, with dashed entries. An ellipsis marks a cut end.
fn asked_row(language: Language, columns: &Columns, terms: &[u64], row: Area) -> Item {
    let entry = |(index, term): (u64, &u64)| {
        let cell = columns.cell(row, index);
        if index == *columns.indexes.end() && index < terms.len() as u64 {
            return text("title", cell.centre(), Font::PLAIN, "…");
        }
        let number = text("entry-term", cell.centre(), Font::BOLD, &term.to_string());
        signs::entry(cell, false, number).class(term_class(*term))
    };
    let entries = (1..).zip(terms).filter(|(index, _)| columns.indexes.contains(index));
    let name = if *columns.indexes.start() > 1 { "? …" } else { "?" };
    let parts = [paragraph("", row, Font::BOLD.start(), &[name]), list(entries.map(entry))];
    group("log-row asked-log", parts).with("role", "img").named(language.asked_log())
}
