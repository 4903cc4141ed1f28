//! The callout about the server whose code has run last: what has changed, and what is on its disk.

use lockstep_core::labs::code::{Change, ServerPicture};

use crate::labs::Shown;
use crate::labs::code::geometry::{CALLOUT_LINES, LINE};
use crate::labs::code::sentences::trigger;
use crate::labs::declared::shapes::{clipped, plate, strip, write};
use crate::shared::geometry::Area;
use crate::shared::picture::{Font, Item, list};
use crate::shared::words::number::real;
use crate::shared::words::{Language, say, tr};

/// The distance from the callout's edge to its text.
const INSET: f64 = 9.0;

/// Lists the lines below the title, each with its class. A line has the width `room`.
pub(super) fn lines(
    language: Language,
    server: &ServerPicture,
    room: f64,
) -> Vec<(&'static str, String)> {
    let most = usize::from(CALLOUT_LINES) - 1;
    if let Some(halt) = &server.halt {
        let lines = Font::PLAIN.fit(&[&halt.wording(language)], room, most);
        return lines.into_iter().map(|line| ("bad", line)).collect();
    }
    let bare = |json: &str| json.trim_matches('"').to_owned();
    let change = |Change { field, old, new }: &Change| {
        ("change", format!("{field} {} → {}", clipped(&bare(old), room / 3.0), bare(new)))
    };
    let mut lines: Vec<_> = server.activity.changes.iter().take(most - 1).map(change).collect();
    // Short values first: a saved log would hide them.
    let (short, long): (Vec<_>, Vec<_>) = server.disk.iter().partition(|(_, it)| it.len() <= 12);
    let saved = short.into_iter().chain(long).map(|(key, value)| format!("{key} {}", bare(value)));
    let mut saved: Vec<_> = saved.collect();
    saved.extend(
        saved
            .is_empty()
            .then(|| tr!(language, "nothing", context = "no value is stored").to_owned()),
    );
    let first = &saved[0];
    // Translators: {first} is the first of the saved keys, with its value. The others follow.
    saved[0] = say!(language, "on disk: {first}");
    let saved = Font::PLAIN.fit(&[&saved.join(", ")], room, (most - lines.len()).min(2));
    lines.extend(saved.into_iter().map(|line| ("quiet", line)));
    lines
}

pub(super) fn callout(shown: &Shown<'_>, area: Area, server: &ServerPicture) -> Item {
    let (language, names) = (shown.language, shown.run.session.names());
    let width = area.width - 2.0 * INSET;
    let event = trigger(language, names, &server.activity.trigger);
    let mut all = vec![("title", language.with_label(&names.name(server.node), &event))];
    all.extend(lines(language, server, width));
    let height = LINE * real(all.len() as u64) + 10.0;
    let row = |(index, (class, words)): (u64, &(&'static str, String))| {
        let font = Font { is_bold: index == 0, ..Font::PLAIN.start() };
        write(class, strip(area.inset(INSET, 0.0), LINE * real(index) + 13.0), font, &[words])
    };
    plate("code-callout", Area { height, ..area }, 9.0, list((0..).zip(&all).map(row)))
}
