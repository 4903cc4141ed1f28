//! The tables that have an entry for each lab.

mod numbered;
mod requests;
