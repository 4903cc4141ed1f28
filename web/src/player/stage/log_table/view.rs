//! The drawing of the log table.

use std::ops::RangeInclusive;

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::{EntryView, PeerView, ServerView};
use lockstep_core::scenario::show::Detail;
use yew::prelude::*;

use crate::player::stage::drawn::{fitted, width, word};
use crate::player::stage::log_table::{Summary, asked, summary};
use crate::player::stage::server::{command, preset_key, state, term_class};
use crate::shared::geometry::log_table::{HEAD_HEIGHT, LogTable, TWO_LINES_HEIGHT};
use crate::shared::geometry::{Area, Point};
use crate::shared::run::Run;
use crate::shared::ui::icons::state_class;
use crate::shared::words::number::{real, tenths, whole};
use crate::shared::words::{Language, say, tr};

/// The width of the column of names.
pub(crate) const NAME_WIDTH: f64 = 42.0;
/// The width of the last column, for five names or two values.
const SUMMARY_WIDTH: f64 = 96.0;
/// The least and the greatest width of a column whose entries show their commands.
const COMMAND_WIDTHS: [f64; 2] = [44.0, 58.0];
/// The least and the greatest width of a column whose entries show only their terms.
const TERM_WIDTHS: [f64; 2] = [24.0, 40.0];

/// The columns of the table at one moment.
pub(super) struct Columns {
    /// The log indexes that are shown: the newest ones, or all of them and some empty columns.
    pub(super) indexes: RangeInclusive<u64>,
    pub(super) left: f64,
    pub(super) width: f64,
    pub(super) summary: Option<Summary>,
}

impl Columns {
    fn of(run: &Run, area: Area) -> Self {
        let (view, summary) = (&run.scene.view, summary(run));
        let [least, greatest] = if summary.is_some() { COMMAND_WIDTHS } else { TERM_WIDTHS };
        let room = area.width - NAME_WIDTH - summary.map_or(0.0, |_| SUMMARY_WIDTH);
        let fitting = |width: f64| u64::try_from(whole((room / width).floor())).unwrap_or(0).max(1);
        let first = (view.last_index + 1).saturating_sub(fitting(least)).max(view.first_index);
        let count = (view.last_index + 1 - first).max(fitting(greatest));
        let (left, width) = (area.left + NAME_WIDTH, room / real(count));
        Self { indexes: first..=first + count - 1, left, width, summary }
    }

    /// Returns the left edge of an index's column.
    fn left_of(&self, index: u64) -> f64 {
        self.left + self.width * real(index - self.indexes.start())
    }

    /// Returns the left edge of the text in the last column.
    fn summary_left(&self) -> f64 {
        self.left_of(self.indexes.end() + 1) + 7.0
    }
}

/// Draws the table, if the run's layout has one.
pub(crate) fn table(run: &Run, language: Language) -> Option<Html> {
    let (view, LogTable { area, row_height }) = (&run.scene.view, *run.scene.layout.log_table()?);
    let columns = Columns::of(run, area);
    let head_y = area.top + HEAD_HEIGHT - 5.0;
    let index = |(place, index): (usize, u64)| {
        let at = Point::new(columns.left_of(index) + columns.width / 2.0, head_y);
        let text = fitted("index", at, &index.to_string(), columns.width - 3.0);
        html! { <g key={place}>{ text }</g> }
    };
    let summary_title = columns.summary.map(|summary| {
        let title = match summary {
            Summary::Members => language.known_members(),
            Summary::Applied => language.applied_values(),
        };
        word("title", Point::new(columns.summary_left(), head_y), title)
    });
    let peers = named_peers(run);
    let rows = (0_u32..).zip(&view.servers).map(|(nth, server)| {
        let top = area.top + HEAD_HEIGHT + row_height * f64::from(nth);
        let peer = peers.iter().find(|peer| peer.name == server.name);
        row(language, &columns, server, peer, Area { top, height: row_height, ..area })
    });
    let footnote = preset_key(language, view, *columns.indexes.start())
        .filter(|_| columns.summary.is_some())
        .map(|text| {
            fitted("title", Point::new(area.left, area.bottom() + 13.0), &text, area.width)
        });
    let below = Area { top: area.bottom() + 2.0, height: TWO_LINES_HEIGHT - 2.0, ..area };
    let asked = asked::at_cursor(run).map(|terms| asked_row(language, &columns, &terms, below));
    Some(html! {
        <g class="log-table" role="group" aria-label={language.log_table()}>
            { key(language, area) }
            <g aria-hidden="true">
                { word("title", Point::new(area.left, head_y), language.log_index()) }
                <g>{ for columns.indexes.clone().enumerate().map(index) }</g>
                <g>{ for summary_title }</g>
            </g>
            <g>{ for rows }</g>
            <g>{ for asked.or(footnote) }</g>
        </g>
    })
}

