//! Records what each server has received, and when, from the delivered messages.
//!
//! Servers keep similar state to count votes and replicas. The checks keep their own, so that they
//! detect a server that miscounts.
//!
//! A vote or entry that a reply confirms must already be on its sender's disk (figure 2).

use lockstep_kernel::clock::TRUE_RATE_PPM;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::{Flight, World};

use super::liveness::agree;
use super::tuning::Echoes;
use crate::check::MAX_DRIFT_PPM;
use crate::raft::ClusterNode;
use crate::raft::log::{Index, Term};
use crate::raft::message::{AppendResult, Message};
use crate::raft::server::{Durable, MAX_SERVERS, PerServer, Server};
use crate::raft::state_machine::StateMachine;

/// A summary of one peer's messages to a server. Times are in microseconds on the simulator's
/// clock.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Heard {
    /// The highest term for which the peer was free to grant a pre-vote: the request reached it
    /// while it was not leading and had not recently heard from a leader.
    pub would_vote: Term,
    /// The highest term for which the peer has granted a pre-vote.
    pub pre_voted: Term,
    /// The last term in which the peer has granted its vote.
    pub voted: Term,
    /// The last term in which the peer has replied to this server as its leader.
    pub followed: Term,
    /// The latest send time of the peer's replies to this server as its leader. `came_us` is the
    /// time at which the last reply arrived.
    pub sent_us: u64,
    pub came_us: u64,
    /// The highest index that the peer has acknowledged in that term.
    pub matched: Index,
}

/// The meaning of a message to the server that handles it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Told {
    /// A message from a leader of the current or a later term.
    Leader,
    /// A candidate's request for a vote in `term`.
    VoteWanted {
        by: NodeId,
        term: Term,
        /// Whether the election is part of a leadership transfer.
        is_transfer: bool,
        /// Whether the candidate's log is at least as up to date as the receiver's (§5.4.1).
        is_fit: bool,
    },
    /// A request from the leader of a term to campaign at once (dissertation §3.10).
    TakeOver(NodeId, Term),
    /// A message of a kind that most runs never see. All such kinds share this variant for speed:
    /// an ordinary step rules them out with one test.
    Rare(NodeId, Rare),
    Other,
}

/// A message that needs a check of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rare {
    /// A reply that confirms a vote, or the log up to an index, that is not on its sender's disk.
    Unstored(Option<Index>),
    /// A timed heartbeat from a leader of the current or a later term.
    TimedHeartbeat,
    /// An echo: a follower's reply to a timed heartbeat, from which the leader measures a round
    /// trip.
    Echo,
}

/// The record of the messages that all servers have received.
#[derive(Clone, Debug)]
pub(super) struct Hearing {
    /// Indexed by receiver, then by sender.
    heard: Vec<PerServer<Heard>>,
    /// The true time at which each server last heard from a leader, in microseconds.
    leader_us: PerServer<Option<u64>>,
    /// The last tuned timeout that each server received; 0 for none.
    tuned_us: PerServer<u64>,
    /// The round trips, once an echo has arrived.
    pub echoes: Option<Box<Echoes>>,
}

impl Hearing {
    /// Creates an empty record for `servers`.
    pub(super) fn of(servers: NodeSet) -> Self {
        let count = servers.iter().take(MAX_SERVERS).last().map_or(0, |last| last.index() + 1);
        Self {
            heard: vec![PerServer::default(); count.min(MAX_SERVERS)],
            leader_us: PerServer::default(),
            tuned_us: PerServer::default(),
            echoes: None,
        }
    }

    /// Returns the summary of the messages from `from` to `server`.
    pub(super) fn heard(&self, server: NodeId, from: NodeId) -> &Heard {
        &self.heard[server.index()][from.index()]
    }

    /// Returns `server` and those of its peers whose summary satisfies `is_so`.
    pub(super) fn with<S: StateMachine>(
        &self,
        server: &Server<S>,
        is_so: impl Fn(&Heard) -> bool,
    ) -> NodeSet {
        let all = (0..server.settings().servers).map(NodeId).zip(&self.heard[server.id().index()]);
        all.filter(|(_, heard)| is_so(heard))
            .fold(NodeSet::of(server.id()), |set, (other, _)| set.with(other))
    }

    /// Returns the servers that have heard from a leader at or after `since_us`.
    pub(super) fn led_since(&self, since_us: u64) -> NodeSet {
        let all = (0..).map(NodeId).zip(self.leader_us);
        all.filter(|(_, heard_us)| *heard_us >= Some(since_us)).map(|(server, _)| server).collect()
    }

    /// Returns the tuned timeout that a server was sent last, if any.
    pub(super) fn tuned_us(&self, server: NodeId) -> Option<u64> {
        Some(self.tuned_us[server.index()]).filter(|timeout_us| *timeout_us > 0)
    }

