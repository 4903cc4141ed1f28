//! Figures over many seeds. Each seed is computed alone, so the work can be done in slices.

use std::cmp::Reverse;

use lockstep_framework::format::InputError;
use lockstep_kernel::time::Window;
use serde::{Deserialize, Serialize};

use super::{Comparison, Cost, Phase, Run, Script, VerdictKind};

/// The default number of seeds.
pub const DEFAULT_SEEDS: u64 = 100;

/// The results of one seed, without its runs. It is small enough to send from a web worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sample(Vec<Vec<Cell>>);

/// The result of one protocol in one phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Cell {
    verdict: VerdictKind,
    gap_us: Option<u64>,
    new_leader_us: Option<u64>,
    cost: Option<Cost>,
}

/// The samples of one script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Figures {
    samples: Vec<Sample>,
}

/// The figures of one protocol in one phase. A spread is `None` if no seed has such a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The verdicts that occurred, each with its number of seeds, the most frequent first.
    pub verdicts: Vec<(VerdictKind, u64)>,
    /// The longest gap.
    pub gap_us: Option<Spread>,
    /// The [time to a new leader](Phase::new_leader_us).
    pub new_leader_us: Option<Spread>,
    /// The messages per write.
    pub messages: Option<Spread>,
    /// The message delays per write.
    pub delays: Option<Spread>,
    /// The latency of a write.
    pub latency_us: Option<Spread>,
}

/// The median and the range of some values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Spread {
    /// The smallest value.
    pub min: u64,
    /// The middle value, or the lower of the two.
    pub median: u64,
    /// The largest value.
    pub max: u64,
    /// The number of values: of the seeds that have such a figure.
    pub seeds: u64,
}

impl Spread {
    pub(super) fn of(values: impl Iterator<Item = u64>) -> Option<Self> {
        let mut values: Vec<u64> = values.collect();
        values.sort_unstable();
        let last = values.len().checked_sub(1)?;
        let seeds = values.len() as u64;
        Some(Self { min: values[0], median: values[last / 2], max: values[last], seeds })
    }
}

impl Script {
    /// Runs the script with the seed that lies `offset` after its own.
    ///
    /// # Errors
    /// As for [`Self::run`].
    pub fn sample(&self, offset: u64) -> Result<Sample, InputError> {
        Ok(Self { seed: self.seed.wrapping_add(offset), ..self.clone() }.run()?.sample())
    }
}

impl Comparison {
    /// Returns the results of this seed.
    #[must_use]
    pub fn sample(&self) -> Sample {
        let cell = |phase: &Phase| Cell {
            verdict: phase.verdict.kind(),
            gap_us: phase.service.gap().map(Window::length_us),
            new_leader_us: phase.new_leader_us,
            cost: phase.cost,
        };
        let row = |run: &Run| run.phases.iter().map(cell).collect();
        Sample(self.runs.iter().map(row).collect())
    }
}

impl Figures {
    /// Adds a seed. The order of the seeds does not matter.
    pub fn add(&mut self, sample: Sample) {
        self.samples.push(sample);
    }

    /// Returns the number of seeds so far.
    #[must_use]
    pub const fn seeds(&self) -> u64 {
        self.samples.len() as u64
    }

    /// Summarises one phase of the protocol with index `contender`.
    #[must_use]
    pub fn summary(&self, contender: usize, phase: usize) -> Summary {
        let cells = || self.samples.iter().filter_map(|sample| sample.0.get(contender)?.get(phase));
        let count = |kind| (kind, cells().filter(|cell| cell.verdict == kind).count() as u64);
        let mut verdicts = VerdictKind::ALL.map(count).to_vec();
        verdicts.retain(|(_, seeds)| *seeds > 0);
        verdicts.sort_unstable_by_key(|(kind, seeds)| (Reverse(*seeds), *kind));
        let cost = |of: fn(Cost) -> u64| Spread::of(cells().filter_map(|cell| cell.cost).map(of));
        Summary {
            verdicts,
            gap_us: Spread::of(cells().filter_map(|cell| cell.gap_us)),
            new_leader_us: Spread::of(cells().filter_map(|cell| cell.new_leader_us)),
            messages: cost(|cost| cost.messages),
            delays: cost(|cost| cost.delays),
            latency_us: cost(|cost| cost.latency_us),
        }
    }
}

impl Summary {
    /// Returns the number of seeds that had this verdict.
    #[must_use]
    pub fn seeds_with(&self, kind: VerdictKind) -> u64 {
        self.verdicts.iter().find(|(other, _)| *other == kind).map_or(0, |(_, seeds)| *seeds)
    }
}
