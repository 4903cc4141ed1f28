//! Faults: the kinds of things that random weather does to a cluster.
//!
//! A kind is as fine as a switch should be: the swarm turns whole kinds off, so that a run may be
//! all crashes and no loss, or all loss and no crashes. What a kind comes to in [`Choice`]s, the
//! [director](super::nemesis) decides when it looks at the run.
//!
//! [`Choice`]: crate::lab::Choice

/// A kind of fault, or of anything else that comes from outside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// A server crashes, and mostly comes back.
    Crash,
    /// A server crashes whose disk is behind: what it had not synced is lost.
    CrashUnsynced,
    /// The server that leads crashes.
    CrashLeader,
    /// Several servers crash at the same moment, and come back.
    PowerFailure,
    /// A node freezes for a while.
    Pause,
    /// One link is cut, one way or both.
    Cut,
    /// The nodes fall apart into two groups.
    Partition,
    /// Servers stand in a ring, and each sees another majority.
    Ring,
    /// The server that leads is cut off, from all or from all but a few, one way or both.
    Isolate,
    /// One link becomes very slow, or loses much.
    Clog,
    /// All links change for a while: they are lossy, say, or slow.
    Storm,
    /// A message is lost.
    Lose,
    /// A message comes twice.
    Duplicate,
    /// A message takes much longer.
    Delay,
    /// A message arrives before those that were sent earlier.
    Deliver,
    /// A server's election timeout runs out.
    Campaign,
    /// Another timer runs out.
    Fire,
    /// A clock runs fast or slow.
    Drift,
    /// A clock jumps.
    Jump,
    /// A client asks for something more.
    Operate,
    /// The leader is told to hand over to another.
    Transfer,
    /// The leader is told to change the members.
    Reconfigure,
    /// A setting changes for all.
    Set,
    /// The leader is told to hand over, and its word to the other takes long.
    SlowTransfer,
    /// The leader is cut off with some of the others, and told to change the members.
    SplitChange,
    /// The leader is cut off, and all other servers restart.
    ForgetLeader,
    /// A disk is destroyed.
    DestroyDisk,
    /// Something that only happens in one lab: the lab numbers them from 0.
    Own(u8),
}

/// The most kinds of faults that only one lab has.
const MAX_OWN: u8 = 40;

impl Fault {
    /// Those that may happen in every lab with servers, in sound weather too.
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

    /// How many kinds there are, at most.
    pub(crate) const MAX: usize = Self::OF_RAFT.len() + 1 + MAX_OWN as usize;

    /// Every kind: each at its place.
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        let own = (0..MAX_OWN).map(Self::Own);
        Self::OF_RAFT.into_iter().chain([Self::DestroyDisk]).chain(own)
    }

    /// Its place among all.
    #[must_use]
    pub(crate) fn place(self) -> usize {
        match self {
            Self::DestroyDisk => Self::OF_RAFT.len(),
            Self::Own(number) => Self::OF_RAFT.len() + 1 + usize::from(number),
            shared => Self::OF_RAFT.iter().position(|other| *other == shared).unwrap_or(0),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn faults_stand_at_their_places() {
        assert!((0..).zip(Fault::all()).all(|(place, fault)| fault.place() == place));
        assert_eq!(Fault::all().count(), Fault::MAX);
    }
}
