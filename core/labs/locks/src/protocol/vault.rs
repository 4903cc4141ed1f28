//! The vault: the fenced store that the locks protect.
//!
//! A lock alone does not protect the data. A client that was paused past its lease carries on when
//! it resumes, and a delayed message can arrive after the lock has passed to another client. No
//! check in the client helps, because a pause can always follow the check. So the store decides.
//! Each request carries the *fencing token* of its grant, and the store rejects tokens below the
//! highest that it has accepted (Burrows, "The Chubby Lock Service", 2006, §2.4, which calls them
//! sequencers; Kleppmann, "How to do distributed locking", 2016).
//!
//! For each resource, a vault with fencing on rejects:
//!
//! - a write with a token below that of any accepted access, since a later holder has used the
//!   lock;
//! - a read with a token below that of any accepted access under an *exclusive* lock. Accesses
//!   under a shared lock do not count here, so that readers do not exclude each other;
//! - a token higher than any that the lock service's Raft leader has reported to the vault. Either
//!   the token was never issued, or the report is late, so the client may retry;
//! - a write that declares a shared lock, and any access without a token.
//!
//! Like most protected resources, the vault takes no part in Raft. The leader reports each token
//! when it is issued, and again whenever its holder renews its lease.
//!
//! The vault stores one number per resource, and a writer adds one to the value that it has read.
//! So a lost update is visible: the number is lower than the count of accepted writes. That can
//! happen with fencing off.
//!
//! The vault models a disk array, and loses nothing in a crash.

use std::rc::Rc;

use litemap::LiteMap;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_raft::message::Message;

use super::bug::{Bug, Bugs};
use super::mode::Mode;
use super::note::TraceEvent;
use super::party::{LockContext, Locks, wrap_event};
use super::payload::{Access, Payload, Sale, Verdict};
use super::{Owner, Resource, Token};

/// The vault's state for one resource.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Shelf {
    /// The stored value.
    pub value: u64,
    /// The number of accepted writes.
    pub writes: u64,
    /// The highest token of an access that was accepted.
    pub seen: Token,
    /// The highest token of an accepted access under an exclusive lock.
    pub seen_exclusive: Token,
    /// The highest token that the leader has reported to the vault.
    pub told: Token,
}

impl Shelf {
    /// Returns the number of lost updates: accepted writes that the value does not count.
    #[must_use]
    pub const fn lost(&self) -> u64 {
        self.writes.saturating_sub(self.value)
    }
}

/// An access in the vault's record.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Accessed {
    /// The time, in microseconds of true time (the simulator's clock).
    pub at_us: u64,
    /// The client.
    pub owner: Owner,
    /// The access.
    pub access: Access,
    /// The vault's answer to the access.
    pub verdict: Verdict,
    /// Whether fencing was on.
    pub fenced: bool,
}

/// The fenced store.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vault {
    resources: Rc<[Resource]>,
    /// The state of each resource, by index.
    shelves: Vec<Shelf>,
    /// Whether the vault checks tokens.
    fencing: bool,
    bugs: Bugs,
    /// Each client's last access, as its number and verdict, for answering duplicates. The verdict
    /// `Unheard` is not stored, because a retry may get a different one.
    last: LiteMap<Owner, (u64, Verdict)>,
    record: SharedList<Accessed>,
    /// The number of rejected accesses in `record`.
    refused: u64,
    /// Whether the vault detects duplicate orders. In the shop (the module `system`), a write sells
    /// an item for a customer's order, and a retried transaction may repeat that write.
    knows_orders: bool,
    /// The last order that each client has sold. A client works on one order at a time.
    sold: LiteMap<Owner, Sale>,
    /// Whether the last request has repeated a write. Only pictures read it.
    has_seen_repeat: bool,
}

impl Vault {
    /// Creates a vault in which every resource has the value 0.
    #[must_use]
    pub fn new(resources: Rc<[Resource]>, fencing: bool) -> Self {
        Self {
            shelves: vec![Shelf::default(); resources.len()],
            resources,
            fencing,
            bugs: Bugs::default(),
            last: LiteMap::new(),
            knows_orders: false,
            sold: LiteMap::new(),
            has_seen_repeat: false,
            record: SharedList::default(),
            refused: 0,
        }
    }

