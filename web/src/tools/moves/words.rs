//! The label of a move, and its name as a step.

use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::{Choice, Names, Session};
use lockstep_core::raft::instruction::Instruction;
use lockstep_core::raft::store::Operation;

use crate::shared::words::events::called;
use crate::shared::words::{Language, capitalised, plural, say, words};
use lockstep_core::sim::node_set::NodeSet;

/// The most senders or receivers that a name lists.
const MAX_NAMED: u32 = 3;

/// Returns the name of the step that these choices make, such as "Write x=1".
pub(crate) fn name(language: Language, session: &Session, choices: &[Choice]) -> String {
    let (names, config, count) = (session.names(), session.config(), choices.len());
    let label = || label(language, names, choices);
    let lie = |it: &Choice| match it {
        Choice::Twin { node, .. } | Choice::Tamper { node, .. } => Some(names.name(*node)),
        _ => None,
    };
    match choices.last() {
        Some(choice) if let Some(own) = words(config.lab()).step_name(language, config, choice) => {
            own
        }
        _ if let Some(name) = choices.iter().find_map(lie) => say!(language, "Make {name} lie"),
        _ if let Some((senders, receivers)) = delivered(names, choices) => {
            say!(language, "Deliver {senders} → {receivers}")
        }
        Some(Choice::Lose(_)) if count > 1 => {
            plural!(language, count, "Lose {count} message", "Lose {count} messages")
        }
        Some(choice @ (Choice::Hold(id) | Choice::Duplicate(id))) if count == 1 => {
            let [from, to] = [id.from, id.to].map(|node| called(names.name(node)));
            format!("{} {from}→{to}", capitalised(language.choice_icon(choice)))
        }
        Some(choice @ (Choice::Cut { .. } | Choice::Heal { .. } | Choice::Link { .. }))
            if let ([one, other], 1) = (&choice.nodes()[..], count) =>
        {
            let [one, other] = [one, other].map(|node| called(names.name(*node)));
            format!("{} {one}–{other}", capitalised(language.choice_icon(choice)))
        }
        _ if let [Choice::Operate { .. }, Choice::Crash(node)] = choices => {
            let node = called(names.name(*node));
            say!(language, "Crash {node} midway")
        }
        _ if let [one @ Choice::Operate { .. }, other] = choices
            && one.nodes() != other.nodes() =>
        {
            language.clauses([one, other].map(|it| language.choice_label(names, it)))
        }
        Some(&Choice::Instruct { instruction, operand, .. })
            if let Some(Instruction::Reconfigure { voters, .. }) =
                Instruction::from_numbers(instruction, operand) =>
        {
            let count = voters.len() as usize;
            plural!(language, count, "Ask for {count} voter", "Ask for {count} voters")
        }
        Some(Choice::Operate {
            operation: AnyRequest::Store(Operation::Put(key, value)), ..
        }) => {
            say!(language, "Write {key}={value}")
        }
        Some(Choice::Operate { operation: AnyRequest::Store(Operation::Get(key)), .. }) => {
            say!(language, "Read {key}")
        }
        Some(Choice::Partition(sides)) if let [node] = sides[0][..] => {
            let node = called(names.name(node));
            say!(language, "Cut off {node}")
        }
        // The name of a node keeps its small letter.
        _ if names.nodes().any(|it| label().starts_with(&called(it.1).to_string())) => label(),
        _ => capitalised(&label()),
    }
}

/// Lists the senders and the receivers of a move that only delivers several messages.
fn delivered(names: Names, choices: &[Choice]) -> Option<(String, String)> {
    let id = |choice: &Choice| if let Choice::Deliver(id) = choice { Some(*id) } else { None };
    let ids = choices.iter().map(id).collect::<Option<Vec<_>>>().filter(|it| it.len() > 1)?;
    let list = |nodes: NodeSet| match (
        nodes.iter().map(|it| called(names.name(it)).to_string()),
        nodes.len(),
    ) {
        (all, ..=MAX_NAMED) => Vec::from_iter(all).join(", "),
        (all, _) => Vec::from_iter(all.take(2)).join(", ") + ", …",
    };
    Some((list(ids.iter().map(|id| id.from).collect()), list(ids.iter().map(|id| id.to).collect())))
}

/// Returns a few words for the move with these choices.
pub(crate) fn label(language: Language, names: Names, choices: &[Choice]) -> String {
    let operation = choices.iter().rfind(|choice| matches!(choice, Choice::Operate { .. }));
    let Some(choice) = operation.or(choices.first()) else { return String::new() };
    let (count, what) = (choices.len(), language.choice_icon(choice));
    let name = |node| called(names.name(node));
    match *choice {
        Choice::Deliver(_) if count > 1 => say!(language, "deliver {count}"),
        Choice::Deliver(id) | Choice::Lose(id) => {
            format!("{what} {}→{}", name(id.from), name(id.to))
        }
        Choice::Crash(node)
        | Choice::Restart(node)
        | Choice::Pause(node)
        | Choice::Resume(node) => {
            format!("{what} {}", name(node))
        }
        Choice::Fire { node, .. } | Choice::FireTwin { node, .. } => {
            let node = name(node);
            say!(language, "{node}'s timer")
        }
        _ => language.choice_label(names, choice),
    }
}
