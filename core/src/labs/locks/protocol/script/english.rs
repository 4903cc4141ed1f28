//! What is wrong with a script, in English, as the command line says it.

use std::fmt;

use super::{Expected, Problem, ScriptError};

impl fmt::Display for ScriptError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "character {} of the script: {}", self.at + 1, words(self.problem))
    }
}

/// What is wrong with a script.
const fn words(problem: Problem) -> &'static str {
    match problem {
        Problem::Expected(expected) => match expected {
            Expected::Step => {
                "here must stand lock, try, upgrade, downgrade, release, write, read, work or \
                 repeat"
            }
            Expected::Resource => "here must stand the name of a resource, such as orders",
            Expected::ResourceOrAll => "here must stand the name of a resource, or all",
            Expected::Mode => "here must stand s (shared) or x (exclusive)",
            Expected::Time => "here must stand a time such as 5ms, 20us or 1s",
            Expected::Token => "here must stand a token: a whole number",
            Expected::End => "the step must end here, with ; or a new line",
            Expected::Within => "here must stand within and a time, or nothing",
            Expected::As => "here must stand as and a token, or nothing",
            Expected::ResourceOrAs => {
                "here must stand the name of a resource, or as and a token, or nothing"
            }
            Expected::Pieces => "here must stand how many pieces there are: a whole number",
            Expected::Errand => "here must stand price and an item, or send",
            Expected::After => "here must stand after and a time, or nothing",
        },
        Problem::TimeOutOfBounds => "a time must last between 1us and 3600s",
        Problem::TokenTooGreat => "this token is too great",
        Problem::NothingLocked => "nothing was locked before this, so say what",
        Problem::RepeatNotLast => "repeat must come last",
        Problem::NothingToRepeat => "there is nothing to repeat",
        Problem::SecondSale => "an order sells one piece: write below may stand only once",
        Problem::TooManySteps => "more than the 64 steps allowed",
    }
}
