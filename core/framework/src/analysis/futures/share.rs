//! A share of futures, and how sure it is.

use serde::{Deserialize, Serialize};

/// In how many futures something comes about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Share {
    /// In so many.
    pub hits: u64,
    /// Of so many.
    pub of: u64,
}

impl Share {
    /// The futures in which it comes about, or those in which it does not.
    #[must_use]
    pub const fn ending(self, comes_about: bool) -> Self {
        if comes_about { self } else { Self { hits: self.of - self.hits, of: self.of } }
    }

    /// Whether at most one future in twelve is not among them.
    #[must_use]
    pub const fn is_nearly_all(self) -> bool {
        (self.of - self.hits) * 12 <= self.of
    }

    /// Between which limits the share of very many futures lies, with 95 % confidence, in
    /// thousandths (Wilson's score interval, 1927).
    #[must_use]
    pub fn limits(self) -> (u64, u64) {
        // 1.96 standard deviations in thousandths; all below is in millionths.
        const Z: u64 = 1_960;
        const ONE: u64 = 1_000_000;
        let Self { hits, of } = self;
        let middle = hits * ONE + Z * Z / 2;
        let half = Z * (hits * (of - hits) * ONE / of.max(1) + Z * Z / 4).isqrt();
        let whole = of * ONE + Z * Z;
        let thousandths = |part: u64| (part * 1_000 + whole / 2) / whole;
        (thousandths(middle - half), thousandths(middle + half))
    }
}

impl FromIterator<bool> for Share {
    fn from_iter<I: IntoIterator<Item = bool>>(futures: I) -> Self {
        let count = |Self { hits, of }, hit| Self { hits: hits + u64::from(hit), of: of + 1 };
        futures.into_iter().fold(Self::default(), count)
    }
}
