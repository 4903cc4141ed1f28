//! Runs a Go program, built for `wasip1`, as a [`Heap`].
//!
//! The program exports one function, [`STEP`], by Go's `//go:wasmexport`. That function reads from
//! a descriptor which becomes readable only when all goroutines wait, so one call handles one
//! event. Go keeps its goroutines' stacks in its memory, so between calls a node is again a value.
//!
//! - `file`: a program's file, its hash, and the sections that Lockstep appends;
//! - `meter`: refuses a file of another shape, and writes the limits into the others;
//! - `wasi`: the few calls of WASI that a program gets;
//! - `lines`: translates Maelstrom's lines of JSON to and from the sandbox's events and effects;
//! - `process`: one event, and the program's clock;
//! - `crash`: finds the message and the place of a panic.

mod crash;
pub mod file;
mod lines;
#[cfg(feature = "go-meter")]
pub mod meter;
mod process;
mod wasi;

use std::sync::OnceLock;

pub use crate::memory::{Bytes, Memory};
pub use process::heap;
pub use wasi::{Call, Wasi};

use crate::{Counters, Heap};

/// The name of the exported function, in a program and in its metered form.
pub const STEP: &str = "lockstep_step";

/// The oldest minor version of Go 1 that has `//go:wasmexport`.
pub const OLDEST_MINOR: u32 = 24;

/// A program's file. Chromium runs about 8 MB, and a Raft has 5.6 MB. A file is also refused if it
/// is malformed, comes from another compiler, or is no library for `wasip1` that exports
/// `lockstep_step`.
/// Table: `limits/go`.
pub const FILE_BYTES: usize = 24 << 20;

/// The memory of a node.
/// Table: `limits/go`.
pub const MEMORY_BYTES: usize = 64 << 20;

/// The fuel of one event, in calls and jumps, with the garbage collections in it.
/// Table: `limits/go`.
pub const FUEL: i32 = 100_000_000;

/// An instance of a metered program, with its own memory.
pub trait Machine: Memory {
    /// Calls [`STEP`], and lets `wasi` answer the imports. Returns `false` if it traps.
    fn step(&mut self, wasi: &mut Wasi) -> bool;

    /// Returns the counters.
    fn counters(&mut self) -> Counters;
}

static HOST: OnceLock<fn(&str) -> Option<Heap>> = OnceLock::new();

/// Installs the function that [`find`] calls. Only the first call has an effect.
pub fn install(find: fn(&str) -> Option<Heap>) {
    let _ = HOST.set(find);
}

/// Returns the [`heap`] of the program with this hash, if the host has loaded its file.
#[must_use]
pub fn find(hash: &str) -> Option<Heap> {
    HOST.get()?(hash)
}

/// Returns the minor number of a version such as `go1.24.3`, which may stand among other words.
#[must_use]
pub fn minor_version(version: &str) -> Option<u32> {
    version.split_once("go1.")?.1.split(|it: char| !it.is_ascii_digit()).next()?.parse().ok()
}
