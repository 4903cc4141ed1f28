//! All tests of the core's library, and those of the command line. They use the public interface,
//! and reach private items through `lockstep_framework::test_support`.
//!
//! They are one program, because each program links the whole core and instantiates the kernel
//! again. `cargo test --test core locks::` runs those of one folder.

mod analysis;
mod bench;
mod cache;
mod cache_bugs;
mod check;
mod cli;
mod coherence;
mod exhaustive;
mod format;
mod lab;
mod labs;
mod linearizability;
mod list_links;
mod locks;
mod membership;
mod metrics;
mod parties;
mod registry;
mod rng;
mod sample;
mod scenario;
mod tuning;
mod variants;
mod vectors;
