//! The results of analysing a trace, as plain values. Nodes are named by the index of their lane.

use lockstep_histories::store::Text;
use serde::{Deserialize, Serialize};

use super::change::Change;
use super::history::{Model, Operation, Why};
use super::time::{Lack, Scale};
use super::trace::{Place, Source};

/// The lanes, leaders and verdicts of a recording.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// The meaning of the times.
    pub scale: Scale,
    /// The time from the first event to the last.
    ///
    /// Row `from` of `fields/trace`: The start of the recording.
    /// Row `to` of `fields/trace`: Its end.
    /// Row `messages` of `fields/trace`: The numbers `arrived`, `lost` and `not_logged`.
    /// Row `operations` of `fields/trace`: The number of the clients' operations.
    pub extent: Period,
    /// The nodes, and then the clients that are no nodes.
    ///
    /// Row `nodes` of `fields/trace`: Each has `name`, `has_log` and `clock_shift_us`. The median
    /// clock is assumed to be correct. If clocks drift, single events are delayed too.
    pub lanes: Vec<Lane>,
    /// The leaders, in the order of their elections.
    ///
    /// Row `leaders` of `fields/trace`: Each has `node`, `term`, `from` and `to`. `from` is `null`
    /// if the node led before the logs begin, and `to` if no end is logged. `last_line` is the time
    /// at which a silent leader last logged.
    /// Row `leaders[].begin` of `fields/trace`: The evidence for the start: `elected`, `reported`
    /// or `earlier`. `inferred` is true for `earlier`.
    /// Row `leaders[].end` of `fields/trace`: The evidence for the end: `stepped_down`, `stopped`,
    /// `silent`, `restarted` or `not_logged`.
    pub leaders: Vec<Leadership>,
    /// The times without a known leader, after the first leader.
    ///
    /// Row `no_leader` of `fields/trace`: Each has `from`, `to`, `duration_us`, and `at_least` if
    /// it may have begun earlier.
    pub gaps: Vec<Gap>,
    /// The verdicts.
    ///
    /// Row `checks` of `fields/trace`: Each has `name`, `verdict`, `text`, and the `lines` on which
    /// a check of events fails. A line has `file`, `line` and `text`.
    pub checks: Vec<Report>,
    /// The model that the operations were checked against.
    ///
    /// Row `model` of `fields/trace`: The name of the operations' model.
    pub model: Option<Model>,
    /// The initial value that the check assumed, if it was not "no value".
    pub initial: Option<String>,
    /// The limits of what the files tell.
    ///
    /// Row `remarks` of `fields/trace`: The remarks, in words.
    pub remarks: Vec<Remark>,
    /// The files.
    ///
    /// Row `files` of `fields/trace`: Each has `name`, `format`, `lines`, `left_out`, the line
    /// `cut_off`, and the reason why it was `skipped`.
    pub sources: Vec<Source>,
    /// The ends of leaderships with their causes, in the order of `leaders`.
    ///
    /// Row `changes` of `fields/trace`: Each has the old leader's `node` and `term`, `at`, `cause`,
    /// `inferred`, `text`, its `line`, `settings`, `cure` and `story`.
    /// Row `changes[].settings` of `fields/trace`: `node`, `election_us`, `heartbeat_us` and
    /// `pre_vote`: those of the challenger if it has logged them, and else the old leader's. etcd
    /// logs them only at its start, and its text form has no pre-vote setting.
    pub changes: Vec<Change>,
    /// The lines on which checks of events fail.
    pub evidence: Vec<(Check, Quote)>,
}

impl Summary {
    /// Iterates over the failures of the checks.
    pub fn failures(&self) -> impl Iterator<Item = &Failure> {
        self.checks.iter().filter_map(|report| match &report.verdict {
            Verdict::Fails(failure) => Some(failure),
            _ => None,
        })
    }

    /// Iterates over the lines on which a check fails.
    pub fn evidence_of(&self, check: Check) -> impl Iterator<Item = &Quote> {
        self.evidence.iter().filter(move |(failed, _)| *failed == check).map(|(_, line)| line)
    }

    /// Writes a line's place as `FILE:LINE`.
    #[must_use]
    pub fn place(&self, place: Place) -> String {
        format!("{}:{}", self.sources[place.file].name, place.line)
    }

