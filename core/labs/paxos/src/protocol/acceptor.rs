//! The acceptor: runs the [synod](super::synod)'s acceptor for each slot, with one shared promise.

use super::synod::{Ballot, Vote};
use super::{Bug, Command, Context, Event, Message, Record, Server, Slot};

impl Server {
    /// Phase 1b: promises `ballot`, and reports the votes in all slots from `first` on.
    pub(super) fn on_prepare(&mut self, ballot: Ballot, first: Slot, context: &mut Context<'_>) {
        let mut acceptor = self.acceptor(first);
        if let Err(promised) = acceptor.prepare(ballot) {
            return self.refuse(ballot, promised, context);
        }
        // The ballot is above the last promise: promise never to vote in a lower one, and report
        // the votes so far (Paxos Made Simple §2.2).
        // Rule: promise, with prepare
        self.promised = acceptor.promised;
        context.trace(|| Event::Promised(ballot));
        self.write(Record::Promised(ballot), context);
        let votes = self.votes.range(first..).map(|(slot, vote)| (*slot, vote.clone())).collect();
        self.reply(ballot, Message::Promise { ballot, votes }, context);
    }

    /// Phase 2b: votes for `value`, unless a higher ballot is promised.
    pub(super) fn on_accept(
        &mut self,
        ballot: Ballot,
        slot: Slot,
        value: Command,
        context: &mut Context<'_>,
    ) {
        if !self.may_vote() {
            return;
        }
        let mut acceptor = self.acceptor(slot);
        // A higher ballot has been promised: refuse to vote. One promise covers all slots of a log
        // (Paxos Made Simple §2.2, §3).
        if let Err(promised) = acceptor.accept(ballot, value.clone()) {
            let event = || Event::RefusedVote(slot, Vote { ballot, value }, promised);
            // Rule: refuse_vote, with accept
            // Rule: refuse_in_slot, with accept
            return self.nack(ballot, promised, event, context);
        }
        if !self.bugs.has(Bug::VoteKeepsPromise) {
            self.promised = acceptor.promised;
        }
        // No higher ballot has been promised: vote for the value, and reply once the vote is on
        // disk (Paxos Made Simple §2.2).
        let vote = Vote { ballot, value };
        context.trace(|| Event::Voted(slot, vote.clone()));
        // Rule: vote, with accept
        // Rule: vote_in_slot, with accept
        self.votes.insert(slot, vote.clone());
        self.write(Record::Voted(slot, vote), context);
        self.reply(ballot, Message::Accepted { ballot, slot }, context);
    }

    /// Refuses a ballot below the promise.
    pub(super) fn refuse(&self, ballot: Ballot, promised: Ballot, context: &mut Context<'_>) {
        // A higher ballot has been promised: refuse this one, and tell its proposer which ballot is
        // ahead (Paxos Made Simple §2.2).
        // Rule: refuse_ballot, with nack
        self.nack(ballot, promised, || Event::Refused(ballot, promised), context);
    }

    /// Tells the owner of `ballot` that it is too late. Safety would allow silence, but a refusal
    /// saves the proposer a timeout (section 2.2).
    fn nack(
        &self,
        ballot: Ballot,
        promised: Ballot,
        event: impl FnOnce() -> Event,
        context: &mut Context<'_>,
    ) {
        // A second copy of a `Prepare` needs no answer.
        if promised > ballot && ballot.server != self.id {
            context.trace(event);
            context.send(ballot.server, Message::Nack { promised });
        }
    }

    /// Answers the owner of `ballot` once the last write is on disk.
    fn reply(&mut self, ballot: Ballot, message: Message, context: &mut Context<'_>) {
        if ballot.server == self.id {
            self.own_replies.push_back((self.disk.journal.len(), message));
        } else {
            context.send(ballot.server, message);
        }
    }
}
