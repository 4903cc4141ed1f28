//! The present state of each row of the lease picture, in words.

use std::fmt::Display;

use lockstep_core::labs::locks::leases::{JudgedAccess, Tenure};
use lockstep_core::labs::locks::protocol::client::transaction::Why;
use lockstep_core::labs::locks::protocol::payload::Verdict;
use lockstep_core::scenario::show::Element;

use crate::labs::locks::lease::chart::{BAD, Chart, QUIET, Row};
use crate::labs::locks::lease::store::{is_let_in, is_overwritten};
use crate::labs::locks::view::shapes::heading;
use crate::shared::geometry::Point;
use crate::shared::picture::{Font, Item, fitted, group, list};
use crate::shared::words::{say, tr};

/// The font of a row's name and of its state.
pub(super) const TITLE: Font = Font::BOLD.sized(15.0).start();

/// A state: a few bold words, and a sentence below them that may be empty.
pub(super) struct Status {
    head: String,
    detail: String,
    is_bad: bool,
}

impl Status {
    const fn new(head: String, detail: String) -> Self {
        Self { head, detail, is_bad: false }
    }

    const fn bad(head: String, detail: String) -> Self {
        Self { head, detail, is_bad: true }
    }

    /// Draws the two lines, with the middle of their left edge at a point.
    pub(super) fn draw(&self, at: Point, room: f64) -> Item {
        let head = at.shifted(0.0, if self.detail.is_empty() { 0.0 } else { -8.0 });
        let head = heading(if self.is_bad { BAD } else { "" }, head, TITLE, &self.head, room);
        let detail =
            fitted(QUIET, at.shifted(0.0, 9.0), Font::PLAIN.start(), &[&self.detail], room);
        group("lease-status", [head, detail])
    }
}

/// Draws the column of states, if the room has one.
pub(super) fn column(chart: &Chart<'_>) -> Item {
    let Some(column) = chart.places.states else { return Item::default() };
    let draw = |status: Status, y: f64| status.draw(Point::new(column.left, y), column.width);
    let y = chart.places.store.centre().y - 6.0;
    let value_at = Point::new(column.left, y + 27.0);
    let value = heading("", value_at, Font::BOLD.start(), &value(chart), column.width);
    list([
        list(chart.rows.iter().map(|row| draw(of_client(chart, row), row.area.centre().y))),
        draw(of_lease(chart), chart.places.lease.centre().y),
        chart.draws(Element::Tokens).then(|| list([draw(of_store(chart), y), value])).into(),
    ])
}

/// Describes the lease and each client's belief, for a screen reader.
pub(super) fn lines(chart: &Chart<'_>) -> Vec<String> {
    let language = chart.language;
    let line = |name: &dyn Display, it: Status| language.with_facts(name, &[it.head, it.detail]);
    let clients = chart.rows.iter().map(|row| line(&row.client.name, of_client(chart, row)));
    let store = tr!(language, "Store", context = "noun: the fenced store");
    let others = [line(&tr!(language, "Lease"), of_lease(chart)), line(&store, of_store(chart))];
    clients.chain(others).collect()
}

fn of_client(chart: &Chart<'_>, row: &Row<'_>) -> Status {
    let (language, resource) = (chart.language, &chart.log.resource);
    let Tenure { granted, believed, waits, .. } = row.tenures.last().copied().unwrap_or_default();
    match (believed, granted) {
        (Some(token), None) => Status::bad(
            say!(language, "Thinks it holds {resource}"),
            say!(language, "It still has token {token}."),
        ),
        (Some(token), Some(_)) => {
            Status::new(say!(language, "Holds {resource}"), say!(language, "It has token {token}."))
        }
        (None, Some(_)) if !row.client.up => Status::bad(
            tr!(language, "Is down").to_owned(),
            tr!(language, "It has not unlocked.").to_owned(),
        ),
        _ if waits => Status::new(say!(language, "Waits for {resource}"), String::new()),
        _ => {
            let is_own = |it: &&&JudgedAccess| it.client.node() == Some(row.client.node);
            let last = chart.accesses.iter().rfind(is_own);
            let token = last.filter(|it| it.verdict == Verdict::Wrote).map(|it| it.access.token);
            let detail = token.map(|token| say!(language, "It wrote with token {token}."));
            Status::new(say!(language, "Does not hold {resource}"), detail.unwrap_or_default())
        }
    }
}

