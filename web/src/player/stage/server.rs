//! The facts that the stage shows of a Raft server: its state, its label and its entries.

use lockstep_core::check::LaneState;
use lockstep_core::lab::view::{EntryContent, EntryView, RoleView, ServerView, Standing};
use lockstep_core::lab::{Lab, LabView};
use lockstep_core::raft::store::Operation;
use yew::prelude::*;

use crate::shared::geometry::Layout;
use crate::shared::words::{Language, Text, text, tr};

/// One position in a server's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cell {
    pub(crate) index: u64,
    /// The entry's term, and whether this server has committed it. `None` if there is no entry.
    pub(crate) entry: Option<(u64, bool)>,
    /// The icon of a position that holds no command.
    pub(crate) sign: Option<Sign>,
}

/// Formats an operation in a few letters.
pub(crate) fn short_operation(operation: &Operation) -> String {
    match operation {
        Operation::Put(key, value) => format!("{key}={value}"),
        Operation::Append(key, value) => format!("{key}…{value}"),
        Operation::Add(key, amount) => format!("{key}+{amount}"),
        Operation::Get(key) => format!("read {key}"),
        Operation::CompareAndSet(key, _, new) => format!("{key}→{new}"),
    }
}

/// Returns an entry's command in short, or the kind of an entry that has none.
pub(crate) fn command(language: Language, entry: &EntryView) -> Option<String> {
    Some(match &entry.operation {
        EntryContent::Operation(operation) => short_operation(operation),
        EntryContent::Blank => tr!(language, "no-op").to_owned(),
        // Translators: A joint configuration, in at most nine letters.
        EntryContent::Configuration(it) if !it.outgoing.is_empty() => {
            tr!(language, "old+new").to_owned()
        }
        EntryContent::Configuration(_) => {
            tr!(language, "new", context = "configuration of members").to_owned()
        }
        EntryContent::Own(_) => return None,
    })
}

/// The icon of a log position that holds no command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sign {
    /// The entry has been compacted into a snapshot.
    Snapshot,
    /// The no-op that opens a term.
    Blank,
    /// A membership change.
    Members,
}

impl Sign {
    pub(crate) const ALL: [Self; 3] = [Self::Snapshot, Self::Blank, Self::Members];

    /// Returns the icon as a character.
    pub(crate) const fn letter(self) -> &'static str {
        match self {
            Self::Snapshot => "≡",
            Self::Blank => "–",
            Self::Members => "‖",
        }
    }

    pub(crate) const fn word(self) -> Text {
        match self {
            Self::Snapshot => text!("snapshot"),
            Self::Blank => text!("no-op"),
            Self::Members => text!("members"),
        }
    }
}

/// Returns the cell for an index of a server's log.
pub(crate) fn cell(server: &ServerView, index: u64) -> Cell {
    let entry = server.log.iter().find(|entry| entry.index == index);
    let sign = match entry.map(|entry| &entry.operation) {
        None if index < server.first_index => Some(Sign::Snapshot),
        Some(EntryContent::Blank) => Some(Sign::Blank),
        Some(EntryContent::Configuration(_)) => Some(Sign::Members),
        None | Some(EntryContent::Operation(_) | EntryContent::Own(_)) => None,
    };
    Cell { index, entry: entry.map(|entry| (entry.term, entry.committed)), sign }
}

/// Returns a server's membership status. It is a member if any leader counts it as one, and the
/// newest such leader decides. If there is no leader, the most up-to-date log decides.
pub(crate) fn standing(view: &LabView, server: &ServerView) -> Standing {
    let by = |other: &ServerView| other.members.standing(server.name);
    // In a lab with two clusters, each has its own leader.
    if let Some(leads) = view.own.as_ref().and_then(|own| own.leader_of(server.name)) {
        return by(view.servers.iter().find(|other| leads == Some(other.name)).unwrap_or(server));
    }
    let rank = |other: &&ServerView| match other.up && other.role == RoleView::Leader {
        true => (true, u64::from(by(other) != Standing::Outside), other.current_term),
        false => (false, other.last_term, other.last_index),
    };
    by(view.servers.iter().max_by_key(rank).unwrap_or(server))
}

/// The label below a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Label {
    /// The role, and perhaps a detail after " · ".
    pub(crate) text: String,
    /// Whether the server is drawn as not being a member.
    pub(crate) is_outside: bool,
    /// Whether it leads, and has been replaced without knowing it.
    pub(crate) is_stale: bool,
}

/// Returns the plain label of a server with this membership status.
pub(crate) fn label_as(
    language: Language,
    layout: &Layout,
    server: &ServerView,
    standing: Standing,
) -> Label {
    let mut text = role_word_as(language, server, standing);
    // Spell a candidate's votes out if there is room.
    let has_room = layout.lab == Lab::Raft && !layout.is_map();
    if let Some((votes, _)) = votes(server).filter(|_| has_room) {
        text = format!("{text} · {}", language.votes(votes));
    }
    Label { text, is_outside: standing == Standing::Outside, is_stale: false }
}

/// Returns a server's role, with its membership status, its transfer or its pending reads.
pub(crate) fn role_word(language: Language, view: &LabView, server: &ServerView) -> String {
    role_word_as(language, server, standing(view, server))
}

fn role_word_as(language: Language, server: &ServerView, standing: Standing) -> String {
    let state = state(server);
    let role = language.lane_state(state);
    let is_outside = matches!(standing, Standing::Learner | Standing::Outside);
    let standing = match standing {
        Standing::Voter => None,
        Standing::Joining => Some(text!("joining")),
        Standing::Leaving => Some(text!("leaving")),
        Standing::Learner => Some(text!("learner")),
        Standing::Outside => Some(text!("outside")),
    };
    match (standing, &server.transfer) {
        (_, Some(to)) if state == LaneState::Leader => format!("{role} → {to}"),
        // A learner or an outsider is no member, so "follower" would mislead.
        (Some(word), _) if is_outside && state == LaneState::Follower => {
            language.translate(word).to_owned()
        }
        (Some(word), _) => format!("{role} · {}", language.translate(word)),
        _ if !server.reads.is_empty() => {
            format!("{role} · {}", language.waiting_reads(server.reads.len()))
        }
        _ => role.to_owned(),
    }
}

/// The votes of a candidate: granted, and needed.
pub(crate) type Votes = Option<(u8, u8)>;

/// Returns the state that a server is drawn in. Being down or paused hides its role.
pub(crate) const fn state(server: &ServerView) -> LaneState {
    match (server.up, server.paused, server.role) {
        (false, _, _) => LaneState::Down,
        (_, true, _) => LaneState::Paused,
        (_, _, RoleView::Follower) => LaneState::Follower,
        (_, _, RoleView::Candidate) => LaneState::Candidate,
        (_, _, RoleView::PreCandidate) => LaneState::PreCandidate,
        (_, _, RoleView::Leader) => LaneState::Leader,
    }
}

pub(crate) fn votes(server: &ServerView) -> Votes {
    let campaigns =
        server.up && matches!(server.role, RoleView::Candidate | RoleView::PreCandidate);
    campaigns.then_some((server.votes, server.majority))
}

/// Returns the class of a term's colour. Terms cycle through eight colours.
pub(crate) fn term_class(term: u64) -> Classes {
    classes!(format!("term-{}", term % 8))
}
