//! Reads that bypass the log (dissertation §6.4).
//!
//! A read changes nothing, so it need not be replicated. But a leader cannot simply answer from its
//! state: it may have been deposed without knowing, and a new leader may have committed more. A
//! correct answer needs two guarantees:
//!
//! - The leader knows every entry that was committed when the read arrived. This holds once it has
//!   committed an entry *of its own term* (step 1).
//! - The leader still led after the read arrived. To confirm this, it sends a new *round* of
//!   heartbeats and waits for a majority to answer (step 3). It can skip the round while it has a
//!   *lease*: a period in which no other leader can be elected, provided that clocks keep time.
//!
//! When a read arrives, the leader records its commit index as the *read index*. It serves the read
//! once the round is confirmed and the state machine has reached that index.
//!
//! A *local* read gives up both guarantees: any member answers at once from the state that it has
//! applied, as for etcd's serializable reads.

use std::rc::Rc;

use lockstep_kernel::process::NodeId;

use super::bug::Bug;
use super::log::Index;
use super::message::{Message, Reply};
use super::note::TraceEvent;
use super::server::{Served, Server, ServerContext};
use super::setting::Reads;
use super::state_machine::{Effects, Origin, StateMachine};

/// A pending read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct HeldRead<S: StateMachine> {
    /// The client.
    pub client: NodeId,
    /// The client's number for the request.
    pub request: u64,
    /// The number of the client's attempt.
    pub attempt: u32,
    /// The read command.
    pub command: Rc<S::Command>,
    /// The read index. `None` until the leader has committed an entry of its term.
    pub index: Option<Index>,
    /// The round that a majority must answer before the read is served.
    pub round: u64,
}

impl<S: StateMachine> Server<S> {
    /// Tells whether this leader has committed an entry of its term, and so knows all committed
    /// entries (dissertation §6.4, step 1).
    pub(super) fn knows_committed(&self) -> bool {
        let term = self.log().term_at(self.commit_index);
        term == Some(self.current_term()) && self.commit_index > 0
    }

    /// Tells whether the leader serves `command` without a log entry. If the log has no entry of
    /// the current term yet, the read goes through the log and becomes that entry.
    pub(super) fn reads_apart(&self, command: &S::Command) -> bool {
        let will_know = self.log().last_term() == self.current_term();
        self.settings.features.reads != Reads::Log
            && S::is_read(command)
            && (will_know || self.bugs.has(Bug::ReadBeforeCommit))
    }

    /// Handles a read: serves it at once under a lease, or else holds it and starts a round.
    pub(super) fn hold_read(
        &mut self,
        client: NodeId,
        (request, attempt): (u64, u32),
        command: Rc<S::Command>,
        context: &mut ServerContext<'_, S>,
    ) {
        assert!(self.is_leader(), "only a leader answers reads");
        // Hold at most one read per client. A client has one request at a time, so a new read
        // replaces its older one. A retry of the held read adds nothing to the list.
        let reads = &mut self.leading.reads;
        reads.retain(|held| held.client != client || held.request >= request);
        if let Some(held) = reads.iter_mut().find(|held| held.client == client) {
            if held.request == request {
                // Remember the latest attempt. If this leader later refuses the read, the client
                // ignores a refusal that names an older attempt.
                held.attempt = held.attempt.max(attempt);
            }
            return;
        }
        let knows = self.knows_committed() || self.bugs.has(Bug::ReadBeforeCommit);
        let index = knows.then_some(self.commit_index);
        let read = HeldRead { client, request, attempt, command, index, round: 0 };
        if let Some(index) = index {
            // The lease is still valid, so no other leader can have been elected: answer the read
            // without asking the followers (dissertation §6.4.1).
            let leased = self.settings.features.reads == Reads::Lease
                && self.lease_until_us().is_some_and(|until_us| context.now_us() < until_us);
            if self.bugs.has(Bug::ReadWithoutQuorum) && index <= self.last_applied {
                return self.serve(&read, leased, context);
            }
            if leased && index <= self.last_applied {
                // Rule: serve_on_lease
                return self.serve(&read, leased, context);
            }
        }
        let index = self.commit_index;
        context.trace(|| TraceEvent::ReadHeld { client, request, index });
        // This leader may have been replaced without knowing it: hold the read until a majority
        // answers a new round of heartbeats (dissertation §6.4, step 3).
        self.begin_round(context);
        let round = self.leading.round;
        if self.bugs.has(Bug::OneReadWaits) {
            self.leading.reads.clear();
        }
        // Rule: hold_read
        self.leading.reads.push(HeldRead { round, ..read });
        self.ask_all(context);
        self.serve_reads(context);
    }