fn of_lease(chart: &Chart<'_>) -> Status {
    let language = chart.language;
    let mut holders =
        chart.log.tenures.iter().zip(&chart.locks.clients).filter_map(|(all, client)| {
            all.last().filter(|tenure| tenure.granted.is_some()).map(|it| (client.name, it.lease))
        });
    let Some((client, lease)) = holders.next() else {
        let head = tr!(language, "Free", context = "a lock");
        return Status::new(head.to_owned(), tr!(language, "Nobody holds it.").to_owned());
    };
    if holders.next().is_some() {
        return Status::new(tr!(language, "Several holders").to_owned(), String::new());
    }
    let head = say!(language, "Held by {client}");
    let Some(lease) = lease else {
        return Status::bad(head, tr!(language, "No timer runs.").to_owned());
    };
    let duration = language.duration(lease.until_us.saturating_sub(chart.now_us) / 1_000 * 1_000);
    let detail = if lease.until_us < chart.now_us + 1_000 {
        tr!(language, "The time is up.").to_owned()
    } else {
        say!(language, "{duration} left.", context = "of a lease")
    };
    Status::new(head, detail)
}

/// Describes the last write or refusal if it was a fault, and else whether fencing is on.
pub(super) fn of_store(chart: &Chart<'_>) -> Status {
    let language = chart.language;
    let is_news = |it: &&JudgedAccess| !matches!(it.verdict, Verdict::Read { .. });
    let fencing = || {
        let is_on = chart.locks.vault.fencing;
        let head = if is_on { tr!(language, "Fencing is on") } else { tr!(language, "No fencing") };
        Status::new(head.to_owned(), String::new())
    };
    let Some(nth) = chart.accesses.iter().rposition(is_news) else { return fencing() };
    let (last, mut earlier) = (chart.accesses[nth], chart.accesses[..nth].iter());
    let written = earlier.rfind(|it| it.verdict == Verdict::Wrote);
    let writer = written.and_then(|it| chart.row_of(it.client)).map(|row| row.client.name);
    let (token, seen) = (last.access.token, last.highest);
    let is_lost = written.is_some_and(|written| is_overwritten(written, last));
    let lost = writer.filter(|_| is_lost).map(|client| say!(language, "{client}’s write is lost."));
    match last.verdict {
        Verdict::Stale { seen } if token < seen => {
            let kept = writer.map(|client| say!(language, "{client}’s write is kept."));
            Status::bad(say!(language, "Refused: {token} < {seen}"), kept.unwrap_or_default())
        }
        Verdict::Wrote if is_let_in(last) => {
            Status::bad(say!(language, "Let in: {token} < {seen}"), lost.unwrap_or_default())
        }
        Verdict::Wrote => Status { detail: lost.unwrap_or_default(), ..fencing() },
        verdict => Status::bad(
            tr!(language, "Refused", context = "by the store").to_owned(),
            language.mishap(Why::Judged(verdict)).to_owned(),
        ),
    }
}

/// Describes the resource's value in the store.
pub(super) fn value(chart: &Chart<'_>) -> String {
    let shelf = chart.locks.vault.shelves.get(chart.places.subject.lock);
    let (name, count) = (&chart.log.resource, shelf.map_or(0, |shelf| shelf.value));
    if chart.counts_sales {
        say!(chart.language, "{name}: {count} sold")
    } else {
        format!("{name} = {count}")
    }
}
