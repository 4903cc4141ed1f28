//! One number and one name for each check, bug and setting, whichever protocol it belongs to.
//!
//! A link names them by number, a scenario file by name. Checks, bugs and settings are
//! [numbered](crate::sim::numbers) apart, each protocol's own from its [`First`](crate::check::First) on.

use std::cmp::Ordering;
use std::hash::{Hash, Hasher};

use super::Lab;
use crate::sim::numbers::of_place;

/// A row of a declared lab's manifest, with its position.
#[derive(Clone, Copy, Debug)]
pub struct Listed<Row: 'static> {
    /// The lab.
    pub lab: Lab,
    /// The index in the lab's list.
    pub index: u8,
    /// The row.
    pub row: &'static Row,
}

impl<Row> Listed<Row> {
    /// Lists every row of a lab's list.
    pub fn all(lab: Lab, rows: &'static [Row]) -> impl Iterator<Item = Self> {
        (0..).zip(rows).map(move |(index, row)| Self { lab, index, row })
    }

    /// Returns its number in links.
    #[must_use]
    pub const fn number(&self) -> u16 {
        self.lab.first() + of_place(self.index)
    }
}

impl<Row> Ord for Listed<Row> {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.lab, self.index).cmp(&(other.lab, other.index))
    }
}

impl<Row> PartialOrd for Listed<Row> {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<Row> PartialEq for Listed<Row> {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl<Row> Eq for Listed<Row> {}

impl<Row> Hash for Listed<Row> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.number().hash(hasher);
    }
}

/// Makes one kind out of those of all protocols: `Variant(type) in block`. Each type has its `ALL`,
/// in the order of its numbers, and a `name`.
macro_rules! of_all_protocols {
    ($(#[$meta:meta])* $sum:ident, declared as $row:ident by $list:ident {
        $($(#[$about:meta])* $one:ident($type:ty) in $first:expr,)+
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $sum {
            $($(#[$about])* $one($type),)+
            /// One of a declared lab.
            Declared($crate::registry::numbering::Listed<$row>),
        }

        impl $sum {
            /// Every one, in the order of its number.
            pub fn all() -> impl Iterator<Item = Self> {
                std::iter::empty()
                    $(.chain(<$type>::ALL.into_iter().map(Self::$one)))+
                    .chain($crate::lab::Lab::manifests().flat_map(|manifest| manifest.$list()))
            }

            /// Its number in links. Numbers are never used again.
            #[must_use]
            pub const fn number(self) -> u16 {
                match self {
                    $(Self::$one(one) => $first + $crate::sim::numbers::of_place(one as u8),)+
                    Self::Declared(one) => one.number(),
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
                    Self::Declared(one) => one.row.name,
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
