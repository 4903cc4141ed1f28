//! A recording's findings in English, for the command line. Their sentences are in [`wording`].

use std::fmt;

use lockstep_kernel::time::SECOND_US;
use lockstep_words::{English, text};

use super::change::{Change, Reason};
use super::history::{Model, Operation, Outcome};
use super::problem::{Cause, Problem};
use super::summary::{Begin, Check, Failure, Gap, Leadership, Remark, Summary, Verdict};
use super::time::Scale;
use super::wording;

impl fmt::Display for Problem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&wording::problem(English, self))
    }
}

/// Says why a file cannot be used.
#[must_use]
pub fn cause(cause: &Cause) -> String {
    wording::cause(English, cause)
}

/// Writes a length of time to about three digits: `59.4 ms`, `1.29 s`, `7 h 0 min`.
#[must_use]
pub fn duration(length_us: u64) -> String {
    let seconds = (length_us + SECOND_US / 2) / SECOND_US;
    let (unit_us, unit) = match length_us {
        0..1_000 => return format!("{length_us} µs"),
        1_000..999_500 => (1_000, "ms"),
        _ if seconds < 120 => (SECOND_US, "s"),
        _ if seconds < 3_570 => return format!("{} min {} s", seconds / 60, seconds % 60),
        _ => return format!("{} h {} min", (seconds + 30) / 3_600, (seconds + 30) / 60 % 60),
    };
    let step = [100, 10].into_iter().find(|step| length_us / unit_us * step < 1_000).unwrap_or(1);
    let steps = (length_us * step + unit_us / 2) / unit_us;
    let fraction = &(step + steps % step).to_string()[1..];
    let number = format!("{}.{fraction}", steps / step);
    format!("{} {unit}", number.trim_end_matches('0').trim_end_matches('.'))
}

/// Writes the length of a time without a leader: `3 ms` or `at least 1.29 s`.
#[must_use]
pub fn gap(gap: Gap) -> String {
    format!("{}{}", if gap.is_minimum { "at least " } else { "" }, duration(gap.period.length_us()))
}

/// Writes a moment: `06:11:20.885`, `2.500 s` or `line 35`.
#[must_use]
pub fn moment(scale: Scale, time_us: u64) -> String {
    wording::moment(English, scale, time_us)
}

/// Returns the number of decimals of a moment. Hand-written histories count single microseconds.
#[must_use]
pub fn decimals(scale: Scale, time_us: u64) -> usize {
    if scale == Scale::Seconds && time_us < SECOND_US && !time_us.is_multiple_of(1_000) {
        6
    } else {
        3
    }
}

/// Labels a leadership whose election no line of the leader states.
#[must_use]
pub const fn begin(leader: &Leadership) -> Option<&'static str> {
    match (leader.begin, leader.term) {
        (Begin::Elected, _) => None,
        (Begin::Reported, _) => Some(text!("reported by another node")),
        (Begin::Earlier, Some(_)) => Some(text!("inferred")),
        (Begin::Earlier, None) => Some(text!("inferred, term unknown")),
    }
}

/// Says how a leadership has ended.
#[must_use]
pub fn ending(scale: Scale, leader: &Leadership) -> String {
    wording::ending(English, scale, leader)
}

/// Returns a check's name in results.
#[must_use]
pub const fn check_name(check: Check, model: Option<Model>) -> &'static str {
    match (check, model) {
        (Check::ElectionSafety, _) => "election_safety",
        (Check::OneVotePerTerm, _) => "one_vote_per_term",
        (Check::LogMatching, _) => "log_matching",
        (Check::History, Some(Model::Coherence)) => "coherent_history",
        (Check::History, Some(Model::TotalQueue)) => "complete_history",
        (Check::History, _) => "linearizable_history",
    }
}

/// Explains a verdict in one sentence.
#[must_use]
pub fn verdict(summary: &Summary, check: Check, verdict: &Verdict) -> String {
    wording::verdict(English, summary, check, verdict)
}

/// Explains a failure in one sentence.
#[must_use]
pub fn failure(summary: &Summary, failure: &Failure) -> String {
    wording::failure(English, summary, failure)
}

/// Writes an operation with its result: `get x → 5`.
#[must_use]
pub fn operation(operation: &Operation) -> String {
    let result = match operation.outcome {
        Outcome::Ok => operation.answer.as_deref().unwrap_or("ok"),
        Outcome::Failed => "failed",
        Outcome::Unknown => "unknown",
    };
    format!("{} → {result}", operation.request)
}

/// Puts a remark into one sentence.
#[must_use]
pub fn remark(summary: &Summary, remark: Remark) -> String {
    wording::remark(English, summary, remark)
}

/// Says in one sentence why a leadership has ended.
#[must_use]
pub fn reason(summary: &Summary, change: &Change) -> String {
    wording::reason(English, summary, change)
}

/// Names the timeouts and the pre-vote setting at the time of a change.
#[must_use]
pub fn settings(summary: &Summary, change: &Change) -> String {
    wording::settings(English, summary, change)
}

/// Says what helps against the cause of a change. Its [story](Reason::story) shows that.
#[must_use]
pub const fn cure(reason: Reason) -> Option<&'static str> {
    Some(match reason {
        Reason::HandedOver(_) | Reason::Removed | Reason::Stopped => {
            text!("A hand-over before a planned stop spares the wait for an election timeout.")
        }
        Reason::Fatal | Reason::Killed | Reason::Crashed | Reason::Silent => {
            text!("A shorter election timeout replaces a dead leader sooner.")
        }
        Reason::QuorumLost | Reason::Unheard => {
            text!(
                "No setting keeps a leader that reaches no majority: the majority must go on \
                 without it."
            )
        }
        Reason::Deposed(_) => {
            text!("Pre-vote on all members keeps a returning one from raising the term.")
        }
        Reason::SlowDisk => {
            text!(
                "The others replace a leader whose disk hangs. A faster disk avoids the election."
            )
        }
        Reason::Overloaded => text!("A longer election timeout outlasts short delays."),
        Reason::Unknown => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duration_has_three_digits() {
        let lengths_us = [
            7,
            59_400,
            234_000,
            100_000,
            999_600,
            1_290_000,
            10_000_000,
            125_000_000,
            25_199_990_000,
        ];
        let expected = [
            "7 µs",
            "59.4 ms",
            "234 ms",
            "100 ms",
            "1 s",
            "1.29 s",
            "10 s",
            "2 min 5 s",
            "7 h 0 min",
        ];
        assert_eq!(lengths_us.map(duration), expected);
    }
}
