//! The lab's tests. They are one program, because each program links the framework again.

mod actors;
mod assumptions;
mod checks;
mod outcome;
mod situation;
mod stories;
mod table;
