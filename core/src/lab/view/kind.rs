//! The kinds of messages of all labs, as they are drawn.

use serde::Serialize;

/// The kinds of messages, as they are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum MessageKind {
    /// `RequestVote`.
    VoteRequest,
    /// A vote.
    VoteGranted,
    /// A refused vote.
    VoteRefused,
    /// `AppendEntries` without entries.
    Heartbeat,
    /// `AppendEntries` with entries.
    Entries,
    /// A follower stored them, or agrees.
    Accepted,
    /// A follower did not.
    Refused,
    /// A client asks.
    Request,
    /// A client is answered.
    Answer,
    /// A client is sent elsewhere.
    Redirect,
    /// `PreVote`.
    PreVoteRequest,
    /// Its answer: there would be a vote.
    PreVoteGranted,
    /// Its answer: there would be none.
    PreVoteRefused,
    /// `InstallSnapshot`.
    Snapshot,
    /// `TimeoutNow`.
    TimeoutNow,
    /// A client comes to the vault.
    Access,
    /// The vault has done what was asked.
    Allowed,
    /// The vault has refused it.
    Barred,
    /// The vault is told that a token was issued.
    Issued,
    /// A cache asks for a line.
    LineRequest,
    /// A cache gives a line up.
    LinePut,
    /// What was given up is given up.
    PutAck,
    /// A home forwards a request to the owner.
    Forward,
    /// A copy is to go.
    Invalidate,
    /// A copy has gone.
    InvalidateAck,
    /// What a line holds.
    Data,
    /// The bus shows a request.
    Snoop,
    /// A cache has seen it.
    Snooped,
    /// What a home does about nodes that are gone, and what it must know for it.
    Recovery,
    /// A lease is renewed.
    Lease,
    /// A reliable link acknowledges what has come.
    LinkAck,
    /// A consumer takes messages of a queue, or leaves.
    Want,
    /// A consumer is given a message.
    Delivery,
    /// A consumer says what became of it.
    Receipt,
    /// A broker is given what it is to store.
    Copy,
    /// It has stored it.
    Copied,
    /// Who belongs to a ring, and what has moved because of it.
    Ring,
    /// A member asks whether another one is there.
    Ping,
    /// It is; or a helper has heard nothing.
    PingAck,
    /// A member asks a helper to ping another one.
    PingRequest,
    /// A member tells another one all that it knows.
    FullSync,
}

impl MessageKind {
    /// Its name in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::VoteRequest => "vote_request",
            Self::VoteGranted => "vote_granted",
            Self::VoteRefused => "vote_refused",
            Self::Heartbeat => "heartbeat",
            Self::Entries => "entries",
            Self::Accepted => "accepted",
            Self::Refused => "refused",
            Self::Request => "request",
            Self::Answer => "answer",
            Self::Redirect => "redirect",
            Self::PreVoteRequest => "pre_vote_request",
            Self::PreVoteGranted => "pre_vote_granted",
            Self::PreVoteRefused => "pre_vote_refused",
            Self::Snapshot => "snapshot",
            Self::TimeoutNow => "timeout_now",
            Self::Access => "access",
            Self::Allowed => "allowed",
            Self::Barred => "barred",
            Self::Issued => "issued",
            Self::LineRequest => "line_request",
            Self::LinePut => "line_put",
            Self::PutAck => "put_ack",
            Self::Forward => "forward",
            Self::Invalidate => "invalidate",
            Self::InvalidateAck => "invalidate_ack",
            Self::Data => "data",
            Self::Snoop => "snoop",
            Self::Snooped => "snooped",
            Self::Recovery => "recovery",
            Self::Lease => "lease",
            Self::LinkAck => "link_ack",
            Self::Want => "want",
            Self::Delivery => "delivery",
            Self::Receipt => "receipt",
            Self::Copy => "copy",
            Self::Copied => "copied",
            Self::Ring => "ring",
            Self::Ping => "ping",
            Self::PingAck => "ping_ack",
            Self::PingRequest => "ping_request",
            Self::FullSync => "full_sync",
        }
    }
}