    /// Tells whether `server` has heard from a leader within the minimum election timeout, even by
    /// a slightly fast clock.
    pub(super) fn hears_leader<S: StateMachine>(&self, server: &Server<S>, now_us: u64) -> bool {
        let shortest_us = self.tuned_us(server.id()).unwrap_or(server.settings().election_min_us);
        let refusal_us = shortest_us.saturating_sub(1);
        let refusal_us = refusal_us * TRUE_RATE_PPM / (TRUE_RATE_PPM + MAX_DRIFT_PPM);
        self.leader_us[server.id().index()].is_some_and(|heard_us| now_us - heard_us < refusal_us)
    }

    /// Forgets that `server` heard from a leader. Called when it is down with no term on its disk,
    /// which means that it has replied to no leader.
    pub(super) const fn forget_leader(&mut self, server: NodeId) {
        self.leader_us[server.index()] = None;
    }

    /// Records and classifies a message that `server` is about to handle.
    pub(super) fn before_step<S: StateMachine>(
        &mut self,
        server: &Server<S>,
        flight: &Flight<Message<S>>,
        world: &World<ClusterNode<S>>,
    ) -> Told {
        let (own, from, now_us) = (server.id(), flight.id.from, world.now_us());
        let current = server.current_term();
        let confirmed = |index, is_there: &dyn Fn(&Durable<S>) -> bool| {
            // A sender that has reached a later term may have replaced that vote or entry.
            let is_stored = |disk: &Durable<S>| {
                disk.current_term > current || disk.current_term == current && is_there(disk)
            };
            let disk = world.node(from).disk.synced().server();
            if disk.is_some_and(is_stored) {
                Told::Other
            } else {
                Told::Rare(from, Rare::Unstored(index))
            }
        };
        match flight.message {
            Message::AppendEntries { term, .. } | Message::InstallSnapshot { term, .. }
                if term >= current =>
            {
                self.leader_us[own.index()] = Some(now_us);
                return Told::Leader;
            }
            Message::Appended { term, result, .. } if term == current && server.is_leader() => {
                let heard = &mut self.heard[own.index()][from.index()];
                if heard.followed != term {
                    (heard.followed, heard.matched) = (term, 0);
                }
                (heard.sent_us, heard.came_us) = (heard.sent_us.max(flight.sent_us), now_us);
                if let AppendResult::Matched(index) = result
                    && index > heard.matched
                {
                    heard.matched = index;
                    return confirmed(Some(index), &|disk| agree(&disk.log, server.log(), index));
                }
            }
            Message::RequestVote { term, transfer, last_log_term, last_log_index } => {
                let log = server.log();
                let is_fit = (last_log_term, last_log_index) >= (log.last_term(), log.last_index());
                return Told::VoteWanted { by: from, term, is_transfer: transfer, is_fit };
            }
            Message::Vote { request_term, granted: true, .. } if request_term == current => {
                self.heard[own.index()][from.index()].voted = current;
                return confirmed(None, &|disk| disk.voted_for == Some(own));
            }
            Message::PreVote { term, .. }
                if !server.is_leader() && !self.hears_leader(server, now_us) =>
            {
                let heard = &mut self.heard[from.index()][own.index()];
                heard.would_vote = heard.would_vote.max(term);
            }
            Message::PreVoteAnswer { request_term, granted: true, .. } => {
                let heard = &mut self.heard[own.index()][from.index()];
                heard.pre_voted = heard.pre_voted.max(request_term);
            }
            Message::TimeoutNow { term } if term >= current => return Told::TakeOver(from, term),
            Message::TimedHeartbeat { .. } | Message::Echo { .. } => {
                return self.before_timed(server, flight, world);
            }
            _ => {}
        }
        Told::Other
    }

    /// Records a timed heartbeat or an echo that a server is about to handle.
    #[cold]
    fn before_timed<S: StateMachine>(
        &mut self,
        server: &Server<S>,
        flight: &Flight<Message<S>>,
        world: &World<ClusterNode<S>>,
    ) -> Told {
        let (own, from, now_us) = (server.id(), flight.id.from, world.now_us());
        let current = server.current_term();
        match flight.message {
            Message::TimedHeartbeat { term, timeout_us, .. } if term >= current => {
                let is_tuned = server.settings().features.tuned_timeouts;
                self.leader_us[own.index()] = Some(now_us);
                self.tuned_us[own.index()] = if is_tuned { timeout_us } else { 0 };
                Told::Rare(from, Rare::TimedHeartbeat)
            }
            Message::Echo { term, number, sent_us } if term == current && server.is_leader() => {
                let round_trip_us = world.node(own).clock.steady_us(now_us).saturating_sub(sent_us);
                let echoes = self.echoes.get_or_insert_default();
                let is_recorded = echoes.record((term, from), number, round_trip_us);
                if is_recorded { Told::Rare(from, Rare::Echo) } else { Told::Other }
            }
            _ => Told::Other,
        }
    }
}
