//! A node's log lines, which stand in the place of the details.
//!
//! The core words them, as for `lockstep log --plain`. `tail` reads them from the run, and `view`
//! draws them.

mod tail;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use lockstep_core::lab::Session;
use lockstep_core::sim::process::NodeId;

use crate::shared::words::Language;
use crate::tools::log_lines::tail::{Row, Tail};

/// The id of the list, which takes the focus when it opens.
pub(crate) const LIST: &str = "log-lines";

/// The most lines that are drawn. Packets count apart, so that they push out no other line.
const MAX_SHOWN: usize = 150;

/// The open log.
#[derive(Debug)]
pub struct LogLines {
    pub node: NodeId,
    /// Whether the lines of the other nodes are shown too.
    of_all: bool,
    tail: Tail,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Keeps only the lines that match a regular expression.
    Search(String),
    AllNodes(bool),
    Packets(bool),
    /// Shows the events of the whole run in place of the lines.
    Events,
    Close,
}

impl LogLines {
    pub(crate) fn of(node: NodeId) -> Self {
        Self { node, of_all: false, tail: Tail::default() }
    }

    /// Reads one slice towards the cursor.
    pub(crate) fn keep_up(&mut self, session: &Session, language: Language) {
        self.tail.keep_up(session, language);
    }

    /// Tells whether steps up to the cursor are still to be read.
    pub(crate) const fn lags(&self, session: &Session) -> bool {
        self.tail.lags(session)
    }

    /// Lists the rows to draw, oldest first, and tells whether earlier ones are left out.
    fn shown(&self) -> (Vec<&Row>, bool) {
        let all = || self.tail.matches().filter(|row| self.of_all || row.line.concerns(self.node));
        // A loose match, and a packet that nobody has asked for, is only the last resort.
        let rank = |row: &Row| (row.is_loose, row.line.is_routine && !self.tail.has_packets);
        let best = all().map(rank).min();
        let wanted = all().filter(|row| Some(rank(row)) == best);
        let mut counts = [0, 0];
        let mut rows = Vec::from_iter(wanted.rev().filter(|row| {
            let count = &mut counts[usize::from(row.line.is_routine)];
            *count += 1;
            *count <= MAX_SHOWN
        }));
        rows.reverse();
        (rows, counts[0] > MAX_SHOWN || !self.tail.is_whole())
    }
}

pub(crate) fn update(open: &mut Option<Box<LogLines>>, action: Action) {
    let Some(lines) = open else { return };
    match action {
        Action::Search(text) => lines.tail.search(text),
        Action::AllNodes(of_all) => lines.of_all = of_all,
        Action::Packets(are_wanted) => lines.tail.keep_packets(are_wanted),
        Action::Close | Action::Events => *open = None,
    }
}
