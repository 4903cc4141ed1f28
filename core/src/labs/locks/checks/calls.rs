//! Whether a call does what it asks for, and nothing else; and nothing at all if it comes late.

use super::LockCheck;
use super::audit::Audit;
use super::monitor::Entry;
use super::reasons::Asked;
use super::shadow::Person;
use crate::labs::locks::protocol::command::{Action, Ask, Call};
use crate::labs::locks::protocol::journal::{Ending, Happening, What};
use crate::labs::locks::protocol::mode::Mode;
use crate::labs::locks::protocol::{Owner, Place};

/// What the entry that is audited may do for whoever calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meant {
    /// Nothing: it comes late.
    Nothing,
    /// Renew its session.
    Renewal,
    /// Give it a lock.
    Lock,
    Downgrade(Place),
    Release(Place),
    ReleaseAll,
    /// It is not known: the call is refused, or names no resource.
    Unknown,
}

impl Audit<'_> {
    /// What an entry says by itself. `place`: what it is about.
    pub(super) fn enter(&mut self, entry: &Entry<'_>, place: Option<Place>) {
        self.term = Some(entry.term);
        let Some(command) = entry.command else { return };
        self.policy = Some(command.directives.policy);
        let (Some(owner), Action::Call(call)) = (entry.owner, &command.action) else { return };
        let meant = if call.ask != Ask::Graph && self.renew(owner, call.session) {
            self.meant_by((owner, entry.request), call, place)
        } else {
            Meant::Nothing
        };
        self.call = Some((owner, meant));
    }

    /// A call renews its session, or opens it. `false`: that session is over.
    fn renew(&mut self, owner: Owner, session: u64) -> bool {
        let person = self.shadow.person(owner);
        match person.session {
            _ if session <= person.ended => return false,
            Some(open) if session < open => return false,
            Some(open) if session == open => {}
            // What it had before is over.
            open => *person = Person { ended: open.unwrap_or(person.ended), ..Person::default() },
        }
        person.session = Some(session);
        self.begin_lease(owner);
        true
    }

    /// Notes what a call of an open session asks for.
    fn meant_by(
        &mut self,
        (owner, request): (Owner, u64),
        call: &Call,
        place: Option<Place>,
    ) -> Meant {
        if call.ask == Ask::KeepAlive {
            return Meant::Renewal;
        }
        let waits = self.shadow.waiting().any(|other| other == owner);
        let person = self.shadow.person(owner);
        if request <= person.last_request {
            return Meant::Nothing;
        }
        let attempt = (call.transaction, call.attempt);
        if call.ask == Ask::ReleaseAll {
            (person.last_request, person.age) = (request, None);
            (person.tried, person.is_over) = (attempt.max(person.tried), false);
            return Meant::ReleaseAll;
        }
        // Who waits can only give up; what a session before waited for is over.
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
            Ask::Acquire { mode, patience, .. } => (mode, patience),
            Ask::Upgrade { patience, .. } => (Mode::Exclusive, patience),
            Ask::Downgrade { .. } => return Meant::Downgrade(place),
            _ => return Meant::Release(place),
        };
        let upgrades = matches!(call.ask, Ask::Upgrade { .. });
        self.asked = Some(Asked { owner, place, mode, upgrades, patience });
        Meant::Lock
    }

    /// Whether the entry has asked for what a line says.
    pub(super) fn judge_line(&mut self, line: &Happening) {
        let Some((caller, meant)) = self.call.filter(|(_, meant)| *meant != Meant::Unknown) else {
            return;
        };
        if meant == Meant::Nothing {
            return self.fail(LockCheck::LateCallsVoid, &[caller]);
        }
        let is_own = line.owner == caller;
        let is_meant = match line.what {
            What::Granted { place, mode, waited: false, .. } | What::Queued { place, mode, .. } => {
                is_own && self.asked.is_some_and(|asked| (asked.place, asked.mode) == (place, mode))
            }
            What::Downgraded { place, .. } => is_own && meant == Meant::Downgrade(place),
            What::Released { place, ending: Ending::Released, .. } => {
                is_own && meant == Meant::Release(place)
            }
            What::Released { ending: Ending::Ended, .. } => is_own && meant == Meant::ReleaseAll,
            _ => true,
        };
        if !is_meant {
            self.fail(LockCheck::GrantsStand, &[line.owner]);
        }
    }

    /// The entry was carried out: what its caller has let go of is gone.
    pub(super) fn judge_call(&mut self) {
        let Some((owner, meant)) = self.call else { return };
        let mut mode_at =
            |place| self.shadow.lock(place).holders.get(&owner).map(|grant| grant.mode);
        let is_left = match meant {
            Meant::Downgrade(place) => mode_at(place) == Some(Mode::Exclusive),
            Meant::Release(place) => mode_at(place).is_some(),
            Meant::ReleaseAll => self.shadow.has(owner),
            // A session that has only been renewed yet has nothing.
            Meant::Renewal => self.shadow.person(owner).last_request == 0 && self.shadow.has(owner),
            Meant::Nothing | Meant::Lock | Meant::Unknown => false,
        };
        if is_left {
            self.fail(LockCheck::NothingLeftBehind, &[owner]);
        }
    }
}
