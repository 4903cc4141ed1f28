//! A recording's findings in any language. [`english`] has them for the command line.

mod changes;

use lockstep_words::{Translator, plural, say};

pub use self::changes::{reason, settings};
use crate::history::{Contradiction, Operation, Why};
use crate::problem::{Cause, Problem};
use crate::summary::{Check, Ending, Failure, Finding, Leadership, Remark, Summary, Verdict};
use crate::time::{Lack, Scale};
use crate::{MAX_BYTES, MAX_EVENTS, MAX_LANES, MAX_WHOLE_BYTES, english};

/// Says why a file cannot be used, and where.
#[must_use]
pub fn problem(language: impl Translator, it: &Problem) -> String {
    let mut problem = cause(language, &it.cause);
    if let Some(line) = it.line {
        problem = say!(language, "line {line}: {problem}", line, problem);
    }
    if let Some(file) = &it.file {
        problem = say!(language, "{file}: {problem}", file, problem);
    }
    problem
}

/// Says why a file cannot be used.
#[must_use]
pub fn cause(language: impl Translator, cause: &Cause) -> String {
    match cause {
        Cause::TooLarge => {
            let max_mib = MAX_BYTES >> 20;
            say!(
                language,
                "the files have more than {max_mib} MiB together; cut the logs to the time in \
                 question",
                max_mib
            )
        }
        Cause::TooLargeAtOnce => {
            let max_mib = MAX_WHOLE_BYTES >> 20;
            say!(language, "a history or a line may have at most {max_mib} MiB", max_mib)
        }
        Cause::TooManyEvents => say!(
            language,
            "there are more than {MAX_EVENTS} events; cut the logs to the time in question",
            MAX_EVENTS
        ),
        Cause::TooManyLanes => {
            say!(language, "there are more than {MAX_LANES} nodes and clients", MAX_LANES)
        }
        Cause::Empty => say!(language, "the file is empty"),
        Cause::Archive => say!(language, "this is an archive; unpack it first"),
        Cause::UnknownFormat => say!(
            language,
            "this is not an etcd log, a client history, a Maelstrom log or a Lockstep trace; \
             docs/trace-format.md has the format for other systems"
        ),
        Cause::NotText => {
            say!(language, "this is not text in a known encoding; save the file as UTF-8")
        }
        Cause::SingleQuotes => {
            say!(language, "JSON needs double quotes; in Python, print json.dumps(line)")
        }
        Cause::NoEvents => say!(
            language,
            "no line tells of an election, a message or an operation; etcd logs its elections at \
             the level info, and docs/trace-format.md has the format for other systems"
        ),
        Cause::TwoClusters([one, other]) => say!(
            language,
            "the logs are of two clusters, {one} and {other}; open one cluster at a time",
            one,
            other
        ),
        Cause::OtherScale => say!(
            language,
            "its times cannot be put on one axis with the others, because only some of them are \
             dates"
        ),
        Cause::SecondHistory(first) => {
            say!(language, "{first} already has a history; open one at a time", first)
        }
        Cause::Malformed(what) => what.clone(),
        Cause::TwoGroups([one, other]) => say!(
            language,
            "the logs seem to be of two clusters: {one} and {other} lead the same term, and no \
             line connects them or their peers; open one cluster at a time",
            one,
            other
        ),
        Cause::NoOperations => say!(language, "the test ran no operation"),
        Cause::TestCrashed => say!(language, "the test crashed here, and ran no operation"),
    }
}

/// Writes a length of time, as [`english::duration`] does.
#[must_use]
pub fn duration(language: impl Translator, length_us: u64) -> String {
    language.decimal(&english::duration(length_us))
}