    /// Returns every resource with its state, in the order of the configuration.
    pub fn shelves(&self) -> impl Iterator<Item = (&Resource, &Shelf)> {
        self.resources.iter().zip(&self.shelves)
    }

    /// Returns the state of `resource`.
    #[must_use]
    pub fn shelf(&self, resource: &str) -> Option<&Shelf> {
        self.index_of(resource).map(|index| &self.shelves[index])
    }

    /// Tells whether the vault checks tokens.
    #[must_use]
    pub const fn fencing(&self) -> bool {
        self.fencing
    }

    /// Returns the accesses that the vault has accepted or rejected, oldest first. Leaves out
    /// detected duplicates. Also leaves out accesses with the verdict `Unheard` (the token is not
    /// reported yet), because a retry may get a different verdict. All other verdicts are *final*.
    #[must_use]
    pub const fn record(&self) -> &SharedList<Accessed> {
        &self.record
    }

    /// Returns the number of rejected accesses in [`Self::record`].
    #[must_use]
    pub const fn refused(&self) -> u64 {
        self.refused
    }

    /// Tells whether the last request has repeated a write, which the vault has only confirmed.
    #[must_use]
    pub const fn has_seen_repeat(&self) -> bool {
        self.has_seen_repeat
    }

    /// Switches the detection of duplicate orders on or off.
    pub const fn know_orders(&mut self, knows: bool) {
        self.knows_orders = knows;
    }

    /// Switches fencing on or off.
    pub const fn fence(&mut self, fencing: bool) {
        self.fencing = fencing;
    }

    /// Plants or removes a bug.
    pub fn plant(&mut self, bug: Bug, planted: bool) {
        self.bugs.set(bug, planted);
    }

    fn index_of(&self, resource: &str) -> Option<usize> {
        self.resources.iter().position(|name| **name == *resource)
    }

    /// Returns the verdict on `access`, without executing it.
    #[must_use]
    pub fn judge(&self, access: &Access) -> Verdict {
        let Some(shelf) = self.shelf(&access.resource) else { return Verdict::UnknownResource };
        let refused = if self.fencing { self.refusal(shelf, access) } else { None };
        refused.unwrap_or(match access.writes {
            None => Verdict::Read { value: shelf.value },
            Some(_) => Verdict::Wrote,
        })
    }

    /// Applies the fencing rules. Returns the verdict that rejects `access`, or `None` to accept.
    fn refusal(&self, shelf: &Shelf, access: &Access) -> Option<Verdict> {
        // A write conflicts with every later holder, a read only with later exclusive holders.
        let is_write = access.writes.is_some();
        let mut seen = if is_write { shelf.seen } else { shelf.seen_exclusive };
        if is_write && self.bugs.has(Bug::VaultForgetsReads) {
            seen = shelf.seen_exclusive;
        }
        if !is_write && self.bugs.has(Bug::ReadersShutOut) {
            seen = shelf.seen;
        }
        // The token is missing, or a higher one has been seen, so the lock has passed on: reject
        // the access (Burrows §2.4; Kleppmann 2016).
        if access.token < seen || access.token == 0 {
            // Rule: refuse_stale_token
            Some(Verdict::Stale { seen })
        } else if access.token > shelf.told {
            // The leader has not reported this token, so it may be invented. Accepting it could
            // make the lower tokens of the real holders stale.
            Some(Verdict::Unheard { told: shelf.told })
        } else if is_write && access.mode == Mode::Shared {
            // A shared lock allows only reads (Gray and Reuter §7.8).
            Some(Verdict::SharedOnly)
        } else {
            None
        }
    }

