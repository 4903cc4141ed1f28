//! A trace: the events and operations that the readers have found, with their logged times.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_histories::store::Text;
use serde::{Deserialize, Serialize};

use super::change::{Settings, Trouble};
use super::history::{Call, Model};
use super::problem::Cause;
use super::time::{Lack, Scale};

/// The most bytes that are kept of a line's text.
const MAX_TEXT_BYTES: usize = 400;

/// The contents of a set of files. Nodes and files are named by their index.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    /// The names of the nodes.
    pub nodes: Vec<Text>,
    /// The events. Those of one node and time are in the order in which they happened.
    pub events: Vec<Event>,
    /// The clients' operations.
    pub calls: Vec<Call>,
    /// The faults that a test has injected.
    pub faults: Vec<Fault>,
    /// The model to check the operations against, if one fits them.
    pub model: Option<Model>,
    /// The value of a register or key before the first operation, as it was typed.
    pub initial: Option<String>,
    /// The meaning of the times.
    pub scale: Scale,
    /// The part that some timestamps lack.
    pub lacks: Option<Lack>,
    /// The start of the hour to show first, if a file names one.
    pub shown_from_us: Option<u64>,
    /// The files.
    pub sources: Vec<Source>,
    /// The names of two nodes that may belong to different clusters.
    pub apart: Option<[Text; 2]>,
    /// The time at which summer time seems to end. Later times were moved one hour ahead.
    pub summer_end_us: Option<u64>,
    indexes: BTreeMap<Text, usize>,
}

impl Trace {
    /// Returns the index of the node with this name, and adds the node if it is new.
    pub(super) fn node(&mut self, name: &str) -> usize {
        if let Some(index) = self.indexes.get(name) {
            return *index;
        }
        self.nodes.push(name.into());
        self.indexes.insert(name.into(), self.nodes.len() - 1);
        self.nodes.len() - 1
    }

    /// Sorts the nodes by name, with the clients last. The first `fixed` nodes keep their places.
    pub(super) fn sort_nodes(&mut self, fixed: usize) {
        let clients: BTreeSet<&Text> = self.calls.iter().map(|call| &call.client).collect();
        self.nodes[fixed..].sort_by_cached_key(|name| (clients.contains(name), by_number(name)));
        let mut moved = vec![0; self.nodes.len()];
        for (index, name) in self.nodes.iter().enumerate() {
            moved[self.indexes.insert(name.clone(), index).expect("each node has an index")] =
                index;
        }
        for Event { node, what, .. } in &mut self.events {
            what.peer_mut().into_iter().chain([node]).for_each(|node| *node = moved[*node]);
        }
    }

    /// Records that a line has contributed to the trace.
    pub(super) fn use_line(&mut self, place: Place) {
        self.sources[place.file].used.push(place.line);
    }
}

/// A line of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Place {
    /// The file's index.
    pub file: usize,
    /// The line, from 1.
    pub line: usize,
}

/// Something that a node has logged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The time.
    pub time_us: u64,
    /// The precision of the time: the event happened less than this much later.
    pub resolution_us: u32,
    /// The node.
    pub node: usize,
    /// The meaning.
    pub what: EventKind,
    /// The line's own words. They may be empty.
    pub text: Text,
    /// The line.
    pub place: Place,
}

/// An entry of a replicated log: its index, its term and its content.
pub type Entry = (u64, u64, Text);

