//! The interventions, and their keys.

/// An intervention.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// The selected node loses its memory.
    Crash,
    /// The selected node comes back.
    Restart,
    /// The selected node freezes, or goes on.
    Pause,
    /// The selected server's timer runs out.
    TimeOut,
    /// A link of the selected node is cut.
    CutLink,
    /// The network is partitioned.
    Partition,
    /// All links are healed.
    Heal,
    /// The selected message is lost.
    Lose,
    /// The selected message gets a copy.
    Duplicate,
    /// A client is asked for something.
    Operate,
    /// The selected message takes longer.
    Delay,
    /// The selected message is held, or let go.
    Hold,
    /// The selected message arrives now.
    Deliver,
    /// All links behave otherwise.
    Network,
    /// Chance draws otherwise from here on.
    Luck,
    /// The selected node's clock runs otherwise.
    Clock,
    /// A leader hands leadership over.
    Transfer,
    /// A leader changes the membership.
    Members,
    /// A setting is changed, or the run compared with one in which it is changed.
    Settings,
    /// The selected server starts to lie, or stops.
    Lie,
    /// The selected node's disk slows down, hangs or recovers.
    Disk,
}

impl Command {
    /// Every intervention.
    pub const ALL: [Self; 21] = [
        Self::Crash,
        Self::Restart,
        Self::Pause,
        Self::TimeOut,
        Self::CutLink,
        Self::Clock,
        Self::Disk,
        Self::Lie,
        Self::Lose,
        Self::Duplicate,
        Self::Delay,
        Self::Hold,
        Self::Deliver,
        Self::Partition,
        Self::Heal,
        Self::Network,
        Self::Luck,
        Self::Operate,
        Self::Settings,
        Self::Transfer,
        Self::Members,
    ];

    /// The key that asks for it, as it is printed on a keyboard.
    #[must_use]
    pub const fn key(self) -> &'static str {
        match self {
            Self::Crash => "K",
            Self::Restart => "R",
            Self::Pause => "P",
            Self::TimeOut => "T",
            Self::CutLink => "C",
            Self::Partition => "X",
            Self::Heal => "H",
            Self::Lose => "L",
            Self::Duplicate => "D",
            Self::Operate => "O",
            Self::Delay => "Y",
            Self::Hold => "U",
            Self::Deliver => "G",
            Self::Network => "Q",
            Self::Luck => "&",
            Self::Clock => "Z",
            Self::Settings => "E",
            Self::Transfer => ";",
            Self::Members => "'",
            Self::Lie => "#",
            Self::Disk => "@",
        }
    }

    /// What can be done to a message on its way.
    pub const OF_MESSAGES: [Self; 5] =
        [Self::Lose, Self::Duplicate, Self::Delay, Self::Hold, Self::Deliver];

    /// The interventions in a node's menu.
    pub(crate) const OF_NODES: [Self; 8] = [
        Self::TimeOut,
        Self::Crash,
        Self::Restart,
        Self::Pause,
        Self::CutLink,
        Self::Clock,
        Self::Disk,
        Self::Lie,
    ];

    /// The interventions that a leader's menu has besides.
    pub(crate) const OF_LEADERS: [Self; 2] = [Self::Members, Self::Transfer];

    /// The interventions in the network's menu.
    pub(crate) const FAULTS: [Self; 4] = [Self::Partition, Self::Heal, Self::Network, Self::Luck];

    /// The interventions in the run's menu.
    pub(crate) const OF_RUN: [Self; 2] = [Self::Operate, Self::Settings];
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_intervention_has_one_button() {
        let lists: [&[Command]; 5] = [
            &Command::OF_MESSAGES,
            &Command::OF_NODES,
            &Command::OF_LEADERS,
            &Command::FAULTS,
            &Command::OF_RUN,
        ];
        for command in Command::ALL {
            let buttons = lists.iter().filter(|list| list.contains(&command));
            assert_eq!(buttons.count(), 1, "{command:?}");
        }
    }
}
