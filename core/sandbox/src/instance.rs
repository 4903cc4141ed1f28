//! The interface to a host that can run the metered engine.

use std::sync::OnceLock;

/// The import through which the engine reports rejected promises. Its three arguments go to
/// [`Instance::take_rejections`]. Every other import does nothing and returns 0.
pub const REJECTION_IMPORT: &str = "host_promise_rejection";

macro_rules! exports {
    ($($variant:ident $name:literal,)+) => {
        /// A function of the engine. All its arguments and results are `i32`.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Export {
            $(#[doc = concat!("The export `", $name, "`.")] $variant,)+
        }

        impl Export {
            /// The name of each function, in the order of the variants.
            pub const NAMES: &[&str] = &[$($name),+];
        }
    };
}

exports! {
    Initialize "_initialize",
    CreateRuntime "qjs_init2",
    LimitStack "qjs_set_max_stack_size",
    LimitHeap "qjs_set_memory_limit",
    WatchInterrupts "qjs_set_interrupt_handler",
    WatchRejections "qjs_set_promise_rejection_handler",
    Allocate "malloc",
    Free "free",
    Evaluate "qjs_eval",
    NewString "qjs_new_string",
    Undefined "qjs_get_undefined",
    Call "qjs_call",
    IsException "qjs_is_exception",
    TakeException "qjs_get_exception",
    RunJob "qjs_execute_pending_job",
    ToText "qjs_get_string_len",
    FreeText "qjs_free_cstring",
    FreeValue "qjs_free_value",
}

/// The exported globals `fuel` and `depth`, which the meter adds. The engine traps when one of them
/// falls below 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counters {
    /// The fuel that is left.
    pub fuel: i32,
    /// The number of further nested calls that are allowed.
    pub depth: i32,
}

/// An instance of the metered engine, with its own memory.
pub trait Instance {
    /// Calls a function. Returns its result, 0 if it has none, or `None` if it traps. A limit of
    /// the host itself must not be reported as a trap, because it would become a verdict.
    fn call(&mut self, export: Export, arguments: &[i32]) -> Option<i32>;

    /// Returns the counters.
    fn counters(&self) -> Counters;

    /// Sets the counters.
    fn set_counters(&mut self, counters: Counters);

    /// Returns the size of the memory.
    fn size_bytes(&self) -> usize;

    /// Grows the memory to a multiple of 64 KB that is not below its size.
    fn grow_to(&mut self, size_bytes: usize);

    /// Copies memory from `address` on. Returns `false` if the range is out of bounds.
    fn read(&self, address: usize, into: &mut [u8]) -> bool;

    /// Copies bytes into the memory. Returns `false` if the range is out of bounds.
    fn write(&mut self, address: usize, bytes: &[u8]) -> bool;

    /// Removes and returns the arguments of all calls of [`REJECTION_IMPORT`], in order.
    fn take_rejections(&mut self) -> Vec<i32>;
}

static HOST: OnceLock<fn() -> Box<dyn Instance>> = OnceLock::new();

/// Installs the function that creates instances. Only the first call has an effect.
pub fn install(create: fn() -> Box<dyn Instance>) {
    let _ = HOST.set(create);
}

/// Creates an instance. Returns `None` if no host is installed and none can be loaded.
pub(crate) fn create() -> Option<Box<dyn Instance>> {
    #[cfg(feature = "native")]
    if HOST.get().is_none() {
        crate::native::load().ok()?;
    }
    HOST.get().map(|create| create())
}
