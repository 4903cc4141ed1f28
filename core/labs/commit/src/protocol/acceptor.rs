//! The acceptor of the replicated decision: one instance of Paxos for each transaction (4.1).

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_paxos::protocol::synod;

use super::{Body, Context, Disk, Event, Message, Outcome, TransactionId};

/// An acceptor's promise and vote for one transaction.
pub type Instance = synod::Acceptor<Outcome>;

/// An acceptor. All of its state is kept on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptor {
    instances: SharedMap<TransactionId, Instance>,
    /// The transaction of its last promise or vote.
    pub latest: Option<TransactionId>,
}

impl Acceptor {
    /// Returns its promise and vote for a transaction.
    #[must_use]
    pub fn instance(&self, id: TransactionId) -> Instance {
        self.instances.get(&id).copied().unwrap_or_default()
    }

    pub(super) fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<'_>) {
        let Message { transaction, body } = message;
        let mut instance = self.instance(transaction.id);
        let result = match body {
            // Phase 1b: if the ballot is above the last promise, promise never to vote in a lower
            // one, and report the last vote (Gray and Lamport §4.1).
            // Rule: promise
            Body::NewBallot(ballot) => instance
                .prepare(ballot)
                .map(|()| (Event::Promised(ballot), Body::Promise(ballot, instance.vote))),
            // Phase 2b: vote for the proposed decision, unless a higher ballot has been promised
            // (Gray and Lamport §4.1).
            // Rule: accept
            Body::Accept(vote) => instance
                .accept(vote.ballot, vote.value)
                .map(|()| (Event::Accepted(vote), Body::Accepted(vote))),
            _ => return,
        };
        // The ballot comes too late, after the promise of one at least as high: refuse, and name
        // the promised ballot (Gray and Lamport §4.1).
        // Rule: reject
        let (event, reply) =
            result.unwrap_or_else(|promised| (Event::Rejected(promised), Body::Nack(promised)));
        transaction.trace(event, context);
        if result.is_ok() {
            self.instances.insert(transaction.id, instance);
            self.latest = Some(transaction.id);
            context.persist(Disk::Acceptor(self.clone()));
        }
        transaction.send(from, reply, context);
    }
}
