//! Tables in which each lab stands once.
//!
//! The ground of the page (words, stage, run) asks the labs, and knows none: a lab's part of the
//! program puts itself into a table when it has come. So what the ground is made of can be read,
//! and loaded, without any lab. What only one lab understands is handed on closed, as [`Own`].

#[cfg(test)]
pub(crate) mod tests;

use std::any::Any;
use std::fmt::Debug;
use std::rc::Rc;
use std::sync::OnceLock;

use lockstep_core::lab::Lab;

/// What each lab answers for itself.
#[derive(Debug)]
pub struct Table<T: ?Sized + 'static>([OnceLock<&'static T>; Lab::ALL.len()]);

impl<T: ?Sized + Sync> Table<T> {
    /// A table in which no lab stands yet.
    #[must_use]
    pub const fn new() -> Self {
        Self([const { OnceLock::new() }; Lab::ALL.len()])
    }

    /// A lab has come.
    pub fn put(&self, lab: Lab, own: &'static T) {
        let _ = self.0[lab as usize].set(own);
    }

    /// Whether a lab has come.
    #[must_use]
    pub fn has(&self, lab: Lab) -> bool {
        self.0[lab as usize].get().is_some()
    }

    /// What a lab answers.
    ///
    /// # Panics
    /// If the lab has not come: whoever shows something of it has seen to that.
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

/// Something that only one lab understands: it puts it in, and takes it out again.
#[derive(Clone, Debug)]
pub struct Own(Rc<dyn Closed>);

/// What can be put into an [`Own`].
trait Closed: Any + Debug {
    fn equals(&self, other: &dyn Any) -> bool;
}

impl<T: Any + Debug + PartialEq> Closed for T {
    fn equals(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }
}

impl Own {
    /// Puts something in.
    #[must_use]
    pub fn new<T: Any + Debug + PartialEq>(own: T) -> Self {
        Self(Rc::new(own))
    }

    /// What is in it, if it is of this kind.
    #[must_use]
    pub fn get<T: Any>(&self) -> Option<&T> {
        let own: &dyn Any = &*self.0;
        own.downcast_ref()
    }

    /// Changes what is in it, if it is of this kind.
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
