//! The label of a move.

use lockstep_core::lab::{Choice, Names};

use crate::shared::words::events::called;
use crate::shared::words::{Language, say};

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
