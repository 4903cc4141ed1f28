//! Transactions and their outcomes.

use std::fmt;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

/// A transaction's number, shown as `T1`, `T2`, … With two clients, `c1` uses the odd numbers and
/// `c2` the even ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TransactionId(pub u32);

impl fmt::Display for TransactionId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "T{}", self.0)
    }
}

/// A transfer from one account to others, or a read of one account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Transaction {
    /// The number.
    pub id: TransactionId,
    /// The client that asked for it.
    pub client: NodeId,
    /// The participant that the client asks: the one that pays, or whose account is read.
    pub payer: NodeId,
    /// The participants that share the amount. A read has none.
    pub payees: NodeSet,
    /// The amount that the payer pays.
    pub amount: u32,
}

impl Transaction {
    /// Tells whether the transaction only reads the payer's balance.
    #[must_use]
    pub const fn is_read(&self) -> bool {
        self.payees.is_empty()
    }

    /// Returns the payer and the payees.
    #[must_use]
    pub const fn participants(&self) -> NodeSet {
        self.payees.with(self.payer)
    }

    /// Returns the change to the balance of `participant`. Earlier payees get larger shares, so
    /// that a picture can tell them apart: two payees share 30 as 20 and 10.
    #[must_use]
    pub fn change(&self, participant: NodeId) -> i64 {
        let (amount, count) = (i64::from(self.amount), i64::from(self.payees.len()));
        // The sum of the shares of the last `payees` payees.
        let shares = |payees: i64| amount * payees * (payees + 1) / (count * (count + 1));
        let rank = self.payees.iter().zip((1..=count).rev()).find(|(it, _)| *it == participant);
        let received = rank.map_or(0, |(_, rank)| shares(rank) - shares(rank - 1));
        if participant == self.payer { received - amount } else { received }
    }
}

impl Encode for Transaction {
    fn encode(&self, digest: &mut Digest) {
        let Self { id, client, payer, payees, amount } = *self;
        let words = [id.0.into(), client.0.into(), payer.0.into(), payees.bits(), amount.into()];
        words.into_iter().for_each(|word| digest.word(word));
    }
}

/// The end of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    /// Every participant applies its change.
    Committed,
    /// No participant applies its change.
    Aborted,
}

impl Encode for Outcome {
    fn encode(&self, digest: &mut Digest) {
        digest.word(*self as u64);
    }
}

/// A user's request to a client: a transaction that has no number yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    /// A transfer that all participants take part in: the others share the amount.
    Spread {
        /// The payer.
        from: NodeId,
        /// The amount.
        amount: u32,
    },
    /// A transfer between two accounts.
    Pay {
        /// The payer.
        from: NodeId,
        /// The payee.
        to: NodeId,
        /// The amount.
        amount: u32,
    },
    /// A read of a balance.
    Read(NodeId),
}

impl Encode for Request {
    fn encode(&self, digest: &mut Digest) {
        let words = match *self {
            Self::Spread { from, amount } => [0, from.0.into(), 0, amount.into()],
            Self::Pay { from, to, amount } => [1, from.0.into(), to.0.into(), amount.into()],
            Self::Read(account) => [2, account.0.into(), 0, 0],
        };
        words.into_iter().for_each(|word| digest.word(word));
    }
}
