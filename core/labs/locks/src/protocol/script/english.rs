//! The command line's English messages for script errors.

use std::fmt;

use super::{Expected, Problem, ScriptError};

impl fmt::Display for ScriptError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "character {} of the script: {}", self.at + 1, words(self.problem))
    }
}

/// Returns the message for `problem`.
const fn words(problem: Problem) -> &'static str {
    match problem {
        Problem::Expected(expected) => match expected {
            Expected::Step => {
                "expected lock, try, upgrade, downgrade, release, write, read, work or repeat"
            }
            Expected::Resource => "expected the name of a resource, such as orders",
            Expected::ResourceOrAll => "expected the name of a resource, or all",
            Expected::Mode => "expected s (shared) or x (exclusive)",
            Expected::Time => "expected a time such as 5ms, 20us or 1s",
            Expected::Token => "expected a token: a whole number",
            Expected::End => "the step must end here, with ; or a new line",
            Expected::Within => "expected `within` and a time, or nothing",
            Expected::As => "expected `as` and a token, or nothing",
            Expected::ResourceOrAs => {
                "expected the name of a resource, or `as` and a token, or nothing"
            }
            Expected::Pieces => "expected the number of items: a whole number",
            Expected::Errand => "expected `price` and an item, or `send`",
            Expected::After => "expected `after` and a time, or nothing",
        },
        Problem::TimeOutOfBounds => "a time must last between 1us and 3600s",
        Problem::TokenTooGreat => "this token is too large",
        Problem::NothingLocked => "name a resource: no earlier step locks one",
        Problem::RepeatNotLast => "repeat must come last",
        Problem::NothingToRepeat => "there is nothing to repeat",
        Problem::SecondSale => "an order sells one item, so `write below` may appear only once",
        Problem::TooManySteps => "more than the 64 steps allowed",
    }
}
