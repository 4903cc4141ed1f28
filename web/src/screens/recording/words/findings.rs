//! The texts of a recording's verdicts, remarks and problems. The English matches the command
//! line's, in [`lockstep_core::recording::english`].

use lockstep_core::recording::time::{Lack, Scale};
use lockstep_core::recording::{
    Begin, Cause, Check, Contradiction, Ending, Failure, Finding, Leadership, MAX_BYTES,
    MAX_EVENTS, MAX_LANES, MAX_WHOLE_BYTES, Model, Operation, Problem, Remark, Summary, Verdict,
    Why,
};

use crate::shared::words::{Language, plural, say, tr};

impl Language {
    pub(in crate::screens::recording) fn recorded_check(
        self,
        check: Check,
        model: Option<Model>,
    ) -> &'static str {
        match (check, model) {
            (Check::ElectionSafety, _) => {
                tr!(self, "One leader in a term")
            }
            (Check::OneVotePerTerm, _) => {
                tr!(self, "One vote in a term")
            }
            (Check::LogMatching, _) => tr!(self, "Logs match"),
            (Check::History, Some(Model::Coherence)) => {
                tr!(self, "Coherent history")
            }
            (Check::History, Some(Model::TotalQueue)) => {
                tr!(self, "No element lost")
            }
            (Check::History, _) => tr!(self, "Linearizable history"),
        }
    }

    /// Returns the heading for a failure whose sentence does not name the violated property.
    pub(in crate::screens::recording) fn failure_heading(
        self,
        check: Check,
        model: Option<Model>,
    ) -> &'static str {
        match (check, model) {
            (Check::History, Some(Model::Coherence)) => {
                tr!(self, "Not coherent.")
            }
            (Check::History, Some(Model::TotalQueue)) => {
                tr!(self, "Not complete.")
            }
            (Check::History, _) => tr!(self, "Not linearizable."),
            _ => "",
        }
    }

    pub(in crate::screens::recording) fn recorded_verdict_name(
        self,
        verdict: &Verdict,
    ) -> &'static str {
        match verdict {
            Verdict::Holds => tr!(self, "holds", context = "verdict of a check"),
            Verdict::Fails(_) => tr!(self, "fails", context = "verdict of a check"),
            Verdict::NoEvidence | Verdict::Unfit(_) | Verdict::BeginsLate => {
                tr!(self, "no evidence")
            }
            Verdict::Undecided => tr!(self, "undecided"),
            Verdict::DataLost(_) | Verdict::Rewound(_) => {
                tr!(self, "not applicable")
            }
        }
    }

    pub(in crate::screens::recording) fn recorded_verdict(
        self,
        summary: &Summary,
        check: Check,
        verdict: &Verdict,
    ) -> String {
        match (verdict, check) {
            (Verdict::Fails(found), _) => failure(self, summary, found),
            (Verdict::DataLost(node), _) => {
                let name = summary.name(*node);
                say!(self, "It is broken only after {name} has restarted without its data.")
            }
            (Verdict::Rewound(node), _) => {
                let name = summary.name(*node);
                say!(
                    self,
                    "It holds before and after the terms of {name} began again, but not across.",
                )
            }
            (Verdict::Unfit(Some(what)), _) => say!(self, "The history cannot be checked: {what}."),
            (Verdict::Unfit(None), _) => {
                say!(self, "No model has these operations, so they are not checked.")
            }
            (Verdict::BeginsLate, _) => say!(
                self,
                "An operation sees a value before any write has completed, so the log may begin in \
                 the middle of a run. To check it, set the initial value; null means none.",
            ),
            (Verdict::Undecided, _) => {
                say!(self, "The search ran out of its budget; try `lockstep check --budget`.")
            }
            (Verdict::Holds, Check::ElectionSafety) => {
                say!(self, "No logged term has two leaders.")
            }
            (Verdict::Holds, Check::OneVotePerTerm) => {
                say!(self, "No node has logged votes for two others in one term.")
            }
            (Verdict::Holds, Check::LogMatching) => {
                say!(self, "The logged entries agree.")
            }
            (Verdict::Holds, Check::History) => {
                say!(self, "The operations fit the model.")
            }
            (Verdict::NoEvidence, Check::ElectionSafety) => say!(
                self,
                "No line names a leader with its term. In a trace, that is an event “state” with \
                 the state “leader” and a “term”.",
            ),
            (Verdict::NoEvidence, Check::OneVotePerTerm) => {
                say!(self, "No line tells of a vote with its term.")
            }
            (Verdict::NoEvidence, Check::LogMatching) => {
                say!(self, "No line lists log entries.")
            }
            (Verdict::NoEvidence, Check::History) => {
                say!(self, "There is no client history.")
            }
        }
    }

    pub(in crate::screens::recording) fn recorded_begin(
        self,
        leader: &Leadership,
    ) -> Option<&'static str> {
        Some(match (leader.begin, leader.term) {
            (Begin::Elected, _) => return None,
            (Begin::Reported, _) => tr!(self, "reported by another node"),
            (Begin::Earlier, Some(_)) => tr!(self, "inferred"),
            (Begin::Earlier, None) => {
                tr!(self, "inferred, term unknown")
            }
        })
    }

    pub(in crate::screens::recording) fn recorded_ending(
        self,
        scale: Scale,
        leader: &Leadership,
    ) -> String {
        let last_line = match leader.last_line_us.map(|it| self.recorded_moment(scale, it)) {
            Some(at) => say!(self, "its last line is at {at}"),
            None => say!(self, "no line of its own"),
        };
        match leader.ending {
            Ending::SteppedDown => {
                say!(self, "stepped down", context = "end of a leadership")
            }
            Ending::Stopped => say!(self, "stopped", context = "end of a leadership"),
            // Translators: the placeholder is a clause, such as "its last line is at 2.5 s".
            Ending::Silent => say!(self, "the others lost it; {last_line}"),
            Ending::Restarted => {
                say!(self, "went down at an unknown time, and started again; {last_line}")
            }
            Ending::NotLogged => {
                say!(self, "no end is logged; {last_line}")
            }
        }
    }

    pub(in crate::screens::recording) fn recorded_remark(
        self,
        summary: &Summary,
        it: Remark,
    ) -> String {
        match it {
            Remark::NoLog(node) => {
                let name = summary.name(node);
                say!(self, "There is no log of {name}: its lane has only what the others tell.")
            }
            Remark::Shifted(node) => {
                shifted(self, summary.name(node), summary.lanes[node].shift_us)
            }
            Remark::Delayed(node) => {
                let name = summary.name(node);
                let by = self.recorded_duration(summary.lanes[node].delay_us);
                say!(
                    self,
                    "Some events of {name} were delayed by up to {by}, to follow their causes."
                )
            }
            Remark::Lacks(Lack::Zone) => {
                say!(self, "Some times have no time zone, and are taken for UTC.")
            }
            Remark::Lacks(Lack::Year) => {
                say!(self, "The times have no year, and are shown from the year 2000 on.")
            }
            Remark::WholeSeconds => say!(
                self,
                "Some times are in whole seconds, so a duration can be off by up to a second."
            ),
            Remark::OtherUnit => say!(
                self,
                "If the times count from 1970, they are not in microseconds, and all durations are \
                 wrong.",
            ),
            Remark::MissingTerms => {
                say!(self, "Some terms are missing from the logs, so it is unknown who led then.")
            }
            Remark::NoOverlap => say!(self, "The history and the logs have no time in common."),
            Remark::CutOff(file) => {
                let source = &summary.sources[file];
                let (name, line) = (&source.name, source.cut_off.unwrap_or_default());
                say!(self, "{name} is cut off in line {line}.")
            }
            Remark::Unfinished(file) => {
                let source = &summary.sources[file];
                let (name, line) = (&source.name, source.cut_off.unwrap_or_default());
                say!(
                    self,
                    "Line {line} of {name} has no line ending. It may be cut off, and is not used."
                )
            }
            Remark::SummerEnd(time_us) => {
                let at = self.recorded_moment(summary.scale, time_us);
                say!(
                    self,
                    "At {at}, the clocks seem to go back, as at the end of summer time. Later \
                     times without a zone were moved ahead by one hour.",
                )
            }
            Remark::Trailer(file) => {
                let name = &summary.sources[file].name;
                say!(self, "{name} has other bytes after its gzipped data; they were not read.")
            }
            Remark::Rewound(node, time_us) => {
                let (name, at) = (summary.name(node), self.recorded_moment(summary.scale, time_us));
                say!(
                    self,
                    "At {at}, {name} is back in a lower term, as after a restore from a snapshot \
                     or a loss of data. The terms before and after are checked apart.",
                )
            }
            Remark::Apart(nodes) => {
                let [one, other] = nodes.map(|node| summary.name(node));
                say!(
                    self,
                    "No line connects {one} and {other} or their peers: they may be of two \
                     clusters.",
                )
            }
            Remark::Skipped(file) => {
                let (name, skipped) = (&summary.sources[file].name, &summary.sources[file].skipped);
                let reason = skipped.as_ref().map(|it| cause(self, it)).unwrap_or_default();
                say!(self, "{name} was left out: {reason}.")
            }
        }
    }

    pub(in crate::screens::recording) fn recording_problem(self, it: &Problem) -> String {
        let mut problem = cause(self, &it.cause);
        if let Some(line) = it.line {
            problem = say!(self, "line {line}: {problem}");
        }
        if let Some(file) = &it.file {
            problem = say!(self, "{file}: {problem}");
        }
        problem
    }
}

