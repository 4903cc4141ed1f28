//! The data for the lab's picture. `LabView::liars` says who lies, and to whom.

use lockstep_framework::lab::declared::Observed;
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::client::{Client as StoreClient, Outcome};
use lockstep_raft::store::{Answer, Operation};

use super::checks::Checks;
use super::phases::Beginning;
use super::protocol::{Client, Command, Number, Replica, Seats, Slot, View, ViewChange};

/// The most sequence numbers that the picture has.
pub const MAX_NUMBERS: Number = 4;

/// The picture of a run at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Board {
    /// The number of matching votes that a certificate needs.
    pub quorum: u32,
    /// The number of liars that the cluster tolerates: the paper's f.
    pub tolerated: u32,
    /// The primary of the highest view that an honest replica has entered.
    pub primary: NodeId,
    /// The last sequence numbers that any replica knows of, in ascending order.
    pub numbers: Vec<Number>,
    /// The replicas, in order.
    pub replicas: Vec<ReplicaCard>,
    /// The clients that are up, in order.
    pub clients: Vec<ClientCard>,
    /// The lowest number under which honest replicas have executed different requests.
    pub fork: Option<Fork>,
    /// The beginnings of the latest phases, oldest first.
    pub phases: Vec<Beginning>,
    /// The latest view change, if there has been one.
    pub change: Option<Change>,
}

/// The change to the highest view that an honest replica has entered or asked for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Change {
    /// The number of the new view.
    pub view: View,
    /// The replicas whose view changes it rests on, or so far those that ask for it. Each has the
    /// requests that it reports as prepared, by their numbers.
    pub reports: Vec<(NodeId, Vec<(Number, Tag)>)>,
}

/// A request as the picture names it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Tag {
    /// The null request, with which a new view fills a gap.
    Null,
    /// A request that a liar has made up. It lacks a client's signature.
    Forged,
    /// A client's request.
    Request {
        /// Its place, from 0, in the order in which clients have begun their requests.
        place: u64,
        /// The client.
        client: NodeId,
        /// The operation.
        operation: Operation,
    },
}

/// Two different requests that honest replicas have executed under one number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fork {
    /// The sequence number.
    pub number: Number,
    /// Each request, with the first replica that executed it.
    pub sides: [(NodeId, Tag); 2],
}

/// One replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ReplicaCard {
    /// The replica.
    pub node: NodeId,
    /// Whether it has ever lied or lost its disk. The checks do not judge it then.
    pub is_faulty: bool,
    /// Its state; that of the first copy if it is split.
    pub own: ReplicaState,
    /// The state of its second copy, if it is split.
    pub twin: Option<ReplicaState>,
}

/// The state of a replica, or of one copy of a split replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ReplicaState {
    /// The view that it is in, or is waiting for.
    pub view: View,
    /// The primary of that view.
    pub primary: NodeId,
    /// Whether it has left the view before, and waits for this one to begin.
    pub is_changing: bool,
    /// The replicas, itself included, that it knows to want a view which it has not entered.
    pub view_changes: NodeSet,
    /// The oldest request that it has received and not executed.
    pub awaited: Option<Tag>,
    /// The last number that it has executed.
    pub executed: Number,
    /// The number of its stable checkpoint.
    pub stable: Number,
    /// One round for each of [`Board::numbers`].
    pub rounds: Vec<Round>,
}

/// One sequence number at one replica. Its votes are those of the view that the replica entered
/// last. A crash erases the votes of others.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Round {
    /// The sequence number.
    pub number: Number,
    /// The request that the primary has told it; for a primary, the one that it has proposed.
    pub told: Option<Tag>,
    /// Each replica's prepare. The primary's seat holds its pre-prepare.
    pub prepares: Vec<Option<Tag>>,
    /// Each replica's commit.
    pub commits: Vec<Option<Tag>>,
    /// The request that it has last prepared, in any view.
    pub prepared: Option<Tag>,
    /// The outcome so far.
    pub stage: Stage,
}

/// The progress of one sequence number at one replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Stage {
    /// It lacks a quorum of prepares.
    Open,
    /// It has sent its commit, and lacks a quorum of commits.
    Prepared,
    /// The request is decided, and waits for a lower number.
    Decided(Tag),
    /// The request is executed. If the seats lack a quorum for it, a peer has forwarded the
    /// decision, or the votes are from an earlier view or from before a crash.
    Executed(Tag),
    /// The number is covered by the stable checkpoint, and the replica has no record of it.
    Checkpointed,
}

/// One client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClientCard {
    /// The client.
    pub node: NodeId,
    /// Its latest request, if it has made one.
    pub request: Option<Tag>,
    /// The outcome of that request.
    pub outcome: Outcome<Answer>,
    /// Whether the request is a read that the replicas are not asked to order.
    pub is_fast_read: bool,
    /// Each replica's reply to that request. Replies that come after the outcome are included.
    pub replies: Vec<Option<Answer>>,
    /// The size of the largest group of matching replies.
    pub matching: u32,
    /// The number of matching replies that it needs.
    pub needed: u32,
}

