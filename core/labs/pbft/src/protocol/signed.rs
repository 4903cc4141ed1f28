//! Signatures, modelled instead of computed.
//!
//! Only the protocol can sign, and it names as signers only itself and the senders of messages that
//! it has received. A liar can only [alter](Signed::altered) a statement, which breaks every
//! signature but its own.

use std::ops::Deref;
use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

/// A statement with the signatures of one or more nodes. With those of a quorum it is a
/// certificate. Clones share their content.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Signed<T>(Rc<Sealed<T>>);

#[derive(Debug, PartialEq, Eq, Hash)]
struct Sealed<T> {
    statement: T,
    signers: NodeSet,
    is_forged: bool,
}

impl<T> Signed<T> {
    pub(super) fn new(statement: T, signers: NodeSet) -> Self {
        Self(Rc::new(Sealed { statement, signers, is_forged: false }))
    }

    /// Returns the nodes whose signatures are valid: none if the statement is forged.
    #[must_use]
    pub fn signers(&self) -> NodeSet {
        if self.0.is_forged { NodeSet::EMPTY } else { self.0.signers }
    }

    /// Tells whether `author` has signed the statement.
    #[must_use]
    pub fn is_by(&self, author: NodeId) -> bool {
        self.signers().contains(author)
    }

    /// Returns a copy that `liar` has changed.
    #[must_use]
    pub fn altered(&self, liar: NodeId, change: impl FnOnce(&mut T)) -> Self
    where
        T: Clone,
    {
        let mut statement = self.0.statement.clone();
        change(&mut statement);
        let is_forged = self.signers() != NodeSet::of(liar);
        Self(Rc::new(Sealed { statement, signers: self.0.signers, is_forged }))
    }
}

impl<T> Deref for Signed<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0.statement
    }
}

impl<T: Encode> Encode for Signed<T> {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.signers().bits());
        self.0.statement.encode(digest);
    }
}
