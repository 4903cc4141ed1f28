//! A client's card: its activity, the locks that it believes it holds, and its current step.

use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::ClientStatus;
use lockstep_core::labs::locks::protocol::payload::Verdict;
use lockstep_core::labs::locks::view::{BeliefView, LockerView, MishapView};
use lockstep_core::scenario::show::Element;

use crate::labs::Shown;
use crate::labs::locks::geometry::CARD_HEAD;
use crate::labs::locks::view::shapes::heading;
use crate::labs::locks::view::{Drawing, badge, client, is_shop_story, resource_name};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, Role, group, left_out, list, paragraph, rect, text};
use crate::shared::words::number::real;
use crate::shared::words::{Language, say};

/// The number of a resource's latest accesses that are searched for a client's read.
const RECENT_ACCESSES: usize = 16;

/// A remark on a card: its class, its text, and the share of a bar behind it.
type Remark = (&'static str, String, f64);

/// Draws the card of the `nth` client. `buttons` is the part of its room that its buttons take.
pub(super) fn card(drawing: &Drawing<'_>, nth: usize, room: Area, buttons: Option<Area>) -> Item {
    let (client, language) = (&drawing.locks.clients[nth], drawing.page.language);
    let Area { left, width, .. } = room.inset(if room.width < 108.0 { 4.0 } else { 5.0 }, 0.0);
    let mut top = buttons.map_or(room.top + CARD_HEAD - 3.0, Area::bottom);
    let (font, mut drawn) = (Font::PLAIN.start(), Vec::new());
    let remarks = remarks(drawing, nth, buttons.is_some(), width);
    // Without the graph, the table alone says who waits.
    let only_waits = client.doing == ClientStatus::Waiting && client.up && !client.paused;
    if only_waits && remarks.is_empty() && !drawing.shown.run.draws(Element::Graph) {
        return Item::default();
    }
    for (class, remark, filled) in remarks {
        let height = font.line_height() * real(font.fit(&[&remark], width, 3).len() as u64);
        if top + height > room.bottom() + 1.0 {
            // The table shows a valid lock too, and the store a value.
            drawn.extend((class != "belief").then(|| left_out(&remark)));
        } else if height > 0.0 {
            let bar = Area::new(left - 2.0, top, (width + 4.0) * filled.min(1.0), height);
            let bar = (filled > 0.0).then(|| rect("time-left", bar, 3.0));
            let lines = paragraph("", Area::new(left, top, width, height), font, &[&remark]);
            drawn.push(group(class, [bar.into(), lines]));
            top += height;
        }
    }
    let plate = || rect("plate", Area { height: top - room.top + 3.0, ..room }, 8.0);
    let (name, bold) = (client.name.to_string(), Font::BOLD.start());
    let (at, indent) = (Point::new(left, room.top + CARD_HEAD / 2.0), bold.width(&name) + 6.0);
    let parts = [
        buttons.is_none().then(|| plate().role(Role::Body)).into(),
        text("name", at, bold, &name),
        heading("doing", at.shifted(indent, 0.0), bold, doing(language, client), width - indent),
        list(drawn),
    ];
    group(["lock-card", client::state(client)], parts).key(name.clone()).with("data-card", name)
}

/// Lists the remarks on a client, the most important first. Its buttons show its locks.
fn remarks(drawing: &Drawing<'_>, nth: usize, has_buttons: bool, width: f64) -> Vec<Remark> {
    let (client, language) = (&drawing.locks.clients[nth], drawing.page.language);
    let (is_shop, run) = (is_shop_story(drawing.shown), drawing.shown.run);
    let belief = |BeliefView { resource, token, valid, .. }: &BeliefView| {
        let class = if *valid { "belief" } else { "belief void" };
        let resource = resource_name(drawing.shown, resource);
        match is_shop || !run.draws(Element::Tokens) {
            true => (class, say!(language, "holds {resource}"), 0.0),
            false => (class, say!(language, "{resource} token {token}"), 0.0),
        }
    };
    let beliefs = |is_valid| client.holds.iter().filter(move |it| it.valid == is_valid).map(belief);
    let mut remarks: Vec<Remark> = beliefs(false).collect();
    let badge = match run.draws(Element::Leases) {
        true => badge::of(language, drawing.locks, nth),
        false => badge::without_lease(language, drawing.locks, nth),
    };
    let attempt = badge::attempt(language, client)
        .filter(|attempt| badge.as_ref().is_none_or(|badge| badge.text != *attempt));
    remarks.extend(badge.map(|badge| (badge.class, badge.text, badge.filled)));
    let has_failed = mishap(client).is_some();
    if is_shop && !has_failed && client.doing != ClientStatus::Idle {
        remarks.extend(wish(drawing.shown, client).map(|text| ("step", text, 0.0)));
    } else if has_failed
        || !has_buttons && run.draws(Element::Scripts)
        || client.doing == ClientStatus::Idle
    {
        let class = if has_failed { "step bad" } else { "step" };
        let room = if has_buttons { width } else { 1.7 * width };
        remarks.push((class, step(language, client, room), 0.0));
    }
    remarks.extend(attempt.map(|text| ("step", text, 0.0)));
    remarks.extend(last_read(language, drawing.locks, client).map(|text| ("belief", text, 0.0)));
    remarks.extend(beliefs(true).filter(|_| !has_buttons && run.draws(Element::Tokens)));
    remarks
}

/// Says what a client has read in this attempt, until it writes.
fn last_read(language: Language, locks: &LocksView, client: &LockerView) -> Option<String> {
    let mut done = client.script.iter().take(usize::try_from(client.step).ok()?);
    let is_over = matches!(
        client.doing,
        ClientStatus::BackingOff | ClientStatus::Resting | ClientStatus::LettingGo
    );
    if is_over || !done.any(|step| step.starts_with("read")) {
        return None;
    }
    let logs = locks.leases.locks.iter().map(|log| &log.accesses);
    let recent = logs.flat_map(|all| all.iter_from(all.len().saturating_sub(RECENT_ACCESSES)));
    let last =
        recent.filter(|it| it.client.node() == Some(client.node)).max_by_key(|it| it.at_us)?;
    let (Verdict::Read { value }, resource) = (last.verdict, &last.access.resource) else {
        return None;
    };
    Some(say!(language, "read {resource} = {value}", context = "past tense"))
}

/// Returns a word for the client's current activity.
pub(crate) fn doing(language: Language, client: &LockerView) -> &'static str {
    let outage = Outage::of(client.up, client.paused);
    outage.map_or_else(|| language.doing(client.doing), |outage| outage.word(language))
}