impl Tag {
    /// Returns the letter of a client's request: A for the first, and A again after Z.
    #[must_use]
    pub fn letter(&self) -> Option<char> {
        let Self::Request { place, .. } = self else { return None };
        u8::try_from(place % 26).ok().map(|offset| char::from(b'A' + offset))
    }
}

impl Round {
    /// Counts the `seats` that hold the request which the replica was told.
    #[must_use]
    pub fn matching(&self, seats: &[Option<Tag>]) -> usize {
        seats.iter().filter(|seat| seat.is_some() && **seat == self.told).count()
    }
}

impl Board {
    /// Builds the picture.
    pub(super) fn of(checks: &Checks, world: &Observed<'_, Replica>) -> Self {
        let copies = world.nodes().flat_map(|node| [Some(node.process()), node.twin()]).flatten();
        let last = copies.map(Replica::last_known).max().unwrap_or(0);
        let numbers: Vec<Number> = (last.saturating_sub(MAX_NUMBERS) + 1..=last).collect();
        let replicas = world.nodes().map(|node| ReplicaCard {
            node: node.id,
            is_faulty: checks.faulty.contains(node.id),
            own: state(checks, node.process(), &numbers),
            twin: node.twin().map(|twin| state(checks, twin, &numbers)),
        });
        let clients = world.store_clients();
        Self {
            quorum: checks.cluster.quorum,
            tolerated: checks.cluster.tolerated(),
            primary: checks.primary(),
            replicas: replicas.collect(),
            clients: clients.filter_map(|(id, client)| client_card(checks, id, client)).collect(),
            fork: checks.oracle.fork.clone(),
            phases: checks.phases.latest.iter().copied().collect(),
            change: change(checks, world),
            numbers,
        }
    }
}

fn change(checks: &Checks, world: &Observed<'_, Replica>) -> Option<Change> {
    let honest =
        || world.nodes().filter(|it| !checks.faulty.contains(it.id)).map(|it| it.process());
    let view = honest().map(|replica| replica.view).max().filter(|view| *view > 0)?;
    let report = |it: &ViewChange| {
        let prepared =
            it.prepared.iter().map(|vote| (vote.number, checks.oracle.tag(&vote.command)));
        (it.author, prepared.collect())
    };
    let begun = honest().find_map(|replica| replica.new_view().filter(|it| it.view == view));
    let reports = match begun {
        Some(new_view) => new_view.view_changes.iter().map(|it| report(it)).collect(),
        None => {
            let asked = world.nodes().filter_map(|node| node.process().view_change());
            asked.filter(|it| it.view == view).map(report).collect()
        }
    };
    Some(Change { view, reports })
}

fn state(checks: &Checks, replica: &Replica, numbers: &[Number]) -> ReplicaState {
    ReplicaState {
        view: replica.view,
        primary: replica.primary(),
        is_changing: replica.is_changing(),
        view_changes: replica.wanting(replica.view + u64::from(!replica.is_changing())),
        awaited: replica.pending.first().map(|it| checks.oracle.tag(&Command::Request(it.clone()))),
        executed: replica.state.executed,
        stable: replica.stable.number(),
        rounds: numbers.iter().map(|number| round(checks, replica, *number)).collect(),
    }
}

/// Describes one sequence number at one replica.
pub(super) fn round(checks: &Checks, replica: &Replica, number: Number) -> Round {
    let blank = Slot::default();
    let slot = replica.log.get(&number).unwrap_or(&blank);
    let tag = |command: &Command| checks.oracle.tag(command);
    let seats = |seats: &Seats| {
        checks.cluster.replicas().iter().map(|author| seats.of(author).map(tag)).collect()
    };
    let is_executed = number <= replica.state.executed;
    let stage = match &slot.decided {
        Some(decided) if is_executed => Stage::Executed(tag(&decided.command)),
        Some(decided) => Stage::Decided(tag(&decided.command)),
        None if is_executed => Stage::Checkpointed,
        None if slot.commits.of(replica.id).is_some() => Stage::Prepared,
        None => Stage::Open,
    };
    let told = slot.accepted.as_ref().map(tag);
    let prepared = slot.prepared.as_ref().map(|it| tag(&it.command));
    Round {
        number,
        told,
        prepared,
        prepares: seats(&slot.prepares),
        commits: seats(&slot.commits),
        stage,
    }
}

/// Describes a client's latest request.
pub(super) fn client_card(
    checks: &Checks,
    node: NodeId,
    client: &StoreClient<AnyStateMachine>,
) -> Option<ClientCard> {
    let (caller, last) = (client.caller::<Client>()?, client.record().last());
    let outcome = match last.map(|last| &last.outcome) {
        Some(Outcome::Ok(answer)) => Outcome::Ok(answer.of_store().clone()),
        Some(Outcome::Unknown) => Outcome::Unknown,
        _ => Outcome::Pending,
    };
    let reply = |replica| caller.reply_of(replica).map(|reply| reply.answer.clone());
    Some(ClientCard {
        node,
        request: last.map(|last| checks.oracle.tag_of(node, last.request)),
        outcome,
        is_fast_read: caller.is_reading_fast,
        replies: checks.cluster.replicas().iter().map(reply).collect(),
        matching: caller.matching(),
        needed: caller.needed(),
    })
}
