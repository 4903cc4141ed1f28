//! Metrics: the figures that people who run a distributed system look at, over the time of a run.
//!
//! A simulated cluster is measured as a real one is, with the words of Prometheus
//! (<https://prometheus.io/docs/concepts/metric_types/>): *counters* that only grow, *gauges* that
//! go up and down, and *summaries* of how long things take. `lockstep metrics` prints them, and the
//! page draws them over time.
//!
//! **How they are made.** A run keeps neither its events nor any figures. Whoever wants to see some
//! begins a [`Survey`]: it replays the run with its events on, in slices, and shows each event to
//! the [`Meter`]s. So a run at which nobody looks pays nothing. A meter counts events, or reads the
//! state of the nodes whenever a stretch of time ends; a [`Record`] keeps what it finds.
//!
//! **Who measures what.** `kernel` measures what every lab has: messages, losses, disks, crashes.
//! [`raft`](crate::lab::cluster::meter) measures clusters. Whatever else a lab has to show comes from
//! [`Part::meter`](super::parts::Part::meter).
//!
//! - [`mod@record`]: what was measured, over time.
//! - [`durations`]: how long things took, and when.
//! - [`survey`]: reads a run.
//! - [`mod@text`]: the same for other programs.

pub mod durations;
mod ended;
mod kernel;
pub mod record;
pub mod survey;
pub mod text;

use std::fmt::Debug;

pub use durations::Spread;
pub use ended::Ended;
pub use record::{Record, Series};
pub use survey::Survey;
pub use text::text;

use super::{Event, LabMonitor, Node};

/// A run, as a meter sees it: its world, and what watches it.
pub type Run = crate::sim::run::Run<Node, LabMonitor>;

/// What measures a run. It sees the run from the beginning, and keeps what it has to remember.
pub trait Meter: Debug {
    /// What it measures, in the order in which it is shown.
    fn metrics(&self) -> Vec<&'static Metric>;

    /// Something has happened.
    fn see(&mut self, _: &Event, _: &mut Record) {}

    /// A stretch of time is over: it is `now_us`, and all that was due before has happened.
    fn look(&mut self, _now_us: u64, _: &Run, _: &mut Record) {}
}

/// Something that is measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Metric {
    /// Its name, without the program's before it and its unit after it.
    pub name: &'static str,
    /// What it says, for other programs.
    pub help: &'static str,
    /// What sort of number it is, and how it is best looked at.
    pub kind: Kind,
    /// What it is told apart by.
    pub split: Split,
}

/// What sort of number a metric is, and how it is best looked at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// How often something has happened that is rare: one looks at how often it has so far.
    Count,
    /// How often something has happened that happens all the time: one looks at how often it does
    /// in a second.
    Rate,
    /// The same, where one asks how many of all had the first of several labels, in percent.
    Share,
    /// Something that goes up and down.
    Level,
    /// A time that goes up and down, in microseconds.
    Age,
    /// How long something takes, each time that it happens.
    Duration,
}

/// What a metric is told apart by.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Split {
    /// Nothing.
    Whole,
    /// The node.
    Node,
    /// One of these labels: what they say, and their values.
    Label(&'static str, &'static [&'static str]),
}

impl Metric {
    const fn new(kind: Kind, name: &'static str, help: &'static str) -> Self {
        Self { name, help, kind, split: Split::Whole }
    }

    /// How often something rare has happened.
    #[must_use]
    pub const fn count(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Count, name, help)
    }

    /// How often something happens.
    #[must_use]
    pub const fn rate(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Rate, name, help)
    }

    /// How many of all had the first of several labels.
    #[must_use]
    pub const fn share(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Share, name, help)
    }

    /// Something that goes up and down.
    #[must_use]
    pub const fn level(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Level, name, help)
    }

    /// A time that goes up and down.
    #[must_use]
    pub const fn age(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Age, name, help)
    }

    /// How long something takes.
    #[must_use]
    pub const fn duration(name: &'static str, help: &'static str) -> Self {
        Self::new(Kind::Duration, name, help)
    }

    /// The same for each node.
    #[must_use]
    pub const fn by_node(self) -> Self {
        Self { split: Split::Node, ..self }
    }

    /// The same for each value of a label.
    #[must_use]
    pub const fn by(self, label: &'static str, values: &'static [&'static str]) -> Self {
        Self { split: Split::Label(label, values), ..self }
    }
}
