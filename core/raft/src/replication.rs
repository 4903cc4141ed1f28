//! Log replication (Raft §5.3), the leader's side.
//!
//! A *batch* is the entries of one `AppendEntries` message. The leader sends batches to a follower
//! in one of two ways (see [`progress`](super::progress)):
//!
//! - By default it *probes*: it has at most one batch in flight. It sends again when the reply
//!   arrives, or at the next heartbeat. The paper leaves this choice open, and one batch keeps the
//!   number of messages on screen small.
//! - With pipelining it *streams*: it sends without waiting for replies. The *window* is the
//!   maximum number of unanswered batches. If a batch is lost, the follower refuses the next one.
//!
//! A *round* is a numbered set of messages by which a leader confirms that it still leads (see
//! `leadership`).

use std::rc::Rc;

use lockstep_kernel::process::NodeId;

use super::bug::Bug;
use super::log::{Entry, Index, Proposal, Term};
use super::message::{AppendResult, Message, Reply};
use super::note::TraceEvent;
use super::old::OldRule;
use super::server::{Role, Server, ServerContext};
use super::session::Seen;
use super::setting::Reads;
use super::state_machine::{LeaderTask, StateMachine};

impl<S: StateMachine> Server<S> {
    /// Handles a client's request.
    pub(super) fn take_request(
        &mut self,
        client: NodeId,
        (request, attempt): (u64, u32),
        command: Rc<S::Command>,
        context: &mut ServerContext<'_, S>,
    ) {
        // A local read needs no leader: answer from this server's state, which may be stale (etcd's
        // serializable read).
        if self.settings.features.reads == Reads::Local && self.can_read_locally(&command) {
            return self.serve_locally(client, (request, attempt), &command, context);
        }
        // Not the leader: refuse, and name the leader if known (Raft §8). A leader also refuses
        // during a leadership transfer (dissertation §3.10).
        if !self.is_leader() || self.leading.transfer.is_some() {
            let leader = self.leader.filter(|_| !self.is_leader());
            let reply = Reply::NotLeader(leader);
            // Rule: redirect
            return context.send(client, Message::Answer { request, attempt, reply });
        }
        if self.settings.features.sessions && !S::remembers(&command) {
            match self.sessions.seen(client, request) {
                Seen::Never => {}
                // Duplicate of the client's last command: repeat the answer (dissertation §6.3).
                Seen::Last(answer) => {
                    let reply = Reply::Applied(answer.clone());
                    context.trace(|| TraceEvent::Skipped { client, request });
                    return context.send(client, Message::Answer { request, attempt, reply });
                }
                // Duplicate of an older command: drop it, since the client has moved on.
                Seen::Earlier => return context.trace(|| TraceEvent::Skipped { client, request }),
            }
        }
        // A read may bypass the log (dissertation §6.4). Everything else becomes an entry.
        if self.reads_apart(&command) {
            self.hold_read(client, (request, attempt), command, context);
        } else {
            self.propose(client, request, command, context);
        }
    }

    /// Proposes a client's command: adds an entry for it to the leader's log, and sends that entry
    /// to all followers at once (Raft §5.3).
    fn propose(
        &mut self,
        client: NodeId,
        request: u64,
        command: Rc<S::Command>,
        context: &mut ServerContext<'_, S>,
    ) {
        let in_session = self.settings.features.sessions && !S::remembers(&command);
        let command = self.leader_task.stamped(command);
        let proposal = Proposal::new(client, request, command);
        let proposal = if in_session { proposal.in_session() } else { proposal };
        // A client's command has reached the leader: append it to the log, write it to disk, and
        // send it to the followers (Raft §5.3).
        // Rule: take_command
        self.append(proposal, context);
        self.save(context);
        self.replicate(false, context);
    }

    /// Appends an entry of the current term to the leader's log, and returns its index.
    pub(super) fn append(
        &mut self,
        proposal: Proposal<S::Command>,
        context: &mut ServerContext<'_, S>,
    ) -> Index {
        assert!(self.is_leader(), "only a leader appends of its own accord");
        let term = self.current_term();
        let index = self.durable.log.append(Entry { term, proposal: Rc::new(proposal) });
        self.dirty = true;
        context.trace(|| TraceEvent::Proposed { index });
        index
    }

    /// Sends the other members their missing entries. Skips a member if the leader is probing it
    /// and still awaits its reply. With `heartbeat`, every member gets a message, even an empty
    /// one.
    pub(super) fn replicate(&mut self, heartbeat: bool, context: &mut ServerContext<'_, S>) {
        for server in self.configuration().members().without(self.id).iter() {
            let Role::Leader { progress } = &self.role else { return };
            if heartbeat || !progress[server.index()].awaiting {
                self.send_owed(server, heartbeat, context);
            }
        }
    }

