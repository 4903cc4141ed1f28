//! Raft's rules, from figure 2 of the paper and beyond: when each fires, and which code implements
//! it.
//!
//! A rule fires in an event: a trace event reports a server's decision, and a sent message shows
//! its request. This module maps events to rules, and rules to sections of the paper. The page
//! holds the text that describes them.

use lockstep_kernel::enums::{variant_name, variants};
use strum::{VariantArray, VariantNames};

use crate::lab::view::{MessageKind, message_kind};
use crate::lab::{Event, EventKind, TraceEvent};
use crate::raft::message::{AppendResult, Message, Reply};
use crate::raft::note::VoteRefusal;
use crate::raft::participant::Timer;

/// A rule of Raft. Links store rules by their index: **never reordered, new ones come at the end.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray, VariantNames)]
#[strum(serialize_all = "snake_case")]
pub enum Rule {
    /// Commands up to the commit index are applied.
    Apply,
    /// A server that sees a higher term becomes a follower.
    HigherTerm,
    /// A server persists its state before it sends a message that depends on it.
    Persist,
    /// A follower or candidate that hears nothing begins an election.
    StandForElection,
    /// A candidate asks all others for their votes.
    AskForVotes,
    /// A candidate with a majority of votes becomes leader.
    WinElection,
    /// A server follows the leader of its term.
    FollowLeader,
    /// A leader sends heartbeats.
    Heartbeat,
    /// A leader appends a command to its log.
    TakeCommand,
    /// A leader sends the entries that a follower lacks.
    SendEntries,
    /// A leader records how far a follower's log matches its own.
    Advance,
    /// A leader retries from an earlier index when a follower's log differs.
    BackUp,
    /// A leader commits an entry of its own term once a majority stores it.
    Commit,
    /// A leader does not commit an entry of an earlier term by counting replicas.
    DoNotCountOldTerm,
    /// A server refuses to vote for a candidate with a stale term.
    RefuseOldCandidate,
    /// A server votes for at most one candidate per term.
    RefuseSecondVote,
    /// A server refuses to vote for a candidate whose log is less up to date.
    RefuseStaleLog,
    /// A server grants its vote.
    Vote,
    /// A server rejects a leader with a stale term.
    RefuseOldLeader,
    /// A follower rejects entries if its log does not match at the preceding entry.
    RefuseGap,
    /// A follower removes entries that conflict with the leader's log.
    RemoveConflict,
    /// New entries are stored.
    Store,
    /// A server that is not the leader redirects the client.
    Redirect,
    /// A server asks for pre-votes before it starts an election.
    AskBeforehand,
    /// A server grants a pre-vote.
    WouldVote,
    /// A server that hears from a leader votes for no other server.
    StickToLeader,
    /// A leader that loses contact with a majority steps down.
    StepDown,
    /// A leader starts a leadership transfer, and accepts no commands during it.
    HandOver,
    /// A leader sends `TimeoutNow` once the transfer's target has every entry.
    CampaignNow,
    /// A leader abandons a transfer whose target was not elected in time, and keeps leading.
    LeadOn,
    /// A membership change is a log entry, and takes effect as soon as it is stored.
    ChangeMembers,
    /// A membership change is committed.
    CommitMembers,
    /// A new server becomes a voter once it has caught up, or else is not added.
    CatchUp,
    /// A leader that is removed from the cluster steps down once the change is committed.
    LeaveCluster,
    /// A server refuses an administrator's instruction that is not allowed now.
    RefuseInstruction,
    /// A server compacts a long log into a snapshot.
    TakeSnapshot,
    /// A leader sends its snapshot to a follower that needs compacted entries.
    SendSnapshot,
    /// A follower replaces its log up to a snapshot's last index, unless the snapshot is stale.
    InstallSnapshot,
    /// After a follower misses a batch, the leader stops pipelining until their logs match.
    StopStreaming,
    /// A read waits until the leader knows that it still leads.
    HoldRead,
    /// A leader answers a read from its state machine once a majority has confirmed its leadership.
    ServeRead,
    /// A leader with a valid lease answers a read without contacting the others.
    ServeOnLease,
    /// A server does not apply the same command twice.
    SkipRepeated,
    /// A client retries a request that got no answer.
    AskAgain,
}

