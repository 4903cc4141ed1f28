//! The four tabs of the details. Each holds two of the sections that links and files name.

use crate::shared::words::{Language, tr};
use crate::tools::inspect::Tab;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Group {
    State,
    Protocol,
    Results,
    Explore,
}

impl Group {
    pub(crate) const ALL: [Self; 4] = [Self::State, Self::Protocol, Self::Results, Self::Explore];

    pub(crate) const fn of(section: Tab) -> Self {
        match section {
            Tab::Inspect | Tab::Logs => Self::State,
            Tab::Events | Tab::Rules => Self::Protocol,
            Tab::Checks | Tab::Clients => Self::Results,
            Tab::Notes | Tab::Futures => Self::Explore,
        }
    }

    /// Returns the section that the tab opens with. Every lab has it, unless it lists no rules.
    pub(crate) const fn first(self, has_rules: bool) -> Tab {
        match self {
            Self::State => Tab::Inspect,
            Self::Protocol if has_rules => Tab::Rules,
            Self::Protocol => Tab::Events,
            Self::Results => Tab::Checks,
            Self::Explore => Tab::Notes,
        }
    }

    /// Returns the id of the tab's button.
    pub(crate) const fn id(self) -> &'static str {
        match self {
            Self::State => "tab-state",
            Self::Protocol => "tab-protocol",
            Self::Results => "tab-results",
            Self::Explore => "tab-explore",
        }
    }

    pub(crate) fn name(self, language: Language) -> &'static str {
        match self {
            Self::State => tr!(language, "State", context = "tab of the details"),
            Self::Protocol => tr!(language, "Protocol", context = "tab of the details"),
            Self::Results => tr!(language, "Results", context = "tab of the details"),
            Self::Explore => tr!(language, "Explore", context = "tab of the details"),
        }
    }
}
