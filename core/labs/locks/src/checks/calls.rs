//! Checks that a call does exactly what it requests, and that a late call does nothing.

use super::LockCheck;
use super::audit::Audit;
use super::monitor::Entry;
use super::reasons::Asked;
use super::shadow::Person;
use crate::protocol::command::{Action, Call, TableRequest};
use crate::protocol::journal::{Change, Ending, Happening};
use crate::protocol::mode::Mode;
use crate::protocol::{Owner, Place};

/// The effect that the audited call may have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meant {
    /// No effect, as for a late or repeated call.
    Nothing,
    /// A renewal of the session.
    Renewal,
    /// A grant of a lock, or a wait for it.
    Lock,
    Downgrade(Place),
    Release(Place),
    ReleaseAll,
    /// An effect that is not checked: the call is refused, or names no known resource.
    Unknown,
}

impl Audit<'_> {
    /// Takes in the entry itself, before its journal lines. `place` is the resource that it names.
    pub(super) fn enter(&mut self, entry: &Entry<'_>, place: Option<Place>) {
        self.term = Some(entry.term);
        let Some(command) = entry.command else { return };
        self.policy = Some(command.directives.policy);
        let (Some(owner), Action::Call(call)) = (entry.owner, &command.action) else { return };
        let meant = if call.ask != TableRequest::Graph && self.renew(owner, call.session) {
            self.meant_by((owner, entry.request), call, place)
        } else {
            Meant::Nothing
        };
        self.call = Some((owner, meant));
    }

    /// Renews or opens the caller's session. Returns `false` if that session has ended.
    fn renew(&mut self, owner: Owner, session: u64) -> bool {
        let person = self.shadow.person(owner);
        match person.session {
            _ if session <= person.ended => return false,
            Some(open) if session < open => return false,
            Some(open) if session == open => {}
            // A new session ends the previous one.
            open => *person = Person { ended: open.unwrap_or(person.ended), ..Person::default() },
        }
        person.session = Some(session);
        self.begin_lease(owner);
        true
    }

    /// Records a call of an open session, and returns the effect that it may have.
    fn meant_by(
        &mut self,
        (owner, request): (Owner, u64),
        call: &Call,
        place: Option<Place>,
    ) -> Meant {
        if call.ask == TableRequest::KeepAlive {
            return Meant::Renewal;
        }
        let waits = self.shadow.waiting().any(|other| other == owner);
        let person = self.shadow.person(owner);
        if request <= person.last_request {
            return Meant::Nothing;
        }
        let attempt = (call.transaction, call.attempt);
        if call.ask == TableRequest::ReleaseAll {
            (person.last_request, person.age) = (request, None);
            (person.tried, person.is_over) = (attempt.max(person.tried), false);
            return Meant::ReleaseAll;
        }
        // A waiting client may only give up. A wait of an earlier session does not count.
        if waits && person.last_request > 0 {
            return Meant::Unknown;
        }
        person.last_request = request;
        if attempt < person.tried || attempt == person.tried && person.is_over {
            return Meant::Nothing;
        }
        (person.tried, person.is_over, person.spent_us) = (attempt, false, call.spent_us);
        let Some(place) = place else { return Meant::Unknown };
        let (mode, patience) = match call.ask {
            TableRequest::Acquire { mode, patience, .. } => (mode, patience),
            TableRequest::Upgrade { patience, .. } => (Mode::Exclusive, patience),
            TableRequest::Downgrade { .. } => return Meant::Downgrade(place),
            _ => return Meant::Release(place),
        };
        let upgrades = matches!(call.ask, TableRequest::Upgrade { .. });
        self.asked = Some(Asked { owner, place, mode, upgrades, patience });
        Meant::Lock
    }

    /// Checks that the entry requested the change that `line` records.
    pub(super) fn check_line(&mut self, line: &Happening) {
        let Some((caller, meant)) = self.call.filter(|(_, meant)| *meant != Meant::Unknown) else {
            return;
        };
        if meant == Meant::Nothing {
            return self.fail(LockCheck::LateCallsVoid, &[caller]);
        }
        let is_own = line.owner == caller;
        let is_meant = match line.what {
            Change::Granted { place, mode, waited: false, .. }
            | Change::Queued { place, mode, .. } => {
                is_own && self.asked.is_some_and(|asked| (asked.place, asked.mode) == (place, mode))
            }
            Change::Downgraded { place, .. } => is_own && meant == Meant::Downgrade(place),
            Change::Released { place, ending: Ending::Released, .. } => {
                is_own && meant == Meant::Release(place)
            }
            Change::Released { ending: Ending::Ended, .. } => is_own && meant == Meant::ReleaseAll,
            _ => true,
        };
        if !is_meant {
            self.fail(LockCheck::GrantsStand, &[line.owner]);
        }
    }

    /// Checks, after the entry, that the caller no longer holds what it gave up.
    pub(super) fn check_call(&mut self) {
        let Some((owner, meant)) = self.call else { return };
        let mut mode_at =
            |place| self.shadow.lock(place).holders.get(&owner).map(|grant| grant.mode);
        let is_left = match meant {
            Meant::Downgrade(place) => mode_at(place) == Some(Mode::Exclusive),
            Meant::Release(place) => mode_at(place).is_some(),
            Meant::ReleaseAll => self.shadow.has(owner),
            // A session with nothing but renewals so far holds no locks.
            Meant::Renewal => self.shadow.person(owner).last_request == 0 && self.shadow.has(owner),
            Meant::Nothing | Meant::Lock | Meant::Unknown => false,
        };
        if is_left {
            self.fail(LockCheck::NothingLeftBehind, &[owner]);
        }
    }
}
