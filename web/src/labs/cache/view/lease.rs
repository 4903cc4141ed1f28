//! The bars below a cache's card: its lease and its write-back timer.

use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::labs::cache::view::CacheNodeView;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::NodeId;

use crate::labs::cache::view::card::{Card, PLAIN};
use crate::shared::geometry::{Lane, Point};
use crate::shared::picture::{Font, Item, fitted, line, list, text};
use crate::shared::run::Run;
use crate::shared::words::number::fraction;
use crate::shared::words::tr;

/// Returns the share that is left of the lease that expires first. A crashed node has forgotten
/// its leases, but its homes still wait for them to expire, so their count is used.
pub(crate) fn share_left(cache: &CacheNodeView, matters: impl Fn(NodeName) -> bool) -> Option<f64> {
    let shares = cache.leases.iter().filter(|lease| matters(lease.home)).map(|lease| {
        let left_us = if cache.up { lease.left_us } else { lease.left_at_home_us };
        fraction(0, lease.lease_us.max(1), left_us)
    });
    shares.min_by(f64::total_cmp)
}

/// Returns the share that is left of a cache's write-back timer, if it runs.
pub(crate) fn write_back_left(run: &Run, node: NodeId) -> Option<f64> {
    let (_, timer) = run.session.timers(node).into_iter().find(|(it, _)| *it == Timer::Duty)?;
    let share = 1.0 - fraction(timer.set_us, timer.due_us, run.scene.view.time_us);
    // In the whole system, this timer belongs to another layer.
    (run.scene.lab == Lab::Cache).then_some(share)
}

/// Draws the lease, or says that it has expired, and below it the write-back timer.
pub(super) fn bars(card: &Card<'_>, cache: &CacheNodeView) -> Item {
    let language = card.shown.language;
    // A lease at a home without lines, such as one whose lines have moved, is of no concern.
    let lines = || card.view.lines.iter().filter(|it| card.places.folding.shows_line(it.line));
    let lease = share_left(cache, |home| lines().any(|it| it.home == Some(home)));
    let first = Point::new(card.padding(), card.area.height + 13.0);
    let second = first.shifted(0.0, if lease.is_some() { 15.0 } else { 0.0 });
    let bar = |at: Point, name: &str, share: f64| {
        let from = at.shifted(PLAIN.width(name) + 6.0, 0.0);
        let track = Lane::straight(from, Point::new((card.area.width - at.x).max(from.x), at.y));
        list([
            text("lease-name", at, PLAIN, name),
            line("lease track", track),
            line("lease", track.until(share)),
        ])
    };
    let expired = [tr!(language, "lease expired"), tr!(language, "no lease")];
    let lease = lease.map(|share| match share > 0.0 {
        true => bar(first, tr!(language, "lease"), share),
        false => fitted("lease-name over", first, Font::BOLD.start(), &expired, card.area.width),
    });
    let write_back = write_back_left(card.shown.run, cache.node)
        .map(|share| bar(second, tr!(language, "write-back"), share).class("write-back"));
    list([lease.into(), write_back.into()])
}
