//! The clients' latest requests as bars. Each has a dot at its instant, which leads down to a
//! single copy of the value. Events are spaced by their order, and not by their times.

use lockstep_core::lab::view::{ClientView, OperationView, OutcomeView};
use lockstep_core::raft::store::{Answer, Operation};
use lockstep_core::sim::process::NodeId;

use super::Closeup;
use super::axis::{Axis, bar};
use super::instants::{self, Instants, Request};
use super::sheet::{Sheet, arrow, band, write};
use crate::player::stage::server::short_operation;
use crate::shared::geometry::{Area, Body, Lane, OFF_STAGE, Point};
use crate::shared::picture::signs::Outage;
use crate::shared::picture::{Font, Item, disc, line, list};
use crate::shared::run::Run;
use crate::shared::words::number::real;
use crate::shared::words::{say, tr};

pub(super) const CLOSEUP: Closeup = Closeup { height: |_| 0.0, places, draw };

/// The most requests that are drawn, and the most that are read to find them.
const MAX_DRAWN: usize = 5;
const MAX_READ: usize = 40;
/// The width of the column of clients.
const MARGIN: f64 = 44.0;
/// The height of the clients' rows, and the distance from the top to the single copy.
const ROWS: f64 = 190.0;
const COPY: f64 = 236.0;

fn places(run: &Run, area: Area) -> Vec<Body> {
    let names = run.session.names();
    let pitch = ROWS / f64::from(names.clients.max(1));
    let client = |nth: u8| {
        let middle = Point::new(area.left + 19.0, area.top + pitch * (f64::from(nth) + 0.5));
        Area::around(middle, (34.0, (pitch - 6.0).min(36.0))).card()
    };
    (0..names.servers).map(|_| OFF_STAGE).chain((0..names.clients).map(client)).collect()
}

/// The latest requests on one key.
struct History {
    operations: Vec<OperationView>,
    /// The times of their events, in ascending order. An answer precedes a request of its time.
    events: Vec<(u64, bool, usize)>,
    /// The place of each event on the axis, and then that of the present.
    places: Vec<f64>,
    /// `None` if these requests alone do not show them.
    instants: Option<Instants>,
}

const fn answered_us(operation: &OperationView) -> Option<u64> {
    if matches!(operation.outcome, OutcomeView::Ok) { operation.completed_us } else { None }
}

impl History {
    fn of(run: &Run) -> Self {
        let mut all = run.session.last_operations(MAX_READ);
        let is_all = all.len() < MAX_READ;
        let key = all.last().map(|it| it.operation.key().to_owned());
        all.retain(|it| Some(it.operation.key()) == key.as_ref());
        let operations = all.split_off(all.len().saturating_sub(MAX_DRAWN));
        let ends = |(nth, it): (usize, &OperationView)| {
            [
                Some((it.invoked_us, true, nth)),
                answered_us(it).map(|us| (us.max(it.invoked_us + 1), false, nth)),
            ]
        };
        let mut events = Vec::from_iter(operations.iter().enumerate().flat_map(ends).flatten());
        events.sort_unstable();
        // A request that has no other event on its bar needs the room for its words.
        let mut places = vec![0.0];
        for (rank, (_, is_sent, nth)) in events.iter().enumerate() {
            let is_alone = *is_sent && events.get(rank + 1).is_none_or(|next| next.2 == *nth);
            places.push(places[rank] + if is_alone { 5.0 } else { 1.0 });
        }
        let mut history = Self { operations, events, places, instants: None };
        // An earlier write that overlaps these requests could explain any of their reads.
        let first_us = history.operations.first().map(|it| it.invoked_us);
        let is_over = |it: &OperationView| answered_us(it).is_some_and(|us| Some(us) <= first_us);
        if all.iter().all(|it| matches!(it.operation, Operation::Get(_)) || is_over(it)) {
            let requests = (0..history.operations.len()).map(|nth| history.request(nth));
            let requests: Option<Vec<_>> = requests.collect();
            history.instants = requests.map(|it| instants::find(&it, is_all && all.is_empty()));
        }
        history
    }

    fn rank(&self, nth: usize, is_sent: bool) -> Option<usize> {
        self.events.iter().position(|it| (it.1, it.2) == (is_sent, nth))
    }

    /// Returns a request, unless it is neither a write nor a read.
    fn request(&self, nth: usize) -> Option<Request<'_>> {
        let (is_write, value) =
            match (&self.operations[nth].operation, &self.operations[nth].answer) {
                (Operation::Put(_, value), _) => (true, Some(&**value)),
                (Operation::Get(_), Some(Answer::Value(value))) => (false, value.as_deref()),
                (Operation::Get(_), _) => (false, None),
                _ => return None,
            };
        Some(Request {
            sent: self.rank(nth, true)?,
            answered: self.rank(nth, false),
            is_write,
            value,
        })
    }

    /// Returns the ends of a request's bar. One without an answer reaches the present.
    fn ends(&self, nth: usize) -> [f64; 2] {
        [true, false].map(|it| self.places[self.rank(nth, it).unwrap_or(self.events.len())])
    }

    /// Lists each instant's request and place. Those between the same two events share that gap.
    fn dots(&self) -> Vec<(usize, f64)> {
        let gaps =
            self.instants.iter().flat_map(|it| it.order.chunk_by(|one, other| one.1 == other.1));
        let spread = |gap: &'_ [(usize, usize)]| {
            let (from, to) = (self.places[gap[0].1], self.places[gap[0].1 + 1]);
            let pitch = (to - from) / real(gap.len() as u64 + 1);
            Vec::from_iter((1..).zip(gap).map(|(nth, it)| (it.0, from + pitch * real(nth))))
        };
        gaps.flat_map(spread).collect()
    }
}

