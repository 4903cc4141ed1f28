//! An exhaustive search of single decree, in the variables of Lamport's `Paxos.tla`.
//!
//! As in the specification, a state holds every message ever sent, and any of them can arrive at
//! any time. A real [`Server`] handles each message to an acceptor, and the real [`Promises`]
//! select each value.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_kernel::clock::Clock;
use lockstep_kernel::event::EventId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, NodeLuck, Output, Process, RawContext};
use lockstep_kernel::random::RandomStream;
use lockstep_paxos::Bug;
use lockstep_paxos::protocol::synod::{Ballot, Promises, Vote};
use lockstep_paxos::protocol::{Cluster, Command, Disk, Letter, Message, Quorums, Record, Server};

const MAX_BALLOTS: usize = 3;
const VALUES: [Letter; 2] = [Letter::X, Letter::Y];
/// The owner of every ballot. The specification's ballots have none.
const PROPOSER: NodeId = NodeId(1);

/// A ballot's number and a value.
type Cast = (u8, Letter);

/// An acceptor's `maxBal`, and its `maxVBal` with `maxVal`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Variables {
    promised: Option<u8>,
    vote: Option<Cast>,
}

/// A message to an acceptor: 1a without a value, 2a with one.
type Input = (u8, Option<Letter>);

/// An acceptor's answer: 1b or 2b.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Reply {
    Promise(Option<Cast>),
    Accepted,
}

/// An acceptor, and its messages in each ballot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Acceptor {
    variables: Variables,
    promises: [Option<Reply>; MAX_BALLOTS],
    has_voted: [bool; MAX_BALLOTS],
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct State {
    is_prepared: [bool; MAX_BALLOTS],
    proposed: [Option<Letter>; MAX_BALLOTS],
    acceptors: Vec<Acceptor>,
}

/// The constants of a search.
#[derive(Clone, Copy, Debug)]
struct Model {
    acceptors: u8,
    ballots: u8,
    quorums: Quorums,
    bug: Option<Bug>,
    /// Whether states that differ only in the acceptors' names count as one.
    is_symmetric: bool,
}

/// The servers' answers so far. They depend on so little that each is asked for only once.
type Answers = BTreeMap<(Variables, Input), (Variables, Option<Reply>)>;

fn ballot(number: u8) -> Ballot {
    Ballot { round: number.into(), server: PROPOSER }
}

fn vote((number, value): Cast) -> Vote<Command> {
    Vote { ballot: ballot(number), value: Command::Letter(value) }
}

fn number(ballot: Ballot) -> u8 {
    ballot.round.try_into().expect("there are few ballots")
}

fn letter(value: &Command) -> Letter {
    let Command::Letter(letter) = value else { panic!("nobody has proposed {value}") };
    *letter
}

fn cast(vote: &Vote<Command>) -> Cast {
    (number(vote.ballot), letter(&vote.value))
}

impl Model {
    /// Counts the reachable states. Returns `None` if two values are chosen in one of them.
    fn safe_states(self) -> Option<usize> {
        let acceptors = vec![Acceptor::default(); self.acceptors.into()];
        let mut open = vec![State { acceptors, ..State::default() }];
        let (mut seen, mut answers) = (BTreeSet::from_iter(open.clone()), Answers::new());
        while let Some(state) = open.pop() {
            if VALUES.into_iter().all(|value| self.is_chosen(&state, value)) {
                return None;
            }
            for mut next in self.successors(&state, &mut answers) {
                if self.is_symmetric {
                    next.acceptors.sort_unstable();
                }
                if next != state && seen.insert(next.clone()) {
                    open.push(next);
                }
            }
        }
        Some(seen.len())
    }

    fn is_chosen(self, state: &State, value: Letter) -> bool {
        (0..MAX_BALLOTS).filter(|at| state.proposed[*at] == Some(value)).any(|at| {
            let voters = state.acceptors.iter().filter(|acceptor| acceptor.has_voted[at]);
            voters.count() >= self.quorums.phase2 as usize
        })
    }

    fn successors(self, state: &State, answers: &mut Answers) -> Vec<State> {
        let mut all = Vec::new();
        let mut add = |change: &dyn Fn(&mut State)| {
            all.push(state.clone());
            all.last_mut().into_iter().for_each(change);
        };
        for (at, number) in (0..).zip(0..self.ballots) {
            if !state.is_prepared[at] {
                add(&|next| next.is_prepared[at] = true);
                continue;
            }
            if state.proposed[at].is_none() {
                for value in self.proposable(state, at) {
                    add(&|next| next.proposed[at] = Some(value));
                }
            }
            for value in std::iter::once(None).chain(state.proposed[at].map(Some)) {
                for (index, acceptor) in state.acceptors.iter().enumerate() {
                    let key = (acceptor.variables, (number, value));
                    let (variables, reply) = *answers.entry(key).or_insert_with(|| self.ask(key));
                    let mut after = Acceptor { variables, ..*acceptor };
                    match reply {
                        Some(Reply::Accepted) => after.has_voted[at] = true,
                        Some(Reply::Promise(_)) => after.promises[at] = reply,
                        None => {}
                    }
                    if after != *acceptor {
                        add(&|next| next.acceptors[index] = after);
                    }
                }
            }
        }
        all
    }

