//! The detectors, and what each can think of a node.

/// A way to find out that a node has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Detector {
    /// The connection with it is broken.
    Connection,
    /// No heartbeat for a fixed time.
    Timeout,
    /// φ accrual as in the paper.
    Phi,
    /// φ accrual as in Akka.
    PhiAkka,
    /// φ accrual as in Cassandra.
    PhiCassandra,
    /// SWIM.
    Swim,
    /// Lifeguard.
    Lifeguard,
}

impl Detector {
    /// Every detector, in the order in which they are shown.
    pub const ALL: [Self; 7] = [
        Self::Connection,
        Self::Timeout,
        Self::Phi,
        Self::PhiAkka,
        Self::PhiCassandra,
        Self::Swim,
        Self::Lifeguard,
    ];

    /// Those that go by heartbeats, in order.
    pub const BY_HEARTBEATS: [Self; 4] =
        [Self::Timeout, Self::Phi, Self::PhiAkka, Self::PhiCassandra];

    /// Its name in results and logs.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Connection => "connection",
            Self::Timeout => "timeout",
            Self::Phi => "phi",
            Self::PhiAkka => "phi_akka",
            Self::PhiCassandra => "phi_cassandra",
            Self::Swim => "swim",
            Self::Lifeguard => "lifeguard",
        }
    }

    /// The detector of a name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|detector| detector.name() == name)
    }
}

/// Some of the detectors: a bit each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Detectors(u8);

impl Detectors {
    /// Puts one in, if it is one.
    pub const fn mark(&mut self, by: Detector, is_one: bool) {
        self.0 |= (is_one as u8) << by as u8;
    }

    /// Whether one is among them.
    #[must_use]
    pub const fn contains(self, by: Detector) -> bool {
        self.0 >> by as u8 & 1 != 0
    }

    /// Whether there are none.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// These without others.
    #[must_use]
    pub const fn minus(self, others: Self) -> Self {
        Self(self.0 & !others.0)
    }
}

/// What a node thinks of another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Opinion {
    /// It is alive.
    Alive,
    /// It may have failed, and can still object.
    Suspect,
    /// It has failed.
    Failed,
    /// It has failed so long ago that it is on no list any more.
    Forgotten,
}

impl Opinion {
    /// Whether it is anything but good.
    #[must_use]
    pub const fn is_bad(self) -> bool {
        !matches!(self, Self::Alive)
    }

    /// Its name in results and logs.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Alive => "alive",
            Self::Suspect => "suspect",
            Self::Failed => "failed",
            Self::Forgotten => "forgotten",
        }
    }
}

/// How many detectors trust a node, and how many do not.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Votes {
    /// All that were counted.
    pub all: usize,
    /// Those that suspect it, or have given it up.
    pub bad: usize,
    /// Those that have given it up.
    pub gone: usize,
}

impl Votes {
    /// Counts one detector, or all. A connection says least: it counts only by itself.
    pub fn of(opinions: impl Iterator<Item = (Detector, Opinion)>, by: Option<Detector>) -> Self {
        let mut votes = Self::default();
        for (one, opinion) in opinions {
            if by.map_or(one != Detector::Connection, |by| by == one) {
                votes.all += 1;
                votes.bad += usize::from(opinion.is_bad());
                votes.gone += usize::from(opinion >= Opinion::Failed);
            }
        }
        votes
    }
}
