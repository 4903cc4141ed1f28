//! Messages outside Raft: between the clients and the vault (the store that checks fencing tokens),
//! from the leader to the vault, and from the user to a client.

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::rules::EngineVersion;
use serde::{Deserialize, Serialize};

use super::mode::Mode;
use super::old::OldRule;
use super::script::{Script, Step};
use super::{Resource, Token};

/// A user's instruction to a client.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Request {
    /// Runs the script after all earlier ones have finished.
    Run(Script),
    /// Abandons the running script: releases all locks and does not repeat it.
    Stop,
    /// Runs these steps in the current transaction, or in a new one, and leaves it open: it keeps
    /// its locks after the last step. They replace the rest of an ordinary script.
    Extend(#[serde(deserialize_with = "extension")] Script),
}

impl Request {
    /// Tells whether this is an extension that `rules` refuse, because it ends in `repeat`.
    #[must_use]
    pub fn repeats_wrongly(&self, rules: EngineVersion) -> bool {
        matches!(self, Self::Extend(steps) if matches!(steps.steps(), [.., Step::Repeat { .. }]))
            && !rules.has(OldRule::ExtensionsRepeat)
    }
}

/// Reads the steps of [`Request::Extend`].
fn extension<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<Script, D::Error> {
    Script::extension(&String::deserialize(deserializer)?).map_err(serde::de::Error::custom)
}

/// A read or write request to the vault, with a fencing token.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Access {
    /// The resource.
    pub resource: Resource,
    /// The token of the client's grant, or 0 if it has none.
    pub token: Token,
    /// The mode in which the client believes that it holds the lock.
    pub mode: Mode,
    /// The value to write, or `None` for a read.
    pub writes: Option<u64>,
    /// The shop's order, if the access is part of a sale.
    pub sale: Option<Sale>,
}

/// The identity of an order in the shop (the module `system`). An *order* is a transaction that
/// sells an item. The vault uses this identity to avoid selling an order twice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Sale {
    /// The number of its transaction.
    pub order: u64,
    /// 0, unless a planted bug makes the client number each attempt separately.
    pub attempt: u64,
}

/// The vault's answer to an access.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Verdict {
    /// The read succeeded.
    Read {
        /// The value.
        value: u64,
    },
    /// The write succeeded.
    Wrote,
    /// Rejected: the vault has accepted a higher token, or the access has no token.
    Stale {
        /// The highest token of an accepted access that conflicts with this one, or 0.
        seen: Token,
    },
    /// Rejected for now: the leader has not reported this token to the vault.
    Unheard {
        /// The highest token that the leader has reported to the vault.
        told: Token,
    },
    /// Rejected: a shared lock does not allow a write.
    SharedOnly,
    /// There is no such resource.
    UnknownResource,
}

impl Verdict {
    /// Tells whether the access succeeded.
    #[must_use]
    pub const fn is_accepted(self) -> bool {
        matches!(self, Self::Read { .. } | Self::Wrote)
    }

    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Read { .. } => "read",
            Self::Wrote => "wrote",
            Self::Stale { .. } => "stale",
            Self::Unheard { .. } => "unheard",
            Self::SharedOnly => "shared_only",
            Self::UnknownResource => "unknown_resource",
        }
    }
}

/// A message to or from the vault. It does not go through Raft's log.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Payload {
    /// A client's request to the vault.
    Access {
        /// The client's number for the access.
        number: u64,
        /// The access.
        access: Access,
    },
    /// The vault's reply.
    Judged {
        /// The number of the access.
        number: u64,
        /// The vault's answer to the access.
        verdict: Verdict,
    },
    /// The leader tells the vault that a token has been issued.
    Issued {
        /// The resource.
        resource: Resource,
        /// The token.
        token: Token,
    },
}

impl Encode for Request {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Run(script) => {
                digest.word(1);
                script.encode(digest);
            }
            Self::Stop => digest.word(2),
            Self::Extend(steps) => {
                digest.word(3);
                steps.encode(digest);
            }
        }
    }
}

impl Encode for Access {
    fn encode(&self, digest: &mut Digest) {
        let Self { resource, token, mode, writes, sale } = self;
        digest.word(*mode as u64 | u64::from(writes.is_some()) << 8);
        digest.text(resource);
        digest.word(*token);
        writes.iter().for_each(|value| digest.word(*value));
        if let Some(Sale { order, attempt }) = sale {
            digest.word(*order);
            digest.word(*attempt);
        }
    }
}

impl Encode for Verdict {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Read { value } => {
                digest.word(1);
                digest.word(*value);
            }
            Self::Wrote => digest.word(2),
            Self::Stale { seen } => {
                digest.word(3);
                digest.word(*seen);
            }
            Self::Unheard { told } => {
                digest.word(4);
                digest.word(*told);
            }
            Self::SharedOnly => digest.word(5),
            Self::UnknownResource => digest.word(6),
        }
    }
}

impl Encode for Payload {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Access { number, access } => {
                digest.word(1);
                digest.word(*number);
                access.encode(digest);
            }
            Self::Judged { number, verdict } => {
                digest.word(2);
                digest.word(*number);
                verdict.encode(digest);
            }
            Self::Issued { resource, token } => {
                digest.word(3);
                digest.text(resource);
                digest.word(*token);
            }
        }
    }
}
