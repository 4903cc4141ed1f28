//! The note on a committed entry that Raft has lost. Once the entry is overwritten, the logs alone
//! look healthy.

use lockstep_core::lab::Lab;
use lockstep_core::lab::view::EntryView;

use crate::player::stage::server::command;
use crate::shared::picture::{Font, Item, Role, group, rect, text};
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

/// Draws the note beside the ring or inside it.
pub(super) fn note(run: &Run, language: Language) -> Option<Item> {
    let layout = &*run.scene.layout;
    let lines = lines(run, language).filter(|_| !layout.is_map() && layout.log_rows().is_none())?;
    let width = Font::PLAIN.width(&lines[0]).max(Font::BOLD.width(&lines[1]));
    let area = layout.note_area((width + 10.0, 2.0 * LINE + 4.0));
    let parts = [
        rect("", area, 6.0),
        text("", area.centre().shifted(0.0, -LINE / 2.0), Font::PLAIN, &lines[0]),
        text("", area.centre().shifted(0.0, LINE / 2.0), Font::BOLD, &lines[1]),
    ];
    Some(group("lost-entry", parts).role(Role::Loose))
}
