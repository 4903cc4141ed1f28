//! φ for normally distributed intervals: `φ = −log₁₀ p`, where `p` is the probability that a
//! heartbeat arrives even later than now (Hayashibara et al., "The φ accrual failure detector",
//! 2004).
//!
//! A silence is measured as `z`, the number of standard deviations above the mean. Integer tables
//! map `z` to φ. Floating-point results could differ between platforms, and runs must be identical
//! on all of them.

/// The distance between two table entries, in thousandths of φ.
const STEP: u64 = 500;
/// The greatest φ of the tables, in thousandths.
const MAX: u64 = 32 * STEP;

/// A way to compute the probability that a heartbeat arrives even later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tail {
    /// The tail of the normal distribution.
    Normal,
    /// Akka's approximation: `1 / (1 + e^(z (1.5976 + 0.070566 z²)))`. For large `z` it
    /// underestimates the probability, so Akka's φ is then greater than the paper's.
    Logistic,
}

/// The `z` at which φ is 0.5, 1, 1.5 and so on up to 16, in millionths.
const NORMAL: [u64; 32] = [
    478_274, 1_281_552, 1_857_461, 2_326_348, 2_730_462, 3_090_232, 3_417_300, 3_719_016,
    4_000_362, 4_264_891, 4_515_238, 4_753_424, 4_981_034, 5_199_338, 5_409_374, 5_612_001,
    5_807_942, 5_997_807, 6_182_122, 6_361_341, 6_535_859, 6_706_023, 6_872_141, 7_034_484,
    7_193_296, 7_348_796, 7_501_181, 7_650_628, 7_797_300, 7_941_345, 8_082_898, 8_222_082,
];
const LOGISTIC: [u64; 32] = [
    477_880, 1_282_215, 1_858_337, 2_322_746, 2_716_134, 3_058_938, 3_363_512, 3_638_110,
    3_888_573, 4_119_191, 4_333_208, 4_533_127, 4_720_923, 4_898_179, 5_066_180, 5_225_987,
    5_378_483, 5_524_415, 5_664_414, 5_799_025, 5_928_717, 6_053_899, 6_174_929, 6_292_124,
    6_405_763, 6_516_094, 6_623_341, 6_727_704, 6_829_364, 6_928_483, 7_025_210, 7_119_681,
];

impl Tail {
    const fn table(self) -> &'static [u64; 32] {
        match self {
            Self::Normal => &NORMAL,
            Self::Logistic => &LOGISTIC,
        }
    }

    /// Returns the `z` at which φ reaches `threshold`, in millionths.
    ///
    /// # Panics
    /// If `threshold` is not between 1 and 16.
    #[must_use]
    pub const fn deviations(self, threshold: u8) -> u64 {
        assert!(threshold >= 1 && threshold <= 16);
        self.table()[threshold as usize * 2 - 1]
    }

    /// Returns φ in thousandths for a `z` in millionths. The result is accurate to 0.1 and capped
    /// at 16. It is 0 for a silence below the mean.
    #[must_use]
    pub fn phi(self, deviations: i64) -> u64 {
        let Ok(deviations) = u64::try_from(deviations) else { return 0 };
        let table = self.table();
        let after = table.partition_point(|one| *one <= deviations);
        let Some(above) = table.get(after) else { return MAX };
        // Interpolate between two entries. At the mean, half of all heartbeats have arrived, so φ
        // starts at log₁₀ 2.
        let (low, phi) =
            after.checked_sub(1).map_or((0, 301), |at| (table[at], at as u64 * STEP + STEP));
        let next = after as u64 * STEP + STEP;
        phi + (next - phi) * (deviations - low) / (above - low)
    }
}

/// Returns the binary logarithm of `number`, which must be at least 1, in units of 2⁻²⁴. Computes
/// one bit at a time by squaring.
#[must_use]
pub const fn log2(number: u64) -> u64 {
    let whole = number.ilog2();
    // The mantissa, between 1 and 2, in units of 2⁻³¹.
    let mut rest = if whole > 31 { number >> (whole - 31) } else { number << (31 - whole) };
    let (mut log, mut bit) = ((whole as u64) << 24, 1 << 23);
    while bit > 0 {
        rest = (rest * rest) >> 31;
        if rest >= 1 << 32 {
            rest >>= 1;
            log += bit;
        }
        bit >>= 1;
    }
    log
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tables_have_the_published_quantiles() {
        // Round to four decimal places.
        let rounded =
            |tail: Tail| [1, 2, 3, 5, 8, 10, 12].map(|phi| (tail.deviations(phi) + 50) / 100);
        let normal = [12_816, 23_263, 30_902, 42_649, 56_120, 63_613, 70_345];
        assert_eq!(rounded(Tail::Normal), normal);
        let logistic = [12_822, 23_227, 30_589, 41_192, 52_260, 57_990, 62_921];
        assert_eq!(rounded(Tail::Logistic), logistic);
    }

    #[test]
    fn phi_inverts_the_threshold_and_grows_with_the_silence() {
        for tail in [Tail::Normal, Tail::Logistic] {
            for threshold in 1..16 {
                let deviations = tail.deviations(threshold).cast_signed();
                assert_eq!(tail.phi(deviations), u64::from(threshold) * 1_000);
            }
            let values: Vec<u64> = (-10..90).map(|tenths| tail.phi(tenths * 100_000)).collect();
            assert!(values.is_sorted());
            assert_eq!((values[0], values[10], values[99]), (0, 301, 16_000));
        }
    }

    #[test]
    fn phi_matches_the_akka_examples() {
        // AccrualFailureDetectorSpec: a mean of 1000 and a deviation of 100 ms.
        let phi = |silence: i64| Tail::Logistic.phi((silence - 1_000) * 10_000);
        for (silence, expected) in
            [(1_000, 300), (1_200, 1_600), (1_400, 4_700), (1_600, 10_800), (1_700, 15_300)]
        {
            assert!(phi(silence).abs_diff(expected) <= 100, "{silence}: {}", phi(silence));
        }
        assert!(phi(500) <= 100);
    }

    #[test]
    fn logarithms_are_right_to_six_digits() {
        let millionths = |number| (log2(number) * 1_000_000) >> 24;
        assert_eq!([1, 2, 1_024].map(millionths), [0, 1_000_000, 10_000_000]);
        assert!(millionths(10).abs_diff(3_321_928) <= 1);
        assert!(millionths(1 << 40 | 1 << 39).abs_diff(40_584_962) <= 1);
    }
}
