//! Scripts: a small language for a client's transactions.
//!
//! ```text
//! lock orders x; write; lock stock x within 200ms; write; work 5ms; repeat after 50ms
//! ```
//!
//! Steps are separated by `;` or line ends, and words by spaces. Angle brackets stand for one word,
//! and square brackets mark optional parts:
//!
//! | Step | Effect |
//! |---|---|
//! | `lock <resource> s\|x [within <time>]` | requests a shared or exclusive lock, and waits |
//! | `try <resource> s\|x` | requests a lock without waiting |
//! | `upgrade <resource> [within <time>]` | makes a shared lock exclusive |
//! | `downgrade <resource>` | makes an exclusive lock shared |
//! | `release <resource>`, `release all` | releases one lock or all locks |
//! | `write [<resource>] [as <token>]` | writes to the vault |
//! | `read [<resource>] [as <token>]` | reads from the vault |
//! | `write [<resource>] below <number>` | sells an item unless so many are sold; once per script |
//! | `ask price <resource>`, `ask send` | waits for the till on the same node to run the errand |
//! | `work <time>` | spends time |
//! | `repeat [after <time>]` | restarts as a new transaction; only as the last step |
//!
//! The *vault* is the fenced store. The *till* is a shop's checkout, and an *errand* is a task that
//! a script gives it.
//!
//! A time is a whole number of `us`, `ms` or `s`. Reads and writes default to the resource locked
//! last. With `as`, the client sends the given fencing token instead of its own. This shows how the
//! vault reacts to an invented or old token.
//!
//! Every script has one canonical text ([`fmt::Display`]), which parses to the same script. Shared
//! URLs and files store that text. Invalid text gives a [`ScriptError`], with the position and the
//! expected input.

mod english;
mod grammar;

use std::fmt;
use std::rc::Rc;
use std::str::FromStr;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::time::{LONGEST_RUN_US, MILLISECOND_US, SECOND_US};
use serde::{Deserialize, Serialize};

use super::mode::Mode;
use super::{Resource, Token};
pub use grammar::{Expected, Problem, ScriptError};

/// The maximum number of steps in a script.
pub const MAX_STEPS: usize = 64;
/// The maximum length of a resource name.
pub const LONGEST_NAME: usize = 32;
/// The longest time in a script, in microseconds.
pub const LONGEST_TIME_US: u64 = LONGEST_RUN_US;
/// The keywords that cannot be resource names, because they can appear in a name's position.
pub const RESERVED: [&str; 4] = ["all", "as", "within", "after"];

/// Tells whether `text` is a valid resource name: 1 to [`LONGEST_NAME`] characters from `a` to `z`,
/// `0` to `9`, `_` and `-`, and not in [`RESERVED`].
#[must_use]
pub fn is_name(text: &str) -> bool {
    let fits = |letter| matches!(letter, b'a'..=b'z' | b'0'..=b'9' | b'_' | b'-');
    (1..=LONGEST_NAME).contains(&text.len()) && text.bytes().all(fits) && !RESERVED.contains(&text)
}

/// One step of a script.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Step {
    /// Requests a lock, and waits for it.
    Lock {
        /// The resource.
        resource: Resource,
        /// The requested mode.
        mode: Mode,
        /// The maximum wait, in microseconds.
        within_us: Option<u64>,
    },
    /// Requests a lock without waiting.
    Try {
        /// The resource.
        resource: Resource,
        /// The requested mode.
        mode: Mode,
    },
    /// Makes a shared lock exclusive.
    Upgrade {
        /// The resource.
        resource: Resource,
        /// The maximum wait, in microseconds.
        within_us: Option<u64>,
    },
    /// Makes an exclusive lock shared.
    Downgrade {
        /// The resource.
        resource: Resource,
    },
    /// Releases one lock.
    Release {
        /// The resource.
        resource: Resource,
    },
    /// Releases all locks.
    ReleaseAll,
    /// Writes to the vault.
    Write {
        /// The resource, or `None` for the one locked last.
        resource: Option<Resource>,
        /// The token to present, or `None` for that of the client's grant.
        token: Option<Token>,
    },
    /// Reads from the vault.
    Read {
        /// The resource, or `None` for the one locked last.
        resource: Option<Resource>,
        /// The token to present, or `None` for that of the client's grant.
        token: Option<Token>,
    },
    /// Spends time.
    Work {
        /// The duration, in microseconds.
        time_us: u64,
    },
    /// Restarts the script as a new transaction.
    Repeat {
        /// The pause before the restart, in microseconds.
        after_us: Option<u64>,
    },
    /// Sells an item if the vault has counted fewer than `below` sales, and otherwise gives up.
    Sell {
        /// The resource, or `None` for the one locked last.
        resource: Option<Resource>,
        /// The number of items for sale.
        below: u64,
    },
    /// Waits for the till on the client's node to run an errand.
    Ask(ShopCall),
}

/// A script's request to the till (the checkout) on its node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ShopCall {
    /// Looks up the price of an item.
    Price(Resource),
    /// Sends the queue message that tells a worker to ship the order.
    Send,
}

impl Step {
    /// Returns the resource of a `lock` or `try` step.
    #[must_use]
    pub const fn locks(&self) -> Option<&Resource> {
        match self {
            Self::Lock { resource, .. } | Self::Try { resource, .. } => Some(resource),
            Self::Upgrade { .. }
            | Self::Downgrade { .. }
            | Self::Release { .. }
            | Self::ReleaseAll
            | Self::Write { .. }
            | Self::Read { .. }
            | Self::Work { .. }
            | Self::Sell { .. }
            | Self::Ask(_)
            | Self::Repeat { .. } => None,
        }
    }
}

