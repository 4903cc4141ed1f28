//! The liveness check: clients are answered, even while up to f replicas lie or are stopped.
//!
//! A lying primary can behave for any time and then stall. So the bound applies to each wait of a
//! client, not once to the fault-free period.

use lockstep_framework::check::outage::first_broken;
use lockstep_framework::lab::declared::{Assumption, Observed, Report};
use lockstep_kernel::process::NodeId;

use super::Checks;
use crate::Check;
use crate::protocol::{Cluster, Replica};

/// The number of message delays that a view timeout must cover, besides one retransmission.
const DELAYS_PER_TIMEOUT: u64 = 6;
/// The number of message delays from a retry through a view change to the reply.
const DELAYS_PER_VIEW: u64 = 8;
/// The number of views with an honest primary that the bound allows for. The first may have begun
/// during the faults, and the second may time out while replicas catch up.
const HONEST_VIEWS: u32 = 3;

/// A client's wait in one fault-free period. It can span several requests that the client gives up.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Wait {
    /// The start of the period.
    period_us: u64,
    /// The time spent on the requests that it has given up.
    spent_us: u64,
    /// The longest that the wait may last. It is fixed once a request is overdue.
    bound_us: Option<u64>,
    is_reported: bool,
}

/// Returns the time that one view takes besides its timeout. Delays are cut off where they would
/// make the check void.
fn overhead_us(cluster: &Cluster, world: &Observed<'_, Replica>) -> u64 {
    let delay_us = world.recent_delay_us() + world.max_working_write_us();
    let delay_us = delay_us.min(cluster.view_timeout_us / DELAYS_PER_TIMEOUT);
    2 * cluster.resend_us + DELAYS_PER_VIEW * delay_us
}

/// Returns the time for which a client must keep asking to get a primary replaced.
fn patience_us(cluster: &Cluster, world: &Observed<'_, Replica>) -> u64 {
    cluster.view_timeout_us + overhead_us(cluster, world)
}

impl Wait {
    /// Records that the client gives up a request which it began at `began_us`.
    pub(super) fn give_up(
        &mut self,
        began_us: u64,
        cluster: &Cluster,
        world: &Observed<'_, Replica>,
    ) {
        let spent_us = world.now_us().saturating_sub(began_us.max(self.period_us));
        if spent_us >= patience_us(cluster, world) {
            self.spent_us += spent_us;
        }
    }
}

impl Checks {
    /// Evaluates the check for each client that is waiting.
    pub(super) fn check_progress(
        &mut self,
        world: &Observed<'_, Replica>,
        report: &mut Report<'_>,
    ) {
        let Some(period_us) = world.fault_free_since_us() else { return };
        let patience_us = patience_us(&self.cluster, world);
        for (index, id) in (0..self.clients.len()).zip((self.cluster.size..).map(NodeId)) {
            let (watch, mut wait) = (&self.clients[index].0, self.clients[index].1);
            let Some(began_us) = watch.waiting_since_us.filter(|_| world.node(id).up) else {
                continue;
            };
            if wait.period_us != period_us {
                wait = Wait { period_us, ..Wait::default() };
            }
            // A busy client always waits. Only an old or overdue request keeps a random run going.
            let start_us = began_us.saturating_sub(period_us);
            let is_overdue = world.now_us() >= period_us + start_us + patience_us;
            if !wait.is_reported
                && (start_us == 0 || is_overdue)
                && report.is_due(start_us + patience_us)
            {
                let bound_us = *wait.bound_us.get_or_insert_with(|| self.bound_us(world));
                if report.is_due(start_us + bound_us.saturating_sub(wait.spent_us)) {
                    report.fail_unless(self.excuse(world), Check::RequestsServed, vec![id]);
                    wait.is_reported = true;
                }
            }
            self.clients[index].1 = wait;
        }
    }

    /// Returns the time in which the replicas get past every faulty primary. It is 0 if an
    /// assumption is broken, because waiting longer would then show nothing.
    fn bound_us(&self, world: &Observed<'_, Replica>) -> u64 {
        if self.excuse(world).is_some() {
            return 0;
        }
        let sound = || {
            world.nodes().filter(|node| world.takes_part(node.id) && !self.faulty.contains(node.id))
        };
        let first_us = sound().map(|node| node.process().view_timeout_us()).max().unwrap_or(0);
        let longest_us = self.cluster.timeout_after_us(u64::MAX);
        let unsound = self.cluster.replicas().minus(sound().map(|node| node.id).collect());
        let view_us =
            |view: u32| (first_us << view).min(longest_us) + overhead_us(&self.cluster, world);
        (0..unsound.len() + HONEST_VIEWS).map(view_us).sum()
    }

    /// Returns the broken assumption that explains why a client is not served, if any.
    pub(super) fn hindrance(&self, world: &Observed<'_, Replica>) -> Option<Assumption> {
        let patience_us = patience_us(&self.cluster, world);
        let mut clients = world.store_clients();
        let is_impatient = clients.any(|(_, client)| client.request_timeout_us() < patience_us);
        self.excuse(world).or(is_impatient.then_some(Assumption::ClientsImpatient))
    }

    /// Returns the first broken assumption of progress, if any.
    fn excuse(&self, world: &Observed<'_, Replica>) -> Option<Assumption> {
        let Cluster { quorum, view_timeout_us, resend_us, .. } = self.cluster;
        let sound = world
            .nodes()
            .filter(|node| world.takes_part(node.id) && !self.faulty.contains(node.id));
        let is_slow = |delay_us| resend_us + DELAYS_PER_TIMEOUT * delay_us > view_timeout_us;
        let (delay_us, write_us) = (world.recent_delay_us(), world.max_working_write_us());
        let broken = [
            (sound.count() < quorum as usize, Assumption::TooManyFaults),
            (is_slow(0), Assumption::TimeoutsTight),
            (is_slow(write_us), Assumption::DisksSlow),
            (is_slow(delay_us + write_us), Assumption::NetworkSlow),
        ];
        self.unsafe_because(world).or(first_broken(&broken))
    }
}