    /// Lists the values that a ballot can propose, with any quorum of its promises and any wish.
    fn proposable(self, state: &State, at: usize) -> BTreeSet<Letter> {
        let sets = (0..1 << self.acceptors).map(NodeSet::from_bits);
        let collected = sets.filter(|set| set.len() == self.quorums.phase1).filter_map(|quorum| {
            let mut promises = Promises::default();
            for id in quorum.iter() {
                let Reply::Promise(last) = state.acceptors[id.index()].promises[at]? else {
                    return None;
                };
                promises.add(id, last.map(vote));
            }
            Some(VALUES.map(|own| letter(&promises.value(Command::Letter(own)))))
        });
        collected.flatten().collect()
    }

    /// Starts a server from a disk with these variables, and delivers one message to it.
    fn ask(self, (variables, (at, value)): (Variables, Input)) -> (Variables, Option<Reply>) {
        let (id, servers) = (NodeId(0), NodeSet::first(self.acceptors));
        let cluster = Cluster {
            servers,
            quorums: self.quorums,
            has_log: false,
            timeout_us: 1,
            heartbeat_us: 1,
        };
        let mut server = Server::of(id, cluster);
        self.bug.into_iter().for_each(|bug| server.plant(bug as u16, true));
        let mut disk: Disk = server.durable();
        let voted = variables.vote.map(|last| Record::Voted(1, vote(last)));
        let promised = variables.promised.map(|number| Record::Promised(ballot(number)));
        voted.into_iter().chain(promised).for_each(|record| disk.journal.push(record));
        let mut server = server.recover(&disk);

        let ballot = ballot(at);
        let message = value.map_or(Message::Prepare { ballot, first: 1 }, |value| {
            Message::Accept { ballot, slot: 1, value: Command::Letter(value), prefix: 0 }
        });
        let (clock, mut luck, mut outputs) =
            (Clock::default(), NodeLuck::new(RandomStream::new(1)), Vec::new());
        let mut context =
            RawContext::new(id, (&clock, 0), EventId::default(), &mut luck, &mut outputs, false);
        server.receive(PROPOSER, message, &mut context);

        let reply = outputs.iter().find_map(|output| match output {
            Output::Send { message: Message::Promise { votes, .. }, .. } => {
                Some(Reply::Promise(votes.first().map(|(_, vote)| cast(vote))))
            }
            Output::Send { message: Message::Accepted { .. }, .. } => Some(Reply::Accepted),
            _ => None,
        });
        let after = server.acceptor(1);
        (
            Variables { promised: after.promised.map(number), vote: after.vote.as_ref().map(cast) },
            reply,
        )
    }
}

/// The model `MCPaxosTiny` of the TLA+ examples: three acceptors, two values, two ballots.
const TINY: Model = Model {
    acceptors: 3,
    ballots: 2,
    quorums: Quorums { phase1: 2, phase2: 2 },
    bug: None,
    is_symmetric: false,
};

#[test]
fn the_protocol_has_the_3921_states_of_the_specification() {
    assert_eq!(TINY.safe_states(), Some(3_921));
}

mod long {
    use super::*;

    #[test]
    fn a_vote_that_keeps_the_promise_takes_three_ballots_to_choose_two_values() {
        let is_safe = |ballots, bug| {
            Model { ballots, bug, is_symmetric: true, ..TINY }.safe_states().is_some()
        };
        assert!(is_safe(2, Some(Bug::VoteKeepsPromise)));
        assert!(!is_safe(3, Some(Bug::VoteKeepsPromise)));
        assert!(is_safe(3, None));
    }

    #[test]
    fn ten_of_the_sixteen_pairs_of_quorums_of_four_acceptors_are_safe() {
        let pairs = (1..=4).flat_map(|phase1| (1..=4).map(move |phase2| (phase1, phase2)));
        let is_safe = |&(phase1, phase2): &(u32, u32)| {
            let quorums = Quorums { phase1, phase2 };
            Model { acceptors: 4, quorums, is_symmetric: true, ..TINY }.safe_states().is_some()
        };
        let safe: Vec<_> = pairs.filter(is_safe).collect();
        assert_eq!(safe.len(), 10);
        assert!(safe.iter().all(|(phase1, phase2)| phase1 + phase2 > 4), "{safe:?}");
    }
}
