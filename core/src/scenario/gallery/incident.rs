//! What has happened: public incidents, each as a run that shows its mechanism.
//!
//! A run is a model of what the report tells, and not of a company's system. On another branch
//! something is set that would have helped.

use crate::lab::story_files::story_files;

/// Something that has happened. When, and where the report is, stands in its file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Incident {
    /// A queue acknowledges messages that are on no disk, and the power fails.
    Nats2025,
    /// A worker that was held up overwrites a newer plan with an old one.
    Aws2025,
    /// One message crashes whoever takes it, and comes back each time.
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