/// Returns the leader's records of its followers, if the step shows `nextIndex`.
fn named_peers(run: &Run) -> &[PeerView] {
    let view = &run.scene.view;
    let is_named = run.caption().is_some_and(|step| step.shows(Detail::NextIndex));
    match view.servers.iter().find(|server| Some(server.name) == view.situation.leader) {
        Some(leader) if is_named => &leader.peers,
        _ => &[],
    }
}

/// Draws a committed and an uncommitted sample entry, each with its meaning.
fn key(language: Language, area: Area) -> Html {
    let sample = |class: &'static str, left: f64, meaning: &str| {
        let cell = Area::new(left, area.top + 5.0, 38.0, 18.0);
        html! {
            <g class={classes!("cell", class)}>
                { rectangle(cell) }
                { word("", Point::new(cell.middle(), cell.top + 13.0), tr!(language, "term")) }
                { word("title", Point::new(left + 42.0, cell.top + 13.0), meaning) }
            </g>
        }
    };
    let committed = tr!(language, "committed");
    html! {
        <g class="samples" aria-hidden="true">
            { sample("committed", area.left, committed) }
            { sample("stored", area.left + 54.0 + width(committed), language.only_stored()) }
        </g>
    }
}

/// Draws one server's snapshot and entries, in the line of `area`.
pub(super) fn entries(
    language: Language,
    columns: &Columns,
    server: &ServerView,
    area: Area,
) -> Html {
    let (first, baseline) = (*columns.indexes.start(), area.top + area.height / 2.0 + 4.3);
    let cells = |from: u64, count: u64| {
        let (left, width) = (columns.left_of(from), columns.width * real(count));
        Area::new(left + 1.0, area.top + 1.0, width - 2.0, area.height - 2.0)
    };
    let shown = server.log.iter().filter(|entry| columns.indexes.contains(&entry.index));
    let entries = shown.map(|entry| {
        let command = columns.summary.and_then(|_| command(language, entry));
        cell(entry, command, cells(entry.index, 1), entry.index - first)
    });
    let snapshot = (server.first_index > first).then(|| {
        let bar = cells(first, server.first_index.min(columns.indexes.end() + 1) - first);
        let name = tr!(language, "snapshot");
        let short = tr!(language, "snap.");
        let name = if bar.width < width(name) * 0.9 { short } else { name };
        let name = fitted("", Point::new(bar.middle(), baseline), name, bar.width - 4.0);
        html! { <g class="cell compacted">{ rectangle(bar) }{ name }</g> }
    });
    // A log that ends before the first column must not look empty.
    let end = (1..first).contains(&server.last_index).then(|| {
        let text = language.log_ends_at(server.last_index);
        word("title", Point::new(columns.left + 2.0, baseline), &text)
    });
    html! { <><g>{ for snapshot.or(end) }</g><g>{ for entries }</g></> }
}

