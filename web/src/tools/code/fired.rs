//! The rules that the laboratory's viewer offers: those behind the sentence.

use lockstep_core::lab::Lab;
use lockstep_core::sim::event::EventId;
use lockstep_core::sim::process::NodeId;

use crate::shared::run::Run;
use crate::shared::run::last_move::LastMove;
use crate::shared::run::rule::Rule;

/// Some rules in the order of their first firing, each with its node.
#[derive(Debug, Default)]
pub(crate) struct Fired {
    pub(crate) rules: Vec<(Rule, NodeId)>,
    /// Whether they follow the user's last move. Otherwise they are those of the last step.
    pub(crate) are_of_move: bool,
    /// The one that is shown first.
    pub(crate) main: Option<(Rule, NodeId)>,
}

impl Fired {
    /// Lists the rules of the last move, or of the last step if the user is stepping. `told` has
    /// the events that the sentence tells of.
    pub(crate) fn of(run: &Run, told: &[EventId]) -> Self {
        let is_stepping = run.scene.view.manual || run.player.has_stepped() && run.rests_at_step();
        let mut fired = match run.last_move.as_deref().filter(|_| !is_stepping) {
            Some(last) => Self::of_move(run, last, told),
            None => Self { rules: run.fired_rules(), ..Self::default() },
        };
        // Among rules of equal rank, take the last: the earlier ones have led to it.
        let rank = |(rule, _): &(Rule, NodeId)| {
            let is_notable = !rule.is_minor() && !rule.is_disk_write();
            (is_notable, rule.lab() == run.scene.layout.lab, rule.lab() != Lab::Raft)
        };
        fired.main = fired.main.or_else(|| fired.rules.iter().copied().max_by_key(rank));
        fired
    }

    fn of_move(run: &Run, last: &LastMove, told: &[EventId]) -> Self {
        let mut fired = Self { are_of_move: true, ..Self::default() };
        for event in last.aftermath.borrow_mut().events(&run.session) {
            let Some(rule) = Rule::of(run.scene.lab, event) else { continue };
            if fired.rules.iter().all(|(other, _)| *other != rule) {
                fired.rules.push((rule, event.node));
            }
            if told.contains(&event.id) {
                fired.main.get_or_insert((rule, event.node));
            }
        }
        fired
    }
}
