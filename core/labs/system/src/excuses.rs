//! The reasons for which an order may miss the deadline of `shop_recovers` without a bug.
//!
//! A reason counts only if it explains that order's wait. It must lie in a layer that the order
//! waits for, and one that repeats itself must have done so in the second half of the wait.
//!
//! Row `check_quorum_off` of `recovery-excuses`: Locks: without `check_quorum`, a removed server
//! campaigns, and the members have entered a new term in the second half of the wait.
//!
//! Row `overloaded` of `recovery-excuses`: Locks: the leader has committed in the second half of
//! the wait, but its log has more uncommitted entries than one message holds plus one for each
//! node.
//!
//! Row `links_disorderly`, `nodes_failed`, `connection_broken` of `recovery-excuses`: Cache: its
//! assumption about links or nodes is violated.
//!
//! Row `clocks_stray`, `leases_switched` of `recovery-excuses`: Cache: its assumption about leases
//! is violated.
//!
//! Row `disks_destroyed` of `recovery-excuses`: Queue: the keeper has lost its disk, and has then
//! used a ring number twice.
//!
//! Row `dead_letter` of `recovery-excuses`: Queue: the order's own message is a dead letter.
//!
//! Row `other_work` of `recovery-excuses`: Queue: the order's message is stored, and a message that
//! you have put with `work`, `fails` or `kills` is unfinished.
//!
//! Row `timeouts_tight` of `recovery-excuses`: Queue: the order's message is stored, `late_acks` is
//! off, and a message was processed again in the second half of the wait.

use lockstep_cache::checks::{CacheCheck, CacheMonitor};
use lockstep_framework::check::outage::{all_nodes, first_broken};
use lockstep_framework::check::{Assumption, Verdict};
use lockstep_framework::lab::{LabConfig, Node};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;
use lockstep_queue::checks::{QueueCheck, QueueMonitor};
use lockstep_raft::log::{Index, Term};

use super::checks::LateOrder;
use super::config::own;
use super::monitor::layers;
use crate::protocol::order::OrderId;

/// The layers that an order waits for.
#[derive(Clone, Copy, Debug, Default)]
struct Awaited {
    locks: bool,
    cache: bool,
    queue: bool,
}

impl Awaited {
    /// Finds the layers in which a client has work. Its lock client counts if that has had a
    /// request open since `since_us`, because it pauses between attempts.
    fn of_client(world: &World<Node>, node: NodeId, since_us: u64) -> Self {
        layers(world, node).neighbours().map_or_else(Self::default, |shop| {
            let last = shop.client.record().last();
            Self {
                locks: last.is_some_and(|it| it.completed_us.is_none_or(|at_us| at_us > since_us)),
                cache: shop.processor.is_busy(),
                queue: shop.producer.pending().is_some(),
            }
        })
    }

    fn of_order(world: &World<Node>, late: LateOrder) -> Self {
        if late.is_sent {
            return Self { queue: true, ..Self::default() };
        }
        let own = Self::of_client(world, late.node, late.halfway_us);
        if !own.locks {
            return own;
        }
        // The holder of its lock may itself wait for a price or for the queue.
        let all = all_nodes(world).iter().map(|node| Self::of_client(world, node, late.halfway_us));
        all.fold(own, |sum, it| Self {
            cache: sum.cache || it.cache,
            queue: sum.queue || it.queue,
            ..sum
        })
    }
}

/// The latest term and commit of Raft's members, each with the time at which it was first seen.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Latest {
    term: Term,
    term_us: u64,
    commit_index: Index,
    commit_us: u64,
}

impl Latest {
    /// Follows a node that has taken a step. A removed server's own term does not count.
    pub(super) fn observe(&mut self, node: NodeId, world: &World<Node>) {
        let Some(server) = world.node(node).process.server() else { return };
        if server.current_term() > self.term && !is_removed(world, node) {
            (self.term, self.term_us) = (server.current_term(), world.now_us());
        }
        if server.commit_index() > self.commit_index {
            (self.commit_index, self.commit_us) = (server.commit_index(), world.now_us());
        }
    }
}

