//! The history of each lock: its grants and leases, its clients' beliefs, and the store's accesses.
//!
//! No node knows all of this, and no check needs it. Only a session records it, for drawing.

use std::rc::Rc;

use lockstep_framework::lab::LabConfig;
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::clock::TRUE_RATE_PPM;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::world::{Stepped, World};
use lockstep_raft::message::Message;
use lockstep_raft::server::Server;

use super::view::tables;
use crate::ext::*;
use crate::protocol::client::Client;
use crate::protocol::payload::{self, Access, Payload as LockPayload, Verdict};
use crate::protocol::vault::Vault;
use crate::protocol::{Owner, Resource, Token};

type LabWorld = World<ClusterNode<AnyStateMachine>>;

/// The condition of a client's machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Presence {
    /// The client runs.
    #[default]
    Running,
    /// The client is paused.
    Paused,
    /// The client has crashed.
    Down,
}

/// A leader's timer for a lease, converted from its clock to true time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lease {
    /// The deadline, in microseconds.
    pub until_us: u64,
    /// The duration of a full lease, in microseconds.
    pub length_us: u64,
}

/// A client's relation to one lock, from one change until the next.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tenure {
    /// The time of the change, in microseconds.
    pub at_us: u64,
    /// The token of the client's grant in the table.
    pub granted: Option<Token>,
    /// The token with which the client believes that it holds the lock.
    pub believed: Option<Token>,
    /// The lease of the grant. `None` without a grant, or if the leader has no timer for it.
    pub lease: Option<Lease>,
    /// Whether the client waits for the lock.
    pub waits: bool,
    /// Whether the client's last grant ended because its lease expired.
    pub has_expired: bool,
    /// The condition of the client.
    pub presence: Presence,
}

impl Tenure {
    /// Tells whether the client holds the lock, believes so, or waits for it.
    #[must_use]
    pub const fn is_involved(&self) -> bool {
        self.granted.is_some() || self.believed.is_some() || self.waits
    }
}

/// An access that the store has accepted or refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JudgedAccess {
    /// The time of the verdict, in microseconds.
    pub at_us: u64,
    /// The client.
    pub client: Owner,
    /// The access.
    pub access: Access,
    /// The store's verdict.
    pub verdict: Verdict,
    /// The highest token that the store has seen, this access included.
    pub highest: Token,
}

/// An access on its way to the store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AccessInFlight {
    /// The client.
    pub client: Owner,
    /// The access.
    pub access: Access,
    /// The send time, in microseconds.
    pub sent_us: u64,
    /// The arrival time, in microseconds.
    pub due_us: u64,
}

/// The history of one lock.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LockLog {
    /// The resource.
    pub resource: Resource,
    /// The tenures of each client, oldest first.
    pub tenures: Vec<SharedList<Tenure>>,
    /// The accesses to the resource, oldest first.
    pub accesses: SharedList<JudgedAccess>,
}

/// The histories of all locks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeasesView {
    /// The history of each resource, in the order of the configuration.
    pub locks: Rc<[LockLog]>,
    /// The index of the lock whose holder was the last to pause, crash or let its lease expire.
    pub lapsed: Option<usize>,
    /// The accesses in flight.
    pub in_flight: Vec<AccessInFlight>,
}

/// The recorder of the locks' histories.
#[derive(Clone, Debug)]
pub(crate) struct LeaseRecorder {
    locks: Rc<[LockLog]>,
    lapsed: Option<usize>,
    /// The number of servers, which is also the ID of the first client.
    servers: u8,
    /// For each cluster, the applied index and the journal's length of the last table read.
    read: Vec<(u64, usize)>,
    /// The number of the store's accesses that are recorded.
    accesses: usize,
}

impl LeaseRecorder {
    /// Creates a recorder, if the lab has a lock manager.
    pub(super) fn of(config: &LabConfig) -> Option<Self> {
        let (locks, names) = (config.locks()?, config.names());
        let log = |resource: &Resource| LockLog {
            resource: Rc::clone(resource),
            tenures: vec![SharedList::default(); names.clients.into()],
            accesses: SharedList::default(),
        };
        Some(Self {
            locks: locks.resources.iter().map(log).collect(),
            lapsed: None,
            servers: names.servers,
            read: vec![(0, 0); locks.groups.into()],
            accesses: 0,
        })
    }

    /// Returns the histories up to now.
    pub(super) fn view(&self, world: &LabWorld) -> LeasesView {
        let in_flight = world.flights().filter_map(|flight| match &flight.message {
            Message::Payload(payload)
                if let Some(payload::Payload::Access { access, .. }) =
                    payload.get::<LockPayload>() =>
            {
                Some(AccessInFlight {
                    client: flight.id.from.into(),
                    access: access.clone(),
                    sent_us: flight.sent_us,
                    due_us: flight.due_us,
                })
            }
            _ => None,
        });
        let locks = Rc::clone(&self.locks);
        LeasesView { locks, lapsed: self.lapsed, in_flight: in_flight.collect() }
    }

