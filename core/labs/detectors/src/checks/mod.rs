//! The checks of the failure detectors, which run after every step.
//!
//! A detector cannot guarantee to be right, because silence has many causes. It can guarantee to
//! follow its rule, to let a suspect refute, and to detect a crash eventually. After a long enough
//! *fault-free period*, every node that is down is considered failed and every other alive. φ does
//! not guarantee even that, since a heartbeat can always be delayed longer than ever before.
//!
//! The checks keep their own state. They see each message as it arrives, read the receiver's clock,
//! and compute independently which opinions the node should have.
//!
//! - `fault_free`: the progress required by the end of a fault-free period;
//! - `disks`: when slow disks excuse a wrong opinion;
//! - `beats`: the conclusions drawn from heartbeats;
//! - `intervals`: how long a silence may last, computed independently;
//! - `conduct`: a node sends its heartbeats and keeps its incarnation;
//! - `probes`: the consequences of a probe;
//! - `news`: updates are gossiped;
//! - `record`: each detector's detection times and false positives;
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

use lockstep_framework::check::Kind;
use lockstep_framework::lab::declared::{Property, declare};

use crate::protocol::opinion::Detector;
pub use beats::Trace;
pub use monitor::DetectorMonitor;

declare! {
    /// A property of failure detectors. Links store a check's index in the list: **never reorder
    /// the checks, and add new ones last.**
    DetectorCheck: Property {
        /// In a fault-free period, every detector on every other node considers a node that is down
        /// failed; φ does so once its learned timeout has passed. This check, `living_trusted` and
        /// `one_view` inspect the opinions once the period is long enough, and again after each
        /// further period of that length.
        DownFound = Property::within("down_found"),
        /// In a fault-free period, no running node is considered failed by a fixed timeout, SWIM or
        /// Lifeguard.
        LivingTrusted = Property::within("living_trusted"),
        /// In a fault-free period, all members agree on the incarnation of every node.
        OneView = Property::within("one_view"),
        /// No member knows an incarnation number that the node itself has never used.
        OwnNumber = Property::always("own_number"),
        /// A member's opinion of a node is the highest-ranking claim that it has received.
        GreatestCounts = Property::always("greatest_counts"),
        /// A node that learns of an accusation refutes it in the same step, with a higher
        /// incarnation.
        AccusedObject = Property::always("accused_object"),
        /// A suspect gets the time that the rule specifies for the number of accusers.
        TimeToObject = Property::always("time_to_object"),
        /// A node that is reachable, even if only indirectly, is not accused.
        DetourFound = Property::always("detour_found"),
        /// φ is computed from the intervals that its rule specifies, with their true lengths.
        WindowRight = Property::always("window_right"),
        /// A node is not declared failed while a message from it is waiting to be read.
        ReadBeforeBlamed = Property::always("read_before_blamed"),
        /// A heartbeat is a new sign of life if and only if it was sent later than all those
        /// received before.
        NewerRevives = Property::always("newer_revives"),
        /// A failed node is forgotten on time, and only its own announcement brings it back.
        StaysForgotten = Property::always("stays_forgotten"),
        /// Every member is probed again within a bounded time.
        AllProbed = Property::always("all_probed"),
        /// A node is not declared failed sooner than `timeout` or φ allows, and does not stay
        /// failed after a sign of life.
        SilenceReal = Property::always("silence_real"),
        /// A node is declared failed as soon as its silence exceeds what `timeout` or φ allows.
        SilenceNoticed = Property::always("silence_noticed"),
        /// A node sends a heartbeat in every interval, on the configured connection, but not while
        /// the worker that sends it is stalled.
        BeatsRegular = Property::always("beats_regular"),
        /// A member accuses another only after a full period without an ack, having tried the
        /// configured number of helpers.
        AccusedForCause = Property::always("accused_for_cause"),
        /// A probe ends with its period, and a target that has not answered by then is accused.
        ProbeCounts = Property::always("probe_counts"),
        /// Lifeguard's score rises with accusations and failed probes, and falls with each answered
        /// probe.
        DoubtFollows = Property::always("doubt_follows"),
        /// A member gossips every update that it accepts, with its next message.
        NewsSpread = Property::always("news_spread"),
        /// With `kept_number`, a node restarts with a higher incarnation number than any that it
        /// has written or sent.
        NumberKept = Property::always("number_kept"),
    }
}

impl DetectorCheck {
    /// The checks that run at the end of a fault-free period: the first variants.
    const WHILE_FAULT_FREE: [Self; 3] = [Self::DownFound, Self::LivingTrusted, Self::OneView];

    /// Tells whether detector `by` guarantees this property. φ may suspect a running node, and a
    /// connection gives no information on datagrams.
    const fn is_of(self, by: Detector) -> bool {
        match self {
            Self::LivingTrusted => {
                matches!(by, Detector::Timeout | Detector::Swim | Detector::Lifeguard)
            }
            Self::OneView => matches!(by, Detector::Swim | Detector::Lifeguard),
            _ => true,
        }
    }

    /// Returns whether the property must hold always or within a bounded time.
    #[must_use]
    pub const fn kind(self) -> Kind {
        self.row().kind
    }
}
