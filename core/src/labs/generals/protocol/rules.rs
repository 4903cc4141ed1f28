//! What can be set and what can be broken in the protocol of the two generals. Links name both by
//! their place in `ALL`: **never reordered, new ones come last.**

use crate::sim::bounds::Bounds;
use crate::sim::planted::planted_bugs;

/// Something that can be set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Setting {
    /// How many confirmations follow the plan.
    Confirmations,
}

impl Setting {
    /// Every setting, in the order of its number.
    pub const ALL: [Self; 1] = [Self::Confirmations];

    /// Its name in a scenario file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Confirmations => "confirmations",
        }
    }

    /// The least and the greatest that it may be.
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        match self {
            Self::Confirmations => Bounds::new(0, 8),
        }
    }

    /// A number, brought within the bounds.
    ///
    /// # Panics
    /// Never: the bounds are small.
    #[must_use]
    pub fn clamped(self, value: u64) -> u8 {
        u8::try_from(self.bounds().clamp(value)).expect("the bounds are small")
    }
}

planted_bugs! {
    /// A rule that can be broken.
    pub enum Bug {
        /// A general that has the plan attacks regardless of confirmations.
        AttackUnconfirmed = "attack_unconfirmed",
    }
}
