//! The plan of a search: its bounds, its seeds and the length of its runs.
//!
//! Work is budgeted in steps, so a plan is the same on every machine. A short pilot run measures
//! how many steps a simulated second of the scenario takes.

use std::fmt;
use std::ops::Range;

use lockstep_framework::lab::session::MAX_STEPS;
use lockstep_framework::lab::{Choice, LabConfig, TimedChoice};
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};
use lockstep_scenario::Scenario;
use serde::{Deserialize, Serialize};

use super::script::{self, ScriptUse};
use super::setting::{Setting, Switches};
use super::stall::{self, Stall};
use super::timeouts::Timeouts;
use super::trial::{self, Limits};
use super::{etcd, majority, replay};

/// The default budget of a search, in steps.
pub const DEFAULT_STEPS: u64 = 8_000_000;
/// The shortest heartbeat interval that is tried by default. Real schedulers are not more punctual.
pub const MIN_HEARTBEAT_US: u64 = 10 * MILLISECOND_US;

/// The cost of a step in a lab that runs more than Raft's store, in steps of the budget.
const LAYERED_STEP_COST: u64 = 3;
/// The fewest and the most seeds of the search.
const SEEDS: (u64, u64) = (4, 12);
/// The number of fresh seeds for each seed of the search.
const FRESH_PER_SEED: u64 = 4;
/// The expected number of runs for each seed of the search: 72 settings, and 12 on fresh seeds.
const RUNS_PER_SEED: u64 = 72 + 12 * FRESH_PER_SEED;
/// The watched time below which the plan gives up seeds instead.
const PREFERRED_WATCH_US: u64 = 4 * SECOND_US;
/// The longest watched time of a run.
const LONGEST_WATCH_US: u64 = 120 * SECOND_US;
/// The longest timeout, heartbeat interval or round trip of a scenario that can be searched.
pub(super) const LONGEST_TIME_US: u64 = 60 * SECOND_US;
/// The most steps of the pilot run.
const PILOT_STEPS: u64 = 200_000;
/// The most runs of the whole script for each fresh seed, and the most steps that they should take.
/// One run shows few faults, so a small loss needs many runs to stand out from noise.
const FRESH_REPLAYS: (u64, u64) = (4, 60_000);
/// The fewest and the most heartbeats that a recommended election timeout must span.
const MARGIN: (u64, u64) = (3, 10);

/// The user's options.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Options {
    /// The budget of the watched runs, in steps. The runs of the whole script come on top. A search
    /// takes more if its smallest plan needs more.
    pub steps: u64,
    /// The first seed.
    pub first_seed: u32,
    /// The shortest heartbeat interval to try, in microseconds. The default is half the present
    /// one, and at least [`MIN_HEARTBEAT_US`].
    pub min_heartbeat_us: Option<u64>,
}

impl Default for Options {
    fn default() -> Self {
        Self { steps: DEFAULT_STEPS, first_seed: 1, min_heartbeat_us: None }
    }
}

/// The reason why a scenario cannot be searched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unsearchable {
    /// Its lab does not run Raft.
    NoRaft,
    /// It has fewer than three voters.
    TooFewVoters,
    /// A timeout, a heartbeat interval or a round trip exceeds a minute.
    TooSlow,
    /// One run takes too many steps.
    TooBusy,
}

impl fmt::Display for Unsearchable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::NoRaft => "the search tunes Raft's timeouts, and this lab does not run Raft",
            Self::TooFewVoters => {
                "a cluster needs at least three voting servers to survive its leader's crash"
            }
            Self::TooSlow => "timeouts, heartbeats and round trips must be at most a minute",
            Self::TooBusy => {
                "one run takes too many steps; lower the load or the heartbeat rate, or shorten \
                 the script"
            }
        })
    }
}

/// The plan of a search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    /// The scenario's own setting.
    pub present: Timeouts,
    /// The longest round trip between two servers that vote at any time of the script, with a disk
    /// sync at each end, in microseconds.
    pub round_trip_us: u64,
    /// The shortest heartbeat interval that is tried, in microseconds.
    pub min_heartbeat_us: u64,
    /// The number of heartbeat intervals that a recommended election timeout must span.
    pub margin: u64,
    /// The time for which each run is watched after its first election, in microseconds.
    pub watch_us: u64,
    /// The seeds on which every setting is tried.
    pub seeds: Range<u64>,
    /// The seeds on which the front and the present setting are measured again.
    pub fresh_seeds: Range<u64>,
    /// The treatment of the scenario's script in the watched runs.
    pub script: ScriptUse,
    /// The length of a run of the whole script, in microseconds. `None` if the script is empty.
    pub script_us: Option<u64>,
    /// The switches that are off in the scenario, which the search may turn on.
    pub switches: Switches,
    /// Whether the scenario models etcd, so that only settings that etcd accepts are tried.
    pub is_etcd: bool,
    /// The longest stall of a server in the script.
    pub longest_stall: Option<Stall>,
    /// The longest scripted stall that the present timeouts always outlast, in microseconds; or 0.
    pub survived_stall_us: u64,
    /// The number of runs of the whole script for each fresh seed.
    pub(super) fresh_replays: u64,
    /// Whether the scenario tunes its timeouts, which etcd cannot do.
    pub(super) is_tuned: bool,
    /// The number of steps after which a run of the whole script is given up.
    pub(super) max_script_steps: u64,
    /// The number of steps after which a run is given up.
    pub(super) max_run_steps: u64,
}

