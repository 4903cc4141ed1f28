//! The enum of all labs.

use lockstep_kernel::numbers::first;

macro_rules! lab_enum {
    ($($kind:ident { $($lab:ident $name:literal $block:literal $_folder:tt $_crate:tt,)* })+) => {
        /// A lab. The variants come from [the list of labs](crate::each_lab).
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Lab {
            $($(#[doc = concat!("The lab `", $name, "`.")] $lab,)*)+
        }

        impl Lab {
            /// All labs.
            pub const ALL: [Self; [$($($name,)*)+].len()] = [$($(Self::$lab,)*)+];

            /// Returns its name in scenario files.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $($(Self::$lab => $name,)*)+
                }
            }

            /// Returns the number that its first check, bug and setting have in links.
            #[must_use]
            pub const fn first(self) -> u16 {
                match self {
                    $($(Self::$lab => first($block),)*)+
                }
            }
        }
    };
}

crate::each_lab!(lab_enum);

#[allow(clippy::derivable_impls, reason = "a macro writes the enum")]
impl Default for Lab {
    fn default() -> Self {
        Self::Raft
    }
}

impl Lab {
    /// Tells whether the lab has servers that run Raft.
    #[must_use]
    pub const fn has_raft(self) -> bool {
        matches!(self, Self::Raft | Self::Locks | Self::System)
    }

    /// Tells whether the lab's Raft servers replicate a key-value store.
    #[must_use]
    pub const fn has_store(self) -> bool {
        matches!(self, Self::Raft)
    }

    /// Tells whether the lab's servers run the user's program.
    #[must_use]
    pub const fn has_program(self) -> bool {
        matches!(self, Self::Code)
    }

    /// Lists the labs that bring their own protocol, with stories and planted bugs.
    pub fn with_protocol() -> impl Iterator<Item = Self> + Clone {
        Self::ALL.into_iter().filter(|lab| !lab.has_program())
    }

    /// Tells whether some of the lab's nodes write to disk.
    #[must_use]
    pub fn has_disks(self) -> bool {
        matches!(self, Self::Queue | Self::Detectors)
            || self.has_raft()
            || self.manifest().is_some_and(|manifest| manifest.has_disks)
    }

    /// Tells whether the lab's servers can be made to [lie](lockstep_kernel::liar).
    #[must_use]
    pub fn can_lie(self) -> bool {
        matches!(self, Self::Raft) || self.manifest().is_some_and(|manifest| manifest.can_lie)
    }

    /// Returns the ways in which a liar of this lab can alter its messages.
    #[must_use]
    pub fn edits(self) -> &'static [lockstep_kernel::liar::Edit] {
        self.manifest().map_or(&[], |manifest| manifest.edits)
    }

    /// Returns the decisions that a reader can make for a node of this lab.
    #[must_use]
    pub const fn decisions(self) -> &'static [lockstep_kernel::decision::Decision] {
        use lockstep_kernel::decision::Decision::{
            Accept, Commit, Exclusive, Grant, Invalid, Modified, Shared,
        };
        match self {
            Self::Raft => &[Commit, Accept],
            Self::Locks => &[Grant],
            Self::Cache => &[Invalid, Shared, Exclusive, Modified],
            _ => &[],
        }
    }

    /// Returns the other labs whose protocols run in this one, besides Raft. Their parts must be
    /// loaded with it.
    #[must_use]
    pub const fn layers(self) -> &'static [Self] {
        match self {
            Self::System => &[Self::Locks, Self::Cache, Self::Queue, Self::Detectors],
            _ => &[],
        }
    }

    /// Returns the lab with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|lab| lab.name() == name)
    }
}
