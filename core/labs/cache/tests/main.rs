//! The lab's tests. They are one program, because each program links the framework again.

mod bugs;
mod cells;
mod checks;
mod exhaustive;
mod runs;
mod stories;
