//! The tests of the command line, and of the crates between it and the labs. They reach private
//! items through each crate's `test_support`.
//!
//! They are one program, because each program links the whole core and instantiates the kernel
//! again. `cargo test --test core tuning::` runs those of one folder.

mod analysis;
mod bench;
mod check;
mod cli;
mod coherence;
mod format;
mod lab;
mod linearizability;
mod list_links;
mod membership;
mod metrics;
mod registry;
mod sample;
mod scenario;
mod tuning;
mod variants;
mod vectors;
