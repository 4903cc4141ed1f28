//! Raft's logs as aligned rows, as in figures 6 to 8 of the paper: a row for each server, a column
//! for each index, and the term in each entry.
//!
//! This module decides when the table is shown, and [`view`] draws it. Both are in the viewer
//! chunk: the first chunk lays a run out without the table, and [`arrange`] adds it afterwards.
//! In the manual mode, the table replaces the ring: see [`rows`].

mod asked;
mod columns;
mod contents;
mod key;
pub(crate) mod rows;
mod summary;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use lockstep_core::lab::{Choice, Lab, LabConfig, Session, TimedChoice};
use lockstep_core::labs::raft::planted::Area;
use lockstep_core::raft::bug::Bug;
use lockstep_core::raft::instruction::Instruction;
use lockstep_core::scenario::show::{Element, Picture};

pub(crate) use self::summary::Summary;
use crate::player::stage::{disk_row, seats};
use crate::shared::geometry::log_table::Extras;
use crate::shared::run::Run;

/// The most entries that a server may start with for entries to show their commands too.
const MAX_SHORT_LOG: usize = 4;

/// Returns whether the run has logs that the table can show.
pub(crate) fn is_offered(run: &Run) -> bool {
    run.scene.lab == Lab::Raft
}

/// Adds the table to the run's layout or removes it, as the reader has chosen. Until the reader
/// chooses, only a story about elections goes without it. Then seats the clients beside the ring.
pub(crate) fn arrange(run: &mut Run) {
    if !is_offered(run) || run.scene.layout.log_rows().is_some() || disk_row::arrange(run) {
        return;
    }
    let is_story = run.is_told() && !run.captions.is_empty();
    let chosen = run.picture().map(|picture| picture == Picture::LogTable);
    let is_wanted = chosen.unwrap_or_else(|| match run.is_told() {
        true => !is_story || is_about_logs(&run.session) || has_requests(run),
        false => true,
    });
    match (is_wanted.then(|| extras(run)), run.scene.layout.log_table().map(|it| it.extras)) {
        (Some(wanted), shown) if shown != Some(wanted) => {
            run.scene.layout = run.scene.layout.with_log_table(run.window.room(), wanted).into();
        }
        (None, Some(_)) => run.lay_out(run.is_told()),
        _ => {}
    }
    seats::arrange(run);
}

/// Returns the lines that the run's table needs besides the servers' rows.
fn extras(run: &Run) -> Extras {
    let split = run.scene.view.liars.iter().filter(|liar| liar.sides.is_some());
    Extras {
        twins: split.map(|liar| 1_u16 << liar.node.0).sum(),
        has_asked_row: run.is_told()
            && run.captions.iter().any(|step| asked::in_question(step).is_some()),
        wants_footnote: longest_preset(run.session.config()) > 0 && run.draws(Element::Key),
    }
}

/// Tells whether a story's clients make requests. A script that leaves the first election to the
/// timers, and so begins with a request, has none until then.
fn has_requests(run: &Run) -> bool {
    let choices = run.session.choices();
    let first = choices.iter().position(|(_, it)| matches!(it, Choice::Operate { .. }));
    let counts = |index: usize| index > 0 || choices[index].0 <= run.scene.moment;
    run.session.config().load_us.is_some() || first.is_some_and(counts)
}

/// Returns whether a run starts with entries, compacts its logs, may apply a command twice, changes
/// its members, or has a planted bug that damages logs.
fn is_about_logs(session: &Session) -> bool {
    let config = session.config();
    let features = &config.features;
    let concerns_logs = |bug: &Bug| match bug {
        Bug::VoteForStaleLog | Bug::ReadBeforeCommit => true,
        // This bug is easiest to see on a vote, which needs no table.
        Bug::AnswerBeforeSync => false,
        _ => matches!(Area::of(*bug), Area::Replication | Area::Commitment | Area::Snapshots),
    };
    longest_preset(config) > 0
        || features.snapshot_every > 0
        || features.retries && !features.sessions
        || config.bugs.iter().any(concerns_logs)
        || is_about_members(session)
}

/// Returns whether some servers start outside the cluster, or the branch changes the members.
fn is_about_members(session: &Session) -> bool {
    let reconfigures = |(_, choice): &TimedChoice| match *choice {
        Choice::Instruct { instruction, operand, .. } => matches!(
            Instruction::from_numbers(instruction, operand),
            Some(Instruction::Reconfigure { .. })
        ),
        _ => false,
    };
    let config = session.config();
    (1..config.servers).contains(&config.voters) || session.choices().iter().any(reconfigures)
}

/// Returns the length of the longest log that a server starts with.
fn longest_preset(config: &LabConfig) -> usize {
    config.presets.iter().map(|(_, preset)| preset.log.len()).max().unwrap_or(0)
}

/// Returns the contents of the table's last column. Returns `None` if there is no table, or if its
/// entries show only their terms so that more of them fit.
pub(crate) fn summary(run: &Run) -> Option<Summary> {
    run.scene.layout.log_table()?;
    let asked = run.captions.iter().filter(|_| run.is_told()).filter_map(asked::in_question);
    let longest = asked.map(|log| log.len()).fold(longest_preset(run.session.config()), usize::max);
    let is_short = longest <= MAX_SHORT_LOG;
    let kind = || if is_about_members(&run.session) { Summary::Members } else { Summary::Applied };
    is_short.then(kind)
}
