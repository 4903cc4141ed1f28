//! What the tests of several crates share. It depends on no lab but those that links need.

pub mod bugs;
pub mod rng;
pub mod sample;
