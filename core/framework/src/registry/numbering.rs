//! A unique number and name for each check, bug and setting, across all protocols.
//!
//! Links refer to them by number, and scenario files by name. Checks, bugs and settings are
//! [numbered](lockstep_kernel::numbers) separately, and each protocol's numbers start at its
//! [`First`](crate::check::First).

use std::cmp::Ordering;
use std::hash::{Hash, Hasher};

use lockstep_kernel::numbers::of_place;

use super::Lab;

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

/// Defines an enum that combines the checks, bugs or settings of all protocols. A variant is
/// written `Variant(type) in block`. Each type must have a `name` method and an `ALL` array in
/// numeric order.
macro_rules! of_all_protocols {
    ($(#[$meta:meta])* $sum:ident, declared as $row:ident by $list:ident {
        $($(#[$about:meta])* $one:ident($type:ty) in $first:expr,)+
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $sum {
            $($(#[$about])* $one($type),)+
            /// An entry of a declared lab's manifest.
            Declared($crate::registry::numbering::Listed<$row>),
        }

        impl $sum {
            /// Lists all values in numeric order.
            pub fn all() -> impl Iterator<Item = Self> {
                std::iter::empty()
                    $(.chain(<$type>::ALL.into_iter().map(Self::$one)))+
                    .chain($crate::lab::Lab::manifests().flat_map(|manifest| manifest.$list()))
            }

            /// Returns its number in links. Numbers are never reused.
            #[must_use]
            pub const fn number(self) -> u16 {
                match self {
                    $(Self::$one(one) => $first + ::lockstep_kernel::numbers::of_place(one as u8),)+
                    Self::Declared(one) => one.number(),
                }
            }

            /// Returns the value with this number.
            #[must_use]
            pub fn numbered(number: u16) -> Option<Self> {
                Self::all().find(|one| one.number() == number)
            }

            /// Returns the value with this name.
            #[must_use]
            pub fn named(name: &str) -> Option<Self> {
                Self::all().find(|one| one.name() == name)
            }

            /// Returns its name in scenario files and results.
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

        const _: () = assert!(<$type>::ALL.len() <= ::lockstep_kernel::numbers::LONGEST);)+
    };
}

pub(crate) use of_all_protocols;
