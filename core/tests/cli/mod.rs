//! The command line's contract, tested on the program itself: one file for each group of commands.

mod challenge;
mod check;
mod compare;
mod docs;
mod exit_codes;
mod help;
mod latency;
mod log;
mod mark;
mod random;
mod run;
mod shell;
mod stories;
mod trace;
mod tune;