impl Plan {
    /// Plans the search for a scenario that has been checked.
    ///
    /// # Errors
    /// The reason why the scenario cannot be searched.
    pub fn new(scenario: &Scenario, options: Options) -> Result<Self, Unsearchable> {
        let (config, present) = (&scenario.config, Timeouts::of(&scenario.config));
        if !config.lab().has_raft() {
            return Err(Unsearchable::NoRaft);
        }
        let (script, _) = script::kept(scenario, LONGEST_WATCH_US);
        let whole = script::whole(scenario, MAX_STEPS);
        let choices = whole.as_ref().map_or(&[][..], |whole| &whole.choices);
        let (round_trip_us, loss) = worst_links(config, choices)?;
        let default_us = (present.heartbeat_us / 2).max(MIN_HEARTBEAT_US);
        let min_heartbeat_us = options.min_heartbeat_us.unwrap_or(default_us).max(1);
        let min_heartbeat_us =
            min_heartbeat_us.min(LONGEST_TIME_US + 1).next_multiple_of(MILLISECOND_US);
        let times =
            [present.election_max_us, present.heartbeat_us, min_heartbeat_us, round_trip_us];
        if times.into_iter().any(|time_us| time_us > LONGEST_TIME_US) {
            return Err(Unsearchable::TooSlow);
        }

        // The pilot has the most heartbeats of any setting, and timeouts that surely elect.
        let heartbeat_us = min_heartbeat_us.min(present.heartbeat_us);
        let election_min_us =
            (3 * heartbeat_us).max(2 * round_trip_us).max(present.election_min_us);
        let pilot =
            Timeouts { election_min_us, election_max_us: 2 * election_min_us, heartbeat_us };
        let limits = Limits { watch_us: SECOND_US, round_trip_us, steps: PILOT_STEPS };
        let piloted = pilot.configure(config);
        let pilot = trial::run(&piloted, &script, 0, limits);
        let script_steps = whole.as_ref().map_or(0, |it| replay::run(&piloted, it, 0).steps);
        if pilot.steps >= PILOT_STEPS || script_steps >= MAX_STEPS {
            return Err(Unsearchable::TooBusy);
        }

        let cost = if config.lab().has_store() { 1 } else { LAYERED_STEP_COST };
        // A quarter of the budget is for the elections at the start and after the crashes.
        let steps_per_seed = options.steps / cost / RUNS_PER_SEED / 4 * 3;
        let affordable_us = steps_per_seed.saturating_mul(SECOND_US) / pilot.watched_steps.max(50);
        let is_condition = |timed: &&TimedChoice| !matches!(timed.1, Choice::Operate { .. });
        let script_us = script.iter().rfind(is_condition).map_or(0, |(at, _)| at.time_us);
        let wanted_us = (script_us + SECOND_US).max(PREFERRED_WATCH_US);
        let script_runs = 2 * (options.steps / cost / RUNS_PER_SEED) / script_steps.max(1);
        let seeds = (affordable_us / wanted_us).min(script_runs).clamp(SEEDS.0, SEEDS.1);
        let shortest_us = (10 * present.heartbeat_us.max(min_heartbeat_us)).max(SECOND_US);
        let watch_us = (affordable_us / seeds).max(shortest_us).min(LONGEST_WATCH_US);
        let watch_us = watch_us.next_multiple_of(SECOND_US / 2);

        let is_etcd = etcd::is_modelled_by(config);
        let least_margin = if is_etcd { etcd::MIN_HEARTBEATS } else { MARGIN.0 };
        let first = u64::from(options.first_seed);
        let stalls = whole.as_ref().map_or_else(Vec::new, |whole| stall::find_all(config, whole));
        let lengths_us = stalls.iter().map(|stall| stall.length_us);
        let survived_us = lengths_us.filter(|length_us| stall::outlasts(present, *length_us)).max();
        Ok(Self {
            present,
            round_trip_us,
            min_heartbeat_us,
            margin: margin(loss).min(present.heartbeats_per_timeout()).max(least_margin),
            watch_us,
            seeds: first..first + seeds,
            fresh_seeds: first + seeds..first + seeds * (1 + FRESH_PER_SEED),
            script: script::kept(scenario, watch_us).1,
            script_us: whole.map(|whole| whole.until_us),
            switches: Switches::off_in(config),
            is_etcd,
            longest_stall: stalls.into_iter().max_by_key(|stall| (stall.length_us, stall.kind)),
            survived_stall_us: survived_us.unwrap_or(0),
            fresh_replays: (FRESH_REPLAYS.1 / script_steps.max(1)).clamp(1, FRESH_REPLAYS.0),
            is_tuned: config.features.tuned_timeouts,
            max_script_steps: PILOT_STEPS + 10 * script_steps,
            max_run_steps: PILOT_STEPS + 10 * pilot.watched_steps * watch_us / SECOND_US,
        })
    }

