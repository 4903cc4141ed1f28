//! The lab's queries, and its facts about a whole run.

use lockstep_framework::lab::declared::{
    Answers, Fields, Max, Observed, Question, Subject, Topic, Value, Values,
};
use lockstep_framework::lab::{LabConfig, NodeName};
use lockstep_kernel::node_set::NodeSet;

use super::checks::Checks;
use super::fields::account_state;
use super::picture::{CoordinatorView, Money, participants};
use super::protocol::{Answer, Disk, Node, Outcome, TransactionId, Variant};
use super::{State, variant};

const YES_NO: Answers = Answers::OneOf(&["yes", "no"]);
const STATES: Answers = Answers::OneOf(State::NAMES);
const NODE: &[Subject] = &[Subject::Server];
const TRANSACTION: &[Subject] = &[Subject::Request];
const OUTCOMES: &[&str] = &["committed", "aborted", "undecided", "split"];
const ANSWERS: &[&str] = &["committed", "aborted", "balance", "locked", "unanswered"];

/// The queries. The comment above each is its row in the manual.
pub(super) const TOPICS: &[Topic] = &[
    // `prepared` or `precommitted` while in doubt; otherwise `idle`, or the last outcome,
    // `committed` or `aborted`. The coordinator is `waiting` until it decides. A node that is down
    // has no state.
    Topic::new("state", NODE, STATES).optional(),
    // The participant's `state` according to its disk.
    Topic::new("disk", NODE, STATES).optional(),
    // The participant's balance.
    Topic::new("balance", NODE, Answers::Open).optional(),
    // Whether the participant's account is locked: `yes` or `no`.
    Topic::new("locked", NODE, YES_NO).optional(),
    // The number of transactions that the participant's current lock has refused.
    Topic::new("refused", NODE, Answers::Open).optional(),
    // The vote of an acceptor, such as `a1`, in its latest transaction: `committed` or `aborted`.
    Topic::new("vote", NODE, Answers::OneOf(&["committed", "aborted"])).optional(),
    // The outcome of the transfer with this number on the participants' disks: `committed`,
    // `aborted`, `split` or `undecided`.
    Topic::new("outcome", TRANSACTION, Answers::OneOf(OUTCOMES)),
    // The coordinator's logged commit or delivered abort, or the value that the acceptors have
    // chosen: `committed`, `aborted` or `undecided`.
    Topic::new("decision", TRANSACTION, Answers::OneOf(&["committed", "aborted", "undecided"])),
    // Whether the coordinator's disk has a commit record for the transaction now: `yes` or `no`.
    Topic::new("logged", TRANSACTION, YES_NO),
    // The client's answer for the transaction: `committed`, `aborted`, `balance`, `locked` or
    // `unanswered`.
    Topic::new("told", TRANSACTION, Answers::OneOf(ANSWERS)),
    // The balance that the read with this number returned.
    Topic::new("read", TRANSACTION, Answers::Open).optional(),
    // The participants in doubt, or `nobody`.
    Topic::open("in_doubt", &[], Values::Servers),
    // The number of participants in doubt.
    Topic::new("doubters", &[], Answers::Open).up_to(Max::Servers),
    // The number of times that a lock has refused a transaction.
    Topic::new("refusals", &[], Answers::Open),
    // The sum of the balances.
    Topic::new("total", &[], Answers::Open),
    // Whether the total is the initial one, counting changes that have committed elsewhere and
    // still wait behind a lock: `yes` or `no`.
    Topic::new("adds_up", &[], YES_NO),
];

/// Tells whether a query fits the role of its node, and the run's protocol.
pub(super) fn can_answer(
    config: &LabConfig,
    Question { word, node, answer }: Question<'_>,
) -> bool {
    let variant = config.declared().map(variant);
    let is_participant = matches!(node, None | Some(NodeName::Server(_)));
    let is_acceptor = matches!(node, Some(NodeName::Acceptor(_)));
    match (word, answer) {
        ("vote", _) => variant == Some(Variant::Replicated) && (node.is_none() || is_acceptor),
        ("disk" | "balance" | "locked" | "refused", _) if !is_participant => false,
        ("state", Some(state)) if is_acceptor => state == State::Idle.name(),
        ("state" | "disk", Some("waiting")) => !is_participant,
        ("state" | "disk", Some("prepared")) => is_participant,
        ("state" | "disk", Some("precommitted")) => {
            is_participant && variant == Some(Variant::ThreePhase)
        }
        _ => true,
    }
}

pub(super) fn facts(checks: &Checks, world: &Observed<'_, Node>) -> Fields {
    let locked = participants(world).filter(|(_, participant)| participant.account.lock.is_some());
    let in_doubt: NodeSet = locked.map(|(node, _)| node.id).collect();
    let money = Money::new(world);
    Fields::new()
        .with("in_doubt", in_doubt)
        .with("doubters", in_doubt.len())
        .with("refusals", checks.refusals)
        .with("total", money.total)
        .with("adds_up", money.adds_up())
}

/// Evaluates a query about a participant or a transaction that no field answers.
pub(super) fn answer(
    checks: &Checks,
    world: &Observed<'_, Node>,
    word: &str,
    subject: &str,
) -> Option<Value> {
    let Ok(NodeName::Server(number)) = subject.parse() else {
        return about_transaction(checks, world, word, TransactionId(subject.parse().ok()?));
    };
    let (node, participant) = participants(world).find(|(node, _)| node.id.0 + 1 == number)?;
    match (word, node.disk()) {
        ("disk", Some(Disk::Participant(disk))) => Some(account_state(disk).name().into()),
        ("refused", _) => {
            let refused = &checks.ledgers[node.id.index()].refused;
            Some(participant.account.lock.map_or(0, |_| refused.count).into())
        }
        _ => None,
    }
}

fn about_transaction(
    checks: &Checks,
    world: &Observed<'_, Node>,
    word: &str,
    id: TransactionId,
) -> Option<Value> {
    let record = checks.records.get(&id);
    let has = |outcome| record.is_some_and(|record| !record.ended(outcome).is_empty());
    Some(match (word, record.and_then(|record| record.told)) {
        ("outcome", _) => match (has(Outcome::Committed), has(Outcome::Aborted)) {
            (true, true) => "split".into(),
            (true, false) => Outcome::Committed.into(),
            (false, true) => Outcome::Aborted.into(),
            (false, false) => "undecided".into(),
        },
        ("decision", _) => record
            .and_then(|record| record.decision)
            .map_or_else(|| "undecided".into(), Value::from),
        ("logged", _) => {
            CoordinatorView::new(&world.node(checks.setup.coordinator), Some(id)).is_logged.into()
        }
        ("told", None) => "unanswered".into(),
        ("told", Some(Answer::Balance(_))) => "balance".into(),
        ("told", Some(answer)) | ("read", Some(answer @ Answer::Balance(_))) => answer.into(),
        _ => return None,
    })
}