/// The meaning of an event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind {
    /// The node has entered a state.
    State {
        /// The state's name.
        name: Text,
        /// The node's term.
        term: Option<u64>,
        /// The name of a known state that this one is drawn like.
        look: Option<Text>,
        /// Whether it is inferred that the node was in this state before its log begins.
        is_earlier: bool,
    },
    /// The node has learned of a leader.
    Follows {
        /// The leader.
        leader: usize,
        /// The leader's term.
        term: u64,
        /// Whether it is inferred that the node knew this before its log begins.
        is_earlier: bool,
    },
    /// The node has given up on its leader.
    LostLeader {
        /// The leader.
        leader: usize,
    },
    /// The node has stored log entries.
    Stored(Vec<Entry>),
    /// The node has sent a message.
    Sent {
        /// The message's name.
        message: Text,
        /// The receiver.
        to: Option<usize>,
        /// The message's kind.
        kind: Text,
        /// The term that the message is about.
        term: Option<u64>,
    },
    /// A message has arrived at the node, or is known to be lost.
    Ended {
        /// The message's name; empty if its sending is not logged.
        message: Text,
        /// The sender.
        from: Option<usize>,
        /// The message's kind; empty if only the sender has logged it.
        kind: Text,
        /// Whether the message was lost.
        is_lost: bool,
    },
    /// The node's connection to a peer has opened or broken.
    Connection {
        /// The peer.
        peer: usize,
        /// Whether it has opened.
        is_open: bool,
    },
    /// The node's process has started.
    Started {
        /// Whether it has started without any stored data.
        is_empty: bool,
    },
    /// The node's process has ended.
    Stopped,
    /// A line that only shows that the process runs, such as the last line of a log.
    Alive,
    /// Anything else.
    Noted,
    /// It is inferred that the node followed a leader of an unknown term before its log begins.
    Followed {
        /// The leader.
        leader: usize,
    },
    /// The node has heard of a higher term, in a message that is not a leader's.
    HigherTerm {
        /// The sender.
        peer: usize,
    },
    /// The node has logged trouble.
    Trouble {
        /// The kind.
        kind: Trouble,
        /// How long the sync has taken, or how late the heartbeat was.
        length_us: Option<u64>,
    },
    /// The node's terms begin again, as after a restore from a snapshot.
    Rewound,
    /// The node has logged settings.
    Configured(Settings),
}

impl EventKind {
    fn peer_mut(&mut self) -> Option<&mut usize> {
        match self {
            Self::Follows { leader: peer, .. }
            | Self::Followed { leader: peer }
            | Self::LostLeader { leader: peer }
            | Self::HigherTerm { peer }
            | Self::Connection { peer, .. } => Some(peer),
            Self::Sent { to: peer, .. } | Self::Ended { from: peer, .. } => peer.as_mut(),
            _ => None,
        }
    }

    /// Returns the event's name in a trace file.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::State { .. } => "state",
            Self::Follows { .. } | Self::Followed { .. } => "follows",
            Self::LostLeader { .. } => "lost_leader",
            Self::Stored(_) => "stored",
            Self::Sent { .. } => "sent",
            Self::Ended { is_lost: false, .. } => "delivered",
            Self::Ended { is_lost: true, .. } => "lost",
            Self::Connection { is_open: true, .. } => "connected",
            Self::Connection { is_open: false, .. } => "disconnected",
            Self::Started { .. } => "started",
            Self::Stopped => "stopped",
            Self::Alive => "alive",
            Self::Noted => "noted",
            Self::HigherTerm { .. } => "higher_term",
            Self::Trouble { kind, .. } => kind.name(),
            Self::Rewound => "terms_restarted",
            Self::Configured(_) => "raft_settings",
        }
    }
}

/// A fault that a test has injected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fault {
    /// The time.
    pub time_us: u64,
    /// The test's words for it.
    pub text: Text,
}

/// A file, and how much of it was used.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    /// The file's name.
    pub name: String,
    /// The name of its format, if it has a known one.
    pub format: Option<String>,
    /// The reason why the whole file was left out.
    pub skipped: Option<Cause>,
    /// The number of lines that are not blank.
    pub lines: usize,
    /// The number of those that were left out.
    pub left_out: usize,
    /// The last line, if the file ends in the middle of it.
    pub cut_off: Option<usize>,
    /// Whether that line only lacks its line ending, so that it may also be whole.
    #[serde(default)]
    pub may_be_whole: bool,
    /// Whether the file is gzipped, and has other bytes after its data.
    pub has_trailer: bool,
    /// The lines that were used, in order. They are not listed if none was left out.
    #[serde(skip)]
    pub(super) used: Vec<usize>,
}

/// Returns a key that sorts names by their text, and then by the number at their end.
pub(super) fn by_number(name: &Text) -> (Text, usize, Text) {
    (name.trim_end_matches(|letter: char| letter.is_ascii_digit()).into(), name.len(), name.clone())
}

/// Copies the start of a line's text.
pub(super) fn shortened(text: &str) -> Text {
    if text.len() <= MAX_TEXT_BYTES {
        return text.into();
    }
    format!("{}…", &text[..text.floor_char_boundary(MAX_TEXT_BYTES - '…'.len_utf8())]).into()
}
