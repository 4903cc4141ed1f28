//! The configuration that all servers share.

use lockstep_kernel::node_set::NodeSet;

use super::Versions;

/// The part of the configuration that is fixed for a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Cluster {
    /// All servers.
    pub servers: NodeSet,
    /// The N servers that hold every key.
    pub replicas: NodeSet,
    /// The source of versions.
    pub versions: Versions,
    /// The time after which a silent replica is asked again.
    pub timeout_us: u64,
}

impl Cluster {
    /// Returns the servers that are not replicas.
    #[must_use]
    pub const fn fallbacks(&self) -> NodeSet {
        self.servers.minus(self.replicas)
    }

    /// Returns the time after which a client repeats its request: one timeout for each phase.
    #[must_use]
    pub const fn client_retry_us(&self) -> u64 {
        2 * self.timeout_us
    }

    /// Returns the time after which a coordinator gives up a request that its client has stopped
    /// repeating. It spans several repeats, because some may be lost.
    #[must_use]
    pub const fn give_up_us(&self) -> u64 {
        5 * self.client_retry_us()
    }
}

/// The treatment of replicas that lack the result of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ReadRepair {
    /// The read is answered once a quorum holds its result: see [`WriteBackTo`].
    Blocking,
    /// The read is answered first, and its result is sent once.
    Background,
    /// The read repairs nothing.
    Off,
}

impl ReadRepair {
    /// Every value, in the order of [`Self::NAMES`].
    pub const ALL: [Self; 3] = [Self::Blocking, Self::Background, Self::Off];
    /// The names in scenario files.
    pub const NAMES: [&str; 3] = ["blocking", "background", "off"];
}

/// The quorum that must hold the result of a read with blocking repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WriteBackTo {
    /// W replicas, as in ABD.
    WriteQuorum,
    /// R replicas, as in Cassandra. Those that have replied to the read are asked first.
    ReadQuorum,
}

impl WriteBackTo {
    /// Every value, in the order of [`Self::NAMES`].
    pub const ALL: [Self; 2] = [Self::WriteQuorum, Self::ReadQuorum];
    /// The names in scenario files.
    pub const NAMES: [&str; 2] = ["write_quorum", "read_quorum"];
}

/// The use of the servers that are not replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fallbacks {
    /// They only coordinate.
    Off,
    /// They keep writes for silent replicas.
    Hints,
    /// They keep writes for silent replicas, and their replies count towards quorums.
    Sloppy,
}

impl Fallbacks {
    /// Every value, in the order of [`Self::NAMES`].
    pub const ALL: [Self; 3] = [Self::Off, Self::Hints, Self::Sloppy];
    /// The names in scenario files.
    pub const NAMES: [&str; 3] = ["off", "hints", "sloppy"];
}

/// The part of the configuration that can change during a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Settings {
    /// R: the number of replies that a read needs. At most N.
    pub read_replies: u32,
    /// W: the number of acknowledgements that a write needs. At most N.
    pub write_acks: u32,
    /// The kind of read repair.
    pub read_repair: ReadRepair,
    /// The use of fallbacks.
    pub fallbacks: Fallbacks,
    /// The time between two messages of a replica's anti-entropy; 0 switches it off.
    pub anti_entropy_us: u64,
    /// The quorum of a write-back.
    pub write_back_to: WriteBackTo,
}

impl Settings {
    /// Returns the strictest settings of a cluster, which hold until the run's own arrive.
    #[must_use]
    pub const fn strictest(cluster: &Cluster) -> Self {
        Self {
            read_replies: cluster.replicas.len(),
            write_acks: cluster.replicas.len(),
            read_repair: ReadRepair::Blocking,
            fallbacks: Fallbacks::Off,
            anti_entropy_us: 0,
            write_back_to: WriteBackTo::WriteQuorum,
        }
    }

    /// Returns the number of holders that a write-back needs.
    #[must_use]
    pub const fn write_back_acks(&self) -> u32 {
        match self.write_back_to {
            WriteBackTo::WriteQuorum => self.write_acks,
            WriteBackTo::ReadQuorum => self.read_replies,
        }
    }

    /// Tells whether reads follow Cassandra's rule: they repair their own quorum, and wait for it.
    pub(super) fn repairs_read_quorum(&self) -> bool {
        self.read_repair == ReadRepair::Blocking && self.write_back_to == WriteBackTo::ReadQuorum
    }
}
