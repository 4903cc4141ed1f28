//! The memory of an instance as a value, and the pool of the instances of one module.
//!
//! A clone shares the memory. The next event takes the running instance along, and leaves the
//! other owners an [image](crate::image).

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::{Rc, Weak};

use crate::image::Image;
use crate::memory::Memory;

/// The limits of a pool.
#[derive(Clone, Copy)]
pub(crate) struct Capacity {
    /// The most instances that snapshots hold at a time. Browsers allow only so many memories.
    pub(crate) running: usize,
    /// The most unused instances that are kept, because creating one is slow.
    pub(crate) spare: usize,
    /// The largest unused instance that is kept.
    pub(crate) spare_bytes: usize,
}

pub(crate) struct Pool<I: Memory + ?Sized> {
    capacity: Capacity,
    create: Box<dyn Fn() -> Box<I>>,
    spare: RefCell<VecDeque<Box<I>>>,
    /// The states that have been given an instance, oldest first.
    running: RefCell<VecDeque<Weak<RefCell<State<I>>>>>,
}

impl<I: Memory + ?Sized> Pool<I> {
    pub(crate) fn new(capacity: Capacity, create: Box<dyn Fn() -> Box<I>>) -> Rc<Self> {
        Rc::new(Self { capacity, create, spare: RefCell::default(), running: RefCell::default() })
    }

    pub(crate) fn keep_spare(&self, instance: Option<Box<I>>) {
        let mut spare = self.spare.borrow_mut();
        spare.extend(instance.filter(|it| it.length_bytes() <= self.capacity.spare_bytes));
        if spare.len() > self.capacity.spare {
            spare.pop_front();
        }
    }

    /// Returns an instance whose memory is `image`. The empty image stands for a new instance.
    fn restored(&self, image: &Image) -> Box<I> {
        if image.size_bytes() == 0 {
            return (self.create)();
        }
        let mut spare = self.spare.borrow_mut();
        let index = spare.iter().position(|it| it.length_bytes() <= image.size_bytes());
        let mut instance = index.and_then(|it| spare.remove(it)).unwrap_or_else(&self.create);
        image.restore(&mut *instance);
        instance
    }

    /// Records that `state` has got an instance, and suspends the oldest if there are too many.
    fn register(&self, state: &Rc<RefCell<State<I>>>) {
        let mut running = self.running.borrow_mut();
        running.retain(|it| it.upgrade().is_some_and(|state| state.borrow().instance.is_some()));
        running.push_back(Rc::downgrade(state));
        if running.len() > self.capacity.running {
            let oldest = running.pop_front().and_then(|state| state.upgrade());
            self.keep_spare(oldest.and_then(|state| state.borrow_mut().suspend()));
        }
    }
}

/// The memory of a snapshot. With an instance, the image is an earlier state.
struct State<I: Memory + ?Sized> {
    pool: Rc<Pool<I>>,
    image: Image,
    instance: Option<Box<I>>,
}

impl<I: Memory + ?Sized> State<I> {
    /// Brings the image up to date, and gives up the instance.
    fn suspend(&mut self) -> Option<Box<I>> {
        let instance = self.instance.take()?;
        self.image = self.image.updated(&*instance);
        Some(instance)
    }
}

impl<I: Memory + ?Sized> Drop for State<I> {
    fn drop(&mut self) {
        self.pool.keep_spare(self.instance.take());
    }
}

/// A memory at one moment. Cloning it is cheap.
pub(crate) struct Snapshot<I: Memory + ?Sized>(Rc<RefCell<State<I>>>);

impl<I: Memory + ?Sized> Clone for Snapshot<I> {
    fn clone(&self) -> Self {
        Self(Rc::clone(&self.0))
    }
}

impl<I: Memory + ?Sized> Snapshot<I> {
    pub(crate) fn new(pool: Rc<Pool<I>>, image: Image) -> Self {
        Self(Rc::new(RefCell::new(State { pool, image, instance: None })))
    }

    /// Does `work` on an instance with this memory, and returns the memory afterwards. Clones do
    /// not change. A trap leaves the stack pointer behind, so after an error the instance is
    /// dropped.
    pub(crate) fn run<E>(mut self, work: impl FnOnce(&mut I) -> Result<(), E>) -> Result<Self, E> {
        let (pool, is_shared) = (Rc::clone(&self.0.borrow().pool), Rc::strong_count(&self.0) > 1);
        let running = if is_shared {
            let running = self.0.borrow_mut().suspend();
            let image = self.0.borrow().image.clone();
            self = Self::new(Rc::clone(&pool), image);
            running
        } else {
            self.0.borrow_mut().instance.take()
        };
        let is_registered = running.is_some() && !is_shared;
        let mut instance = running.unwrap_or_else(|| pool.restored(&self.0.borrow().image));
        work(&mut instance)?;
        self.0.borrow_mut().instance = Some(instance);
        if !is_registered {
            pool.register(&self.0);
        }
        Ok(self)
    }
}
