//! The macros with which a lab writes its table.

/// Turns each list `Name: RowType { Variant = row, … }` into an enum for the protocol, and into
/// `Name::ROWS` for the manifest. The list `Timer` also becomes a
/// [`TimerKind`](lockstep_kernel::process::TimerKind), and `Bug` becomes
/// [`Plantable`](lockstep_kernel::planted::Plantable).
#[macro_export]
macro_rules! declare {
    (@extra Timer) => {
        impl ::lockstep_kernel::process::TimerKind for Timer {
            const ALL: &'static [Self] = &Timer::ALL;

            fn number(self) -> u8 {
                self as u8
            }
        }
    };
    (@extra $list:ident) => {
        impl $list {
            /// The name of each, in order.
            pub const NAMES: &'static [&'static str] = &{
                let mut names = [""; Self::ROWS.len()];
                let mut index = 0;
                while index < names.len() {
                    names[index] = Self::ROWS[index].name;
                    index += 1;
                }
                names
            };

            /// Returns its name in scenario files and results.
            #[must_use]
            pub const fn name(self) -> &'static str {
                self.row().name
            }
        }

        impl ::lockstep_kernel::planted::Plantable for $list {
            fn number(self) -> u8 {
                self as u8
            }
        }
    };
    ($($(#[$meta:meta])* $list:ident: $row:ty {
        $($(#[$about:meta])* $variant:ident = $value:expr,)+
    })+) => { $(
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $list {
            $($(#[$about])* $variant,)+
        }

        impl $list {
            /// Every variant, in order.
            pub const ALL: [Self; Self::ROWS.len()] = [$(Self::$variant),+];
            /// The row of each variant, in order.
            pub const ROWS: &'static [$row] = &[$($value),+];

            /// Returns its row.
            #[must_use]
            pub const fn row(self) -> &'static $row {
                &Self::ROWS[self as usize]
            }

            /// Returns the variant for a number that the kernel passes to `plant` or `set`.
            #[must_use]
            pub fn numbered(number: u16) -> Option<Self> {
                ::lockstep_kernel::numbers::picked(&Self::ALL, number)
            }
        }

        impl From<$list> for usize {
            fn from(variant: $list) -> Self {
                variant as Self
            }
        }

        $crate::declare!(@extra $list);

        const _: () = assert!($list::ROWS.len() <= u64::BITS as usize, "at most 64 rows");
    )+ };
}
