//! The parts of the Raft lab of MIT 6.5840, in which a solution in Go is tested.
//!
//! A run of a part has no clients: the test passes commands to `Start` itself. The seed alone
//! selects the run. A *round* of seeds goes through the parts in order, and each part begins with
//! its scripted runs. The seeds of the next round repeat those scripts with other timings.

mod verdicts;

pub use verdicts::{Verdict, Verdicts};

use lockstep_framework::lab::declared::{Config, Program, Request};
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::lab::{Choice, Lab, LabConfig, TimedChoice};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::{MILLISECOND_US, Moment};
use lockstep_words::{Translator, say};

use super::faults::{course_network, scripts};
use super::{Challenge, Finding, MANIFEST, Parameter};

/// The first version of the test that has parts.
pub const FIRST_VERSION: u8 = 3;

/// The values of the parameter `part`.
pub(super) const OPTIONS: [&str; 5] = ["no_part", "A", "B", "C", "D"];

/// The index of the request that passes commands to `Start`.
pub(super) const START_COMMANDS: u8 = 2;

/// The most commands of one such request. A leader may send its whole log after each.
pub(super) const MAX_COMMANDS: u64 = 5;

/// A part of the lab. Each has the faults of those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Part {
    /// Elections, with cut links and early timers.
    A,
    /// The log, with commands.
    B,
    /// Persistence, with crashes, and with lost and late messages.
    C,
    /// Snapshots.
    D,
}

impl Part {
    /// All parts, in the order of the lab.
    pub const ALL: [Self; 4] = [Self::A, Self::B, Self::C, Self::D];

    /// Returns its letter.
    #[must_use]
    pub const fn name(self) -> &'static str {
        OPTIONS[self as usize + 1]
    }

    /// Returns the part with this letter, in either case.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|part| part.name().eq_ignore_ascii_case(name))
    }

    /// Returns the part that a run tests, if any.
    #[must_use]
    pub fn of(config: &LabConfig) -> Option<Self> {
        Self::in_config(config.declared()?)
    }

    pub(super) fn in_config(config: &Config) -> Option<Self> {
        let value = config.parameters.get(usize::from(Parameter::Part))?.checked_sub(1)?;
        Self::ALL.get(usize::try_from(value).ok()?).copied().filter(|_| config.lab == Lab::Code)
    }

    /// Returns the number of its runs in a round.
    #[must_use]
    pub const fn runs(self) -> u64 {
        let random = match self {
            Self::A | Self::B => 3,
            Self::C | Self::D => 6,
        };
        scripts::COUNTS[self as usize] as u64 + random
    }

    /// Returns the part that a seed tests, and the number of its run within that part.
    #[must_use]
    pub fn of_seed(seed: u64) -> (Self, usize) {
        let runs = |part: Self| (0..).take_while(move |it| (*it as u64) < part.runs());
        let round = Self::ALL.into_iter().flat_map(|part| runs(part).map(move |it| (part, it)));
        let place = seed % Selection::All.round_runs();
        (0..).zip(round).find(|(own, _)| *own == place).expect("the round has so many runs").1
    }

    /// Tells whether the run of a seed is one of its part's scripts.
    #[must_use]
    pub fn is_scripted(seed: u64) -> bool {
        let (part, number) = Self::of_seed(seed);
        number < scripts::COUNTS[part as usize]
    }

    /// Returns the configuration of a run of a Go `program` in this part, on a good network.
    #[must_use]
    pub fn config(self, program: Program) -> LabConfig {
        let mut config = Challenge::RaftStore.config(program);
        if let Some(own) = config.declared_mut() {
            own.parameters[usize::from(Parameter::Part)] = self as u64 + 1;
        }
        config.network = course_network();
        MANIFEST.clamp(&mut config);
        config
    }

    /// Lists the choices of a run without faults: from part B on, three servers are offered some
    /// commands.
    #[must_use]
    pub fn sample_choices(self) -> Vec<TimedChoice> {
        let offers = (0..24).filter(|_| self > Self::A).map(|number: u8| {
            let time_us = (1_500 + 200 * u64::from(number)) * MILLISECOND_US;
            (Moment::before(time_us), start_commands(NodeId(number % 3), 1))
        });
        offers.collect()
    }

    /// Names its subject.
    #[must_use]
    pub fn subject(self, language: impl Translator) -> String {
        match self {
            Self::A => say!(language, "elections"),
            Self::B => say!(language, "the log"),
            Self::C => say!(language, "persistence"),
            Self::D => say!(language, "snapshots"),
        }
    }
}

/// Returns the choice that passes `count` new commands to a server's `Start`.
pub(super) fn start_commands(node: NodeId, count: u64) -> Choice {
    let request = Request { lab: Lab::Code as u8, kind: START_COMMANDS, arguments: vec![count] };
    Choice::Operate { node, operation: AnyRequest::Declared(request) }
}

/// The parts that a test is asked for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Selection {
    /// All parts, in turn.
    #[default]
    All,
    /// This part alone.
    Only(Part),
}

impl Selection {
    fn parts(self) -> impl Iterator<Item = Part> {
        Part::ALL.into_iter().filter(move |part| self == Self::All || self == Self::Only(*part))
    }

    /// Returns the number of runs in a round.
    #[must_use]
    pub fn round_runs(self) -> u64 {
        self.parts().map(Part::runs).sum()
    }

    /// Returns the seed of the run with this number, in a test that begins at the seed `first`.
    #[must_use]
    pub fn seed(self, first: u64, run: u64) -> u64 {
        let (rounds, rest) = (run / self.round_runs(), run % self.round_runs());
        let start = first.wrapping_add(rounds.wrapping_mul(Self::All.round_runs()));
        let seeds = (0..).map(|offset| start.wrapping_add(offset));
        let own = seeds.filter(|seed| self.parts().any(|part| part == Part::of_seed(*seed).0));
        (0..).zip(own).find(|(number, _)| *number == rest).expect("the seeds have no end").1
    }

    /// Counts the runs before the one of `seed`, up to a round, in a test from the seed 0.
    #[must_use]
    pub fn runs_before(self, seed: u64) -> u64 {
        (0..self.round_runs()).take_while(|run| self.seed(0, *run) < seed).count() as u64
    }

    /// Returns the verdict of each part, after a test from the seed `first` has `passed` so many
    /// runs, and perhaps has had a `failure` in a part. A part passes with a whole round.
    #[must_use]
    pub fn verdicts(self, first: u64, passed: u64, failure: Option<(Part, &Finding)>) -> Verdicts {
        let runs = 0..passed.min(self.round_runs());
        let parts = Vec::from_iter(runs.map(|run| Part::of_seed(self.seed(first, run)).0));
        Verdicts(Part::ALL.map(|part| match failure {
            Some((failed, Finding::NotBegun { .. })) if failed == part => Verdict::NotBegun,
            Some((failed, _)) if failed == part => Verdict::Fails,
            _ => match parts.iter().filter(|it| **it == part).count() as u64 {
                0 => Verdict::Untested,
                count if count < part.runs() => Verdict::Unfinished,
                _ => Verdict::Passes,
            },
        }))
    }
}
