//! A recording's findings in English, for the command line and the page.

mod changes;

use std::fmt;

pub use self::changes::{cure, reason, settings};
use lockstep_kernel::time::SECOND_US;

use super::history::{Contradiction, Model, Operation, Outcome, Why};
use super::problem::{Cause, Problem};
use super::summary::{
    Begin, Check, Ending, Failure, Finding, Gap, Leadership, Remark, Summary, Verdict,
};
use super::time::{Lack, Scale};
use super::{MAX_BYTES, MAX_EVENTS, MAX_LANES, MAX_WHOLE_BYTES};

impl fmt::Display for Problem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.file.iter().try_for_each(|file| write!(formatter, "{file}: "))?;
        self.line.iter().try_for_each(|line| write!(formatter, "line {line}: "))?;
        formatter.write_str(&cause(&self.cause))
    }
}

/// Says why a file cannot be used.
#[must_use]
pub fn cause(cause: &Cause) -> String {
    let shorter = "cut the logs to the time in question";
    match cause {
        Cause::TooLarge => {
            format!("the files have more than {} MiB together; {shorter}", MAX_BYTES >> 20)
        }
        Cause::TooLargeAtOnce => {
            format!(
                "a history, a file in UTF-16 or a line may have at most {} MiB",
                MAX_WHOLE_BYTES >> 20
            )
        }
        Cause::TooManyEvents => format!("there are more than {MAX_EVENTS} events; {shorter}"),
        Cause::TooManyLanes => format!("there are more than {MAX_LANES} nodes and clients"),
        Cause::Empty => "the file is empty".to_owned(),
        Cause::Archive => "this is an archive; unpack it first".to_owned(),
        Cause::UnknownFormat => {
            "this is not an etcd log, a client history, a Maelstrom log or a Lockstep trace; \
             docs/trace-format.md has the format for other systems"
                .to_owned()
        }
        Cause::SingleQuotes => {
            "JSON needs double quotes; in Python, print json.dumps(line)".to_owned()
        }
        Cause::NoEvents => {
            "no line tells of an election, a message or an operation; etcd logs its elections at \
             the level info, and docs/trace-format.md has the format for other systems"
                .to_owned()
        }
        Cause::TwoClusters([one, other]) => {
            format!("the logs are of two clusters, {one} and {other}; open one cluster at a time")
        }
        Cause::OtherScale => "its times cannot be put on one axis with the others, because only \
                              some of them are dates"
            .to_owned(),
        Cause::SecondHistory(first) => format!("{first} already has a history; open one at a time"),
        Cause::Malformed(what) => what.clone(),
        Cause::TwoGroups([one, other]) => format!(
            "the logs seem to be of two clusters: {one} and {other} lead the same term, and no \
             line connects them or their peers; open one cluster at a time"
        ),
        Cause::Folder => "this is a folder; give the files in it".to_owned(),
        Cause::NoOperations => "the test ran no operation".to_owned(),
        Cause::TestCrashed => "the test crashed here, and ran no operation".to_owned(),
    }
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
    let number = scale.number(time_us, decimals(scale, time_us));
    match scale {
        Scale::Dates => number,
        Scale::Seconds => format!("{number} s"),
        Scale::Lines => format!("line {number}"),
        Scale::Events => format!("event {number}"),
    }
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
        (Begin::Reported, _) => Some("reported by another node"),
        (Begin::Earlier, Some(_)) => Some("inferred"),
        (Begin::Earlier, None) => Some("inferred, term unknown"),
    }
}

