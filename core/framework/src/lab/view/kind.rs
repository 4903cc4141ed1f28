//! The message kinds of all labs, which determine how messages are drawn.

use lockstep_kernel::enums::variant_name;
use serde::Serialize;

/// The kind of a message, which determines how it is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, strum::VariantNames)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum MessageKind {
    /// `RequestVote`.
    VoteRequest,
    /// A granted vote.
    VoteGranted,
    /// A refused vote.
    VoteRefused,
    /// `AppendEntries` without entries.
    Heartbeat,
    /// `AppendEntries` with entries.
    Entries,
    /// A follower's reply that it has stored the entries, or that its log matches.
    Accepted,
    /// A follower's rejection.
    Refused,
    /// A client's request.
    Request,
    /// An answer to a client.
    Answer,
    /// A redirection of a client to another server.
    Redirect,
    /// `PreVote`.
    PreVoteRequest,
    /// A granted pre-vote.
    PreVoteGranted,
    /// A refused pre-vote.
    PreVoteRefused,
    /// `InstallSnapshot`.
    Snapshot,
    /// `TimeoutNow`.
    TimeoutNow,
    /// A client's request to the vault.
    Access,
    /// The vault's reply that it has executed a request.
    Allowed,
    /// The vault's refusal of a request.
    Barred,
    /// A notice to the vault that a token was issued.
    Issued,
    /// A cache's request for a line.
    LineRequest,
    /// A cache's release of a line.
    LinePut,
    /// An acknowledgement of a line's release.
    PutAck,
    /// A request that a home forwards to the line's owner.
    Forward,
    /// An invalidation of a cached copy.
    Invalidate,
    /// An acknowledgement of an invalidation.
    InvalidateAck,
    /// The contents of a line.
    Data,
    /// A request that the bus broadcasts.
    Snoop,
    /// A cache's acknowledgement of a broadcast request.
    Snooped,
    /// A message of a home's recovery from node failures, or information that it needs for that.
    Recovery,
    /// A lease renewal.
    Lease,
    /// An acknowledgement of a reliable link.
    LinkAck,
    /// A consumer's request to take messages from a queue, or to leave it.
    Want,
    /// A delivery of a message to a consumer.
    Delivery,
    /// A consumer's report of the outcome of a delivery.
    Receipt,
    /// A replica for a broker to store.
    Copy,
    /// A broker's acknowledgement that it has stored a replica.
    Copied,
    /// A ring's membership, or data that has moved because of it.
    Ring,
    /// A member's probe of another member.
    Ping,
    /// An acknowledgement of a probe, or a helper's report that it got none.
    PingAck,
    /// A member's request that a helper probe another member.
    PingRequest,
    /// A member's full state, sent to another member.
    FullSync,
}

impl MessageKind {
    /// Returns the kind's name in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}
