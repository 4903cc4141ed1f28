//! The pictures of stories whose steps have no `show`, as released links and files have none.
//!
//! The released page recognised a story by the times of its steps and by words in its English.
//! **These rules are frozen**: a new or changed story names its pictures in its file.

use lockstep_framework::lab::Lab::{self, Cache, Detectors, Locks, Queue, Raft, System};
use lockstep_framework::lab::LabConfig;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::MILLISECOND_US;
use lockstep_locks::ext::*;

use crate::show::{Detail, MAX_ASKED_ENTRIES, Picture, Show};
use crate::{Caption, Question, Scenario};

/// The times of a story's steps, in milliseconds.
type Times = &'static [u16];

/// All steps, the first and the last that show the ring, and the highlighted broker's number.
const RINGS: [(Times, (usize, usize), u8); 9] = [
    (&[1_150, 1_650, 2_250, 2_950, 3_550], (0, 4), 3), // queue-next-clockwise
    (&[1_200, 1_400, 2_000, 2_500], (0, 3), 4),        // queue-one-leaves
    (&[900, 1_100, 1_500, 2_500, 3_000], (3, 4), 1),   // queue-blip
    (&[220, 450, 900, 1_100, 1_300], (0, 4), 2),       // queue-hot-node
    (&[200, 400, 600], (0, 2), 1),                     // queue-bug-modulo-placement
    (&[50, 250, 400], (0, 2), 1),                      // queue-bug-bound-forgotten
    (&[620, 1_400, 1_900], (0, 2), 3),                 // queue-bug-grace-ignored
    (&[150, 250, 400, 2_700], (0, 3), 1),              // queue-bug-never-given-back
    (&[50, 300, 1_200], (0, 0), 1),                    // queue-bug-own-hash-seed
];

/// The first steps, those that show the locks instead of the lease, and the axis in milliseconds.
const LEASES: [(Times, &[usize], [u16; 2]); 12] = [
    (&[190, 669, 1_001, 1_004], &[], [95, 1_020]), // lock-paused-client
    (&[190, 690, 1_001, 1_004], &[], [95, 1_020]), // incident-aws-2025
    (&[300, 690, 800, 1_200], &[], [95, 1_210]),   // lock-bug-ended-session-reopens
    (&[160, 408, 428, 543], &[1], [95, 560]),      // lock-bug-expire-unchecked
    (&[690, 800, 1_200], &[1], [95, 1_210]),       // lock-bug-lost-session-ignored
    (&[210, 260, 700, 2_200], &[], [95, 720]),     // lock-bug-office-without-leases
    (&[200, 1_900, 1_935, 4_900], &[], [95, 2_000]), // lock-bug-renew-too-late
    (&[165, 429, 701, 704], &[], [95, 720]),       // lock-bug-vault-forgets-reads
    (&[152, 160, 276, 280], &[0, 1], [95, 290]),   // lock-bug-release-unchecked
    (&[150, 260, 345], &[0], [95, 360]),           // lock-bug-readers-shut-out
    (&[127, 457, 474, 480], &[0, 1], [95, 520]),   // lock-bug-token-per-term
    (&[690, 760, 1_500, 2_740], &[0, 1], [1_290, 3_220]), // system-tour-6a
];

/// The time of each step of a story of the whole system, in milliseconds, with its layer.
const LAYERS: [&[(u16, Lab)]; 12] = [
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
    &[(620, Queue), (1_500, Queue), (1_750, Queue), (4_000, Queue), (1_500, Queue)],
    // Tour 6C
    &[(500, Cache), (560, Cache), (600, Cache), (800, Cache), (900, Cache)],
    // Tour 8
    &[(500, System), (4_000, Cache), (4_605, System), (7_070, System)],
    // post_forgets
    &[(1_350, Queue), (1_500, System), (2_200, System)],
    // old_price
    &[(750, Cache), (900, Cache), (1_300, Cache)],
    // home_never_moves
    &[(500, Cache), (750, Cache), (6_000, System)],
    // home_moves_early
    &[(750, Cache), (950, Cache), (1_650, Cache)],
];

/// Three steps of each story that introduces the four states.
const INTRODUCTIONS: [Times; 3] = [&[5, 22, 41], &[25, 46, 52], &[17, 57, 75]];
/// The beginnings of the names of transient states.
const TRANSIENT: [&str; 7] = ["IS_D", "IM_A", "SM_A", "MI_A", "EI_A", "SI_A", "II_A"];

const DEMO_START_US: [u64; 3] = [200_000, 241_500, 256_000];
/// The start of each scene of the demo.
const DEMO_SCENES: Times = &[0, 500, 1_000, 1_600, 2_050, 3_500, 6_000, 9_100];
/// The demo's step about each metric.
const DEMO_METRICS: Times = &[9_000, 8_000, 7_500, 8_500];
/// The scene of the rush, and its period in microseconds.
const DEMO_RUSH: (u8, (u64, u64)) = (6, (6_000_000, 9_000_000));

impl Scenario {
    /// Returns the [notes](Self::notes). If none has a `show`, they get the pictures that the
    /// releases without that field gave them.
    #[must_use]
    pub fn notes_with_pictures(&self) -> Vec<Caption> {
        let mut steps = self.notes();
        if steps.iter().any(|step| step.show.is_some()) {
            return steps;
        }
        for index in 0..steps.len() {
            let show = released(&self.config, &steps, index);
            steps[index].show = (show != Show::default()).then(|| Box::new(show));
        }
        steps
    }
}

