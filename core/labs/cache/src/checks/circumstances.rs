//! The assumptions of the cache's checks, and which of them a run has violated.
//!
//! The basic protocol assumes links that never lose, duplicate or reorder messages. Reliable links
//! qualify. Streams qualify while no connection breaks, and with resumption even then. Datagrams
//! are guaranteed to qualify only if each link has a fixed delay, the user tampers with no message,
//! and no node or link fails. Node failures are tolerated only with leases.
//!
//! All nodes must agree on whether there are leases, so leases may be switched on or off in mid-run
//! only while no transaction is in progress.
//!
//! A fault's effects may appear much later, so a violated assumption stays violated.

use lockstep_framework::check::{Assumption, MAX_DRIFT_PPM};
use lockstep_kernel::clock::Clock;
use lockstep_kernel::connection::Phase;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::random::Probability;
use lockstep_kernel::reliable::ReliableSettings;
use lockstep_kernel::world::{Flight, World};

use super::{CacheCheck, Findings};
use crate::protocol::node::LinkLayer;
use crate::protocol::old::OldRule;

/// The number of consecutive losses of one message that the progress bound allows for.
const MAX_REPEATED: u32 = 6;
/// The shortest useful lease, in multiples of the longest delay.
const HURRY_DELAYS: u64 = 4;

/// The conditions that the checks depend on, as of the last outside change to the world.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Circumstances {
    /// Whether messages between two nodes may be lost, duplicated or reordered.
    pub disorderly: bool,
    /// Whether the link layer turns a cut or a broken connection into a mere delay.
    pub outlives_cuts: bool,
    /// Whether a node is down.
    pub failed: bool,
    /// Whether a line has no running home, and cannot get one.
    pub home_failed: bool,
    /// Whether a link is cut.
    pub cut: bool,
    /// Whether a connection has ever broken, losing its messages in flight.
    pub broken: bool,
    /// Whether repeated message loss may break a connection.
    pub breakable: bool,
    /// Whether a node is paused, or a message is held back.
    pub held: bool,
    /// The lease duration, in microseconds; 0 means no leases.
    pub lease_us: u64,
    /// Whether a clock drifts by more than leases allow for, or has jumped under the old rule.
    pub strays: bool,
    /// The longest message delay, in microseconds. Multiplied on links that lose or reorder
    /// messages, to allow for retransmission.
    pub slowest_us: u64,
    /// The time that reliable links may spend retransmitting on a lossy link, in microseconds.
    pub repeats_us: u64,
    /// Whether leases have just been switched on or off while work was in progress.
    pub switched: bool,
    /// The time by which all messages in flight have arrived and every connection is either open or
    /// broken, in microseconds of true time.
    pub arrived_us: u64,
    /// The time until which timers fire late after a period of manual stepping, in microseconds.
    pub late_until_us: u64,
    /// Whether a link loses so many messages that no bound on an operation's time is certain.
    pub lossy: bool,
}

impl Circumstances {
    /// Determines the conditions for the nodes `members` of `world`, which use the link layer
    /// `layer`.
    #[must_use]
    pub fn of<P: Process>(
        world: &World<P>,
        members: NodeSet,
        layer: LinkLayer,
        lease_us: u64,
    ) -> Self {
        let reliable = layer == LinkLayer::Reliable;
        let ids = || members.iter();
        let nodes = || members.iter().map(|node| world.node(node));
        let pairs = || ids().flat_map(|from| ids().map(move |to| (from, to)));
        let links =
            || pairs().filter(|(from, to)| from != to).map(|(from, to)| world.link(from, to));
        let streams = world.surroundings().transport == Transport::Streams;
        let is_orderly = |settings: &LinkSettings| {
            let LinkSettings { delay_min_us, delay_max_us, loss, duplicate, reorder } = *settings;
            delay_min_us == delay_max_us
                && [loss, duplicate, reorder].iter().all(|chance| *chance == Probability::NEVER)
        };
        // Leases handle a failure only if the nodes notice the lost messages. Datagrams are lost
        // silently at a crashed node or a cut link.
        let fails = || nodes().any(|node| !node.up) || !links().all(|link| link.up);
        let loses = || lease_us > 0 && fails();
        let is_plain = !reliable && !streams;
        // Tampering with a message counts as a network fault.
        let is_handled = || world.flights().any(Flight::is_meddled_with);
        let is_orderly = || links().all(|link| is_orderly(&link.settings)) && !is_handled();
        let disorderly = is_plain && (loses() || !is_orderly());
        let is_lossy = |settings: &LinkSettings| {
            settings.loss != Probability::NEVER || settings.reorder != Probability::NEVER
        };
        let slow = |settings: &LinkSettings| {
            settings.delay_max_us * if is_lossy(settings) { 20 } else { 1 }
        };
        let repeats = reliable && links().any(|link| is_lossy(&link.settings));
        let repeats_us = ReliableSettings::default().repeating_us(MAX_REPEATED);
        let arrived_us = world.flights().map(|flight| flight.due_us).max().unwrap_or(0);
        let is_old = world.surroundings().rules.has(OldRule::JumpsFollowed);
        let strays = if is_old { Clock::strays } else { Clock::drifts };
        // Those engines judged every rate of loss, and their failures under light loss still count.
        let judged_loss = if is_old { Probability::ALWAYS.parts() / 2 } else { 0 };
        Self {
            disorderly,
            lossy: links().any(|link| link.settings.loss.parts() > judged_loss),
            outlives_cuts: layer.outlives_cuts(),
            failed: nodes().any(|node| !node.up),
            home_failed: false,
            cut: !links().all(|link| link.up),
            broken: ids().any(|node| has_broken(world, members, node)),
            breakable: streams && links().any(|link| link.settings.loss != Probability::NEVER),
            held: nodes().any(|node| node.paused) || world.is_held(),
            lease_us,
            strays: nodes().any(|node| strays(&node.clock, MAX_DRIFT_PPM)),
            slowest_us: links().map(|link| slow(&link.settings)).max().unwrap_or(0),
            repeats_us: if repeats { repeats_us } else { 0 },
            switched: false,
            arrived_us: arrived_us.max(world.settles_us()),
            late_until_us: world.late_until_us(),
        }
    }