/// A group of rules: a box of figure 2, or a topic beyond it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Every server.
    AllServers,
    /// Followers and candidates: elections.
    Candidates,
    /// Leaders.
    Leaders,
    /// Receivers of `RequestVote`.
    RequestVote,
    /// Receivers of `AppendEntries`.
    AppendEntries,
    /// Beyond figure 2: pre-vote, check quorum and leadership transfer.
    Elections,
    /// Beyond figure 2: membership changes.
    Membership,
    /// Beyond figure 2: log compaction and pipelining.
    Snapshots,
    /// Beyond figure 2: reads and retried commands.
    Clients,
}

impl Part {
    /// Every part, in the order in which they are shown.
    pub const ALL: [Self; 9] = [
        Self::AllServers,
        Self::Candidates,
        Self::RequestVote,
        Self::Leaders,
        Self::AppendEntries,
        Self::Elections,
        Self::Membership,
        Self::Snapshots,
        Self::Clients,
    ];
}

impl Rule {
    /// Every rule, in the order of its number.
    pub const ALL: [Self; <Self as VariantArray>::VARIANTS.len()] = variants();

    /// Returns the rule's name, which marks its line in the protocol's code.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }

    /// Tells whether the rule fires in `event`. An action that a planted bug takes in its place
    /// does not count.
    #[must_use]
    pub const fn fires(self, event: &Event) -> bool {
        match &event.what {
            EventKind::Noted(note) => self.fires_in_note(note),
            EventKind::Persisted => matches!(self, Self::Persist),
            EventKind::Sent { message, .. } => match message {
                Message::RequestVote { .. } => matches!(self, Self::AskForVotes),
                Message::AppendEntries { entries, .. } => match self {
                    Self::Heartbeat => entries.is_empty(),
                    Self::SendEntries => !entries.is_empty(),
                    _ => false,
                },
                Message::TimedHeartbeat { .. } => matches!(self, Self::Heartbeat),
                Message::Appended { result: AppendResult::Stale, .. } => {
                    matches!(self, Self::RefuseOldLeader)
                }
                Message::Answer { reply: Reply::NotLeader(_), .. } => {
                    matches!(self, Self::Redirect)
                }
                _ => false,
            },
            EventKind::Delivered { message: Message::Appended { result, .. }, .. } => {
                match result {
                    AppendResult::Matched(_) => matches!(self, Self::Advance),
                    AppendResult::Conflict { .. } => matches!(self, Self::BackUp),
                    AppendResult::Stale => false,
                }
            }
            _ => false,
        }
    }

    const fn fires_in_note(self, note: &TraceEvent) -> bool {
        match Self::of_note(note) {
            Some(rule) => self as u8 == rule as u8 && note.keeps_rule(),
            None => false,
        }
    }

