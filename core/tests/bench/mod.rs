//! The benchmarks run, and measure what they claim to.

mod detectors;
mod elections;
mod locks;
mod queues;
mod workloads;