    /// Returns the verdict on `access`, and executes it if it is accepted.
    pub fn take(&mut self, access: &Access) -> Verdict {
        let verdict = self.judge(access);
        let Some(index) = self.index_of(&access.resource).filter(|_| verdict.is_accepted()) else {
            return verdict;
        };
        let shelf = &mut self.shelves[index];
        if let Some(value) = access.writes {
            shelf.value = value;
            shelf.writes += 1;
        }
        // Without fencing, even an invented token is accepted. Record at most the highest reported
        // token. Otherwise the real holders' tokens would be stale once fencing is switched on.
        let token = access.token.min(shelf.told);
        // The access is accepted: remember its token, which shuts out earlier holders
        // (Burrows §2.4).
        // Rule: accept_access
        shelf.seen = shelf.seen.max(token);
        if access.mode == Mode::Exclusive {
            shelf.seen_exclusive = shelf.seen_exclusive.max(token);
        }
        assert!(shelf.seen_exclusive <= shelf.seen && shelf.seen <= shelf.told);
        verdict
    }

    /// Records the leader's report that `token` was issued for `resource`.
    pub fn hear(&mut self, resource: &str, token: Token) {
        if let Some(index) = self.index_of(resource) {
            self.shelves[index].told = self.shelves[index].told.max(token);
        }
    }

    pub(super) fn receive<S: Locks>(
        &mut self,
        from: NodeId,
        payload: &Payload,
        context: &mut LockContext<'_, S>,
    ) {
        match payload {
            Payload::Issued { resource, token } => self.hear(resource, *token),
            Payload::Access { number, access } => {
                if let Some(verdict) = self.answer(from.into(), *number, access, context) {
                    let payload = Payload::Judged { number: *number, verdict };
                    context.send(from, Message::Payload(payload));
                }
            }
            Payload::Judged { .. } => {}
        }
    }

    /// Returns the reply to an access. A duplicate gets the same verdict again, unless that was
    /// `Unheard`. A delayed access gets no reply if a later one of the same client already has a
    /// final verdict.
    fn answer<S: Locks>(
        &mut self,
        owner: Owner,
        number: u64,
        access: &Access,
        context: &mut LockContext<'_, S>,
    ) -> Option<Verdict> {
        self.has_seen_repeat = access.writes.is_some();
        if let Some((last, verdict)) = self.last.get(&owner)
            && number <= *last
        {
            return (number == *last).then_some(*verdict);
        }
        if self.knows_orders
            && access.sale.is_some()
            && self.sold.get(&owner) == access.sale.as_ref()
        {
            // An earlier attempt has sold this order: confirm it without selling twice.
            self.last.insert(owner, (number, Verdict::Wrote));
            return Some(Verdict::Wrote);
        }
        self.has_seen_repeat = false;
        let verdict = self.take(access);
        if let (Some(sale), Verdict::Wrote) = (access.sale, verdict) {
            self.sold.insert(owner, sale);
        }
        self.trace_verdict(owner, access, verdict, context);
        if !matches!(verdict, Verdict::Unheard { .. }) {
            self.last.insert(owner, (number, verdict));
            let (at_us, fenced) = (context.true_now_us(), self.fencing);
            let access = access.clone();
            self.refused += u64::from(!verdict.is_accepted());
            self.record.push(Accessed { at_us, owner, access, verdict, fenced });
        }
        Some(verdict)
    }

    /// Records the verdict as a trace event.
    fn trace_verdict<S: Locks>(
        &self,
        owner: Owner,
        access: &Access,
        verdict: Verdict,
        context: &mut LockContext<'_, S>,
    ) {
        let Access { ref resource, token, .. } = *access;
        let resource = resource.clone();
        context.trace(|| {
            wrap_event(match verdict {
                Verdict::Read { .. } => TraceEvent::Read { owner, resource, token },
                Verdict::Wrote => TraceEvent::Wrote { owner, resource, token },
                Verdict::Stale { seen } => TraceEvent::Stale { owner, resource, token, seen },
                Verdict::Unheard { .. } => TraceEvent::Unheard { owner, resource, token },
                Verdict::SharedOnly => TraceEvent::SharedOnly { owner, resource, token },
                Verdict::UnknownResource => TraceEvent::UnknownResource { owner, resource },
            })
        });
    }
}

#[cfg(test)]
mod tests;
