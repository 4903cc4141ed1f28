//! Checks the ring's membership against the heartbeats that the keeper has received.

use lockstep_framework::check::{Assumption, Now};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::EngineVersion;

use super::QueueMonitor;
use crate::checks::QueueCheck;
use crate::protocol::keeper::Keeper;
use crate::protocol::old::OldRule;
use crate::protocol::ring::MAX_BROKERS;
use crate::protocol::setting::SettingValues;
use crate::protocol::setup::HEARTBEAT_US;

/// The time that the keeper may take to notice a due change, in microseconds.
const NOTICED_US: u64 = 2 * HEARTBEAT_US;
/// The keeper's addition to the grace period for the heartbeat interval, in microseconds.
const ALLOWANCE_US: u64 = 3 * HEARTBEAT_US;

/// The heartbeats that have reached the keeper. Times are in microseconds on its steady clock.
#[derive(Clone, Debug)]
pub(super) struct Keeping {
    /// The incarnation number and the arrival time of each broker's last heartbeat.
    heard: [(u32, Option<u64>); MAX_BROKERS],
    /// The time since which the keeper has run with its current settings, and those settings.
    able: Option<(u64, SettingValues)>,
    /// The shortest grace period so far while `watched` was on.
    grace_us: u64,
    /// The ring's members at the last observation.
    members: NodeSet,
    /// The time of the next check, unless the members change first.
    next_us: u64,
}

impl Default for Keeping {
    fn default() -> Self {
        Self {
            heard: Default::default(),
            able: None,
            grace_us: u64::MAX,
            members: NodeSet::EMPTY,
            next_us: 0,
        }
    }
}

impl Keeping {
    /// Records a heartbeat that the keeper is about to handle, unless it is from an earlier
    /// incarnation.
    pub(super) fn before_heartbeat(&mut self, broker: NodeId, life: u32, now_us: u64) {
        if let Some(heard) = self.heard.get_mut(broker.index()).filter(|heard| life >= heard.0) {
            *heard = (life, Some(now_us));
        }
    }

    /// Records that the keeper is not running. If it is down, it also forgets its ring and the
    /// brokers' incarnation numbers.
    pub(super) fn rest(&mut self, is_down: bool) {
        self.able = None;
        if is_down {
            self.members = NodeSet::EMPTY;
            self.heard.iter_mut().for_each(|heard| heard.0 = 0);
        }
    }

    /// Returns the brokers that are wrongly on the ring or wrongly off it.
    fn misplaced(&mut self, keeper: &Keeper, now_us: u64) -> NodeSet {
        let (features, members) = (keeper.setup().features, keeper.ring().members);
        let before = std::mem::replace(&mut self.members, members);
        let able_us = match self.able {
            Some((since_us, set)) if set == features => since_us,
            _ => self.able.insert((now_us, features)).0,
        };
        if features.watched {
            self.grace_us = self.grace_us.min(features.grace_us);
        }
        if before == members && now_us < self.next_us {
            return NodeSet::EMPTY;
        }
        self.next_us = now_us + NOTICED_US;
        let wanted = NodeSet::first(keeper.setup().layout.brokers).minus(keeper.excluded());
        let heard_since = |since_us: u64| -> NodeSet {
            wanted.iter().filter(|broker| self.heard[broker.index()].1 >= Some(since_us)).collect()
        };
        let dropped = before.minus(members).intersection(wanted);
        let too_soon = if now_us < self.grace_us {
            dropped
        } else {
            dropped.intersection(heard_since(now_us - self.grace_us))
        };
        if now_us <= able_us + NOTICED_US {
            return too_soon;
        }
        let latest_us = now_us.saturating_sub(features.grace_us + ALLOWANCE_US + NOTICED_US);
        let must = if features.watched {
            heard_since(now_us.saturating_sub(features.grace_us))
        } else {
            wanted
        };
        let may =
            if features.watched && able_us < latest_us { heard_since(latest_us) } else { wanted };
        // A ring needs a member: if all brokers are gone, the last members stay.
        let too_long = if must.is_empty() { NodeSet::EMPTY } else { members.minus(may) };
        too_soon.union(must.minus(members)).union(too_long)
    }
}

impl QueueMonitor {
    /// Notices if a keeper that has lost its disk reuses an epoch. It does so if it must change the
    /// ring before any broker with the newest one has reached it.
    pub(super) fn observe_epoch(&mut self, keeper: &Keeper, rules: EngineVersion) {
        let (own, Some(newest)) = (keeper.ring(), self.rings.tables.last()) else { return };
        let is_published = own.epoch > keeper.setup().first_ring().epoch;
        if is_published && own.epoch <= newest.ring().epoch && own != newest.ring() {
            self.rings.has_reused_epoch = true;
            // Every promise of the queue rests on unique epochs. Older runs keep their verdicts.
            if !rules.has(OldRule::EpochsStartAgain) {
                self.findings.lose_ground(Assumption::DisksDestroyed);
            }
        }
    }

    /// Checks the ring of a running keeper. `now_us` is the time on its steady clock.
    pub(super) fn observe_keeper(&mut self, (keeper, now_us): (&Keeper, u64), now: Now) {
        let misplaced = self.keeping.misplaced(keeper, now_us);
        if !misplaced.is_empty() {
            let nodes = [keeper.setup().node].into_iter().chain(misplaced.iter()).collect();
            let place = (Some(keeper.ring().epoch.into()), None);
            self.findings.fail(QueueCheck::RingJustified, nodes, place, now);
        }
    }
}
