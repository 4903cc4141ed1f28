//! The log that a story's question asks about, such as "Could a server have the log 1 1 3 2?".
//! The table draws it below the real logs, so that the reader can compare them.

use lockstep_core::scenario::{Caption, Words};

use crate::shared::run::Run;

/// The fewest numbers in a row that are read as the terms of a log.
const MIN_TERMS: usize = 4;

/// Returns the terms of the log that a step's question names, if it names one.
pub(super) fn in_question(step: &Caption) -> Option<Vec<u64>> {
    let Words::Written(words) = &step.ask.as_ref()?.words else { return None };
    let terms: Vec<Option<u64>> =
        words.english.split([' ', '?']).map(|it| it.parse().ok()).collect();
    let row = terms.split(Option::is_none).find(|row| row.len() >= MIN_TERMS)?;
    Some(row.iter().flatten().copied().collect())
}

/// Returns the log that the current step asks about, or that it answers for. Returns `None` once a
/// server has that log.
pub(super) fn at_cursor(run: &Run) -> Option<Vec<u64>> {
    let steps = run.told_on(run.scene.branch);
    let begun = steps.into_iter().rev().filter(|step| step.at <= run.scene.moment);
    let asked = begun.take(2).find_map(in_question).filter(|_| run.is_told())?;
    let mut logs = run.scene.view.servers.iter().map(|server| server.log.iter());
    (!logs.any(|log| log.map(|entry| entry.term).eq(asked.iter().copied()))).then_some(asked)
}
