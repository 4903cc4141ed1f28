//! The comparison of two settings that have run on the same seeds, in the same order.

use super::trial::Trial;

/// A cost of one trial. Lower is better.
pub(super) type Cost = fn(&Trial) -> u64;

/// The number of standard errors by which a gain must exceed zero. Three keep false
/// recommendations rare although several settings are compared.
const GAIN_ERRORS: i128 = 3;
/// The number of standard errors from which a loss counts. It is lower, because advice that is
/// withheld in vain costs less than advice that harms.
const LOSS_ERRORS: i128 = 1;

/// Returns the sum of a cost.
pub(super) fn total(trials: &[Trial], cost: Cost) -> u64 {
    trials.iter().map(cost).sum()
}

/// Tells whether `trials` cost less than `others`, beyond noise.
pub(super) fn is_lower(trials: &[Trial], others: &[Trial], cost: Cost) -> bool {
    exceeds(others, trials, cost, GAIN_ERRORS)
}

/// Tells whether `trials` probably cost more than `others`.
pub(super) fn seems_higher(trials: &[Trial], others: &[Trial], cost: Cost) -> bool {
    exceeds(trials, others, cost, LOSS_ERRORS)
}

/// Tells whether the mean of the paired differences exceeds zero by so many standard errors. This
/// is Student's paired test, squared so that it needs only integers.
fn exceeds(high: &[Trial], low: &[Trial], cost: Cost, errors: i128) -> bool {
    let (mut count, mut sum, mut squares) = (0, 0, 0);
    for (high, low) in high.iter().zip(low) {
        let difference = i128::from(cost(high)) - i128::from(cost(low));
        (count, sum, squares) = (count + 1, sum + difference, squares + difference * difference);
    }
    sum > 0 && sum * sum * (count - 1) > errors * errors * (count * squares - sum * sum)
}
