//! The look of each kind of message, on the stage and on the timeline.
//!
//! Kinds differ by shape as well as colour. Vote requests are diamonds (narrow for a pre-vote),
//! heartbeats are small dots, and entries are tabs. Votes have a tick, and refusals a bar.

use lockstep_core::lab::view::MessageKind;

pub(crate) use crate::shared::run::player::pace::is_routine;

/// A group of message kinds that the user can show or hide together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    /// Requests for votes, and votes.
    Votes,
    Entries,
    /// Followers' replies to entries.
    Acks,
    /// Client requests and their answers.
    Clients,
    /// Heartbeats and their acknowledgements.
    Beats,
}

impl Group {
    /// Every group, in the order in which they are listed.
    pub const ALL: [Self; 5] = [Self::Votes, Self::Entries, Self::Acks, Self::Clients, Self::Beats];

    /// Returns a message's group. `beat` marks a heartbeat or its acknowledgement.
    #[must_use]
    pub const fn of(kind: MessageKind, beat: bool) -> Self {
        if beat { Self::Beats } else { look(kind).group }
    }

    /// Returns the kind whose shape is the group's icon.
    #[must_use]
    pub const fn emblem(self) -> MessageKind {
        match self {
            Self::Votes => MessageKind::VoteRequest,
            Self::Entries => MessageKind::Entries,
            Self::Acks => MessageKind::Accepted,
            Self::Clients => MessageKind::Request,
            Self::Beats => MessageKind::Heartbeat,
        }
    }
}

/// The appearance of one kind of message.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Look {
    /// The filter group. A lab without Raft uses the groups differently, under its own names.
    pub group: Group,
    /// The CSS class.
    pub class: &'static str,
    /// The shape on the stage, as a path around the origin.
    pub body: &'static str,
    /// The symbol on top of the body.
    pub sign: Option<&'static str>,
    /// The timeline icon where a message arrives: the body's shape, but smaller.
    pub tip: &'static str,
}

/// Every kind of message, in the order in which they are drawn.
pub(crate) const KINDS: [MessageKind; 41] = [
    MessageKind::Heartbeat,
    MessageKind::Accepted,
    MessageKind::Request,
    MessageKind::Answer,
    MessageKind::Redirect,
    MessageKind::Entries,
    MessageKind::Refused,
    MessageKind::VoteRequest,
    MessageKind::VoteGranted,
    MessageKind::VoteRefused,
    MessageKind::PreVoteRequest,
    MessageKind::PreVoteGranted,
    MessageKind::PreVoteRefused,
    MessageKind::Snapshot,
    MessageKind::TimeoutNow,
    MessageKind::Issued,
    MessageKind::Access,
    MessageKind::Allowed,
    MessageKind::Barred,
    MessageKind::LinkAck,
    MessageKind::Lease,
    MessageKind::LineRequest,
    MessageKind::LinePut,
    MessageKind::PutAck,
    MessageKind::Forward,
    MessageKind::Invalidate,
    MessageKind::InvalidateAck,
    MessageKind::Data,
    MessageKind::Snoop,
    MessageKind::Snooped,
    MessageKind::Recovery,
    MessageKind::Want,
    MessageKind::Copied,
    MessageKind::Copy,
    MessageKind::Ring,
    MessageKind::Receipt,
    MessageKind::Delivery,
    MessageKind::PingAck,
    MessageKind::Ping,
    MessageKind::FullSync,
    MessageKind::PingRequest,
];

