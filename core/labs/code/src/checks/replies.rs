//! The messages to a client that the client cannot take for an answer.
//!
//! Such a message fails no check. It explains a failure of progress, if one follows.

use lockstep_raft::store::Text;

use crate::node::shortened;
use crate::{Challenge, Message, MessageKind};

/// The reason why a client ignores a message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Flaw {
    /// It has this type, which the client does not know.
    Type(Text),
    /// It is a reply without an `id`.
    NoId,
    /// It is a reply with this `id`, as JSON, which no request has had.
    WrongId(Text),
}

impl Flaw {
    /// Finds the flaw of a message to a client whose latest request has `last_id`. A late reply to
    /// an earlier request has none.
    pub(super) fn of(message: &Message, last_id: u64, challenge: Challenge) -> Option<Self> {
        if !message.is(MessageKind::Reply) {
            let is_redirect = message.is(MessageKind::Redirect) && challenge.has_retries();
            return (!is_redirect).then(|| Self::Type(shortened(&message.kind, 40)));
        }
        let reply = message.parsed();
        match &reply["id"] {
            id if id.is_null() => Some(Self::NoId),
            id if id.as_u64().is_some_and(|id| (1..=last_id).contains(&id)) => None,
            id => Some(Self::WrongId(shortened(&id.to_string(), 40))),
        }
    }
}
