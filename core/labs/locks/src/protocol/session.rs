//! The table's state for each client: its session, its transaction and its last request.
//!
//! A client's locks belong to its session. The client numbers its sessions, and takes the next
//! number when it learns that one has ended. So the table can recognize and refuse a delayed call
//! of the old session. Within a session, transactions run one after another. An aborted transaction
//! is retried as a new attempt, and keeps its *age*, its rank in the order in which transactions
//! began.

use lockstep_kernel::shared_map::{SharedMap, SharedSet};

use super::command::{Answer, Cause};
use super::queue::Position;
use super::{Owner, Place};

/// A client's session.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    /// The session number.
    pub number: u64,
    /// The number of lease renewals. Every call counts as one, except a read of the wait-for graph.
    /// The count continues from the client's previous session.
    pub renewals: u64,
    /// The number of the current transaction.
    pub transaction: u64,
    /// The attempt of the transaction.
    pub attempt: u64,
    /// The transaction's age, or `None` between transactions. A lower number means older.
    pub age: Option<u64>,
    /// The time worked in this attempt as of the last call, in microseconds.
    pub spent_us: u64,
    /// The cause of the abort, if this attempt was aborted.
    pub over: Option<Cause>,
    /// The number of the last executed request, and its latest answer.
    pub last: Option<(u64, Answer)>,
    /// The resources that the client holds.
    pub held: SharedSet<Place>,
    /// The resource that the client waits for, and its position in that queue.
    pub waiting: Option<(Place, Position)>,
}

impl Session {
    fn new(number: u64) -> Self {
        Self {
            number,
            renewals: 0,
            transaction: 0,
            attempt: 0,
            age: None,
            spent_us: 0,
            over: None,
            last: None,
            held: SharedSet::default(),
            waiting: None,
        }
    }
}

/// The table's state for one client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Client {
    /// The number of the last session that has ended.
    ended: u64,
    /// The total renewal count of all ended sessions. The next session continues from it, so that a
    /// delayed expiry of an old session cannot end a new one.
    renewals: u64,
    session: Option<Session>,
}

/// The status of a call's session number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Entry {
    /// The session is open.
    Current,
    /// The session is new, and the client has no open one.
    New,
    /// The session is new, but the client still has an older one open, which must end first.
    Supersedes,
    /// The session has ended.
    Over,
}

/// All clients that have ever called.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Clients {
    of: SharedMap<Owner, Client>,
}

impl Clients {
    pub(super) fn sessions(&self) -> impl Iterator<Item = (Owner, &Session)> {
        self.of.iter().filter_map(|(owner, client)| Some((*owner, client.session.as_ref()?)))
    }

    pub(super) fn get(&self, owner: Owner) -> Option<&Session> {
        self.of.get(&owner)?.session.as_ref()
    }

    pub(super) fn get_mut(&mut self, owner: Owner) -> Option<&mut Session> {
        self.of.get_mut(&owner)?.session.as_mut()
    }

    /// Returns the number of the client's last ended session, or 0 if none has ended.
    pub(super) fn ended(&self, owner: Owner) -> u64 {
        self.of.get(&owner).map_or(0, |client| client.ended)
    }

    /// Returns the status of session `number` of `owner`.
    pub(super) fn entry(&self, owner: Owner, number: u64) -> Entry {
        let Some(client) = self.of.get(&owner) else { return Entry::New };
        match &client.session {
            _ if number <= client.ended => Entry::Over,
            None => Entry::New,
            Some(session) if number == session.number => Entry::Current,
            Some(session) if number < session.number => Entry::Over,
            Some(_) => Entry::Supersedes,
        }
    }

    pub(super) fn open(&mut self, owner: Owner, number: u64) {
        if !self.of.contains_key(&owner) {
            self.of.insert(owner, Client::default());
        }
        let client = self.of.get_mut(&owner).expect("it was put there");
        assert!(client.session.is_none(), "one session at a time");
        client.session = Some(Session { renewals: client.renewals, ..Session::new(number) });
    }

    pub(super) fn end(&mut self, owner: Owner) {
        let Some(client) = self.of.get_mut(&owner) else { return };
        let Some(session) = client.session.take() else { return };
        assert!(session.held.is_empty() && session.waiting.is_none(), "it leaves nothing behind");
        (client.ended, client.renewals) = (session.number, session.renewals);
    }
}
