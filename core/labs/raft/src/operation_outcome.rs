//! The outcome of an operation: which servers stored it, and whether it was committed or lost.
//!
//! A client's record shows only what the client knows. The logs show more: an unanswered operation
//! may be committed, and one that a leader accepted may be lost. An index and a term identify an
//! entry in all logs (Raft §5.3). A client that retries may leave several entries for one
//! operation, so each is tracked.
//!
//! For a read, the log also shows which write it saw.
//!
//! A [`Trace`] replays a branch in slices, from the invocation to the last step simulated so far.

use lockstep_framework::lab::cluster::members::{MembersView, members_view};
use lockstep_framework::lab::machine::{AnyStateMachine, Command};
use lockstep_framework::lab::reader::EventReader;
use lockstep_framework::lab::view::OperationView;
use lockstep_framework::lab::{
    Choice, Event, EventKind, Names, NodeName, Session, TimedChoice, TraceEvent,
};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::Moment;
use lockstep_raft::log::{Index, Log, Term};
use lockstep_raft::server::Server;
use lockstep_raft::store::{Answer, Operation, Store, Text};

/// The outcome of an operation in the part of the run simulated so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationOutcome {
    /// The current state.
    pub state: State,
    /// The events that led to that state, in order.
    pub milestones: Vec<Milestone>,
}

/// The state of an operation in the logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    /// No leader has appended the operation.
    NotTaken,
    /// These servers store the operation, but no leader has committed it.
    Stored(Holders),
    /// A leader has committed the operation.
    Committed,
    /// No log has the operation any more. These servers held it when it was most widely replicated.
    Lost(Holders),
}

/// The servers that store an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holders {
    /// The servers, in order.
    pub servers: Vec<NodeName>,
    /// The number of replicas needed to commit.
    pub majority: u8,
    /// The number of voters.
    pub voters: u8,
}

/// An event that affected an operation's outcome, with its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Milestone {
    /// The time, in microseconds.
    pub time_us: u64,
    /// The event.
    pub turn: Turn,
}

/// An event that affects an operation's outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Turn {
    /// Links were cut, and none was healed before a leader appended the operation.
    Parted(Choice),
    /// A leader appended the operation to its log.
    Taken {
        /// The leader.
        leader: NodeName,
        /// The entry's index.
        index: Index,
        /// The entry's term.
        term: Term,
    },
    /// A leader committed the operation.
    Committed {
        /// The leader.
        leader: NodeName,
    },
    /// A committed read sees this write.
    Saw {
        /// The writing client; `None` if the write was in the log when the run started.
        client: Option<NodeName>,
        /// The write.
        write: Operation,
    },
    /// A committed read finds that its key was never written.
    SawNothing,
    /// A server whose log lacks the operation became leader.
    Overtaken {
        /// The new leader.
        leader: NodeName,
        /// Its term.
        term: Term,
    },
    /// A server removed the entry because it conflicts with the leader's log.
    Removed {
        /// The server.
        server: NodeName,
        /// Its leader, if known.
        leader: Option<NodeName>,
    },
    /// A server crashed before the entry reached its disk.
    Forgotten {
        /// The server.
        server: NodeName,
    },
}

/// One log entry of the traced operation.
#[derive(Clone, Debug)]
struct Trail {
    index: Index,
    term: Term,
    committed: bool,
    /// The servers that store the entry now.
    holders: NodeSet,
    /// The largest set of servers that stored the entry at the same time.
    most: NodeSet,
    /// The configuration in which the entry was proposed.
    members: MembersView,
}

impl Trail {
    /// Tells whether `log` has the entry. A compacted prefix has it only if it was committed.
    fn is_in(&self, log: &Log<Command>) -> bool {
        if self.index <= log.base().index {
            self.committed
        } else {
            log.term_at(self.index) == Some(self.term)
        }
    }

    /// Tells whether the entry is stored but not yet committed.
    const fn is_open(&self) -> bool {
        !self.committed && !self.holders.is_empty()
    }

    fn holders(&self, nodes: NodeSet, names: Names) -> Holders {
        let servers: Vec<NodeName> = nodes.iter().map(|node| names.name(node)).collect();
        let (_, majority) = self.members.tally(|name| servers.contains(&name));
        let voters = u8::try_from(self.members.voters.len()).unwrap_or(u8::MAX);
        Holders { servers, majority, voters }
    }
}

/// A replay that follows one client operation through the logs.
#[derive(Clone, Debug)]
pub struct Trace {
    client: NodeId,
    request: u64,
    /// The key, if the operation is a read.
    reads: Option<Text>,
    names: Names,
    branch: usize,
    revision: u64,
    /// The step of the invocation, or an earlier one.
    first: u64,
    reader: EventReader,
    trails: Vec<Trail>,
    milestones: Vec<Milestone>,
}

