//! Analyses that work in every lab.

mod conditions;
mod shares;
