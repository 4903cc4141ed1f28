//! The view of a Raft server: the state in figure 2 of the paper, and its extensions.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::{Node, World};
use serde::Serialize;

use super::leader::{
    ReadView, SessionView, SnapshotView, reads_view, sessions_view, snapshot_view,
};
use super::members::{EntryContent, MembersView, content, members_view};
use crate::lab::machine::AnyStateMachine;
use crate::lab::{Names, NodeName};
use crate::raft::ClusterNode;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Index, Term};
use crate::raft::membership::Target;
use crate::raft::participant::Timer;
use crate::raft::server::{Ballot, Role, Server};

/// A server's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum RoleView {
    /// A follower.
    Follower,
    /// A candidate, which asks for votes.
    Candidate,
    /// A leader.
    Leader,
    /// A pre-candidate, which asks for pre-votes.
    PreCandidate,
}

/// A running timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Countdown {
    /// The time at which it was set, in microseconds.
    pub set_us: u64,
    /// The time at which it expires, in microseconds.
    pub due_us: u64,
}

/// A log entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct EntryView {
    /// The entry's index in the log.
    pub index: Index,
    /// The term in which a leader created the entry.
    pub term: Term,
    /// The entry's content.
    pub operation: EntryContent,
    /// The client that requested the entry, and its request number.
    #[serde(skip)]
    pub asked: Option<(NodeName, u64)>,
    /// Whether this server knows it to be committed.
    pub committed: bool,
}

/// A leader's replication state for another server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct PeerView {
    /// The server's name.
    pub name: NodeName,
    /// The next entry to send to it.
    pub next_index: Index,
    /// The last index up to which it has confirmed the leader's log.
    pub match_index: Index,
    /// Whether entries to it, or its reply, are in flight.
    pub awaiting: bool,
    /// The time of its last reply, on the leader's clock, in microseconds.
    pub heard_us: Option<u64>,
    /// Whether batches are sent to it without waiting for answers.
    pub streaming: bool,
    /// The number of batches in flight while streaming.
    pub in_flight: u64,
    /// Whether it needs entries that the leader has compacted, and so is sent a snapshot.
    pub needs_snapshot: bool,
}

/// A server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ServerView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Its name.
    pub name: NodeName,
    /// Whether it is up.
    pub up: bool,
    /// Whether it is paused.
    pub paused: bool,
    /// Whether it follows the protocol, that is, has no planted bug.
    #[serde(skip)]
    pub sound: bool,
    /// Its role.
    pub role: RoleView,
    /// The time at which it took this role, on its own clock, in microseconds.
    pub role_since_us: u64,
    /// Its term.
    pub current_term: Term,
    /// The candidate that it voted for in that term.
    pub voted_for: Option<NodeName>,
    /// The leader that it follows.
    pub leader: Option<NodeName>,
    /// A candidate's number of votes; 0 for a follower or leader. In a joint configuration, the
    /// votes in the half that is further from its majority.
    pub votes: u8,
    /// The size of a majority of the same voters.
    pub majority: u8,
    /// The highest index it knows to be committed.
    pub commit_index: Index,
    /// The highest index it has applied.
    pub last_applied: Index,
    /// The index of its last entry.
    pub last_index: Index,
    /// The term of its last entry.
    pub last_term: Term,
    /// The entries of its log that are within the view's window.
    pub log: Vec<EntryView>,
    /// The voters in the latest configuration in its log.
    pub configuration: Vec<NodeName>,
    /// All members of that configuration, including outgoing voters and learners.
    pub members: MembersView,
    /// Whether that configuration is known to be committed.
    pub members_committed: bool,
    /// The index of the first entry in its log, or of the next entry if the log is empty.
    pub first_index: Index,
    /// The snapshot that replaces the entries before `first_index`.
    pub snapshot: Option<SnapshotView>,
    /// Its client sessions.
    pub sessions: Vec<SessionView>,
    /// The number of commands that its state machine has executed.
    pub effects: u64,
    /// For a leader: the target of its leadership transfer.
    pub transfer: Option<NodeName>,
    /// For a leader: the requested membership, while new servers are catching up.
    pub target: Option<MembersView>,
    /// For a leader with a lease: the remaining time, in microseconds of its own clock.
    pub lease_left_us: Option<u64>,
    /// The full duration of a lease, in microseconds.
    pub lease_us: u64,
    /// For a leader: its pending reads.
    pub reads: Vec<ReadView>,
    /// For a leader: the replication state of each other member.
    pub peers: Vec<PeerView>,
    /// Its election timer.
    pub election: Option<Countdown>,
    /// For a follower: the tuned timeout that its election timer is drawn from, in microseconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tuned_timeout_us: Option<u64>,
    /// For a leader that tunes timeouts: the interval of its timed heartbeats, on its own clock, in
    /// microseconds.
    #[serde(skip)]
    pub timed_interval_us: Option<u64>,
    /// Its heartbeat timer.
    pub heartbeat: Option<Countdown>,
    /// Whether it has writes that are not synced to disk yet.
    pub syncing: bool,
    /// Its clock's rate, in parts per million of true time.
    pub clock_rate_ppm: u64,
    /// The key-value pairs in its state machine.
    pub store: Vec<(String, String)>,
}

