//! Which messages are drawn.

use lockstep_core::analysis::timeline_data::Arrow;

use crate::shared::ui::kinds::Group;

/// Which messages are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Filter {
    /// Whether any are.
    pub messages: bool,
    /// One bit for each group that is not.
    hidden: u8,
}

impl Default for Filter {
    /// Heartbeats are folded away: they would hide everything else.
    fn default() -> Self {
        Self { messages: true, hidden: 0 }.toggled(Group::Beats)
    }
}

impl Filter {
    /// Everything is drawn.
    pub const ALL: Self = Self { messages: true, hidden: 0 };

    /// Whether a group is drawn, if messages are.
    #[must_use]
    pub const fn has(self, group: Group) -> bool {
        self.hidden & 1 << group as u8 == 0
    }

    /// With a group drawn that was not, or the other way round.
    #[must_use]
    pub const fn toggled(self, group: Group) -> Self {
        Self { hidden: self.hidden ^ 1 << group as u8, ..self }
    }

    /// Whether a message is drawn.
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