    /// Sends a member its missing entries, as a stream or as one batch. With `heartbeat`, the
    /// member gets a message even if the stream has no batch to send.
    fn send_owed(&mut self, server: NodeId, heartbeat: bool, context: &mut ServerContext<'_, S>) {
        let Role::Leader { progress } = &self.role else { return };
        if self.settings.features.pipeline > 1 && progress[server.index()].streaming {
            self.stream_entries(server, heartbeat, context);
        } else {
            self.send_entries(server, context);
        }
    }

    /// Sends every member a message of the current round, to confirm leadership
    /// (dissertation §6.4).
    ///
    /// If the leader is probing a member and still awaits its reply, the message has no entries, so
    /// that the batch is not sent twice. Such a message must name the term at the member's match
    /// index. If compaction has removed that term, the member gets a normal heartbeat instead.
    pub(super) fn ask_all(&mut self, context: &mut ServerContext<'_, S>) {
        for server in self.configuration().members().without(self.id).iter() {
            let Role::Leader { progress } = &self.role else { return };
            let peer = progress[server.index()];
            let agreed = self.log().term_at(peer.match_index).is_some();
            if peer.awaiting && agreed {
                let message = self.entries_message(peer.match_index, Vec::new());
                context.send(server, message);
            } else {
                self.send_owed(server, true, context);
            }
        }
    }

    fn entries_message(
        &self,
        previous_index: Index,
        entries: Vec<Entry<S::Command>>,
    ) -> Message<S> {
        Message::AppendEntries {
            term: self.durable.current_term,
            previous_index,
            previous_term: self.durable.log.term_at(previous_index).unwrap_or(0),
            entries,
            leader_commit: self.commit_index,
            round: self.leading.round,
        }
    }

    /// Sends one batch, starting at the member's next index.
    fn send_entries(&mut self, server: NodeId, context: &mut ServerContext<'_, S>) {
        let first_index = self.log().first_index();
        let Role::Leader { progress } = &mut self.role else { return };
        let peer = &mut progress[server.index()];
        if peer.streaming {
            // Pipelining has been switched off: go back to probing.
            peer.probe();
            peer.next_index = peer.match_index + 1;
        }
        // The next entry has been compacted: send the snapshot instead (Raft §7).
        if peer.next_index < first_index {
            peer.awaiting = true;
            return self.send_snapshot(server, context);
        }
        let entries = self.durable.log.entries_from(peer.next_index, self.settings.max_entries);
        peer.awaiting = !entries.is_empty();
        let previous_index = peer.next_index - 1;
        let message = self.entries_message(previous_index, entries);
        // The leader sends a follower the entries from its next index on, with the index and the
        // term of the entry before them (Raft §5.3).
        // Rule: send_entries
        context.send(server, message);
    }

    /// Sends as many batches as the window allows (dissertation §10.2.2). With `heartbeat`, sends
    /// at least one message. If an earlier batch was lost, the follower refuses that message, and
    /// so the leader learns of the loss.
    fn stream_entries(
        &mut self,
        server: NodeId,
        heartbeat: bool,
        context: &mut ServerContext<'_, S>,
    ) {
        let (first_index, last_index) = (self.log().first_index(), self.log().last_index());
        let mut owed = heartbeat;
        if let Role::Leader { progress } = &mut self.role
            && progress[server.index()].next_index < first_index
        {
            // The next entry has been compacted: the member needs the snapshot (Raft §7).
            progress[server.index()].probe();
            return self.send_entries(server, context);
        }
        loop {
            let Role::Leader { progress } = &mut self.role else { return };
            let peer = &mut progress[server.index()];
            let previous_index = peer.next_index - 1;
            let room = peer.in_flight.len() < self.settings.features.pipeline;
            let sends = room && previous_index < last_index;
            if !sends && !owed {
                return;
            }
            let max_entries = if sends { self.settings.max_entries } else { 0 };
            let entries = self.durable.log.entries_from(peer.next_index, max_entries);
            if sends {
                peer.next_index += entries.len() as Index;
                peer.in_flight.push(peer.next_index - 1);
            }
            owed = false;
            let message = self.entries_message(previous_index, entries);
            context.send(server, message);
        }
    }

    /// Handles the reply to `AppendEntries` or `InstallSnapshot`.
    pub(super) fn hear_append(
        &mut self,
        follower: NodeId,
        (term, round): (Term, u64),
        result: AppendResult,
        context: &mut ServerContext<'_, S>,
    ) {
        let now_us = context.now_us();
        // Past term: drop the reply (Raft §5.1).
        if term < self.current_term() {
            return;
        }
        let Role::Leader { progress } = &mut self.role else { return };
        let peer = &mut progress[follower.index()];
        peer.heard_us = now_us;
        // A `Stale` reply refuses a message that this leader sent in an earlier term. Its round
        // must not count, because round numbers restart in each term.
        if result != AppendResult::Stale || context.rules().has(OldRule::OldRoundsCount) {
            peer.round = peer.round.max(round);
        }
        match result {
            AppendResult::Matched(index) => self.hear_match(follower, index, context),
            AppendResult::Conflict { previous_index, term, index } => {
                self.hear_conflict(follower, (previous_index, term, index), context);
            }
            AppendResult::Stale => {}
        }
        if self.leading.round > 0 {
            self.count_rounds();
            self.serve_reads(context);
        }
    }

