//! Metrics: the numbers that operators of a distributed system watch, over the course of a run.
//!
//! A simulated cluster is measured like a real one, in the terms of Prometheus
//! (<https://prometheus.io/docs/concepts/metric_types/>): *counters* that only grow, *gauges* that
//! go up and down, and *summaries* of durations. `lockstep metrics` prints them, and the page plots
//! them over time.
//!
//! **Collection.** A run stores neither events nor metrics, so metrics cost nothing until they are
//! requested. A [`Survey`] replays the run in slices, with events enabled, and passes each event to
//! the [`Meter`]s. A meter counts events, or samples the state of the nodes at the end of each time
//! bucket. A [`Record`] stores the results.
//!
//! **Meters.** `kernel` measures what every lab has: messages, losses, disk writes and crashes.
//! [`cluster::meter`](crate::lab::cluster::meter) measures Raft clusters. A lab adds its own
//! metrics through [`Part::meter`](super::parts::Runtime::meter).
//!
//! - [`mod@record`]: the measured values over time.
//! - [`durations`]: histograms of durations over time.
//! - [`Exact`]: the values that are taken at each step.
//! - [`survey`]: replays and measures a run.
//! - [`mod@text`]: output in the Prometheus text format.

pub mod durations;
mod ended;
mod exact;
mod kernel;
pub mod record;
pub mod survey;
pub mod text;

use std::fmt::Debug;

use super::{Event, LabMonitor, Node};
pub use durations::Spread;
pub use ended::Ended;
pub use exact::Exact;
pub use record::{Record, Series};
pub use survey::Survey;
pub use text::text;

/// A run as a meter sees it: its world and its monitor.
pub type Run = lockstep_kernel::run::Run<Node, LabMonitor>;

/// A collector of metrics. It observes a run from the start, and keeps any state that it needs.
pub trait Meter: Debug {
    /// Returns this meter's metrics, in display order.
    fn metrics(&self) -> Vec<&'static Metric>;

    /// Observes an event.
    fn see(&mut self, _: &Event, _: &mut Record) {}

    /// Samples the run's state at the end of a time bucket, or of the measured part of the run. All
    /// events due before `now_us` have happened.
    fn look(&mut self, _now_us: u64, _: &Run, _: &mut Record) {}
}

/// The definition of a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Metric {
    /// The name, without the program's prefix and the unit suffix.
    pub name: &'static str,
    /// The description for the Prometheus `HELP` line.
    pub help: &'static str,
    /// The metric's type.
    pub kind: Kind,
    /// The dimension by which the metric is broken down.
    pub split: Split,
    /// Whether the nodes' values of a gauge can be added up, as balances can and log positions
    /// cannot.
    pub is_additive: bool,
}

/// The type of a metric, which also decides how it is displayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A counter of rare events, displayed as a running total.
    Count,
    /// A counter of frequent events, displayed as a rate per second.
    Rate,
    /// A counter with a label, displayed as the percentage of events with the label's first value.
    Share,
    /// A gauge.
    Level,
    /// A gauge of a time, in microseconds.
    Age,
    /// A summary of the durations of a recurring operation.
    Duration,
}

/// The dimension by which a metric is broken down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Split {
    /// No breakdown.
    Whole,
    /// One value for each node.
    Node,
    /// A label: its name and its possible values.
    Label(&'static str, &'static [&'static str]),
}

impl Metric {
    const fn new(kind: Kind, name: &'static str, help: &'static str) -> Self {
        Self { name, help, kind, split: Split::Whole, is_additive: false }
    }

    /// Defines a counter of rare events.
    #[must_use]
    pub const fn count(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Count, name, help)
    }

    /// Defines a counter that is displayed as a rate.
    #[must_use]
    pub const fn rate(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Rate, name, help)
    }

    /// Defines a counter that is displayed as the share of its label's first value.
    #[must_use]
    pub const fn share(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Share, name, help)
    }

    /// Defines a gauge.
    #[must_use]
    pub const fn level(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Level, name, help)
    }

    /// Defines a gauge of a time.
    #[must_use]
    pub const fn age(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Age, name, help)
    }

    /// Defines a summary of durations.
    #[must_use]
    pub const fn duration(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Duration, name, help)
    }

    /// Breaks the metric down by node.
    #[must_use]
    pub const fn by_node(self) -> Self {
        Self { split: Split::Node, ..self }
    }

    /// Marks a gauge whose nodes' values can be added up.
    #[must_use]
    pub const fn additive(self) -> Self {
        Self { is_additive: true, ..self }
    }

    /// Tells whether the metric is a gauge with a value for each node that has one.
    #[must_use]
    pub const fn is_gauge_of_nodes(&self) -> bool {
        matches!((self.kind, self.split), (Kind::Level, Split::Node))
    }

    /// Breaks the metric down by the values of a label.
    #[must_use]
    pub const fn by(self, label: &'static str, values: &'static [&'static str]) -> Self {
        Self { split: Split::Label(label, values), ..self }
    }
}
