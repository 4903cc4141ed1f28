//! Real outages, each as a run that shows its mechanism.
//!
//! A run models the published report, not the company's system. Another branch shows a setting that
//! would have helped.

use crate::lab::story_files::story_files;

/// A real outage. Its file has the date and the address of the report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Incident {
    /// A queue acknowledges messages that are on no disk, and the power fails.
    Nats2025,
    /// A worker that was held up overwrites a newer plan with an old one.
    Aws2025,
    /// A message crashes each consumer that takes it, and is redelivered each time.
    IncidentIo2022,
    /// A server that has lost only the leader deposes it again and again.
    Cloudflare2020,
    /// A leader answers before others have a write, and is cut off.
    GitHub2018,
    /// Two healthy servers take each other for dead.
    GitHub2012,
}

impl Incident {
    /// Every incident, lab by lab.
    pub const ALL: [Self; 6] = [
        Self::Cloudflare2020,
        Self::GitHub2018,
        Self::Aws2025,
        Self::Nats2025,
        Self::IncidentIo2022,
        Self::GitHub2012,
    ];
}

story_files! {
    pub impl Incident {
        Self::Nats2025 => "incident-nats-2025",
        Self::Aws2025 => "incident-aws-2025",
        Self::IncidentIo2022 => "incident-io-2022",
        Self::Cloudflare2020 => "incident-cloudflare-2020",
        Self::GitHub2018 => "incident-github-2018",
        Self::GitHub2012 => "incident-github-2012",
    }
}
