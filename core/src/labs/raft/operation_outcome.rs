//! What became of an operation: who stored it, and whether it was committed or lost.
//!
//! A client's record says what the client knows. The logs know more: what was never answered may be
//! committed, and what a leader took may be gone. An entry is known by its index and its term: logs
//! that have an entry with the same index and term have the same entry (Raft §5.3). A client that
//! asks again may leave several entries of one operation, so each of them is followed.
//!
//! Of a read, the log says as well which write it saw.
//!
//! A [`Trace`] replays a branch from the call on, in slices, as far as it has been seen.

use crate::lab::cluster::members::{MembersView, members_view};
use crate::lab::machine::{Command, Machine};
use crate::lab::reader::EventReader;
use crate::lab::view::OperationView;
use crate::lab::{Choice, Event, Names, NodeName, Note, Session, Timed, What};
use crate::raft::log::{Index, Log, Term};
use crate::raft::server::Server;
use crate::raft::store::{Answer, Operation, Store, Text};
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;
use crate::sim::time::Moment;

/// What became of an operation, as far as the run has been seen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperationOutcome {
    /// How it stands.
    pub state: State,
    /// What led to that, in order.
    pub milestones: Vec<Milestone>,
}

/// How an operation stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    /// No leader has taken it.
    NotTaken,
    /// These store it, and no leader has committed it.
    Stored(Holders),
    /// A leader has committed it.
    Committed,
    /// No log has it any more. These were the most that had it at once.
    Lost(Holders),
}

/// Who stores an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holders {
    /// The servers, in order.
    pub servers: Vec<NodeName>,
    /// How many it takes to commit.
    pub majority: u8,
    /// Of how many.
    pub voters: u8,
}

/// Something that decided what became of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Milestone {
    /// When, in microseconds.
    pub time_us: u64,
    /// What.
    pub turn: Turn,
}

/// What decides what becomes of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Turn {
    /// Links were cut, and none was healed before a leader took the operation.
    Parted(Choice),
    /// A leader took it into its log.
    Taken {
        /// Who.
        leader: NodeName,
        /// Where in the log.
        index: Index,
        /// In which term.
        term: Term,
    },
    /// A leader committed it.
    Committed {
        /// Who.
        leader: NodeName,
    },
    /// A committed read sees this write.
    Saw {
        /// Who asked for it; nobody, where it stood in the log from the beginning.
        client: Option<NodeName>,
        /// What was asked.
        write: Operation,
    },
    /// A committed read finds that nobody has written there.
    SawNothing,
    /// Somebody leads whose log does not have it.
    Overtaken {
        /// Who.
        leader: NodeName,
        /// In which term.
        term: Term,
    },
    /// A server removed it, because the log of its leader has something else there.
    Removed {
        /// Who.
        server: NodeName,
        /// Whose log it follows.
        leader: Option<NodeName>,
    },
    /// A server crashed before it was on its disk.
    Forgotten {
        /// Who.
        server: NodeName,
    },
}

/// An entry that an operation has left in logs.
#[derive(Clone, Debug)]
struct Trail {
    index: Index,
    term: Term,
    committed: bool,
    /// Who has it now.
    holders: NodeSet,
    /// The most that have had it at once.
    most: NodeSet,
    /// Who votes on it.
    members: MembersView,
}

impl Trail {
    /// Whether a log has the entry. What a snapshot stands for was committed.
    fn is_in(&self, log: &Log<Command>) -> bool {
        if self.index <= log.base().index {
            self.committed
        } else {
            log.term_at(self.index) == Some(self.term)
        }
    }

    /// Whether it may still be committed, or removed.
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

/// Follows an operation of a client of the store.
#[derive(Clone, Debug)]
pub struct Trace {
    client: NodeId,
    request: u64,
    /// What it reads, if it only reads.
    reads: Option<Text>,
    names: Names,
    branch: usize,
    revision: u64,
    /// The step in which it was called, or one before.
    first: u64,
    reader: EventReader,
    trails: Vec<Trail>,
    milestones: Vec<Milestone>,
}

impl Trace {
    /// Sets out to follow an operation on the current branch. `None`: no such client is there.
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

