//! Checks the clients' history in slices, between frames.

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::parts::{Part, is_here};

/// The pause between two slices, in milliseconds.
const SLICE_MS: u32 = 4;
/// The delay before a check starts while the run plays, in milliseconds.
const PLAYED_MS: u32 = 250;
/// The most operations that are checked while the run plays. A check first copies the whole
/// history, and a longer one would delay a frame.
const MAX_IN_PLAY: u64 = 2_000;

/// Schedules the next slice, if the history is not fully checked.
pub(crate) fn ask(model: &mut Model) -> Vec<Effect> {
    // While the user drags the cursor, each result would be outdated at once.
    if model.per_run.timeline.press.is_some() || !is_here(Part::Judge) {
        return Vec::new();
    }
    let begins_in_play = model.run.player.is_playing() && !model.run.watch.is_judging();
    let is_long = model.run.session.completed_operations() > MAX_IN_PLAY;
    if begins_in_play && is_long || !model.run.watch.asks(&model.run.session) {
        return Vec::new();
    }
    vec![Effect::Judge(if begins_in_play { PLAYED_MS } else { SLICE_MS })]
}

#[cfg(test)]
mod tests {
    use lockstep_core::bench;
    use lockstep_core::lab::Session;
    use lockstep_core::sim::run::Goal;

    use super::*;
    use crate::app::update::tests::page;

    #[test]
    fn a_long_history_is_judged_when_the_run_stands_still() {
        let asks = |operations: u64, playing: bool| {
            let mut model = page();
            let mut session = Session::open(&bench::config(), 1, Vec::new());
            while session.completed_operations() < operations {
                session.go(Goal::Steps(session.steps() + 500));
            }
            model.run.session = session;
            if playing {
                model.run.player.play();
            }
            !ask(&mut model).is_empty()
        };
        assert!(asks(10, true) && asks(MAX_IN_PLAY + 1, false));
        assert!(!asks(MAX_IN_PLAY + 1, true));
    }
}
