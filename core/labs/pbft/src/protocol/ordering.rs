//! The normal case: requests, the three phases and replies (sections 4.1, 4.2 and 5.1).
//!
//! After `fast_reads` is switched on, a replica answers such reads only once it has executed all
//! that it had prepared.

use lockstep_kernel::process::NodeId;
use lockstep_raft::session::Seen;
use lockstep_raft::store::Answer;

use super::{
    Bug, Command, Context, Event, Message, Number, Phase, Record, Replica, Reply, Request, Signed,
    Vote,
};

/// The most votes that a replica keeps for a later view or window. Others are sent again.
const MAX_EARLY_VOTES: usize = 64;

impl Replica {
    /// Handles a request, from its client or relayed by a backup.
    pub(super) fn on_request(
        &mut self,
        from: NodeId,
        request: Signed<Request>,
        context: &mut Context<'_>,
    ) {
        let is_direct = from == request.client;
        if !request.is_genuine() {
            return;
        }
        // The client of an executed request has missed the reply (section 4.1).
        if self.state.covers(&request) {
            if is_direct {
                self.reply(&request, context);
            }
            return;
        }
        // A backup relays the request, and then waits for its execution (section 4.1).
        if is_direct && self.is_backup() {
            context.send(self.primary(), Message::Request(request.clone()));
        }
        match self.pending.iter_mut().find(|pending| pending.client == request.client) {
            Some(older) if older.timestamp < request.timestamp => *older = request,
            Some(_) => {}
            None => self.pending.push(request),
        }
    }

    /// Answers a read from the current state, without ordering it (section 5.1).
    pub(super) fn on_fast_read(&self, request: &Request, context: &mut Context<'_>) {
        if self.reads_from.is_none_or(|first| self.state.executed < first) {
            return;
        }
        let entry = self.state.store.iter().find(|(key, _)| *key == request.operation.key());
        let reply = Reply {
            view: self.view,
            timestamp: request.timestamp,
            answer: Answer::Value(entry.map(|(_, value)| value.clone())),
            read_at: Some(self.state.executed),
        };
        context.send(request.client, Message::Reply(reply));
    }

    /// Sends the result of an executed request, unless its client has gone on to another.
    pub(super) fn reply(&self, request: &Request, context: &mut Context<'_>) {
        let Request { client, timestamp, .. } = *request;
        if let Seen::Last(answer) = self.state.sessions.seen(client, timestamp) {
            let reply = Reply { view: self.view, timestamp, answer: answer.clone(), read_at: None };
            context.send(client, Message::Reply(reply));
        }
    }

    /// Assigns the next number to the oldest request without one, if the replica is the primary and
    /// its window has room. Returns whether it did.
    pub(super) fn propose_next(&mut self, context: &mut Context<'_>) -> bool {
        let number = self.last_known() + 1;
        if self.pending.is_empty() || !self.is_primary() || number > self.high_watermark() {
            return false;
        }
        let has_number = |command: &Command| {
            let mut open = self.slots_after(self.state.executed);
            open.any(|(_, slot)| slot.accepted.as_ref() == Some(command))
        };
        let mut commands = self.pending.iter().cloned().map(Command::Request);
        let Some(command) = commands.find(|command| !has_number(command)) else { return false };
        // A request waits: the primary gives it the next sequence number, and sends that to all
        // backups in a pre-prepare (Castro and Liskov §4.2).
        let vote = Vote { view: self.view, number, command };
        context.trace(|| Event::Proposed(vote.clone()));
        self.write(Record::Accepted(vote.clone()), context);
        // Rule: assign
        self.multicast(&Message::Vote(Phase::PrePrepare, vote), context);
        self.advance(number, context);
        true
    }

    /// Handles a pre-prepare, a prepare or a commit.
    pub(super) fn on_vote(
        &mut self,
        mut from: NodeId,
        (phase, mut vote): (Phase, Vote),
        context: &mut Context<'_>,
    ) {
        if self.bugs.has(Bug::FutureViewAccepted)
            && phase == Phase::PrePrepare
            && vote.view > self.view
            && self.is_backup()
        {
            (from, vote.view) = (self.primary(), self.view);
        }
        // A vote counts only in its own view, and between the watermarks (section 4.2).
        if vote.view < self.view || vote.number <= self.stable.number() {
            return;
        }
        self.rumoured = self.rumoured.max(vote.number);
        if self.is_early(&vote) {
            if self.early.len() == MAX_EARLY_VOTES {
                self.early.remove(0);
            }
            return self.early.push((from, phase, vote));
        }
        let (number, is_from_primary) = (vote.number, from == self.primary());
        let slot = self.log.entry(number).or_default();
        let seats = match phase {
            Phase::PrePrepare if is_from_primary => return self.on_pre_prepare(vote, context),
            Phase::Prepare if !is_from_primary => &mut slot.prepares,
            Phase::Commit => &mut slot.commits,
            // Only the primary assigns numbers, and that is its only vote before the commit.
            Phase::PrePrepare | Phase::Prepare => return,
        };
        seats.add((from, vote.command), Some(context.event()), self.bugs);
        self.advance(number, context);
    }

