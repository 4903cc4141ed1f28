//! One number and one name for each check, bug and setting, whichever protocol it belongs to.
//!
//! A link names them by number, a scenario file by name. Checks, bugs and settings are
//! [numbered](crate::sim::numbers) apart, each protocol's own from its [`First`](crate::check::First) on.

/// Makes one kind out of those of all protocols: `Variant(type) in block`. Each type has its `ALL`,
/// in the order of its numbers, and a `name`.
macro_rules! of_all_protocols {
    ($(#[$meta:meta])* $sum:ident {
        $($(#[$about:meta])* $one:ident($type:ty) in $first:expr,)+
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $sum {
            $($(#[$about])* $one($type),)+
        }

        impl $sum {
            /// Every one, in the order of its number.
            pub fn all() -> impl Iterator<Item = Self> {
                std::iter::empty()$(.chain(<$type>::ALL.into_iter().map(Self::$one)))+
            }

            /// Its number in links. Numbers are never used again.
            #[must_use]
            pub const fn number(self) -> u16 {
                match self {
                    $(Self::$one(one) => $first + $crate::sim::numbers::of_place(one as u8),)+
                }
            }

            /// The one of a number.
            #[must_use]
            pub fn numbered(number: u16) -> Option<Self> {
                Self::all().find(|one| one.number() == number)
            }

            /// The one of a name.
            #[must_use]
            pub fn named(name: &str) -> Option<Self> {
                Self::all().find(|one| one.name() == name)
            }

            /// Its name in scenario files and results.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$one(one) => one.name(),)+
                }
            }
        }

        $(impl From<$type> for $sum {
            fn from(one: $type) -> Self {
                Self::$one(one)
            }
        }

        const _: () = assert!(<$type>::ALL.len() <= $crate::sim::numbers::LONGEST);)+
    };
}

pub(crate) use of_all_protocols;
