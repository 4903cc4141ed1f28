//! The cache in the real kernel: random operations, random delays, and what must hold at each step.
//!
//! The judge here is written apart from the laboratory's checks, and more simply.

mod bench;
mod bug_areas;
mod bugs;
mod checks;
mod failures;
mod fault_free;
mod leases;
mod rates;
mod streams;
mod trio;
mod verdicts;
