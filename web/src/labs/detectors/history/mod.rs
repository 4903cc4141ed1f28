//! The recent past of a pair of nodes, which its chart draws along time.
//!
//! A view has only the present, so each drawn branch is read through an event reader. The layout
//! keeps the logs between frames, and a frame reads only the steps that are new.

pub(super) mod log;
pub(super) mod spells;

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use crate::labs::detectors::geometry::Places;
use crate::labs::detectors::history::log::{Key, Log};
use crate::shared::run::Run;

/// The most steps that are simulated for a branch only to draw its row of truth.
const MAX_UNEXPLORED: u64 = 20_000;

/// The logs of the branches that were drawn last.
#[derive(Clone, Debug, Default)]
pub(super) struct Logs(Rc<RefCell<Vec<Log>>>);

impl PartialEq for Logs {
    /// Treats all logs as equal, because they are only a cache.
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

/// Returns a log for each row of truth, which is complete from `from_us` up to the cursor.
pub(super) fn read<'a>(run: &Run, places: &'a Places, from_us: u64) -> Ref<'a, Vec<Log>> {
    let (session, subject) = (&run.session, &places.subject);
    let mut kept = places.logs.0.take();
    let follow = |branch| {
        let (revision, pair, group) = (session.revision(), subject.pair, subject.group());
        let key = Key { branch, revision, pair, group };
        let place = kept.iter().position(|log| log.key == key);
        let known = place.map(|place| kept.swap_remove(place));
        Log::follow(known, session, key, [from_us, run.scene.moment.time_us])
    };
    let logs = branches(run, places.rows).into_iter().map(follow).collect();
    places.logs.0.replace(logs);
    places.logs.0.borrow()
}

/// Lists the branches that get a row: the oldest ones, and always the current one.
fn branches(run: &Run, rows: u8) -> Vec<usize> {
    let (session, count) = (&run.session, run.session.branches().len());
    // During a seek, the scene may be of a branch that has been removed.
    let current = run.scene.branch.min(count - 1);
    let is_near = |branch: usize| run.scene.steps() <= session.edge_steps(branch) + MAX_UNEXPLORED;
    let others = (0..count).filter(|branch| *branch != current && is_near(*branch));
    let mut all: Vec<usize> = others.take(usize::from(rows) - 1).collect();
    all.insert(all.partition_point(|branch| *branch < current), current);
    all
}
