//! Tables with one entry per lab.
//!
//! The shared code (words, stage and run) calls labs without naming any. Each lab's chunk registers
//! itself when it loads, so the shared code can be loaded without a lab. Values that only one lab
//! understands travel as the type-erased [`Own`].

#[cfg(test)]
pub(crate) mod tests;

use std::any::Any;
use std::fmt::Debug;
use std::rc::Rc;
use std::sync::OnceLock;

use lockstep_core::lab::Lab;

/// One `T` per lab, set when the lab's chunk loads.
#[derive(Debug)]
pub struct Table<T: ?Sized + 'static>([OnceLock<&'static T>; Lab::ALL.len()]);

impl<T: ?Sized + Sync> Table<T> {
    /// Creates an empty table.
    #[must_use]
    pub const fn new() -> Self {
        Self([const { OnceLock::new() }; Lab::ALL.len()])
    }

    /// Registers a lab's entry. A second call has no effect.
    pub fn put(&self, lab: Lab, own: &'static T) {
        let _ = self.0[lab as usize].set(own);
    }

    /// Returns whether a lab has loaded.
    #[must_use]
    pub fn has(&self, lab: Lab) -> bool {
        self.0[lab as usize].get().is_some()
    }

    /// Returns a lab's entry.
    ///
    /// # Panics
    /// Panics if the lab has not loaded. Callers load a lab before they show it.
    #[must_use]
    pub fn of(&self, lab: Lab) -> &'static T {
        self.get(lab).expect("a lab is loaded before it is shown")
    }

    /// Returns a lab's entry, if the lab has loaded.
    #[must_use]
    pub fn get(&self, lab: Lab) -> Option<&'static T> {
        #[cfg(test)]
        tests::all_labs_come();
        self.0[lab as usize].get().copied()
    }
}

impl<T: ?Sized + Sync> Default for Table<T> {
    fn default() -> Self {
        Self::new()
    }
}

/// A type-erased value that only its owner can read.
#[derive(Clone, Debug)]
pub struct Own(Rc<dyn Closed>);

/// A value that can be stored in an [`Own`].
trait Closed: Any + Debug {
    fn equals(&self, other: &dyn Any) -> bool;
}

impl<T: Any + Debug + PartialEq> Closed for T {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
}

impl Own {
    #[must_use]
    pub fn new<T: Any + Debug + PartialEq>(own: T) -> Self {
        Self(Rc::new(own))
    }

    /// Returns the value, if it is a `T`.
    #[must_use]
    pub fn get<T: Any>(&self) -> Option<&T> {
        let own: &dyn Any = &*self.0;
        own.downcast_ref()
    }

    /// Replaces the value with a changed copy, if it is a `T`.
    pub fn change<T: Any + Clone + Debug + PartialEq>(&mut self, change: impl FnOnce(&mut T)) {
        if let Some(mut own) = self.get::<T>().cloned() {
            change(&mut own);
            *self = Self::new(own);
        }
    }
}

impl PartialEq for Own {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || self.0.equals(&*other.0)
    }
}
