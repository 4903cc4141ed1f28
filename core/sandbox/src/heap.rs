//! The state of a node's code as a value.
//!
//! That state is the node's whole [memory](crate::pool), so closures, suspended `await`s and
//! goroutines need no special care.

use std::fmt;
use std::rc::Rc;

use crate::engine::{Engine, Handles};
use crate::image::Image;
use crate::instance::{self, Instance};
use crate::pool::{Capacity, Pool, Snapshot};
use crate::stop::{Cause, Stop};

thread_local! {
    /// The instances of the JavaScript engine.
    static ENGINES: Rc<Pool<dyn Instance>> = Pool::new(
        Capacity { running: 24, spare: 12, spare_bytes: 4 << 20 },
        Box::new(|| instance::create().expect("a host has compiled the heap")),
    );
}

/// A running program in one language. Through this trait, the page loads the code for Go only with
/// a Go program.
pub(crate) trait Code {
    fn copy(&self) -> Heap;

    fn handle(self: Box<Self>, event: &str) -> Handled;
}

/// The state of one node's code. Cloning it is cheap.
pub struct Heap(Box<dyn Code>);

/// The result of one event.
#[derive(Debug)]
pub struct Handled {
    /// The heap after the event, or the reason why there is none.
    pub heap: Result<Heap, Stop>,
    /// The effects, one on each line: see `prelude.js`. They are untrusted. After a stop, these are
    /// the effects up to the error, if the engine could still report them.
    pub effects: String,
    /// The fuel that the event took.
    pub fuel: u64,
}

impl Heap {
    /// Compiles a program for today's sandbox. Its first event runs it from the top.
    ///
    /// # Errors
    /// A syntax error, a limit that compiling reaches, or [`Cause::NoEngine`].
    pub fn compile(source: &str) -> Result<Self, Stop> {
        Self::compile_for(crate::VERSION, source)
    }

    /// Compiles a program for the sandbox of this version.
    ///
    /// # Errors
    /// As for [`Self::compile`].
    ///
    /// # Panics
    /// If the version is not from 1 to [`VERSION`](crate::VERSION).
    pub fn compile_for(version: u8, source: &str) -> Result<Self, Stop> {
        let mut instance = instance::create().ok_or(Cause::NoEngine)?;
        let handles = Engine::compile(&mut *instance, version, source)?;
        let image = Image::default().updated(&*instance);
        let pool = ENGINES.with(Rc::clone);
        pool.keep_spare(Some(instance));
        Ok(Self::of(Script { memory: Snapshot::new(pool, image), handles }))
    }

    /// Handles one event, which is JSON: see `prelude.js`. Clones of this heap do not change.
    #[must_use]
    pub fn handle(self, event: &str) -> Handled {
        self.0.handle(event)
    }

    pub(crate) fn of(code: impl Code + 'static) -> Self {
        Self(Box::new(code))
    }
}

impl Clone for Heap {
    fn clone(&self) -> Self {
        self.0.copy()
    }
}

impl fmt::Debug for Heap {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Heap")
    }
}

/// A program in JavaScript.
#[derive(Clone)]
struct Script {
    memory: Snapshot<dyn Instance>,
    handles: Handles,
}

impl Code for Script {
    fn copy(&self) -> Heap {
        Heap::of(self.clone())
    }

    fn handle(self: Box<Self>, event: &str) -> Handled {
        let Self { memory, handles } = *self;
        let (mut effects, mut fuel) = (String::new(), 0);
        let memory = memory.run(|instance| {
            let stop;
            (effects, stop, fuel) = Engine::handle(instance, handles, event);
            stop.map_or(Ok(()), Err)
        });
        Handled { heap: memory.map(|memory| Heap::of(Self { memory, handles })), effects, fuel }
    }
}
