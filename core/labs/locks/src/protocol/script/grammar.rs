//! The parser of scripts, and its errors.
//!
//! The parser reads word by word and reports the first error with its position, so that the web
//! page can highlight it. Errors carry no text, because the page and the command line each have
//! their own messages.

use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};

use super::super::mode::Mode;
use super::super::{Resource, Token};
use super::{LONGEST_TIME_US, MAX_STEPS, Script, ShopCall, Step, is_name};

/// The input that the parser expected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Expected {
    /// A step: `lock`, `try`, `upgrade`, `downgrade`, `release`, `write`, `read`, `ask`, `work` or
    /// `repeat`.
    Step,
    /// The name of a resource: see [`is_name`].
    Resource,
    /// The name of a resource, or `all`.
    ResourceOrAll,
    /// `s` or `x`.
    Mode,
    /// A time: a whole number and `us`, `ms` or `s`.
    Time,
    /// A token: a whole number.
    Token,
    /// The end of the step.
    End,
    /// `within`, or the end of the step.
    Within,
    /// `as`, or the end of the step.
    As,
    /// The name of a resource, `as`, or the end of the step.
    ResourceOrAs,
    /// `after`, or the end of the step.
    After,
    /// The number of items: a whole number.
    Pieces,
    /// `price` or `send`.
    Errand,
}

/// The kind of error in a script.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Problem {
    /// The parser expected other input here.
    Expected(Expected),
    /// A time is not between one microsecond and [`LONGEST_TIME_US`].
    TimeOutOfBounds,
    /// A token exceeds 2⁶⁴ − 1.
    TokenTooGreat,
    /// A read or write names no resource, and no earlier step locks one.
    NothingLocked,
    /// A step follows `repeat`.
    RepeatNotLast,
    /// `repeat` is the first step.
    NothingToRepeat,
    /// There are more than [`MAX_STEPS`] steps.
    TooManySteps,
    /// The script has a second sale, but an order sells only one item.
    SecondSale,
}

impl Expected {
    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Step => "expected_step",
            Self::Resource => "expected_resource",
            Self::ResourceOrAll => "expected_resource_or_all",
            Self::Mode => "expected_mode",
            Self::Time => "expected_time",
            Self::Token => "expected_token",
            Self::End => "expected_end",
            Self::Within => "expected_within",
            Self::As => "expected_as",
            Self::ResourceOrAs => "expected_resource_or_as",
            Self::After => "expected_after",
            Self::Pieces => "expected_pieces",
            Self::Errand => "expected_errand",
        }
    }
}

impl Problem {
    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Expected(expected) => expected.name(),
            Self::TimeOutOfBounds => "time_out_of_bounds",
            Self::TokenTooGreat => "token_too_great",
            Self::NothingLocked => "nothing_locked",
            Self::RepeatNotLast => "repeat_not_last",
            Self::NothingToRepeat => "nothing_to_repeat",
            Self::TooManySteps => "too_many_steps",
            Self::SecondSale => "second_sale",
        }
    }
}

/// An error in a script, with its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ScriptError {
    /// The offset of the error, in characters.
    pub at: usize,
    /// The length of the wrong text in characters, or 0 if text is missing.
    pub length: usize,
    /// The kind of error in a script.
    pub problem: Problem,
}

impl std::error::Error for ScriptError {}

/// A word, with its offset in the script.
#[derive(Clone, Copy, Debug)]
struct Word<'a> {
    at: usize,
    text: &'a str,
}

impl Word<'_> {
    fn wrong(self, problem: Problem) -> ScriptError {
        ScriptError { at: self.at, length: self.text.chars().count(), problem }
    }
}

/// The unread words of one step.
#[derive(Debug)]
struct Words<'a> {
    text: &'a str,
    /// The offset of `text` in the script, in characters.
    at: usize,
    /// The offset of the end of the last word read.
    end: usize,
}

impl<'a> Words<'a> {
    const fn new(text: &'a str, at: usize) -> Self {
        Self { text, at, end: at }
    }

