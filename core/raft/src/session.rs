//! Client sessions: a command that arrives twice is executed once (dissertation §6.3).
//!
//! A client without an answer cannot tell whether its command was lost, is delayed, or was executed
//! and the answer lost. If it retries, the command may be in the log twice. So each server
//! remembers the number of each client's last command and its answer. For a duplicate, it repeats
//! the answer and executes nothing. This table of sessions is part of the replicated state: it is
//! the same on every server, and snapshots must include it.
//!
//! Differences from the dissertation: a client does not register, since its first command opens its
//! session. Sessions never expire, because a run has only a few clients. A client has one command
//! in progress at a time, so one answer per client is enough.

use litemap::LiteMap;
use lockstep_kernel::process::NodeId;

/// A client's last executed command.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Session<A> {
    /// The client's number for the request.
    pub request: u64,
    /// The answer.
    pub answer: A,
}

/// The sessions of all clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sessions<A> {
    of: LiteMap<NodeId, Session<A>>,
}

impl<A> Default for Sessions<A> {
    fn default() -> Self {
        Self { of: LiteMap::new() }
    }
}

/// The result of looking up a request in its client's session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seen<'a, A> {
    /// The request is new.
    Never,
    /// The request was the last one executed, with this answer.
    Last(&'a A),
    /// The request is older than the last one executed, so the client no longer waits for it.
    Earlier,
}

impl<A: Clone> Sessions<A> {
    /// Lists the sessions in order of client.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &Session<A>)> {
        self.of.iter().map(|(client, session)| (*client, session))
    }

    /// Looks up a request in its client's session.
    #[must_use]
    pub fn seen(&self, client: NodeId, request: u64) -> Seen<'_, A> {
        match self.of.get(&client) {
            Some(session) if request == session.request => Seen::Last(&session.answer),
            Some(session) if request < session.request => Seen::Earlier,
            _ => Seen::Never,
        }
    }

    /// Records an executed command and its answer.
    ///
    /// # Panics
    /// If the request is not new. The caller must skip duplicates.
    pub fn remember(&mut self, client: NodeId, request: u64, answer: A) {
        assert!(matches!(self.seen(client, request), Seen::Never), "each request once");
        self.of.insert(client, Session { request, answer });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_session_knows_its_last_request_and_that_earlier_ones_are_over() {
        let (one, other) = (NodeId(5), NodeId(6));
        let mut sessions = Sessions::default();
        assert_eq!(sessions.seen(one, 1), Seen::Never);
        sessions.remember(one, 1, "a");
        sessions.remember(one, 3, "b");
        assert_eq!(sessions.seen(one, 1), Seen::Earlier);
        assert_eq!(sessions.seen(one, 3), Seen::Last(&"b"));
        assert_eq!(sessions.seen(one, 4), Seen::Never);
        assert_eq!(sessions.seen(other, 1), Seen::Never);
    }
}