    /// Returns the name of a lane.
    #[must_use]
    pub fn name(&self, lane: usize) -> &str {
        &self.lanes[lane].name
    }
}

/// A line that is cited as evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quote {
    /// The file and the line.
    pub place: Place,
    /// The line's own words, or else its event in the words of the trace format.
    pub text: Text,
}

/// A stretch of time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Period {
    /// The start.
    pub from_us: u64,
    /// The end, not before the start.
    pub to_us: u64,
}

impl Period {
    /// Creates the period between two times, in either order.
    #[must_use]
    pub fn new(one_us: u64, other_us: u64) -> Self {
        Self { from_us: one_us.min(other_us), to_us: one_us.max(other_us) }
    }

    /// Returns the length.
    #[must_use]
    pub const fn length_us(self) -> u64 {
        self.to_us - self.from_us
    }

    /// Tells whether the periods have a moment in common.
    #[must_use]
    pub const fn touches(self, other: Self) -> bool {
        self.from_us <= other.to_us && other.from_us <= self.to_us
    }

    /// Tells whether a time lies in the period.
    #[must_use]
    pub const fn contains(self, time_us: u64) -> bool {
        self.from_us <= time_us && time_us <= self.to_us
    }
}

/// A node or a client.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lane {
    /// The name. Jepsen's processes that replace each other share a lane.
    pub name: Text,
    /// Whether the lane has events or operations of its own.
    pub has_log: bool,
    /// The time that was added to all its timestamps.
    pub shift_us: i64,
    /// The most that a single event was delayed beyond that, to follow its cause.
    pub delay_us: u64,
    /// The states, in order. Between them, the state is not logged.
    pub spans: Vec<Span>,
}

/// The time that a node spent in one state and term.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Span {
    /// The time.
    pub period: Period,
    /// The state's name.
    pub state: Text,
    /// The name of a known state that it is drawn like.
    pub look: Option<Text>,
    /// The node's term.
    pub term: Option<u64>,
    /// Whether no line of the node confirms the state, and no line of another contradicts it.
    pub is_presumed: bool,
    /// Whether no line states it at all: it follows from a later line that loses a leader. Such a
    /// span is presumed too.
    pub is_inferred: bool,
}

/// The time in which one node led one term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Leadership {
    /// The leader.
    pub node: usize,
    /// The term.
    pub term: Option<u64>,
    /// The time. Without a logged end, it lasts until the recording ends.
    pub period: Period,
    /// The evidence for the start.
    pub begin: Begin,
    /// The evidence for the end.
    pub ending: Ending,
    /// The leader's last line, if it has neither stepped down nor stopped.
    pub last_line_us: Option<u64>,
}

/// The evidence for the start of a leadership.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Begin {
    /// The leader has logged its election.
    Elected,
    /// Only another node has logged that it follows this leader.
    Reported,
    /// It is inferred that the node already led when the logs begin: a later line loses it.
    Earlier,
}

/// The evidence for the end of a leadership.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// The leader has logged another state.
    SteppedDown,
    /// The leader has logged that it stops, or that it is down.
    Stopped,
    /// The leader has fallen silent, and another node has lost it or entered a later term.
    Silent,
    /// The leader has fallen silent, and has started again.
    Restarted,
    /// No line tells of an end.
    NotLogged,
}

/// A time without a known leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gap {
    /// The time from the end of one leadership to the start of the next.
    pub period: Period,
    /// Whether the earlier leader has logged no end, so the real time may have begun earlier.
    pub is_minimum: bool,
}

/// A message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The kind.
    pub kind: Text,
    /// The term that it is about.
    pub term: Option<u64>,
    /// The sender.
    pub from: Option<usize>,
    /// The receiver.
    pub to: Option<usize>,
    /// The sending, if it is logged.
    pub sent: Option<End>,
    /// The arrival or the loss, if it is logged.
    pub ended: Option<End>,
    /// The outcome.
    pub fate: Fate,
}

impl Message {
    /// Returns the time between its logged ends.
    #[must_use]
    pub fn period(&self) -> Period {
        let time_us = |end: Option<End>| end.map_or(0, |end| end.time_us);
        Period::new(time_us(self.sent.or(self.ended)), time_us(self.ended.or(self.sent)))
    }

    /// Tells whether this is a vote or a request for one, and no line tells of its arrival.
    #[must_use]
    pub fn is_missing_vote(&self) -> bool {
        self.fate == Fate::NotLogged && self.kind.contains("vote")
    }
}

