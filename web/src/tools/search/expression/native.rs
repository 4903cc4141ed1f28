//! The regular expressions of the native tests.

use regex::{Regex, RegexBuilder};

pub(crate) type Engine = Regex;

pub(crate) fn compile(text: &str) -> Result<Engine, String> {
    let engine = RegexBuilder::new(text).case_insensitive(true).build();
    engine.map_err(|error| error.to_string())
}

pub(crate) fn replace(engine: &Engine, text: &str, by: &str) -> String {
    // JavaScript's `$&` is `${0}` in the `regex` crate.
    engine.replace_all(text, by.replace('&', "{0}")).into_owned()
}
