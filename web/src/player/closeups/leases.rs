//! Leader leases and the followers' promises, as bars on one axis of real time. A fast clock makes
//! its bar short.

use lockstep_core::lab::view::{RoleView, ServerView};

use super::Closeup;
use super::axis::{Axis, bar};
use super::sheet::{CLIENT, Sheet, band, cards, write};
use crate::shared::geometry::{Area, Body, Lane, Point};
use crate::shared::picture::{Font, Item, Role, line, list, rect};
use crate::shared::run::Run;
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{say, tr};

pub(super) const CLOSEUP: Closeup = Closeup { height, places, draw };

/// The room above the servers' rows, and that for the axis and the clients below them.
const HEAD: f64 = 24.0;
const FOOT: f64 = 34.0 + CLIENT;
/// The width of a server's disc with its words.
const MARGIN: f64 = 124.0;
/// The rate of a correct clock.
const TRUE_RATE_PPM: u64 = 1_000_000;

fn height(servers: u8) -> f64 {
    HEAD + 48.0 * f64::from(servers) + FOOT
}

fn row(area: Area, nth: u8, servers: u8) -> Area {
    let pitch = (area.height - HEAD - FOOT) / f64::from(servers);
    band(area, HEAD + pitch * f64::from(nth), pitch)
}

fn places(run: &Run, area: Area) -> Vec<Body> {
    let names = run.session.names();
    let disc = |nth| {
        let centre = Point::new(area.left + 24.0, row(area, nth, names.servers).centre().y);
        Body::Disc { centre, radius: 18.0 }
    };
    let clients = cards(band(area, area.height - CLIENT - 4.0, CLIENT), names.clients);
    (0..names.servers).map(disc).chain(clients).collect()
}

/// A time that a server measures on its own clock. Its ends are in real time, from now.
#[derive(Clone, Copy)]
struct Period {
    from_us: f64,
    to_us: f64,
    /// Its length on that clock.
    length_us: u64,
}

impl Period {
    /// Returns the lease that a server holds, or else its promise to elect nobody.
    fn of(run: &Run, server: &ServerView) -> Option<Self> {
        let lease = server.lease_left_us.map(|left_us| (left_us, server.lease_us));
        let (left_us, length_us) = lease.or_else(|| run.session.vote_refusal_us(server.node))?;
        let to_real = |us: u64| real(us) * real(TRUE_RATE_PPM) / real(server.clock_rate_ppm.max(1));
        let to_us = to_real(left_us);
        (server.up && left_us > 0).then(|| Self {
            from_us: to_us - to_real(length_us),
            to_us,
            length_us,
        })
    }
}

fn draw(sheet: &Sheet<'_>) -> Vec<Item> {
    let Sheet { run, language, area, .. } = *sheet;
    let servers = &run.scene.view.servers;
    let lease_us = real(servers.iter().map(|it| it.lease_us).max().unwrap_or(0).max(1));
    let bars = Area::new(
        area.left + MARGIN,
        area.top + HEAD,
        area.width - MARGIN,
        area.height - HEAD - FOOT,
    );
    let axis = Axis { area: bars, from: -0.75 * lease_us, to: 1.2 * lease_us };
    let now = Lane::straight(
        Point::new(axis.x(0.0), bars.top),
        Point::new(axis.x(0.0), bars.bottom() + 8.0),
    );
    let below = Area::around(now.to.shifted(0.0, 8.5), (60.0, 15.0));
    let mut parts = vec![overlap(sheet, axis), line("now", now)];
    parts.extend(servers.iter().map(|it| server(sheet, it, axis)));
    let time = axis.draw(bars.bottom() + 6.0, tr!(language, "real time"));
    parts.extend([
        list([time, write("", below, Font::BOLD, &[tr!(language, "now")])]),
        sheet.clients(),
    ]);
    parts
}

/// Marks the time in which several servers hold a lease.
fn overlap(sheet: &Sheet<'_>, axis: Axis) -> Item {
    let holders = sheet.run.scene.view.servers.iter().filter(|it| it.lease_left_us.is_some());
    let leases = Vec::from_iter(holders.filter_map(|it| Period::of(sheet.run, it)));
    if leases.len() < 2 || sheet.is_asking {
        return Item::default();
    }
    let from_us = leases.iter().map(|it| it.from_us).fold(f64::MIN, f64::max);
    let to_us = leases.iter().map(|it| it.to_us).fold(f64::MAX, f64::min);
    let (both, above) = (axis.span(axis.area, from_us, to_us), band(axis.area, -20.0, 18.0));
    let words = tr!(sheet.language, "two leases at once");
    let words = write("bad", above, Font::BOLD.sized(14.0), &[words]);
    list([rect("danger", both.inset(-5.0, 0.0), 4.0).role(Role::Hollow), words])
}

/// Draws a server with its clock, and its bar.
fn server(sheet: &Sheet<'_>, server: &ServerView, axis: Axis) -> Item {
    let (language, names) = (sheet.language, sheet.run.session.names());
    let row = row(sheet.area, server.node.0, names.servers);
    let beside = Area::new(row.left + 48.0, row.centre().y, MARGIN - 50.0, 15.0);
    let rate = tenths(real(server.clock_rate_ppm) / real(TRUE_RATE_PPM));
    let clock = match server.clock_rate_ppm {
        TRUE_RATE_PPM => {
            write("quiet", beside, Font::PLAIN.start(), &[tr!(language, "true clock")])
        }
        _ => write("warning", beside, Font::BOLD.start(), &[&say!(language, "clock ×{rate}")]),
    };
    let cut_off = sheet.is_cut_off(server.name).then(|| language.cut_off());
    let note = |class, down: f64, word| {
        write(class, beside.shifted(0.0, down), Font::BOLD.start(), &[word])
    };
    list([
        sheet.server(server),
        sheet.role(server).map(|word| note("", -22.0, word)).into(),
        clock.at(Point::new(0.0, -7.5)),
        cut_off.map(|word| note("bad", 7.0, word)).into(),
        Period::of(sheet.run, server).map(|it| period(sheet, server, it, (axis, row))).into(),
    ])
}

/// Draws a period's bar. If its clock is fast, an outline shows how long it should last.
fn period(
    sheet: &Sheet<'_>,
    server: &ServerView,
    period: Period,
    (axis, row): (Axis, Area),
) -> Item {
    let (language, row) = (sheet.language, row.inset(0.0, row.height / 2.0 - 14.0));
    let (class, name) = match server.role {
        RoleView::Leader => ("is-good is-solid", tr!(language, "lease")),
        _ => ("is-first is-solid", tr!(language, "elects nobody")),
    };
    let long = language.with_label(name, &language.duration(period.length_us));
    let own = axis.span(row, period.from_us, period.to_us);
    let (bar, has_words) = bar(class, own, &[&long, name]);
    let meant = axis.span(row, period.from_us, period.from_us + real(period.length_us));
    let rest =
        Area { left: own.right() + 8.0, width: axis.area.right() - own.right() - 8.0, ..row };
    list([
        (meant.width > own.width + 2.0)
            .then(|| rect("meant", meant, 4.0).role(Role::Hollow))
            .into(),
        bar,
        (!has_words).then(|| write("", rest, Font::BOLD.start(), &[&long, name])).into(),
    ])
}
