//! The filter for messages on the timeline.

use lockstep_core::analysis::timeline_data::Arrow;

use crate::shared::ui::kinds::Group;

/// The groups of messages that the timeline draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Filter {
    /// Whether messages are drawn at all.
    pub messages: bool,
    /// One bit for each hidden group.
    hidden: u8,
}

impl Default for Filter {
    /// Hides heartbeats, which would cover everything else.
    fn default() -> Self {
        Self { messages: true, hidden: 0 }.toggled(Group::Beats)
    }
}

impl Filter {
    /// The filter that hides nothing.
    pub const ALL: Self = Self { messages: true, hidden: 0 };

    /// Returns whether a group is enabled, regardless of `messages`.
    #[must_use]
    pub const fn has(self, group: Group) -> bool {
        self.hidden & 1 << group as u8 == 0
    }

    #[must_use]
    pub const fn toggled(self, group: Group) -> Self {
        Self { hidden: self.hidden ^ 1 << group as u8, ..self }
    }

    #[must_use]
    pub const fn shows(self, arrow: &Arrow) -> bool {
        self.messages && self.has(Group::of(arrow.kind, arrow.beat))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn heartbeats_are_folded_at_first_and_everything_else_is_drawn() {
        let filter = Filter::default();
        let drawn: Vec<_> = Group::ALL.into_iter().filter(|group| filter.has(*group)).collect();
        assert_eq!(drawn, [Group::Votes, Group::Entries, Group::Acks, Group::Clients]);
        let all = filter.toggled(Group::Beats);
        assert_eq!(all, Filter::ALL);
        assert!(!all.toggled(Group::Acks).has(Group::Acks));
    }
}
