//! A client's card: what it is doing, the locks that it believes it holds, and its current step.

use std::rc::Rc;

use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::client::Doing;
use lockstep_core::labs::locks::situation::Going;
use lockstep_core::labs::locks::view::{BeliefView, LockerView, MishapView, VictimView};
use yew::prelude::*;

use crate::labs::Action;
use crate::labs::locks::view::badge::{self, Badge};
use crate::player::stage::drawn::{fitted, letters, shortened};
use crate::shared::geometry::{Layout, Point};
use crate::shared::run;
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, columns, say, tr};

/// Draws the card of the `nth` client.
pub(crate) fn card(
    page: &Page<Action>,
    locks: &LocksView,
    nth: usize,
    layout: Rc<Layout>,
    (selected, armed): (bool, bool),
) -> Html {
    let client = &locks.clients[nth];
    let name = client.name;
    // Until it tries again.
    let is_over = |victim: &VictimView| {
        let attempt = (client.name, client.transaction, client.attempt);
        (victim.client, victim.transaction, victim.attempt) == attempt
    };
    let victim = match &locks.situation.going {
        Going::Deadlock { victim, .. } => *victim == Some(name),
        Going::Aborted { .. } => {
            locks.tables.iter().filter_map(|table| table.victim.as_ref()).any(is_over)
        }
        _ => false,
    };
    let mut holders = locks.resources.iter().flat_map(|lock| &lock.holders);
    html! {
        <LockerCard
            key={name.to_string()}
            page={page.clone()}
            client={client.clone()}
            {layout}
            on_cycle={locks.cycle.contains(&name)}
            badge={badge::of(page.language, locks, nth)}
            is_listed={holders.any(|holder| holder.client == name)}
            {victim}
            {selected}
            {armed}
        />
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct Props {
    page: Page<Action>,
    client: LockerView,
    layout: Rc<Layout>,
    on_cycle: bool,
    badge: Option<Badge>,
    /// Whether the table lists it as a holder.
    is_listed: bool,
    victim: bool,
    selected: bool,
    armed: bool,
}

/// Draws a client's name, activity, locks and current step. Screen readers read these texts as its
/// name, so each ends with a space.
#[component]
fn LockerCard(props: &Props) -> Html {
    let Props { page, client, layout, on_cycle, badge, is_listed, victim, selected, armed } = props;
    let at = layout.place(client.node.index());
    let (width, height) = (layout.card_width, layout.card_height);
    let (left, top) = (-width / 2.0 + 9.0, -height / 2.0);
    let state = doing(page.language, client);
    let room = width - 18.0;
    let step = step(page.language, client, letters(room * 1.15));
    let step_class = if mishap(client).is_some() { "step bad" } else { "step" };
    let class = classes!(
        "client",
        "locker",
        class(client),
        on_cycle.then_some("lit"),
        victim.then_some("victim"),
        selected.then_some("selected"),
        armed.then_some("armed"),
    );
    // Badges sit on the edge that faces away from the other row, where no arrow ends.
    let is_below = layout.clients.iter().any(|other| other.y < at.y - 1.0);
    let edge = Point::new(width / 2.0 - 8.0, if is_below { 2.5 - top } else { top - 2.0 });
    // The style sheet shows only one: an open question hides the victim's.
    let of_victim = victim.then(|| badge::victim(page.language, client));
    let badges = badge.iter().chain(&of_victim).map(|it| badge::draw(it, edge, width - 16.0));
    html! {
        <g
            {class}
            transform={crate::player::stage::message::translate(at)}
            role="button"
            tabindex="0"
            aria-pressed={selected.to_string()}
            data-node={client.name.to_string()}
            onclick={page.act::<MouseEvent>(run::Action::Touch(client.node))}
            onkeydown={page.act_on_key(run::Action::Touch(client.node))}
        >
            <rect
                class="body"
                x={tenths(-width / 2.0)}
                y={tenths(top)}
                width={tenths(width)}
                height={tenths(height)}
                rx="12"
            />
            <text class="name" x={tenths(left)} y={tenths(top + 18.0)}>
                { format!("{} ", client.name) }
            </text>
            { fitted("doing", Point::new(-left, top + 17.5), state, room - 30.0) }
            { beliefs(page, client, *is_listed, Point::new(left, top + 34.0), letters(room)) }
            { fitted(step_class, Point::new(left, top + 50.0), &step, room) }
            <g>{ for badges }</g>
        </g>
    }
}

/// Draws the locks that the client believes it holds, striking out those not in the table.
fn beliefs(
    page: &Page<Action>,
    client: &LockerView,
    is_listed: bool,
    at: Point,
    room: usize,
) -> Html {
    // With their tokens where there is room for them all. Their modes are in the table.
    let full = |BeliefView { resource, token, .. }: &BeliefView| {
        say!(page.language, "{resource} token {token}")
    };
    let length: usize = client.holds.iter().map(|held| columns(&full(held)) + 1).sum();
    let text =
        |held: &BeliefView| if length <= room + 1 { full(held) } else { held.resource.to_string() };
    let mut left = room;
    let mut parts: Vec<(String, bool)> = Vec::new();
    for (nth, held) in client.holds.iter().enumerate() {
        let whole = text(held);
        let length = columns(&whole) + 1;
        let rest = client.holds.len() - nth;
        if length > left + 1 && nth > 0 {
            parts.push((format!("+{rest}"), held.valid));
            break;
        }
        parts.push((shortened(&whole, left), held.valid));
        left = left.saturating_sub(length + 1);
    }
    let part = |(nth, (text, valid)): (usize, (String, bool))| {
        let class = if valid { "valid" } else { "void" };
        html! { <tspan key={nth} {class}>{ format!("{text} ") }</tspan> }
    };
    let none = (parts.is_empty() && !is_listed).then(|| {
        let text = tr!(page.language, "no locks");
        html! { <tspan key="none" class="none">{ format!("{text} ") }</tspan> }
    });
    html! {
        <text class="beliefs" x={tenths(at.x)} y={tenths(at.y)}>
            { for none.into_iter().chain(parts.into_iter().enumerate().map(part)) }
        </text>
    }
}

const fn class(client: &LockerView) -> &'static str {
    match client.doing {
        _ if !client.up => "down",
        _ if client.paused => "paused",
        Doing::Waiting => "waiting",
        Doing::BackingOff => "backing-off",
        Doing::Idle | Doing::Resting => "idle",
        Doing::Asking | Doing::Reading | Doing::Writing | Doing::Working | Doing::LettingGo => "",
    }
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
