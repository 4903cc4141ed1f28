//! What failure detectors promise, looked at from outside after every step.
//!
//! A detector cannot promise to be right, because silence has many causes. It can promise to follow
//! its rule, to let a suspect refute, and to find out eventually. After a long enough *fault-free
//! period*, every node that is down counts as failed and every other as alive. φ does not promise
//! even that, since a heartbeat may always be delayed longer than ever before.
//!
//! The record of these checks is their own. They see each message as it arrives, read the time from
//! the clock of the node to which it comes, and work out by themselves what the node should think.
//!
//! - `fault_free`: the progress required by the end of a fault-free period;
//! - `disks`: when slow disks excuse a wrong opinion;
//! - `beats`: the conclusions drawn from heartbeats;
//! - `intervals`: how long a silence may last, computed independently;
//! - `conduct`: a node sends its heartbeats and keeps its incarnation;
//! - `probes`: the consequences of a probe;
//! - `news`: updates are passed on;
//! - `record`: how soon each detector was right, and how often it was wrong;
//! - `words`: the opinions that the members of a group have of each other;
//! - `look`: the input of these modules, and how they report a failed check.

mod beats;
mod conduct;
mod disks;
mod fault_free;
mod intervals;
mod look;
mod monitor;
mod news;
mod probes;
mod promises;
mod record;
mod words;

pub use beats::Trace;
pub use monitor::DetectorMonitor;

use crate::check::Kind;
use crate::labs::detectors::protocol::opinion::Detector;

/// A property of failure detectors. Links name them by their place in the list: **never reordered,
/// new ones come last.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum DetectorCheck {
    /// In a fault-free period, every detector on every other node considers a node that is down
    /// failed; φ does so once its learned timeout has passed.
    DownFound,
    /// In a fault-free period, no running node is considered failed by a fixed timeout, SWIM or
    /// Lifeguard.
    LivingTrusted,
    /// In a fault-free period, all members agree on the incarnation of every node.
    OneView,
    /// Nobody knows an incarnation of a node that the node has never used.
    OwnNumber,
    /// What a member thinks is the greatest of all that it has heard.
    GreatestCounts,
    /// Whoever hears that it is accused objects with a higher incarnation, in the same step.
    AccusedObject,
    /// A suspect has as much time as the rule says, for as many accusers as there are.
    TimeToObject,
    /// Whoever can be reached, if only through others, is accused by nobody.
    DetourFound,
    /// φ is computed of the intervals that its rule says, as long as they were.
    WindowRight,
    /// Nobody is given up while a message from them waits to be read.
    ReadBeforeBlamed,
    /// A heartbeat is a new sign of life if it was sent later than all before, and only then.
    NewerRevives,
    /// A failed node is forgotten when its time is over, and comes back by its own word alone.
    StaysForgotten,
    /// Every member is probed again before long.
    AllProbed,
    /// Nobody is given up before they were silent for as long as the rule allows, nor stays so
    /// after a sign of life.
    SilenceReal,
    /// Whoever is silent for longer than the rule allows is given up at that moment.
    SilenceNoticed,
    /// A node sends a heartbeat in every interval, on the connection that is set; none while its
    /// work stands still, if the worker sends them.
    BeatsRegular,
    /// A member accuses another only after a probe of a whole period to which no answer has come,
    /// through as many helpers as is set.
    AccusedForCause,
    /// A probe is over after its period, and whoever has not answered by then is accused.
    ProbeCounts,
    /// In Lifeguard a node doubts itself more when it is accused or hears nothing, and less with
    /// each answer.
    DoubtFollows,
    /// What a member has newly come to believe, it passes on with its next message.
    NewsSpread,
    /// Where the incarnation is kept on disk, a node comes back with a higher one than any that it
    /// had written or sent.
    NumberKept,
}

impl DetectorCheck {
    /// Every check, in the order in which they are shown.
    pub const ALL: [Self; 21] = [
        Self::DownFound,
        Self::LivingTrusted,
        Self::OneView,
        Self::OwnNumber,
        Self::GreatestCounts,
        Self::AccusedObject,
        Self::TimeToObject,
        Self::DetourFound,
        Self::WindowRight,
        Self::ReadBeforeBlamed,
        Self::NewerRevives,
        Self::StaysForgotten,
        Self::AllProbed,
        Self::SilenceReal,
        Self::SilenceNoticed,
        Self::BeatsRegular,
        Self::AccusedForCause,
        Self::ProbeCounts,
        Self::DoubtFollows,
        Self::NewsSpread,
        Self::NumberKept,
    ];

    /// The checks that run at the end of a fault-free period: the first variants.
    const WHILE_FAULT_FREE: [Self; 3] = [Self::DownFound, Self::LivingTrusted, Self::OneView];

    /// Whether a detector promises it. φ does not promise to trust whoever runs, and a connection
    /// says nothing on datagrams.
    const fn is_of(self, by: Detector) -> bool {
        match self {
            Self::LivingTrusted => {
                matches!(by, Detector::Timeout | Detector::Swim | Detector::Lifeguard)
            }
            Self::OneView => matches!(by, Detector::Swim | Detector::Lifeguard),
            _ => true,
        }
    }

    /// What kind of promise it is.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::DownFound | Self::LivingTrusted | Self::OneView => Kind::Within,
            _ => Kind::Always,
        }
    }

    /// Its name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::DownFound => "down_found",
            Self::LivingTrusted => "living_trusted",
            Self::OneView => "one_view",
            Self::OwnNumber => "own_number",
            Self::GreatestCounts => "greatest_counts",
            Self::AccusedObject => "accused_object",
            Self::TimeToObject => "time_to_object",
            Self::DetourFound => "detour_found",
            Self::WindowRight => "window_right",
            Self::ReadBeforeBlamed => "read_before_blamed",
            Self::NewerRevives => "newer_revives",
            Self::StaysForgotten => "stays_forgotten",
            Self::AllProbed => "all_probed",
            Self::SilenceReal => "silence_real",
            Self::SilenceNoticed => "silence_noticed",
            Self::BeatsRegular => "beats_regular",
            Self::AccusedForCause => "accused_for_cause",
            Self::ProbeCounts => "probe_counts",
            Self::DoubtFollows => "doubt_follows",
            Self::NewsSpread => "news_spread",
            Self::NumberKept => "number_kept",
        }
    }
}