/// A node, with its number and its name.
pub(crate) type Named<'a> = (NodeId, NodeName, &'a Node<ClusterNode<AnyStateMachine>>);

pub(crate) fn server_view(
    world: &World<ClusterNode<AnyStateMachine>>,
    names: Names,
    (id, name, node): Named<'_>,
    server: &Server<AnyStateMachine>,
    first_index: Index,
) -> ServerView {
    let (role, granted, peers) = role_view(server, names);
    let (log, leading) = (server.log(), server.leading());
    let members = members_view(server.configuration());
    let grants = |name| names.id(name).is_some_and(|voter| granted.contains(voter));
    let (votes, majority) = members.tally(grants);
    ServerView {
        node: id,
        name,
        up: node.up,
        paused: node.paused,
        sound: server.is_sound(),
        role,
        role_since_us: server.role_since_us(),
        current_term: server.current_term(),
        voted_for: server.durable().voted_for.map(|to| names.name(to)),
        leader: server.leader().map(|leader| names.name(leader)),
        votes,
        majority,
        commit_index: server.commit_index(),
        last_applied: server.last_applied(),
        last_index: log.last_index(),
        last_term: log.last_term(),
        log: (first_index..=log.last_index())
            .filter_map(|index| entry_view(server, names, index))
            .collect(),
        configuration: members.voters.clone(),
        members,
        members_committed: log.configuration_index() <= server.commit_index(),
        first_index: log.first_index(),
        snapshot: server.snapshot().map(snapshot_view),
        sessions: sessions_view(server, names),
        effects: server.effects(),
        transfer: leading.transfer.map(|transfer| names.name(transfer.to)),
        target: leading.target.map(|target| {
            let Target { voters, learners, .. } = target;
            members_view(&Configuration { learners, ..Configuration::of(voters) })
        }),
        lease_left_us: server
            .lease_until_us()
            .map(|until_us| until_us.saturating_sub(node.clock.shows_us(world.now_us()))),
        lease_us: server.settings().lease_us(),
        reads: reads_view(server, names),
        peers,
        election: countdown(world, id, Timer::Election),
        tuned_timeout_us: server.tuned_timeout_us(),
        timed_interval_us: server
            .measured()
            .filter(|_| server.is_leader())
            .map(|_| server.timed_interval_us()),
        heartbeat: countdown(world, id, Timer::Heartbeat),
        syncing: node.disk.is_behind(),
        clock_rate_ppm: node.clock.rate_ppm(),
        store: server.machine().store().map_or_else(Vec::new, |store| {
            store.iter().map(|(key, value)| (key.to_string(), value.to_string())).collect()
        }),
    }
}

/// Returns a node's timer, if it is running.
#[must_use]
pub fn countdown(
    world: &World<ClusterNode<AnyStateMachine>>,
    node: NodeId,
    timer: Timer,
) -> Option<Countdown> {
    let timer = world.timer(node, timer)?;
    Some(Countdown { set_us: timer.set_us, due_us: timer.due_us })
}

/// Builds the view of a log entry.
pub fn entry_view(
    server: &Server<AnyStateMachine>,
    names: Names,
    index: Index,
) -> Option<EntryView> {
    let entry = server.log().entry(index)?;
    Some(EntryView {
        index,
        term: entry.term,
        operation: content(entry, names),
        asked: entry.proposal.client.map(|node| (names.name(node), entry.proposal.request)),
        committed: index <= server.commit_index(),
    })
}

fn granted(ballots: &[Option<Ballot>]) -> NodeSet {
    let granted = |ballot: &Option<Ballot>| ballot.is_some_and(|ballot| ballot.granted);
    (0..).map(NodeId).zip(ballots).filter(|(_, ballot)| granted(ballot)).map(|(id, _)| id).collect()
}

fn role_view(server: &Server<AnyStateMachine>, names: Names) -> (RoleView, NodeSet, Vec<PeerView>) {
    match server.role() {
        Role::Follower => (RoleView::Follower, NodeSet::EMPTY, Vec::new()),
        Role::PreCandidate { ballots } => (RoleView::PreCandidate, granted(ballots), Vec::new()),
        Role::Candidate { ballots, .. } => (RoleView::Candidate, granted(ballots), Vec::new()),
        Role::Leader { progress } => {
            let peer = |other: NodeId| {
                let peer = &progress[other.index()];
                PeerView {
                    name: names.name(other),
                    next_index: peer.next_index,
                    match_index: peer.match_index,
                    awaiting: peer.awaiting,
                    heard_us: (peer.heard_us > 0).then_some(peer.heard_us),
                    streaming: peer.streaming,
                    in_flight: peer.in_flight.len(),
                    needs_snapshot: peer.next_index < server.log().first_index(),
                }
            };
            let others = server.configuration().members().without(server.id());
            let peers = others.iter().map(peer).collect();
            (RoleView::Leader, NodeSet::EMPTY, peers)
        }
    }
}
