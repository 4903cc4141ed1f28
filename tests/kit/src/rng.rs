//! Numbers, drawn in order: what random tests of several kinds share.

use lockstep_kernel::random::RandomStream;

/// A stream of numbers.
#[derive(Debug)]
pub struct Rng {
    luck: RandomStream,
    drawn: u64,
}

impl Rng {
    /// Creates the stream of a seed.
    #[must_use]
    pub fn new(seed: u64) -> Self {
        Self { luck: RandomStream::new(seed), drawn: 0 }
    }

    /// A number below `sides`.
    pub fn below(&mut self, sides: u64) -> u64 {
        self.drawn += 1;
        self.luck.between(self.drawn, 0, 0, sides - 1)
    }

    /// True in one of so many cases.
    pub fn one_in(&mut self, cases: u64) -> bool {
        self.below(cases) == 0
    }

    /// One of these.
    pub fn pick<'a, T>(&mut self, from: &'a [T]) -> &'a T {
        &from[usize::try_from(self.below(from.len() as u64)).expect("a short list")]
    }
}
