//! The clients' rows of the lease picture: each client's belief along time.

use lockstep_core::labs::locks::leases::{Presence, Tenure};

use crate::labs::locks::lease::canvas::{Canvas, INSIDE, LINE, Pen};
use crate::labs::locks::lease::chart::{BAD, Chart, QUIET, Row, Stretch};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::Font;
use crate::shared::words::{Language, tr};

/// The places that a label tries within its bar.
const ALONG: [f64; 5] = [0.5, 0.1, 0.9, 0.0, 1.0];

/// The kind of a bar in a client's row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Bar {
    Waits = 1,
    Holds,
    /// The client holds the lock, and is paused.
    Paused,
    /// The client holds the lock, and has crashed.
    Down,
    /// The client is paused, and believes in a lock that it has lost.
    LostWhilePaused,
    /// The client runs, and believes in a lock that it has lost.
    Lost,
}

impl Bar {
    fn of(tenure: &Tenure) -> Option<Self> {
        Some(match (tenure.granted, tenure.believed, tenure.presence) {
            (None, Some(_), Presence::Paused) => Self::LostWhilePaused,
            (None, Some(_), _) => Self::Lost,
            (Some(_), _, Presence::Paused) => Self::Paused,
            (Some(_), _, Presence::Down) => Self::Down,
            (Some(_), Some(_), Presence::Running) => Self::Holds,
            (_, None, _) if tenure.waits => Self::Waits,
            _ => return None,
        })
    }

    const fn class(self) -> &'static str {
        match self {
            Self::Waits => "lease-hollow",
            Self::Holds => "lease-solid",
            Self::Paused | Self::Down => "lease-stopped",
            Self::LostWhilePaused | Self::Lost => "lease-lost",
        }
    }

    /// Returns the label, a shorter one, and a second line that may be empty.
    fn words(self, language: Language) -> [&'static str; 3] {
        let lost = |detail| {
            let short = tr!(language, "lost it", context = "a client, its lock");
            [tr!(language, "has lost the lock"), short, detail]
        };
        let stopped = |word| [word, word, tr!(language, "cannot renew")];
        match self {
            Self::Waits => {
                let short = tr!(language, "waits", context = "what a lock client is doing");
                [tr!(language, "waits for the lock"), short, ""]
            }
            Self::Holds => {
                let short = tr!(language, "holds", context = "what a lock client is doing");
                [tr!(language, "holds the lock"), short, ""]
            }
            Self::Paused => stopped(tr!(language, "paused")),
            Self::Down => stopped(tr!(language, "down")),
            Self::LostWhilePaused => lost(tr!(language, "and cannot know")),
            Self::Lost => lost(tr!(language, "but carries on")),
        }
    }
}

fn bars<'r>(chart: &Chart<'_>, row: &'r Row<'_>) -> impl Iterator<Item = (Bar, Stretch<'r>)> {
    let stretches = chart.stretches(row, |tenure| Bar::of(tenure).map_or(0, |bar| bar as u64));
    stretches.into_iter().filter_map(|stretch| Some((Bar::of(&stretch.tenures[0])?, stretch)))
}

/// Draws the bars.
pub(super) fn draw(chart: &Chart<'_>, canvas: &mut Canvas) {
    for row in &chart.rows {
        for (bar, stretch) in bars(chart, row) {
            canvas.rectangle((bar.class(), row.hue), stretch.area);
        }
    }
}

/// Labels the bars. A bar that reaches the present may have its label beside it.
pub(super) fn label(chart: &Chart<'_>, canvas: &mut Canvas) {
    for row in &chart.rows {
        let mut last_word = "";
        for (bar, Stretch { area, next, .. }) in bars(chart, row) {
            let words = bar.words(chart.language);
            let hue = if matches!(bar, Bar::Lost | Bar::LostWhilePaused) { BAD } else { row.hue };
            let pen = if bar == Bar::Holds { INSIDE } else { (Font::BOLD, hue) };
            let is_new = std::mem::replace(&mut last_word, words[1]) != words[1];
            if !label_inside(canvas, pen, words, area) && next.is_none() && is_new {
                label_beside(canvas, hue, words[1], area);
            }
        }
    }
}

/// Writes a word to the right of a bar, or else above or below its end.
fn label_beside(canvas: &mut Canvas, hue: &'static str, word: &str, bar: Area) {
    let room = Area { left: bar.right() + 3.0, width: 400.0, ..bar };
    for (font, margin) in [(Font::BOLD, 6.0), (Font::PLAIN, 0.0)] {
        if let Some(area) = canvas.find(room, (font.width(word) + margin, LINE), &[0.0]) {
            canvas.rectangle(("over-rail", ""), area);
            return canvas.text((font, hue), area.centre(), word);
        }
    }
    let width = 2.0 * Font::BOLD.width(word) + 14.0;
    let levels = [bar.top - LINE, bar.bottom() + LINE / 2.0];
    let mut rooms =
        levels.into_iter().map(|y| Area::around(Point::new(bar.right(), y), (width, LINE)));
    if !rooms.any(|room| canvas.label((Font::BOLD, hue), word, room, &[0.5, 0.25, 0.0])) {
        canvas.miss(word);
    }
}

/// Writes as much of a bar's words as fits into it, and tells whether any did.
fn label_inside(canvas: &mut Canvas, pen: Pen, words: [&str; 3], bar: Area) -> bool {
    let [long, short, detail] = words;
    let room = Area { left: bar.left + 1.0, width: bar.width - 2.0, ..bar };
    let has_two_lines = !detail.is_empty() && bar.height >= 2.0 * LINE + 3.0;
    for head in [long, short].into_iter().filter(|_| has_two_lines) {
        let size = (Font::BOLD.width(head).max(Font::PLAIN.width(detail)) + 2.0, 2.0 * LINE);
        if let Some(Point { x, y }) = canvas.find(room, size, &ALONG).map(Area::centre) {
            canvas.text(pen, Point::new(x, y - 7.5), head);
            canvas.text((Font::PLAIN, QUIET), Point::new(x, y + 7.0), detail);
            return true;
        }
    }
    canvas.label(pen, long, room, &ALONG) || canvas.label(pen, short, room, &ALONG)
}