    /// Tells whether a setting survives enough lost heartbeats in a row to be recommended.
    #[must_use]
    pub const fn has_margin(&self, timeouts: Timeouts) -> bool {
        timeouts.heartbeats_per_timeout() >= self.margin
    }

    /// Tells whether a setting may lose the leader in a stall that the present timeouts outlast.
    #[must_use]
    pub const fn gives_up_stall(&self, timeouts: Timeouts) -> bool {
        self.survived_stall_us > 0 && !stall::outlasts(timeouts, self.survived_stall_us)
    }

    /// Returns the longest stall, if it may cost the present setting its leader. After the stall,
    /// the leader's next message may need a sync and a trip. Tuned timeouts can be of any length.
    pub(super) fn risky_stall(&self) -> Option<Stall> {
        self.longest_stall.filter(|stall| {
            self.is_tuned || !stall::outlasts(self.present, stall.length_us + self.round_trip_us)
        })
    }

    /// Tells whether the system that the scenario models can run with these timeouts.
    pub(super) fn allows(&self, timeouts: Timeouts) -> bool {
        !self.is_etcd || etcd::accepts(timeouts)
    }

    /// Writes a setting as etcd's flags, if etcd can run the scenario with it.
    #[must_use]
    pub fn etcd_flags(&self, setting: Setting) -> Option<String> {
        etcd::flags(setting).filter(|_| self.is_etcd && !self.is_tuned)
    }

    /// Returns the number of search seeds and of fresh seeds.
    #[must_use]
    pub const fn seed_counts(&self) -> [u64; 2] {
        [self.seeds.end - self.seeds.start, self.fresh_seeds.end - self.fresh_seeds.start]
    }
}

/// Returns the longest round trip and the highest loss between the voters of all configurations, at
/// the start or after any choice of the script. It reads the world's links, which may differ from
/// `config.network`.
fn worst_links(
    config: &LabConfig,
    script: &[TimedChoice],
) -> Result<(u64, Probability), Unsearchable> {
    let mut world = config.begin(0, false).world;
    let configurations = majority::configurations(config, script);
    if configurations.first().ok_or(Unsearchable::NoRaft)?.voters.len() < 3 {
        return Err(Unsearchable::TooFewVoters);
    }
    let voters = majority::all_voters(&configurations);
    let (mut delays_us, mut sync_us, mut loss) = (0, 0, Probability::NEVER);
    let changes = script.iter().filter(|(_, choice)| majority::changes_speed(choice));
    for next in changes.map(Some).chain([None]) {
        sync_us = sync_us.max(world.max_sync_us());
        for from in voters.iter() {
            for to in voters.without(from).iter() {
                let (out, back) = (world.link(from, to).settings, world.link(to, from).settings);
                delays_us = delays_us.max(out.delay_max_us + back.delay_max_us);
                loss = if out.loss.parts() > loss.parts() { out.loss } else { loss };
            }
        }
        if let Some((_, choice)) = next {
            world.apply(choice);
        }
    }
    Ok((delays_us + 2 * sync_us, loss))
}

/// Returns the number of heartbeat intervals in which all heartbeats are lost less than once in a
/// million times. The last heartbeat does not count, because it may be late.
fn margin(loss: Probability) -> u64 {
    let mut per_million = 1_000_000;
    let is_rare = |_: &u64| {
        per_million = per_million * loss.parts() / Probability::ALWAYS.parts();
        per_million == 0
    };
    (2..MARGIN.1).find(is_rare).unwrap_or(MARGIN.1)
}