    /// Serves the pending reads that are ready. Runs after a reply to a round, and after a commit.
    pub(super) fn serve_reads(&mut self, context: &mut ServerContext<'_, S>) {
        if self.leading.reads.is_empty() || !self.is_leader() {
            return;
        }
        let confirmed = self.confirmed_round();
        let known = self.knows_committed().then_some(self.commit_index);
        for mut read in std::mem::take(&mut self.leading.reads) {
            read.index = read.index.or(known);
            let applied = read.index.is_some_and(|index| index <= self.last_applied);
            // A majority has confirmed this leader since the read arrived, and all that was
            // committed by then is applied: answer the read (dissertation §6.4).
            if applied && read.round <= confirmed {
                // Rule: serve_read, with confirmed_round
                self.serve(&read, false, context);
            } else {
                self.leading.reads.push(read);
            }
        }
    }

    fn serve(&mut self, read: &HeldRead<S>, lease: bool, context: &mut ServerContext<'_, S>) {
        let &HeldRead { client, request, attempt, .. } = read;
        let (index, answer) = self.read(client, request, &read.command);
        // For the trace: was leadership confirmed, by a trustworthy lease or by a round?
        let leads = if lease { !self.leading.lease_ended } else { read.round > 0 };
        let by_rule = leads && self.knows_committed();
        context.trace(|| TraceEvent::ReadServed { client, request, index, lease, by_rule });
        let reply = Reply::Applied(answer);
        context.send(client, Message::Answer { request, attempt, reply });
    }

    /// Tells whether this server may answer `command` from its own state. A server outside the
    /// cluster may not, because it receives no entries.
    pub(super) fn can_read_locally(&self, command: &S::Command) -> bool {
        S::is_read(command)
            && self.machine.allows_stale_reads()
            && self.configuration().members().contains(self.id())
    }

    /// Answers a read from this server's own state, which may be arbitrarily stale.
    #[cold]
    pub(super) fn serve_locally(
        &mut self,
        client: NodeId,
        (request, attempt): (u64, u32),
        command: &S::Command,
        context: &mut ServerContext<'_, S>,
    ) {
        let (index, answer) = self.read(client, request, command);
        context.trace(|| TraceEvent::ReadLocally { client, request, index });
        // Applied entries are committed, so the answer need not wait for this server's disk.
        let reply = Reply::Applied(answer);
        context.send_without_sync(client, Message::Answer { request, attempt, reply });
    }

    /// Evaluates a read on the applied state. Returns that state's index, and the answer.
    fn read(&mut self, client: NodeId, request: u64, command: &S::Command) -> (Index, S::Answer) {
        let (index, term) = (self.last_applied, self.current_term());
        let origin = Origin { client: Some(client), request, index, term };
        self.served = Some(Served { client, request, index });
        // Run the read on a copy, so that it cannot change the state.
        (index, self.machine.clone().apply(&origin, command, &mut Effects::default()))
    }

    /// Refuses all pending reads when the leader steps down, so that their clients retry elsewhere.
    pub(super) fn refuse_pending_reads(&mut self, context: &mut ServerContext<'_, S>) {
        for HeldRead { client, request, attempt, .. } in std::mem::take(&mut self.leading.reads) {
            let reply = Reply::NotLeader(self.leader);
            context.send(client, Message::Answer { request, attempt, reply });
        }
    }
}
