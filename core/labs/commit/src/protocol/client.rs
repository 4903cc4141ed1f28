//! The client. It sends each request once, and may have many under way.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::shared_map::SharedSet;

use super::{Body, Context, Disk, Event, Message, NodeConfig, Request, Transaction, TransactionId};

/// A client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    /// The number of transactions that it has begun. It is kept on disk.
    pub begun: u32,
    /// The transactions that it has begun since it started, and that have no answer.
    pub waiting: SharedSet<TransactionId>,
    /// The last transaction that it has begun since it started.
    pub latest: Option<Transaction>,
}

impl Client {
    pub(super) fn recover(begun: u32) -> Self {
        Self { begun, ..Self::default() }
    }

    /// Numbers the request and sends it to the payer.
    pub(super) fn begin(
        &mut self,
        request: Request,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        let client = context.node();
        let (payer, payees, amount) = match request {
            Request::Spread { from, amount } => (from, setup.participants.without(from), amount),
            Request::Pay { from, to, amount } => (from, NodeSet::of(to), amount),
            Request::Read(account) => (account, NodeSet::EMPTY, 0),
        };
        let earlier_clients = setup.clients.intersection(NodeSet::first(client.0)).len();
        let id = TransactionId(self.begun * setup.clients.len() + earlier_clients + 1);
        let transaction = Transaction { id, client, payer, payees, amount };
        // The count goes to disk first, so that a restarted client never reuses a number.
        self.begun += 1;
        context.persist(Disk::Client(self.begun));
        self.waiting.insert(id);
        self.latest = Some(transaction);
        transaction.send(payer, Body::Begin, context);
    }

    pub(super) fn receive(&mut self, message: Message, context: &mut Context<'_>) {
        let Message { transaction, body } = message;
        if let Body::Answer(answer) = body
            && self.waiting.contains(&transaction.id)
        {
            self.waiting.remove(&transaction.id);
            transaction.trace(Event::Told(answer), context);
        }
    }
}
