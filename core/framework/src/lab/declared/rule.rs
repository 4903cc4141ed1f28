//! The rules of a lab's protocol, each with the code that implements it.
//!
//! A rule fires in a trace event, which the protocol records in the branch that it takes. The page
//! holds the rules' text. A comment `// Rule: NAME` above a line of the rule's function lets
//! stories show that line.

use super::{Config, Manifest};
use crate::lab::machine::AnyTraceEvent;
use crate::lab::{Event, EventKind, TraceEvent};

/// A rule of a protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Rule {
    /// The name under which the page finds its text.
    pub name: &'static str,
    /// The file that implements it, in the lab's `protocol` folder and without `.rs`. The page
    /// groups the rules by their files.
    pub file: &'static str,
    /// The function that implements it.
    pub function: &'static str,
    /// The section of the lab's paper, or the empty string.
    pub section: &'static str,
    /// Whether another rule that fires in the same step describes that step better.
    pub is_minor: bool,
    /// The index of a parameter, and the values at which the rule is in force.
    condition: Option<(usize, &'static [u64])>,
}

impl Rule {
    /// Creates a rule that is in force in every run.
    #[must_use]
    pub const fn new(
        name: &'static str,
        file: &'static str,
        function: &'static str,
        section: &'static str,
    ) -> Self {
        Self { name, file, function, section, is_minor: false, condition: None }
    }

    /// Marks the rule as [minor](Self::is_minor).
    #[must_use]
    pub const fn minor(self) -> Self {
        Self { is_minor: true, ..self }
    }

    /// Limits the rule to runs in which the parameter with this index has one of these values.
    #[must_use]
    pub const fn only(self, condition: (usize, &'static [u64])) -> Self {
        Self { condition: Some(condition), ..self }
    }

    /// Tells whether the rule is in force in a run with this configuration.
    #[must_use]
    pub fn applies(&self, config: &Config) -> bool {
        self.condition.is_none_or(|(index, values)| values.contains(&config.parameter(index)))
    }
}

impl Manifest {
    /// Returns the rule that fires in an event of this lab, if any.
    #[must_use]
    pub fn rule_in(&self, event: &Event) -> Option<&'static Rule> {
        match &event.what {
            EventKind::Noted(TraceEvent::Own(AnyTraceEvent::Declared(event))) => event.rule,
            EventKind::Noted(TraceEvent::Completed { .. }) => self.answer_rule,
            _ => None,
        }
    }
}
