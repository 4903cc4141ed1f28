//! Chooses the picture for each step of a story: the layer that the step is about, or the table.
//!
//! A story is recognised by the times of its steps, which never change. So it has the same pictures
//! when it is opened from a file or a full link. All other runs are told with the table.

use lockstep_core::lab::Lab::{self, Brokers, Cache, Detectors, Locks, Raft, System};
use lockstep_core::scenario::Caption;

use crate::labs::cache::picture::asks_for_state;
use crate::labs::system::geometry;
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

/// Returns the pictures of the story that has these steps.
pub(super) fn of_story(steps: &[Caption]) -> Option<&'static [(u16, Lab)]> {
    let times_us = || steps.iter().map(|step| step.at.time_us);
    PICTURES.into_iter().find(|all| times_us().eq(all.iter().map(|(ms, _)| u64::from(*ms) * 1_000)))
}

/// Puts the picture of a step on the stage. `step` is its index among the captions of the run.
pub(super) fn show(run: &mut Run, step: usize) {
    let pictures = of_story(&run.captions).unwrap_or_default();
    let lab = pictures.get(step).map_or(System, |(_, lab)| *lab);
    let layout = &run.scene.layout;
    // Six caches and their homes are too small to read on a phone. The table's row stands in,
    // except in a story that shows the four states.
    let uses_row = layout.form == Form::Narrow
        && pictures.iter().any(|(_, lab)| *lab == Cache)
        && !run.captions.iter().any(asks_for_state);
    let is_row_open = geometry::open(layout) == Some(Cache);
    let (sight, is_shown) = match lab {
        Cache if uses_row => (Sight::Table(Some(Cache)), is_row_open),
        System => (Sight::Table(None), layout.lab == System && !(uses_row && is_row_open)),
        _ => (Sight::Alone(lab), layout.lab == lab),
    };
    if !is_shown {
        look(run, sight);
    }
}
