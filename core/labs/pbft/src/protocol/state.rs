//! The replicated state, and checkpoints of it (section 4.3).

use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::session::{Seen, Sessions};
use lockstep_raft::store::{Answer, Store};

use super::{
    Checkpoint, Command, Context, Event, Message, Number, Record, Replica, Request, Signed,
};

/// The result of executing all numbers up to one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    /// The last executed number.
    pub executed: Number,
    /// The store.
    pub store: Store,
    /// Each client's last executed request, with its result.
    pub sessions: Sessions<Answer>,
}

/// A stable checkpoint.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Stable {
    /// The checkpoint messages of a quorum. The initial state needs none.
    pub proof: Signed<Checkpoint>,
    /// The state.
    pub state: State,
}

impl State {
    /// Tells whether a request, or a later one of its client, has been executed.
    #[must_use]
    pub fn covers(&self, request: &Request) -> bool {
        self.sessions.seen(request.client, request.timestamp) != Seen::Never
    }

    /// Executes the next number. A request that has two numbers takes effect once (section 4.1).
    pub(super) fn execute(&mut self, command: &Command) {
        self.executed += 1;
        if let Command::Request(request) = command
            && !self.covers(request)
        {
            let answer = self.store.carry_out(&request.operation);
            self.sessions.remember(request.client, request.timestamp, answer);
        }
    }

    /// Computes the state's digest.
    pub(super) fn checkpoint(&self) -> Checkpoint {
        let mut digest = Digest::new();
        for (key, value) in self.store.iter() {
            digest.text(key);
            digest.text(value);
        }
        for (client, session) in self.sessions.iter() {
            digest.word(client.0.into());
            digest.word(session.request);
            session.answer.encode(&mut digest);
        }
        Checkpoint { number: self.executed, digest: digest.value() }
    }
}

impl Stable {
    /// Returns the checkpoint of the initial state.
    pub(super) fn initial() -> Self {
        let state = State::default();
        Self { proof: Signed::new(state.checkpoint(), NodeSet::EMPTY), state }
    }

    /// Returns the checkpoint's number: the low watermark.
    #[must_use]
    pub fn number(&self) -> Number {
        self.proof.number
    }
}

impl Replica {
    /// Returns the highest number that the replica votes on. The window of two checkpoint intervals
    /// keeps a lying primary from using up the numbers (section 4.2).
    pub(super) fn high_watermark(&self) -> Number {
        let of_view = self.new_view.as_ref().map_or(0, |new_view| new_view.stable);
        self.stable.number().max(of_view) + 2 * self.cluster.checkpoint_interval
    }

    /// Handles a checkpoint message.
    pub(super) fn on_checkpoint(
        &mut self,
        from: NodeId,
        checkpoint: Checkpoint,
        context: &mut Context<'_>,
    ) {
        let number = checkpoint.number;
        self.rumoured = self.rumoured.max(number);
        let is_known = self.checkpoint_votes.iter().any(|it| (it.0, it.1.number) == (from, number));
        if !is_known && number > self.stable.number() && number <= self.high_watermark() {
            self.checkpoint_votes.push((from, checkpoint));
            self.try_stabilize(checkpoint, context);
        }
    }

    /// Makes one of its own checkpoints stable, if a quorum has the same digest (section 4.3).
    pub(super) fn try_stabilize(&mut self, checkpoint: Checkpoint, context: &mut Context<'_>) {
        let Some((_, state)) = self.checkpoints.iter().find(|(own, _)| *own == checkpoint) else {
            return;
        };
        let alike = self.checkpoint_votes.iter().filter(|(_, vote)| *vote == checkpoint);
        let signers = alike.map(|(author, _)| *author).collect::<NodeSet>().with(self.id);
        // A quorum reports the same digest of the state: the checkpoint is stable, and replaces the
        // log up to its number (Castro and Liskov §4.3).
        if signers.len() >= self.quorum() {
            let stable = Stable { proof: Signed::new(checkpoint, signers), state: state.clone() };
            context.trace(|| Event::Stabilized(stable.proof.clone()));
            // Rule: stabilize
            self.write(Record::Stable(Rc::new(stable)), context);
        }
    }

    /// Adopts another replica's stable checkpoint. A quorum vouches for the digest, so one sender
    /// of the state is enough (section 4.3).
    pub(super) fn on_state(&mut self, stable: Rc<Stable>, context: &mut Context<'_>) {
        if stable.number() <= self.stable.number()
            || !self.is_certified(&stable.proof)
            || stable.state.checkpoint() != *stable.proof
        {
            return;
        }
        let is_behind = self.state.executed < stable.number();
        context.trace(|| {
            let proof = stable.proof.clone();
            if is_behind { Event::Installed(proof.number) } else { Event::Stabilized(proof) }
        });
        // Another replica has sent a newer checkpoint, and a quorum has signed its digest: adopt
        // it, with its state if this replica is behind (Castro and Liskov §4.3).
        // Rule: install
        self.write(Record::Stable(stable), context);
        self.on_progress(context);
    }

    /// Executes the decided numbers up to the first gap, and answers their clients (section 4.2).
    pub(super) fn execute_decided(&mut self, context: &mut Context<'_>) {
        while let Some(command) = self.execute_next() {
            let number = self.state.executed;
            context.trace(|| Event::Executed(number, command.clone()));
            if let Command::Request(request) = &command {
                self.reply(request, context);
            }
            if let Some((checkpoint, _)) = self.checkpoints.last()
                && checkpoint.number == number
            {
                let checkpoint = *checkpoint;
                self.multicast(&Message::Checkpoint(checkpoint), context);
                self.try_stabilize(checkpoint, context);
            }
            self.on_progress(context);
        }
    }

    /// Executes the next number if it is decided, and takes a checkpoint if one is due.
    pub(super) fn execute_next(&mut self) -> Option<Command> {
        // Execute requests in the order of their numbers: each one only once a quorum has committed
        // it, and all lower ones are executed (Castro and Liskov §4.2).
        let command = self.log.get(&(self.state.executed + 1))?.decided.as_ref()?.command.clone();
        // Rule: execute
        self.state.execute(&command);
        if self.state.executed.is_multiple_of(self.cluster.checkpoint_interval) {
            self.checkpoints.push((self.state.checkpoint(), self.state.clone()));
        }
        if !self.is_changing() {
            self.served_view = self.view;
        }
        Some(command)
    }
}
