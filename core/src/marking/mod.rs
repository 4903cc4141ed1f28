//! Marking of a class's hand-ins.

pub mod read;
