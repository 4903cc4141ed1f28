//! The interventions, and their keys. One that needs a node or a message acts on the selection.

/// An intervention that has a button and a keyboard shortcut.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    Crash,
    Restart,
    /// Pauses or resumes the selected node.
    Pause,
    /// Makes the selected server's timer expire.
    TimeOut,
    CutLink,
    Partition,
    Heal,
    Lose,
    Duplicate,
    /// Gives a client a request.
    Operate,
    Delay,
    /// Holds or releases the selected message.
    Hold,
    Deliver,
    /// Changes the behaviour of all links.
    Network,
    /// Reseeds the run from the cursor on.
    Luck,
    /// Changes the selected node's clock.
    Clock,
    /// Transfers leadership.
    Transfer,
    /// Changes the cluster's membership.
    Members,
    /// Changes a setting, or compares the run with one that has another value.
    Settings,
    /// Makes the selected server lie, or stop lying.
    Lie,
    /// Slows, hangs or restores the selected node's disk.
    Disk,
}

impl Command {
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

    /// Returns the shortcut, as it is printed on a keyboard.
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

    /// The interventions for a message in flight.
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

    /// The additional interventions in a leader's menu.
    pub(crate) const OF_LEADERS: [Self; 2] = [Self::Members, Self::Transfer];

    /// The interventions for the whole network.
    pub(crate) const FAULTS: [Self; 4] = [Self::Partition, Self::Heal, Self::Network, Self::Luck];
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
            &[Command::Settings, Command::Operate],
        ];
        for command in Command::ALL {
            let buttons = lists.iter().filter(|list| list.contains(&command));
            assert_eq!(buttons.count(), 1, "{command:?}");
        }
    }
}
