//! The user's last move, with the view just before it. The headline compares that with the present.

use lockstep_core::lab::{Choice, LabView};
use lockstep_core::sim::run::Goal;

use crate::shared::run::Run;
use crate::shared::run::scene::LISTED_ENTRIES;

#[derive(Debug)]
pub struct LastMove {
    pub(crate) choices: Vec<Choice>,
    pub(crate) before: LabView,
    /// The session's revision, the branch, and the number of choices that had been applied.
    read_at: (u64, usize, usize),
}

impl Run {
    /// Finds the last move up to the cursor. A later choice of the script outdates it.
    pub(crate) fn find_last_move(&mut self) {
        let applied = self.applied().len();
        let read_at = (self.session.revision(), self.scene.branch, applied);
        if applied == 0 || !self.session.is_by_hand(applied - 1) {
            self.last_move = None;
        } else if self.last_move.as_ref().is_none_or(|it| it.read_at != read_at) {
            let made = self.session.moves().into_iter().rfind(|it| it.at < self.scene.moment);
            self.last_move = made.map(|made| {
                let mut earlier = self.session.clone();
                earlier.go(Goal::Moment(made.at));
                let before = earlier.view(LISTED_ENTRIES);
                Box::new(LastMove { choices: made.choices, before, read_at })
            });
        }
    }
}
