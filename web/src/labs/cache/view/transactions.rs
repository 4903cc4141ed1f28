//! What is under way: each open transaction, with its messages; and those that have lately come to
//! their end. One that is pressed is followed.

use lockstep_core::analysis::trail;
use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::protocol::address::Line;
use lockstep_core::labs::cache::protocol::message::Transaction;
use lockstep_core::labs::cache::view::TransactionView;
use yew::classes;

use crate::labs::cache::coherence::Look;
use crate::labs::cache::geometry::FINGER;
use crate::labs::cache::view::card::{BOLD, PLAIN};
use crate::labs::cache::view::trail::{is_open, name};
use crate::labs::cache::words::bus::message_name;
use crate::labs::{Action, Shown};
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::picture::{Handlers, Item, fitted, group, list, rect, text};
use crate::shared::ui::Page;
use crate::shared::words::number::{real, whole};
use crate::shared::words::tr;
use crate::tools::search::followed::hops;

/// How many of those that have come to their end are listed.
const FINISHED: usize = 8;

/// Draws as much of the list as fits into `area`.
pub(crate) fn draw(shown: &Shown<'_>, page: &Page<Action>, cache: &CacheView, area: Area) -> Item {
    let pitch = if shown.run.scene.layout.form == Form::Wide { 21.0 } else { FINGER };
    let head = tr!(page.language, "in progress");
    let rows = usize::try_from(whole((area.height - 20.0) / pitch - 0.49)).unwrap_or(1).max(1);
    let over = lately(shown);
    // What is finished has the rows that are left, one at least.
    let kept = if over.is_empty() { rows } else { rows.saturating_sub(1).max(1) };
    let all = &cache.transactions;
    let drawn = all.len().min(kept);
    let left_out = all.len() - drawn;
    let top = |row: usize| area.top + 20.0 + pitch * real(row as u64);
    let row = |(nth, one): (usize, &TransactionView)| {
        let requester = shown.run.session.names().id(one.requester)?;
        let transaction = Transaction { requester, number: one.number };
        let place = Area { top: top(nth), height: pitch - 1.0, ..area };
        Some(button(shown, page, (transaction, one.line), place, &said(shown, one)))
    };
    let more = if left_out > 0 { format!(" · +{left_out}") } else { String::new() };
    let none = all.is_empty().then(|| tr!(page.language, "nothing"));
    let count = none.map_or_else(|| format!("{}{more}", all.len()), str::to_owned);
    let left = Area { top: top(drawn), height: pitch * real((rows - drawn) as u64), ..area };
    let head = page.language.with_label(&head, &count);
    let head = text("aside", Point::new(area.left, area.top + 8.0), BOLD, &head);
    let open = list(all.iter().take(drawn).enumerate().filter_map(row));
    group("transactions", [head, open, finished(shown, page, &over, left, pitch)])
}

/// Those that came to their end last before the cursor, the last first, as far as the timeline has
/// them; and that which is followed, if it is over.
fn lately(shown: &Shown<'_>) -> Vec<(Transaction, u8)> {
    let Some(timeline_data) = shown.timeline_data else { return Vec::new() };
    let open = |transaction| is_open(shown, transaction);
    let mut over = trail::finished(timeline_data, shown.run.scene.steps(), FINISHED, open);
    let followed = shown.run.focus.followed.filter(|one| !open(*one));
    if let Some(transaction) = followed
        && !over.iter().any(|(one, _)| *one == transaction)
        && let Some(about) =
            hops(Some(timeline_data), shown.run, transaction).first().and_then(|hop| hop.about)
    {
        over.insert(0, (transaction, about.line));
    }
    over
}

/// Those that are over, beside each other, as long as there is room.
fn finished(
    shown: &Shown<'_>,
    page: &Page<Action>,
    over: &[(Transaction, u8)],
    area: Area,
    pitch: f64,
) -> Item {
    if over.is_empty() || area.height < pitch {
        return Item::default();
    }
    let head = page.language.with_label(tr!(page.language, "finished"), "").trim_end().to_owned();
    let mut at = (area.left + BOLD.width(&head) + 4.0, area.top);
    let place = |one: &(Transaction, u8)| {
        let text = format!("{} {}", name(shown, one.0), Line(one.1));
        let width = (PLAIN.width(&text) + 12.0).max(pitch);
        if at.0 + width > area.left + area.width {
            at = (area.left, at.1 + pitch);
        }
        let place = Area { left: at.0, top: at.1, width, height: pitch - 1.0 };
        at.0 += width + 2.0;
        (at.1 + pitch <= area.top + area.height + 0.5)
            .then(|| button(shown, page, *one, place, &text))
    };
    let head = text("aside", Point::new(area.left, area.top + pitch / 2.0), BOLD, &head);
    group("finished", [head, list(over.iter().map_while(place))])
}

/// A transaction about a line: pressing it follows it.
fn button(
    shown: &Shown<'_>,
    page: &Page<Action>,
    (transaction, line): (Transaction, u8),
    place: Area,
    said: &str,
) -> Item {
    let follow = Action::from(Look::Follow(transaction, line));
    let followed = shown.run.focus.followed == Some(transaction);
    let lit = shown.lit_transaction() == Some(transaction);
    let point = |point| Some(page.on(Action::from(Look::Point(point))));
    let name = name(shown, transaction);
    let (over, out) = (point(Some(transaction)), point(None));
    let at = Point::new(place.left + 6.0, place.centre().y);
    let parts = [rect("row-body", place, 5.0), fitted("", at, PLAIN, &[said], place.width - 12.0)];
    group(classes!("transaction", lit.then_some("lit")), parts)
        .key(name.clone())
        .button_with(Handlers { over, out, ..Handlers::sending(page, follow) })
        .pressed(followed)
        .with("data-transaction", name)
}

/// A transaction in a line: who asked, about what, and what is on its way.
fn said(shown: &Shown<'_>, one: &TransactionView) -> String {
    let messages = shown.run.scene.view.messages.iter();
    let flying = messages.filter(|message| one.messages.contains(&message.name));
    let flying = flying.filter_map(|message| {
        let about = message.coherence()?;
        let says = message_name(about.says, about.words.is_some(), shown.run.session.names().bus);
        Some(format!("{says} → {}", message.to))
    });
    let flying: Vec<String> = flying.collect();
    let caches = shown.run.scene.view.cache().into_iter().flat_map(|cache| &cache.caches);
    let requester = caches.into_iter().find(|cache| cache.name == one.requester);
    let copy = requester.and_then(|it| it.copies.iter().find(|copy| copy.line == one.line));
    let state = copy.map_or("", |copy| copy.state);
    let head = format!("{}#{} {} {state}", one.requester, one.number, one.name);
    if flying.is_empty() {
        head
    } else {
        format!("{head} · {}", shown.language.enumerated(&flying))
    }
}
