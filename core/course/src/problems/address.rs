//! The addresses of problems.
//!
//! ```text
//! problem=raft-vote&seed=7     one problem
//! problem=raft-vote_raft-win   fresh problems of these kinds
//! ```

use std::fmt;

use lockstep_framework::format::word::{instead, shortened};
use lockstep_framework::format::{ErrorKind, InputError};
use lockstep_scenario::fragment::Fragment;

use super::Kind;

impl Kind {
    /// Returns the kind with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// Reads names that are joined by `_`. Each kind may occur once.
    pub(super) fn all_named(names: &str) -> Option<Vec<Self>> {
        let kinds: Vec<Self> = names.split('_').map(Self::named).collect::<Option<_>>()?;
        let is_repeated = |(nth, kind)| kinds[..nth].contains(kind);
        (!kinds.iter().enumerate().any(is_repeated)).then_some(kinds)
    }

    /// Joins the names of kinds by `_`.
    pub(super) fn joined(kinds: &[Self]) -> String {
        Vec::from_iter(kinds.iter().map(|kind| kind.name())).join("_")
    }
}

/// One problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address {
    /// Its kind.
    pub kind: Kind,
    /// The seed from which its situation follows.
    pub seed: u64,
}

/// The problems that an address asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// Their kinds: at least one.
    pub kinds: Vec<Kind>,
    /// The seed of the first. Without one, the reader draws it.
    pub seed: Option<u64>,
}

impl Request {
    /// Reads an address or its fragment. Returns `None` if it names no problem.
    #[must_use]
    pub fn read(link: &str) -> Option<Result<Self, InputError>> {
        let fragment = Fragment::with_key(link, "problem")?;
        let unknown =
            |place, name: &str| InputError::new(place, ErrorKind::NoSuchName(shortened(name)));
        let kinds = fragment.named(Kind::all_named).map_err(|name| {
            unknown("problem", &name).instead(instead(&name, &Kind::ALL.map(Kind::name)))
        });
        let seed = fragment.parameter("&seed=", |digits| digits.parse().ok()).transpose();
        let seed = seed.map_err(|digits| unknown("seed", &digits));
        Some(kinds.and_then(|kinds| Ok(Self { kinds, seed: seed? })))
    }

    /// Returns the first problem, with `seed` unless the address has its own.
    #[must_use]
    pub fn first(&self, seed: u64) -> Address {
        Address { kind: self.kinds[0], seed: self.seed.unwrap_or(seed) }
    }
}

impl fmt::Display for Request {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "problem={}", Kind::joined(&self.kinds))?;
        self.seed.map_or(Ok(()), |seed| write!(formatter, "&seed={seed}"))
    }
}

impl fmt::Display for Address {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        Request { kinds: vec![self.kind], seed: Some(self.seed) }.fmt(formatter)
    }
}
