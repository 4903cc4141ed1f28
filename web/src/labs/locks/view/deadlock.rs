//! The inside of a deadlock's circle: its title, the reason for its victim, and by hand Abort.

use lockstep_core::lab::NodeName;

use crate::labs::locks::picture::{cycle, index};
use crate::labs::locks::seating::Circle;
use crate::labs::locks::view::shapes::{LINE, pill};
use crate::labs::locks::view::{Drawing, badge, is_asking};
use crate::labs::locks::{buttons, playing};
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::picture::{Font, Item, group, list, text};
use crate::shared::words::number::real;
use crate::shared::words::{say, tr};

/// Draws the inside of the circle, and returns the area that it takes.
pub(super) fn inscription(
    drawing: &Drawing<'_>,
    Circle { centre, radius }: Circle,
) -> (Item, Area) {
    let Drawing { shown, page, locks, places, .. } = *drawing;
    let room = 2.0 * (radius - places.seating.radius) - 4.0;
    let victim = playing::victim(locks).map(|(victim, _)| victim).filter(|_| !is_asking(shown));
    let abort = buttons::abort(shown.run).zip(victim);
    let button_height = match shown.run.scene.layout.form {
        _ if abort.is_none() => 0.0,
        Form::Wide => 30.0,
        Form::Narrow => 45.0,
    };
    let title = tr!(page.language, "Deadlock");
    let font = Font::BOLD.sized(20.0).shrunk(title, room - 32.0);
    let (font, head) = (Font { is_bold: font.fits(title, room), ..font }, 1.4 * font.size);
    // Without cards, only the circle can show the ages that decide the victim.
    let shows_ages = places.cards.len() < places.seating.homes.len() && locks.cycle.len() == 2;
    let mut notes = match shows_ages && abort.is_none() {
        true => ages(drawing),
        false => victim.and_then(|victim| reason(drawing, victim)).into_iter().collect(),
    };
    let lines = |notes: &[(_, String)]| LINE * real(notes.len() as u64);
    let is_too_wide = notes.iter().any(|(_, note)| !Font::PLAIN.fits(note, room));
    if is_too_wide || head + lines(&notes) + button_height > room {
        notes.clear();
    }
    let gap = if notes.is_empty() || abort.is_none() { 0.0 } else { 7.0 };
    let widths = notes.iter().map(|(_, note)| Font::PLAIN.width(note));
    let size = (widths.fold(font.width(title), f64::max), head + lines(&notes) + gap);
    let area = Area::around(centre, (size.0, size.1 + button_height));
    let at = |down: f64| Point::new(centre.x, area.top + down);
    let note = |(nth, (class, note)): (u8, &(&'static str, String))| {
        text(*class, at(head + LINE * (f64::from(nth) + 0.5)), Font::PLAIN, note)
    };
    let button = abort.map(|(action, victim)| {
        let label = say!(page.language, "Abort {victim}");
        let least = Font::PLAIN.width(&label) + 6.0;
        let across = room.clamp(least, least + 26.0);
        let area = Area::around(at(size.1 + button_height / 2.0), (across, button_height));
        pill(page, area, &label, Some(action)).class("abort").named(label)
    });
    let title = text("bad", at(head / 2.0), font, title);
    (group("inscription", [title, list((0..).zip(&notes).map(note)), button.into()]), area)
}

/// Lists the ages of the deadlock's clients, each with its class.
fn ages(drawing: &Drawing<'_>) -> Vec<(&'static str, String)> {
    let Drawing { page, locks, .. } = *drawing;
    let age = |nth: usize| {
        let age = badge::age(page.language, locks, nth)?;
        Some(("badge-note", format!("{} {age}", locks.clients[nth].name)))
    };
    cycle(locks).into_iter().filter_map(age).collect()
}

/// Says that the victim is the youngest or the oldest of the deadlock, if its age matters.
fn reason(drawing: &Drawing<'_>, victim: NodeName) -> Option<(&'static str, String)> {
    let (language, locks) = (drawing.page.language, drawing.locks);
    let text = match badge::rank(locks, index(locks, victim)?)? {
        1 => say!(language, "{victim} is the oldest"),
        rank if rank == locks.cycle.len() => say!(language, "{victim} is the youngest"),
        _ => return None,
    };
    Some(("victim-word", text))
}