/// A time in microseconds, displayed in the largest unit that gives a whole number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spelled(pub u64);

impl fmt::Display for Spelled {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(time_us) = *self;
        if time_us.is_multiple_of(SECOND_US) {
            write!(formatter, "{}s", time_us / SECOND_US)
        } else if time_us.is_multiple_of(MILLISECOND_US) {
            write!(formatter, "{}ms", time_us / MILLISECOND_US)
        } else {
            write!(formatter, "{time_us}us")
        }
    }
}

impl fmt::Display for Step {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let option = |formatter: &mut fmt::Formatter<'_>, word, time_us: &Option<u64>| {
            time_us.map_or(Ok(()), |time_us| write!(formatter, " {word} {}", Spelled(time_us)))
        };
        match self {
            Self::Lock { resource, mode, within_us } => {
                write!(formatter, "lock {resource} {}", mode.letter())?;
                option(formatter, "within", within_us)
            }
            Self::Try { resource, mode } => write!(formatter, "try {resource} {}", mode.letter()),
            Self::Upgrade { resource, within_us } => {
                write!(formatter, "upgrade {resource}")?;
                option(formatter, "within", within_us)
            }
            Self::Downgrade { resource } => write!(formatter, "downgrade {resource}"),
            Self::Release { resource } => write!(formatter, "release {resource}"),
            Self::ReleaseAll => formatter.write_str("release all"),
            Self::Write { resource, token } | Self::Read { resource, token } => {
                let word = if matches!(self, Self::Write { .. }) { "write" } else { "read" };
                formatter.write_str(word)?;
                resource.as_ref().map_or(Ok(()), |resource| write!(formatter, " {resource}"))?;
                token.map_or(Ok(()), |token| write!(formatter, " as {token}"))
            }
            Self::Sell { resource: None, below } => write!(formatter, "write below {below}"),
            Self::Sell { resource: Some(item), below } => {
                write!(formatter, "write {item} below {below}")
            }
            Self::Ask(ShopCall::Price(item)) => write!(formatter, "ask price {item}"),
            Self::Ask(ShopCall::Send) => formatter.write_str("ask send"),
            Self::Work { time_us } => write!(formatter, "work {}", Spelled(*time_us)),
            Self::Repeat { after_us } => {
                formatter.write_str("repeat")?;
                option(formatter, "after", after_us)
            }
        }
    }
}

/// A transaction's program: a valid sequence of 1 to [`MAX_STEPS`] steps, shared between clones.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct Script(Rc<[Step]>);

impl Script {
    /// Creates a script from `steps`.
    ///
    /// # Errors
    /// Returns the index of the first invalid step, and its problem. An empty list fails at
    /// index 0.
    pub fn new(steps: Vec<Step>) -> Result<Self, (usize, Problem)> {
        grammar::check(&steps)?;
        assert!((1..=MAX_STEPS).contains(&steps.len()));
        Ok(Self(steps.into()))
    }

    /// Parses steps that extend a transaction. Unlike those of a whole script, they may use the
    /// resource that the transaction has locked last. Do not run them by themselves.
    ///
    /// # Errors
    /// Returns the first error in the text.
    pub fn extension(text: &str) -> Result<Self, ScriptError> {
        grammar::parse(text, true)
    }

    /// Returns the steps, in order.
    #[must_use]
    pub fn steps(&self) -> &[Step] {
        &self.0
    }

    /// Tells whether the script has steps that only the shop can run.
    #[must_use]
    pub fn is_order(&self) -> bool {
        self.0.iter().any(|step| matches!(step, Step::Sell { .. } | Step::Ask(_)))
    }

    /// Returns the item that the script sells, if any.
    #[must_use]
    pub fn item(&self) -> Option<&Resource> {
        self.subject(self.0.iter().position(|step| matches!(step, Step::Sell { .. }))?)
    }

    /// Returns the resource that the step at `index` reads or writes: the one that it names,
    /// or else the one locked last.
    #[must_use]
    pub fn subject(&self, index: usize) -> Option<&Resource> {
        match self.0.get(index)? {
            Step::Write { resource: Some(resource), .. }
            | Step::Sell { resource: Some(resource), .. }
            | Step::Read { resource: Some(resource), .. } => Some(resource),
            Step::Write { .. } | Step::Read { .. } | Step::Sell { .. } => {
                self.0[..index].iter().rev().find_map(Step::locks)
            }
            Step::Lock { .. }
            | Step::Try { .. }
            | Step::Upgrade { .. }
            | Step::Downgrade { .. }
            | Step::Release { .. }
            | Step::ReleaseAll
            | Step::Work { .. }
            | Step::Ask(_)
            | Step::Repeat { .. } => None,
        }
    }
}

impl fmt::Display for Script {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, step) in self.0.iter().enumerate() {
            write!(formatter, "{}{step}", if index > 0 { "; " } else { "" })?;
        }
        Ok(())
    }
}

impl FromStr for Script {
    type Err = ScriptError;

    fn from_str(text: &str) -> Result<Self, ScriptError> {
        grammar::parse(text, false)
    }
}

impl From<Script> for String {
    fn from(script: Script) -> Self {
        script.to_string()
    }
}

impl TryFrom<String> for Script {
    type Error = ScriptError;

    fn try_from(text: String) -> Result<Self, ScriptError> {
        text.parse()
    }
}

impl Encode for Script {
    fn encode(&self, digest: &mut Digest) {
        digest.text(&self.to_string());
    }
}

#[cfg(test)]
mod tests;
