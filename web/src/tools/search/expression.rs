//! Regular expressions, to search the events with as with grep.
//!
//! The browser has them, so the page brings none along. Natively, where the page is only tested,
//! the command line's take their place.

/// Stands before each place that matches, in a text that was searched.
pub const FROM: char = '\u{2}';
/// Stands after it.
pub const TO: char = '\u{3}';

/// A regular expression. Capitals and small letters are the same to it.
#[derive(Clone, Debug)]
pub struct Expression(engine::Engine);

impl Expression {
    /// An expression that somebody wrote.
    ///
    /// # Errors
    /// What is wrong with it, in the engine's words.
    pub fn new(text: &str) -> Result<Self, String> {
        let engine = engine::compile(text);
        // Before the reason stands what the expression is, which the reader sees.
        engine.map(Self).map_err(|error| error.rsplit(": ").next().unwrap_or_default().to_owned())
    }

    /// A text with marks around whatever matches; `None` if nothing does.
    #[must_use]
    pub fn mark(&self, text: &str) -> Option<String> {
        let marked = engine::replace(&self.0, text, &format!("{FROM}$&{TO}"));
        marked.contains(FROM).then_some(marked)
    }
}

#[cfg(target_arch = "wasm32")]
mod engine {
    use js_sys::{Array, Function, JsString, Reflect, RegExp};
    use wasm_bindgen::{JsCast, JsValue};

    pub(crate) type Engine = RegExp;

    /// `new RegExp(text, "gi")`, by a way that survives what it throws.
    pub(crate) fn compile(text: &str) -> Result<Engine, String> {
        let made =
            Reflect::get(&js_sys::global(), &JsValue::from_str("RegExp")).and_then(|class| {
                let arguments = Array::of2(&JsValue::from_str(text), &JsValue::from_str("gi"));
                Reflect::construct(class.unchecked_ref::<Function>(), &arguments)
            });
        made.map(JsCast::unchecked_into)
            .map_err(|error| String::from(error.unchecked_ref::<js_sys::Error>().message()))
    }

    pub(crate) fn replace(engine: &Engine, text: &str, by: &str) -> String {
        JsString::from(text).replace_by_pattern(engine, by).into()
    }
}

#[cfg(not(target_arch = "wasm32"))]
mod engine {
    use regex::{Regex, RegexBuilder};

    pub(crate) type Engine = Regex;

    pub(crate) fn compile(text: &str) -> Result<Engine, String> {
        let engine = RegexBuilder::new(text).case_insensitive(true).build();
        engine.map_err(|error| error.to_string())
    }

    pub(crate) fn replace(engine: &Engine, text: &str, by: &str) -> String {
        // What a browser calls `$&` is `$0` here.
        engine.replace_all(text, by.replace('&', "{0}")).into_owned()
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
