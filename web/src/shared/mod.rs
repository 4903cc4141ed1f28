//! The parts that every feature uses: the open run, texts, controls, geometry and the web worker.

pub mod geometry;
pub mod hop;
pub mod picture;
pub mod run;
pub mod table;
pub mod ui;
pub mod words;
pub mod worker;