    /// Returns the rule that a trace event is about.
    const fn of_note(note: &TraceEvent) -> Option<Self> {
        Some(match note {
            TraceEvent::BecameCandidate { .. } => Self::StandForElection,
            TraceEvent::BecameLeader { .. } => Self::WinElection,
            TraceEvent::BecameFollower { leader: None, .. } => Self::HigherTerm,
            TraceEvent::BecameFollower { leader: Some(_), .. } => Self::FollowLeader,
            TraceEvent::Voted { .. } => Self::Vote,
            TraceEvent::RefusedVote { reason, .. } | TraceEvent::RefusedPreVote { reason, .. } => {
                match reason {
                    VoteRefusal::OldTerm => Self::RefuseOldCandidate,
                    VoteRefusal::Voted(_) => Self::RefuseSecondVote,
                    VoteRefusal::StaleLog => Self::RefuseStaleLog,
                    VoteRefusal::HearsLeader(_) => Self::StickToLeader,
                }
            }
            TraceEvent::Proposed { .. } => Self::TakeCommand,
            TraceEvent::Stored { .. } => Self::Store,
            TraceEvent::Truncated { .. } => Self::RemoveConflict,
            TraceEvent::RefusedEntries { .. } => Self::RefuseGap,
            TraceEvent::Committed { .. } => Self::Commit,
            TraceEvent::DidNotCount { .. } => Self::DoNotCountOldTerm,
            TraceEvent::Applied { .. } => Self::Apply,
            TraceEvent::BecamePreCandidate { .. } => Self::AskBeforehand,
            TraceEvent::PreVoted { .. } => Self::WouldVote,
            TraceEvent::LostTouch => Self::StepDown,
            TraceEvent::TransferBegan { .. } => Self::HandOver,
            TraceEvent::TransferSent { .. } => Self::CampaignNow,
            TraceEvent::TransferGivenUp { .. } | TraceEvent::TransferDropped { .. } => Self::LeadOn,
            TraceEvent::ChangeBegan { .. } => Self::ChangeMembers,
            TraceEvent::ChangeCommitted { .. } => Self::CommitMembers,
            TraceEvent::CaughtUp { .. }
            | TraceEvent::FellBehind { .. }
            | TraceEvent::ChangeDropped { .. } => Self::CatchUp,
            TraceEvent::LeftCluster => Self::LeaveCluster,
            TraceEvent::Unwilling { .. } => Self::RefuseInstruction,
            TraceEvent::SnapshotTaken { .. } => Self::TakeSnapshot,
            TraceEvent::SnapshotSent { .. } => Self::SendSnapshot,
            TraceEvent::SnapshotInstalled { .. } | TraceEvent::SnapshotIgnored { .. } => {
                Self::InstallSnapshot
            }
            TraceEvent::StreamBroken { .. } => Self::StopStreaming,
            TraceEvent::Own(_) => return None,
            TraceEvent::ReadHeld { .. } => Self::HoldRead,
            TraceEvent::ReadServed { lease: false, .. } => Self::ServeRead,
            TraceEvent::ReadServed { lease: true, .. } => Self::ServeOnLease,
            TraceEvent::Skipped { .. } => Self::SkipRepeated,
            TraceEvent::Retried { .. } => Self::AskAgain,
            TraceEvent::Invoked { .. }
            | TraceEvent::Completed { .. }
            | TraceEvent::Redirected { .. }
            | TraceEvent::ReadLocally { .. }
            | TraceEvent::GaveUp { .. } => return None,
        })
    }

    /// Returns the rule that fires in `event`, if any.
    #[must_use]
    pub fn of(event: &Event) -> Option<Self> {
        Self::ALL.into_iter().find(|rule| rule.fires(event))
    }

    /// Returns the group that the rule belongs to.
    #[must_use]
    pub const fn part(self) -> Part {
        match self {
            Self::Apply | Self::HigherTerm | Self::Persist | Self::Redirect => Part::AllServers,
            Self::StandForElection | Self::AskForVotes | Self::WinElection | Self::FollowLeader => {
                Part::Candidates
            }
            Self::Heartbeat
            | Self::TakeCommand
            | Self::SendEntries
            | Self::Advance
            | Self::BackUp
            | Self::Commit
            | Self::DoNotCountOldTerm => Part::Leaders,
            Self::RefuseOldCandidate
            | Self::RefuseSecondVote
            | Self::RefuseStaleLog
            | Self::Vote => Part::RequestVote,
            Self::RefuseOldLeader | Self::RefuseGap | Self::RemoveConflict | Self::Store => {
                Part::AppendEntries
            }
            Self::AskBeforehand
            | Self::WouldVote
            | Self::StickToLeader
            | Self::StepDown
            | Self::HandOver
            | Self::CampaignNow
            | Self::LeadOn => Part::Elections,
            Self::ChangeMembers
            | Self::CommitMembers
            | Self::CatchUp
            | Self::LeaveCluster
            | Self::RefuseInstruction => Part::Membership,
            Self::TakeSnapshot
            | Self::SendSnapshot
            | Self::InstallSnapshot
            | Self::StopStreaming => Part::Snapshots,
            Self::HoldRead
            | Self::ServeRead
            | Self::ServeOnLease
            | Self::SkipRepeated
            | Self::AskAgain => Part::Clients,
        }
    }

