//! The log table in the manual mode, where it replaces the ring and each node is a row.
//!
//! It draws the entries of the [plain table](super::view), and adds the nodes and the progress of
//! the leader's log repair. Only the lazy UI chunk calls it.

pub(crate) mod frame;
pub(crate) mod inboxes;
pub(crate) mod labels;
mod logs;
mod nodes;
mod repair;
#[cfg(test)]
mod tests;

use lockstep_core::lab::view::RoleView;
use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::scenario::show::Picture;

use crate::player::interventions::{Action, Interventions};
use crate::player::stage::log_table::longest_preset;
use crate::player::stage::view::Details;
use crate::shared::geometry::Layout;
use crate::shared::geometry::stepper::{Counted, Stepper};
use crate::shared::picture::group;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, tr};

/// The size of all plain text, in units of the drawing.
const TEXT_SIZE: f64 = 12.0;

/// Replaces the ring with the rows while a run of the Raft lab is led by hand, and brings it back
/// afterwards. A map, runs side by side and a reader who has switched the table off keep theirs.
pub(crate) fn arrange(run: &mut Run) {
    let is_wanted = run.scene.lab == Lab::Raft
        && run.scene.view.manual
        && run.picture() != Some(Picture::Ring)
        && !run.window.has_columns
        && !run.scene.layout.is_map();
    match (is_wanted, run.scene.layout.log_rows().is_some()) {
        (true, false) => {
            let (names, longest) = (run.session.names(), longest_preset(run.session.config()));
            let layout = Layout::of_log_rows(names, longest, run.window.room(), run.is_told());
            run.scene.layout = layout.into();
        }
        (false, true) => {
            run.lay_out(run.is_told());
            super::arrange(run);
        }
        _ => {}
    }
}

/// Draws the rows into the stage's details, if the run's layout has them. `hint` says how messages
/// are delivered.
pub(crate) fn add_to(
    details: &mut Details,
    run: &Run,
    interventions: &Interventions,
    page: &Page<Action>,
    hint: &str,
) {
    let Some(rows) = run.scene.layout.log_rows() else { return };
    let (language, repair) = (page.language, repair::Repair::of(run));
    let nodes = nodes::Nodes { run, rows, interventions, labels: &details.labels, page };
    let parts = [
        frame::bands(run, rows),
        frame::wires(run, rows, language),
        frame::titles(run, rows, language),
        logs::logs(run, rows, &repair, language),
        nodes.draw(),
        frame::key(run, rows, &repair, language, hint),
    ];
    let table = group("log-table log-rows", parts).with("role", "group");
    details.backdrop = Some(table.named(language.log_table()));
    // The nodes stand in one column, so the rows themselves show the faults of links.
    (details.faults, details.border, details.partition) = Default::default();
    details.divide = None;
}

/// Returns the place of the stepper for the number of servers, if the run's layout has one.
pub(crate) fn stepper(run: &Run, language: Language) -> Option<Stepper> {
    let area = run.scene.layout.log_rows()?.stepper()?;
    Some(Stepper::beside(Counted::Servers, tr!(language, "Servers"), area, TEXT_SIZE))
}

/// Returns the only running server that leads or campaigns. Its messages need not name it.
fn speaker(run: &Run) -> Option<NodeName> {
    let mut active =
        run.scene.view.servers.iter().filter(|it| it.up && it.role != RoleView::Follower);
    active.next().filter(|_| active.next().is_none()).map(|server| server.name)
}
