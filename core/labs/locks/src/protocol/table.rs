//! The lock table: the state machine that Raft replicates.
//!
//! The table knows the holders and waiters of each lock, but has no clock. The expiry of a lease or
//! of a wait is a command like any other, proposed by [`super::leader_task`]. So two tables that
//! applied the same commands are identical.
//!
//! - A client's locks belong to its *session* ([`super::session`]). The client's calls renew the
//!   session's lease. The session ends when the lease expires or when the client opens another
//!   session.
//! - A client sends one request at a time, with increasing numbers. The table answers a repeated
//!   request from its current state and does not execute it again. So the table does not need
//!   Raft's own duplicate detection (Raft's "client sessions").
//! - Each lock has a fair queue ([`super::queue`]). A holder that requests the same or a weaker
//!   mode gets the same grant and token again. Such requests are not counted, so one release frees
//!   the lock.
//! - Each grant takes a new *fencing token* from one counter for the whole table. An upgrade takes
//!   a new token too, and so does a waiter when its turn comes. A downgrade keeps its token.
//! - Under a prevention policy, the table decides whether a client may wait or must be aborted
//!   (module `prevention`). The wait-for graph is derived from the table ([`super::graph`]).
//!
//! The module `step` executes the commands.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::shared_map::unshared;

use super::command::{Action, Answer, Command, Edge};
use super::effects::{Effects, Origin};
use super::journal::Happening;
use super::queue::{Lock, Waiter};
use super::session::{Clients, Session};
use super::step::Step;
use super::{Owner, Place, Resource, Token, graph};

/// The number of locks in a chunk. Locks are stored in chunks so that copying a table is cheap.
const CHUNK: usize = 32;

/// A lock table.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LockTable {
    pub(super) resources: Rc<[Resource]>,
    pub(super) places: Rc<BTreeMap<Resource, Place>>,
    /// The locks by resource index, in chunks. Copies of the table share unchanged chunks.
    pub(super) locks: Vec<Rc<Vec<Lock>>>,
    pub(super) clients: Clients,
    /// The token of the last grant.
    pub(super) last_token: Token,
    /// The Raft term of the log entry that caused the last grant.
    pub(super) last_term: u64,
    /// The highest age given to a transaction so far. Ages count up, so higher means younger.
    pub(super) last_age: u64,
    pub(super) journal: SharedList<Happening>,
    /// The vault (the fenced store) to which issued tokens are reported, if any.
    pub(super) vault: Option<NodeId>,
    /// Whether a reader has decided that the next request is granted.
    pub(super) is_told_to_grant: bool,
}

impl LockTable {
    /// Creates a table in which all locks are free.
    ///
    /// # Panics
    /// If there are more than 65,536 resources, or a duplicate. A valid configuration has neither.
    #[must_use]
    pub fn new(resources: Rc<[Resource]>) -> Self {
        let place = |place: usize| Place::try_from(place).expect("few resources");
        let named = resources.iter().enumerate().map(|(at, name)| (name.clone(), place(at)));
        let places: BTreeMap<Resource, Place> = named.collect();
        assert_eq!(places.len(), resources.len(), "each resource once");
        let free = |names: &[Resource]| Rc::new(vec![Lock::default(); names.len()]);
        let locks = resources.chunks(CHUNK).map(free).collect();
        Self { resources, places: Rc::new(places), locks, ..Self::default() }
    }

    /// Applies `command` and returns the answer. The deadlock policy and the planted bugs come from
    /// the command's `directives`.
    pub fn carry_out(
        &mut self,
        origin: Origin,
        command: &Command,
        effects: &mut Effects,
    ) -> Answer {
        let mut step = Step::new(self, effects, origin, command.directives);
        let effective = match &command.action {
            Action::Call(call) => match origin.owner {
                Some(owner) => return step.call(owner, origin.request, call),
                // A call without a client has no effect.
                None => false,
            },
            Action::Expire { owner, renewals } => step.expire(*owner, *renewals),
            Action::TimeOut { owner, request, aborts } => step.time_out(*owner, *request, *aborts),
            Action::Abort { owner, request, claimed } => {
                step.break_cycle(*owner, *request, *claimed)
            }
            Action::Overtake { owner, request, before } => step.overtake(*owner, *request, *before),
        };
        Answer::Done { effective }
    }

    /// Returns the names of all resources, in the order of the configuration.
    #[must_use]
    pub const fn resources(&self) -> &Rc<[Resource]> {
        &self.resources
    }

    /// Returns the index of `resource` in the configuration's list.
    #[must_use]
    pub fn place(&self, resource: &str) -> Option<Place> {
        self.places.get(resource).copied()
    }

    /// Returns all locks, in the order of the configuration.
    pub fn locks(&self) -> impl Iterator<Item = (Place, &Lock)> {
        (0..=Place::MAX).map_while(|place| Some((place, self.lock(place)?)))
    }

    /// Returns the lock of the resource at `place`.
    #[must_use]
    pub fn lock(&self, place: Place) -> Option<&Lock> {
        let place = usize::from(place);
        self.locks.get(place / CHUNK)?.get(place % CHUNK)
    }

    /// Returns the lock at `place` for changing. If another copy of the table shares the lock's
    /// chunk, copies the chunk first.
    pub(super) fn lock_mut(&mut self, place: Place) -> &mut Lock {
        let place = usize::from(place);
        &mut unshared(&mut self.locks[place / CHUNK])[place % CHUNK]
    }

    /// Returns all open sessions, ordered by owner.
    pub fn sessions(&self) -> impl Iterator<Item = (Owner, &Session)> {
        self.clients.sessions()
    }

    /// Returns the client's open session.
    #[must_use]
    pub fn session(&self, owner: Owner) -> Option<&Session> {
        self.clients.get(owner)
    }

    /// Returns the number of the client's last ended session, or 0 if none has ended.
    #[must_use]
    pub fn last_ended_session(&self, owner: Owner) -> u64 {
        self.clients.ended(owner)
    }

    /// Returns the resource that the client waits for, and its waiting request.
    #[must_use]
    pub fn waiting(&self, owner: Owner) -> Option<(Place, &Waiter)> {
        let (place, position) = self.session(owner)?.waiting?;
        Some((place, self.lock(place)?.waiter_at(position)?))
    }

    /// Returns the token of the last grant, or 0 before the first.
    #[must_use]
    pub const fn last_token(&self) -> Token {
        self.last_token
    }

    /// Returns the journal of all changes.
    #[must_use]
    pub const fn journal(&self) -> &SharedList<Happening> {
        &self.journal
    }

    /// Returns all wait-for edges (see [`graph::edges_of`]). A queue of n writers has about n²/2.
    #[must_use]
    pub fn edges(&self) -> Vec<Edge> {
        self.sessions().flat_map(|(owner, _)| self.edges_of(owner)).collect()
    }

    /// Returns the wait-for edges that leave `owner`.
    #[must_use]
    pub fn edges_of(&self, owner: Owner) -> Vec<Edge> {
        graph::edges_of(self, owner)
    }
}
