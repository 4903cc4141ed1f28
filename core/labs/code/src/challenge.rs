//! The challenges: what each asks of a program, and the code that it starts from.

use lockstep_framework::lab::declared::{Config, Program};
use lockstep_framework::lab::{Lab, LabConfig};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::enums::variants;
use lockstep_words::{Translator, say};
use strum::VariantArray;

use super::Parameter;

/// A task for a program. Links store its index: **variants are only appended.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum Challenge {
    /// Any protocol. Only its own assertions and the limits are checked.
    Blank,
    /// Relay each request to a built-in server over a lossy link.
    Echo,
    /// Add each request to a counter once, despite retries and restarts.
    ExactlyOnce,
    /// Deliver each value on all living nodes.
    Broadcast,
    /// Deliver posts in causal order.
    CausalOrder,
    /// Keep a register linearizable while a minority dies.
    Register,
    /// Elect one leader per term.
    Election,
    /// Agree on one of the proposed values.
    Decision,
    /// Replicate a key-value store with Raft.
    RaftStore,
}

impl Challenge {
    /// All challenges. The index of each is its number in the page.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// The name of each, in scenario files and on the command line.
    pub const NAMES: [&str; 9] = [
        "blank",
        "echo",
        "exactly-once",
        "broadcast",
        "causal-order",
        "register",
        "election",
        "one-decision",
        "raft-store",
    ];

    /// Returns its name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }

    /// Returns the challenge with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|challenge| challenge.name() == name)
    }

    /// Returns the challenge of a run, if the run is one of this lab.
    #[must_use]
    pub fn of(config: &LabConfig) -> Option<Self> {
        Self::in_config(config.declared()?)
    }

    pub(super) fn in_config(config: &Config) -> Option<Self> {
        let index = config.parameters.get(usize::from(Parameter::Challenge))?;
        Self::ALL.get(usize::try_from(*index).ok()?).copied().filter(|_| config.lab == Lab::Code)
    }

    /// Returns the numbers of servers that it can have.
    #[must_use]
    pub const fn servers(self) -> Bounds {
        match self {
            Self::Blank => Bounds::new(1, 7),
            Self::Echo => Bounds::new(2, 2),
            Self::ExactlyOnce => Bounds::new(1, 1),
            _ => Bounds::new(3, 5),
        }
    }

    /// Returns the number of its clients.
    #[must_use]
    pub const fn clients(self) -> u8 {
        match self {
            Self::Blank | Self::Election => 0,
            Self::Echo | Self::Broadcast => 1,
            Self::CausalOrder => 2,
            Self::ExactlyOnce | Self::Register | Self::Decision | Self::RaftStore => 3,
        }
    }

    /// Tells whether a client sends a request again, with the same `id`, until it is answered.
    /// Otherwise a server gets each request at most once.
    #[must_use]
    pub const fn has_retries(self) -> bool {
        matches!(self, Self::ExactlyOnce | Self::Decision | Self::RaftStore)
    }

    /// Names what its test leaves out. A Raft in Go that is tested [part by part](super::part) has
    /// its own sentence.
    #[must_use]
    pub fn untested(self, language: impl Translator, is_go: bool) -> String {
        let own = match self {
            Self::RaftStore if is_go => say!(
                language,
                "Nor are snapshots, or the index that Start gives: for those, build a course's \
                 Raft again with this version's “lockstep go”."
            ),
            Self::RaftStore => {
                say!(language, "Nor are snapshots, or whether followers apply what they commit.")
            }
            Self::Echo | Self::Broadcast | Self::CausalOrder | Self::Register => {
                say!(language, "Nor are restarts.")
            }
            Self::Blank => say!(language, "Nor is any result that the code does not assert."),
            Self::ExactlyOnce | Self::Election | Self::Decision => String::new(),
        };
        let all = say!(language, "Pauses, drifting clocks and lost disks are not tested.");
        language.sentences(&[all, own])
    }

    /// Returns the code to start from. It runs, and fails in a way that shows the problem.
    #[must_use]
    pub const fn starter(self) -> &'static str {
        match self {
            Self::Blank => include_str!("../starters/blank.js"),
            Self::Echo => include_str!("../starters/echo.js"),
            Self::ExactlyOnce => include_str!("../starters/exactly-once.js"),
            Self::Broadcast => include_str!("../starters/broadcast.js"),
            Self::CausalOrder => include_str!("../starters/causal-order.js"),
            Self::Register => include_str!("../starters/register.js"),
            Self::Election => include_str!("../starters/election.js"),
            Self::Decision => include_str!("../starters/one-decision.js"),
            Self::RaftStore => include_str!("../starters/raft-store.js"),
        }
    }

    /// Returns the configuration of a run of `program` on a good network. It is valid if the
    /// [program is](Program::check).
    #[must_use]
    pub fn config(self, program: Program) -> LabConfig {
        let mut config = LabConfig::default_of(Lab::Code);
        if let Some(own) = config.declared_mut() {
            own.parameters[usize::from(Parameter::Challenge)] = self as u64;
            own.program = Some(program);
        }
        super::MANIFEST.clamp(&mut config);
        config
    }
}