/// Writes a moment: `06:11:20.885`, `2.500 s` or `line 35`.
#[must_use]
pub fn moment(language: impl Translator, scale: Scale, time_us: u64) -> String {
    let number = language.decimal(&scale.number(time_us, english::decimals(scale, time_us)));
    match scale {
        Scale::Dates => number,
        Scale::Seconds => number + " s",
        Scale::Lines => say!(language, "line {number}", number),
        Scale::Events => say!(language, "event {number}", number),
    }
}

/// Says how a leadership has ended.
#[must_use]
pub fn ending(language: impl Translator, scale: Scale, leader: &Leadership) -> String {
    let last_line = match leader.last_line_us.map(|it| moment(language, scale, it)) {
        Some(at) => say!(language, "its last line is at {at}", at),
        None => say!(language, "no line of its own"),
    };
    match leader.ending {
        Ending::SteppedDown => say!(language, "stepped down", context = "end of a leadership"),
        Ending::Stopped => say!(language, "stopped", context = "end of a leadership"),
        // Translators: the placeholder is a clause, such as "its last line is at 2.5 s".
        Ending::Silent => say!(language, "the others lost it; {last_line}", last_line),
        Ending::Restarted => say!(
            language,
            "went down at an unknown time, and started again; {last_line}",
            last_line
        ),
        Ending::NotLogged => say!(language, "no end is logged; {last_line}", last_line),
    }
}

/// Explains a verdict in one sentence.
#[must_use]
pub fn verdict(
    language: impl Translator,
    summary: &Summary,
    check: Check,
    verdict: &Verdict,
) -> String {
    match (verdict, check) {
        (Verdict::Fails(found), _) => failure(language, summary, found),
        (Verdict::DataLost(node), _) => {
            let name = summary.name(*node);
            say!(language, "It is broken only after {name} has restarted without its data.", name)
        }
        (Verdict::Rewound(node), _) => {
            let name = summary.name(*node);
            say!(
                language,
                "It holds before and after the terms of {name} began again, but not across.",
                name
            )
        }
        (Verdict::Unfit(Some(what)), _) => {
            say!(language, "The history cannot be checked: {what}.", what)
        }
        (Verdict::Unfit(None), _) => {
            say!(language, "No model has these operations, so they are not checked.")
        }
        (Verdict::BeginsLate, _) => say!(
            language,
            "An operation sees a value before any write has completed, so the log may begin in \
             the middle of a run. To check it, set the initial value; null means none."
        ),
        (Verdict::NothingSucceeded, _) => {
            say!(language, "No operation succeeded, so the history proves nothing.")
        }
        (Verdict::Undecided, _) => {
            say!(language, "The search ran out of its budget; try `lockstep check --budget`.")
        }
        (Verdict::Holds, Check::ElectionSafety) => {
            say!(language, "No logged term has two leaders.")
        }
        (Verdict::Holds, Check::OneVotePerTerm) => {
            say!(language, "No node has logged votes for two others in one term.")
        }
        (Verdict::Holds, Check::LogMatching) => say!(language, "The logged entries agree."),
        (Verdict::Holds, Check::History) => say!(language, "The operations fit the model."),
        (Verdict::NoEvidence, Check::ElectionSafety) => say!(
            language,
            "No line names a leader with its term. In a trace, that is an event “state” with \
             the state “leader” and a “term”."
        ),
        (Verdict::NoEvidence, Check::OneVotePerTerm) => {
            say!(language, "No line tells of a vote with its term.")
        }
        (Verdict::NoEvidence, Check::LogMatching) => say!(language, "No line lists log entries."),
        (Verdict::NoEvidence, Check::History) => say!(language, "There is no client history."),
    }
}

