//! The parts of the table round its rows: bands, titles, the line of replies, and the key.

use lockstep_core::lab::view::ServerView;

use crate::player::stage::log_table::rows::logs::{ARROW, outline};
use crate::player::stage::log_table::rows::repair::{Repair, leader};
use crate::player::stage::log_table::rows::{inboxes, labels};
use crate::shared::geometry::log_rows::{GUTTER, LogRows, ServerRow};
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{Font, Item, group, line, list, path, signs, text};
use crate::shared::run::Run;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say, tr};

/// The width at the right of the key that is left for the hint that logs can be edited.
pub(crate) const EDIT_HINT_WIDTH: f64 = 135.0;
/// The type of explanations.
const FONT: Font = Font::PLAIN.start();

/// Shades the leader's row, and draws the lines between the rows. The line between two servers that
/// cannot reach each other is that of a partition.
pub(super) fn bands(run: &Run, rows: &LogRows) -> Item {
    let view = &run.scene.view;
    let band = leader(view).map(|leader| outline(rows.server(leader.node.0).whole));
    let rule = |(index, server): (usize, &ServerView)| {
        let is_cut = |next: &ServerView| {
            [(server.name, next.name), (next.name, server.name)]
                .iter()
                .all(|it| view.cuts.contains(it))
        };
        let class =
            if view.servers.get(index + 1).is_some_and(is_cut) { "divide-line" } else { "rule" };
        let y = rows.server(server.node.0).whole.bottom();
        line(class, Lane::straight(Point::new(0.0, y), Point::new(rows.width, y)))
    };
    list([group("band", band), list(view.servers.iter().enumerate().map(rule))])
}

/// Draws the line that leads from each waiting reply to its receiver.
pub(super) fn wires(run: &Run, rows: &LogRows, language: Language) -> Item {
    let view = &run.scene.view;
    let inboxes = inboxes::of(run).filter(|_| !rows.is_stacked).map(|it| it.inboxes);
    let inboxes = inboxes.unwrap_or_default();
    let wire = |server: &ServerView| {
        let ServerRow { inbox, disc, .. } = rows.server(server.node.0);
        let (x, y) = (tenths(GUTTER / 2.0 - 1.0), disc.centre().y);
        let replies = inboxes.iter().filter(|it| it.node == server.node && it.from.is_some());
        let branch = |slot: &Area| {
            let [from_x, from_y, y] = [slot.left + 1.0, slot.centre().y, y].map(tenths);
            format!("M{from_x} {from_y}H{x}V{y}")
        };
        let mut data: String = replies.flat_map(|it| &it.slots).map(branch).collect();
        if data.is_empty() {
            return None;
        }
        data.push_str(&format!("H{}m-5-4 5 4-5 4", tenths(disc.left - 2.0)));
        let is_free = view.messages.iter().all(|it| inboxes::row_of(it) != server.node);
        let node = server.name;
        let at = Point::new(inbox.column(0, 2).middle(), y - 8.0);
        let label = || text("index", at, Font::PLAIN, &say!(language, "replies to {node}"));
        Some(list([path("reply-line", data), is_free.then(label).into()]))
    };
    list(view.servers.iter().filter_map(wire)).unspoken()
}

/// Draws the titles of the columns, and explains the numbers on a waiting message.
pub(super) fn titles(run: &Run, rows: &LogRows, language: Language) -> Item {
    let ServerRow { term, timer, .. } = rows.server(0);
    let (y, stepper) = (rows.head_height - 9.0, rows.stepper());
    let title = |area: Area, name| text("index", Point::new(area.middle(), y), Font::PLAIN, name);
    let left = rows.rest().width + 4.0;
    let legend = stepper.filter(|_| !rows.is_stacked).and_then(|stepper| {
        let legend =
            labels::legend(run, language).filter(|it| FONT.fits(it, stepper.left - left))?;
        Some(text("title", Point::new(left, y), FONT, &legend))
    });
    // Without a key below the rows, the arrow is explained here.
    let arrow = leader(&run.scene.view).filter(|_| rows.foot().is_none());
    let arrow = arrow.map(|_| sample(2.0, y, Sample::NextIndex, "nextIndex"));
    let titles = (!rows.is_stacked || stepper.is_none())
        .then(|| list([title(term, tr!(language, "term")), title(timer, tr!(language, "timer"))]));
    list([legend.or(arrow).into(), titles.into()]).unspoken()
}

/// A mark that the key explains.
#[derive(Clone, Copy)]
enum Sample {
    NextIndex,
    Compared,
    Committed,
}

/// Draws a mark and its meaning, from `left` on and level with `y`.
fn sample(left: f64, y: f64, sample: Sample, meaning: &str) -> Item {
    let cell = Area::new(left + 1.0, y - 5.5, 12.0, 11.0);
    let mark = match sample {
        Sample::NextIndex => {
            group("next-index", [path("", ARROW).at(Point::new(left + 7.0, y - 4.5))])
        }
        Sample::Compared => group("compared differs", [outline(cell)]),
        Sample::Committed => signs::entry(cell, true, Item::default()),
    };
    list([mark, text("title", Point::new(left + 18.0, y), FONT, meaning)])
}

/// Draws the key from the right, as far as it fits, and then the hint at the left.
pub(super) fn key(
    run: &Run,
    rows: &LogRows,
    repair: &Repair,
    language: Language,
    hint: &str,
) -> Item {
    let Some(foot) = rows.foot() else { return Item::default() };
    let (view, y) = (&run.scene.view, foot.centre().y);
    let mut samples = Vec::new();
    if let Some(ServerView { name: node, .. }) = leader(view) {
        samples.push((Sample::NextIndex, say!(language, "{node}'s nextIndex")));
    }
    if leader(view).is_some() || !repair.comparisons.is_empty() {
        samples.push((Sample::Compared, say!(language, "compared")));
    }
    if view.servers.iter().any(|server| server.commit_index > 0) {
        samples.push((Sample::Committed, say!(language, "committed")));
    }
    let length = |text: &str| FONT.width(text) + 28.0;
    let right = foot.left + foot.width - if run.is_told() { 0.0 } else { EDIT_HINT_WIDTH };
    let start = |samples: &[(Sample, String)]| {
        right - samples.iter().map(|(_, text)| length(text)).sum::<f64>()
    };
    while start(&samples) < 0.0 && samples.pop().is_some() {}
    let mut left = start(&samples);
    // An exercise has the hint in its sentence.
    let has_hint = !run.is_told() && !view.messages.is_empty() && FONT.fits(hint, left - 8.0);
    let hint = has_hint.then(|| text("title", Point::new(foot.left, y), FONT, hint));
    let drawn = samples.iter().map(|(mark, text)| {
        left += length(text);
        sample(left - length(text), y, *mark, text)
    });
    list([group("screen-only", hint), group("samples", drawn)]).unspoken()
}
