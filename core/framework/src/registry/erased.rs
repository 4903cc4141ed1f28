//! Holds a typed lab's values behind trait objects, so that the framework need not know their
//! types.
//!
//! The wrappers add nothing to digests and links.

use std::any::Any;
use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};

/// A value that can be compared with one of any type.
pub trait Same: Any {
    /// Tells whether `other` has the same type and value.
    fn is_same(&self, other: &dyn Any) -> bool;
}

impl<T: Any + PartialEq> Same for T {
    fn is_same(&self, other: &dyn Any) -> bool {
        other.downcast_ref::<T>() == Some(self)
    }
}

/// A value that supports equality and hashing, which the kernel requires of processes and messages.
pub trait Value: Same {
    /// Feeds the value to `hasher`.
    fn hash_into(&self, hasher: &mut dyn Hasher);
}

impl<T: Any + Eq + Hash> Value for T {
    fn hash_into(&self, mut hasher: &mut dyn Hasher) {
        self.hash(&mut hasher);
    }
}

/// A value that can be ordered among those of its type.
pub trait Ordered: Value {
    /// Compares it with `other`. Values of different types are in the order of their types.
    fn compare(&self, other: &dyn Any) -> Ordering;
}

impl<T: Any + Ord + Hash> Ordered for T {
    fn compare(&self, other: &dyn Any) -> Ordering {
        other.downcast_ref().map_or_else(|| self.type_id().cmp(&other.type_id()), |it| self.cmp(it))
    }
}

/// A value that a failed test can print.
pub trait Printable {
    /// Prints it for debugging. The page prints nothing, which saves the code.
    fn print(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result;
}

impl<T: fmt::Debug> Printable for T {
    fn print(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        if cfg!(target_family = "wasm") { Ok(()) } else { self.fmt(formatter) }
    }
}

/// Implements `Debug`, `PartialEq` and the listed traits for a trait object. With `in ENUM`, also
/// the conversions of that enum, whose variant `Typed` holds the object in an `Rc`.
macro_rules! erased {
    ($object:ident $(in $sum:ident)? $(: $($more:ident),+)?) => {
        impl std::fmt::Debug for dyn $object {
            fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                self.print(formatter)
            }
        }

        impl PartialEq for dyn $object {
            fn eq(&self, other: &Self) -> bool {
                self.is_same(other)
            }
        }

        $($($crate::registry::erased::erased!(@$more $object);)+)?
        $($crate::registry::erased::erased!(@in $sum $object);)?
    };
    (@Eq $object:ident) => {
        impl Eq for dyn $object {}
    };
    (@Hash $object:ident) => {
        impl std::hash::Hash for dyn $object {
            fn hash<H: std::hash::Hasher>(&self, hasher: &mut H) {
                self.hash_into(hasher);
            }
        }
    };
    (@Ord $object:ident) => {
        impl Ord for dyn $object {
            fn cmp(&self, other: &Self) -> std::cmp::Ordering {
                self.compare(other)
            }
        }

        impl PartialOrd for dyn $object {
            fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
                Some(self.cmp(other))
            }
        }
    };
    (@in $sum:ident $object:ident) => {
        impl<T: $object> From<T> for $sum {
            #[inline]
            fn from(value: T) -> Self {
                Self::Typed(std::rc::Rc::new(value))
            }
        }

        impl $sum {
            /// Returns the lab's value, if it has type `T`.
            #[inline]
            #[must_use]
            pub fn get<T: $object>(&self) -> Option<&T> {
                let Self::Typed(value) = self else { return None };
                (&**value as &dyn std::any::Any).downcast_ref()
            }

            /// Unwraps the lab's value, if it has type `T`.
            #[inline]
            #[must_use]
            pub fn take<T: $object + Clone>(self) -> Option<T> {
                let Self::Typed(value) = self else { return None };
                let value: std::rc::Rc<dyn std::any::Any> = value;
                Some(std::rc::Rc::unwrap_or_clone(value.downcast().ok()?))
            }
        }
    };
}

pub(super) use erased;