/// Explains a failure in one sentence.
#[must_use]
pub fn failure(
    language: impl Translator,
    summary: &Summary,
    Failure { period, finding }: &Failure,
) -> String {
    let [first, second] =
        [period.from_us, period.to_us].map(|it| moment(language, summary.scale, it));
    let names = |nodes: &[usize; 2]| nodes.map(|node| summary.name(node));
    match finding {
        Finding::TwoLeaders { term, nodes } => {
            let [one, other] = names(nodes);
            // Translators: one and other are nodes; first and second are times.
            say!(
                language,
                "Term {term} has two leaders: {one} from {first}, and {other} from {second}.",
                term,
                one,
                first,
                other,
                second
            )
        }
        Finding::TwoVotes { term, voter, candidates } => {
            let (voter, [one, other]) = (summary.name(*voter), names(candidates));
            // Translators: one and other are nodes; first and second are times.
            say!(
                language,
                "{voter} voted twice in term {term}: for {one} at {first}, and for {other} at \
                 {second}.",
                voter,
                term,
                one,
                first,
                other,
                second
            )
        }
        Finding::LogsDiffer { index, term, nodes } => {
            let [one, other] = names(nodes);
            say!(
                language,
                "{one} and {other} both stored entry {index} of term {term}, but their logs differ \
                 up to it.",
                one,
                other,
                index,
                term
            )
        }
        Finding::History { why, operations } => {
            contradiction(language, summary.scale, *why, operations)
        }
    }
}

fn contradiction(
    language: impl Translator,
    scale: Scale,
    why: Why,
    operations: &[Operation],
) -> String {
    let [last, earlier] = [why.last, why.earlier].map(|index| &operations[index]);
    let [at, before] = [last, earlier].map(|it| moment(language, scale, it.period.to_us));
    let [one, other] = [last, earlier].map(|it| operation(language, it));
    let answer = last.answer.as_deref().unwrap_or("?");
    // Translators: one is an operation, such as “get x” by c1. This clause is {got} in the next
    // texts, where other is an earlier operation, and at and before are times.
    let got = say!(language, "The {one} returned {answer} at {at}", one, answer, at);
    match why.kind {
        Contradiction::StaleRead => match earlier.answer.as_deref() {
            Some("ok" | "true") | None => say!(
                language,
                "{got}, although the {other} had completed at {before}, before that read began.",
                got,
                other,
                before
            ),
            Some(value) => say!(
                language,
                "{got}, although the {other} had already returned {value} at {before}.",
                got,
                other,
                value,
                before
            ),
        },
        Contradiction::NeverWritten => {
            say!(language, "{got}, but nobody had written the value that it saw.", got)
        }
        Contradiction::ReadAsText => say!(
            language,
            "{got}, but nobody had written that text: the {other} wrote a number.",
            got,
            other
        ),
        Contradiction::ReadAsNumber => say!(
            language,
            "{got}, but nobody had written that number: the {other} wrote a text.",
            got,
            other
        ),
        Contradiction::WrittenByFailure => say!(
            language,
            "{got}, but only the {other} wrote the value that it saw, and that is logged as \
             failed.",
            got,
            other
        ),
        Contradiction::HeldTwice => say!(
            language,
            "The {one} succeeded at {at}, although the lock from the {other} was never released.",
            one,
            at,
            other
        ),
        Contradiction::TakenTwice => {
            say!(language, "{got}, although the {other} took the same element.", got, other)
        }
        Contradiction::PassedOver => say!(
            language,
            "{got}, although the element of the {other} was first in the queue.",
            got,
            other
        ),
        Contradiction::Lost(count) => plural!(
            language,
            count,
            "The {one} was acknowledged at {at}, but its element never came out.",
            "{count} acknowledged elements never came out; the first is that of the {one} at {at}.",
            one,
            at,
            count
        ),
        Contradiction::Incoherent => say!(
            language,
            "{got}, and no order of the marked operations agrees with each client's own order.",
            got
        ),
        Contradiction::NoOrder => say!(
            language,
            "{got}, and no order of the marked operations within their times gives these answers.",
            got
        ),
    }
}

/// Names an operation with its client. Jepsen's processes have only a number.
fn operation(language: impl Translator, Operation { request, client, .. }: &Operation) -> String {
    if client.parse::<u64>().is_ok() {
        say!(language, "“{request}” by process {client}", request, client)
    } else {
        say!(language, "“{request}” by {client}", request, client)
    }
}

