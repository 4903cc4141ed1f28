//! The bars below a cache's card: its lease and its write-back timer.

use lockstep_core::lab::Lab;
use lockstep_core::labs::cache::view::CacheNodeView;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::stage::drawn::{fitted, word};
use crate::shared::geometry::{Area, Point};
use crate::shared::run::Run;
use crate::shared::words::number::{fraction, tenths};
use crate::shared::words::{Language, tr};

/// Returns the share that is left of the lease that expires first. A crashed node has forgotten
/// its leases, but its homes still wait for them to expire, so their count is used.
pub(crate) fn share_left(cache: &CacheNodeView) -> Option<f64> {
    let shares = cache.leases.iter().map(|lease| {
        let left_us = if cache.up { lease.left_us } else { lease.left_at_home_us };
        fraction(0, lease.lease_us.max(1), left_us)
    });
    shares.min_by(f64::total_cmp)
}

/// Draws the bar below a card, or says that the lease has expired.
pub(super) fn bar(language: Language, share: f64, card: Area) -> Html {
    let at = Point::new(8.0, card.height + 12.0);
    if share <= 0.0 {
        let text = tr!(language, "lease expired");
        return fitted("lease-name over", at, text, card.width - 10.0);
    }
    let path = |share| {
        format!("M46 {}h{}", tenths(card.height + 8.0), tenths((card.width - 54.0) * share))
    };
    html! {
        <g>
            { word("lease-name", at, tr!(language, "lease")) }
            <path class="lease track" d={path(1.0)} />
            <path class="lease" d={path(share)} />
        </g>
    }
}

/// Returns the share that is left of a cache's write-back timer, if it runs.
pub(crate) fn write_back_left(run: &Run, node: NodeId) -> Option<f64> {
    let (_, timer) = run.session.timers(node).into_iter().find(|(it, _)| *it == Timer::Duty)?;
    let share = 1.0 - fraction(timer.set_us, timer.due_us, run.scene.view.time_us);
    // In the whole system, this timer belongs to another layer.
    (run.scene.lab == Lab::Cache).then_some(share)
}

/// Draws the write-back timer below a card, and below the lease if there is one.
pub(super) fn write_back_bar(language: Language, share: f64, card: Area, has_lease: bool) -> Html {
    let top = card.height + if has_lease { 15.0 } else { 0.0 };
    let (label, start) = (tr!(language, "write-back"), (card.width - 10.0).min(82.0));
    let path = |share| {
        let length = (card.width - start - 4.0) * share;
        format!("M{} {}h{}", tenths(start), tenths(top + 8.0), tenths(length))
    };
    html! {
        <g class="write-back">
            { fitted("lease-name", Point::new(8.0, top + 12.0), label, start - 12.0) }
            <path class="lease track" d={path(1.0)} />
            <path class="lease" d={path(share)} />
        </g>
    }
}
