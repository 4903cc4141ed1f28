//! A unique number and name for each check, bug and setting, across all protocols.
//!
//! Links refer to them by number, and scenario files by name. Checks, bugs and settings are
//! [numbered](lockstep_kernel::numbers) separately, and each protocol's numbers start at its
//! [`First`](crate::check::First).

use std::cmp::Ordering;
use std::hash::{Hash, Hasher};

use lockstep_kernel::numbers::of_place;

use super::Lab;

/// A row of a lab's table, with its position.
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

/// An enum that names the rows of one list of a typed lab's table.
pub trait Entry<Row: 'static>: Copy + 'static {
    /// The lab.
    const LAB: Lab;
    /// All variants, in the order of the rows.
    const VARIANTS: &'static [Self];

    /// Returns its row with its position.
    fn listed(self) -> Listed<Row>;
}

/// Joins the enums of a typed lab's checks, bugs and settings to those of all labs, and defines
/// `TABLE` with their rows and any other fields.
#[macro_export]
macro_rules! typed_table {
    ($lab:ident: $check:ty, $bug:ty, $setting:ty $(, $field:ident: $value:expr)* $(,)?) => {
        const BUGS: &[$crate::lab::declared::Named] = &{
            let mut rows = [$crate::lab::declared::Named::new(""); <$bug>::ALL.len()];
            let mut index = 0;
            while index < rows.len() {
                rows[index].name = <$bug>::ALL[index].name();
                index += 1;
            }
            rows
        };

        pub(crate) static TABLE: $crate::lab::parts::Table = $crate::lab::parts::Table {
            checks: <$check>::ROWS,
            bugs: BUGS,
            settings: <$setting>::ROWS,
            $($field: $value,)*
            ..$crate::lab::parts::Table::EMPTY
        };

        $crate::typed_table!(@entry $lab, $check, <$check>::ROWS, Property, Check);
        $crate::typed_table!(@entry $lab, $bug, BUGS, Named, AnyBug);
        $crate::typed_table!(@entry $lab, $setting, <$setting>::ROWS, Number, AnySetting);
    };
    (@entry $lab:ident, $list:ty, $rows:expr, $row:ident, $sum:ident) => {
        impl $crate::registry::numbering::Entry<$crate::lab::declared::$row> for $list {
            const LAB: $crate::lab::Lab = $crate::lab::Lab::$lab;
            const VARIANTS: &'static [Self] = &Self::ALL;

            fn listed(self) -> $crate::registry::numbering::Listed<$crate::lab::declared::$row> {
                self.in_table()
            }
        }

        impl $list {
            const fn in_table(
                self,
            ) -> $crate::registry::numbering::Listed<$crate::lab::declared::$row> {
                let (lab, row) = ($crate::lab::Lab::$lab, &$rows[self as usize]);
                $crate::registry::numbering::Listed { lab, index: self as u8, row }
            }

            /// Converts it to the type that all labs share, also in a constant.
            #[must_use]
            pub const fn any(self) -> $crate::registry::$sum {
                $crate::registry::$sum::Listed(self.in_table())
            }
        }
    };
}

/// Defines an enum that combines the checks, bugs or settings of all protocols: Raft's, and the
/// rows in the field `$list` of each lab's table.
macro_rules! of_all_protocols {
    ($(#[$meta:meta])* $sum:ident: $raft:ty, $row:ident in $list:ident) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $sum {
            /// One of Raft, which several labs run.
            Raft($raft),
            /// A row of a lab's table.
            Listed($crate::registry::numbering::Listed<$row>),
        }

        impl $sum {
            /// Lists all values in numeric order. In the page, that needs the labs' schemas.
            pub fn all() -> impl Iterator<Item = Self> {
                let rows = Lab::schemas().flat_map(|schema| {
                    $crate::registry::numbering::Listed::all(schema.lab(), schema.table().$list)
                });
                <$raft>::ALL.into_iter().map(Self::Raft).chain(rows.map(Self::Listed))
            }

            /// Returns the lab that defines its protocol.
            #[must_use]
            pub const fn lab(self) -> Lab {
                if let Self::Listed(one) = self { one.lab } else { Lab::Raft }
            }

            /// Returns its number in links. Numbers are never reused.
            #[must_use]
            pub const fn number(self) -> u16 {
                match self {
                    Self::Raft(one) => {
                        Lab::Raft.first() + ::lockstep_kernel::numbers::of_place(one as u8)
                    }
                    Self::Listed(one) => one.number(),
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
                    Self::Raft(one) => one.name(),
                    Self::Listed(one) => one.row.name,
                }
            }

            /// Returns it as a variant of a typed lab's enum, if it is one.
            #[must_use]
            pub fn get<T: $crate::registry::numbering::Entry<$row>>(self) -> Option<T> {
                let Self::Listed(one) = self else { return None };
                (one.lab == T::LAB).then(|| T::VARIANTS[usize::from(one.index)])
            }
        }

        impl From<$raft> for $sum {
            fn from(one: $raft) -> Self {
                Self::Raft(one)
            }
        }

        impl<T: $crate::registry::numbering::Entry<$row>> From<T> for $sum {
            fn from(one: T) -> Self {
                Self::Listed(one.listed())
            }
        }

        const _: () = assert!(<$raft>::ALL.len() <= ::lockstep_kernel::numbers::LONGEST);
    };
}

pub(crate) use of_all_protocols;
