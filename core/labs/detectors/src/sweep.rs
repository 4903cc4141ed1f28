//! A sweep of the detectors' settings that compares detection time with the false positive rate.
//!
//! For each setting, the run's nodes exchange heartbeats over its network for a long time, while
//! the run's faults repeat: a node that was paused for one second of a minute is paused in every
//! minute. Each failure declared for a node that has not crashed is a false positive. A second
//! simulation crashes and restarts one of two nodes repeatedly, and measures the detection time.
//! Chen, Toueg and Aguilera compare detectors by these two metrics ("On the quality of service of
//! failure detectors", 2002).

use std::fmt;

use lockstep_framework::lab::{Choice, LabConfig, Session, TimedChoice};
use lockstep_framework::registry::AnyConfig;
use lockstep_kernel::clock::TRUE_RATE_PPM;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::RandomStream;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{Moment, SECOND_US};

use super::DetectorConfig;
use crate::checks::DetectorMonitor;
use crate::ext::*;
use crate::protocol::message::Request;
use crate::protocol::opinion::Detector;
use crate::protocol::setting::SettingValues;

/// The φ thresholds to try, each with a fixed timeout in tenths of the heartbeat interval.
pub const TRIED: [(u8, u64); 8] =
    [(1, 11), (2, 13), (3, 16), (5, 21), (8, 30), (10, 40), (12, 50), (16, 80)];
/// The number of heartbeats sent while false positives are counted.
const BEATS: u64 = 72_000;
/// The number of crashes, and the number of heartbeats before each.
const CRASHES: u64 = 20;
const WARM: u64 = 100;
/// The maximum number of repetitions of a run's faults.
const MAX_REPEATED: u64 = 1_000;
/// The length of a crash, in heartbeats. It exceeds the slowest detector's detection time.
const DOWN: u64 = 60;

/// The result for one setting of one detector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dot {
    /// The detector.
    pub by: Detector,
    /// The setting: a φ threshold, or a timeout in milliseconds.
    pub value: u64,
    /// The mean time to detect a crash, in microseconds.
    pub found_us: u64,
    /// The number of false positives per hour, over all nodes.
    pub mistakes: u64,
}

impl fmt::Display for Dot {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { by, value, found_us, mistakes } = self;
        write!(formatter, "{} {value} {found_us} {mistakes}", by.name())
    }
}

impl Dot {
    /// Parses a dot from the text that `Display` writes.
    #[must_use]
    pub fn read(text: &str) -> Option<Self> {
        let mut words = text.split(' ');
        let by = Detector::named(words.next()?)?;
        let mut number = || words.next()?.parse().ok();
        Some(Self { by, value: number()?, found_us: number()?, mistakes: number()? })
    }
}

/// Measures setting `number` for all heartbeat detectors, on the run up to its current moment.
/// Returns the results and the progress in percent, or `None` after the last setting.
#[must_use]
pub fn sweep(session: &Session, number: usize) -> Option<(Vec<Dot>, u64)> {
    let (threshold, tenths) = *TRIED.get(number)?;
    let set = session.view(u64::MAX).detectors()?.features;
    let nodes = session.config().detectors()?.nodes;
    let features = SettingValues {
        heartbeats: true,
        swim: false,
        lifeguard: false,
        any_traffic: false,
        threshold,
        timeout_us: set.beat_us * tenths / 10,
        ..set
    };
    let of = |nodes: u8| {
        let own = AnyConfig::from(DetectorConfig { nodes, features, bugs: Vec::new() });
        LabConfig { own, load_us: None, ..session.config().clone() }
    };
    let pairs = u64::from(nodes) * u64::from(nodes - 1);
    let (faults, lasts_us) = faults(session, (BEATS * set.beat_us / pairs).min(3_600 * SECOND_US));
    let troubled = record(&of(nodes), &faults, lasts_us);
    let (crashes, end_us) = crashes(set.beat_us);
    let broken = record(&of(2), &crashes, end_us);
    let dots = Detector::BY_HEARTBEATS.into_iter().map(|by| {
        let mistakes = (troubled(by).0 * 3_600 * SECOND_US).div_ceil(lasts_us);
        let (_, found_us) = broken(by);
        let mean_us = found_us.iter().sum::<u64>() / (found_us.len() as u64).max(1);
        let value =
            if by == Detector::Timeout { features.timeout_us / 1_000 } else { threshold.into() };
        Dot { by, value, found_us: mean_us, mistakes }
    });
    Some((dots.collect(), (number as u64 + 1) * 100 / TRIED.len() as u64))
}

