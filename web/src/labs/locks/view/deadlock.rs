//! The inside of a deadlock's circle: its title, the reason for its victim, and Abort.

use lockstep_core::lab::NodeName;
use yew::prelude::*;

use crate::labs::figure::rounded;
use crate::labs::locks::keys;
use crate::labs::locks::picture::{cycle, index};
use crate::labs::locks::seating::Circle;
use crate::labs::locks::view::shapes::Button;
use crate::labs::locks::view::text::{LINE, bold, bold_width, centred, plain, width};
use crate::labs::locks::view::{Drawing, badge};
use crate::player::stage::drawn::word;
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::words::number::real;
use crate::shared::words::{say, tr};

/// Draws the inside of the circle, and returns the area that it takes.
pub(super) fn inscription(
    drawing: &Drawing<'_>,
    Circle { centre, radius }: Circle,
) -> (Html, Area) {
    let Drawing { shown, page, locks, places, .. } = *drawing;
    let room = 2.0 * (radius - places.seating.radius) - 6.0;
    let victim = keys::victim(locks).map(|(victim, _)| victim);
    let abort = keys::abort(shown.run).zip(victim);
    let button_height = match shown.run.scene.layout.form {
        _ if abort.is_none() => 0.0,
        Form::Wide => 30.0,
        Form::Narrow => 45.0,
    };
    let title = tr!(page.language, "Deadlock");
    let is_large = bold_width(title) * 1.7 + 24.0 <= room;
    let head = if is_large { 28.0 } else { 20.0 };
    // Without cards, only the circle can show the ages that decide the victim.
    let shows_ages = places.cards.len() < locks.clients.len() && locks.cycle.len() == 2;
    let mut notes = match shows_ages && abort.is_none() {
        true => ages(drawing),
        false => victim.and_then(|victim| reason(drawing, victim)).into_iter().collect(),
    };
    let lines = |notes: &[(_, String)]| LINE * real(notes.len() as u64);
    let is_too_wide = notes.iter().any(|(_, note)| width(note) > room * 1.1);
    if is_too_wide || head + lines(&notes) + button_height > room {
        notes.clear();
    }
    let gap = if notes.is_empty() || abort.is_none() { 0.0 } else { 7.0 };
    let size = (room.min(if is_large { 110.0 } else { 76.0 }), head + lines(&notes) + gap);
    let area = Area::around(centre, (size.0, size.1 + button_height));
    let at = |down: f64| Point::new(centre.x, area.top + down);
    let title = match is_large {
        true => word("huge bad", at(20.0), title),
        false if bold_width(title) * 1.25 + 24.0 <= room => word("medium bad", at(15.0), title),
        false => bold("bad", at(head / 2.0), title, room),
    };
    let note = |(nth, (class, text)): (u8, &(&'static str, String))| {
        plain(class, at(head + LINE * (f64::from(nth) + 0.5)), text, room)
    };
    let button = abort.map(|(action, victim)| {
        let label = say!(page.language, "Abort {victim}");
        let across = (bold_width(&label) + 24.0).min(room);
        let area = Area::around(at(size.1 + button_height / 2.0), (across, button_height));
        let content =
            html! { <>{ rounded("", area, area.height / 2.0) }{ centred("", area, &label) }</> };
        Button { class: classes!("abort"), label, action: Some(action), ..Button::default() }
            .draw(page, content)
    });
    let html = html! {
        <g class="inscription">
            { title }
            <g>{ for (0..).zip(&notes).map(note) }</g>
            <g>{ for button }</g>
        </g>
    };
    (html, area)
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