impl Trace {
    /// Starts tracing an operation on the current branch. Returns `None` if its client does not
    /// exist.
    #[must_use]
    pub fn begin(session: &Session, operation: &OperationView) -> Option<Self> {
        let names = session.names();
        let branch = session.current_branch();
        let first = session.steps_before(branch, Moment::before(operation.invoked_us)).max(1);
        Some(Self {
            client: names.id(operation.client)?,
            request: operation.request,
            reads: match &operation.operation {
                Operation::Get(key) => Some(key.clone()),
                _ => None,
            },
            names,
            branch,
            revision: session.revision(),
            first,
            reader: session.reader(branch, first),
            trails: Vec::new(),
            milestones: Vec::new(),
        })
    }

    /// Tells whether this trace is for the given request, and for the session's current branch and
    /// revision.
    #[must_use]
    pub fn follows(&self, session: &Session, client: NodeName, request: u64) -> bool {
        let same_line =
            (self.branch, self.revision) == (session.current_branch(), session.revision());
        same_line && (self.names.name(self.client), self.request) == (client, request)
    }

    /// Tells whether the replay has reached the last simulated step, or the branch has changed.
    #[must_use]
    pub fn is_done(&self, session: &Session) -> bool {
        self.revision != session.revision()
            || self.reader.steps() >= session.edge_steps(self.branch)
            || self.reader.has_ended()
    }

    /// Replays up to `most` more steps.
    pub fn work(&mut self, session: &Session, most: u64) {
        let mut left = most;
        while left > 0 && !self.is_done(session) {
            let before = self.reader.steps();
            if before + 1 < self.first {
                let _ = session.read(&mut self.reader, self.first - 1, left);
            } else {
                let events = session.read(&mut self.reader, before + 1, 1);
                self.look(&events, session.choices());
            }
            let taken = self.reader.steps() - before;
            if taken == 0 {
                return;
            }
            left = left.saturating_sub(taken);
        }
    }

    /// Records the milestones of one step.
    fn look(&mut self, events: &[Event], choices: &[TimedChoice]) {
        let time_us = self.reader.moment().time_us;
        for event in events {
            if let EventKind::Noted(note) = &event.what {
                let turn = self.turn(event.node, note);
                let is_first = self.trails.len() == 1 && self.milestones.is_empty();
                if is_first && matches!(turn, Some(Turn::Taken { .. })) {
                    self.milestones.extend(parted(choices, time_us));
                }
                let saw = match turn {
                    Some(Turn::Committed { .. }) => self.saw(event.node),
                    _ => None,
                };
                let turns = turn.into_iter().chain(saw);
                self.milestones.extend(turns.map(|turn| Milestone { time_us, turn }));
            }
        }
        let is_cut = |node| {
            let cuts = |event: &&Event| {
                matches!(event.what, EventKind::Noted(TraceEvent::Truncated { .. }))
            };
            events.iter().filter(cuts).any(|event| event.node == node)
        };
        let servers = servers(&self.reader);
        for trail in &mut self.trails {
            for (node, server) in servers.clone() {
                let name = self.names.name(node);
                match (trail.holders.contains(node), trail.is_in(server.log())) {
                    (false, true) => {
                        trail.holders = trail.holders.with(node);
                        if trail.holders.len() > trail.most.len() {
                            trail.most = trail.holders;
                        }
                    }
                    (true, false) => {
                        trail.holders = trail.holders.without(node);
                        let leader = server.leader().map(|leader| self.names.name(leader));
                        let turn = if is_cut(node) {
                            Turn::Removed { server: name, leader }
                        } else {
                            Turn::Forgotten { server: name }
                        };
                        self.milestones.push(Milestone { time_us, turn });
                    }
                    _ => {}
                }
            }
        }
    }