fn draw(sheet: &Sheet<'_>) -> Vec<Item> {
    let Sheet { run, language, area, .. } = *sheet;
    let history = History::of(run);
    let bars = Area { left: area.left + MARGIN, width: area.width - MARGIN - 2.0, ..area };
    let axis = Axis { area: bars, from: 0.0, to: history.places[history.events.len()].max(14.0) };
    let row = |nth: usize| {
        let client = run.session.names().id(history.operations[nth].client);
        sheet.place(client.unwrap_or(NodeId(0)))
    };
    let copy = band(bars, COPY, 34.0);
    let dots = history.dots();
    let dot = |(nth, place): &(usize, f64)| {
        let [upper, lower] = [row(*nth).bottom(), copy.top].map(|y| Point::new(axis.x(*place), y));
        match history.operations[*nth].operation {
            Operation::Get(_) => {
                (arrow("is-first", lower, upper.shifted(0.0, 5.0)), disc("instant", upper, 4.5))
            }
            _ => (arrow("is-entry", upper, lower), disc("instant", upper, 4.5)),
        }
    };
    let (arrows, marks): (Vec<_>, Vec<_>) = dots.iter().map(dot).unzip();
    let impossible =
        history.instants.iter().flat_map(|it| &it.impossible).filter(|_| !sheet.is_asking);
    let impossible = Vec::from_iter(impossible.copied());
    let client = |client: &ClientView| {
        let name = write(
            "",
            sheet.place(client.node),
            Font::BOLD.sized(14.0),
            &[&client.name.to_string()],
        );
        let own = (0..history.operations.len())
            .filter(|it| history.operations[*it].client == client.name);
        let request = |nth: usize| {
            let [from, to] = history.ends(nth);
            request(
                sheet,
                &history.operations[nth],
                axis.span(row(nth), from, to),
                impossible.contains(&nth),
            )
        };
        list([
            sheet.card(client.node, Outage::of(client.up, client.paused), vec![name]),
            list(own.map(request)),
        ])
    };
    let mut parts = vec![list(arrows)];
    parts.extend(run.scene.view.clients.iter().map(client));
    let verdict = impossible.first().map(|nth| {
        let [from, to] = history.ends(*nth);
        verdict(sheet, Point::new(axis.x(f64::midpoint(from, to)), row(*nth).bottom()), copy)
    });
    let time = Axis {
        area: Area { left: bars.middle() + 20.0, width: bars.width / 2.0 - 20.0, ..bars },
        ..axis
    };
    parts.extend([list(marks), verdict.into(), values(sheet, &history, axis, copy)]);
    parts.push(time.draw(copy.bottom() + 12.0, tr!(language, "time")));
    parts
}

/// Draws a request's bar. A dashed one has had no answer.
fn request(sheet: &Sheet<'_>, operation: &OperationView, area: Area, is_impossible: bool) -> Item {
    let language = sheet.language;
    let (class, long, short) = match (&operation.operation, &operation.answer) {
        (Operation::Put(_, value), _) => {
            ("is-entry", say!(language, "writes {value}"), format!("={value}"))
        }
        (Operation::Get(_), Some(answer)) => {
            let value = answer.to_string();
            ("is-first", say!(language, "reads {value}"), format!("→{value}"))
        }
        (Operation::Get(_), None) => ("is-first", say!(language, "reads"), "→?".to_owned()),
        (other, _) => ("is-entry", short_operation(other), String::new()),
    };
    let class = if is_impossible { "is-bad" } else { class };
    bar(class, area, &[&long, &short])
        .0
        .class(answered_us(operation).is_none().then_some("is-open"))
}

/// Says that no instant explains the read whose bar ends `at` this point.
fn verdict(sheet: &Sheet<'_>, at: Point, copy: Area) -> Item {
    let (font, words) = (Font::BOLD.sized(13.0), tr!(sheet.language, "no instant fits"));
    let width = font.width(words) + 2.0;
    let left = (at.x - width / 2.0).clamp(copy.left, (copy.right() - width).max(copy.left));
    let label = Area::new(left, copy.top - 30.0, width, 18.0);
    list([
        line("misfit", Lane::straight(at, Point::new(at.x, label.top))),
        write("bad", label, font, &[words]),
    ])
}

/// Draws the single copy: each value, from the instant of its write on.
fn values(sheet: &Sheet<'_>, history: &History, axis: Axis, copy: Area) -> Item {
    let written = |(nth, place): (usize, f64)| match &history.operations[nth].operation {
        Operation::Put(key, value) => Some((place, format!("{key}={value}"), value.to_string())),
        _ => None,
    };
    let writes = Vec::from_iter(history.dots().into_iter().filter_map(written));
    let value = |(nth, (from, long, short)): (usize, &(f64, String, String))| {
        let to = writes.get(nth + 1).map_or(axis.to, |next| next.0);
        let class = if nth % 2 == 0 { "is-entry" } else { "is-entry is-solid" };
        bar(class, axis.span(copy, *from, to), &[long, short]).0
    };
    let name = Area::new(copy.left, copy.bottom() + 5.0, copy.width / 2.0 + 14.0, 18.0);
    list([
        write("", name, Font::BOLD.sized(14.0).start(), &[tr!(sheet.language, "A single copy")]),
        bar("is-empty", copy, &[]).0,
        list(writes.iter().enumerate().map(value)),
    ])
}
