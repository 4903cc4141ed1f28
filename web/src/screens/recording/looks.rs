//! The looks of a recording's states and kinds of messages.
//!
//! A word that the labs know gets the look that it has there. Other words get plain looks, in the
//! order in which they appear.

use lockstep_core::check::LaneState;
use lockstep_core::lab::view::MessageKind;
use lockstep_core::raft::store::Text;
use lockstep_core::recording::{Excerpt, Span};

use crate::shared::ui::icons::state_class;
use crate::shared::ui::kinds::{KINDS, look};

/// The maximum number of distinct looks for states, and for kinds. Any further ones share the last.
const MAX_LOOKS: usize = 24;
const PLAIN: [&str; 5] = ["plain-0", "plain-1", "plain-2", "plain-3", "plain-4"];
/// The kinds whose shapes the plain looks reuse. Their count is coprime with the number of colours,
/// so all pairs of shape and colour are used before one repeats.
const SHAPES: [MessageKind; 6] = [
    MessageKind::Access,
    MessageKind::Snoop,
    MessageKind::Data,
    MessageKind::Forward,
    MessageKind::Ring,
    MessageKind::Allowed,
];

#[derive(Debug)]
pub(super) struct StateLook {
    pub name: Text,
    pub class: &'static str,
    /// The known state whose line thickness is used.
    pub like: LaneState,
}

#[derive(Debug)]
pub(super) struct KindLook {
    pub name: Text,
    pub class: &'static str,
    /// The icon at an arrival.
    pub tip: &'static str,
    pub is_hidden: bool,
}

/// The looks of all states and kinds of an excerpt.
#[derive(Debug, Default)]
pub(super) struct Looks {
    pub states: Vec<StateLook>,
    pub kinds: Vec<KindLook>,
}

impl Looks {
    pub(super) fn of(excerpt: &Excerpt) -> Self {
        let mut looks = Self::default();
        for span in excerpt.summary.lanes.iter().flat_map(|lane| &lane.spans) {
            if looks.states.len() < MAX_LOOKS && looks.states.iter().all(|it| it.name != span.state)
            {
                looks.states.push(state_look(span, looks.states.len()));
            }
        }
        for kind in excerpt.messages.iter().map(|message| &message.kind) {
            if looks.kinds.len() < MAX_LOOKS && looks.kinds.iter().all(|it| it.name != *kind) {
                looks.kinds.push(kind_look(kind, looks.kinds.len()));
            }
        }
        looks
    }

    /// Returns the look of one of the excerpt's states.
    pub(super) fn state(&self, name: &str) -> &StateLook {
        let own = self.states.iter().find(|it| *it.name == *name);
        own.or(self.states.last()).expect("the excerpt has this state")
    }

    /// Returns the look of one of the excerpt's kinds.
    pub(super) fn kind(&self, name: &str) -> &KindLook {
        let own = self.kinds.iter().find(|it| *it.name == *name);
        own.or(self.kinds.last()).expect("the excerpt has this kind")
    }

    /// Toggles the visibility of the kind at this index.
    pub(super) fn toggle(&mut self, kind: usize) {
        self.kinds[kind].is_hidden ^= true;
    }
}

/// Tells whether `word` equals `known`, ignoring case and separators.
fn is_same(word: &str, known: &str) -> bool {
    let letters = |text: &'_ str| {
        text.bytes()
            .filter(u8::is_ascii_alphanumeric)
            .map(|it| it.to_ascii_lowercase())
            .collect::<Vec<u8>>()
    };
    letters(word) == letters(known)
}

fn state_look(span: &Span, index: usize) -> StateLook {
    // Programs print enums as `State.LEADER`.
    let word = span.look.as_ref().unwrap_or(&span.state).rsplit(['.', ':']).next().unwrap_or("");
    let known = LaneState::ALL.into_iter().find(|state| is_same(word, state.name()));
    StateLook {
        name: span.state.clone(),
        class: known.map_or(PLAIN[index % PLAIN.len()], state_class),
        like: known.unwrap_or(LaneState::Candidate),
    }
}

fn kind_look(name: &Text, index: usize) -> KindLook {
    let known = KINDS.into_iter().find(|kind| is_same(name, kind.name()));
    KindLook {
        name: name.clone(),
        class: known.map_or(PLAIN[index % PLAIN.len()], |kind| look(kind).class),
        tip: look(known.unwrap_or(SHAPES[index % SHAPES.len()])).tip,
        is_hidden: false,
    }
}
