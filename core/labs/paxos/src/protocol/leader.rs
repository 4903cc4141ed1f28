//! The leader of Multi-Paxos: a proposer that stays in phase 2 and serves clients (section 3).
//!
//! The paper leaves open how a leader is elected. Here it sends heartbeats, and a server that hears
//! none begins a ballot. Unlike in Raft, any server can win: phase 1 tells it what it lacks.

use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_raft::exchange::Exchange;
use lockstep_raft::message::Reply;
use lockstep_raft::session::Seen;
use lockstep_raft::store::Answer;

use super::synod::{Ballot, Vote};
use super::{Command, Context, Event, Message, Request, Role, Server, Slot, Timer};

impl Server {
    /// Sends heartbeats, and repeats the proposals that have gone unanswered for a whole interval.
    pub(super) fn send_heartbeat(&mut self, context: &mut Context<'_>) {
        let (prefix, peers) = (self.prefix(), self.peers());
        let Role::Leading(leadership) = &mut self.role else { return };
        let ballot = leadership.ballot;
        for (&slot, proposal) in &mut leadership.pending {
            if std::mem::replace(&mut proposal.is_overdue, true) {
                for peer in peers.minus(proposal.voters).iter() {
                    let value = proposal.value.clone();
                    context.send(peer, Message::Accept { ballot, slot, value, prefix });
                }
            }
        }
        self.broadcast(&Message::Heartbeat { ballot, prefix }, context);
        context.set_timer(Timer::Heartbeat, self.cluster.heartbeat_us);
    }

    /// Follows a leader, and catches up with it.
    pub(super) fn on_heartbeat(&mut self, ballot: Ballot, prefix: Slot, context: &mut Context<'_>) {
        // A leader without clients would otherwise never find out that it has been replaced.
        if let Some(promised) = self.promised {
            self.refuse(ballot, promised, context);
        }
        self.learn_prefix(ballot, prefix, context);
        if self.learner.applied() < prefix {
            self.fetch(ballot.server, context);
        }
        self.hear_of(ballot, context);
    }

    /// Queues a client's request, or sends the client to the leader.
    pub(super) fn on_request(&mut self, request: Request, attempt: u32, context: &mut Context<'_>) {
        let Request { client, number, .. } = request;
        let is_copy = self.taken.get(&client).is_some_and(|taken| *taken >= (number, attempt));
        match (self.learner.sessions.seen(client, number), &mut self.role) {
            // Already applied: repeat the answer.
            (Seen::Last(answer), _) => {
                send_reply(&request, attempt, Reply::Applied(answer.clone()), context);
            }
            // The client has gone on to a later request.
            (Seen::Earlier, _) => {}
            // The first copy may still be chosen, so a refusal would be a lie.
            (Seen::Never, _) if is_copy => {}
            (Seen::Never, Role::Leading(leadership)) => {
                self.taken.insert(client, (number, attempt));
                leadership.queue.retain(|queued| queued.client != client);
                leadership.queue.push_back(Rc::new(request));
            }
            (Seen::Never, _) => self.redirect(&request, attempt, context),
        }
    }

    /// Proposes queued requests in free slots. These need no phase 1 of their own. The leader runs
    /// at most a window ahead of its log, which bounds the gaps that its crash can leave.
    pub(super) fn propose_queued(&mut self, context: &mut Context<'_>) {
        while let Role::Leading(leadership) = &mut self.role
            && !leadership.queue.is_empty()
            && leadership.next <= self.learner.applied() + self.window
        {
            let (ballot, slot) = (leadership.ballot, leadership.next);
            leadership.next += 1;
            // A request waits, and the next slot is free: propose it there at once. The leader's
            // phase 1 has covered all slots (Paxos Made Simple §3).
            if self.learner.get(slot).is_none()
                && let Some(value) = leadership.queue.pop_front().map(Command::Request)
            {
                context.trace(|| Event::Proposed(slot, Vote { ballot, value: value.clone() }));
                // Rule: take_request
                self.propose(slot, value, NodeSet::EMPTY, context);
            }
        }
    }

    /// Answers a request that has just been applied, if its client waits at this server.
    pub(super) fn answer(&mut self, request: &Request, context: &mut Context<'_>) {
        if let Some(attempt) = self.release(request)
            && let Seen::Last(answer) = self.learner.sessions.seen(request.client, request.number)
        {
            send_reply(request, attempt, Reply::Applied(answer.clone()), context);
        }
    }

    /// Refuses a request that was queued but never proposed.
    pub(super) fn return_request(&mut self, request: &Request, context: &mut Context<'_>) {
        if let Some(attempt) = self.release(request) {
            self.redirect(request, attempt, context);
        }
    }

    /// Forgets a request that the server has taken on, and returns the number of its attempt.
    fn release(&mut self, request: &Request) -> Option<u32> {
        let (number, attempt) = *self.taken.get(&request.client)?;
        (number == request.number).then(|| {
            self.taken.remove(&request.client);
            attempt
        })
    }

    /// Sends a client to the owner of the highest ballot, which is the likeliest leader.
    fn redirect(&self, request: &Request, attempt: u32, context: &mut Context<'_>) {
        // Only the leader takes requests: send the client to the server with the highest known
        // ballot (Paxos Made Simple §3).
        let leader = self.highest.map(|ballot| ballot.server).filter(|leader| *leader != self.id);
        context.trace(|| Event::Redirected(request.client));
        // Rule: redirect
        send_reply(request, attempt, Reply::NotLeader(leader), context);
    }
}

fn send_reply(request: &Request, attempt: u32, reply: Reply<Answer>, context: &mut Context<'_>) {
    let answer = Exchange::Answer { request: request.number, attempt, reply };
    context.send(request.client, Message::Client(answer));
}
