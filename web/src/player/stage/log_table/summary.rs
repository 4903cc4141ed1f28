//! The last column of the log table: each server's state, or its members.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::ServerView;

use crate::shared::words::{Language, tr};

/// The contents of the table's last column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Summary {
    /// The voters in each server's latest configuration.
    Members,
    /// The values that each server has applied to its store.
    Applied,
}

impl Summary {
    /// Returns the column's title. A plain picture does not presuppose the word "apply".
    pub(super) fn title(self, language: Language, is_whole: bool) -> &'static str {
        match self {
            Self::Members => tr!(language, "Members"),
            Self::Applied if is_whole => tr!(language, "Applied"),
            Self::Applied => tr!(language, "State", context = "of a state machine"),
        }
    }

    /// Returns at most two lines. A joint configuration has the old voters in the first line and
    /// the new ones in the second.
    pub(super) fn lines(self, server: &ServerView) -> Vec<String> {
        let members = &server.members;
        match self {
            Self::Members if members.outgoing.is_empty() => vec![listed(&members.voters, 6)],
            Self::Members => {
                vec![listed(&members.outgoing, 3), format!("+ {}", listed(&members.voters, 3))]
            }
            // A crash empties the store.
            Self::Applied if !server.up => Vec::new(),
            Self::Applied => {
                let values = server.store.iter().map(|(key, value)| format!("{key}={value}"));
                let values: Vec<_> = values.collect();
                values.chunks(values.len().div_ceil(2).max(1)).map(|line| line.join(" ")).collect()
            }
        }
    }
}

/// Lists servers. At least `min_range` consecutive ones are written as "n1–n3".
fn listed(names: &[NodeName], min_range: usize) -> String {
    match names {
        [first @ NodeName::Server(low), .., last @ NodeName::Server(high)]
            if names.len() >= min_range && (*low..=*high).len() == names.len() =>
        {
            format!("{first}–{last}")
        }
        _ => names.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "),
    }
}
