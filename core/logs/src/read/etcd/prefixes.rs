//! Finds the time zone of lines that have only their prefix's time, such as systemd's.
//!
//! A journal prints its prefixes in local time, without a zone. A line of etcd with a timestamp of
//! its own is an *anchor*: it shows how far the prefixes are ahead of etcd's times. That offset
//! changes with summer time, so a line waits for the next anchor, and is compared with both.

use std::collections::BTreeMap;

use super::JUMP_BACK_US;
use super::line::Line;
use crate::time::Stamp;
use crate::trace::Place;

/// The most lines that wait for an anchor. Some journals have none.
const MAX_HELD: usize = 1_000;

/// A line's own timestamp, and the offset of its prefix.
#[derive(Clone, Copy)]
pub(super) struct Anchor {
    own: Stamp,
    ahead_us: i64,
}

impl Anchor {
    /// Returns the anchor of a line with its own timestamp, if its prefix has a local time.
    pub(super) fn of(line: &Line<'_>) -> Option<Self> {
        let own = line.stamp;
        Some(Self { own, ahead_us: line.local_prefix?.in_year_of(own).zone_ahead_of(own) })
    }

    /// Converts the timestamp of another prefix to etcd's time.
    fn convert(self, prefix: Stamp) -> Stamp {
        Stamp { lacks: self.own.lacks, ..prefix.in_year_of(self.own).in_zone(self.ahead_us) }
    }
}

/// The anchors of one file, and the lines that wait for the next.
#[derive(Default)]
pub(super) struct Prefixes {
    /// The latest anchor of each host.
    of_hosts: BTreeMap<String, Anchor>,
    /// The latest anchor of any host.
    latest: Option<Anchor>,
    held: Vec<(String, Place)>,
    /// The number of lines that have needed an anchor since the latest.
    count: usize,
}

impl Prefixes {
    /// Holds a line back until the next anchor. Returns `false` if too many have waited for that.
    pub(super) fn hold(&mut self, text: &str, place: Place) -> bool {
        self.count += 1;
        let has_room = self.count <= MAX_HELD;
        if has_room {
            self.held.push((text.to_owned(), place));
        }
        has_room
    }

    /// Takes the lines that were held back.
    pub(super) fn release(&mut self) -> Vec<(String, Place)> {
        std::mem::take(&mut self.held)
    }

    /// Notes a host's anchor, if its line has one.
    pub(super) fn learn(&mut self, host: &str, anchor: Option<Anchor>) {
        let Some(anchor) = anchor else { return };
        match self.of_hosts.get_mut(host) {
            Some(known) => *known = anchor,
            None => drop(self.of_hosts.insert(host.to_owned(), anchor)),
        }
        (self.latest, self.count) = (Some(anchor), 0);
    }

    /// Converts the time of a line that has only its prefix's. `next` is the anchor after it.
    pub(super) fn convert(&self, line: &Line<'_>, next: Option<Anchor>) -> Stamp {
        let Some(before) = self.of_hosts.get(line.origin).copied() else {
            return next.or(self.latest).map_or(line.stamp, |anchor| anchor.convert(line.stamp));
        };
        let by_before = before.convert(line.stamp);
        let Some(next) = next else { return by_before };
        // Of two offsets, take the one that puts the line between its anchors, and nearest to one.
        let (from_us, to_us) = (before.own.time_us, next.own.time_us);
        let between = from_us.saturating_sub(JUMP_BACK_US)..=to_us + JUMP_BACK_US;
        [by_before, next.convert(line.stamp)]
            .into_iter()
            .filter(|stamp| between.contains(&stamp.time_us))
            .min_by_key(|stamp| stamp.time_us.abs_diff(from_us).min(stamp.time_us.abs_diff(to_us)))
            .unwrap_or(by_before)
    }
}
