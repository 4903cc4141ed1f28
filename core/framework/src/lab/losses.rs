//! Follows the requests that the store's clients give up.
//!
//! A check judges no request that meets an intervention, and the client's next answer ends its
//! wait before that is [overdue](super::progress). So frequent interventions, however harmless,
//! would hide a protocol that loses some requests. This record keeps such a check from holding. It
//! never makes one fail.
//!
//! A *loss* is a series of requests that one client gives up without an answer between them.
//!
//! Row `not reached` of `lost-requests`: No fault explains the loss. A brief pause, of up to a
//! tenth of the longest timeout, explains nothing. The verdict lasts for the rest of the run.
//!
//! Row `assumption void` of `lost-requests`: Only a longer pause explains the loss. The verdict
//! lasts for 15 s, and concerns only `requests_answered`, because the other checks tolerate a
//! paused server.
//!
//! Row `assumption void`, `not reached` of `lost-requests`: The client has waited for ten timeouts
//! in all, or 15 s. The verdict lasts until that client's next answer, or an intervention other
//! than a brief pause.
//!
//! Row `assumption void`, `not reached` of `lost-requests`: The loss is a client's third, each
//! within 15 s of the one before, whatever explains them. The verdict lasts until 15 s after the
//! last, or ten timeouts after the faults and interventions have ended.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;

use super::{Choice, LabConfig, Node};
use crate::check::outage::{MAX_WAIT_US, all_nodes, any_fault};
use crate::check::{Assumption, OVERDUE_TIMEOUTS, Overdue, Work};
use crate::raft::party::{Actor, Ended};

/// The number of timeouts after its end for which a fault can still lose a new request.
const AFTERMATH_TIMEOUTS: u64 = 2;
/// A pause that ends within this part of a timeout only delays requests, and explains no loss.
const BRIEF_PAUSE_DIVISOR: u64 = 10;
/// The number of one client's losses from which they *recur*. A fault that a protocol tolerates can
/// cause one as it begins, and one as it ends.
const RECURRING_LOSSES: u32 = 3;

/// A loss that keeps a check from holding.
#[derive(Clone, Copy, Debug)]
pub(super) enum Lost {
    /// No fault can have caused it.
    Unexplained(Overdue),
    /// A fault may have caused it.
    UnderFaults(Overdue),
}

/// One client's requests.
#[derive(Clone, Copy, Debug, Default)]
struct Watch {
    /// Its last finished request.
    last: Option<Ended>,
    /// Its losses that have followed each other within [`MAX_WAIT_US`]: their number, and the start
    /// of the first.
    losses: (u32, u64),
    /// The time at which it last gave up.
    given_up_us: u64,
    /// The time that it has waited in vain since its last answer.
    waited_us: u64,
}

/// The record of a run's losses.
#[derive(Clone, Debug, Default)]
pub(super) struct Losses {
    /// The store's clients.
    clients: NodeSet,
    /// The record of each, by node.
    watches: Vec<Watch>,
    /// The protocol's longest timeout.
    timeout_us: u64,
    /// Whether the coming intervention only pauses or resumes a node.
    is_pausing: bool,
    /// The time of the last intervention of any other kind.
    disturbed_us: Option<u64>,
    /// Whether such an intervention has left a fault in force.
    has_fault: bool,
    /// The time since which some node has been paused.
    paused_us: Option<u64>,
    /// The end of the last pause that was not brief.
    resumed_us: Option<u64>,
    /// The time of the first answer since those faults.
    served_us: Option<u64>,
    /// The first loss that no fault explains.
    unexplained: Option<Overdue>,
    /// The last loss that only a pause explains, and the time at which its client gave up.
    during_pause: Option<(Overdue, u64)>,
    /// A long loss that neither an answer nor a change has followed. A brief pause is no change.
    unserved: Option<Overdue>,
    /// The last losses that have recurred, and the time at which their client last gave up.
    recurring: Option<(Overdue, u64)>,
}

impl Losses {
    /// Creates the record of a run with these clients.
    pub(super) fn new(config: &LabConfig, clients: NodeSet) -> Self {
        if !config.asks_store() {
            return Self::default();
        }
        let declared = config.lab().manifest().zip(config.declared());
        Self {
            clients,
            watches: vec![Watch::default(); config.names().count().into()],
            timeout_us: declared
                .map_or(config.election_max_us, |(manifest, own)| manifest.longest_timeout_us(own)),
            ..Self::default()
        }
    }

    /// Tells whether a step of `node` can end a request.
    pub(super) const fn concerns(&self, node: NodeId) -> bool {
        self.clients.contains(node)
    }

    /// Records the kind of an intervention that is about to be made.
    pub(super) const fn before_step(&mut self, choice: &Choice) {
        self.is_pausing = matches!(choice, Choice::Pause(_) | Choice::Resume(_));
    }

    /// Surveys the world at its start.
    pub(super) fn begin(&mut self, world: &World<Node>) {
        self.has_fault = has_fault(world);
    }

