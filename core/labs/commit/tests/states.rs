//! The commit lab against `TwoPhase`, the TLA+ specification of Gray and Lamport.
//!
//! The search drives the lab's own nodes. After each action it projects them onto the
//! specification's variables, and it goes on from one representative of each projected state.
//!
//! The specification can abort after the last vote. The lab's coordinator does so only if it
//! crashes before its commit record is synced, so the search includes that crash.

use std::collections::BTreeSet;
use std::rc::Rc;

use lockstep_commit::protocol::{
    Body, Disk, Message, Node, Outcome, Role, Transaction, TransactionId,
};
use lockstep_commit::{State, Timer};
use lockstep_framework::lab::declared::Protocol;
use lockstep_framework::lab::{Lab, LabConfig};
use lockstep_kernel::clock::Clock;
use lockstep_kernel::event::EventId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{Context, NodeId, NodeLuck, Output, Process, RawContext};
use lockstep_kernel::random::RandomStream;
use lockstep_test_kit::sample::is_long_sample;

/// The variables of the specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Variables {
    rm_state: [State; 6],
    /// The decision that the coordinator has sent. It stands for `tmState`, and for `Commit` and
    /// `Abort` in `msgs`.
    tm_state: Option<Outcome>,
    /// The votes that have reached the coordinator before that.
    tm_prepared: NodeSet,
    /// The senders of `Prepared` in `msgs`.
    votes: NodeSet,
}

#[derive(Clone)]
struct System {
    transaction: Transaction,
    /// The participants, the client and the coordinator.
    nodes: Vec<Rc<Node>>,
    /// Whether `Commit` waits for the coordinator's disk. Every other write is synced at once.
    is_syncing: bool,
    variables: Variables,
}

impl System {
    fn new(servers: u8) -> Self {
        let config = LabConfig { servers, ..LabConfig::default_of(Lab::Commit) };
        let (names, own) = (config.names(), config.declared().expect("the lab is declared"));
        let (id, client, payer) = (TransactionId(1), NodeId(servers), NodeId(0));
        let payees = NodeSet::first(servers).without(payer);
        Self {
            transaction: Transaction { id, client, payer, payees, amount: 30 },
            nodes: names.nodes().map(|(id, _)| Rc::new(Node::new(id, names, own))).collect(),
            is_syncing: false,
            variables: Variables {
                rm_state: [State::Idle; 6],
                tm_state: None,
                tm_prepared: NodeSet::EMPTY,
                votes: NodeSet::EMPTY,
            },
        }
    }

    fn coordinator(&self) -> NodeId {
        self.nodes[0].setup.coordinator
    }

    /// Runs a handler of one node, and projects the result.
    fn after(&self, id: NodeId, handle: impl FnOnce(&mut Node, &mut Context<'_, Node>)) -> Self {
        let (mut next, is_coordinator) = (self.clone(), id == self.coordinator());
        let (clock, mut luck) = (Clock::default(), NodeLuck::new(RandomStream::new(1)));
        let (node, mut outputs) = (Rc::make_mut(&mut next.nodes[id.index()]), Vec::new());
        let event = EventId::new(0, 0);
        handle(node, &mut RawContext::new(id, (&clock, 0), event, &mut luck, &mut outputs, false));
        if let Role::Participant(_) = node.role {
            let state = State::ALL.into_iter().find(|state| state.row() == node.state());
            next.variables.rm_state[id.index()] = state.expect("the state is in the table");
        }
        for output in outputs {
            let Output::Send { message, .. } = output else { continue };
            match message.body {
                Body::Prepared => next.variables.votes = next.variables.votes.with(id),
                Body::Decision(Outcome::Committed) if is_coordinator => {
                    next.is_syncing = next.variables.tm_state.is_none();
                    assert_ne!(next.variables.tm_state, Some(Outcome::Aborted));
                }
                Body::Decision(Outcome::Aborted) if is_coordinator => {
                    assert_ne!(next.variables.tm_state, Some(Outcome::Committed));
                    next.variables.tm_state = Some(Outcome::Aborted);
                }
                _ => {}
            }
        }
        next
    }

    fn deliver(&self, from: NodeId, to: NodeId, body: Body) -> Self {
        let message = Message { transaction: self.transaction, body };
        self.after(to, |node, context| node.receive(from, message, context))
    }

    /// Lists the results of all actions. The comments name those of the specification.
    fn successors(&self) -> Vec<Self> {
        let (coordinator, Transaction { client, payer, .. }) =
            (self.coordinator(), self.transaction);
        let Variables { tm_state, votes, .. } = self.variables;
        let mut all = Vec::new();
        for rm in self.transaction.participants().iter() {
            // `RMPrepare`.
            let (from, body) =
                if rm == payer { (client, Body::Begin) } else { (coordinator, Body::Prepare) };
            all.push(self.deliver(from, rm, body));
            // `RMChooseToAbort`: a participant that has not voted aborts when a peer asks it.
            all.push(self.deliver(NodeId(u8::from(rm == payer)), rm, Body::Inquire));
            // `RMRcvCommitMsg` and `RMRcvAbortMsg`.
            all.extend(tm_state.map(|it| self.deliver(coordinator, rm, Body::Decision(it))));
        }
        // `TMRcvPrepared`, also for a vote that comes late or again.
        for rm in votes.iter() {
            let mut next = self.deliver(rm, coordinator, Body::Prepared);
            if tm_state.is_none() {
                next.variables.tm_prepared = next.variables.tm_prepared.with(rm);
            }
            all.push(next);
        }
        // `TMAbort`: the wait for votes ends, or a coordinator without a record is asked.
        all.push(self.after(coordinator, |node, context| node.timeout(Timer::Replies, context)));
        all.push(self.deliver(payer, coordinator, Body::Inquire));
        if self.is_syncing {
            // `TMCommit`: the commit record reaches the disk.
            let variables = Variables { tm_state: Some(Outcome::Committed), ..self.variables };
            all.push(Self { is_syncing: false, variables, ..self.clone() });
            // `TMAbort` with every vote: the coordinator crashes first, and is then asked.
            let crashed = self.after(coordinator, |node, _| *node = node.recover(&Disk::Empty));
            let crashed = Self { is_syncing: false, ..crashed };
            all.push(crashed.deliver(payer, coordinator, Body::Inquire));
        }
        all
    }
}

/// Counts the reachable states, and checks the invariant `TCConsistent` in each.
fn count_states(participants: u8) -> usize {
    let initial = System::new(participants);
    let mut seen = BTreeSet::from([initial.variables]);
    let mut open = vec![initial];
    while let Some(system) = open.pop() {
        let has = |state| system.variables.rm_state.contains(&state);
        assert!(!(has(State::Committed) && has(State::Aborted)), "{:?}", system.variables);
        open.extend(system.successors().into_iter().filter(|next| seen.insert(next.variables)));
    }
    seen.len()
}

mod long {
    use super::*;

    /// The counts are those of the TLA+ examples, of Stateright, and of the specification's
    /// comment.
    #[test]
    fn two_phase_commit_reaches_as_many_states_as_its_specification() {
        assert_eq!([3, 5].map(count_states), [288, 8_832]);
        if is_long_sample() {
            assert_eq!(count_states(6), 50_816);
        }
    }
}