    /// Tells whether leases are on.
    #[must_use]
    pub const fn leases(&self) -> bool {
        self.lease_us > 0
    }

    /// Tells whether a lease may expire before it is useful. A cache renews three times per lease,
    /// and a round trip may take twice the longest delay.
    #[must_use]
    pub const fn hurries(&self) -> bool {
        self.leases() && self.lease_us < HURRY_DELAYS * self.slowest_us
    }

    /// Tells whether all nodes run and can reach each other, with nothing held back.
    #[must_use]
    pub const fn is_whole(&self) -> bool {
        !self.failed && !self.cut && !self.held
    }

    /// Tells whether the only faults are crashed caches, and leases let the homes give up on them.
    #[must_use]
    pub const fn lacks_only_caches(&self) -> bool {
        self.failed && !self.home_failed && !self.cut && !self.held && self.leases()
    }
}

/// Tells whether a connection of `node` has ever broken.
pub(super) fn has_broken<P: Process>(world: &World<P>, members: NodeSet, node: NodeId) -> bool {
    let members = if members.contains(node) { members } else { NodeSet::EMPTY };
    let mut connections = members.iter().filter_map(|other| world.connection(node, other));
    connections.any(|connection| connection.epoch() > 1 || connection.phase() != Phase::Open)
}

/// The assumptions that the run has violated so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Missing {
    /// Links could lose, duplicate or reorder messages.
    disorder: bool,
    /// Without leases, a node failed, or a cut link could lose messages.
    failure: bool,
    /// Without leases, a connection broke and could lose messages.
    breakage: bool,
    /// With leases, a clock jumped or drifted too much.
    stray: bool,
    /// Leases were too short to be useful.
    hurry: bool,
    /// Leases were switched on or off while work was in progress.
    switch: bool,
}

impl Missing {
    /// Records the assumptions that `now` violates.
    pub(super) const fn survey(&mut self, now: &Circumstances) {
        self.disorder |= now.disorderly;
        self.failure |= (now.failed || now.cut && !now.outlives_cuts) && !now.leases();
        self.breakage |= now.broken && !now.outlives_cuts && !now.leases();
        self.stray |= now.strays && now.leases();
        self.hurry |= now.hurries();
        self.switch |= now.switched;
    }

    /// Returns a violated assumption of the basic protocol, if any.
    pub(super) const fn links(&self) -> Option<Assumption> {
        if self.disorder {
            Some(Assumption::LinksDisorderly)
        } else if self.failure {
            Some(Assumption::NodesFailed)
        } else if self.breakage {
            Some(Assumption::ConnectionBroken)
        } else if self.stray {
            Some(Assumption::ClocksStray)
        } else if self.switch {
            Some(Assumption::LeasesSwitched)
        } else {
            None
        }
    }

    /// Returns a violated assumption of the lease checks, if any.
    pub(super) const fn clocks(&self) -> Option<Assumption> {
        if self.stray {
            Some(Assumption::ClocksStray)
        } else if self.switch {
            Some(Assumption::LeasesSwitched)
        } else {
            None
        }
    }

    /// Marks the checks whose assumptions are violated as not applicable.
    pub(super) fn settle(&self, findings: &mut Findings) {
        if let Some(missing) = self.links() {
            for check in [
                CacheCheck::SingleWriter,
                CacheCheck::DataValue,
                CacheCheck::DirectoryAgrees,
                CacheCheck::Answered,
                CacheCheck::NoUnexpected,
                CacheCheck::LossReported,
                CacheCheck::DeadGivenUp,
            ] {
                findings.void(check, missing);
            }
        }
        if self.hurry {
            findings.void(CacheCheck::Answered, Assumption::LeasesShort);
        }
        if let Some(missing) = self.clocks() {
            findings.void(CacheCheck::LeaseRespected, missing);
            findings.void(CacheCheck::LossBounded, missing);
        }
    }
}