    /// Tells whether a vote is for a view that has not begun here, or above the window.
    pub(super) fn is_early(&self, vote: &Vote) -> bool {
        vote.view > self.view
            || vote.view == self.view && (self.is_changing() || vote.number > self.high_watermark())
    }

    fn on_pre_prepare(&mut self, vote: Vote, context: &mut Context<'_>) {
        let accepted = self.log.get(&vote.number).and_then(|slot| slot.accepted.as_ref());
        if accepted == Some(&vote.command) {
            return;
        }
        // The numbers up to the end of the new-view message are taken too (section 4.4).
        let taken = self.new_view.as_ref().map_or(0, |new_view| new_view.last());
        let is_genuine = matches!(&vote.command, Command::Request(it) if it.is_genuine());
        // A backup accepts one request for each view and number, and only if its client has signed
        // it. It then sends a prepare to all (Castro and Liskov §4.2).
        if accepted.is_none() && vote.number > taken && is_genuine {
            context.trace(|| Event::Accepted(vote.clone()));
            // Rule: accept, with accept
            self.accept(vote, context);
        } else {
            // The number is taken, or the signature is missing: refuse, and send no prepare.
            // Rule: refuse
            context.trace(|| Event::Refused(vote));
        }
    }

    /// Accepts an assignment. A backup tells all other replicas.
    pub(super) fn accept(&mut self, vote: Vote, context: &mut Context<'_>) {
        let number = vote.number;
        self.write(Record::Accepted(vote.clone()), context);
        if self.is_backup() {
            self.multicast(&Message::Vote(Phase::Prepare, vote), context);
        }
        self.advance(number, context);
    }

    /// Takes a number through the phases for which it has a quorum.
    fn advance(&mut self, number: Number, context: &mut Context<'_>) {
        // Any two quorums share an honest replica, which accepts one request. So no other request
        // can be prepared under this view and number (section 4.2).
        if let Some(slot) = self.log.get(&number)
            && slot.commits.of(self.id).is_none()
            && let Some(command) = &slot.accepted
            && let Some((signers, causes)) =
                slot.prepares.quorum_for(command, self.quorum(), self.bugs)
        {
            let vote = Vote { view: self.view, number, command: command.clone() };
            let prepares = Signed::new(vote.clone(), signers);
            context.trace_because(|| Event::Prepared(prepares.clone()), || causes);
            if self.bugs.has(Bug::CommitPhaseSkipped) {
                let shortcut = slot.decided.is_none().then(|| prepares.clone());
                self.write(Record::Prepared(prepares), context);
                if let Some(prepares) = shortcut {
                    self.write(Record::Decided(prepares), context);
                }
            } else {
                // A quorum has sent matching prepares, counting the pre-prepare as one: this
                // replica is prepared, and sends a commit to all (Castro and Liskov §4.2).
                self.write(Record::Prepared(prepares), context);
                // Rule: prepare, with quorum_for
                self.multicast(&Message::Vote(Phase::Commit, vote), context);
            }
        }
        // Once a quorum is prepared, every later view hears of the request and keeps its number.
        if let Some(slot) = self.log.get(&number)
            && slot.decided.is_none()
            && let Some(command) = slot.commits.of(self.id)
            && let Some((signers, causes)) =
                slot.commits.quorum_for(command, self.quorum(), self.bugs)
        {
            let vote = Vote { view: self.view, number, command: command.clone() };
            let commits = Signed::new(vote, signers);
            context.trace_because(|| Event::Decided(commits.clone()), || causes);
            // A quorum has sent matching commits: the request keeps this number for good, even if
            // the primary is replaced (Castro and Liskov §4.2).
            // Rule: decide, with quorum_for
            self.write(Record::Decided(commits), context);
        }
    }
}