/// Returns the run's faults so far, repeated to cover `least_us` (at most `MAX_REPEATED` times),
/// and their total duration. Faults on single messages are left out, because other detectors send
/// other messages.
fn faults(session: &Session, least_us: u64) -> (Vec<TimedChoice>, u64) {
    let now = session.moment();
    let befell = session.choices().iter().filter(|(moment, choice)| {
        let is_fault = matches!(
            choice,
            Choice::Crash(_)
                | Choice::DestroyDisk(_)
                | Choice::Disk { .. }
                | Choice::Restart(_)
                | Choice::Pause(_)
                | Choice::Resume(_)
                | Choice::Cut { .. }
                | Choice::Heal { .. }
                | Choice::HealAll
                | Choice::Partition(_)
                | Choice::Network(_)
                | Choice::Link { .. }
                | Choice::AtPlace { .. }
                | Choice::Locate { .. }
                | Choice::ClockRate { .. }
                | Choice::ClockJump { .. }
                | Choice::Operate { .. }
        );
        is_fault && *moment < now
    });
    let befell: Vec<&TimedChoice> = befell.collect();
    // A run that has lasted no time cannot be repeated.
    if befell.is_empty() || now.time_us == 0 {
        return (Vec::new(), least_us);
    }
    let times = least_us.div_ceil(now.time_us.max(1)).min(MAX_REPEATED);
    let mut all = Vec::new();
    for from_us in (0..times).map(|time| time * now.time_us) {
        let again = befell
            .iter()
            .map(|(moment, choice)| (Moment::after(from_us + moment.time_us), choice.clone()));
        all.extend(again);
        let end = Moment::after(from_us + now.time_us);
        all.extend(healed(session.config()).map(|choice| (end, choice)));
        all.extend(befell.iter().filter_map(|(_, choice)| match *choice {
            Choice::Disk { node, .. } => {
                Some((end, Choice::Disk { node, speed: DiskSpeed::Normal }))
            }
            _ => None,
        }));
    }
    (all, times * now.time_us)
}

/// Returns the choices that heal the network and the nodes.
fn healed(config: &LabConfig) -> impl Iterator<Item = Choice> {
    let nodes = (0..config.names().count()).map(NodeId);
    let each = nodes.flat_map(|node| {
        let (rate_ppm, operation) = (TRUE_RATE_PPM, Request::Work(true).into());
        [
            Choice::Restart(node),
            Choice::Resume(node),
            Choice::ClockRate { node, rate_ppm },
            Choice::Operate { node, operation },
        ]
    });
    [Choice::HealAll, Choice::Network(config.network)].into_iter().chain(each)
}

/// Returns choices that crash and restart the second node repeatedly, each time at a random point
/// between two heartbeats, and their total duration.
fn crashes(beat_us: u64) -> (Vec<TimedChoice>, u64) {
    let (rng, node) = (RandomStream::new(1), NodeId(1));
    let mut now_us = 0;
    let mut choices = Vec::new();
    for count in 0..CRASHES {
        now_us += WARM * beat_us + rng.between(count, 0, 0, beat_us);
        choices.push((Moment::after(now_us), Choice::Crash(node)));
        now_us += DOWN * beat_us;
        choices.push((Moment::after(now_us), Choice::Restart(node)));
    }
    (choices, now_us)
}

/// Simulates until `until_us`. Returns a function that gives each detector's false positives and
/// detection times.
fn record(
    config: &LabConfig,
    choices: &[TimedChoice],
    until_us: u64,
) -> impl Fn(Detector) -> (u64, Vec<u64>) + use<> {
    let mut run = config.begin(1, false);
    while run.step(choices, Goal::Moment(Moment::after(until_us))).is_some() {}
    let monitor = run.monitor;
    move |by| {
        let own = monitor.own_as::<DetectorMonitor>().expect("it watches this lab");
        let (mistakes, found_us) = own.record(by);
        (mistakes, found_us.to_vec())
    }
}