fn shifted(language: Language, name: &str, shift_us: i64) -> String {
    let by = language.recorded_duration(shift_us.unsigned_abs());
    if shift_us < 0 {
        say!(
            language,
            "The clock of {name} was moved back by {by}, so that no effect precedes its cause."
        )
    } else {
        say!(
            language,
            "The clock of {name} was moved ahead by {by}, so that no effect precedes its cause."
        )
    }
}

fn cause(language: Language, cause: &Cause) -> String {
    match cause {
        Cause::TooLarge => {
            let max_mib = MAX_BYTES >> 20;
            say!(
                language,
                "the files have more than {max_mib} MiB together; cut the logs to the time in \
                 question",
            )
        }
        Cause::TooLargeAtOnce => {
            let max_mib = MAX_WHOLE_BYTES >> 20;
            say!(language, "a history, a file in UTF-16 or a line may have at most {max_mib} MiB")
        }
        Cause::TooManyEvents => say!(
            language,
            "there are more than {MAX_EVENTS} events; cut the logs to the time in question"
        ),
        Cause::TooManyLanes => say!(language, "there are more than {MAX_LANES} nodes and clients"),
        Cause::Empty => say!(language, "the file is empty"),
        Cause::Archive => {
            say!(language, "this is an archive; unpack it first")
        }
        Cause::UnknownFormat => say!(
            language,
            "this is not an etcd log, a client history, a Maelstrom log or a Lockstep trace; \
             docs/trace-format.md has the format for other systems",
        ),
        Cause::SingleQuotes => {
            say!(language, "JSON needs double quotes; in Python, print json.dumps(line)")
        }
        Cause::NoEvents => say!(
            language,
            "no line tells of an election, a message or an operation; etcd logs its elections at \
             the level info, and docs/trace-format.md has the format for other systems",
        ),
        Cause::TwoClusters([one, other]) => say!(
            language,
            "the logs are of two clusters, {one} and {other}; open one cluster at a time"
        ),
        Cause::OtherScale => say!(
            language,
            "its times cannot be put on one axis with the others, because only some of them are \
             dates",
        ),
        Cause::SecondHistory(first) => {
            say!(language, "{first} already has a history; open one at a time")
        }
        Cause::Malformed(what) => what.clone(),
        Cause::TwoGroups([one, other]) => say!(
            language,
            "the logs seem to be of two clusters: {one} and {other} lead the same term, and no \
             line connects them or their peers; open one cluster at a time",
        ),
        Cause::Folder => say!(language, "this is a folder; give the files in it"),
        Cause::NoOperations => say!(language, "the test ran no operation"),
        Cause::TestCrashed => say!(language, "the test crashed here, and ran no operation"),
    }
}

