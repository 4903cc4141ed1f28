//! Raft's rules (figure 2), in our own words.

use lockstep_core::lab::cluster::Rule;

use crate::shared::words::{Language, say, tr};

impl Language {
    #[must_use]
    pub fn rule(self, rule: Rule) -> &'static str {
        match rule {
            Rule::Apply => tr!(self, "Apply committed entries in order."),
            Rule::HigherTerm => {
                tr!(self, "On seeing a higher term: adopt it and become a follower.")
            }
            Rule::Persist => tr!(self, "Save term, vote and log to disk before sending messages."),
            Rule::Redirect => tr!(self, "Not the leader: redirect the client."),
            Rule::StandForElection => {
                tr!(self, "Election timer expires: start a new term and vote for itself.")
            }
            Rule::AskForVotes => tr!(self, "A candidate requests votes from all servers."),
            Rule::WinElection => {
                tr!(self, "Majority of votes: become leader.")
            }
            Rule::FollowLeader => tr!(self, "Message from this term's leader: follow it."),
            Rule::Heartbeat => tr!(self, "Send heartbeats to prevent new elections."),
            Rule::TakeCommand => tr!(self, "Client command: append it to the log."),
            Rule::SendEntries => tr!(self, "A follower is missing entries: send them."),
            Rule::Advance => tr!(self, "A follower acknowledges: record how far its log matches."),
            Rule::BackUp => tr!(self, "A follower's log differs: back up and retry."),
            Rule::Commit => tr!(self, "A majority stores an entry from this term: commit it."),
            Rule::DoNotCountOldTerm => tr!(self, "Copies of an older term's entry do not count."),
            Rule::RefuseOldCandidate => {
                tr!(self, "Stale term: reject.")
            }
            Rule::RefuseSecondVote => tr!(self, "Already voted for another this term: reject."),
            Rule::RefuseStaleLog => tr!(self, "The candidate's log is behind: reject."),
            Rule::Vote => tr!(
                self,
                "No other vote this term, and the candidate's log is not behind: grant the vote.",
            ),
            Rule::RefuseOldLeader => tr!(self, "The leader's term is stale: reject."),
            Rule::RefuseGap => tr!(self, "The previous entry does not match: reject."),
            Rule::RemoveConflict => tr!(self, "An entry conflicts: remove it and all later ones."),
            Rule::Store => tr!(self, "Append new entries."),
            Rule::AskBeforehand => tr!(self, "Election timer expires: hold a pre-vote first."),
            Rule::WouldVote => tr!(self, "Would vote: grant the pre-vote, keep the term."),
            Rule::StickToLeader => tr!(self, "The leader is still active: grant no votes."),
            Rule::StepDown => tr!(self, "No contact with a majority: step down."),
            Rule::HandOver => tr!(
                self,
                "Leadership transfer: stop taking commands, bring the successor up to date.",
            ),
            Rule::CampaignNow => {
                tr!(self, "The successor is up to date: tell it to start an election.")
            }
            Rule::LeadOn => tr!(self, "Transfer times out: stay leader."),
            Rule::ChangeMembers => tr!(self, "A membership entry takes effect once it is stored."),
            Rule::CommitMembers => {
                tr!(self, "Membership change committed: the next one may start.")
            }
            Rule::CatchUp => tr!(
                self,
                "A new server votes once it catches up; if it never does, it is left out.",
            ),
            Rule::LeaveCluster => tr!(self, "Its own removal is committed: step down."),
            Rule::RefuseInstruction => {
                tr!(self, "Not the leader, a change in progress, or no commit this term: reject.")
            }
            Rule::TakeSnapshot => {
                tr!(self, "Enough entries applied: take a snapshot and drop them.")
            }
            Rule::SendSnapshot => {
                tr!(self, "A follower needs dropped entries: send the snapshot.")
            }
            Rule::InstallSnapshot => {
                tr!(self, "A snapshot arrives: replace the entries it covers, unless it is stale.")
            }
            Rule::StopStreaming => {
                tr!(self, "A batch is lost: send one at a time until logs match.")
            }
            Rule::HoldRead => tr!(self, "Read: wait for a majority to confirm leadership."),
            Rule::ServeRead => tr!(self, "Majority confirmed and state up to date: answer."),
            Rule::ServeOnLease => tr!(self, "The lease is valid: answer without asking."),
            Rule::SkipRepeated => tr!(self, "Duplicate command: return the saved answer."),
            Rule::AskAgain => tr!(self, "A client that gets no answer retries."),
        }
    }

    /// Cites a section of the paper or of the dissertation.
    #[must_use]
    pub fn section(self, section: &str) -> String {
        match section.strip_prefix("diss. ") {
            Some(section) => say!(self, "diss. §{section}"),
            None => format!("§{section}"),
        }
    }
}
