//! The note on a committed entry that Raft has lost. Once the entry is overwritten, the logs alone
//! look healthy.

use lockstep_core::lab::Lab;
use lockstep_core::lab::view::EntryView;
use yew::prelude::*;

use crate::player::stage::drawn::{BOLD, width, word};
use crate::player::stage::server::command;
use crate::shared::geometry::{Area, Point};
use crate::shared::run::Run;
use crate::shared::words::{Language, say};

/// The height of a line of the note.
const LINE: f64 = 15.0;

/// Says which entry was committed, and what has become of it.
pub(super) fn lines(run: &Run, language: Language) -> Option<[String; 2]> {
    let lost = run.session.lost_entry().filter(|_| run.scene.lab == Lab::Raft)?;
    let (index, entry) = (lost.index, command(language, &lost)?);
    let is_successor = |it: &&EntryView| it.index == index && it.committed && it.term != lost.term;
    let successor = run.scene.view.servers.iter().flat_map(|it| &it.log).find(is_successor);
    let fate = match successor.and_then(|it| command(language, it)) {
        Some(other) => say!(language, "✕ replaced by {other}"),
        None => say!(language, "✕ a leader lacks it"),
    };
    Some([say!(language, "committed at {index}: {entry}"), fate])
}

/// Draws the note in the first corner that is free, or else inside the ring.
pub(super) fn note(run: &Run, language: Language) -> Option<Html> {
    let (layout, lines) = (&*run.scene.layout, lines(run, language)?);
    let size = (BOLD * 1.1 * width(&lines[0]).max(width(&lines[1])), 2.0 * LINE);
    let (right, bottom) = (layout.width - size.0 - 2.0, layout.height - size.1 - 2.0);
    let table = layout.log_table().map(|table| table.area);
    let is_free = |area: &Area| {
        (0..layout.bodies()).all(|node| !layout.covers(node, *area))
            && table.is_none_or(|table| !table.overlaps(*area))
    };
    let places = [(2.0, 2.0), (2.0, bottom), (right, bottom), (right / 2.0, 0.42 * bottom)];
    let area = places.into_iter().map(|(x, y)| Area::new(x, y, size.0, size.1)).find(is_free)?;
    let line = |(text, y): (&String, f64)| {
        word("beside-mark bad", Point::new(area.middle(), area.top + y), text)
    };
    let is_drawn = !layout.is_map() && layout.log_rows().is_none();
    let lines = lines.iter().zip([12.0, 12.0 + LINE]).map(line);
    is_drawn.then(|| html! { <g class="lost-entry">{ for lines }</g> })
}
