//! The badge of a node that does not work.

use yew::prelude::*;

use crate::player::stage::message::translate;
use crate::shared::geometry::Point;
use crate::shared::words::number::tenths;

/// The radius of a badge whose sign has its natural size.
const RADIUS: f64 = 8.5;

/// The reason why a node does not work.
#[derive(Clone, Copy)]
pub(crate) enum Outage {
    Down,
    Paused,
    /// The node runs, but its worker is stuck.
    Stuck,
}

impl Outage {
    /// Returns the outage of a node that is down or paused.
    pub(crate) const fn of(up: bool, paused: bool) -> Option<Self> {
        match (up, paused) {
            (false, _) => Some(Self::Down),
            (true, true) => Some(Self::Paused),
            (true, false) => None,
        }
    }

    /// Returns the path of the sign, relative to its centre.
    pub(crate) const fn sign(self) -> &'static str {
        match self {
            Self::Down => "m-3.5-3.5l7 7m0-7l-7 7",
            Self::Paused => "m-2.2-4v8m4.4-8v8",
            Self::Stuck => "m0-4.5v5m0 3.5v.1",
        }
    }

    /// Draws the sign on a disc around `at`.
    pub(crate) fn badge(self, at: Point, radius: f64) -> Html {
        let class = classes!("outage-badge", matches!(self, Self::Down).then_some("is-down"));
        html! {
            <g {class} transform={translate(at)}>
                <circle r={tenths(radius)} />
                <path d={self.sign()} transform={format!("scale({})", tenths(radius / RADIUS))} />
            </g>
        }
    }
}
