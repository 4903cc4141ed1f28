//! Lock modes (Gray and Reuter §7.8).

/// The mode of a lock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mode {
    /// A read lock, which any number of clients can hold at once.
    Shared,
    /// A write lock, which excludes all other clients.
    #[default]
    Exclusive,
}

impl Mode {
    /// Tells whether two clients may hold the same lock in these modes at once.
    #[must_use]
    pub const fn is_compatible(self, other: Self) -> bool {
        matches!((self, other), (Self::Shared, Self::Shared))
    }

    /// Tells whether this mode allows everything that `other` allows.
    #[must_use]
    pub const fn covers(self, other: Self) -> bool {
        matches!((self, other), (Self::Exclusive, _) | (Self::Shared, Self::Shared))
    }

    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Shared => "shared",
            Self::Exclusive => "exclusive",
        }
    }

    /// Returns the conventional letter, as scripts and the page use it.
    #[must_use]
    pub const fn letter(self) -> &'static str {
        match self {
            Self::Shared => "s",
            Self::Exclusive => "x",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_readers_tolerate_each_other() {
        assert!(Mode::Shared.is_compatible(Mode::Shared));
        assert!(!Mode::Shared.is_compatible(Mode::Exclusive));
        assert!(!Mode::Exclusive.is_compatible(Mode::Shared));
        assert!(!Mode::Exclusive.is_compatible(Mode::Exclusive));
    }
}
