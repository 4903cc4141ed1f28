//! The words for faults that several labs share.

use lockstep_core::lab::{Choice, NodeName};
use lockstep_core::sim::process::NodeId;

use crate::labs::play::Moved;
use crate::shared::run::Run;
use crate::shared::words::{Language, say};

/// States what a move has done to a node or to the network. Returns `None` for any other move.
pub(crate) fn stated(language: Language, moved: &Moved<'_>) -> Option<String> {
    let (names, choice) = (moved.session.names(), moved.choices.last()?);
    let Some(node) = choice.nodes().first().map(|node| names.name(*node)) else {
        return (*choice == Choice::HealAll).then(|| say!(language, "The network is healed."));
    };
    Some(match (choice, node == NodeName::Coordinator) {
        (Choice::Crash(_), true) => say!(language, "The coordinator is down."),
        (Choice::Crash(_), false) => say!(language, "{node} is down."),
        (Choice::Pause(_), true) => say!(language, "The coordinator is paused."),
        (Choice::Pause(_), false) => say!(language, "{node} is paused."),
        (Choice::Restart(_) | Choice::Resume(_), true) => {
            say!(language, "The coordinator is back.")
        }
        (Choice::Restart(_) | Choice::Resume(_), false) => say!(language, "{node} is back."),
        (Choice::Partition(sides), false) if sides[0].len() == 1 => {
            say!(language, "{node} is cut off.")
        }
        (Choice::Partition(_), _) => say!(language, "The network is partitioned."),
        (Choice::Cut { .. }, _) if moved.choices.len() == 1 => say!(language, "The link is cut."),
        (Choice::Cut { .. }, _) => say!(language, "The links are cut."),
        (Choice::Heal { .. }, _) => say!(language, "The link is healed."),
        (Choice::StopLying(_), _) => say!(language, "{node} has stopped lying."),
        _ => return None,
    })
}

/// Formats the sum of the jumps of a node's clock up to the cursor, unless it is zero.
pub(crate) fn clock_offset(run: &Run, language: Language, id: NodeId) -> Option<String> {
    let jumps = run.applied().iter().filter_map(|(_, choice)| match choice {
        Choice::ClockJump { node, by_us } if *node == id => Some(*by_us),
        _ => None,
    });
    let sum_us = jumps.fold(0, i64::saturating_add);
    let sign = if sum_us < 0 { '−' } else { '+' };
    (sum_us != 0).then(|| format!("{sign}{}", language.duration(sum_us.unsigned_abs())))
}