    /// Records the changes of a step.
    pub(super) fn observe(&mut self, stepped: Stepped, world: &LabWorld) {
        let Some(node) = stepped.node.filter(|_| !stepped.meddled) else {
            // An intervention can move a deadline by changing the leader's clock or settings.
            for (server, _) in tables(world) {
                self.observe_table(server, true, world);
            }
            for (node, _) in (0..).zip(world.nodes()) {
                self.observe_party(NodeId(node), world);
            }
            return;
        };
        match world.node(node).process.server() {
            Some(server) => self.observe_table(server, false, world),
            None => self.observe_party(node, world),
        }
    }

    fn observe_party(&mut self, node: NodeId, world: &LabWorld) {
        let Some(party) = world.node(node).process.lock_party() else { return };
        if let Some(client) = party.client() {
            self.observe_client(node, client, world);
        } else if let Some(vault) = party.vault() {
            self.observe_store(vault);
        }
    }

    fn observe_client(&mut self, node: NodeId, client: &Client, world: &LabWorld) {
        let presence = match (world.node(node).up, world.node(node).paused) {
            (false, _) => Presence::Down,
            (_, true) => Presence::Paused,
            _ => Presence::Running,
        };
        let (nth, is_up) = (usize::from(node.0 - self.servers), presence != Presence::Down);
        for lock in 0..self.locks.len() {
            let LockLog { resource, tenures, .. } = &self.locks[lock];
            let Some(before) = tenures.get(nth).map(latest) else { return };
            let held = client.holds().find(|(name, _)| is_up && *name == resource);
            let waits = is_up && client.awaits().is_some_and(|it| it.resource == resource);
            let believed = held.map(|(_, held)| held.token);
            self.record(lock, nth, Tenure { believed, waits, presence, ..before }, world.now_us());
        }
    }

    /// Reads a server's table if it is the most recent one so far, or if `is_forced`, as recent.
    fn observe_table(
        &mut self,
        server: &Server<AnyStateMachine>,
        is_forced: bool,
        world: &LabWorld,
    ) {
        let Some(table) = server.machine().locks() else { return };
        let groups = self.read.len();
        let group = server.id().index() * groups / usize::from(self.servers);
        let progress = (server.last_applied(), table.journal().len());
        if progress < self.read[group] || progress == self.read[group] && !is_forced {
            return;
        }
        self.read[group] = progress;
        // The resources are dealt out to the clusters in turn.
        for (place, lock) in (0..).zip((group..self.locks.len()).step_by(groups)) {
            let Some(state) = table.lock(place) else { continue };
            for (nth, node) in (0..self.locks[lock].tenures.len()).zip(self.servers..) {
                let owner = Owner::from(NodeId(node));
                let before = latest(&self.locks[lock].tenures[nth]);
                let granted = state.grant_of(owner).map(|grant| grant.token);
                if granted.or(before.granted).is_none() {
                    continue;
                }
                let lease = granted.and_then(|_| lease(server, owner, before.lease, world));
                let has_expired = table.session(owner).is_none();
                let tenure = Tenure { granted, lease, has_expired, ..before };
                self.record(lock, nth, tenure, world.now_us());
            }
        }
    }

    fn observe_store(&mut self, vault: &Vault) {
        while let Some(accessed) = vault.record().get(self.accesses) {
            self.accesses += 1;
            let resource = &accessed.access.resource;
            let mut locks = Rc::make_mut(&mut self.locks).iter_mut();
            let Some(lock) = locks.find(|lock| lock.resource == *resource) else { continue };
            lock.accesses.push(JudgedAccess {
                at_us: accessed.at_us,
                client: accessed.owner,
                access: accessed.access.clone(),
                verdict: accessed.verdict,
                highest: vault.shelf(resource).map_or(0, |shelf| shelf.seen),
            });
        }
    }

    /// Appends a tenure if it differs from the client's last one.
    fn record(&mut self, lock: usize, client: usize, tenure: Tenure, now_us: u64) {
        let before = latest(&self.locks[lock].tenures[client]);
        if tenure == before {
            return;
        }
        let has_stopped = tenure.granted.is_some() && tenure.presence != Presence::Running;
        if has_stopped || tenure.has_expired && !before.has_expired {
            self.lapsed = Some(lock);
        }
        let tenures = &mut Rc::make_mut(&mut self.locks)[lock].tenures[client];
        tenures.push(Tenure { at_us: now_us, ..tenure });
    }
}

fn latest(tenures: &SharedList<Tenure>) -> Tenure {
    tenures.last().copied().unwrap_or_default()
}

/// Returns the lease of `owner` according to `server`. `before` is the last one recorded.
fn lease(
    server: &Server<AnyStateMachine>,
    owner: Owner,
    before: Option<Lease>,
    world: &LabWorld,
) -> Option<Lease> {
    let Some(task) = server.leader_task().locks().filter(|_| server.is_leader()) else {
        return before;
    };
    let (clock, now_us) = (&world.node(server.id()).clock, world.now_us());
    let Some(shown_us) = task.lease_until(owner) else {
        // The leader drops the timer when it proposes the expiry.
        return before.filter(|lease| lease.until_us <= now_us);
    };
    let length_us = task.features().lease_us.saturating_mul(TRUE_RATE_PPM) / clock.rate_ppm();
    Some(Lease { until_us: clock.reaches_us(shown_us, now_us), length_us })
}
