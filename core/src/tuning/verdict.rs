//! The comparison of a setting with the present one, on the same fresh seeds.

use serde::{Deserialize, Serialize};

use super::trial::Trial;

/// The number of standard errors by which a difference must exceed zero. Three keep false
/// recommendations rare although several settings are compared.
const STANDARD_ERRORS: i128 = 3;
/// The least gain in outage that is worth a change of settings, in percent.
const MIN_GAIN: u64 = 5;

/// The result of a finished search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// The point with this index is better than the present setting, beyond noise.
    Recommended(usize),
    /// No setting with a margin is better than the present one.
    KeepPresent,
    /// The present setting fails to elect, and no other is clearly better.
    NoneElects,
}

/// Tells whether a setting is better than the present one beyond noise in one metric, and no worse
/// in the other. Both have run on the same seeds, in the same order.
pub(super) fn is_better(trials: &[Trial], present: &[Trial]) -> bool {
    let sum = |trials: &[Trial], metric: fn(&Trial) -> u64| trials.iter().map(metric).sum::<u64>();
    let is_lower = |metric: fn(&Trial) -> u64| {
        let gain = |(own, other)| i128::from(metric(other)) - i128::from(metric(own));
        is_positive(&trials.iter().zip(present).map(gain).collect::<Vec<_>>())
    };
    if trials.iter().any(|trial| trial.failed) {
        return false;
    }
    // A cluster without a leader has no needless elections, but any working setting beats it.
    if is_lower(|trial| trial.failed.into()) {
        return true;
    }
    let [outage, present_outage] = [trials, present].map(|it| sum(it, Trial::outage_us));
    let [needless, present_needless] = [trials, present].map(|it| sum(it, |it| it.needless));
    let is_faster = is_lower(Trial::outage_us) && outage * 100 <= present_outage * (100 - MIN_GAIN);
    is_faster && needless <= present_needless
        || is_lower(|trial| trial.needless) && outage <= present_outage
}

/// Tells whether the mean of paired differences exceeds zero by [`STANDARD_ERRORS`]. This is
/// Student's paired test, squared so that it needs only integers.
fn is_positive(differences: &[i128]) -> bool {
    let (count, sum) = (differences.len() as i128, differences.iter().sum::<i128>());
    let squares: i128 = differences.iter().map(|difference| difference * difference).sum();
    sum > 0 && sum * sum * (count - 1) > STANDARD_ERRORS.pow(2) * (count * squares - sum * sum)
}