    /// Returns the section of the paper that specifies the rule. Most rules beyond figure 2 cite
    /// the dissertation instead (`diss.`).
    #[must_use]
    pub const fn section(self) -> &'static str {
        match self {
            Self::HigherTerm | Self::RefuseOldCandidate | Self::RefuseOldLeader => "5.1",
            Self::StandForElection
            | Self::AskForVotes
            | Self::WinElection
            | Self::FollowLeader
            | Self::Heartbeat
            | Self::RefuseSecondVote
            | Self::Vote => "5.2",
            Self::Apply
            | Self::TakeCommand
            | Self::SendEntries
            | Self::Advance
            | Self::BackUp
            | Self::RefuseGap
            | Self::RemoveConflict
            | Self::Store => "5.3",
            Self::RefuseStaleLog => "5.4.1",
            Self::Commit | Self::DoNotCountOldTerm => "5.4.2",
            Self::Persist => "5.6",
            Self::Redirect => "8",
            Self::StickToLeader => "diss. 4.2.3",
            Self::StepDown => "diss. 6.2",
            Self::HandOver | Self::CampaignNow | Self::LeadOn => "diss. 3.10",
            Self::ChangeMembers | Self::CommitMembers | Self::RefuseInstruction => "diss. 4.1",
            Self::CatchUp => "diss. 4.2.1",
            Self::LeaveCluster => "diss. 4.2.2",
            Self::TakeSnapshot | Self::SendSnapshot | Self::InstallSnapshot => "7",
            Self::StopStreaming => "diss. 10.2.2",
            Self::HoldRead | Self::ServeRead => "diss. 6.4",
            Self::ServeOnLease => "diss. 6.4.1",
            Self::SkipRepeated | Self::AskAgain => "diss. 6.3",
            Self::AskBeforehand | Self::WouldVote => "diss. 9.6",
        }
    }

    /// Returns the file in `core/raft/src` and the function that implement the rule.
    #[must_use]
    pub const fn source(self) -> (&'static str, &'static str) {
        const SERVER: &str = "server.rs";
        const ELECTION: &str = "election.rs";
        const REPLICATION: &str = "replication.rs";
        const APPLY: &str = "apply.rs";
        const FOLLOWER: &str = "follower.rs";
        const ROLE: &str = "role.rs";
        const LEADERSHIP: &str = "leadership.rs";
        const MEMBERSHIP: &str = "membership.rs";
        const INSTALL: &str = "install.rs";
        const READS: &str = "reads.rs";
        match self {
            Self::Apply => (APPLY, "apply"),
            Self::HigherTerm => (SERVER, "observe_term"),
            Self::Persist => (SERVER, "save"),
            Self::StandForElection => (ROLE, "become_candidate"),
            Self::AskForVotes => (ELECTION, "request_votes"),
            Self::WinElection => (ELECTION, "count_ballots"),
            Self::FollowLeader => (FOLLOWER, "recognizes"),
            Self::Heartbeat => (ROLE, "on_heartbeat_timer"),
            Self::TakeCommand => (REPLICATION, "propose"),
            Self::SendEntries => (REPLICATION, "send_entries"),
            Self::Advance => (REPLICATION, "hear_match"),
            Self::BackUp => (REPLICATION, "back_up"),
            Self::Commit | Self::DoNotCountOldTerm => (APPLY, "advance_commit"),
            Self::RefuseOldCandidate | Self::RefuseSecondVote => (ELECTION, "vote_refusal"),
            Self::RefuseStaleLog => (ELECTION, "log_refusal"),
            Self::Vote => (ELECTION, "answer_vote_request"),
            Self::RefuseOldLeader => (FOLLOWER, "recognizes"),
            Self::RefuseGap => (FOLLOWER, "append_entries"),
            Self::RemoveConflict | Self::Store => (FOLLOWER, "store"),
            Self::Redirect => (REPLICATION, "take_request"),
            Self::AskBeforehand => (ROLE, "become_pre_candidate"),
            Self::WouldVote => (ELECTION, "answer_pre_vote"),
            Self::StickToLeader => (ELECTION, "sticks_to_leader"),
            Self::StepDown | Self::LeadOn => (LEADERSHIP, "check_deadlines"),
            Self::HandOver => (LEADERSHIP, "transfer"),
            Self::CampaignNow => (LEADERSHIP, "continue_transfer"),
            Self::ChangeMembers => (MEMBERSHIP, "change_to"),
            Self::CommitMembers => (APPLY, "advance_commit"),
            Self::CatchUp => (MEMBERSHIP, "continue_catch_up"),
            Self::LeaveCluster => (MEMBERSHIP, "settle_membership"),
            Self::RefuseInstruction => (MEMBERSHIP, "may_change"),
            Self::TakeSnapshot => (INSTALL, "take_snapshot"),
            Self::SendSnapshot => (INSTALL, "send_snapshot"),
            Self::InstallSnapshot => (INSTALL, "install_snapshot"),
            Self::StopStreaming => (REPLICATION, "hear_conflict"),
            Self::HoldRead | Self::ServeOnLease => (READS, "hold_read"),
            Self::ServeRead => (READS, "serve_reads"),
            Self::SkipRepeated => (APPLY, "apply_entry"),
            Self::AskAgain => ("client.rs", "retry"),
        }
    }
}

