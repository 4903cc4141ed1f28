//! The deadlines that the shop's progress checks can give under a run's present conditions.

use std::rc::Rc;

use lockstep_framework::check::Assumption;
use lockstep_framework::check::outage::{all_nodes, any_fault, first_broken};
use lockstep_framework::lab::numbered::AnySetting;
use lockstep_framework::lab::{Choice, Lab, LabConfig, Node};
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::random::Probability;
use lockstep_kernel::world::World;
use lockstep_locks::protocol::payload::Request;
use lockstep_queue::checks::longest_service_us;
use lockstep_queue::protocol::message::Request as QueueRequest;

use super::checks::{DEADLINE_US, Promise};
use super::conditions::deadline_us;
use super::config::{SystemConfig, own};
use super::monitor::layers;
use crate::ext::*;
use crate::protocol::rules::Setting;

/// The round trips, each with a disk write, that must fit into every timeout.
const MIN_ROUNDS: u64 = 2;
/// The round trips that a recovery may take, besides its timeouts.
const RECOVERY_ROUNDS: u64 = 100;
/// The cache leases that a recovery may take: a cache repeats a request after at most eight.
const RECOVERY_LEASES: u64 = 10;

/// The settings in force, and the effects of past choices.
#[derive(Clone, Debug)]
pub(super) struct Promises {
    config: Rc<LabConfig>,
    /// The deadline of `shipped_in_time` under these settings, if they give one.
    deadline_us: Option<u64>,
    /// The longest delay of the default network.
    max_delay_us: u64,
    /// The time by which the messages and timers that past faults have delayed are due.
    settles_us: u64,
    /// The assumption of `shipped_in_time` that a choice has violated for good, if any.
    lost: Option<Assumption>,
}

/// Tells whether a choice only gives the system ordinary work.
pub(super) fn is_request(choice: &Choice) -> bool {
    let Choice::Operate { operation, .. } = choice else { return false };
    operation.lab() == Lab::Cache || matches!(operation.get(), Some(Request::Run(_)))
}

impl Promises {
    pub(super) fn new(config: &LabConfig) -> Self {
        Self {
            config: Rc::new(config.clone()),
            deadline_us: deadline_us(config),
            max_delay_us: LabConfig::of_system().network.delay_max_us,
            settles_us: 0,
            lost: None,
        }
    }

    /// Records a choice that is about to be made. Returns the reason why it may keep the open
    /// orders from ever shipping, if it may.
    pub(super) fn before_step(
        &mut self,
        choice: &Choice,
        world: &World<Node>,
    ) -> Option<Assumption> {
        let now_us = world.now_us();
        match choice {
            Choice::Set { setting, value } => {
                // The rush is a workload.
                let setting =
                    AnySetting::numbered(*setting).filter(|it| *it != Setting::Rush.into())?;
                // Running timers keep their old durations.
                self.settles_us = self.settles_us.max(now_us + self.all_timeouts_us());
                Rc::make_mut(&mut self.config).set(setting, *value);
                self.deadline_us = deadline_us(&self.config);
                Some(Assumption::SettingsChanged)
            }
            // The timers of Raft and of the locks wait until a clock has caught up.
            Choice::ClockJump { by_us, .. } => {
                self.settles_us = self.settles_us.max(now_us) + by_us.unsigned_abs();
                None
            }
            // Messages keep the delays that they have, and retries their backoff.
            Choice::Network(_) | Choice::Link { .. } | Choice::Locate { .. } => {
                self.settles_us = self.settles_us.max(arrived_us(world));
                None
            }
            Choice::Operate { operation, .. }
                if let Some(Request::Stop | Request::Extend(_)) = operation.get::<Request>() =>
            {
                Some(Assumption::OtherWork)
            }
            Choice::Operate { operation, .. } if operation.get::<QueueRequest>().is_some() => {
                Some(*self.lost.get_or_insert(Assumption::OtherWork))
            }
            Choice::Instruct { .. } => Some(*self.lost.get_or_insert(Assumption::SettingsChanged)),
            Choice::DestroyDisk(_) => Some(*self.lost.get_or_insert(Assumption::DisksDestroyed)),
            _ => None,
        }
    }

