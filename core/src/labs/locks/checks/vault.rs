//! Mutual exclusion and lost updates, as what the locks protect sees them.
//!
//! That two hold a lock at once, each in its own belief, cannot be prevented: one may sleep while
//! its lease runs out. What can be is that both are served. Grants have tokens, in order; so what
//! the vault takes must be in that order: no write with a token when something was written or read
//! with a later one, and no read when something was written, or read under an exclusive lock, with
//! a later one. Readers do not shut each other out.
//!
//! What this is for: each write adds one to what its writer has read, and none is lost. And the
//! vault must not keep out who is not late.
//!
//! While fencing is off the vault promises nothing, and what it took then does not count against
//! what it takes later.

use litemap::LiteMap;

use super::{Findings, LockCheck};
use crate::check::{Assumption, Now};
use crate::labs::locks::protocol::mode::Mode;
use crate::labs::locks::protocol::payload::{Access, Verdict};
use crate::labs::locks::protocol::vault::{Accessed, Vault};
use crate::labs::locks::protocol::{Owner, Resource, Token};
use crate::sim::process::NodeId;

/// The highest token of an access, and whose it was.
type Highest = Option<(Token, Owner)>;

/// What was taken of one resource.
#[derive(Clone, Copy, Debug, Default)]
struct Taken {
    any: Highest,
    exclusive: Highest,
}

impl Taken {
    /// Who came with a later token before, if this access is too late.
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

/// What is known of one resource.
#[derive(Clone, Copy, Debug, Default)]
struct Shelf {
    /// What was taken while fencing was on, and what was taken ever.
    fenced: Taken,
    ever: Taken,
    /// What was written last.
    value: u64,
    /// The highest token of which word has come to the vault.
    told: Token,
    /// Whether anything was taken while fencing was off.
    was_open: bool,
    /// Whether two have come with one token: a script can show any, and the vault cannot tell.
    is_forged: bool,
}

/// What is remembered of what a vault took.
#[derive(Clone, Debug, Default)]
pub(super) struct Guard {
    /// How many accesses were looked at.
    seen: usize,
    shelves: LiteMap<Resource, Shelf>,
    /// Tokens of which word must come, each with its holder, and by when, in microseconds.
    owed: Vec<(Resource, Token, Owner, u64)>,
    /// For each client: the last step in which it came with a token of which no word had come.
    early: LiteMap<NodeId, u64>,
}

impl Guard {
    /// Word of a token is about to come to the vault.
    pub(super) fn foresee_token(&mut self, resource: &Resource, token: Token) {
        let shelf = self.shelves.entry(resource.clone()).or_default();
        shelf.told = shelf.told.max(token);
        self.owed.retain(|(other, owed, ..)| other != resource || *owed > token);
    }

    /// A client's access is about to come to the vault, in this step.
    pub(super) fn foresee_access(&mut self, client: NodeId, access: &Access, step: u64) {
        if self.shelves.get(&access.resource).is_none_or(|shelf| shelf.told < access.token) {
            self.early.insert(client, step);
        }
    }

    /// A client is about to hear that the vault did not know its token in this step.
    pub(super) fn foresee_unheard(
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

    /// A holder has renewed its lease while nothing is lost: by this time, in microseconds, the
    /// vault must know its token.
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

    /// Somebody has meddled: what is on its way may be lost.
    pub(super) fn excuse(&mut self) {
        self.owed.clear();
    }

    /// Looks whether word of a token is overdue.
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

    /// Looks at the vault after a step of it.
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
        let judged = if accessed.fenced { shelf.fenced } else { shelf.ever };
        if let Some(other) = judged.before(accessed) {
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