/// One end of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct End {
    /// The event's index in the recording's order.
    pub event: usize,
    /// The event's time.
    pub time_us: u64,
}

/// The outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fate {
    /// The receiver has logged it.
    Arrived,
    /// A line says that it was lost.
    Lost,
    /// No line tells what became of it.
    NotLogged,
    /// The same, of a vote for a candidate that has won without it. A winner logs no more votes.
    NotNeeded,
}

/// A property that a recording is checked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Check {
    /// No term has two leaders.
    ElectionSafety,
    /// No node votes for two candidates in one term.
    OneVotePerTerm,
    /// Entries with the same index and term are equal, and so are the entries before them.
    LogMatching,
    /// The operations fit their model.
    History,
}

/// A check with its verdict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The check.
    pub check: Check,
    /// The verdict.
    pub verdict: Verdict,
}

/// The verdict of a check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// The files have evidence, and none of it breaks the property.
    Holds,
    /// The files show a violation.
    Fails(Failure),
    /// The files have nothing that the check could judge.
    NoEvidence,
    /// The search ran out of its budget.
    Undecided,
    /// The property is broken, but this node has restarted without its data, which excuses that.
    DataLost(usize),
    /// The operations have no model, or cannot be judged by theirs. The text is in English.
    Unfit(Option<String>),
    /// The property is broken only across the point at which this node's terms began again.
    Rewound(usize),
    /// An operation sees a value that may be older than the log, and no initial value is known.
    BeginsLate,
    /// The history fits the model only because no operation in it has succeeded.
    NothingSucceeded,
}

impl Verdict {
    /// Returns the verdict's name in results.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Fails(_) => "fails",
            Self::NoEvidence | Self::Unfit(_) | Self::BeginsLate | Self::NothingSucceeded => {
                "no_evidence"
            }
            Self::Undecided => "undecided",
            Self::DataLost(_) | Self::Rewound(_) => "void",
        }
    }
}

/// The first violation of a property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Failure {
    /// The time from the first piece of evidence to the last.
    pub period: Period,
    /// The violation.
    pub finding: Finding,
}

/// A violation of a property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Finding {
    /// Two nodes have led one term.
    TwoLeaders {
        /// The term.
        term: u64,
        /// The leaders, in the order of their elections.
        nodes: [usize; 2],
    },
    /// A node has voted for two candidates in one term.
    TwoVotes {
        /// The term.
        term: u64,
        /// The voter.
        voter: usize,
        /// The candidates.
        candidates: [usize; 2],
    },
    /// Two logs have an entry with the same index and term, and differ in it or just before it.
    LogsDiffer {
        /// The entry's index.
        index: u64,
        /// The entry's term.
        term: u64,
        /// The nodes.
        nodes: [usize; 2],
    },
    /// The operations do not fit their model.
    History {
        /// The reason. It names operations by their index in `operations`.
        why: Why,
        /// The operations that cause the contradiction, in the order of their calls.
        operations: Vec<Operation>,
    },
}

/// A limit of what the files tell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Remark {
    /// Other nodes name this node, but it has no log.
    NoLog(usize),
    /// This node's timestamps were moved: see [`Lane::shift_us`].
    Shifted(usize),
    /// Some events of this node were delayed: see [`Lane::delay_us`].
    Delayed(usize),
    /// Some timestamps are incomplete.
    Lacks(Lack),
    /// Some timestamps are in whole seconds.
    WholeSeconds,
    /// The times would be dates if they were in seconds, milliseconds or nanoseconds.
    OtherUnit,
    /// The operations lie wholly before or after the events.
    NoOverlap,
    /// The file with this index ends in the middle of a line.
    CutOff(usize),
    /// The file with this index was left out: see [`Source::skipped`].
    Skipped(usize),
    /// The file with this index has other bytes after its gzipped data.
    Trailer(usize),
    /// This node is the first whose terms begin again, at this time.
    Rewound(usize, u64),
    /// No line connects these two nodes, or their peers.
    Apart([usize; 2]),
    /// Some terms between two leaders have no lines, so it is unknown who led then.
    MissingTerms,
    /// The last line of the file with this index is not used, because it may be cut off.
    Unfinished(usize),
    /// Summer time seems to end at this time, so later times without a zone were moved.
    SummerEnd(u64),
}
