//! A sandbox for users' JavaScript and [Go](go), with the same limits and results on every host.
//!
//! The JavaScript engine is QuickJS-ng, as one WebAssembly file of the npm package [`PACKAGE`]. The
//! `meter` writes counters for fuel and call depth into that file, so that every host stops at the
//! same instruction. A browser runs the result directly, and so does the module `native`.
//!
//! The engine's imports do nothing, so the code reaches no clock, file, network or page. Its only
//! channel is [`Heap::handle`], which passes it one event as text and returns its effects as text.
//! `prelude.js` defines the node API and both texts.
//!
//! **The engine, the meter, the prelude and the limits are part of the digest's contract.** A
//! change that can alter a run needs a new [`VERSION`], and the old one must keep working.

mod engine;
pub mod go;
mod heap;
mod image;
mod instance;
pub mod limits;
mod memory;
#[cfg(feature = "meter")]
pub mod meter;
#[cfg(feature = "native")]
pub mod native;
mod pool;
mod stop;

pub use heap::{Handled, Heap};
pub use image::kept_bytes;
pub use instance::{Counters, Export, Instance, REJECTION_IMPORT, install};
pub use stop::{Cause, Stop};

/// The newest version of the sandbox, which links and scenario files record.
pub const VERSION: u8 = 3;

/// The npm package that holds the engine, with its version.
pub const PACKAGE: &str = "quickjs-wasi@3.7.1";

/// The engine's file, relative to a folder in which the package is installed.
pub const ENGINE_FILE: &str = "node_modules/quickjs-wasi/quickjs.wasm";
