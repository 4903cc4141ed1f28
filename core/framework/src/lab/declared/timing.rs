//! Tracks whether a run keeps the timing assumptions that checks commonly need.

use lockstep_kernel::clock::TRUE_RATE_PPM;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, TimerKind};
use lockstep_kernel::random::Probability;
use lockstep_kernel::world::World;

use crate::check::outage::MAX_WAIT_US;
use crate::check::{Assumption, MAX_DRIFT_PPM, outage};
use crate::lab::{Choice, Node};
use crate::raft::client::Client;
use crate::raft::participant::Timer;

/// The number of message delays that a reordered message can take.
const REORDERED_DELAYS: u64 = 5;

/// The timing of a run so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Timing {
    /// The first fault, other than a crash or a restart, that has broken synchrony.
    pub(super) asynchrony: Option<Assumption>,
    /// The start of the current fault-free period. `None` while a fault lasts.
    pub(super) fault_free_since_us: Option<u64>,
    /// The longest that any link has delayed messages, by its settings.
    pub(super) max_delay_us: u64,
    /// The same for the present settings.
    delay_us: u64,
    /// The same for all settings that are not long over.
    pub(super) recent_delay_us: u64,
    /// The time at which the recent delay falls to the present one, while it is longer.
    forget_us: Option<u64>,
    /// The time from which the faults that broke synchrony are long over, unless one lasts.
    pub(super) synchronous_us: Option<u64>,
    /// Whether only pauses have broken synchrony since it last applied to new work.
    pub(super) is_only_paused: bool,
    /// The time of the last intervention other than a request.
    pub(super) changed_us: u64,
    /// The servers that the protocol can do without: all or none, by [`Manifest::is_replicated`].
    ///
    /// [`Manifest::is_replicated`]: super::Manifest::is_replicated
    pub(super) replicas: NodeSet,
    /// The replicas that are up, but paused, stalled on a hung disk or partitioned off.
    pub(super) stopped: NodeSet,
    /// The replicas whose disk hangs, and that have not written since.
    about_to_stall: NodeSet,
    /// Whether the world has been surveyed since the last intervention.
    is_surveyed: bool,
}

impl Timing {
    /// Creates the timing of a run whose protocol can do without some of `replicas`.
    pub(super) fn new(replicas: NodeSet) -> Self {
        Self { replicas, ..Self::default() }
    }

    /// Tells whether synchrony was never broken, or all faults are long over.
    pub(super) fn is_synchronous(&self, now_us: u64) -> bool {
        self.asynchrony.is_none() || self.synchronous_us.is_some_and(|since_us| now_us > since_us)
    }

    /// Records an intervention that is about to be made.
    pub(super) fn before_step(&mut self, choice: &Choice, now_us: u64) {
        self.is_surveyed = false;
        if !matches!(choice, Choice::Operate { .. } | Choice::Reseed(_)) {
            self.changed_us = now_us;
            self.is_only_paused = matches!(choice, Choice::Pause(_) | Choice::Resume(_))
                && (self.is_only_paused || self.is_synchronous(now_us));
        }
        let broken = match choice {
            Choice::Manual(true) => Assumption::Manual,
            Choice::Pause(_) => Assumption::NodesFailed,
            _ if choice.cuts() => Assumption::NodesFailed,
            Choice::Lose(_) | Choice::Duplicate(_) | Choice::Deliver(_) => {
                Assumption::LinksDisorderly
            }
            Choice::Delay { .. } | Choice::Hold(_) => Assumption::NetworkSlow,
            Choice::Disk { speed: DiskSpeed::Slow(_) | DiskSpeed::Hung, .. } => {
                Assumption::DisksSlow
            }
            Choice::Fire { .. }
            | Choice::FireTwin { .. }
            | Choice::ClockRate { .. }
            | Choice::ClockJump { .. } => Assumption::ClocksStray,
            _ => return,
        };
        self.asynchrony.get_or_insert(broken);
    }

    /// Surveys the world at the start of the run, after an intervention, when a replica stalls, and
    /// when a slow network is long over. Tells whether it has done so.
    pub(super) fn observe(&mut self, world: &World<Node>) -> bool {
        let has_stalled = || self.about_to_stall.iter().any(|id| world.node(id).disk.is_behind());
        let is_due = !self.is_surveyed || has_stalled() || self.forgets(world.now_us());
        if is_due {
            self.survey(world);
        }
        is_due
    }