fn released(config: &LabConfig, steps: &[Caption], index: usize) -> Show {
    match config.lab() {
        Raft => raft(steps, index),
        Locks => locks(config, steps, index),
        Cache => cache(steps),
        Queue => brokers(config, steps, index).unwrap_or_default(),
        System => system(config, steps, index),
        _ => Show::default(),
    }
}

fn microseconds(time_ms: u16) -> u64 {
    u64::from(time_ms) * MILLISECOND_US
}

fn times_us(steps: &[Caption]) -> impl Iterator<Item = u64> {
    steps.iter().map(|step| step.at.time_us)
}

fn begins_with(steps: &[Caption], times: Times) -> bool {
    times_us(steps).take(times.len()).eq(times.iter().copied().map(microseconds))
}

fn mentions(steps: &[Caption], word: &str) -> bool {
    steps.iter().any(|step| step.english.contains(word))
}

fn raft(steps: &[Caption], index: usize) -> Show {
    let step = &steps[index];
    let words = [("nextIndex", Detail::NextIndex), (" ms", Detail::Outage)];
    let named = words.into_iter().filter(|(word, _)| step.english.contains(word));
    // The step that answers a question still shows its log.
    let recent = steps[..=index].iter().rev().take(2).filter(|it| it.branch == step.branch);
    let log = recent.filter_map(|it| it.ask.as_ref()).find_map(asked_log).unwrap_or_default();
    Show { details: named.map(|(_, detail)| detail).collect(), log, ..Show::default() }
}

/// Reads four or more numbers in a row as the terms of a log.
fn asked_log(question: &Question) -> Option<Vec<u64>> {
    let words = question.written()?.english.split([' ', '?']);
    let terms: Vec<Option<u64>> = words.map(|word| word.parse().ok()).collect();
    let row = terms.split(Option::is_none).find(|row| row.len() >= 4)?;
    Some(row.iter().flatten().copied().take(MAX_ASKED_ENTRIES).collect())
}

fn locks(config: &LabConfig, steps: &[Caption], index: usize) -> Show {
    let is_named = |node: &u8| mentions(steps, &config.names().name(NodeId(*node)).to_string());
    let is_about_servers = config.locks().is_some_and(|locks| locks.groups == 1)
        && (0..config.servers).filter(is_named).count() > 1;
    let picture = is_about_servers.then_some(Picture::Servers);
    let Some((_, without, axis_ms)) = LEASES.iter().find(|it| begins_with(steps, it.0)) else {
        return Show { picture, ..Show::default() };
    };
    // A step of another branch had the picture of the first step that is no earlier.
    let like = times_us(steps).position(|time_us| time_us >= steps[index].at.time_us);
    let has_lease = !without.contains(&like.unwrap_or(index));
    let picture = if has_lease { Picture::Lease } else { picture.unwrap_or(Picture::Locks) };
    let range_us = Some(axis_ms.map(microseconds).into());
    Show { picture: Some(picture), range_us, ..Show::default() }
}

fn cache(steps: &[Caption]) -> Show {
    let has_step = |time_ms: &u16| times_us(steps).any(|it| it == microseconds(*time_ms));
    // The notes that a user writes on the page state no expectations, unlike a story's file.
    let picture = if steps.iter().all(|step| step.expect.is_empty()) {
        None
    } else if INTRODUCTIONS.iter().any(|times| times.iter().all(has_step)) {
        Some(Picture::States)
    } else {
        Some(Picture::Cards)
    };
    let is_named = TRANSIENT.iter().any(|name| mentions(steps, name));
    let details = Vec::from_iter(is_named.then_some(Detail::TransientNames));
    Show { picture, details, ..Show::default() }
}

fn brokers(config: &LabConfig, steps: &[Caption], index: usize) -> Option<Show> {
    let (_, (first, last), subject) =
        *RINGS.iter().find(|it| it.0.len() == steps.len() && begins_with(steps, it.0))?;
    let picture = if (first..=last).contains(&index) { Picture::Ring } else { Picture::Lines };
    let subject = (subject <= config.names().count()).then_some(NodeId(subject - 1));
    Some(Show { picture: Some(picture), subject, ..Show::default() })
}

fn system(config: &LabConfig, steps: &[Caption], index: usize) -> Show {
    let (time_us, is_demo) = (steps[index].at.time_us, times_us(steps).take(3).eq(DEMO_START_US));
    let story = LAYERS.iter().find(|it| times_us(steps).eq(it.iter().map(|it| microseconds(it.0))));
    let layer = match time_us {
        1_000_000..1_600_000 if is_demo => Locks,
        1_600_000..2_000_000 if is_demo => Cache,
        _ => story.map_or(System, |story| story[index].1),
    };
    let mut queries = steps.iter().filter_map(|step| step.ask.as_ref()?.query());
    let mut show = match layer {
        Locks => locks(config, steps, index),
        Cache if mentions(steps, "Exclusive") || queries.any(|it| it.starts_with("state ")) => {
            Show { picture: Some(Picture::States), ..cache(steps) }
        }
        Cache => Show { picture: is_demo.then_some(Picture::Cards), ..cache(steps) },
        _ => Show::default(),
    };
    show.layer = (layer != System).then_some(layer);
    if is_demo {
        let scene = DEMO_SCENES.iter().rposition(|it| microseconds(*it) <= time_us);
        let metric = DEMO_METRICS.iter().position(|it| microseconds(*it) == time_us);
        [show.scene, show.metric] = [scene, metric].map(|index| index?.try_into().ok());
        show.range_us = (show.scene == Some(DEMO_RUSH.0)).then_some(DEMO_RUSH.1);
    }
    show
}
