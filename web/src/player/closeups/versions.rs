//! The replicas' values with their versions. The quorums of the last two operations are frames
//! round them, one reaching up and one down to its result.

use lockstep_core::lab::declared::NodeView;
use lockstep_core::labs::quorums::checks::Outcome;
use lockstep_core::labs::quorums::picture::{Board, Row};
use lockstep_core::labs::quorums::protocol::{Object, Sibling, Versions};

use super::Closeup;
use super::frame::frame;
use super::sheet::{CLIENT, Sheet, band, cards, chip, write};
use crate::shared::geometry::{Area, Body};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, list};
use crate::shared::run::Run;
use crate::shared::words::{Language, say, tr};

pub(super) const CLOSEUP: Closeup = Closeup { height: |_| 0.0, places, draw };

/// The distance from the top to the replicas' cards, and their height.
const CARDS: (f64, f64) = (124.0, 112.0);
/// The height by which a frame reaches beyond the cards, for its words.
const REACH: f64 = 20.0;

fn places(run: &Run, area: Area) -> Vec<Body> {
    let (names, row) = (run.session.names(), band(area, CARDS.0, CARDS.1));
    let margin = (row.width / f64::from(names.servers) / 12.0).min(10.0);
    let servers =
        (0..names.servers).map(|nth| row.column(nth, names.servers).inset(margin, 0.0).card());
    servers.chain(cards(band(area, 6.0, CLIENT), names.clients)).collect()
}

fn draw(sheet: &Sheet<'_>) -> Vec<Item> {
    let view = &sheet.run.scene.view;
    let Some(board) = view.picture::<Board>() else { return Vec::new() };
    let last = &board.rows[board.rows.len().saturating_sub(2)..];
    let mut parts = vec![sheet.clients()];
    parts.extend(last.iter().enumerate().map(|(nth, row)| operation(sheet, board, row, nth == 0)));
    parts.extend(view.declared_nodes().iter().map(|node| replica(sheet, board, node)));
    parts
}

/// Words a version in a long and a short form. A counter's writer only breaks ties.
fn version_forms(language: Language, versions: Versions, text: &str) -> [String; 2] {
    let version = match versions {
        Versions::Counter => text.split('.').next().unwrap_or(text),
        Versions::Clock | Versions::Vector => text,
    };
    [say!(language, "version {version}"), version.to_owned()]
}

/// Draws a replica, with its value and version, or with its first two siblings.
fn replica(sheet: &Sheet<'_>, board: &Board, node: &NodeView) -> Item {
    let (language, card) = (sheet.language, sheet.place(node.node).inset(4.0, 0.0));
    let copy = &board.columns[node.node.index()].copy;
    let is_alone = copy.siblings().len() == 1;
    let sibling = |(nth, sibling): (u8, &Sibling)| {
        let [long, short] =
            version_forms(language, board.cluster.versions, &copy.version_text(sibling.version));
        let class = if board.last_write == Some(sibling.request) { "is-good is-solid" } else { "" };
        let (top, height, size) =
            if is_alone { (28.0, 48.0, 32.0) } else { (24.0 + 43.0 * f64::from(nth), 20.0, 15.0) };
        list([
            write("", band(card, top, height), Font::BOLD.sized(size), &[&sibling.value]),
            chip(
                class,
                band(card, top + height, if is_alone { 26.0 } else { 20.0 }),
                13.0,
                &[&long, &short],
            ),
        ])
    };
    let name = write("", band(card, 4.0, 20.0), Font::BOLD.sized(14.0), &[&node.name.to_string()]);
    let empty = || write("quiet", card, Font::PLAIN.sized(14.0), &[tr!(language, "empty"), "–"]);
    let content = vec![
        name,
        list((0..2).zip(copy.siblings()).map(sibling)),
        copy.siblings().is_empty().then(empty).into(),
    ];
    sheet.card(node.node, Outage::of(node.up, node.paused), content)
}

/// Draws an operation's quorum, with its request and its result above it if it `is_earlier`.
fn operation(sheet: &Sheet<'_>, board: &Board, row: &Row, is_earlier: bool) -> Item {
    let (language, names) = (sheet.language, sheet.run.session.names());
    let client = names.name(row.request.client);
    let version = |text: &str| version_forms(language, board.cluster.versions, text)[0].clone();
    let newest = |object: &Object| object.version().map(|it| version(&object.version_text(it)));
    let (count, needed) = row.tally;
    let tally = say!(language, "{count} of {needed} replicas");
    let (title, remark) = match (&row.value, &row.outcome) {
        (Some(value), Outcome::Answered(_)) => {
            (say!(language, "{client} writes {value}"), row.version.as_deref().map(version))
        }
        (Some(value), _) => {
            let facts = row.version.as_deref().map(version).into_iter().chain([tally]);
            (say!(language, "{client} writes {value}"), Some(language.enumerated(facts)))
        }
        (None, Outcome::Answered(object)) => {
            let value = object.value().map_or_else(
                || say!(language, "nothing", context = "no value is stored"),
                |it| it.to_string(),
            );
            let remark = newest(object).filter(|_| object.siblings().len() == 1).map(|version| {
                match row.has_write_back {
                    true => say!(language, "{version} wins, and is written back"),
                    false => say!(language, "the highest in its quorum: {version}"),
                }
            });
            (say!(language, "{client} reads {value}"), remark)
        }
        (None, _) => (say!(language, "{client} reads"), Some(tally)),
    };
    let is_past = is_earlier && board.rows.len() > 1;
    let long = if is_past { say!(language, "Earlier: {title}") } else { title.clone() };
    let cards = band(sheet.area, CARDS.0, CARDS.1);
    let (class, outline, words) = match is_earlier {
        true => (
            "is-first",
            band(cards, -REACH, CARDS.1 + REACH + 5.0),
            band(cards, -REACH - 42.0, 38.0),
        ),
        false => (
            "is-second",
            band(cards, -8.0, CARDS.1 + REACH + 8.0),
            band(cards, CARDS.1 + REACH + 4.0, 38.0),
        ),
    };
    // The words stand at that side of the row on which the quorum lies.
    let [is_left, is_right] =
        [0, names.servers - 1].map(|nth| row.quorum.iter().any(|it| it.0 == nth));
    let aligned = |font: Font| match (is_left, is_right) {
        (true, false) => font.start(),
        (false, true) => font.end(),
        _ => font,
    };
    let words = words.inset(6.0, 0.0);
    let remark = remark.map(|it| {
        write("tinted", band(words, 21.0, 17.0), aligned(Font::PLAIN.sized(14.0)), &[&it])
    });
    list([
        frame(class, row.quorum, (outline, names.servers), is_earlier),
        write("tinted", band(words, 0.0, 21.0), aligned(Font::BOLD.sized(17.0)), &[&long, &title]),
        remark.into(),
    ])
    .class(class)
}
