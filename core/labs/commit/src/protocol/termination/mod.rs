//! Termination: what a participant in doubt does when the decision is overdue.
//!
//! | Protocol | The participant | It stays in doubt while |
//! | --- | --- | --- |
//! | Two-phase | asks the coordinator and its peers | none that it reaches knows the decision |
//! | Three-phase | decides from its peers' states | all in doubt have restarted, and one is down |
//! | Replicated | proposes abort to the acceptors | it reaches no majority of them |

mod replicated;
mod three_phase;

use std::collections::BTreeMap;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_paxos::protocol::synod::Promises;

use super::participant::Participant;
use super::{
    Ballot, Body, Bug, Context, Event, Message, NodeConfig, Outcome, Replies, Standing, Timer,
    Transaction, Variant, Vote,
};

/// The step that a participant in doubt has reached.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Step {
    /// It waits for the decision.
    #[default]
    Waiting,
    /// It has asked for the decision.
    Asking,
    /// Three-phase commit: it leads, and waits for these peers to pre-commit.
    PreCommitting(NodeSet),
    /// Paxos, phase 1: it collects promises.
    Claiming(Ballot, Promises<Outcome>),
    /// Paxos, phase 2: it collects votes.
    Proposing(Vote),
}

/// The state in memory of a participant in doubt.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Doubt {
    /// Whether the participant has restarted since its vote.
    pub has_restarted: bool,
    /// The current step.
    pub step: Step,
    /// The nodes that were asked and do not know the decision either.
    pub unsure: BTreeMap<NodeId, Standing>,
    /// The replies in the current step.
    replies: Replies,
}

impl Doubt {
    pub(super) fn after_restart() -> Self {
        Self { has_restarted: true, ..Self::default() }
    }

    fn enter(&mut self, step: Step) {
        (self.step, self.replies) = (step, Replies::default());
    }
}

/// Returns the participants of a transaction other than this node.
const fn peers(transaction: Transaction, context: &Context<'_>) -> NodeSet {
    transaction.participants().without(context.node())
}

impl Participant {
    pub(super) fn timeout(&mut self, setup: &NodeConfig, context: &mut Context<'_>) {
        let Some(transaction) = self.account.lock.map(|lock| lock.transaction) else { return };
        transaction.trace(Event::Overdue, context);
        if setup.bugs.has(Bug::AbortsAlone) {
            return self.finish(transaction, Outcome::Aborted, context);
        }
        if setup.bugs.has(Bug::CommitsAlone) {
            return self.finish(transaction, Outcome::Committed, context);
        }
        context.set_timer(Timer::Decision, setup.decision_timeout_us);
        let helpers =
            if setup.is_cooperative { peers(transaction, context) } else { NodeSet::EMPTY };
        match setup.variant {
            // The decision is overdue, but a participant that has voted yes may not decide alone:
            // ask for it. In two-phase commit, it is blocked while nobody that it reaches knows
            // (Gray and Lamport §3.3).
            Variant::TwoPhase => {
                self.doubt.enter(Step::Asking);
                // Rule: ask
                transaction.broadcast(helpers.with(setup.coordinator), Body::Inquire, context);
            }
            Variant::ThreePhase => self.end_step(transaction, setup, context),
            Variant::Replicated => {
                transaction.broadcast(helpers, Body::Inquire, context);
                self.take_over(transaction, setup, context);
            }
        }
    }

    /// Handles a reply about the transaction that holds the lock.
    pub(super) fn receive_in_doubt(
        &mut self,
        from: NodeId,
        message: Message,
        setup: &NodeConfig,
        context: &mut Context<'_>,
    ) {
        if let Body::Unsure(standing) = message.body {
            self.doubt.unsure.insert(from, standing);
        }
        match setup.variant {
            Variant::TwoPhase => {}
            Variant::ThreePhase => self.receive_from_peer(from, message, setup, context),
            Variant::Replicated => self.receive_from_acceptor(from, message, setup, context),
        }
    }

    /// Carries out a decision that this participant has reached, and tells its peers.
    fn announce(&mut self, transaction: Transaction, outcome: Outcome, context: &mut Context<'_>) {
        self.finish(transaction, outcome, context);
        transaction.broadcast(peers(transaction, context), Body::Decision(outcome), context);
    }
}
