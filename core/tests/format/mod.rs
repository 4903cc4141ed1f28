//! Parsing and formatting helpers for scenario files.

mod lazy_json;
mod text;
mod words;