    /// Returns the promise of `shipped_in_time`, as far as stopped nodes and cuts do not decide it.
    pub(super) fn of_shipping(&self, world: &World<Node>) -> Promise {
        let nodes = || world.nodes().iter();
        let hindrance =
            self.lost.or(self.deadline_us.is_none().then_some(Assumption::SettingsChanged));
        let hindrance = hindrance.or_else(|| {
            first_broken(&[
                (links(world).any(is_unreliable), Assumption::NetworkLossy),
                (
                    links(world).any(|it| it.delay_max_us > self.max_delay_us),
                    Assumption::NetworkSlow,
                ),
                (nodes().any(|node| node.clock.drifts(0)), Assumption::ClocksStray),
                (nodes().any(|node| node.disk.speed() != DiskSpeed::Normal), Assumption::DisksSlow),
            ])
        });
        Promise {
            from_us: self.settles_us,
            within_us: self.deadline_us.unwrap_or(DEADLINE_US),
            hindrance,
        }
    }

    /// Returns the promise of `shop_recovers`.
    pub(super) fn of_recovery(&self, world: &World<Node>) -> Promise {
        if let hindrance @ Some(_) = any_fault(world, all_nodes(world)) {
            return Promise { from_us: 0, within_us: 0, hindrance };
        }
        let (config, SystemConfig { locks, cache, queue, .. }) = (&self.config, own(&self.config));
        let delay_us = links(world).map(|link| link.delay_max_us).max().unwrap_or(0);
        let round_us = 2 * delay_us + world.max_sync_us();
        let timeouts_us = [
            config.election_min_us.saturating_sub(config.heartbeat_us),
            // Candidates whose timers expire together split the vote.
            2 * (config.election_max_us - config.election_min_us),
            config.request_timeout_us,
            // A lease is renewed three times before it would expire.
            locks.features.lease_us / 3,
        ];
        let is_tight = timeouts_us.into_iter().any(|it| it < MIN_ROUNDS * round_us)
            || (1..3 * MIN_ROUNDS * 2 * delay_us).contains(&cache.features.lease_us);
        let mut machines = world.nodes().iter().take(config.servers.into());
        let mut workers =
            all_nodes(world).iter().filter_map(|id| layers(world, id).queue.consumer());
        let hindrance = first_broken(&[
            (links(world).any(is_unreliable), Assumption::NetworkLossy),
            (machines.any(|node| node.disk.destroyed() > 0), Assumption::DisksDestroyed),
            (!workers.any(|worker| worker.is_subscribed()), Assumption::TooManyFaults),
            (is_tight, Assumption::TimeoutsTight),
            (queue.features.manual_consumers, Assumption::SettingsChanged),
        ]);
        // A handover stores every unfinished message again.
        let queues = || all_nodes(world).iter().map(|id| &layers(world, id).queue);
        let stored = queues().filter_map(|it| Some(u64::from(it.broker()?.store().waiting())));
        let service_us = stored.sum::<u64>() * queue.features.service_us
            + queues().next().map_or(0, |it| longest_service_us(it.setup()));
        let within_us = DEADLINE_US
            + 2 * service_us
            + 2 * (self.all_timeouts_us() + u64::from(queue.features.credit) * queue.work_us.1)
            + RECOVERY_LEASES * cache.features.lease_us
            + RECOVERY_ROUNDS * round_us;
        Promise { from_us: self.settles_us.max(arrived_us(world)), within_us, hindrance }
    }

    /// Returns the configuration with the settings in force.
    pub(super) fn config(&self) -> &LabConfig {
        &self.config
    }

    /// Adds up the timeouts that an order may have to wait for, one after another.
    fn all_timeouts_us(&self) -> u64 {
        let SystemConfig { locks, cache, queue, .. } = own(&self.config);
        let of_raft_us =
            self.config.election_max_us + self.config.request_timeout_us + self.config.retry_us;
        let of_locks_us = locks.features.lease_us + locks.back_off_us;
        let of_queue_us =
            queue.features.visibility_us + queue.features.grace_us + queue.features.rest_us;
        of_raft_us + of_locks_us + cache.features.lease_us + of_queue_us
    }
}

/// Lists the settings of the links between different nodes.
fn links(world: &World<Node>) -> impl Iterator<Item = LinkSettings> {
    let all = all_nodes(world);
    all.iter()
        .flat_map(move |from| all.without(from).iter().map(move |to| world.link(from, to).settings))
}

fn is_unreliable(link: LinkSettings) -> bool {
    link.loss != Probability::NEVER || link.reorder != Probability::NEVER
}

/// Returns the time by which the messages and connection signals under way have arrived.
fn arrived_us(world: &World<Node>) -> u64 {
    let flights = world.flights().filter(|flight| flight.held_us.is_none());
    flights.map(|flight| flight.due_us).fold(world.settles_us(), u64::max)
}
