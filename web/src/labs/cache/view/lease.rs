//! The lease bar below a cache's card.

use lockstep_core::labs::cache::view::CacheNodeView;
use yew::prelude::*;

use crate::player::stage::drawn::{fitted, word};
use crate::shared::geometry::{Area, Point};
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
