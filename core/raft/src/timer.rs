//! The timers of all nodes of a cluster.
//!
//! Protocols share a short list of timer names. Several protocols can run on one node. The main
//! protocol uses the list as it is; these are the *plain* timers. Each further protocol is a
//! *layer*, and has its own copy of the list. So a layer's heartbeat timer does not replace the
//! main protocol's.

use lockstep_kernel::process::TimerKind;
use serde::{Deserialize, Serialize};

/// The number of timers per protocol.
const PLAIN: u8 = 12;

/// The names of a layer's timers in scenario files.
macro_rules! of_layer {
    ($layer:literal) => {
        [
            concat!($layer, "_election"),
            concat!($layer, "_heartbeat"),
            concat!($layer, "_request_timeout"),
            concat!($layer, "_retry"),
            concat!($layer, "_load"),
            concat!($layer, "_duty"),
            concat!($layer, "_work"),
            concat!($layer, "_renewal"),
            concat!($layer, "_retransmission"),
            concat!($layer, "_silence"),
            concat!($layer, "_probe"),
            concat!($layer, "_other_probe"),
        ]
    };
}

/// The timer names of each layer. A `home` is the node that keeps the directory for a line of
/// memory in the cache protocols.
const LAYERED: [[&str; PLAIN as usize]; 4] =
    [of_layer!("queue"), of_layer!("cache"), of_layer!("home"), of_layer!("detector")];

/// The timers of all nodes. Share links (URLs that encode a run) store them by number, so add new
/// ones at the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Timer {
    /// A follower or candidate starts an election (Raft §5.2).
    Election,
    /// A leader sends heartbeats, or a candidate repeats its vote requests.
    Heartbeat,
    /// A client gives up waiting for an answer.
    RequestTimeout,
    /// A client retries after a refusal.
    Retry,
    /// A client under load begins its next operation.
    Load,
    /// A leader proposes the time-driven commands that are due, such as lease expiry.
    Duty,
    /// A non-server node ends a period of work or rest.
    Work,
    /// A client sends a keep-alive.
    Renewal,
    /// A reliable channel resends unacknowledged messages.
    Retransmission,
    /// A node checks whether a peer has been silent for too long.
    Silence,
    /// A node sends a probe, such as Raft's timed heartbeat, or stops waiting for its reply.
    Probe,
    /// Like `Probe`, for a second group of nodes.
    OtherProbe,
    /// A layer's copy of one of the timers above. Its number is `12 * layer + n`, where `n` is the
    /// number of the plain timer.
    Lodged(u8),
}

impl Timer {
    /// Returns the copy of this plain timer that belongs to `layer`. Layers count from 1; 0 is the
    /// main protocol.
    #[must_use]
    pub fn of(self, layer: usize) -> Self {
        Self::ALL[layer * Self::PLAIN + usize::from(self.number())]
    }

    /// Tells whether this timer expires only when another node fails to respond in time.
    #[must_use]
    pub fn awaits_others(self) -> bool {
        matches!(self.split().1, Self::Election | Self::RequestTimeout)
    }

    /// Returns the layer that owns this timer, and the plain timer of which it is a copy.
    #[must_use]
    pub fn split(self) -> (usize, Self) {
        let number = usize::from(self.number());
        (number / Self::PLAIN, Self::ALL[number % Self::PLAIN])
    }

    /// Returns the timer's name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Heartbeat => "heartbeat",
            Self::RequestTimeout => "request_timeout",
            Self::Retry => "retry",
            Self::Load => "load",
            Self::Duty => "duty",
            Self::Work => "work",
            Self::Renewal => "renewal",
            Self::Retransmission => "retransmission",
            Self::Silence => "silence",
            Self::Probe => "probe",
            Self::OtherProbe => "other_probe",
            Self::Lodged(number) => {
                LAYERED[(number / PLAIN - 1) as usize][(number % PLAIN) as usize]
            }
        }
    }
}

impl TimerKind for Timer {
    const ALL: &'static [Self] = &{
        let plain = [
            Self::Election,
            Self::Heartbeat,
            Self::RequestTimeout,
            Self::Retry,
            Self::Load,
            Self::Duty,
            Self::Work,
            Self::Renewal,
            Self::Retransmission,
            Self::Silence,
            Self::Probe,
            Self::OtherProbe,
        ];
        let mut all = [Self::Election; Self::PLAIN * (1 + LAYERED.len())];
        let mut number = 0;
        while (number as usize) < all.len() {
            all[number as usize] =
                if number < PLAIN { plain[number as usize] } else { Self::Lodged(number) };
            number += 1;
        }
        all
    };
    const PLAIN: usize = PLAIN as usize;

    fn number(self) -> u8 {
        match self {
            Self::Election => 0,
            Self::Heartbeat => 1,
            Self::RequestTimeout => 2,
            Self::Retry => 3,
            Self::Load => 4,
            Self::Duty => 5,
            Self::Work => 6,
            Self::Renewal => 7,
            Self::Retransmission => 8,
            Self::Silence => 9,
            Self::Probe => 10,
            Self::OtherProbe => 11,
            Self::Lodged(number) => number,
        }
    }
}
