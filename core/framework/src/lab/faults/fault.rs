//! The kinds of faults that can be injected into a cluster.
//!
//! A kind is the unit that swarm testing turns on or off, so one run may have crashes and no loss,
//! and another loss and no crashes. The [nemesis](super::nemesis) turns a kind into [`Choice`]s,
//! based on the current state of the run.
//!
//! [`Choice`]: crate::lab::Choice

/// A kind of fault or other intervention.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// A server crashes, and usually restarts.
    Crash,
    /// A server with unsynced writes crashes, and loses them.
    CrashUnsynced,
    /// The leader crashes.
    CrashLeader,
    /// Several servers crash at the same moment, and restart.
    PowerFailure,
    /// A node pauses for a while.
    Pause,
    /// One link is cut, one way or both.
    Cut,
    /// The network splits into two groups of nodes.
    Partition,
    /// Servers form a ring in which each reaches a different majority.
    Ring,
    /// The leader is cut off from all or most nodes, one way or both.
    Isolate,
    /// One link becomes very slow or lossy.
    Clog,
    /// All links degrade for a while, for example by becoming lossy or slow.
    Storm,
    /// A message is lost.
    Lose,
    /// A message is duplicated.
    Duplicate,
    /// A message is delayed.
    Delay,
    /// A message arrives before those that were sent earlier.
    Deliver,
    /// A server's election timer expires early.
    Campaign,
    /// Any running timer expires early.
    Fire,
    /// A clock runs fast or slow.
    Drift,
    /// A clock jumps.
    Jump,
    /// A client makes extra requests.
    Operate,
    /// The leader is told to transfer leadership.
    Transfer,
    /// The leader is told to change the membership.
    Reconfigure,
    /// A setting changes on all nodes.
    Set,
    /// The leader is told to transfer leadership, and its `TimeoutNow` is delayed.
    SlowTransfer,
    /// The leader is cut off with some other nodes, and told to change the membership.
    SplitChange,
    /// The leader is cut off, and all other servers restart.
    ForgetLeader,
    /// A disk is destroyed.
    DestroyDisk,
    /// A server splits into twins, or tampers with its messages.
    Lie,
    /// One disk slows down or hangs for a while.
    SlowDisk,
    /// The run is led by hand for a few taps.
    Manual,
    /// A lab-specific fault. Each lab numbers its own from 0.
    Own(u8),
}

/// The maximum number of lab-specific fault kinds.
const MAX_OWN: u8 = 40;

impl Fault {
    /// The kinds that apply to every lab with servers, even under sound fault injection.
    pub(crate) const OF_RAFT: [Self; 26] = [
        Self::Crash,
        Self::CrashUnsynced,
        Self::CrashLeader,
        Self::PowerFailure,
        Self::Pause,
        Self::Cut,
        Self::Partition,
        Self::Ring,
        Self::Isolate,
        Self::Clog,
        Self::Storm,
        Self::Lose,
        Self::Duplicate,
        Self::Delay,
        Self::Deliver,
        Self::Campaign,
        Self::Fire,
        Self::Drift,
        Self::Jump,
        Self::Operate,
        Self::Transfer,
        Self::Reconfigure,
        Self::Set,
        Self::SlowTransfer,
        Self::SplitChange,
        Self::ForgetLeader,
    ];

    /// The maximum number of kinds.
    pub const MAX: usize = Self::OF_RAFT.len() + 4 + MAX_OWN as usize;

    /// Returns every kind, in index order.
    pub fn all() -> impl Iterator<Item = Self> {
        let own = (0..MAX_OWN).map(Self::Own);
        let others = [Self::DestroyDisk, Self::Lie, Self::SlowDisk, Self::Manual];
        Self::OF_RAFT.into_iter().chain(others).chain(own)
    }

    /// Returns this kind's index among all kinds.
    #[must_use]
    pub fn place(self) -> usize {
        match self {
            Self::DestroyDisk => Self::OF_RAFT.len(),
            Self::Lie => Self::OF_RAFT.len() + 1,
            Self::SlowDisk => Self::OF_RAFT.len() + 2,
            Self::Manual => Self::OF_RAFT.len() + 3,
            Self::Own(number) => Self::OF_RAFT.len() + 4 + usize::from(number),
            shared => Self::OF_RAFT.iter().position(|other| *other == shared).unwrap_or(0),
        }
    }
}