    /// Tells whether a slower network than the present one has ceased to count.
    fn forgets(&self, now_us: u64) -> bool {
        self.forget_us.is_some_and(|forget_us| now_us > forget_us)
    }

    /// Follows the longest delay that the network's settings allow.
    fn observe_delay(&mut self, delay_us: u64, now_us: u64) {
        self.max_delay_us = self.max_delay_us.max(delay_us);
        if delay_us >= self.recent_delay_us || self.forgets(now_us) {
            (self.recent_delay_us, self.forget_us) = (delay_us, None);
        } else if delay_us < self.delay_us {
            self.forget_us = Some(now_us + self.recent_delay_us + MAX_WAIT_US);
        }
        self.delay_us = delay_us;
    }

    #[cold]
    fn survey(&mut self, world: &World<Node>) {
        self.is_surveyed = true;
        let ids = || (0..).map(NodeId).take(world.nodes().len());
        let pairs = || ids().flat_map(|from| ids().map(move |to| (from, to)));
        let links = || pairs().map(|(from, to)| world.link(from, to));
        let delay_us = links().map(|link| longest_delay_us(&link.settings)).max().unwrap_or(0);
        self.observe_delay(delay_us, world.now_us());
        let is_lossy = links().any(|link| link.settings.loss != Probability::NEVER);
        let has_copies = world.surroundings().transport == Transport::Datagrams
            && links().any(|link| link.settings.duplicate != Probability::NEVER);
        if is_lossy || has_copies {
            self.asynchrony.get_or_insert(Assumption::LinksDisorderly);
        }
        // A crash breaks the node's connections, which drops what it has already sent.
        if world.surroundings().transport == Transport::Streams
            && world.nodes().iter().any(|node| !node.up)
        {
            self.asynchrony.get_or_insert(Assumption::NodesFailed);
        }
        let replicas = self.replicas;
        self.about_to_stall = outage::hung(world, replicas).minus(outage::stalled(world, replicas));
        let absent = outage::working(world, replicas).map(|working| replicas.minus(working));
        let absent = absent.unwrap_or_default();
        self.stopped = absent.iter().filter(|id| world.node(*id).up).collect();
        let is_fault_free = !is_lossy
            && outage::are_connected(world, outage::all_nodes(world).minus(self.stopped))
            && !world.is_held()
            && ids().all(|id| !world.node(id).paused || self.stopped.contains(id))
            && world.nodes().iter().all(|node| !node.clock.drifts(MAX_DRIFT_PPM));
        // The period starts once everything that the faults may have delayed has happened.
        let arrivals = world.flights().map(|flight| flight.due_us);
        let pending = arrivals.chain(expiries_us(world));
        let since_us = pending.fold(world.now_us().max(world.settles_us()), u64::max);
        self.fault_free_since_us = is_fault_free.then_some(since_us);
        let keeps_time = world.nodes().iter().all(|node| node.clock.rate_ppm() == TRUE_RATE_PPM);
        // A request is no fault, so it postpones nothing.
        let known_us = self.synchronous_us.filter(|_| self.changed_us < world.now_us());
        self.synchronous_us = (is_fault_free && !has_copies && keeps_time)
            .then(|| known_us.unwrap_or(since_us + MAX_WAIT_US));
    }
}

/// Tells whether no message, write or timer is pending.
pub(super) fn is_at_rest(world: &World<Node>) -> bool {
    world.is_idle() && expiries_us(world).next().is_none()
}

/// Lists the times at which the running timers expire.
pub(super) fn expiries_us(world: &World<Node>) -> impl Iterator<Item = u64> {
    let timers = &Timer::ALL[..Timer::PLAIN];
    let of_node = move |id| {
        // A client with a caller asks again by itself: its giving up ends no fault.
        let has_caller = world.node(id).process.client().is_some_and(Client::has_caller);
        let timers = timers.iter().filter(move |it| !has_caller || **it != Timer::RequestTimeout);
        timers.filter_map(move |timer| world.timer(id, *timer))
    };
    (0..).map(NodeId).take(world.nodes().len()).flat_map(of_node).map(|slot| slot.due_us)
}

const fn longest_delay_us(link: &LinkSettings) -> u64 {
    link.delay_max_us * if link.reorder.parts() == 0 { 1 } else { REORDERED_DELAYS }
}
