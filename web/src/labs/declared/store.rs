//! The answer to a write or a read, in a declared lab that has the key-value store.

use lockstep_core::lab::Choice;
use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::view::{OperationView, OutcomeView};
use lockstep_core::raft::store::{self, Operation};
use lockstep_core::sim::process::NodeId;

use crate::labs::play::{Answer, Moved};
use crate::shared::words::{Language, say};

/// Returns the client and the operation that a move has begun, while it is that client's newest.
pub(crate) fn begun<'a>(moved: &Moved<'a>) -> Option<(NodeId, &'a OperationView)> {
    let now = moved.now;
    moved.choices.iter().find_map(|choice| {
        let Choice::Operate { node, operation: AnyRequest::Store(asked) } = choice else {
            return None;
        };
        let last = now.clients.iter().find(|it| it.node == *node)?.last.as_ref()?;
        (last.invoked_us >= moved.before.time_us && last.operation == *asked)
            .then_some((*node, last))
    })
}

/// Answers an operation that is no longer its client's newest, because a story's script went on.
pub(crate) fn overtaken(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let Choice::Operate { node, operation: AnyRequest::Store(asked) } = moved.choices.last()?
    else {
        return None;
    };
    let mut begun = moved.session.operations_begun(*node, moved.before.time_us);
    Some(answer(language, moved, (*node, &begun.find(|it| it.operation == *asked)?), None))
}

/// Says how an operation stands, and adds the lab's `reason`. A client's own cut link comes first.
pub(crate) fn answer(
    language: Language,
    moved: &Moved<'_>,
    (node, asked): (NodeId, &OperationView),
    reason: Option<Answer>,
) -> Answer {
    let client = asked.client;
    let standing = match (asked.outcome, &asked.operation, &asked.answer) {
        (OutcomeView::Pending, Operation::Put(key, value), _) => {
            say!(language, "{client} asks to write {key}={value}.")
        }
        (OutcomeView::Pending, Operation::Get(key), _) => {
            say!(language, "{client} asks to read {key}.")
        }
        (OutcomeView::Pending, ..) => say!(language, "{client} waits for an answer."),
        (OutcomeView::Unknown, ..) => say!(language, "{client} gets no answer, and gives up."),
        (_, Operation::Put(key, value), _) => say!(language, "{key}={value} is written."),
        (_, Operation::Get(key), Some(store::Answer::Value(Some(value)))) => {
            say!(language, "{client} reads {key}={value}.")
        }
        (_, Operation::Get(key), _) => say!(language, "{client} reads that {key} is empty."),
        _ => {
            let result = language.outcome(asked);
            say!(language, "{client} gets the answer “{result}”.")
        }
    };
    let is_failure = asked.outcome == OutcomeView::Unknown;
    let link = is_failure.then(|| moved.blame_own_link(language, node)).flatten();
    Answer::result(standing).and(link.or(reason)).once(asked.outcome != OutcomeView::Pending)
}
