//! The signs that mean the same in every lab. `signs.css` has their colours.
//!
//! A broken outline on a node, and red, mean a fault and nothing else.

use yew::prelude::*;

use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, disc, group, path, raw, rect, text};
use crate::shared::words::number::whole;
use crate::shared::words::{Language, tr};

/// The radius of an outage's badge.
pub(crate) const BADGE_RADIUS: f64 = 8.5;

/// The reason why a node does not work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

    pub(crate) const fn class(self) -> &'static str {
        match self {
            Self::Down => "down",
            Self::Paused => "paused",
            Self::Stuck => "stuck",
        }
    }

    /// Returns its word. Written in a node with the class `state`, it gets the outage's colour.
    pub(crate) fn word(self, language: Language) -> &'static str {
        match self {
            Self::Down => tr!(language, "down"),
            Self::Paused => tr!(language, "paused"),
            Self::Stuck => tr!(language, "worker stuck"),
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
    pub(crate) fn badge(self, at: Point) -> Item {
        let class = if self == Self::Down { "outage-badge is-down" } else { "outage-badge" };
        let face = disc("", Point::ORIGIN, BADGE_RADIUS).role(Role::Sign);
        group(class, [face, path("", self.sign())]).at(at)
    }
}

/// A node's claim to lead. It has a double outline, and is filled unless the claim is stale.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lead {
    Current,
    /// Another node leads in a later term, view or ballot.
    Stale,
}

/// Draws the box of a log entry or a value, with its `content`: filled if its holder knows that it
/// is committed, and outlined if it is only stored. A class that sets `--term` gives it a colour.
pub(crate) fn entry(area: Area, is_committed: bool, content: Item) -> Item {
    let class = if is_committed { "entry committed" } else { "entry stored" };
    group(class, [rect("", area, (area.height / 5.0).min(5.0)).role(Role::Sign), content])
}

/// Draws the fraction of a timer that is left, clockwise from the top.
pub(crate) fn timer(radius: f64, left: f64) -> Item {
    disc("timer", Point::ORIGIN, radius)
        .role(Role::Hollow)
        .with("pathLength", "1000")
        .with("transform", "rotate(-90)")
        .with("stroke-dasharray", format!("{} 1000", whole(left * 1_000.0)))
}

/// Returns the width of a [`tag`].
pub(crate) fn tag_width(words: &str) -> f64 {
    Font::BOLD.width(words) + 10.0
}

/// Draws a few words on a pill that is pinned to a node.
pub(crate) fn tag(class: &'static str, at: Point, words: &str) -> Item {
    let face = rect("", Area::around(at, (tag_width(words), 16.0)), 8.0).role(Role::Sign);
    group(class, [face, text("", at, Font::BOLD, words)]).role(Role::Pinned)
}

/// Draws the mark of a node that can be tapped as an answer, at its `corner`.
pub(crate) fn answer_mark(class: &'static str, corner: Point, sign: &str) -> Item {
    const RADIUS: f64 = 10.0;
    let face = disc("", Point::ORIGIN, RADIUS).role(Role::Sign);
    group(class, [face, text("", Point::ORIGIN, Font::BOLD.sized(13.0), sign)])
        .at(Point::new(corner.x.max(RADIUS), corner.y.max(RADIUS)))
        .role(Role::Pinned)
}

/// Defines the pattern that fills a node that is down.
pub(crate) fn hatching() -> Item {
    raw(html! {
        <pattern id="hatch" class="hatching" width="8" height="8" patternUnits="userSpaceOnUse">
            <rect width="8" height="8" />
            <path d="M-2 2l4-4M0 8l8-8M6 10l4-4" />
        </pattern>
    })
}