    /// Surveys the world after an intervention.
    #[cold]
    pub(super) fn survey(&mut self, world: &World<Node>) {
        if self.clients.is_empty() {
            return;
        }
        let now_us = world.now_us();
        let is_paused = world.nodes().iter().any(|node| node.up && node.paused);
        if !is_paused && self.is_long_paused(now_us) {
            (self.resumed_us, self.served_us, self.unserved) = (Some(now_us), None, None);
        }
        self.paused_us = is_paused.then(|| self.paused_us.unwrap_or(now_us));
        if !self.is_pausing {
            (self.disturbed_us, self.served_us, self.unserved) = (Some(now_us), None, None);
        }
        if !self.is_pausing || !is_paused {
            self.has_fault = has_fault(world);
        }
    }

    fn is_long_paused(&self, now_us: u64) -> bool {
        let brief_us = self.timeout_us / BRIEF_PAUSE_DIVISOR;
        self.paused_us.is_some_and(|paused_us| now_us > paused_us + brief_us)
    }

    /// Observes a client after its step. `obstacle` returns the protocol's broken assumption.
    pub(super) fn observe(
        &mut self,
        client: NodeId,
        world: &World<Node>,
        obstacle: impl FnOnce() -> Option<Assumption>,
    ) {
        let Some(ended) = world.node(client).process.client().and_then(Actor::ended) else {
            return;
        };
        let before = self.watches[client.index()].last.replace(ended);
        if before == Some(ended) {
            return;
        }
        if ended.is_answered {
            self.served_us.get_or_insert(ended.ended_us);
            self.unserved.take_if(|it| it.work == Work::Request(client));
        } else {
            self.give_up(client, ended, before.is_none_or(|it| it.is_answered), obstacle());
        }
    }

    /// Records a request that its client has given up. `is_first` tells whether it begins a loss.
    #[cold]
    fn give_up(&mut self, client: NodeId, ended: Ended, is_first: bool, cause: Option<Assumption>) {
        let Ended { begun_us, ended_us, .. } = ended;
        let since = |since_us| Overdue { since_us, cause, work: Work::Request(client) };
        let Watch { losses: (count, first_us), given_up_us, waited_us, .. } =
            &mut self.watches[client.index()];
        if *count == 0 || ended_us > *given_up_us + MAX_WAIT_US {
            (*count, *first_us) = (1, begun_us);
        } else {
            *count += u32::from(is_first);
        }
        *given_up_us = ended_us;
        *waited_us = if is_first { 0 } else { *waited_us } + (ended_us - begun_us);
        if *waited_us > MAX_WAIT_US.min(OVERDUE_TIMEOUTS * self.timeout_us) {
            self.unserved.get_or_insert(since(begun_us));
        }
        if *count >= RECURRING_LOSSES {
            self.recurring = Some((since(*first_us), ended_us));
        }

        let aftermath_us = AFTERMATH_TIMEOUTS * self.timeout_us;
        let meets = |fault_us: Option<u64>| fault_us.is_some_and(|it| begun_us < it + aftermath_us);
        let is_impatient = ended_us < begun_us + self.timeout_us;
        if !is_first || is_impatient || meets(self.disturbed_us) {
            return;
        }
        let was_in_service = self.served_us.is_some_and(|it| it < begun_us + self.timeout_us);
        if meets(self.resumed_us) || self.is_long_paused(ended_us) {
            self.during_pause = Some((since(begun_us), ended_us));
        } else if was_in_service && !self.has_fault && cause.is_none() {
            self.unexplained.get_or_insert(since(begun_us));
        }
    }

    /// Returns the loss that keeps a check of the clients' requests from holding now. The last
    /// intervention was at `changed_us`. `covers_pauses` tells whether the check is judged while a
    /// node is paused, and so allows for the request that this can cost each client.
    pub(super) fn lost(&self, covers_pauses: bool, changed_us: u64, now_us: u64) -> Option<Lost> {
        let recent = |loss: Option<(Overdue, u64)>| {
            Some(loss.filter(|(_, given_up_us)| now_us <= given_up_us + MAX_WAIT_US)?.0)
        };
        // Once the faults are over, no further loss would be explained.
        let is_disturbed = self.has_fault
            || self.paused_us.is_some()
            || now_us <= changed_us + OVERDUE_TIMEOUTS * self.timeout_us;
        let recurring = recent(self.recurring).filter(|_| is_disturbed);
        let during_pause = recent(self.during_pause).filter(|_| !covers_pauses);
        let under_faults = self.unserved.or(recurring).or(during_pause);
        self.unexplained.map(Lost::Unexplained).or(under_faults.map(Lost::UnderFaults))
    }
}

/// Tells whether any node or link has a fault, or some server has lied.
fn has_fault(world: &World<Node>) -> bool {
    any_fault(world, all_nodes(world)).is_some() || !world.liars().is_empty()
}