    /// Handles a successful reply: updates the follower's match index and next index (figure 2).
    fn hear_match(&mut self, follower: NodeId, index: Index, context: &mut ServerContext<'_, S>) {
        let (first_index, last_index) = (self.log().first_index(), self.log().last_index());
        let pipelines = self.settings.features.pipeline > 1 && index + 1 >= first_index;
        let Role::Leader { progress } = &mut self.role else { return };
        let peer = &mut progress[follower.index()];
        let news = index > peer.match_index;
        // The follower has stored the log up to `index`: remember that, to count it towards a
        // majority (Raft §5.3).
        if news {
            // Rule: advance
            peer.match_index = index;
            peer.event = context.event();
        }
        if peer.streaming {
            peer.in_flight.arrived(index);
        } else if index >= peer.next_index {
            // Only the reply to the batch in flight ends the wait. If an older reply did too, a
            // duplicated reply would trigger a second copy of the next batch. Both copies would be
            // answered, so every later batch would be sent twice as well.
            peer.awaiting = false;
        }
        peer.next_index = peer.next_index.max(peer.match_index + 1);
        // The logs match up to the next entry to send: switch from probing to streaming.
        if pipelines && !peer.streaming && index + 1 == peer.next_index {
            peer.stream();
        }
        let behind = !peer.awaiting && peer.next_index <= last_index;
        if news {
            self.advance_commit(context);
            self.continue_transfer(context);
            self.continue_catch_up(context);
        }
        if behind && self.configuration().members().contains(follower) {
            self.send_owed(follower, false, context);
        }
    }

    /// Handles a failed consistency check: lowers the next index and retries (Raft §5.3).
    fn hear_conflict(
        &mut self,
        follower: NodeId,
        (previous_index, term, index): (Index, Option<Term>, Index),
        context: &mut ServerContext<'_, S>,
    ) {
        let Role::Leader { progress } = &mut self.role else { return };
        let peer = &mut progress[follower.index()];
        let is_newest = previous_index + 1 == peer.next_index;
        let is_empty = term.is_none() && index <= 1;
        if is_newest && is_empty && !context.rules().has(OldRule::LostLogsNotServed) {
            // The follower's log is empty. If it had acknowledged entries, it has lost its disk, so
            // reset its match index. The reply may instead be an old one, from before the follower
            // had entries. Then its next successful reply restores the match index.
            peer.match_index = 0;
        }
        // Act only on a refusal that is still relevant. A refusal is out of date if the leader has
        // since changed the next index and no longer asks about `previous_index`. It is also out of
        // date if the logs are now known to match there.
        let asked = if peer.streaming { previous_index < peer.next_index } else { is_newest };
        if asked && previous_index > peer.match_index {
            // The follower has refused a pipelined batch: go back to one message at a time, until
            // the logs match again (dissertation §10.2.2).
            if peer.streaming {
                // Rule: stop_streaming
                peer.probe();
                context.trace(|| TraceEvent::StreamBroken { follower });
            }
            self.back_up(follower, (previous_index, term, index), context);
            self.send_entries(follower, context);
        }
    }

    /// Lowers the follower's next index by a whole term instead of one entry (Raft §5.3). If the
    /// leader also has entries of the conflicting term, it resumes after the last of them.
    /// Otherwise it resumes at the index that the follower reported.
    fn back_up(
        &mut self,
        follower: NodeId,
        conflict: (Index, Option<Term>, Index),
        context: &mut ServerContext<'_, S>,
    ) {
        let (previous_index, term, index) = conflict;
        if self.bugs.has(Bug::LeaderDropsEntries) && index <= self.log().last_index() {
            let from = index.max(self.log().first_index());
            self.durable.log.truncate_from(from);
            self.dirty = true;
            context.trace(|| TraceEvent::Truncated { from, by_rule: false });
        }
        let shared = term
            .and_then(|term| self.log().last_of_term_before(term, previous_index))
            .map_or(index, |last| last + 1);
        let Role::Leader { progress } = &mut self.role else { return };
        let peer = &mut progress[follower.index()];
        // The follower has refused: go back past the entries that differ, so that the next batch
        // replaces them (Raft §5.3).
        // Rule: back_up
        peer.next_index = shared.min(previous_index).max(peer.match_index + 1);
    }
}
