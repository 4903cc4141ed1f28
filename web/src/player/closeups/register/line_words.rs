//! The words of one cache line, in a row for each cache. The word that a processor uses is marked.

use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::view::{CacheNodeView, CacheView};

use crate::player::closeups::Closeup;
use crate::player::closeups::sheet::{Sheet, band, chip, write};
use crate::shared::geometry::{Area, Body, OFF_STAGE, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, Role, list, rect};
use crate::shared::run::Run;
use crate::shared::words::{plural, say, tr};

pub(super) const CLOSEUP: Closeup =
    Closeup { height: |nodes| HEAD + FOOT + 36.0 * f64::from(nodes), places, draw };

/// The height of the title, and that of the key.
const HEAD: f64 = 28.0;
const FOOT: f64 = 30.0;
/// The width of a cache's disc with its state, and that of its counts.
const MARGINS: (f64, f64) = (84.0, 84.0);

fn caches(run: &Run) -> u8 {
    run.session.config().cache().map_or(0, |it| it.caches)
}

fn row(area: Area, caches: u8, nth: u8) -> Area {
    let pitch = ((area.height - HEAD - FOOT) / f64::from(caches)).min(64.0);
    band(area, HEAD + pitch * f64::from(nth), pitch)
}

fn places(run: &Run, area: Area) -> Vec<Body> {
    let place = |nth: u8| {
        let row = row(area, caches(run), nth);
        let centre = Point::new(row.left + 22.0, row.centre().y);
        let disc = Body::Disc { centre, radius: (row.height / 2.0 - 3.0).min(19.0) };
        if nth < caches(run) { disc } else { OFF_STAGE }
    };
    run.session.names().nodes().map(|(node, _)| place(node.0)).collect()
}

fn draw(sheet: &Sheet<'_>) -> Vec<Item> {
    let Sheet { run, language, area, .. } = *sheet;
    let Some(view) = run.scene.view.cache() else { return Vec::new() };
    let Some(line) = view.lines.get(usize::from(run.focus.line)) else { return Vec::new() };
    let name = &line.name;
    let title = say!(language, "Each cache's copy of line {name}");
    let key = band(area, row(area, caches(run), caches(run)).top - area.top + 6.0, 20.0);
    let said = tr!(language, "the word that this node uses");
    let key = list([
        chip("is-marked", Area { left: key.left + 6.0, width: 26.0, ..key }, 13.0, &[""]),
        write(
            "quiet",
            key.inset(19.0, 0.0).shifted(19.0, 0.0),
            Font::PLAIN.sized(13.0).start(),
            &[said],
        ),
    ]);
    let title = write("", band(area, 4.0, 20.0), Font::BOLD.sized(14.0), &[&title]);
    let rows = view.caches.iter().map(|it| cache(sheet, view, it, line.line));
    [title].into_iter().chain(rows).chain([key]).collect()
}

/// Draws a cache with its copy of a line, and counts its hits and misses.
fn cache(sheet: &Sheet<'_>, view: &CacheView, cache: &CacheNodeView, line: u8) -> Item {
    let (language, row) = (sheet.language, row(sheet.area, caches(sheet.run), cache.node.0));
    let row = row.inset(0.0, ((row.height - 46.0) / 2.0).max(2.0));
    let copy = cache.copies.iter().find(|it| it.line == line);
    // A transient state's first letter is the stable state that the copy is leaving.
    let letter = copy.map_or("I", |it| &it.state[..1]);
    let access = cache.operation.as_ref().or(cache.last.as_ref()).filter(|it| it.line == line);
    let words =
        Area { left: row.left + MARGINS.0, width: row.width - MARGINS.0 - MARGINS.1, ..row };
    let word = |nth: u8| {
        let value = copy.and_then(|it| it.words.get(usize::from(nth))).map(ToString::to_string);
        let class = match (access.and_then(|it| it.word) == Some(nth), &value) {
            (true, _) => "is-marked",
            (false, Some(_)) => "",
            (false, None) => "is-empty",
        };
        let area = words.inset(3.0, 4.0).column(nth, view.words).inset(1.5, 0.0);
        chip(class, area, 14.0, &[value.as_deref().unwrap_or("–"), "…"])
    };
    let counts = Area { left: words.right() + 4.0, width: MARGINS.1 - 4.0, ..row };
    let count = |class, down: f64, said: &str, count: u64| {
        let area = band(counts, row.height / 2.0 + down, 16.0);
        write(class, area, Font::BOLD.sized(13.0).start(), &[said, &count.to_string()])
    };
    let CacheNodeView { hits, misses, .. } = *cache;
    let state = Area::around(Point::new(row.left + 62.0, row.centre().y), (28.0, 26.0));
    list([
        sheet.disc(cache.node, Outage::of(cache.up, cache.paused), None),
        chip(if letter == "I" { "is-empty" } else { "is-good is-solid" }, state, 15.0, &[letter]),
        rect("board", words, 8.0).role(Role::Hollow),
        list((0..view.words).map(word)),
        count("bad", -16.0, &plural!(language, misses, "{misses} miss", "{misses} misses"), misses),
        count("quiet", 0.0, &plural!(language, hits, "{hits} hit", "{hits} hits"), hits),
    ])
}
