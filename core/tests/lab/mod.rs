//! The framework that all labs share.

mod config_fields;
mod coverage;
mod fault_kinds;
mod fault_rng;
mod names;
mod outline;
mod reader;
mod renaming;
mod times;