    fn next(&mut self) -> Option<Word<'a>> {
        let text = self.text.trim_start();
        let blanks = self.text[..self.text.len() - text.len()].chars().count();
        if text.is_empty() {
            return None;
        }
        let (word, rest) = text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()));
        let word = Word { at: self.at + blanks, text: word };
        self.end = word.at + word.text.chars().count();
        (self.text, self.at) = (rest, self.end);
        Some(word)
    }

    /// Reads the next word, and fails with `expected` if there is none.
    fn need(&mut self, expected: Expected) -> Result<Word<'a>, ScriptError> {
        let problem = Problem::Expected(expected);
        let end = self.end;
        self.next().ok_or(ScriptError { at: end, length: 0, problem })
    }

    fn resource(&mut self) -> Result<Resource, ScriptError> {
        let word = self.need(Expected::Resource)?;
        resource(word, Expected::Resource)
    }

    fn mode(&mut self) -> Result<Mode, ScriptError> {
        let word = self.need(Expected::Mode)?;
        let mut modes = [Mode::Shared, Mode::Exclusive].into_iter();
        let found = modes.find(|mode| mode.letter() == word.text);
        found.ok_or_else(|| word.wrong(Problem::Expected(Expected::Mode)))
    }

    fn time(&mut self) -> Result<u64, ScriptError> {
        let word = self.need(Expected::Time)?;
        let wrong = || word.wrong(Problem::Expected(Expected::Time));
        let digits = word.text.bytes().take_while(u8::is_ascii_digit).count();
        let (number, unit) = word.text.split_at(digits);
        let unit_us = match unit {
            "us" => 1,
            "ms" => MILLISECOND_US,
            "s" => SECOND_US,
            _ => return Err(wrong()),
        };
        if number.is_empty() {
            return Err(wrong());
        }
        let time_us = number.parse::<u64>().ok().and_then(|number| number.checked_mul(unit_us));
        let time_us = time_us.filter(|time_us| is_time(*time_us));
        time_us.ok_or_else(|| word.wrong(Problem::TimeOutOfBounds))
    }

    /// Parses `word` followed by a time, or the end of the step.
    fn optional_time(
        &mut self,
        word: &str,
        expected: Expected,
    ) -> Result<Option<u64>, ScriptError> {
        match self.next() {
            None => Ok(None),
            Some(found) if found.text == word => self.time().map(Some),
            Some(found) => Err(found.wrong(Problem::Expected(expected))),
        }
    }

    /// Parses the optional resource and token after `read` or `write`.
    fn access(&mut self) -> Result<(Option<Resource>, Option<Token>), ScriptError> {
        let Some(first) = self.next() else { return Ok((None, None)) };
        if first.text == "as" {
            return Ok((None, Some(self.token()?)));
        }
        let resource = Some(resource(first, Expected::ResourceOrAs)?);
        match self.next() {
            None => Ok((resource, None)),
            Some(word) if word.text == "as" => Ok((resource, Some(self.token()?))),
            Some(word) => Err(word.wrong(Problem::Expected(Expected::As))),
        }
    }

    /// Parses the rest of a `write` step if it is a sale. Otherwise consumes nothing. The word
    /// `below` alone does not make a sale: `write below as 3` writes to a resource named `below`.
    fn sale(&mut self) -> Result<Option<Step>, ScriptError> {
        let mut ahead = self.text.split_whitespace();
        let resource = match (ahead.next(), ahead.next()) {
            (_, Some("below")) => Some(self.resource()?),
            (Some("below"), Some(next)) if next != "as" => None,
            _ => return Ok(None),
        };
        self.next();
        let word = self.need(Expected::Pieces)?;
        let below =
            word.text.parse().map_err(|_| word.wrong(Problem::Expected(Expected::Pieces)))?;
        Ok(Some(Step::Sell { resource, below }))
    }

    fn token(&mut self) -> Result<Token, ScriptError> {
        let word = self.need(Expected::Token)?;
        if !word.text.bytes().all(|letter| letter.is_ascii_digit()) {
            return Err(word.wrong(Problem::Expected(Expected::Token)));
        }
        word.text.parse().map_err(|_| word.wrong(Problem::TokenTooGreat))
    }

    fn step(&mut self, first: Word<'_>) -> Result<Step, ScriptError> {
        let step = match first.text {
            "lock" => Step::Lock {
                resource: self.resource()?,
                mode: self.mode()?,
                within_us: self.optional_time("within", Expected::Within)?,
            },
            "try" => Step::Try { resource: self.resource()?, mode: self.mode()? },
            "upgrade" => Step::Upgrade {
                resource: self.resource()?,
                within_us: self.optional_time("within", Expected::Within)?,
            },
            "downgrade" => Step::Downgrade { resource: self.resource()? },
            "release" => match self.need(Expected::ResourceOrAll)? {
                Word { text: "all", .. } => Step::ReleaseAll,
                word => Step::Release { resource: resource(word, Expected::ResourceOrAll)? },
            },
            "write" => match self.sale()? {
                Some(sale) => sale,
                None => {
                    let (resource, token) = self.access()?;
                    Step::Write { resource, token }
                }
            },
            "ask" => match self.need(Expected::Errand)? {
                Word { text: "price", .. } => Step::Ask(ShopCall::Price(self.resource()?)),
                Word { text: "send", .. } => Step::Ask(ShopCall::Send),
                word => return Err(word.wrong(Problem::Expected(Expected::Errand))),
            },
            "read" => {
                let (resource, token) = self.access()?;
                Step::Read { resource, token }
            }
            "work" => Step::Work { time_us: self.time()? },
            "repeat" => Step::Repeat { after_us: self.optional_time("after", Expected::After)? },
            _ => return Err(first.wrong(Problem::Expected(Expected::Step))),
        };
        match self.next() {
            None => Ok(step),
            Some(word) => Err(word.wrong(Problem::Expected(Expected::End))),
        }
    }
}

