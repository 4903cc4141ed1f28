//! Checks mutual exclusion and lost updates at the vault.
//!
//! Two clients can both believe that they hold a lock, because one may be paused while its lease
//! expires. But the vault must not serve both. Tokens order the grants, and accepted accesses must
//! follow that order: no write after any access with a higher token, and no read after an exclusive
//! access with a higher token. Readers do not exclude each other.
//!
//! As a result no update is lost: each write adds one to the previous value. The vault must also
//! not reject an access that is in order.
//!
//! While fencing is off, the vault guarantees nothing. The accesses accepted then do not count
//! against later ones.

use litemap::LiteMap;
use lockstep_framework::check::{Assumption, Now};
use lockstep_kernel::process::NodeId;

use super::{Findings, LockCheck};
use crate::protocol::mode::Mode;
use crate::protocol::payload::{Access, Verdict};
use crate::protocol::vault::{Accessed, Vault};
use crate::protocol::{Owner, Resource, Token};

/// The highest token among some accesses, and the client that presented it.
type Highest = Option<(Token, Owner)>;

/// The highest accepted tokens of one resource: of all accesses, and of exclusive ones.
#[derive(Clone, Copy, Debug, Default)]
struct Taken {
    any: Highest,
    exclusive: Highest,
}

impl Taken {
    /// Returns the client whose earlier access with a higher token makes this one stale.
    fn before(&self, accessed: &Accessed) -> Option<Owner> {
        let access = &accessed.access;
        let highest = if access.writes.is_some() { self.any } else { self.exclusive };
        highest.filter(|(token, _)| access.token < *token).map(|(_, owner)| owner)
    }

    fn enter(&mut self, accessed: &Accessed) {
        let (token, owner) = (accessed.access.token, accessed.owner);
        let raise = |highest: &mut Highest| {
            if highest.is_none_or(|(other, _)| other < token) {
                *highest = Some((token, owner));
            }
        };
        raise(&mut self.any);
        if accessed.access.mode == Mode::Exclusive {
            raise(&mut self.exclusive);
        }
    }
}

/// The checker's state for one resource.
#[derive(Clone, Copy, Debug, Default)]
struct Shelf {
    /// The accesses accepted while fencing was on. `ever` covers all accepted accesses.
    fenced: Taken,
    ever: Taken,
    /// The last value written.
    value: u64,
    /// The highest token whose report has reached the vault.
    told: Token,
    /// Whether an access was accepted while fencing was off.
    was_open: bool,
    /// Whether two clients presented the same token. A script can forge one, unseen by the vault.
    is_forged: bool,
}

/// The checker of the vault's accesses.
#[derive(Clone, Debug, Default)]
pub(super) struct Guard {
    /// The number of accesses checked.
    seen: usize,
    shelves: LiteMap<Resource, Shelf>,
    /// The tokens whose report must reach the vault, each with its holder and its deadline in
    /// microseconds.
    owed: Vec<(Resource, Token, Owner, u64)>,
    /// For each client, the last step in which it presented a token that was not yet reported.
    early: LiteMap<NodeId, u64>,
}

impl Guard {
    /// Observes the report of a token just before the vault receives it.
    pub(super) fn before_token(&mut self, resource: &Resource, token: Token) {
        let shelf = self.shelves.entry(resource.clone()).or_default();
        shelf.told = shelf.told.max(token);
        self.owed.retain(|(other, owed, ..)| other != resource || *owed > token);
    }

    /// Observes a client's access just before the vault receives it in `step`.
    pub(super) fn before_access(&mut self, client: NodeId, access: &Access, step: u64) {
        if self.shelves.get(&access.resource).is_none_or(|shelf| shelf.told < access.token) {
            self.early.insert(client, step);
        }
    }

    /// Checks an `Unheard` verdict that was sent in `step`: the token must have been unreported.
    pub(super) fn before_unheard(
        &self,
        client: NodeId,
        step: u64,
        now: Now,
        findings: &mut Findings,
    ) {
        if self.early.get(&client).is_none_or(|early| *early < step) {
            findings.fail(LockCheck::HolderServed, vec![client], (None, None), now);
        }
    }

    /// Requires the vault to know a token by `due_us`, because its holder has renewed its lease in
    /// a fault-free period.
    pub(super) fn expect_token(
        &mut self,
        resource: &Resource,
        (token, holder): (Token, Owner),
        due_us: u64,
    ) {
        if self.shelves.get(resource).is_none_or(|shelf| shelf.told < token) {
            self.owed.push((resource.clone(), token, holder, due_us));
        }
    }

    /// Drops the deadlines after an intervention, which may have lost the reports.
    pub(super) fn excuse(&mut self) {
        self.owed.clear();
    }

    /// Checks whether the report of a token is overdue.
    pub(super) fn observe_time(&mut self, now: Now, findings: &mut Findings) {
        if let Some((_, _, holder, due_us)) = self.owed.first()
            && now.moment.time_us > *due_us
        {
            findings.fail(
                LockCheck::HolderServed,
                holder.node().into_iter().collect(),
                (None, None),
                now,
            );
            self.owed.clear();
        }
    }

    /// Checks the vault's new accesses after its step.
    pub(super) fn observe(
        &mut self,
        (node, vault): (NodeId, &Vault),
        now: Now,
        findings: &mut Findings,
    ) {
        while let Some(accessed) = vault.record().get(self.seen) {
            self.seen += 1;
            self.enter((node, accessed), now, findings);
        }
    }

    fn enter(&mut self, (node, accessed): (NodeId, &Accessed), now: Now, findings: &mut Findings) {
        let Accessed { access, owner, verdict, .. } = accessed;
        let shelf = self.shelves.entry(access.resource.clone()).or_default();
        let mut fail = |missing, check, other: Option<Owner>| {
            let nodes = [Some(node), owner.node(), other.and_then(Owner::node)];
            findings.fail_unless(
                missing,
                check,
                nodes.into_iter().flatten().collect(),
                (None, None),
                now,
            );
        };
        let is_justified = match verdict {
            Verdict::Stale { .. } => access.token == 0 || shelf.ever.before(accessed).is_some(),
            Verdict::SharedOnly => access.writes.is_some() && access.mode == Mode::Shared,
            _ => true,
        };
        if !is_justified || !accessed.fenced && matches!(verdict, Verdict::Stale { .. }) {
            fail(None, LockCheck::HolderServed, None);
        }
        if !verdict.is_accepted() {
            return;
        }
        let accesses = if accessed.fenced { shelf.fenced } else { shelf.ever };
        if let Some(other) = accesses.before(accessed) {
            fail(
                (!accessed.fenced).then_some(Assumption::FencingOff),
                LockCheck::MutualExclusion,
                Some(other),
            );
        }
        shelf.was_open |= !accessed.fenced;
        shelf.is_forged |=
            shelf.ever.any.is_some_and(|(token, other)| token == access.token && other != *owner);
        let is_lost = match (*verdict, access.writes) {
            (Verdict::Read { value }, _) => value != shelf.value,
            (_, writes) => writes != Some(shelf.value + 1) && !shelf.is_forged,
        };
        if is_lost {
            fail(shelf.was_open.then_some(Assumption::FencingOff), LockCheck::UpdatesKept, None);
        }
        shelf.value = access.writes.unwrap_or(shelf.value);
        if accessed.fenced {
            shelf.fenced.enter(accessed);
        }
        shelf.ever.enter(accessed);
    }
}
