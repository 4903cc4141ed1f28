//! The checks of the coherent cache.
//!
//! The checks observe the protocol from outside. After each step of a node, they inspect the lines
//! that it touched, and compare its processor's results with the latest write *in coherence order*.
//! A correct protocol allows one writer at a time, so this is the order in which stores execute.
//!
//! - `record`: the state kept for each line and each node.
//! - `circumstances`: the assumptions: ordered links, no failures without leases, and accurate
//!   clocks.
//! - `progress`: whether every request is answered in time.
//! - `evidence`: the values and states that explain a failure.
//! - `monitor`: the checks of caches; `memory`: those of homes and the bus; `leasing`: those of
//!   leases; `takeover`: those of lines that move to another home.
//! - [`exhaustive`]: a search through all interleavings of a small configuration.

mod circumstances;
mod evidence;
pub mod exhaustive;
mod lane;
mod leasing;
mod memory;
mod monitor;
mod progress;
mod record;
mod takeover;

use lockstep_kernel::enums::{variant_name, variants};
use strum::VariantArray;

use crate::check::Kind;
pub use circumstances::Circumstances;
pub use evidence::{Evidence, Seen};
pub use monitor::{CacheMonitor, Observation};
pub use progress::BOUND;

/// The results of these checks.
type Findings = crate::check::findings::Findings<CacheCheck>;

/// A property of the cache. Links store a variant by its position: **never reorder them, and add
/// new ones last.**
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray, strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum CacheCheck {
    /// While a node may write a line, no other may read or write it (Primer §2.3, the
    /// single-writer-multiple-readers invariant).
    SingleWriter,
    /// A read returns the latest write in coherence order. Every readable copy holds that write,
    /// and so does memory if the line has no owner (Primer §2.3, the data-value invariant). The one
    /// load that an invalidated copy may still serve is ordered before the writes that invalidated
    /// it.
    DataValue,
    /// When a line is in no transaction, the directory records which caches have copies of it.
    DirectoryAgrees,
    /// During a fault-free period, every operation completes in bounded time.
    Answered,
    /// No node receives a message for which its table has no entry.
    NoUnexpected,
    /// A cache uses its copies only while its lease is valid, and no home gives up on it earlier.
    #[strum(serialize = "cache_lease_respected")]
    LeaseRespected,
    /// The home reports every loss of a failed cache's writes.
    LossReported,
    /// Modified lines are written back within the configured bound. This check has no result until
    /// a cache with a bound has something to write back.
    LossBounded,
    /// The reads and writes of each address have one total order that respects every processor's
    /// program order. This is checked over a whole history.
    CacheHistory,
    /// An eviction or a flush completes only after the home has acknowledged it.
    DoneAsAsked,
    /// No cache holds more copies than its capacity.
    CapacityKept,
    /// With leases, every operation completes in bounded time even while other caches stay down.
    DeadGivenUp,
}

impl CacheCheck {
    /// Every check, in the order in which they are shown.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Lists the checks that run after each step, in the same order.
    pub fn watched() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|check| *check != Self::CacheHistory)
    }

    /// Returns the kind of property: an invariant, or progress within a bound.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::Answered | Self::DeadGivenUp => Kind::Within,
            Self::SingleWriter
            | Self::DataValue
            | Self::DirectoryAgrees
            | Self::NoUnexpected
            | Self::LeaseRespected
            | Self::LossReported
            | Self::LossBounded
            | Self::CacheHistory
            | Self::DoneAsAsked
            | Self::CapacityKept => Kind::Always,
        }
    }

    /// Returns the check's name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}