fn resource(word: Word<'_>, expected: Expected) -> Result<Resource, ScriptError> {
    let fits = is_name(word.text);
    fits.then(|| word.text.into()).ok_or_else(|| word.wrong(Problem::Expected(expected)))
}

fn is_time(time_us: u64) -> bool {
    (1..=LONGEST_TIME_US).contains(&time_us)
}

/// Parses a script, and stops at the first error.
pub(super) fn parse(text: &str, is_extension: bool) -> Result<Script, ScriptError> {
    let mut steps = Vec::new();
    let mut at = 0;
    for part in text.split([';', '\n']) {
        let mut words = Words::new(part, at);
        if let Some(first) = words.next() {
            steps.push(words.step(first)?);
            match check_last(&steps) {
                // The transaction's earlier steps may have locked a resource.
                Err(Problem::NothingLocked) if is_extension => {}
                checked => checked.map_err(|problem| first.wrong(problem))?,
            }
        }
        at += part.chars().count() + 1;
    }
    if steps.is_empty() {
        return Err(ScriptError { at: 0, length: 0, problem: Problem::Expected(Expected::Step) });
    }
    Ok(Script(steps.into()))
}

/// Validates `steps`. Fails with the index of the first invalid step and its problem.
pub(super) fn check(steps: &[Step]) -> Result<(), (usize, Problem)> {
    for index in 0..steps.len() {
        check_last(&steps[..=index]).map_err(|problem| (index, problem))?;
    }
    if steps.is_empty() { Err((0, Problem::Expected(Expected::Step))) } else { Ok(()) }
}

/// Validates the last step, given the steps before it.
fn check_last(steps: &[Step]) -> Result<(), Problem> {
    let Some((last, before)) = steps.split_last() else { return Ok(()) };
    if before.len() >= MAX_STEPS {
        return Err(Problem::TooManySteps);
    }
    if before.iter().any(|step| matches!(step, Step::Repeat { .. })) {
        return Err(Problem::RepeatNotLast);
    }
    let (resource, time_us) = match last {
        Step::Lock { resource, within_us, .. } | Step::Upgrade { resource, within_us } => {
            (Some(resource), *within_us)
        }
        Step::Try { resource, .. } | Step::Downgrade { resource } | Step::Release { resource } => {
            (Some(resource), None)
        }
        Step::ReleaseAll | Step::Ask(ShopCall::Send) => (None, None),
        Step::Ask(ShopCall::Price(resource)) => (Some(resource), None),
        Step::Sell { .. } if before.iter().any(|step| matches!(step, Step::Sell { .. })) => {
            return Err(Problem::SecondSale);
        }
        Step::Write { resource, .. }
        | Step::Read { resource, .. }
        | Step::Sell { resource, .. } => {
            if resource.is_none() && !before.iter().any(|step| step.locks().is_some()) {
                return Err(Problem::NothingLocked);
            }
            (resource.as_ref(), None)
        }
        Step::Work { time_us } => (None, Some(*time_us)),
        Step::Repeat { after_us } => {
            if before.is_empty() {
                return Err(Problem::NothingToRepeat);
            }
            (None, *after_us)
        }
    };
    if resource.is_some_and(|resource| !is_name(resource)) {
        Err(Problem::Expected(Expected::Resource))
    } else if time_us.is_some_and(|time_us| !is_time(time_us)) {
        Err(Problem::TimeOutOfBounds)
    } else {
        Ok(())
    }
}