/// Says how a leadership has ended.
#[must_use]
pub fn ending(scale: Scale, leader: &Leadership) -> String {
    let silent = leader.last_line_us.map_or_else(
        || "no line of its own".to_owned(),
        |last_us| format!("its last line is at {}", moment(scale, last_us)),
    );
    match leader.ending {
        Ending::SteppedDown => "stepped down".to_owned(),
        Ending::Stopped => "stopped".to_owned(),
        Ending::Silent => format!("the others lost it; {silent}"),
        Ending::Restarted => format!("went down at an unknown time, and started again; {silent}"),
        Ending::NotLogged => format!("no end is logged; {silent}"),
    }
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
    match (verdict, check) {
        (Verdict::Fails(found), _) => return failure(summary, found),
        (Verdict::DataLost(node), _) => {
            return format!(
                "It is broken only after {} has restarted without its data.",
                summary.name(*node)
            );
        }
        (Verdict::Rewound(node), _) => {
            return format!(
                "It holds before and after the terms of {} began again, but not across.",
                summary.name(*node)
            );
        }
        (Verdict::Unfit(Some(what)), _) => {
            return format!("The history cannot be checked: {what}.");
        }
        (Verdict::Unfit(None), _) => "No model has these operations, so they are not checked.",
        (Verdict::BeginsLate, _) => {
            "An operation sees a value before any write has completed, so the log may begin in the \
             middle of a run. To check it, set the initial value; null means none."
        }
        (Verdict::Undecided, _) => {
            "The search ran out of its budget; try `lockstep check --budget`."
        }
        (Verdict::Holds, Check::ElectionSafety) => "No logged term has two leaders.",
        (Verdict::Holds, Check::OneVotePerTerm) => {
            "No node has logged votes for two others in one term."
        }
        (Verdict::Holds, Check::LogMatching) => "The logged entries agree.",
        (Verdict::Holds, Check::History) => "The operations fit the model.",
        (Verdict::NoEvidence, Check::ElectionSafety) => {
            "No line names a leader with its term. In a trace, that is an event “state” with the \
             state “leader” and a “term”."
        }
        (Verdict::NoEvidence, Check::OneVotePerTerm) => "No line tells of a vote with its term.",
        (Verdict::NoEvidence, Check::LogMatching) => "No line lists log entries.",
        (Verdict::NoEvidence, Check::History) => "There is no client history.",
    }
    .to_owned()
}

/// Explains a failure in one sentence.
#[must_use]
pub fn failure(summary: &Summary, Failure { period, finding }: &Failure) -> String {
    let [first, second] = [period.from_us, period.to_us].map(|it| moment(summary.scale, it));
    let names = |nodes: &[usize; 2]| nodes.map(|node| summary.name(node));
    match finding {
        Finding::TwoLeaders { term, nodes } => {
            let [one, other] = names(nodes);
            format!("Term {term} has two leaders: {one} from {first}, and {other} from {second}.")
        }
        Finding::TwoVotes { term, voter, candidates } => {
            let (voter, [one, other]) = (summary.name(*voter), names(candidates));
            format!(
                "{voter} voted twice in term {term}: for {one} at {first}, and for {other} at \
                 {second}."
            )
        }
        Finding::LogsDiffer { index, term, nodes } => {
            let [one, other] = names(nodes);
            format!(
                "{one} and {other} both stored entry {index} of term {term}, but their logs \
                 differ up to it."
            )
        }
        Finding::History { why, operations } => contradiction(summary.scale, *why, operations),
    }
}

fn contradiction(scale: Scale, why: Why, operations: &[Operation]) -> String {
    let [last, earlier] = [why.last, why.earlier].map(|index| &operations[index]);
    let [at, before] = [last, earlier].map(|it| moment(scale, it.period.to_us));
    let [one, other] =
        [last, earlier].map(|it| format!("“{}” by {}", it.request, client(&it.client)));
    let got = format!("The {one} returned {} at {at}", last.answer.as_deref().unwrap_or("?"));
    match why.kind {
        Contradiction::StaleRead => match earlier.answer.as_deref() {
            Some("ok" | "true") | None => {
                format!(
                    "{got}, although the {other} had completed at {before}, before that read began."
                )
            }
            Some(value) => {
                format!("{got}, although the {other} had already returned {value} at {before}.")
            }
        },
        Contradiction::NeverWritten => {
            format!("{got}, but nobody had written the value that it saw.")
        }
        Contradiction::WrittenByFailure => {
            format!(
                "{got}, but only the {other} wrote the value that it saw, and that is logged as \
                 failed."
            )
        }
        Contradiction::HeldTwice => {
            format!(
                "The {one} succeeded at {at}, although the lock from the {other} was never \
                 released."
            )
        }
        Contradiction::TakenTwice => format!("{got}, although the {other} took the same element."),
        Contradiction::PassedOver => {
            format!("{got}, although the element of the {other} was first in the queue.")
        }
        Contradiction::Lost(1) => {
            format!("The {one} was acknowledged at {at}, but its element never came out.")
        }
        Contradiction::Lost(count) => {
            format!(
                "{count} acknowledged elements never came out; the first is that of the {one} at \
                 {at}."
            )
        }
        Contradiction::Incoherent => {
            format!(
                "{got}, and no order of the marked operations agrees with each client's own order."
            )
        }
        Contradiction::NoOrder => {
            format!(
                "{got}, and no order of the marked operations within their times gives these \
                 answers."
            )
        }
    }
}

