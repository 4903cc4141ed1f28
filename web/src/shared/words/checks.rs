//! The names and meanings of checks, and the reasons why one does not apply.

use lockstep_core::check::raft::RaftCheck;
use lockstep_core::check::{Assumption, Check};

use crate::shared::words::{Language, tr, words};

impl Language {
    #[must_use]
    pub fn check(self, check: Check) -> &'static str {
        words(check.lab()).check(self, check)[0]
    }

    #[must_use]
    pub fn check_meaning(self, check: Check) -> &'static str {
        words(check.lab()).check(self, check)[1]
    }

    /// Returns the name and the meaning of a check of Raft.
    pub(crate) fn raft_check(self, check: RaftCheck) -> [&'static str; 2] {
        match check {
            RaftCheck::ElectionSafety => {
                [tr!(self, "Election safety"), tr!(self, "Each term has at most one leader. §5.2")]
            }
            RaftCheck::LeaderAppendOnly => [
                tr!(self, "Leader append-only"),
                tr!(self, "While a server leads, its log only grows. §5.3"),
            ],
            RaftCheck::LogMatching => [
                tr!(self, "Log matching"),
                tr!(self, "If two logs share an entry, all earlier entries match too. §5.3"),
            ],
            RaftCheck::LeaderCompleteness => [
                tr!(self, "Leader completeness"),
                tr!(self, "A committed entry is in the log of every later leader. §5.4"),
            ],
            RaftCheck::StateMachineSafety => [
                tr!(self, "State machine safety"),
                tr!(self, "No two servers apply different entries at the same index. §5.4.3"),
            ],
            RaftCheck::LeaderElected => [
                tr!(self, "A leader was elected"),
                tr!(self, "Without a leader, the other checks prove little."),
            ],
            RaftCheck::EntryCommitted => [
                tr!(self, "An entry was committed"),
                tr!(self, "The cluster agreed on at least one entry."),
            ],
            RaftCheck::LeaderStickiness => [
                tr!(self, "Leader stickiness"),
                tr!(
                    self,
                    "While a leader can reach a majority, no other server is elected, except by \
                     leadership transfer. Dissertation §4.2.3",
                ),
            ],
            RaftCheck::CommitMonotonic => [
                tr!(self, "Commit index never goes back"),
                tr!(
                    self,
                    "A server's commit index never decreases while the server is up. Figure 2",
                ),
            ],
            RaftCheck::SessionExactness => [
                tr!(self, "Session exactness"),
                tr!(self, "No client command is applied twice or skipped. Dissertation §6.3"),
            ],
            RaftCheck::ReadFreshness => [
                tr!(self, "Read freshness"),
                tr!(
                    self,
                    "A read that bypasses the log sees everything committed before the read began. \
                     Dissertation §6.4",
                ),
            ],
            RaftCheck::ConfigurationSafety => [
                tr!(self, "Configuration safety"),
                tr!(
                    self,
                    "Every quorum that elects or commits overlaps every quorum of the latest \
                     committed configuration. Dissertation §4",
                ),
            ],
            RaftCheck::Liveness => [
                tr!(self, "Liveness"),
                tr!(
                    self,
                    "Once faults stop and all members are up, within 30 election timeouts they all \
                     follow one leader that commits. Not checked while a member is down. §5.6",
                ),
            ],
            RaftCheck::LinearizableHistory => {
                [self.linearizability(), self.linearizability_meaning()]
            }
            RaftCheck::MajorityDecides => [
                tr!(self, "A majority decides"),
                tr!(
                    self,
                    "Every leader has a majority of the votes, and every committed entry is on a \
                     majority of the disks. §5.2, §5.3",
                ),
            ],
            RaftCheck::LeaderStays => [
                tr!(self, "The leader stays"),
                tr!(
                    self,
                    "Once all servers follow one leader and no messages are lost, no other server \
                     is elected. §5.2",
                ),
            ],
            RaftCheck::ChangeFinished => [
                tr!(self, "Member changes finish"),
                tr!(
                    self,
                    "Once the cluster is stable, every membership change completes and the joint \
                     configuration ends. Dissertation §4.3",
                ),
            ],
            RaftCheck::AllApply => [
                tr!(self, "Committed entries are applied"),
                tr!(
                    self,
                    "Once the cluster is stable, every server that stores a committed entry \
                     applies it. Figure 2",
                ),
            ],
            RaftCheck::RequestsAnswered => [
                tr!(self, "Requests are answered"),
                tr!(
                    self,
                    "Once the cluster is stable and no messages are lost, every client gets an \
                     answer. §8",
                ),
            ],
            RaftCheck::PromisesStored => [
                tr!(self, "Promises are on disk"),
                tr!(
                    self,
                    "A server writes its vote to disk before granting it, and entries before \
                     acknowledging them. Figure 2",
                ),
            ],
            RaftCheck::ReadConfirmed => [
                tr!(self, "Reads are confirmed"),
                tr!(
                    self,
                    "A read that bypasses the log is answered only under a lease, or after a \
                     majority has confirmed the leader since the read began. Dissertation §6.4",
                ),
            ],
            RaftCheck::TimeoutsKept => [
                tr!(self, "Timeouts are obeyed"),
                tr!(
                    self,
                    "A leader sends heartbeats to every member. A server resets its election timer \
                     when it hears from the leader or grants a vote, and only then. §5.2",
                ),
            ],
            RaftCheck::PreVoteFirst => [
                tr!(self, "No term without a campaign"),
                tr!(
                    self,
                    "A new term starts only with a campaign. With PreVote, a majority must first \
                     be willing to vote. Dissertation §9.6",
                ),
            ],
            RaftCheck::LeaderResigns => [
                tr!(self, "The leader steps down"),
                tr!(
                    self,
                    "A leader steps down when it is no longer a voter or, with CheckQuorum, when \
                     it cannot reach a majority. Dissertation §4.2.2, §6.2",
                ),
            ],
            RaftCheck::TransferEnds => [
                tr!(self, "Transfers end"),
                tr!(
                    self,
                    "In a leadership transfer, the successor has the full log and campaigns at \
                     once, or the leader aborts the transfer. Dissertation §3.10",
                ),
            ],
            RaftCheck::ChangeAsAsked => [
                tr!(self, "Members change as asked"),
                tr!(
                    self,
                    "The cluster ends up with the requested members. With catch-up, a new server \
                     votes only once it has the log. Dissertation §4.2.1",
                ),
            ],
            RaftCheck::MajoritySuffices => [
                tr!(self, "A majority is enough"),
                tr!(
                    self,
                    "While a minority stays down and nothing else goes wrong, the others elect a \
                     leader, commit and answer. No server withholds a vote that it is free to \
                     give. §2",
                ),
            ],
            RaftCheck::TimeoutFollowsNetwork => [
                tr!(self, "Timeouts follow the network"),
                tr!(
                    self,
                    "A tuned timeout is the mean round trip of this term plus two standard \
                     deviations. It holds two heartbeats, or more if some are lost. Dynatune",
                ),
            ],
        }
    }

    /// Says which assumption of a check the run has violated.
    #[must_use]
    pub fn assumption(self, assumption: Assumption) -> &'static str {
        match assumption {
            Assumption::SessionsOff => {
                tr!(self, "This check needs client sessions, which were off.")
            }
            Assumption::KnownOrdersOff => tr!(
                self,
                "This check needs the store to recognize repeated orders, and that was off.",
            ),
            Assumption::EffectsOnceOff => tr!(
                self,
                "This check needs the post office to recognize repeated orders, and that was off.",
            ),
            Assumption::OrderAbandoned => {
                tr!(self, "An order was sold but never queued: its shop crashed or gave up.")
            }
            Assumption::DeadLetter => {
                tr!(self, "The queue gave up on a message after too many deliveries.")
            }
            Assumption::SettingsChanged => {
                tr!(self, "This check applies only with settings close to the defaults.")
            }
            Assumption::TooManyFaults => {
                tr!(self, "There were more faults than this check allows.")
            }
            Assumption::OtherWork => tr!(self, "Other work held up the orders."),
            Assumption::CheckQuorumOff => {
                tr!(self, "This check needs CheckQuorum, which was off.")
            }
            Assumption::ClocksStray => tr!(
                self,
                "This check needs accurate clocks, but a clock jumped or drifted too far, or a \
                 timer was forced to expire early.",
            ),
            Assumption::NetworkLossy => {
                tr!(self, "The network loses or reorders too many messages.")
            }
            Assumption::NetworkSlow => {
                tr!(self, "The network is too slow: messages can miss their deadlines.")
            }
            Assumption::DisksSlow => tr!(
                self,
                "The disks are too slow: messages wait for writes and can miss the timeouts.",
            ),
            Assumption::TimeoutsTight => tr!(
                self,
                "The election timeouts are too close to each other, or to the heartbeat interval.",
            ),
            Assumption::FencingOff => tr!(self, "This check needs fencing, which was off."),
            Assumption::GraphsApart => tr!(
                self,
                "This check needs a single wait-for graph, but its parts are collected at \
                 different times.",
            ),
            Assumption::NoDetection => tr!(
                self,
                "This check needs cycle detection, but this run handles deadlocks another way.",
            ),
            Assumption::CollectorGone => tr!(
                self,
                "A deadlock across two lock tables persists: the collector is down, paused or cut \
                 off.",
            ),
            Assumption::DisksDestroyed => tr!(
                self,
                "A disk was destroyed, so its node lost data that it had promised to keep.",
            ),
            Assumption::NoMajority => {
                tr!(self, "A deadlock persists: no majority is available to break it.")
            }
            Assumption::LinksDisorderly => {
                tr!(self, "This check needs links that neither lose nor reorder messages.")
            }
            Assumption::NodesFailed => {
                tr!(self, "A required node crashed, was paused or was cut off.")
            }
            Assumption::ConnectionBroken => {
                tr!(self, "A connection broke, and the messages on it were lost.")
            }
            Assumption::QuorumsDisjoint => {
                tr!(self, "The quorums of the two phases are so small that they need not overlap.")
            }
            Assumption::BackoffOff => {
                tr!(self, "Backoff was off, so proposers can overtake each other forever.")
            }
            Assumption::WrongSuspicion => {
                tr!(self, "A node that was still running was taken for crashed.")
            }
            Assumption::CoordinatorDown => {
                tr!(self, "The coordinator is down, and no other node knows its decision.")
            }
            Assumption::TooManyLiars => {
                tr!(self, "The protocol does not allow for so many lying servers.")
            }
            Assumption::LocalReads => tr!(
                self,
                "Reads are local: any member answers from its own copy, which may be stale.",
            ),
            Assumption::TimeoutsTuned => {
                tr!(self, "Tuned timeouts can expire while the leader is healthy or holds a lease.")
            }
            Assumption::NoRoute => {
                tr!(self, "Two nodes could not reach each other, not even through a machine.")
            }
            Assumption::QuorumsSmall => tr!(
                self,
                "R + W was at most N, so a read could miss every replica that has a write.",
            ),
            Assumption::SloppyQuorum => {
                tr!(self, "Fallbacks counted towards quorums, so two quorums need not overlap.")
            }
            Assumption::NoWriteBack => tr!(
                self,
                "Reads did not wait for their write-back, so a later read could return an older \
                 value.",
            ),
            Assumption::ClockVersions => {
                tr!(self, "Versions come from clocks, which does not promise linearizability.")
            }
            Assumption::Siblings => tr!(
                self,
                "Version vectors keep concurrent writes side by side, which a single copy would \
                 not.",
            ),
            Assumption::AntiEntropyOff => tr!(
                self,
                "Anti-entropy was off, so a replica may never get a write that it has missed.",
            ),
            Assumption::Overloaded => tr!(
                self,
                "The servers got more work than they could do, and the late work waited behind it.",
            ),
            Assumption::Manual => tr!(
                self,
                "The run is led by hand, so messages and timers can wait for any length of time.",
            ),
            Assumption::ClientsImpatient => tr!(
                self,
                "The request timeout is too short: clients give up before they can be served.",
            ),
            Assumption::OffRing => {
                tr!(self, "Only brokers that were off the ring knew about the message.")
            }
            Assumption::LinesLost => tr!(
                self,
                "A failed node's writes were lost, and the line's home reported the loss.",
            ),
            Assumption::LeasesShort => {
                tr!(self, "This check needs leases that last longer than a renewal takes.")
            }
            Assumption::LeasesSwitched => tr!(
                self,
                "This check does not allow switching leases on or off during an operation.",
            ),
            Assumption::SyncLate => {
                tr!(self, "This check needs writes to reach the disk before they are acknowledged.")
            }
            Assumption::RingOutdated => tr!(
                self,
                "A broker used an old ring: it had not yet received the new one, or not saved it \
                 to disk.",
            ),
            Assumption::OrderOff => {
                tr!(self, "This check needs ordering within groups to stay on for the whole run.")
            }
            Assumption::LoadsBounded => tr!(
                self,
                "With bounded loads, a message can end up on a broker where no node looks for it.",
            ),
            Assumption::AgeIgnored => tr!(
                self,
                "This check needs a policy that never aborts the oldest transaction. This policy \
                 may abort it.",
            ),
            Assumption::PlacedByCount => tr!(
                self,
                "Placement depended on the number of brokers (modulo, jump): when one joined or \
                 left, other brokers' messages moved too.",
            ),
            Assumption::NoFullSyncs => tr!(
                self,
                "This check needs full syncs, which were off: two nodes that have declared each \
                 other failed never learn that both are up.",
            ),
            Assumption::BeatsRare => {
                tr!(self, "This check needs three heartbeats per timeout, but fewer were sent.")
            }
            Assumption::Unpromised => tr!(self, "Nothing in this run guarantees this property."),
        }
    }
}