    /// Returns the effect of a server's trace event on the operation, if any.
    fn turn(&mut self, node: NodeId, note: &TraceEvent) -> Option<Turn> {
        let (_, server) = servers(&self.reader).find(|(other, _)| *other == node)?;
        let leader = self.names.name(node);
        match *note {
            TraceEvent::Proposed { index } => {
                let entry = server.log().entry(index)?;
                let asked = (entry.proposal.client, entry.proposal.request);
                if asked != (Some(self.client), self.request) {
                    return None;
                }
                let term = entry.term;
                let members = members_view(server.configuration());
                let (holders, most) = (NodeSet::default(), NodeSet::default());
                let trail = Trail { index, term, committed: false, holders, most, members };
                self.trails.push(trail);
                Some(Turn::Taken { leader, index, term })
            }
            TraceEvent::Committed { index, .. } => {
                let log = server.log();
                let mut any = false;
                for trail in self.trails.iter_mut().filter(|trail| !trail.committed) {
                    trail.committed = trail.index <= index && trail.is_in(log);
                    any |= trail.committed;
                }
                any.then_some(Turn::Committed { leader })
            }
            TraceEvent::BecameLeader { term, .. } => {
                let mut open = self.trails.iter().filter(|trail| trail.is_open()).peekable();
                open.peek()?;
                if open.any(|trail| trail.is_in(server.log())) {
                    return None;
                }
                // Keep only the last of several consecutive elections.
                let last = self.milestones.last();
                if last.is_some_and(|last| matches!(last.turn, Turn::Overtaken { .. })) {
                    self.milestones.pop();
                }
                Some(Turn::Overtaken { leader, term })
            }
            _ => None,
        }
    }

    /// Returns the last write before a read, from the log of the leader that has just committed the
    /// read. Returns `None` if the operation is not a read, or the entries needed are compacted.
    fn saw(&self, leader: NodeId) -> Option<Turn> {
        let key = self.reads.as_ref()?;
        let read = self.trails.iter().find(|trail| trail.committed)?;
        let (_, server) = servers(&self.reader).find(|(node, _)| *node == leader)?;
        let log = server.log();
        let is_whole = log.first_index() == 1;
        let mut store = Store::default();
        let mut last = None;
        // The newest command of each client that has a session.
        let mut newest: Vec<(Option<NodeId>, u64)> = Vec::new();
        for index in log.first_index()..read.index {
            let proposal = &log.entry(index)?.proposal;
            let Some(Command::Store(operation)) = proposal.command().map(|command| &**command)
            else {
                continue;
            };
            if operation.key() != key {
                continue;
            }
            if proposal.in_session {
                if !is_whole {
                    return None;
                }
                match newest.iter_mut().find(|(client, _)| *client == proposal.client) {
                    // A duplicate command is executed once (dissertation §6.3).
                    Some((_, request)) if *request >= proposal.request => continue,
                    Some((_, request)) => *request = proposal.request,
                    None => newest.push((proposal.client, proposal.request)),
                }
            }
            if matches!(store.carry_out(operation), Answer::Done | Answer::Swapped(true)) {
                let client = proposal.client.map(|client| self.names.name(client));
                last = Some(Turn::Saw { client, write: operation.clone() });
            }
        }
        last.or_else(|| is_whole.then_some(Turn::SawNothing))
    }

    /// Returns the operation's outcome in the steps replayed so far.
    #[must_use]
    pub fn operation_outcome(&self) -> OperationOutcome {
        let is_held = |trail: &&Trail| !trail.holders.is_empty();
        let held = self.trails.iter().filter(is_held).max_by_key(|trail| trail.holders.len());
        let state = match (held, self.trails.last()) {
            _ if self.trails.iter().any(|trail| trail.committed && is_held(&trail)) => {
                State::Committed
            }
            (Some(trail), _) => State::Stored(trail.holders(trail.holders, self.names)),
            (None, Some(trail)) => State::Lost(trail.holders(trail.most, self.names)),
            (None, None) => State::NotTaken,
        };
        let mut milestones = self.milestones.clone();
        if state == State::Committed {
            // The partition did not prevent the commit, so omit it.
            milestones.retain(|milestone| !matches!(milestone.turn, Turn::Parted(_)));
        }
        OperationOutcome { state, milestones }
    }
}

/// Lists the servers at the reader's position.
fn servers(
    reader: &EventReader,
) -> impl Iterator<Item = (NodeId, &Server<AnyStateMachine>)> + Clone {
    let nodes = (0..).zip(reader.run().world.nodes());
    nodes.filter_map(|(node, there)| Some((NodeId(node), there.process.server()?)))
}

/// Returns the last link cut up to `time_us`, unless a link was healed after it.
fn parted(choices: &[TimedChoice], time_us: u64) -> Option<Milestone> {
    let before = choices.iter().take_while(|(moment, _)| moment.time_us <= time_us);
    let last = before.filter(|(_, choice)| {
        use lockstep_kernel::choice::Choice::{AtPlace, Heal, HealAll};
        use lockstep_kernel::place::PlaceAction::Reconnect;
        choice.cuts() || matches!(choice, Heal { .. } | HealAll | AtPlace { action: Reconnect, .. })
    });
    let (moment, choice) = last.last()?;
    choice.cuts().then(|| Milestone { time_us: moment.time_us, turn: Turn::Parted(choice.clone()) })
}