/// Tells whether the newest configuration lacks a server. That is the one in the most up-to-date
/// log (Raft §5.4.1): a server that lags may know nothing of a change.
pub fn is_removed(world: &World<Node>, node: NodeId) -> bool {
    let servers = world.nodes().iter().filter_map(|node| node.process.server());
    let newest = servers.max_by_key(|it| (it.log().last_term(), it.log().last_index()));
    newest.is_some_and(|it| !it.configuration().members().contains(node))
}

/// The records from which an excuse is sought.
#[derive(Clone, Copy)]
pub(super) struct Evidence<'a> {
    /// The settings in force.
    pub(super) config: &'a LabConfig,
    pub(super) world: &'a World<Node>,
    pub(super) queue: &'a QueueMonitor,
    pub(super) cache: &'a CacheMonitor,
    pub(super) latest: Latest,
}

impl Evidence<'_> {
    /// Returns the reason why an order is late, if there is one.
    #[cold]
    pub(super) fn excuse(self, late: LateOrder) -> Option<Assumption> {
        let Awaited { locks, cache, queue } = Awaited::of_order(self.world, late);
        let of_cache = || self.cache.verdict(CacheCheck::NoUnexpected);
        (cache.then(of_cache).as_ref().and_then(Verdict::assumption))
            .or_else(|| queue.then(|| self.of_queue(late))?)
            .or_else(|| locks.then(|| self.of_locks(late))?)
    }

    fn of_queue(self, late: LateOrder) -> Option<Assumption> {
        let Self { config, queue, .. } = self;
        let mut drafts = queue.undone().map(|(_, message)| &message.content.draft);
        // The user's own message may keep a worker busy, or crash it again and again.
        let has_other_work = drafts.any(|it| {
            let may_block = it.work_us.is_some() || it.kills || it.fails > 0;
            may_block && OrderId::of_message(&it.body).is_none()
        });
        // If late acknowledgements do not count, work that outlasts its timeout is never done.
        let repeats =
            !own(config).queue.features.late_acks && queue.duplicated_us() > Some(late.halfway_us);
        queue.verdict(QueueCheck::OneRing).assumption().or(first_broken(&[
            (late.is_sent && has_other_work, Assumption::OtherWork),
            (is_dead_letter(late.order, queue), Assumption::DeadLetter),
            (late.is_sent && repeats, Assumption::TimeoutsTight),
        ]))
    }

    fn of_locks(self, late: LateOrder) -> Option<Assumption> {
        let Self { config, world, latest, .. } = self;
        let servers = || world.nodes().iter().filter_map(|node| node.process.server());
        // A removed server unseats each leader (Raft §6), and each new leader renews all leases.
        let disrupts = !config.features.check_quorum
            && latest.term_us > late.halfway_us
            && servers().any(|it| it.may_campaign() && is_removed(world, it.id()));
        // Each retry of a client is a new entry. Once a request waits in the log for longer than
        // its timeout, the retries can outgrow what the leader commits, for good.
        let usual = u64::from(config.max_entries) + world.nodes().len() as u64;
        let is_overloaded = latest.commit_us > late.halfway_us
            && servers().any(|it| {
                let is_current = it.is_leader() && it.current_term() == latest.term;
                is_current && it.log().last_index() > it.commit_index() + usual
            });
        first_broken(&[
            (disrupts, Assumption::CheckQuorumOff),
            (is_overloaded, Assumption::Overloaded),
        ])
    }
}

/// Tells whether the message of an order has become a dead letter.
pub(super) fn is_dead_letter(order: OrderId, queue: &QueueMonitor) -> bool {
    let mut dead = queue.dead_letters().filter_map(|id| queue.message(id));
    dead.any(|message| OrderId::of_message(&message.content.draft.body) == Some(order))
}