fn failure(language: Language, summary: &Summary, Failure { period, finding }: &Failure) -> String {
    let [first, second] =
        [period.from_us, period.to_us].map(|it| language.recorded_moment(summary.scale, it));
    let names = |nodes: &[usize; 2]| nodes.map(|node| summary.name(node));
    match finding {
        Finding::TwoLeaders { term, nodes } => {
            let [one, other] = names(nodes);
            // Translators: one and other are nodes; first and second are times.
            say!(
                language,
                "Term {term} has two leaders: {one} from {first}, and {other} from {second}."
            )
        }
        Finding::TwoVotes { term, voter, candidates } => {
            let (voter, [one, other]) = (summary.name(*voter), names(candidates));
            // Translators: one and other are nodes; first and second are times.
            say!(
                language,
                "{voter} voted twice in term {term}: for {one} at {first}, and for {other} at \
                 {second}.",
            )
        }
        Finding::LogsDiffer { index, term, nodes } => {
            let [one, other] = names(nodes);
            say!(
                language,
                "{one} and {other} both stored entry {index} of term {term}, but their logs differ \
                 up to it.",
            )
        }
        Finding::History { why, operations } => {
            contradiction(language, summary.scale, *why, operations)
        }
    }
}

fn contradiction(language: Language, scale: Scale, why: Why, operations: &[Operation]) -> String {
    let [last, earlier] = [why.last, why.earlier].map(|index| &operations[index]);
    let [at, before] = [last, earlier].map(|it| language.recorded_moment(scale, it.period.to_us));
    let [one, other] = [last, earlier].map(|it| operation(language, it));
    let answer = last.answer.as_deref().unwrap_or("?");
    // Translators: one is an operation, such as “get x” by c1. This clause is {got} in the next
    // texts, where other is an earlier operation, and at and before are times.
    let got = say!(language, "The {one} returned {answer} at {at}");
    match why.kind {
        Contradiction::StaleRead => match earlier.answer.as_deref() {
            Some("ok" | "true") | None => say!(
                language,
                "{got}, although the {other} had completed at {before}, before that read began."
            ),
            Some(value) => say!(
                language,
                "{got}, although the {other} had already returned {value} at {before}."
            ),
        },
        Contradiction::NeverWritten => {
            say!(language, "{got}, but nobody had written the value that it saw.")
        }
        Contradiction::WrittenByFailure => say!(
            language,
            "{got}, but only the {other} wrote the value that it saw, and that is logged as \
             failed.",
        ),
        Contradiction::HeldTwice => say!(
            language,
            "The {one} succeeded at {at}, although the lock from the {other} was never released."
        ),
        Contradiction::TakenTwice => {
            say!(language, "{got}, although the {other} took the same element.")
        }
        Contradiction::PassedOver => {
            say!(language, "{got}, although the element of the {other} was first in the queue.")
        }
        Contradiction::Lost(count) => plural!(
            language,
            count,
            "The {one} was acknowledged at {at}, but its element never came out.",
            "{count} acknowledged elements never came out; the first is that of the {one} at {at}."
        ),
        Contradiction::Incoherent => say!(
            language,
            "{got}, and no order of the marked operations agrees with each client's own order."
        ),
        Contradiction::NoOrder => say!(
            language,
            "{got}, and no order of the marked operations within their times gives these answers.",
        ),
    }
}

/// Names an operation with its client. Jepsen's processes have only a number.
fn operation(language: Language, Operation { request, client, .. }: &Operation) -> String {
    if client.parse::<u64>().is_ok() {
        say!(language, "“{request}” by process {client}")
    } else {
        say!(language, "“{request}” by {client}")
    }
}
