//! The part of a lock's history that the lease picture shows, and its time axis.

use lockstep_core::lab::Lab;
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::ext::*;
use lockstep_core::labs::locks::leases::{JudgedAccess, LockLog, Tenure};
use lockstep_core::labs::locks::protocol::Owner;
use lockstep_core::labs::locks::view::LockerView;
use lockstep_core::scenario::show::{Element, Elements};

use crate::labs::Shown;
use crate::labs::locks::lease::canvas::{Canvas, LINE};
use crate::labs::locks::lease::choice::{period, tenures_since, tick_us};
use crate::labs::locks::lease::geometry::{LeasePlaces, MAX_ROWS};
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::Font;
use crate::shared::words::number::fraction;
use crate::shared::words::{Language, tr};

/// The most accesses that are drawn.
const MAX_ACCESSES: usize = 32;
/// The classes of the rows' colours.
const HUES: [&str; MAX_ROWS] = ["hue-first", "hue-second", "hue-third"];
/// The class of the colour of a fault.
pub(super) const BAD: &str = "hue-bad";
/// The class of the colour of remarks, and of clients without a row.
pub(super) const QUIET: &str = "hue-quiet";

/// A client's row.
pub(super) struct Row<'a> {
    pub(super) client: &'a LockerView,
    pub(super) area: Area,
    pub(super) hue: &'static str,
    /// The tenures on the axis. The first may have begun before it.
    pub(super) tenures: Vec<Tenure>,
}

/// A period in which a client's tenures have something in common.
pub(super) struct Stretch<'a> {
    /// The tenures, at least one.
    pub(super) tenures: &'a [Tenure],
    /// The tenure that ends the stretch. `None` if it lasts until now.
    pub(super) next: Option<&'a Tenure>,
    /// The part of the client's row that it covers.
    pub(super) area: Area,
}

/// The data of the lease picture at one moment.
pub(super) struct Chart<'a> {
    without: Elements,
    pub(super) language: Language,
    pub(super) places: &'a LeasePlaces,
    pub(super) locks: &'a LocksView,
    pub(super) log: &'a LockLog,
    pub(super) rows: Vec<Row<'a>>,
    /// The latest accesses, from the last one before the axis on.
    pub(super) accesses: Vec<&'a JudgedAccess>,
    /// The start of the axis.
    pub(super) from_us: u64,
    to_us: u64,
    pub(super) now_us: u64,
    /// Whether the store's value is the number of items sold, as in the whole system's shop.
    pub(super) counts_sales: bool,
}

impl<'a> Chart<'a> {
    /// Collects the data, if this picture is on the stage.
    pub(super) fn of(shown: &Shown<'a>) -> Option<Self> {
        let scene = &shown.run.scene;
        let (places, locks) = (LeasePlaces::of(&scene.layout)?, scene.view.locks()?);
        let log = locks.leases.locks.get(places.subject.lock)?;
        let [from_us, to_us] = period(shown.run, log, &places.subject.clients);
        let row = |(nth, client): (usize, &usize)| Row {
            client: &locks.clients[*client],
            area: places.clients[nth],
            hue: HUES[nth],
            tenures: tenures_since(&log.tenures[*client], from_us),
        };
        let before = log.accesses.partition_point(|access| access.at_us < from_us);
        let first = before.saturating_sub(1).max(log.accesses.len().saturating_sub(MAX_ACCESSES));
        Some(Self {
            without: shown.run.window.without,
            language: shown.language,
            places,
            locks,
            log,
            rows: places.subject.clients.iter().enumerate().map(row).collect(),
            accesses: log.accesses.iter_from(first).collect(),
            from_us,
            to_us,
            now_us: scene.view.time_us,
            counts_sales: scene.lab == Lab::System,
        })
    }

    /// Returns the position of a time. Earlier times are at the start of the axis.
    pub(super) fn x(&self, time_us: u64) -> f64 {
        let Area { left, width, .. } = self.places.lease;
        left + width * fraction(self.from_us, self.to_us, time_us)
    }

    pub(super) fn row_of(&self, client: Owner) -> Option<&Row<'a>> {
        self.rows.iter().find(|row| client.node() == Some(row.client.node))
    }

    /// Returns the middle of the gap above a row.
    pub(super) fn above(&self, row: Area) -> f64 {
        row.top - self.places.gap / 2.0
    }

    /// Splits a row's tenures wherever `key` changes. Omits the stretches whose key is 0, and those
    /// that end before the axis.
    pub(super) fn stretches<'r>(
        &self,
        row: &'r Row<'_>,
        key: fn(&Tenure) -> u64,
    ) -> Vec<Stretch<'r>> {
        let (mut stretches, mut count) = (Vec::new(), 0);
        for tenures in row.tenures.chunk_by(|one, other| key(one) == key(other)) {
            count += tenures.len();
            let next = row.tenures.get(count);
            let (left, to_us) = (self.x(tenures[0].at_us), next.map_or(self.now_us, |it| it.at_us));
            if key(&tenures[0]) != 0 && to_us >= self.from_us {
                let area = Area { left, width: self.x(to_us) - left, ..row.area };
                stretches.push(Stretch { tenures, next, area });
            }
        }
        stretches
    }

    /// Tells whether the picture has a part.
    pub(super) const fn draws(&self, part: Element) -> bool {
        !self.without.contains(part)
    }

    /// Draws the rows' base lines, the time axis, and the line of the present.
    pub(super) fn draw_axis(&self, canvas: &mut Canvas) {
        let (store, now_x) = (self.places.store, self.x(self.now_us));
        let (mut rails, mut axis) = (String::new(), String::new());
        let levels = self.rows.iter().map(|row| row.area.centre().y);
        for y in levels.chain([self.places.lease.bottom()]) {
            strokes::level(&mut rails, store.left, store.left + store.width, y);
        }
        canvas.path(("lease-rail", ""), rails);
        let (top, y) = (self.rows[0].area.top - 5.0, store.bottom());
        canvas.upright(("lease-now", ""), now_x, [top, y + 4.0]);
        let now = tr!(self.language, "now", context = "the end of a chart's axis");
        let around = |x, width| Area::around(Point::new(x, y + 13.0), (width, LINE));
        let room = around(now_x, 1.5 * Font::BOLD.width(now) + 4.0);
        canvas.label((Font::BOLD, ""), now, room, &[0.5, 0.0, 1.0]);
        strokes::level(&mut axis, store.left, store.left + store.width, y);
        let step_us = tick_us(self.to_us - self.from_us, store.width);
        for time_us in (self.from_us.div_ceil(step_us)..=self.to_us / step_us).map(|n| n * step_us)
        {
            let (x, text) = (self.x(time_us), format!("{} s", self.language.brief(time_us)));
            strokes::line(&mut axis, (x, y), (x, y + 4.0));
            if self.draws(Element::Times) && canvas.claim(around(x, Font::BOLD.width(&text) + 4.0))
            {
                canvas.text((Font::PLAIN, QUIET), around(x, 0.0).centre(), &text);
            }
        }
        canvas.path(("lease-axis", ""), axis);
    }
}
