//! Chooses the picture for each step of a story: the layer that it is about, or the whole.
//!
//! A story is recognised by the times of its steps, which never change. So it has the same pictures
//! when it is opened from a file or a full link. All other runs are told with the whole picture.

use lockstep_core::lab::Lab::{self, Brokers, Cache, Detectors, Locks, Raft, System};
use lockstep_core::scenario::Caption;

use crate::labs::cache::picture::is_about_a_state;
use crate::labs::system::update::{Sight, look};
use crate::shared::geometry::Form;
use crate::shared::run::Run;

/// For each story that shows a layer: the time of each step in milliseconds, and its picture.
/// The steps of other branches come last.
pub(super) const PICTURES: [&[(u16, Lab)]; 12] = [
    // Tour 1
    &[(500, System), (800, System), (860, Cache), (4_500, System), (8_000, System)],
    // Tour 2
    &[(100, Raft), (1_500, Raft), (3_000, Raft)],
    // Tour 3
    &[(100, Raft), (500, Raft), (3_400, Raft), (3_400, Raft)],
    // Tour 4
    &[
        (900, Detectors),
        (1_800, Detectors),
        (3_000, Detectors),
        (1_800, Detectors),
        (1_800, Detectors),
    ],
    // Tour 6A
    &[(690, Locks), (760, Locks), (1_500, Locks), (2_740, Locks), (3_200, Locks)],
    // Tour 6B
    &[(620, Brokers), (1_500, Brokers), (1_750, Brokers), (4_000, Brokers), (1_500, Brokers)],
    // Tour 6C
    &[(500, Cache), (560, Cache), (600, Cache), (800, Cache), (900, Cache)],
    // Tour 8
    &[(500, System), (4_000, Cache), (4_605, System), (7_070, System)],
    // post_forgets
    &[(1_350, Brokers), (1_500, System), (2_200, System)],
    // old_price
    &[(750, Cache), (900, Cache), (1_300, Cache)],
    // home_never_moves
    &[(500, Cache), (750, Cache), (6_000, System)],
    // home_moves_early
    &[(750, Cache), (950, Cache), (1_650, Cache)],
];

/// The times of the demo's first steps, by which it is recognised.
const DEMO_START_US: [u64; 3] = [200_000, 241_500, 256_000];

/// Returns the picture of a step of the demo, or `None` in another run. Its third and fourth scenes
/// enlarge their layer.
fn of_demo(steps: &[Caption], step: usize) -> Option<Lab> {
    let is_demo = steps.iter().take(3).map(|step| step.at.time_us).eq(DEMO_START_US);
    Some(match steps.get(step).filter(|_| is_demo)?.at.time_us {
        1_000_000..1_600_000 => Locks,
        1_600_000..2_000_000 => Cache,
        _ => System,
    })
}

/// Returns the pictures of the story that has these steps.
pub(super) fn of_story(steps: &[Caption]) -> Option<&'static [(u16, Lab)]> {
    let times_us = || steps.iter().map(|step| step.at.time_us);
    PICTURES.into_iter().find(|all| times_us().eq(all.iter().map(|(ms, _)| u64::from(*ms) * 1_000)))
}

/// Tells whether the whole picture stands in for the cache layer. Six caches and their homes are
/// too small to read on a phone, except in a story that shows the four states instead.
pub(super) fn replaces_cache(run: &Run) -> bool {
    run.scene.layout.form == Form::Narrow
        && of_story(&run.captions).is_some_and(|all| all.iter().any(|(_, lab)| *lab == Cache))
        && !run.captions.iter().any(is_about_a_state)
}

/// Puts the picture of a step on the stage. `step` is its index among the captions of the run.
pub(super) fn show(run: &mut Run, step: usize) {
    if run.focus.keeps_layer && run.focus.step == Some(step) {
        return;
    }
    let lab = match of_story(&run.captions).and_then(|all| all.get(step)) {
        Some((_, Cache)) if replaces_cache(run) => System,
        Some((_, lab)) => *lab,
        None => of_demo(&run.captions, step).unwrap_or(System),
    };
    if run.scene.layout.lab != lab {
        look(run, if lab == System { Sight::Whole } else { Sight::Alone(lab) });
    }
    (run.focus.step, run.focus.keeps_layer) = (Some(step), false);
}
