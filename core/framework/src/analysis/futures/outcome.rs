//! What may come about in a future: any [condition](crate::analysis::condition).
//!
//! A plain fact (`leader is n3`) is about the end, unless `at any time` follows it. Every other
//! condition counts whenever it comes true.

use crate::analysis::condition::{Condition, Fact, Occasion, Relation};
use crate::analysis::landmark::Landmark;
use crate::check::Check;
use crate::format::ErrorKind;
use crate::lab::faults::{Families, Family};
use crate::lab::{Lab, Names};

const AT_ANY_TIME: &str = " at any time";

/// What may come about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// A check fails, or this one.
    Fails(Option<Check>),
    /// This is so at the end.
    Ends(Fact),
    /// This comes true, at any time.
    Comes(Condition),
}

impl Outcome {
    /// What is counted of a condition. `any_time`: a plain fact need not be so at the end.
    #[must_use]
    pub fn of(condition: Condition, any_time: bool) -> Self {
        match &condition.occasion {
            _ if condition.for_us > 0 || condition.times > 0 => Self::Comes(condition),
            Occasion::Happening(Landmark::Failure(check)) => Self::Fails(*check),
            Occasion::Fact(fact) if failed(fact).is_some() => Self::Fails(failed(fact)),
            Occasion::Fact(fact) if !any_time => Self::Ends(fact.clone()),
            _ => Self::Comes(condition),
        }
    }

    /// Reads one, for a lab with nodes of these names.
    ///
    /// # Errors
    /// What is wrong with it, and what there is instead.
    pub fn read(text: &str, lab: Lab, names: Names) -> Result<Self, (ErrorKind, Vec<String>)> {
        let (text, any_time) = Self::without_any_time(text);
        Ok(Self::of(Condition::read(text, lab, names)?, any_time))
    }

    /// Takes `at any time` off the end of a text, and tells whether it stood there.
    #[must_use]
    pub fn without_any_time(text: &str) -> (&str, bool) {
        let timeless = text.trim_end().strip_suffix(AT_ANY_TIME);
        (timeless.unwrap_or(text), timeless.is_some())
    }

    /// Its spelling.
    #[must_use]
    pub fn text(&self, names: Names) -> String {
        let when = if self.is_fact_at_any_time() { AT_ANY_TIME } else { "" };
        self.condition().text(names) + when
    }

    /// Its condition.
    #[must_use]
    pub fn condition(&self) -> Condition {
        match self {
            Self::Fails(check) => Landmark::Failure(*check).into(),
            Self::Ends(fact) => {
                Condition { occasion: Occasion::Fact(fact.clone()), for_us: 0, times: 0 }
            }
            Self::Comes(condition) => condition.clone(),
        }
    }

    /// Whether it is a plain fact that need not be so at the end.
    #[must_use]
    pub const fn is_fact_at_any_time(&self) -> bool {
        matches!(self, Self::Comes(Condition { occasion: Occasion::Fact(_), for_us: 0, times: 0 }))
    }

    /// The faults that are allowed where nobody says more. No protocol here promises to survive
    /// lost disks, and a new request would change what a fact is about. Slow disks are left out so
    /// that a search keeps its results.
    #[must_use]
    pub fn default_faults(&self) -> Families {
        let is_usual = |family: &Family| match family {
            Family::Disks | Family::SlowDisks => false,
            Family::Requests => matches!(self, Self::Fails(_)),
            _ => true,
        };
        Family::ALL.into_iter().filter(is_usual).collect()
    }
}

/// The check of which a fact says that it fails.
fn failed(Fact { query, relation, answer }: &Fact) -> Option<Check> {
    let name = query.strip_prefix("check ")?;
    let fails = *relation == Relation::Is && answer == "fails";
    Check::all().find(|check| fails && check.name() == name)
}
