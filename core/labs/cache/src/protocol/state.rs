//! The states of a copy in a cache, and of a line in its directory.
//!
//! Names with an underscore are *transient* states, in which a request is pending. The letters
//! before the underscore give the old and the new state. Those after it say what the line waits
//! for: *D* for data, *A* for acknowledgements. `SM_AD` was shared, will be modified, and waits for
//! both.

use lockstep_kernel::enums::variants;
use strum::VariantArray;

/// The state of a line in a cache.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
#[allow(non_camel_case_types, reason = "the primer's names")]
pub enum CacheState {
    /// Invalid: no copy.
    #[default]
    I,
    /// Shared: a copy that may be read.
    S,
    /// Exclusive: the only copy, equal to memory. It may be written without a request.
    E,
    /// Modified: the only copy; memory is out of date.
    M,
    /// The cache has sent `GetS`, and waits for data.
    IS_D,
    /// Like `IS_D`, but an invalidation has overtaken the data, which may now serve only one load.
    IS_D_I,
    /// The cache has sent `GetM`, and waits for data and acknowledgements.
    IM_AD,
    /// The cache has sent `GetM` and has the data. It waits for acknowledgements.
    IM_A,
    /// The cache has a shared copy and has sent `GetM`. It waits for data and acknowledgements.
    SM_AD,
    /// The cache has a shared copy and has sent `GetM`. It waits only for acknowledgements.
    SM_A,
    /// The cache is evicting a modified copy, and waits for `Put-Ack`.
    MI_A,
    /// The cache is evicting an exclusive copy, and waits for `Put-Ack`.
    EI_A,
    /// The cache is evicting a shared copy, and waits for `Put-Ack`.
    SI_A,
    /// The cache has lost its copy to a writer during an eviction, and waits for `Put-Ack`.
    II_A,
}

impl CacheState {
    /// Every state, in the order of its number: the stable ones first.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the state's index in [`CacheState::ALL`].
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }

    /// Returns the state's name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::I => "I",
            Self::S => "S",
            Self::E => "E",
            Self::M => "M",
            Self::IS_D => "IS_D",
            Self::IS_D_I => "IS_D_I",
            Self::IM_AD => "IM_AD",
            Self::IM_A => "IM_A",
            Self::SM_AD => "SM_AD",
            Self::SM_A => "SM_A",
            Self::MI_A => "MI_A",
            Self::EI_A => "EI_A",
            Self::SI_A => "SI_A",
            Self::II_A => "II_A",
        }
    }

    /// Tells whether the state is stable, with no request pending.
    #[must_use]
    pub const fn is_stable(self) -> bool {
        matches!(self, Self::I | Self::S | Self::E | Self::M)
    }

    /// Tells whether a `GetS` or `GetM` is pending.
    #[must_use]
    pub const fn awaits_copy(self) -> bool {
        self.awaits_data() || matches!(self, Self::IM_A | Self::SM_A)
    }

    /// Tells whether the cache waits for data.
    #[must_use]
    pub const fn awaits_data(self) -> bool {
        matches!(self, Self::IS_D | Self::IS_D_I | Self::IM_AD | Self::SM_AD)
    }

    /// Tells whether the cache counts acknowledgements of invalidations.
    #[must_use]
    pub const fn awaits_acks(self) -> bool {
        matches!(self, Self::IM_AD | Self::IM_A | Self::SM_AD | Self::SM_A)
    }

    /// Tells whether the line takes up no space in the cache: it is invalid or being evicted.
    #[must_use]
    pub const fn is_given_up(self) -> bool {
        matches!(self, Self::I | Self::MI_A | Self::EI_A | Self::SI_A | Self::II_A)
    }

    /// Tells whether the copy can serve a load.
    #[must_use]
    pub const fn may_read(self) -> bool {
        matches!(self, Self::S | Self::E | Self::M | Self::SM_AD | Self::SM_A)
    }

    /// Tells whether the copy can serve a store without a request. `E` then becomes `M` silently.
    #[must_use]
    pub const fn may_write(self) -> bool {
        matches!(self, Self::E | Self::M)
    }
}

/// The state of a line in the directory of its home.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
#[allow(non_camel_case_types, reason = "the primer's names")]
pub enum DirectoryState {
    /// No cache has a copy; memory is up to date.
    #[default]
    I,
    /// Caches may have shared copies; memory is up to date.
    S,
    /// The owner has the only copy; it may have written it.
    E,
    /// The owner has the only copy, which it requested with `GetM`.
    M,
    /// The line is becoming shared: the home waits for the previous owner's data.
    S_D,
}

impl DirectoryState {
    /// Every state, in the order of its number.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the state's index in [`DirectoryState::ALL`].
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }

    /// Returns the state's name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::I => "I",
            Self::S => "S",
            Self::E => "E",
            Self::M => "M",
            Self::S_D => "S_D",
        }
    }

    /// Tells whether the state is stable: the home waits for no data.
    #[must_use]
    pub const fn is_stable(self) -> bool {
        !matches!(self, Self::S_D)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn states_are_numbered_by_their_index() {
        assert!((0..).zip(CacheState::ALL).all(|(index, state)| state.number() == index));
        assert!((0..).zip(DirectoryState::ALL).all(|(index, state)| state.number() == index));
    }

    #[test]
    fn every_writable_state_is_readable() {
        assert!(CacheState::ALL.iter().all(|state| !state.may_write() || state.may_read()));
    }
}
