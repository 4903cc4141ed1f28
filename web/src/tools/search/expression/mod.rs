//! Regular expressions for searching the events.
//!
//! The page uses the browser's engine, so it need not download one. Native tests use the `regex`
//! crate instead.

#[cfg_attr(target_arch = "wasm32", path = "browser.rs")]
#[cfg_attr(not(target_arch = "wasm32"), path = "native.rs")]
mod engine;

/// The marker that [`Expression::mark`] inserts before each match.
pub const FROM: char = '\u{2}';
/// The marker after each match.
pub const TO: char = '\u{3}';

/// A case-insensitive regular expression.
#[derive(Clone, Debug)]
pub struct Expression(engine::Engine);

impl Expression {
    /// Compiles an expression.
    ///
    /// # Errors
    ///
    /// Returns the engine's message if the expression is invalid.
    pub fn new(text: &str) -> Result<Self, String> {
        let engine = engine::compile(text);
        // Drop the start of the message, which repeats the expression.
        engine.map(Self).map_err(|error| error.rsplit(": ").next().unwrap_or_default().to_owned())
    }

    /// Returns `text` with markers around each match, or `None` if nothing matches.
    #[must_use]
    pub fn mark(&self, text: &str) -> Option<String> {
        let marked = engine::replace(&self.0, text, &format!("{FROM}$&{TO}"));
        marked.contains(FROM).then_some(marked)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_place_that_matches_is_marked() {
        let mark = |expression, text| Expression::new(expression).expect("it is one").mark(text);
        let expected = "n1 \u{2}fails\u{3}, n2 \u{2}Recovers\u{3}";
        assert_eq!(mark("fails|recovers", "n1 fails, n2 Recovers").as_deref(), Some(expected));
        assert_eq!(mark("^n2", "n1 votes for n2"), None);
    }

    #[test]
    fn what_is_no_expression_says_why() {
        assert_eq!(Expression::new("(fails").expect_err("it is open"), "unclosed group");
    }
}