    /// Whether it follows this operation on what is still the same line of history.
    #[must_use]
    pub fn follows(&self, session: &Session, client: NodeName, request: u64) -> bool {
        let same_line =
            (self.branch, self.revision) == (session.current_branch(), session.revision());
        same_line && (self.names.name(self.client), self.request) == (client, request)
    }

    /// Whether all that has been seen of the branch is read, or the branch has become another.
    #[must_use]
    pub fn is_done(&self, session: &Session) -> bool {
        self.revision != session.revision()
            || self.reader.steps() >= session.edge_steps(self.branch)
            || self.reader.has_ended()
    }

    /// Reads on, by at most `most` steps.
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

    /// Takes in a step.
    fn look(&mut self, events: &[Event], choices: &[Timed]) {
        let time_us = self.reader.moment().time_us;
        for event in events {
            if let What::Noted(note) = &event.what {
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
            let cuts = |event: &&Event| matches!(event.what, What::Noted(Note::Truncated { .. }));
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

    /// What a note of a server means for the operation.
    fn turn(&mut self, node: NodeId, note: &Note) -> Option<Turn> {
        let (_, server) = servers(&self.reader).find(|(other, _)| *other == node)?;
        let leader = self.names.name(node);
        match *note {
            Note::Proposed { index } => {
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
            Note::Committed { index, .. } => {
                let log = server.log();
                let mut any = false;
                for trail in self.trails.iter_mut().filter(|trail| !trail.committed) {
                    trail.committed = trail.index <= index && trail.is_in(log);
                    any |= trail.committed;
                }
                any.then_some(Turn::Committed { leader })
            }
            Note::BecameLeader { term, .. } => {
                let mut open = self.trails.iter().filter(|trail| trail.is_open()).peekable();
                open.peek()?;
                if open.any(|trail| trail.is_in(server.log())) {
                    return None;
                }
                // Of several elections in a row, the last one counts.
                let last = self.milestones.last();
                if last.is_some_and(|last| matches!(last.turn, Turn::Overtaken { .. })) {
                    self.milestones.pop();
                }
                Some(Turn::Overtaken { leader, term })
            }
            _ => None,
        }
    }

    /// What a read sees, by the log of the leader that has just committed it: the last write
    /// before it. `None`: it is no read, or a snapshot has taken the place of what would tell.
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
                    // A command that comes twice is carried out once (dissertation §6.3).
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

    /// What has become of the operation, as far as was read.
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
            // That links were cut has kept nobody from it.
            milestones.retain(|milestone| !matches!(milestone.turn, Turn::Parted(_)));
        }
        OperationOutcome { state, milestones }
    }
}

/// The servers of the world, as far as it was read.
fn servers(reader: &EventReader) -> impl Iterator<Item = (NodeId, &Server<Machine>)> + Clone {
    let nodes = (0..).zip(reader.run().world.nodes());
    nodes.filter_map(|(node, there)| Some((NodeId(node), there.process.server()?)))
}

/// The last time that links were cut before a time, if none was healed since.
fn parted(choices: &[Timed], time_us: u64) -> Option<Milestone> {
    let before = choices.iter().take_while(|(moment, _)| moment.time_us <= time_us);
    let last = before.filter(|(_, choice)| {
        use crate::sim::choice::Choice::{AtPlace, Heal, HealAll};
        use crate::sim::place::PlaceAction::Reconnect;
        choice.cuts() || matches!(choice, Heal { .. } | HealAll | AtPlace { action: Reconnect, .. })
    });
    let (moment, choice) = last.last()?;
    choice.cuts().then(|| Milestone { time_us: moment.time_us, turn: Turn::Parted(choice.clone()) })
}
