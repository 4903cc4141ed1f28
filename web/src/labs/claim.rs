//! An answer, and the claims that its sentences make about the run.
//!
//! The page shows only the text. The oracle in `app/features/autoplay` checks each claim by
//! replay. What if and the code viewer also read them, but most answers have none, so a new
//! decision should rest on the lab's [facts](crate::labs::LabPage::facts).

use lockstep_core::lab::NodeName;
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::process::NodeId;

use crate::labs::obstacle::Fault;
use crate::shared::words::sentences;

/// A statement of an answer that a replay can refute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// This event follows the move, and is about these nodes.
    Happened(EventId, Vec<NodeName>),
    /// A message of the first node has reached the second since the move.
    Sent(NodeId, NodeId),
    /// The node's wait does not end by itself.
    Blocked(NodeId),
    /// The node's wait outlasts the repair of every fault.
    Stuck(NodeId),
    /// The node's request waits, or has failed, because of this fault.
    Blames(NodeId, Fault),
    /// The servers can serve a new request, or cannot.
    Serves(bool),
}

/// The answer to a move: one or two short sentences, which become the headline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub text: String,
    /// Whether this is the move's result. Until then, playback goes on.
    pub is_result: bool,
    pub claims: Vec<Claim>,
}

impl Answer {
    /// Creates the answer to a move that is under way.
    pub(crate) const fn pending(text: String) -> Self {
        Self { text, is_result: false, claims: Vec::new() }
    }

    /// Creates a result. A wait that only another move can end is a result too.
    pub(crate) const fn result(text: String) -> Self {
        Self { text, is_result: true, claims: Vec::new() }
    }

    /// Makes the answer pending, unless the move `is_over`.
    pub(crate) fn once(self, is_over: bool) -> Self {
        Self { is_result: self.is_result && is_over, ..self }
    }

    /// Adds a claim that the text makes.
    pub(crate) fn claiming(mut self, claim: Claim) -> Self {
        self.claims.push(claim);
        self
    }

    /// Puts a sentence before the answer.
    pub(crate) fn after(self, first: String) -> Self {
        Self { text: sentences([first, self.text]), ..self }
    }

    /// Appends the sentences and claims of another answer, if there is one.
    pub(crate) fn and(mut self, other: impl Into<Option<Self>>) -> Self {
        let Some(other) = other.into() else { return self };
        self.claims.extend(other.claims);
        let text = sentences([self.text, other.text]);
        Self { text, is_result: self.is_result && other.is_result, ..self }
    }
}
