//! Conditions: what somebody can wait for in a run, look for, or take for granted.
//!
//! A condition is a fact about a moment (`leader is n3`, `committed at least 5`), or something that
//! happens (`commit`, `role_change n2`). It can take a while (`leader is nobody for 500ms`), and
//! it can be only one time of many (`commit 3 times`).
//!
//! When a condition **comes true** depends on the run alone, and not on where somebody looks from:
//!
//! - A fact comes true when it becomes so; `for` a time, once it has been so all that time. It does
//!   so again after it has not been so in between.
//! - What happens comes true each time.
//! - So many `times` are counted from the start of the run, where what is so at once counts. Only
//!   the last of them is what the condition means: it comes true once.
//!
//! [`text`] is how conditions are written, [`scope`] refuses those that cannot be meant, [`watch`]
//! follows one through a run, and [`search`] finds the moment at which one of several comes true.

mod answers;
pub(super) mod history;
pub mod scope;
pub mod search;
pub mod text;
mod texts;
pub mod watch;

use super::landmark::Landmark;
use crate::format::text::parse_duration;
use crate::lab::query::{MORE, NOBODY};
use crate::lab::{Lab, Session};
use watch::Watch;

/// The most times that a condition can ask for.
pub const MAX_TIMES: u32 = 1_000_000;

/// Numbers are compared in millionths, so times in microseconds.
const MILLION: i128 = 1_000_000;

/// What somebody can wait for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition {
    /// What is so, or happens.
    pub occasion: Occasion,
    /// For how long it has to be so, in microseconds; 0: at a moment.
    pub for_us: u64,
    /// Which time it has to be, counted from the start of the run; 0: any.
    pub times: u32,
}

/// What a condition is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Occasion {
    /// Something is so.
    Fact(Fact),
    /// Something happens.
    Happening(Landmark),
}

/// What a run says to a query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    /// The query.
    pub query: String,
    /// How its answer stands to the one below.
    pub relation: Relation,
    /// An answer.
    pub answer: String,
}

/// How what a run answers stands to what somebody says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// It is the same.
    Is,
    /// It is another.
    IsNot,
    /// It is this number or a higher one. Of nodes, it counts how many are named.
    AtLeast,
    /// It is this number or a lower one.
    AtMost,
}

impl Relation {
    /// Every relation, in the order in which they are offered.
    pub const ALL: [Self; 4] = [Self::Is, Self::IsNot, Self::AtLeast, Self::AtMost];

    /// Whether an answer stands so to another.
    #[must_use]
    pub fn holds(self, found: &str, said: &str) -> bool {
        let compared = || Some(amount(found)?.cmp(&amount(said)?));
        match self {
            Self::Is => found == said,
            Self::IsNot => found != said,
            Self::AtLeast => compared().is_some_and(|order| order.is_ge()),
            // `more` has no upper bound.
            Self::AtMost if found == MORE => false,
            Self::AtMost => compared().is_some_and(|order| order.is_le()),
        }
    }
}

/// Reads a decimal number, which may be negative, in millionths.
fn number(text: &str) -> Option<i128> {
    let (sign, digits) = text.strip_prefix(['-', '−']).map_or((1, text), |digits| (-1, digits));
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let fraction: u64 = format!("{fraction:0<6}").get(..6)?.parse().ok()?;
    Some(sign * (i128::from(whole.parse::<u64>().ok()?) * MILLION + i128::from(fraction)))
}

/// Converts an answer to a number, in millionths: a time counts in seconds, `n1 n2` are two, and
/// `more` is three at least. Of several numbers, the first counts.
fn amount(answer: &str) -> Option<i128> {
    let first = || number(answer.split(' ').next()?);
    let more = (answer == MORE).then_some(3 * MILLION);
    if let Some(amount) = parse_duration(answer).map(i128::from).or_else(first).or(more) {
        return Some(amount);
    }
    let is_node = |word: &str| word.parse::<crate::lab::NodeName>().is_ok();
    let nodes = answer.split(' ').all(is_node).then(|| answer.split(' ').count() as i128);
    nodes.or((answer == NOBODY).then_some(0)).map(|count| count * MILLION)
}

impl From<Landmark> for Condition {
    fn from(landmark: Landmark) -> Self {
        Self { occasion: Occasion::Happening(landmark), for_us: 0, times: 0 }
    }
}

impl Condition {
    /// What happens, where the condition is no more than that.
    #[must_use]
    pub const fn landmark(&self) -> Option<Landmark> {
        match self {
            Self { occasion: Occasion::Happening(landmark), for_us: 0, times: 0 } => {
                Some(*landmark)
            }
            _ => None,
        }
    }

    /// Tells whether a failure of the check on the clients' history can make it come true.
    pub fn needs_history(&self, lab: Lab) -> bool {
        let Occasion::Happening(Landmark::Failure(check)) = self.occasion else { return false };
        let of_history = lab.runtime().history_check();
        of_history.is_some() && (check.is_none() || check == of_history)
    }
}

impl Session {
    /// Whether a condition is so at the cursor. What happens is so if it did in the last step, and
    /// what is to happen so many times, once it has.
    #[must_use]
    pub fn holds(&self, condition: &Condition) -> bool {
        match condition {
            Condition { occasion: Occasion::Fact(fact), for_us: 0, times: 0 } => {
                self.witness().satisfies(fact)
            }
            _ => Watch::up_to_cursor(self, condition.clone()).holds(self.moment().time_us),
        }
    }
}