/// Returns the appearance of a kind of message.
#[must_use]
pub(crate) const fn look(kind: MessageKind) -> &'static Look {
    match kind {
        MessageKind::Heartbeat => &Look {
            group: Group::Beats,
            class: "heartbeat",
            body: "m-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0z",
            sign: None,
            tip: "m-1.8 0a1.8 1.8 0 1 0 3.6 0a1.8 1.8 0 1 0-3.6 0z",
        },
        MessageKind::Accepted => &Look {
            group: Group::Acks,
            class: "accepted",
            body: "m-4.6 0a4.6 4.6 0 1 0 9.2 0a4.6 4.6 0 1 0-9.2 0z",
            sign: None,
            tip: "m-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0z",
        },
        MessageKind::Request => &Look {
            group: Group::Clients,
            class: "request",
            body: "m-6-6.5l13 6.5-13 6.5z",
            sign: None,
            tip: "m-2.5-3.2l6 3.2-6 3.2z",
        },
        MessageKind::Answer => &Look {
            group: Group::Clients,
            class: "answer",
            body: "m-3.5-5.5h7a2 2 0 0 1 2 2v7a2 2 0 0 1-2 2h-7a2 2 0 0 1-2-2v-7a2 2 0 0 1 2-2z",
            sign: None,
            tip: "m-2.6-2.6h5.2v5.2h-5.2z",
        },
        MessageKind::Redirect => &Look {
            group: Group::Clients,
            class: "redirect",
            body: "m-5.4 0a5.4 5.4 0 1 0 10.8 0a5.4 5.4 0 1 0-10.8 0z",
            sign: Some("m-3.6 3.6l7.2-7.2"),
            tip: "m-2.8 0a2.8 2.8 0 1 0 5.6 0a2.8 2.8 0 1 0-5.6 0zm.8 2l4-4",
        },
        MessageKind::Entries => &Look {
            group: Group::Entries,
            class: "entries",
            body: "m-7.5-7.5h15a3.5 3.5 0 0 1 3.5 3.5v8a3.5 3.5 0 0 1-3.5 3.5h-15a3.5 3.\
                5 0 0 1-3.5-3.5v-8a3.5 3.5 0 0 1 3.5-3.5z",
            sign: None,
            tip: "m-4.5-2.8h9v5.6h-9z",
        },
        MessageKind::Refused => &Look {
            group: Group::Acks,
            class: "refused",
            body: "m-5.4 0a5.4 5.4 0 1 0 10.8 0a5.4 5.4 0 1 0-10.8 0z",
            sign: Some("m-3.6 3.6l7.2-7.2"),
            tip: "m-2.8 0a2.8 2.8 0 1 0 5.6 0a2.8 2.8 0 1 0-5.6 0zm.8 2l4-4",
        },
        MessageKind::VoteRequest => &Look {
            group: Group::Votes,
            class: "vote-request",
            body: "m0-8l8 8-8 8-8-8z",
            sign: None,
            tip: "m-4 0l4-4 4 4-4 4z",
        },
        MessageKind::VoteGranted => &Look {
            group: Group::Votes,
            class: "vote-granted",
            body: "m0-8l8 8-8 8-8-8z",
            sign: Some("m-3.2.2l2.4 2.4 4.2-4.8"),
            tip: "m-4 0l4-4 4 4-4 4zm2 .2l1.5 1.3 2.5-2.6",
        },
        MessageKind::VoteRefused => &Look {
            group: Group::Votes,
            class: "vote-refused",
            body: "m0-8l8 8-8 8-8-8z",
            sign: Some("m-3 0h6"),
            tip: "m-4 0l4-4 4 4-4 4zm2 0h4",
        },
        MessageKind::PreVoteRequest => &Look {
            group: Group::Votes,
            class: "vote-request pre",
            body: "m0-8l5.5 8-5.5 8-5.5-8z",
            sign: None,
            tip: "m0-4.2l3 4.2-3 4.2-3-4.2z",
        },
        MessageKind::PreVoteGranted => &Look {
            group: Group::Votes,
            class: "vote-granted pre",
            body: "m0-8l5.5 8-5.5 8-5.5-8z",
            sign: Some("m-2.4.2l1.8 2 3-4"),
            tip: "m0-4.2l3 4.2-3 4.2-3-4.2zm-1.5 4.3l1 1.2 2-2.4",
        },
        MessageKind::PreVoteRefused => &Look {
            group: Group::Votes,
            class: "vote-refused pre",
            body: "m0-8l5.5 8-5.5 8-5.5-8z",
            sign: Some("m-2.4 0h4.8"),
            tip: "m0-4.2l3 4.2-3 4.2-3-4.2zm-1.6 4.2h3.2",
        },
        MessageKind::Snapshot => &Look {
            group: Group::Entries,
            class: "entries snapshot",
            body: "m-9-7h14l4 4v11h-18zm3-2.5h12",
            sign: Some("m-5 0h10m-10 3.5h10"),
            tip: "m-5-3.5h7.5l2.5 2.5v5h-10zm2 3.5h6",
        },
        MessageKind::TimeoutNow => &Look {
            group: Group::Votes,
            class: "vote-request now",
            body: "m-2-8h7l-3 6h4l-8.5 10 2-7.5h-4z",
            sign: None,
            tip: "m-1-4h3.5l-1.5 3h2l-4.2 5 1-3.7h-2z",
        },
        MessageKind::Issued => &Look {
            group: Group::Acks,
            class: "issued",
            body: "m-5-4h10v8h-10z",
            sign: None,
            tip: "m-2.2-1.8h4.4v3.6h-4.4z",
        },
        MessageKind::Access => &Look {
            group: Group::Clients,
            class: "access",
            body: "m-8-5.5h9l6.5 5.5-6.5 5.5h-9z",
            sign: None,
            tip: "m-3.6-2.6h4l3.2 2.6-3.2 2.6h-4z",
        },
        MessageKind::Allowed => &Look {
            group: Group::Clients,
            class: "allowed",
            body: "m0-7l6.5 4v6l-6.5 4-6.5-4v-6z",
            sign: None,
            tip: "m0-3.2l3 1.8v2.8l-3 1.8-3-1.8v-2.8z",
        },
        MessageKind::Barred => &Look {
            group: Group::Clients,
            class: "barred",
            body: "m0-7l6.5 4v6l-6.5 4-6.5-4v-6z",
            sign: Some("m-3 0h6"),
            tip: "m0-3.2l3 1.8v2.8l-3 1.8-3-1.8v-2.8zm-1.7 3.2h3.4",
        },
        MessageKind::LinkAck => &Look {
            group: Group::Beats,
            class: "link-ack",
            body: "m-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0z",
            sign: None,
            tip: "m-1.4 0a1.4 1.4 0 1 0 2.8 0a1.4 1.4 0 1 0-2.8 0z",
        },
        MessageKind::Lease => &Look {
            group: Group::Beats,
            class: "lease-renewal",
            body: "m-4-6h8l-8 12h8z",
            sign: None,
            tip: "m-2-3h4l-4 6h4z",
        },
        MessageKind::LineRequest => &Look {
            group: Group::Clients,
            class: "line-request",
            body: "m-7-5h8l6 5-6 5h-8z",
            sign: None,
            tip: "m-3.5-2.5h4l3 2.5-3 2.5h-4z",
        },
        MessageKind::LinePut => &Look {
            group: Group::Clients,
            class: "line-put",
            body: "m-7-5h14l-3.5 10h-7z",
            sign: None,
            tip: "m-3.6-2.5h7.2l-1.8 5h-3.6z",
        },
        MessageKind::PutAck => &Look {
            group: Group::Acks,
            class: "put-ack",
            body: "m-7-5h14l-3.5 10h-7z",
            sign: Some("m-2.6.2l1.9 1.9 3.3-3.8"),
            tip: "m-3.6-2.5h7.2l-1.8 5h-3.6zm2.2 2.5l1.1 1.1 1.8-2",
        },
        MessageKind::Forward => &Look {
            group: Group::Votes,
            class: "forward",
            body: "m-7-6h5l6 6-6 6h-5l6-6z",
            sign: None,
            tip: "m-3.2-3h2.4l3 3-3 3h-2.4l3-3z",
        },
        MessageKind::Invalidate => &Look {
            group: Group::Votes,
            class: "invalidate",
            body: "m-3-7h6l4 4v6l-4 4h-6l-4-4v-6z",
            sign: Some("m-3 0h6"),
            tip: "m-1.5-3.3h3l1.8 1.8v3l-1.8 1.8h-3l-1.8-1.8v-3zm0 3.3h3",
        },
        MessageKind::InvalidateAck => &Look {
            group: Group::Acks,
            class: "invalidate-ack",
            body: "m-5.4 0a5.4 5.4 0 1 0 10.8 0a5.4 5.4 0 1 0-10.8 0z",
            sign: Some("m-2.6.2l1.9 1.9 3.3-3.8"),
            tip: "m-2.8 0a2.8 2.8 0 1 0 5.6 0a2.8 2.8 0 1 0-5.6 0zm1.4.1l1 1 1.8-2",
        },
        MessageKind::Data => &Look {
            group: Group::Entries,
            class: "data",
            body: "m-6-7h8l4 4v10h-12z",
            sign: Some("m-3 0h6m-6 3.5h6"),
            tip: "m-2.8-3.3h3.6l2 2v4.6h-5.6z",
        },
        MessageKind::Snoop => &Look {
            group: Group::Votes,
            class: "snoop",
            body: "m-8 0l8-6 8 6-8 6z",
            sign: None,
            tip: "m-3.8 0l3.8-2.8 3.8 2.8-3.8 2.8z",
        },
        MessageKind::Snooped => &Look {
            group: Group::Acks,
            class: "snooped",
            body: "m-8 0l8-6 8 6-8 6z",
            sign: Some("m-1.8.2l1.4 1.4 2.4-2.8"),
            tip: "m-3.8 0l3.8-2.8 3.8 2.8-3.8 2.8zm2.8 0h2",
        },
        MessageKind::Recovery => &Look {
            group: Group::Entries,
            class: "recovery",
            body: "m-2.5-7h5v4.5h4.5v5h-4.5v4.5h-5v-4.5h-4.5v-5h4.5z",
            sign: None,
            tip: "m-1.2-3.3h2.4v2.1h2.1v2.4h-2.1v2.1h-2.4v-2.1h-2.1v-2.4h2.1z",
        },
        MessageKind::Want => &Look {
            group: Group::Clients,
            class: "want",
            body: "m-6-4h12v2a6 6 0 0 1-12 0z",
            sign: None,
            tip: "m-2.8-1.8h5.6v1a2.8 2.8 0 0 1-5.6 0z",
        },
        MessageKind::Delivery => &Look {
            group: Group::Clients,
            class: "delivery",
            body: "m-8-5.5h16v11h-16z",
            sign: Some("m-7-4.5l7 5.5 7-5.5"),
            tip: "m-3.8-2.6h7.6v5.2h-7.6zl3.8 3 3.8-3",
        },
        MessageKind::Receipt => &Look {
            group: Group::Acks,
            class: "receipt",
            body: "m-5-7h10v13l-2.5-2-2.5 2-2.5-2-2.5 2z",
            sign: Some("m-2.6-1.6l1.9 1.9 3.3-3.8"),
            tip: "m-2.3-3.2h4.6v6l-2.3-1.6-2.3 1.6z",
        },
        MessageKind::Copy => &Look {
            group: Group::Entries,
            class: "copies",
            body: "m-7-6.5h9v3h5v10h-9v-3h-5z",
            sign: None,
            tip: "m-3.3-3h4.2v1.4h2.4v4.6h-4.2v-1.4h-2.4z",
        },
        MessageKind::Copied => &Look {
            group: Group::Entries,
            class: "copied",
            body: "m-7-6.5h9v3h5v10h-9v-3h-5z",
            sign: Some("m-2.6.2l1.9 1.9 3.3-3.8"),
            tip: "m-3.3-3h4.2v1.4h2.4v4.6h-4.2v-1.4h-2.4zm2 2.8l1.1 1.1 1.8-2",
        },
        MessageKind::Ring => &Look {
            group: Group::Votes,
            class: "ring-told",
            body: "m-7 0a7 7 0 1 0 14 0a7 7 0 1 0-14 0zm3.5 0a3.5 3.5 0 1 1 7 0a3.5 3.5 0 1 1-7 0z",
            sign: None,
            tip: "m-3.2 0a3.2 3.2 0 1 0 6.4 0a3.2 3.2 0 1 0-6.4 0zm2 0h2.4",
        },
        MessageKind::Ping => &Look {
            group: Group::Beats,
            class: "ping",
            body: "M-6 -6L7 0L-6 6L-2.5 0z",
            sign: None,
            tip: "m-3-2.8l6 2.8-6 2.8 1.6-2.8z",
        },
        MessageKind::PingAck => &Look {
            group: Group::Beats,
            class: "ping-ack",
            body: "M-6 -6L7 0L-6 6L-2.5 0z",
            sign: Some("M-2.5 0L-0.5 2L3 -1.8"),
            tip: "m-3-2.8l6 2.8-6 2.8 1.6-2.8zm2.6 2.8h2",
        },
        MessageKind::PingRequest => &Look {
            group: Group::Votes,
            class: "ping-request",
            body: "M-8 -6L5 0L-8 6L-4.5 0zM1 -6L9 0L1 6L4.5 0z",
            sign: None,
            tip: "m-4-2.8l4.5 2.8-4.5 2.8zm3.5 0l4.5 2.8-4.5 2.8z",
        },
        MessageKind::FullSync => &Look {
            group: Group::Entries,
            class: "full-sync",
            body: "M-8 -6H8V6H-8zM-5 -2.5H5M-5 0.5H5M-5 3.5H5",
            sign: None,
            tip: "m-3.5-2.8h7v5.6h-7zm1.5 2.8h4",
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn kinds_differ_by_shape() {
        let shapes = KINDS.map(|kind| (look(kind).body, look(kind).sign));
        let alike = [MessageKind::Refused, MessageKind::Redirect];
        // A refused entry and a client sent elsewhere say the same: not here.
        assert_eq!(look(alike[0]).body, look(alike[1]).body);
        assert_eq!(shapes.iter().collect::<BTreeSet<_>>().len(), KINDS.len() - 1);
    }

    #[test]
    fn a_nack_has_the_bar_of_a_refusal_and_not_the_cross_of_a_fault() {
        let nack = lockstep_core::labs::paxos::MessageKind::Nack.row().look.kind();
        assert_eq!(look(nack).sign, look(MessageKind::VoteRefused).sign);
    }

    #[test]
    fn what_agrees_with_a_heartbeat_belongs_to_it() {
        assert_eq!(Group::of(MessageKind::Accepted, true), Group::Beats);
        assert_eq!(Group::of(MessageKind::Accepted, false), Group::Acks);
        assert_eq!(Group::of(MessageKind::Refused, false), Group::Acks);
    }
}
