//! A *link* is a client's state for one lock table: the presumed leader, the session and the
//! request counter. A *group* is the Raft servers that replicate that table.
//!
//! Every request to a group has a new, higher number. So the client can tell whether an answer
//! belongs to the current session, however late it arrives.

use std::rc::Rc;

use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::EngineVersion;
use lockstep_raft::message::Message;

use super::super::party::{LockContext, Locks};
use crate::protocol::command::{Action, Call, Command};
use crate::protocol::old::OldRule;

/// The servers of one table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Group {
    /// The first server.
    pub first: NodeId,
    /// The number of servers.
    pub count: u8,
}

impl Group {
    /// Tells whether `node` belongs to the group.
    #[must_use]
    pub const fn contains(self, node: NodeId) -> bool {
        node.0 >= self.first.0 && node.0 - self.first.0 < self.count
    }

    /// Returns the server after `server`, wrapping around.
    #[must_use]
    pub const fn after(self, server: NodeId) -> NodeId {
        NodeId(self.first.0 + (server.0 - self.first.0 + 1) % self.count)
    }
}

/// The presumed leader of a group, and the counter of requests to that group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(in crate::protocol) struct Route {
    group: Group,
    target: NodeId,
    /// The number of the last request.
    requests: u64,
}

impl Route {
    pub(in crate::protocol) fn new(group: Group) -> Self {
        assert!(group.count > 0, "a group has servers");
        Self { group, target: group.first, requests: 0 }
    }

    pub(in crate::protocol) const fn group(&self) -> Group {
        self.group
    }

    /// Allocates the next request number.
    pub(in crate::protocol) const fn next_request(&mut self) -> u64 {
        self.requests += 1;
        self.requests
    }

    /// Switches to `leader` if it is in the group, and otherwise to the next server.
    pub(in crate::protocol) fn turn_to(&mut self, leader: Option<NodeId>) {
        let known = leader.filter(|leader| self.group.contains(*leader));
        self.target = known.unwrap_or_else(|| self.group.after(self.target));
    }

    /// Sends `command` to the presumed leader.
    pub(in crate::protocol) fn send<S: Locks>(
        &self,
        request: u64,
        attempt: u32,
        command: Rc<Command>,
        context: &mut LockContext<'_, S>,
    ) {
        context.send(self.target, Message::Request { request, attempt, command });
    }
}

/// An unanswered keep-alive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Renewal {
    request: u64,
    tries: u32,
    /// The server that was asked last.
    to: NodeId,
}

/// A client's state for one table.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    route: Route,

    /// The session number, from 1.
    session: u64,
    /// Whether the client has called in this session.
    open: bool,
    /// The first request number of this session.
    first_request: u64,
    /// Whether the client may hold or wait for a lock at this table in this attempt.
    touched: bool,
    renewal: Option<Renewal>,
}

impl Link {
    pub(super) fn new(group: Group) -> Self {
        Self {
            route: Route::new(group),

            session: 1,
            open: false,
            first_request: 1,
            touched: false,
            renewal: None,
        }
    }

    /// Returns the link after a crash: request numbers continue, in a new session.
    pub(super) fn recovered(&self) -> Self {
        let mut link = self.clone();
        link.end_session();
        link
    }

    /// Returns the table's servers.
    #[must_use]
    pub const fn group(&self) -> Group {
        self.route.group
    }

    /// Returns the presumed leader.
    #[must_use]
    pub const fn target(&self) -> NodeId {
        self.route.target
    }

    /// Returns the session number, from 1.
    #[must_use]
    pub const fn session(&self) -> u64 {
        self.session
    }

    /// Tells whether the client has called in this session.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.open
    }

    /// Tells whether the client may hold or wait for a lock at this table.
    #[must_use]
    pub const fn is_touched(&self) -> bool {
        self.touched
    }

    pub(super) const fn untouch(&mut self) {
        self.touched = false;
    }

    /// Allocates the next request number.
    pub(super) const fn next_request(&mut self) -> u64 {
        self.route.next_request()
    }

    /// Records a call in this session. `touches` is true if the call may leave the client with a
    /// lock or a wait here, so that the transaction must end with a release at this table.
    pub(super) const fn enter(&mut self, touches: bool) {
        self.open = true;
        self.touched |= touches;
    }

    /// Tells whether `request` belongs to the current session.
    pub(super) const fn is_current(&self, request: u64) -> bool {
        request >= self.first_request
    }

    /// Abandons the session and takes the next session number.
    pub(super) const fn end_session(&mut self) {
        self.session += 1;
        self.first_request = self.route.requests + 1;
        self.open = false;
        self.touched = false;
        self.renewal = None;
    }

    /// Switches servers because `from` is not the leader or does not answer.
    pub(super) fn turn_from(&mut self, from: NodeId, leader: Option<NodeId>, rules: EngineVersion) {
        // Calls and renewals share one target. If the target is no longer `from`, another request
        // has already moved it, perhaps to the leader. So keep it, unless the reply names a leader.
        if leader.is_some() || from == self.target() || rules.has(OldRule::ServersPassedOver) {
            self.route.turn_to(leader);
        }
    }

    /// Sends a call.
    pub(super) fn send<S: Locks>(
        &self,
        request: u64,
        attempt: u32,
        command: Rc<Command>,
        context: &mut LockContext<'_, S>,
    ) {
        self.route.send(request, attempt, command, context);
    }

    /// Sends a keep-alive. If the previous one went unanswered, first moves on from the server that
    /// did not answer.
    pub(super) fn renew<S: Locks>(&mut self, call: Call, context: &mut LockContext<'_, S>) {
        if let Some(Renewal { to, .. }) = self.renewal {
            self.turn_from(to, None, context.rules());
        }
        let request = self.next_request();
        self.renewal = Some(Renewal { request, tries: 1, to: self.target() });
        self.send(request, 1, Rc::new(Action::Call(call).into()), context);
    }

    /// Handles a "not the leader" reply to a keep-alive. If the reply names a leader, resends the
    /// keep-alive there and returns `true`.
    pub(super) fn renew_elsewhere<S: Locks>(
        &mut self,
        (request, attempt): (u64, u32),
        (from, leader): (NodeId, Option<NodeId>),
        call: Call,
        context: &mut LockContext<'_, S>,
    ) -> bool {
        self.turn_from(from, leader, context.rules());
        if leader.is_some() {
            self.renewal = Some(Renewal { request, tries: attempt + 1, to: self.target() });
            self.send(request, attempt + 1, Rc::new(Action::Call(call).into()), context);
        }
        leader.is_some()
    }

    /// Tells whether this request number and try (`attempt`) are those of the outstanding
    /// keep-alive.
    pub(super) fn renews_by(&self, request: u64, attempt: u32) -> bool {
        self.renewal.is_some_and(|renewal| (renewal.request, renewal.tries) == (request, attempt))
    }

    /// Clears the outstanding keep-alive if it has the number `request`, and tells whether it did.
    pub(super) fn renewed(&mut self, request: u64) -> bool {
        self.renewal.take_if(|renewal| renewal.request == request).is_some()
    }

    /// Tells whether a keep-alive is outstanding.
    pub(super) const fn is_renewing(&self) -> bool {
        self.renewal.is_some()
    }
}
