//! What has happened: public incidents, each as a run that shows its mechanism.
//!
//! A run is a model of what the report tells, and not of a company's system. On another branch
//! something is set that would have helped.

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

    /// Its name: that of its file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Nats2025 => "incident-nats-2025",
            Self::Aws2025 => "incident-aws-2025",
            Self::IncidentIo2022 => "incident-io-2022",
            Self::Cloudflare2020 => "incident-cloudflare-2020",
            Self::GitHub2018 => "incident-github-2018",
            Self::GitHub2012 => "incident-github-2012",
        }
    }

    /// Its file.
    #[must_use]
    pub const fn json(self) -> &'static str {
        match self {
            Self::Nats2025 => include_str!("../../labs/brokers/stories/incident-nats-2025.json"),
            Self::Aws2025 => include_str!("../../labs/locks/stories/incident-aws-2025.json"),
            Self::IncidentIo2022 => {
                include_str!("../../labs/brokers/stories/incident-io-2022.json")
            }
            Self::Cloudflare2020 => {
                include_str!("../../labs/raft/stories/incident-cloudflare-2020.json")
            }
            Self::GitHub2018 => include_str!("../../labs/raft/stories/incident-github-2018.json"),
            Self::GitHub2012 => {
                include_str!("../../labs/detectors/stories/incident-github-2012.json")
            }
        }
    }
}