/// Draws one server's name, log and summary. With `peer`, a free line of the summary has its
/// `nextIndex`.
fn row(
    language: Language,
    columns: &Columns,
    server: &ServerView,
    peer: Option<&PeerView>,
    area: Area,
) -> Html {
    let baseline = area.top + area.height / 2.0 + 4.3;
    let shown = server.log.iter().filter(|entry| columns.indexes.contains(&entry.index));
    let mut lines = columns.summary.map_or_else(Vec::new, |summary| summary_lines(summary, server));
    let peer = peer.filter(|_| columns.summary.is_some() && lines.len() < 2);
    lines.extend(peer.map(|PeerView { next_index, .. }| say!(language, "nextIndex {next_index}")));
    let top_line = if lines.len() > 1 { baseline - 6.5 } else { baseline };
    let texts = (0_u8..).zip(&lines).map(|(nth, line)| {
        let at = Point::new(columns.summary_left(), top_line + 13.0 * f64::from(nth));
        html! { <g key={nth}>{ fitted("summary", at, line, SUMMARY_WIDTH - 7.0) }</g> }
    });
    let said = shown.map(|entry| language.log_entry(entry));
    let said = language.with_semicolons(said.chain(lines.iter().cloned()));
    let rule = format!("M{} {}h{}", tenths(area.left), tenths(area.top), tenths(area.width));
    html! {
        <g
            key={server.name.to_string()}
            class={classes!("log-row", state_class(state(server)))}
            role="img"
            aria-label={language.with_label(&server.name, &said)}
        >
            <path class="rule" d={rule} />
            { word("owner", Point::new(area.left, baseline), &server.name.to_string()) }
            { entries(language, columns, server, area) }
            <g>{ for texts }</g>
        </g>
    }
}

/// Draws the log that a question asks about, with dashed entries.
fn asked_row(language: Language, columns: &Columns, terms: &[u64], area: Area) -> Html {
    let baseline = area.centre().y + 4.3;
    let entry = |(index, term): (u64, &u64)| {
        let cell = Area { left: columns.left_of(index) + 1.0, width: columns.width - 2.0, ..area };
        html! {
            <g key={index} class={classes!("cell", term_class(*term))}>
                { rectangle(cell) }
                { word("entry-term", Point::new(cell.middle(), baseline), &term.to_string()) }
            </g>
        }
    };
    let entries = (1..).zip(terms).filter(|(index, _)| columns.indexes.contains(index));
    html! {
        <g class="log-row asked-log" role="img" aria-label={language.asked_log()}>
            { word("owner", Point::new(area.left, baseline), "?") }
            <g>{ for entries.map(entry) }</g>
        </g>
    }
}

/// Draws an entry: its term, and its command below that. It is keyed by its column, so that no
/// elements are created when the log moves on.
fn cell(entry: &EntryView, command: Option<String>, area: Area, column: u64) -> Html {
    let state = if entry.committed { "committed" } else { "stored" };
    let (x, middle) = (area.middle(), area.top + area.height / 2.0);
    let term_y = if command.is_some() { middle - 1.8 } else { middle + 4.3 };
    let command =
        command.map(|text| fitted("", Point::new(x, middle + 10.0), &text, area.width - 3.0));
    html! {
        <g key={column} class={classes!("cell", state, term_class(entry.term))}>
            { rectangle(area) }
            { fitted("entry-term", Point::new(x, term_y), &entry.term.to_string(), area.width) }
            { command.unwrap_or_default() }
        </g>
    }
}

pub(super) fn rectangle(area: Area) -> Html {
    let [x, y, width, height] = [area.left, area.top, area.width, area.height].map(tenths);
    html! { <rect {x} {y} {width} {height} rx="3" /> }
}

/// Returns at most two lines for the last column. A joint configuration has the old voters in the
/// first line and the new ones in the second.
pub(super) fn summary_lines(summary: Summary, server: &ServerView) -> Vec<String> {
    let names =
        |names: &[NodeName]| names.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
    let members = &server.members;
    match summary {
        Summary::Members if members.outgoing.is_empty() => vec![names(&members.voters)],
        Summary::Members => vec![names(&members.outgoing), format!("+ {}", names(&members.voters))],
        // A crash empties the store.
        Summary::Applied if !server.up => Vec::new(),
        Summary::Applied => {
            let values = server.store.iter().map(|(key, value)| format!("{key}={value}"));
            let values: Vec<_> = values.collect();
            values.chunks(values.len().div_ceil(2).max(1)).map(|line| line.join(" ")).collect()
        }
    }
}
