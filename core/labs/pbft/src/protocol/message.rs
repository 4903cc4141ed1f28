//! The messages and trace events.

use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;

use super::{
    Checkpoint, Command, NewView, Number, Reply, Request, Signed, Stable, Status, View, ViewChange,
    Vote,
};

/// One of the three phases that order a request (section 4.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The primary assigns a number.
    PrePrepare,
    /// A backup has accepted the assignment.
    Prepare,
    /// A replica is prepared: it knows that a quorum has accepted the assignment.
    Commit,
}

/// A message. The network authenticates its sender, so only what is passed on is [`Signed`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A request that is to be ordered.
    Request(Signed<Request>),
    /// A read that is to be answered at once.
    FastRead(Signed<Request>),
    /// A result.
    Reply(Reply),
    /// A pre-prepare, a prepare or a commit.
    Vote(Phase, Vote),
    /// The digest of the sender's state.
    Checkpoint(Checkpoint),
    /// The sender has left its view.
    ViewChange(Signed<ViewChange>),
    /// A view begins. Any replica can pass this on.
    NewView(Signed<NewView>),
    /// The sender is waiting, and asks for what it lacks.
    Status(Status),
    /// A stable checkpoint with its state.
    State(Rc<Stable>),
    /// The commits of a quorum.
    Decision(Signed<Vote>),
}

impl Encode for Message {
    fn encode(&self, digest: &mut Digest) {
        let mut begin = |kind: u64, content: &dyn Encode| {
            digest.word(kind);
            content.encode(digest);
        };
        match self {
            Self::Vote(phase, vote) => begin(*phase as u64, vote),
            Self::Request(request) => begin(3, request),
            Self::FastRead(request) => begin(4, request),
            Self::Reply(reply) => {
                begin(5, &reply.answer);
                digest.word(reply.timestamp);
                digest.word(reply.view);
            }
            Self::Checkpoint(checkpoint) => begin(6, checkpoint),
            Self::ViewChange(view_change) => begin(7, view_change),
            Self::NewView(new_view) => begin(8, new_view),
            Self::State(stable) => begin(9, &stable.proof),
            Self::Decision(commits) => begin(10, commits),
            Self::Status(Status { view, executed, stable, .. }) => {
                for word in [11, *view, *executed, *stable] {
                    digest.word(word);
                }
            }
        }
    }
}

/// A trace event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// The primary assigns a number.
    Proposed(Vote),
    /// A backup accepts a pre-prepare.
    Accepted(Vote),
    /// A backup refuses a pre-prepare: the number is taken, or no client has signed the request.
    Refused(Vote),
    /// A replica has a quorum of prepares. Each is a cause.
    Prepared(Signed<Vote>),
    /// A replica has a quorum of commits. Each is a cause.
    Decided(Signed<Vote>),
    /// A replica adopts a decision that another has forwarded.
    Adopted(Signed<Vote>),
    /// A replica executes a number.
    Executed(Number, Command),
    /// A checkpoint becomes stable.
    Stabilized(Signed<Checkpoint>),
    /// A replica that has fallen behind installs the state of a checkpoint.
    Installed(Number),
    /// A replica's timer has expired, and it asks for this view.
    Suspected(View),
    /// A replica asks for this view because these others do.
    Joined(View, NodeSet),
    /// A replica enters a view, into which so many numbers are carried over.
    Entered(View, u64),
    /// A replica refuses a new view that does not follow from its view changes.
    NewViewRefused(View),
}
