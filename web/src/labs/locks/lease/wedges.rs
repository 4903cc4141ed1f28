//! The lease's row: a wedge for each grant, which drains with time and is refilled by a renewal.

use lockstep_core::labs::locks::leases::{Lease, Tenure};
use lockstep_core::scenario::show::Element;

use crate::labs::locks::lease::canvas::{Canvas, INSIDE, LINE, Ticket};
use crate::labs::locks::lease::chart::{BAD, Chart, QUIET, Row, Stretch};
use crate::player::timeline::strokes;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::Font;
use crate::shared::words::number::{fraction, real, tenths};
use crate::shared::words::{say, tr};

/// The least refill, as a fraction of a lease, that is labelled as a renewal.
const MIN_RENEWAL: f64 = 0.2;
/// The greatest distance from the start of a grant to its arrow, which clears the wedge's edge.
const ARROW_INSET: f64 = 7.0;

/// One grant of the lock.
struct Grant<'a> {
    row: &'a Row<'a>,
    stretch: Stretch<'a>,
    /// The area of a lease that is always full.
    area: Area,
}

/// Returns the fraction of a lease that is left at a time.
fn left(lease: Option<Lease>, time_us: u64) -> f64 {
    lease.map_or(0.0, |it| fraction(0, it.length_us, it.until_us.saturating_sub(time_us)))
}

/// Lists the grants on the axis. If clients share the lock, each gets a part of the row's height.
fn grants<'a>(chart: &'a Chart<'a>) -> Vec<Grant<'a>> {
    let (lease, mut grants) = (chart.places.lease, Vec::<Grant<'a>>::new());
    for row in &chart.rows {
        for stretch in chart.stretches(row, |tenure| tenure.granted.unwrap_or(0)) {
            let area = Area { top: lease.top, height: lease.height, ..stretch.area };
            grants.push(Grant { row, stretch, area });
        }
    }
    let overlap = |one: &Grant<'_>, other: &Grant<'_>| {
        let inner = Area { left: one.area.left + 0.1, width: one.area.width - 0.2, ..one.area };
        one.row.hue != other.row.hue && inner.overlaps(other.area)
    };
    if grants.iter().any(|one| grants.iter().any(|other| overlap(one, other))) {
        let height = lease.height / real(chart.rows.len() as u64);
        for grant in &mut grants {
            let above = chart.rows.iter().take_while(|row| row.hue != grant.row.hue).count();
            (grant.area.top, grant.area.height) = (lease.top + height * real(above as u64), height);
        }
    }
    grants
}

impl Grant<'_> {
    /// Lists the tenures, each with the times at which it starts and ends on the axis.
    fn parts(&self, chart: &Chart<'_>) -> impl Iterator<Item = (&Tenure, [u64; 2])> {
        let Stretch { tenures, next, .. } = self.stretch;
        let (from_us, end_us) = (chart.from_us, next.map_or(chart.now_us, |next| next.at_us));
        tenures.iter().enumerate().map(move |(nth, tenure)| {
            let to_us = tenures.get(nth + 1).map_or(end_us, |next| next.at_us);
            (tenure, [tenure.at_us.max(from_us), to_us.max(from_us)])
        })
    }

    /// Returns the outline of the time that was left.
    fn outline(&self, chart: &Chart<'_>) -> String {
        let (mut path, bottom) = (String::new(), self.area.bottom());
        strokes::go(&mut path, self.area.left, bottom);
        for (tenure, [from_us, to_us]) in self.parts(chart) {
            let empty_us = tenure.lease.map_or(to_us, |it| it.until_us.max(from_us).min(to_us));
            for time_us in [from_us, empty_us, to_us] {
                let y = bottom - self.area.height * left(tenure.lease, time_us);
                path.extend(["L", &tenths(chart.x(time_us)), " ", &tenths(y)]);
            }
        }
        path + "V" + &tenths(bottom) + "z"
    }

    /// Returns the width from the wedge's start in which it is high enough for a text.
    fn solid_width(&self, chart: &Chart<'_>) -> f64 {
        let least = (LINE + 3.0) / self.area.height;
        for (tenure, [from_us, to_us]) in self.parts(chart) {
            let [start, end] = [from_us, to_us].map(|time_us| left(tenure.lease, time_us));
            if end < least {
                let share = if start > least { (start - least) / (start - end) } else { 0.0 };
                let from_x = chart.x(from_us);
                return from_x + (chart.x(to_us) - from_x) * share - self.area.left;
            }
        }
        self.area.width
    }

    /// Returns the top of the line that marks the lease's expiry, if it has expired.
    fn expiry(&self, chart: &Chart<'_>) -> Option<Point> {
        let next = self.stretch.next.filter(|next| next.has_expired)?;
        Some(Point::new(chart.x(next.at_us), self.row.area.top.min(chart.places.lease.top) - 7.0))
    }

    /// Returns the `x` of the arrow that carries the token to the client, once it has arrived.
    fn handover(&self, chart: &Chart<'_>) -> Option<f64> {
        let told = self.stretch.tenures.iter().find(|tenure| tenure.believed == tenure.granted)?;
        let inset = (self.area.left + ARROW_INSET).min(self.area.middle());
        (told.at_us >= chart.from_us).then(|| chart.x(told.at_us).max(inset))
    }
}

