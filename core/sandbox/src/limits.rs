//! The limits of one heap.
//!
//! A soft limit makes the engine throw an error, which has a line. A hard limit traps. It stops
//! code that the engine does not watch, such as a loop inside a built-in function.

/// The soft limit on the fuel of one event. A function's entry and a loop's turn in the engine
/// cost one unit each, and so do 32 bytes of a bulk copy. An event of Raft takes about 10,000.
pub const SOFT_FUEL: i32 = 10_000_000;

/// The hard limit on the fuel of one event.
pub const HARD_FUEL: i32 = 2 * SOFT_FUEL;

/// The soft limit on the engine's stack.
pub const STACK_BYTES: i32 = 64 << 10;

/// The hard limit on the depth of calls inside the engine.
pub const DEPTH: i32 = 1_000;

/// The soft limit on the heap.
pub const HEAP_BYTES: i32 = 16 << 20;

/// The hard limit on the engine's memory.
pub const MEMORY_BYTES: usize = 32 << 20;

/// The limit on the effects of one event.
pub const OUTPUT_BYTES: usize = 256 << 10;