/// Returns the section of the paper that an event belongs to, if any: that of its rule, or else the
/// one that covers its message or timer. A choice has no section.
#[must_use]
pub fn section_of(event: &Event) -> Option<&'static str> {
    if let Some(rule) = Rule::of(event) {
        return Some(rule.section());
    }
    match &event.what {
        EventKind::Delivered { message, .. }
        | EventKind::Lost { message, .. }
        | EventKind::Sent { message, .. } => Some(match message_kind(message) {
            MessageKind::VoteRequest
            | MessageKind::VoteGranted
            | MessageKind::VoteRefused
            | MessageKind::Heartbeat => Rule::Vote.section(),
            MessageKind::PreVoteRequest
            | MessageKind::PreVoteGranted
            | MessageKind::PreVoteRefused => Rule::AskBeforehand.section(),
            MessageKind::TimeoutNow => Rule::CampaignNow.section(),
            MessageKind::Snapshot => Rule::SendSnapshot.section(),
            MessageKind::Entries | MessageKind::Accepted | MessageKind::Refused => {
                Rule::Store.section()
            }
            MessageKind::Request | MessageKind::Answer | MessageKind::Redirect => {
                Rule::Redirect.section()
            }
            // Messages of other protocols have no section in the Raft paper.
            _ => return None,
        }),
        EventKind::TimedOut(Timer::Election | Timer::Heartbeat) => Some(Rule::Heartbeat.section()),
        EventKind::Noted(note) => Some(Rule::of_note(note).unwrap_or(Rule::Redirect).section()),
        // Timers of other protocols have no section in the Raft paper.
        EventKind::TimedOut(
            Timer::Silence | Timer::Probe | Timer::OtherProbe | Timer::Lodged(_),
        ) => None,
        EventKind::TimedOut(_) => Some(Rule::Redirect.section()),
        EventKind::Started => Some(Rule::StandForElection.section()),
        EventKind::Synced | EventKind::Persisted => Some(Rule::Persist.section()),
        EventKind::Queued | EventKind::Chosen(_) | EventKind::Ignored(..) => None,
        EventKind::Connected { .. }
        | EventKind::Disconnected { .. }
        | EventKind::Unanswered { .. } => None,
    }
}
