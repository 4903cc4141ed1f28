//! The log that a story's question asks about, such as "Could a server have the log 1 1 3 2?".
//! The table draws it below the real logs, so that the reader can compare them.

use lockstep_core::scenario::Caption;

use crate::shared::run::Run;

/// Returns the terms of the log that a step shows for comparison, if any.
pub(super) fn in_question(step: &Caption) -> Option<Vec<u64>> {
    step.show.as_ref().map(|show| show.log.clone()).filter(|log| !log.is_empty())
}

/// Returns the log that the current step asks about, or that it answers for. Returns `None` once a
/// server has that log.
pub(super) fn at_cursor(run: &Run) -> Option<Vec<u64>> {
    let steps = run.told_on(run.scene.branch);
    let step = steps.into_iter().rfind(|step| step.at <= run.scene.moment);
    let asked = step.and_then(in_question).filter(|_| run.is_told())?;
    let mut logs = run.scene.view.servers.iter().map(|server| server.log.iter());
    (!logs.any(|log| log.map(|entry| entry.term).eq(asked.iter().copied()))).then_some(asked)
}
