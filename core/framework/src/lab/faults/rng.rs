//! A sequential RNG, built on the kernel's random streams.
//!
//! Inside a run, random draws are addressed by key, so that an intervention does not reshuffle
//! them. The code that *generates* a run does not need that: it draws numbers in sequence from its
//! own stream, and the same seed gives the same run.

use lockstep_kernel::random::{Probability, RandomStream};

/// The random stream for fault injection. The kernel does not use this number.
const FAULT_STREAM: u64 = 77;

/// The numbers of separate random streams, one for each decision. Drawing from one leaves the main
/// stream's draws unchanged, and the streams are independent of each other.
#[derive(Clone, Copy, Debug)]
pub enum Apart {
    /// The bug that a profile is biased towards when none is planted.
    NearBug = 78,
    /// Whether the fault-free period is long enough for a request to time out.
    AskInVain = 79,
    /// Whether crashed clients stay down.
    LeaveDead = 80,
    /// Whether clients only read.
    OnlyRead = 81,
    /// Whether the run has a long idle period, and its length.
    LongRest = 82,
    /// Whether faults wait for a node that is in a short-lived state.
    Ambush = 83,
    /// Whether one node crashes permanently once all other faults are healed.
    LoseOne = 84,
    /// The frequency with which messages other than requests are duplicated.
    Double = 85,
    /// Whether a run has the default settings.
    DefaultSettings = 95,
    /// Whether a run has settings close to the defaults, and which.
    CloseSettings = 130,
    /// The equipment of a run with the rush on.
    Rush = 179,
    /// Whether disks are slower than the protocol's timeouts, and by how much.
    SlowDisks = 96,
    /// The frequency of lies, if the user asks for liars.
    Liars = 97,
    /// Whether Raft's timeouts are tuned, and whether that changes during the run.
    TunedTimeouts = 110,
    /// Whether single disks slow down or hang, and how often.
    DiskFaults = 120,
    /// Whether reads are served locally.
    LocalReads = 121,
    /// Whether stretches of the run are led by hand, and how often.
    Manual = 122,
    /// Whether the faults end with heavy loss that lasts.
    HeavyLoss = 123,
    /// Whether lock clients extend their transactions, and how often.
    Extend = 124,
    /// The window of the queue's producers, and whether it changes during the run.
    Window = 125,
    /// The service time of the queue's brokers, and whether it changes during the run.
    ServiceTime = 126,
}

/// A seeded random number generator.
#[derive(Clone, Debug)]
pub struct Rng {
    source: RandomStream,
    drawn: u64,
}

impl Rng {
    /// Creates the RNG of a seed.
    pub const fn new(seed: u64) -> Self {
        Self { source: RandomStream::new(seed).stream(FAULT_STREAM), drawn: 0 }
    }

    /// Returns an independent RNG for one decision, derived from the same seed.
    pub const fn apart(&self, what: Apart) -> Self {
        Self { source: self.source.stream(what as u64), drawn: 0 }
    }

    /// Draws uniformly from `low..=high`.
    pub const fn between(&mut self, low: u64, high: u64) -> u64 {
        self.drawn += 1;
        self.source.between(self.drawn, 0, low, high)
    }

    /// Draws a number from `low` to `high`.
    pub fn small(&mut self, low: u8, high: u8) -> u8 {
        u8::try_from(self.between(low.into(), high.into())).expect("between two bytes")
    }

    /// Returns `true` with a probability of one in `times`.
    pub const fn once_in(&mut self, times: u64) -> bool {
        self.between(1, times) == 1
    }

    /// Draws from `low..=high` so that each doubling is equally likely (roughly log-uniform), like
    /// most real intensities and durations.
    pub const fn scale(&mut self, low: u64, high: u64) -> u64 {
        let mut octaves = 0;
        while octaves < 31 && low << (octaves + 1) <= high {
            octaves += 1;
        }
        let bottom = low << self.between(0, octaves);
        let top = if bottom * 2 < high { bottom * 2 } else { high };
        self.between(bottom, top)
    }

    /// Picks a random element.
    ///
    /// # Panics
    /// If `of` is empty.
    pub fn pick<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.place(of.len())]
    }

    /// Draws an index into a list of `length` elements. `length` must not be 0.
    pub fn place(&mut self, length: usize) -> usize {
        let last = length.checked_sub(1).expect("there is something to choose from") as u64;
        usize::try_from(self.between(0, last)).expect("a place in a list")
    }

    /// Draws an index with probability proportional to its weight. Returns `None` if all weights
    /// are 0.
    pub fn weighted(&mut self, weights: &[u64]) -> Option<usize> {
        let last = weights.iter().sum::<u64>().checked_sub(1)?;
        let mut drawn = self.between(0, last);
        weights.iter().position(|weight| match drawn.checked_sub(*weight) {
            Some(rest) => {
                drawn = rest;
                false
            }
            None => true,
        })
    }

    /// Draws a probability from 1 to `per_mille` thousandths; each doubling is equally likely.
    pub fn probability(&mut self, per_mille: u64) -> Probability {
        let parts = (self.scale(1, per_mille) << 32) / 1_000;
        Probability::from_parts(parts).expect("less than one")
    }
}