/// Draws the wedges, the lines of expiries, and the arrows that hand tokens over.
pub(super) fn draw(chart: &Chart<'_>, canvas: &mut Canvas) {
    let lease = chart.places.lease;
    for grant in grants(chart) {
        let Row { area, hue, .. } = *grant.row;
        canvas.rectangle(("lease-pale", hue), grant.area);
        canvas.path(("lease-solid", hue), grant.outline(chart));
        if let Some(Point { x, y }) = grant.expiry(chart) {
            canvas.upright(("lease-line", BAD), x, [y, area.bottom().max(lease.bottom())]);
        }
        if let Some(x) = grant.handover(chart) {
            let ends = if area.top < lease.top {
                [lease.top - 1.0, area.bottom() + 1.0]
            } else {
                [lease.bottom() + 1.0, area.top - 1.0]
            };
            canvas.arrow(("lease-thin", hue), x, ends);
        }
    }
}

/// Labels the expiries, the tokens, the wedges and the first renewal.
pub(super) fn label(chart: &Chart<'_>, canvas: &mut Canvas) {
    let (language, lease, grants) = (chart.language, chart.places.lease, grants(chart));
    for (nth, Point { x, y }) in grants.iter().filter_map(|it| it.expiry(chart)).enumerate() {
        let text = tr!(language, "the lease expires");
        let room = Area::around(Point::new(x, y - 9.0), (2.0 * Font::BOLD.width(text), LINE));
        // The first label explains the later lines too.
        if !canvas.label((Font::BOLD, BAD), text, room, &[0.5, 0.75, 0.25, 1.0, 0.0]) && nth == 0 {
            canvas.miss(text);
        }
    }
    for grant in grants.iter().rev().filter(|_| chart.draws(Element::Tokens)) {
        let (Some(x), Some(token)) = (grant.handover(chart), grant.stretch.tenures[0].granted)
        else {
            continue;
        };
        let (hue, word) = (grant.row.hue, tr!(language, "token"));
        let ticket = Ticket { token, hue, word, pen: (Font::PLAIN, QUIET), is_struck_out: false };
        let lower = if grant.row.area.top < lease.top { lease } else { grant.row.area };
        // The ticket of a grant that still stands may go beyond the present.
        let mut place = |end| canvas.ticket(&ticket, [x, end], chart.above(lower));
        let is_placed = place(x) || place(x + 2.0 * ARROW_INSET);
        if !is_placed && grant.stretch.next.is_none() && !place(grant.area.right()) {
            canvas.miss(word);
        }
    }
    for grant in &grants {
        let later = grants.iter().map(|it| it.area.left).filter(|left| *left > grant.area.left);
        label_wedge(chart, canvas, grant, later.fold(f64::INFINITY, f64::min));
    }
    label_renewal(chart, canvas, &grants);
}

/// Labels the first renewal that has room.
fn label_renewal(chart: &Chart<'_>, canvas: &mut Canvas, grants: &[Grant<'_>]) {
    let (lease, text) = (chart.places.lease, tr!(chart.language, "renewed", context = "a lease"));
    // A renewal has its client's colour, because it may stand below another client's row.
    let pairs = grants
        .iter()
        .flat_map(|grant| grant.stretch.tenures.windows(2).map(move |pair| (grant.row.hue, pair)));
    for (hue, pair) in pairs {
        let at_us = pair[1].at_us;
        let is_refilled = left(pair[1].lease, at_us) - left(pair[0].lease, at_us) >= MIN_RENEWAL;
        let at = Point::new(chart.x(at_us), lease.top - 9.0);
        let room = Area::around(at, (2.0 * Font::BOLD.width(text), LINE));
        if is_refilled && canvas.label((Font::PLAIN, hue), text, room, &[0.5, 0.25, 0.75, 0.0, 1.0])
        {
            return;
        }
    }
}

/// Names a lease within its wedge, or else in the room up to `next_x`, where the next one starts.
fn label_wedge(chart: &Chart<'_>, canvas: &mut Canvas, grant: &Grant<'_>, next_x: f64) {
    let (language, area, client) = (chart.language, grant.area, grant.row.client.name);
    let line = Area { top: area.bottom() - LINE - 3.0, height: LINE + 3.0, ..area };
    let strong = (Font::BOLD, grant.row.hue);
    let untimed = grant.stretch.tenures.iter().find(|tenure| tenure.lease.is_none());
    if let Some(left) = untimed.map(|tenure| chart.x(tenure.at_us)) {
        let (text, right) = (tr!(language, "no timer"), area.right());
        let is_inside = right - left > Font::BOLD.width(text) + 8.0;
        let (left, width) = if is_inside { (left, right - left) } else { (right + 6.0, 400.0) };
        let along = if is_inside { 0.5 } else { 0.0 };
        if !canvas.label((Font::BOLD, BAD), text, Area { left, width, ..area }, &[along]) {
            canvas.miss(text);
        }
    }
    let Some(lease) = grant.stretch.tenures[0].lease else { return };
    let duration = language.duration(lease.length_us);
    let texts = [
        say!(language, "{client}’s lease: {duration}"),
        say!(language, "{client}’s lease"),
        client.to_string(),
    ];
    let inside = Area { left: area.left + 4.0, width: grant.solid_width(chart) - 6.0, ..line };
    let left = area.right() + 6.0;
    let outside = Area { left, width: (next_x - left - 4.0).min(400.0), ..line };
    for text in &texts {
        if canvas.label(INSIDE, text, inside, &[0.0, 0.5, 1.0])
            || untimed.is_none() && canvas.label(strong, text, outside, &[0.0])
        {
            return;
        }
    }
    if grant.stretch.next.is_none() && untimed.is_none() {
        canvas.miss(&texts[1]);
    }
}
