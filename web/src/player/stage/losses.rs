//! The marks of the messages that a story's script has lost since its previous step.

use lockstep_core::lab::Choice;
use lockstep_core::scenario::show::Detail;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::time::Moment;

use crate::shared::geometry::Point;
use crate::shared::picture::{Font, Item, Role, group, line, list, path, text};
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

/// The share of its lane at which a message is shown to break.
const BREAKS_AT: f64 = 0.6;

/// Draws the marks, at a step that asks for them.
pub(super) fn marks(run: &Run, language: Language) -> Item {
    let mark = |id: MessageId| {
        let lane = run.scene.layout.lane(id.from.index(), id.to.index());
        let (end, word) = (lane.at(BREAKS_AT), tr!(language, "lost", context = "a message"));
        let word = text("", Point::new(0.0, -16.0), Font::BOLD, word);
        let parts = [
            line("lost-way", lane.until(BREAKS_AT)),
            path("", "m-5-5l10 10m0-10l-10 10").at(end),
            list([word]).at(end).role(Role::Loose),
        ];
        group("lost-message", parts)
    };
    list(lost(run).into_iter().map(mark))
}

/// Lists the last lost message of each link.
fn lost(run: &Run) -> Vec<MessageId> {
    let now = run.scene.moment;
    if !run.is_told() || !run.caption().is_some_and(|it| it.at == now && it.shows(Detail::Losses)) {
        return Vec::new();
    }
    let steps = run.told_on(run.scene.branch).into_iter().map(|step| step.at);
    let since = steps.rev().find(|at| *at < now).unwrap_or(Moment::START);
    let mut lost: Vec<MessageId> = Vec::new();
    for (at, choice) in run.session.choices() {
        if let Choice::Lose(id) = choice
            && (since..now).contains(at)
        {
            lost.retain(|other| (other.from, other.to) != (id.from, id.to));
            lost.push(*id);
        }
    }
    lost
}
