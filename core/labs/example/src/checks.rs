//! The checks of the example lab.

use lockstep_framework::lab::declared::{Assumption, Checker, Config, Names, Observed, Report};
use lockstep_kernel::process::NodeId;

use super::protocol::Node;
use super::{Check, Parameter};

/// The checker of the example lab.
#[derive(Clone, Debug)]
pub struct Checks {
    servers: usize,
    client: NodeId,
    retry_us: u64,
    /// The time since which the client has been writing.
    writing_us: Option<u64>,
}

impl Checker<Node> for Checks {
    fn new(names: Names, config: &Config) -> Self {
        let retry_us = config.parameter_us(Parameter::Retry);
        let (servers, client) = (names.servers.into(), NodeId(names.servers));
        Self { servers, client, retry_us, writing_us: None }
    }

    fn observe(&mut self, world: &Observed<'_, Node>, report: &mut Report<'_>) {
        let client = world.node(self.client).process();
        let servers = || world.nodes().take(self.servers);

        let versions = servers().map(|server| server.disk().map_or(0, |disk| disk.version));
        if 2 * versions.filter(|version| *version >= client.finished).count() <= self.servers {
            report.fail_unless(world.disk_loss(), Check::Durable, vec![self.client]);
        }

        self.writing_us = client.acks.map(|_| self.writing_us.unwrap_or(world.now_us()));
        // One retry and one round trip, with a write to disk at each end.
        let bound_us = self.retry_us + 2 * (world.max_delay_us() + world.max_write_us());
        if client.acks.is_none() && client.finished > 0 {
            report.reach(Check::Finishes);
        } else if client.acks.is_some() && report.is_due(bound_us) {
            let up = servers().filter(|server| server.up).count();
            let has_quorum = 2 * up > self.servers && (up == self.servers || !client.waits_for_all);
            let broken = (!has_quorum).then_some(Assumption::TooManyFaults);
            report.fail_unless(broken, Check::Finishes, vec![self.client]);
        }
    }

    fn waiting_since_us(&self, _: usize, _: &Observed<'_, Node>) -> Option<u64> {
        self.writing_us
    }
}
