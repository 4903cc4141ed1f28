//! The scripts of lock clients in words, and their error messages.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::payload::Request;
use lockstep_core::labs::locks::protocol::script::{
    Expected, LONGEST_TIME_US, MAX_STEPS, Problem, Script, ScriptError, Step,
};

use crate::shared::words::{Language, say, tr};

impl Language {
    /// Says what a client sets out to do with an order: "c1 asks for orders."
    pub(crate) fn order_in_words(self, node: NodeName, order: &Request) -> String {
        let (Request::Run(script) | Request::Extend(script)) = order else {
            return say!(self, "{node} stops, and releases its locks.");
        };
        if let Some(item) = script.item() {
            return say!(self, "{node} takes an order for {item}.");
        }
        let mut locked = script.steps().iter().filter_map(Step::locks);
        match (script.steps(), locked.next(), locked.next()) {
            (_, Some(first), Some(second)) => {
                say!(self, "{node} asks for {first}, and then for {second}.")
            }
            ([Step::Lock { resource, mode: Mode::Shared, .. }, ..], ..) => {
                say!(self, "{node} asks for a shared lock on {resource}.")
            }
            (_, Some(resource), None) => say!(self, "{node} asks for {resource}."),
            ([Step::Release { resource }], ..) => say!(self, "{node} releases {resource}."),
            ([Step::Upgrade { resource, .. }], ..) => {
                say!(self, "{node} asks to upgrade its lock on {resource}.")
            }
            _ => say!(self, "{node} is given a script."),
        }
    }

    /// Says what is wrong with a script, and where. Characters are counted from 1.
    #[must_use]
    pub fn script_error(self, error: ScriptError) -> String {
        let (problem, at) = (self.script_problem(error.problem), error.at + 1);
        say!(self, "{problem} (character {at})")
    }

    /// Names the first wrong step of a script, and says what is wrong with it.
    pub(crate) fn wrong_step(self, script: &str) -> Option<String> {
        let error = script.parse::<Script>().err()?;
        let index = script.chars().take(error.at).filter(|letter| *letter == ';').count();
        let (number, step) = (index + 1, script.split(';').nth(index)?.trim());
        let problem = self.script_problem(error.problem);
        Some(say!(self, "Step {number}, “{step}”: {problem}."))
    }

    /// Says why an order is refused.
    pub(crate) fn only_shops(self) -> &'static str {
        tr!(self, "“ask” and “write below” work only in the System lab's shop")
    }

    /// Explains the steps of an order.
    pub(crate) fn order_hint(self) -> &'static str {
        tr!(
            self,
            "“ask price” reads the cache, “write below” sells an item, “ask send” notifies the \
             queue.",
        )
    }

    fn script_problem(self, problem: Problem) -> String {
        match problem {
            Problem::Expected(expected) => self.expected(expected).to_owned(),
            Problem::TimeOutOfBounds => {
                let most_s = LONGEST_TIME_US / 1_000_000;
                say!(self, "a duration must be from 1us to {most_s}s")
            }
            Problem::TokenTooGreat => tr!(self, "this token is too large").to_owned(),
            Problem::NothingLocked => {
                tr!(self, "no earlier step takes a lock, so name a resource").to_owned()
            }
            Problem::RepeatNotLast => tr!(self, "“repeat” must be the last step").to_owned(),
            Problem::NothingToRepeat => tr!(self, "there is nothing to repeat").to_owned(),
            Problem::SecondSale => tr!(self, "an order can sell only one item").to_owned(),
            Problem::TooManySteps => {
                say!(self, "more than {MAX_STEPS} steps")
            }
        }
    }

    fn expected(self, expected: Expected) -> &'static str {
        match expected {
            Expected::Step => tr!(
                self,
                "expected lock, try, upgrade, downgrade, release, write, read, work or repeat",
            ),
            Expected::Resource => {
                tr!(self, "expected a resource name")
            }
            Expected::ResourceOrAll => tr!(self, "expected a resource name or “all”"),
            Expected::Mode => tr!(self, "expected s (shared) or x (exclusive)"),
            Expected::Time => tr!(self, "expected a duration, such as 20ms"),
            Expected::Pieces => {
                tr!(self, "expected a number of items")
            }
            Expected::Errand => tr!(self, "expected “price” or “send”"),
            Expected::Token => {
                tr!(self, "expected a token")
            }
            Expected::End => {
                tr!(self, "expected the end of the step")
            }
            Expected::Within => tr!(self, "expected “within” or the end of the step"),
            Expected::As => tr!(self, "expected “as” or the end of the step"),
            Expected::ResourceOrAs => tr!(self, "expected a resource name or “as”"),
            Expected::After => tr!(self, "expected “after” or the end of the step"),
        }
    }
}