/// Puts a remark into one sentence.
#[must_use]
pub fn remark(language: impl Translator, summary: &Summary, remark: Remark) -> String {
    match remark {
        Remark::NoLog(node) => {
            let name = summary.name(node);
            say!(
                language,
                "There is no log of {name}: its lane has only what the others tell.",
                name
            )
        }
        Remark::Shifted(node) => {
            shifted(language, summary.name(node), summary.lanes[node].shift_us)
        }
        Remark::Delayed(node) => {
            let name = summary.name(node);
            let by = duration(language, summary.lanes[node].delay_us);
            say!(
                language,
                "Some events of {name} were delayed by up to {by}, to follow their causes.",
                name,
                by
            )
        }
        Remark::Lacks(Lack::Zone) => {
            say!(language, "Some times have no time zone, and are taken for UTC.")
        }
        Remark::Lacks(Lack::Year) => {
            say!(language, "The times have no year, and are shown from the year 2000 on.")
        }
        Remark::WholeSeconds => say!(
            language,
            "Some times are in whole seconds, so a duration can be off by up to a second."
        ),
        Remark::OtherUnit => say!(
            language,
            "If the times count from 1970, they are not in microseconds, and all durations are \
             wrong."
        ),
        Remark::MissingTerms => {
            say!(language, "Some terms are missing from the logs, so it is unknown who led then.")
        }
        Remark::NoOverlap => say!(language, "The history and the logs have no time in common."),
        Remark::CutOff(file) => {
            let source = &summary.sources[file];
            let (name, line) = (&source.name, source.cut_off.unwrap_or_default());
            say!(language, "{name} is cut off in line {line}.", name, line)
        }
        Remark::Unfinished(file) => {
            let source = &summary.sources[file];
            let (name, line) = (&source.name, source.cut_off.unwrap_or_default());
            say!(
                language,
                "Line {line} of {name} has no line ending. It may be cut off, and is not used.",
                line,
                name
            )
        }
        Remark::SummerEnd(time_us) => {
            let at = moment(language, summary.scale, time_us);
            say!(
                language,
                "At {at}, the clocks seem to go back, as at the end of summer time. Later \
                 times without a zone were moved ahead by one hour.",
                at
            )
        }
        Remark::Trailer(file) => {
            let name = &summary.sources[file].name;
            say!(
                language,
                "{name} has other bytes after its gzipped data; they were not read.",
                name
            )
        }
        Remark::Rewound(node, time_us) => {
            let (name, at) = (summary.name(node), moment(language, summary.scale, time_us));
            say!(
                language,
                "At {at}, {name} is back in a lower term, as after a restore from a snapshot \
                 or a loss of data. The terms before and after are checked apart.",
                at,
                name
            )
        }
        Remark::Apart(nodes) => {
            let [one, other] = nodes.map(|node| summary.name(node));
            say!(
                language,
                "No line connects {one} and {other} or their peers: they may be of two \
                 clusters.",
                one,
                other
            )
        }
        Remark::Skipped(file) => {
            let (name, skipped) = (&summary.sources[file].name, &summary.sources[file].skipped);
            let reason = skipped.as_ref().map(|it| cause(language, it)).unwrap_or_default();
            say!(language, "{name} was left out: {reason}.", name, reason)
        }
    }
}

fn shifted(language: impl Translator, name: &str, shift_us: i64) -> String {
    let by = duration(language, shift_us.unsigned_abs());
    if shift_us < 0 {
        say!(
            language,
            "The clock of {name} was moved back by {by}, so that no effect precedes its cause.",
            name,
            by
        )
    } else {
        say!(
            language,
            "The clock of {name} was moved ahead by {by}, so that no effect precedes its cause.",
            name,
            by
        )
    }
}