/// Names a client. Jepsen's processes have only a number.
fn client(name: &str) -> String {
    if name.parse::<u64>().is_ok() { format!("process {name}") } else { name.to_owned() }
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
    match remark {
        Remark::NoLog(node) => {
            format!(
                "There is no log of {}: its lane has only what the others tell.",
                summary.name(node)
            )
        }
        Remark::Shifted(node) => {
            let (name, shift_us) = (summary.name(node), summary.lanes[node].shift_us);
            let (by, way) =
                (duration(shift_us.unsigned_abs()), if shift_us < 0 { "back" } else { "ahead" });
            format!(
                "The clock of {name} was moved {way} by {by}, so that no effect precedes its cause."
            )
        }
        Remark::Delayed(node) => {
            let (name, by) = (summary.name(node), duration(summary.lanes[node].delay_us));
            format!("Some events of {name} were delayed by up to {by}, to follow their causes.")
        }
        Remark::Lacks(Lack::Zone) => {
            "Some times have no time zone, and are taken for UTC.".to_owned()
        }
        Remark::Lacks(Lack::Year) => {
            "The times have no year, and are shown from the year 2000 on.".to_owned()
        }
        Remark::WholeSeconds => {
            "Some times are in whole seconds, so a duration can be off by up to a second."
                .to_owned()
        }
        Remark::OtherUnit => {
            "If the times count from 1970, they are not in microseconds, and all durations are \
             wrong."
                .to_owned()
        }
        Remark::MissingTerms => {
            "Some terms are missing from the logs, so it is unknown who led then.".to_owned()
        }
        Remark::NoOverlap => "The history and the logs have no time in common.".to_owned(),
        Remark::CutOff(file) => {
            let source = &summary.sources[file];
            format!("{} is cut off in line {}.", source.name, source.cut_off.unwrap_or_default())
        }
        Remark::Unfinished(file) => {
            let source = &summary.sources[file];
            let (name, line) = (&source.name, source.cut_off.unwrap_or_default());
            format!("Line {line} of {name} has no line ending. It may be cut off, and is not used.")
        }
        Remark::SummerEnd(time_us) => format!(
            "At {}, the clocks seem to go back, as at the end of summer time. Later times without \
             a zone were moved ahead by one hour.",
            moment(summary.scale, time_us)
        ),
        Remark::Trailer(file) => {
            let name = &summary.sources[file].name;
            format!("{name} has other bytes after its gzipped data; they were not read.")
        }
        Remark::Rewound(node, time_us) => format!(
            "At {}, {} is back in a lower term, as after a restore from a snapshot or a loss of \
             data. The terms before and after are checked apart.",
            moment(summary.scale, time_us),
            summary.name(node)
        ),
        Remark::Apart(nodes) => {
            let [one, other] = nodes.map(|node| summary.name(node));
            format!(
                "No line connects {one} and {other} or their peers: they may be of two clusters."
            )
        }
        Remark::Skipped(file) => {
            let source = &summary.sources[file];
            format!(
                "{} was left out: {}.",
                source.name,
                source.skipped.as_ref().map(cause).unwrap_or_default()
            )
        }
    }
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
