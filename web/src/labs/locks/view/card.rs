//! A client's card: its activity, the locks that it believes it holds, and its current step.

use lockstep_core::labs::locks::protocol::client::Doing;
use lockstep_core::labs::locks::view::{BeliefView, LockerView, MishapView};
use yew::prelude::*;

use crate::labs::figure::rounded;
use crate::labs::locks::geometry::CARD_HEAD;
use crate::labs::locks::view::text::{DROP, LINE, bold, plain, wrapped};
use crate::labs::locks::view::{Drawing, badge, client};
use crate::player::stage::drawn::{letters, word};
use crate::shared::geometry::{Area, Point};
use crate::shared::words::number::real;
use crate::shared::words::{Language, columns, say, tr};

/// A remark on a card: its class, its text, and the share of a bar behind it.
type Remark = (&'static str, String, f64);

/// Draws the card of the `nth` client. `keys` is the part of its room that its keys take.
pub(super) fn card(drawing: &Drawing<'_>, nth: usize, room: Area, keys: Option<Area>) -> Html {
    let (client, language) = (&drawing.locks.clients[nth], drawing.page.language);
    let (left, width) = (room.left + 7.0, room.width - 12.0);
    let mut top = keys.map_or(room.top + CARD_HEAD - 2.0, Area::bottom);
    let mut drawn = Vec::new();
    for (class, text, filled) in remarks(drawing, nth, keys.is_some(), width) {
        let lines = wrapped(&text, width * 1.1);
        let height = LINE * real(lines.len() as u64);
        if lines.is_empty() || top + height > room.bottom() + 1.0 {
            continue;
        }
        let bar = Area::new(left - 3.0, top, (width + 4.0) * filled.min(1.0), height);
        let line = |(nth, line): (u8, &String)| {
            plain("start", Point::new(left, top + LINE * (f64::from(nth) + 0.5)), line, width)
        };
        drawn.push(html! {
            <g {class}>
                <g>{ for (filled > 0.0).then(|| rounded("time-left", bar, 3.0)) }</g>
                <g>{ for (0..).zip(&lines).map(line) }</g>
            </g>
        });
        top += height;
    }
    let plate = Area { height: top - room.top + 4.0, ..room };
    let (name, y) = (client.name.to_string(), room.top + CARD_HEAD / 2.0);
    let after_name = Point::new(left + 24.0, y);
    let class = classes!("lock-card", client::state(client));
    html! {
        <g key={name.clone()} {class} data-card={name.clone()}>
            <g>{ for keys.is_none().then(|| rounded("plate", plate, 8.0)) }</g>
            { word("name start", Point::new(left, y + DROP), &name) }
            { bold("doing start", after_name, doing(language, client), width - 24.0) }
            <g>{ for drawn }</g>
        </g>
    }
}

/// Lists the remarks on a client, the most important first. Its keys show the locks that it holds.
fn remarks(drawing: &Drawing<'_>, nth: usize, has_keys: bool, width: f64) -> Vec<Remark> {
    let (client, language) = (&drawing.locks.clients[nth], drawing.page.language);
    let belief = |BeliefView { resource, token, valid, .. }: &BeliefView| {
        let class = if *valid { "belief" } else { "belief void" };
        (class, say!(language, "{resource} token {token}"), 0.0)
    };
    let beliefs = |is_valid| client.holds.iter().filter(move |it| it.valid == is_valid).map(belief);
    let mut remarks: Vec<Remark> = beliefs(false).collect();
    let badge = badge::of(language, drawing.locks, nth);
    let attempt = badge::attempt(language, client)
        .filter(|attempt| badge.as_ref().is_none_or(|badge| badge.text != *attempt));
    remarks.extend(badge.map(|badge| (badge.class, badge.text, badge.filled)));
    let has_failed = mishap(client).is_some();
    if has_failed || !has_keys || client.doing == Doing::Idle {
        let class = if has_failed { "step bad" } else { "step" };
        remarks.push((
            class,
            step(language, client, letters(if has_keys { width } else { 1.6 * width })),
            0.0,
        ));
    }
    remarks.extend(attempt.map(|text| ("step", text, 0.0)));
    remarks.extend(beliefs(true).filter(|_| !has_keys));
    remarks
}

/// Returns a word for the client's current activity.
pub(crate) fn doing(language: Language, client: &LockerView) -> &'static str {
    match (client.up, client.paused) {
        (false, _) => tr!(language, "down"),
        (_, true) => tr!(language, "paused"),
        _ => language.doing(client.doing),
    }
}

/// Returns the failure that ended the client's latest attempt, once that attempt is ending.
fn mishap(client: &LockerView) -> Option<&MishapView> {
    let ends = matches!(client.doing, Doing::BackingOff | Doing::LettingGo | Doing::Idle);
    client.mishap.as_ref().filter(|mishap| client.up && ends && !mishap.superseded)
}

/// Returns the arguments of the `lock` step that follows the client's current work, if one does.
pub(crate) fn next_lock(client: &LockerView) -> Option<&str> {
    let next = client.script.get(usize::try_from(client.step).ok()? + 1)?;
    next.strip_prefix("lock ").filter(|_| client.doing == Doing::Working)
}

/// Describes the client's current step, or how its work ended, in about `room` letters.
pub(crate) fn step(language: Language, client: &LockerView, room: usize) -> String {
    let LockerView { ended, aborted, .. } = *client;
    if let Some(mishap) = mishap(client) {
        return format!("✕ {}", language.mishap(mishap.why));
    }
    if client.up && client.doing == Doing::Idle && ended > 0 {
        let done = match ended {
            1 => say!(language, "✓ done"),
            _ => say!(language, "✓ {ended} done"),
        };
        // Translators: {done} is "✓ done" or "✓ 3 done".
        let full = say!(language, "{done}, aborted {aborted}×");
        return if aborted > 0 && columns(&full) <= room { full } else { done };
    }
    let write = client.writes.as_ref().map(|(name, value)| format!("▸ write {name} = {value}"));
    let next =
        // Translators: "lock" is a keyword of scripts, and {lock} is its arguments.
        next_lock(client).map(|lock| say!(language, "▸ next: lock {lock}"));
    let step = usize::try_from(client.step).ok().and_then(|place| client.script.get(place));
    // A `write` step begins by reading the old value.
    let is_before_write = client.doing == Doing::Reading && step.is_some_and(|it| it == "write");
    // Translators: "read" and "write" are keywords of scripts.
    let read = is_before_write.then(|| say!(language, "▸ read, then write"));
    write.or(next).or(read).filter(|text| columns(text) <= room).unwrap_or_else(|| {
        let Some(step) = step.map(|step| format!("▸ {step}")) else { return String::new() };
        // A time limit is the part that can be shortened.
        if step.chars().count() > room - room / 8 { step.replace(" within ", " ≤") } else { step }
    })
}