/// Says which lock a client waits for, or will ask for next.
fn wish(shown: &Shown<'_>, client: &LockerView) -> Option<String> {
    let language = shown.language;
    if let Some(resource) = client.waits.as_ref().map(|it| resource_name(shown, &it.resource)) {
        return Some(say!(language, "wants {resource}"));
    }
    let resource = resource_name(shown, next_lock(client)?.split(' ').next()?);
    Some(say!(language, "will want {resource}"))
}

/// Returns the failure that ended the client's latest attempt, once that attempt is ending.
fn mishap(client: &LockerView) -> Option<&MishapView> {
    let ends = matches!(
        client.doing,
        ClientStatus::BackingOff | ClientStatus::LettingGo | ClientStatus::Idle
    );
    client.mishap.as_ref().filter(|mishap| client.up && ends && !mishap.superseded)
}

/// Returns the arguments of the `lock` step that follows the client's current work, if one does.
pub(crate) fn next_lock(client: &LockerView) -> Option<&str> {
    let next = client.script.get(usize::try_from(client.step).ok()? + 1)?;
    next.strip_prefix("lock ").filter(|_| client.doing == ClientStatus::Working)
}

/// Describes the client's current step, or how its work ended, if possible within the width `room`.
pub(crate) fn step(language: Language, client: &LockerView, room: f64) -> String {
    let fits = |text: &String| Font::PLAIN.fits(text, room);
    let LockerView { ended, aborted, .. } = *client;
    if let Some(mishap) = mishap(client) {
        return format!("✕ {}", language.mishap(mishap.why));
    }
    if client.up && client.doing == ClientStatus::Idle && ended > 0 {
        let done = match ended {
            1 => say!(language, "✓ done"),
            _ => say!(language, "✓ {ended} done"),
        };
        // Translators: {done} is "✓ done" or "✓ 3 done".
        let full = say!(language, "{done}, aborted {aborted}×");
        return if aborted > 0 && fits(&full) { full } else { done };
    }
    let write =
        client.writes.as_ref().map(|(name, value)| format!("▸ write {name}\u{a0}=\u{a0}{value}"));
    let next =
        // Translators: "lock" is a keyword of scripts, and {lock} is its arguments.
        next_lock(client).map(|lock| say!(language, "▸ next: lock {lock}"));
    let step = usize::try_from(client.step).ok().and_then(|place| client.script.get(place));
    // A `write` step begins by reading the old value.
    let is_before_write =
        client.doing == ClientStatus::Reading && step.is_some_and(|it| it == "write");
    // Translators: "read" and "write" are keywords of scripts.
    let read = is_before_write.then(|| say!(language, "▸ read, then write"));
    write.or(next).or(read).filter(fits).unwrap_or_else(|| {
        let Some(step) = step.map(|step| format!("▸ {step}")) else { return String::new() };
        // A time limit is the part that can be shortened.
        if fits(&step) { step } else { step.replace(" within ", " ≤") }
    })
}
