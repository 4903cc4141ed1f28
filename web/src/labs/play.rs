//! A lab's part of free play: the keys for its usual moves, and the outcome of a move in words.

use lockstep_core::lab::{Choice, Lab, LabView, Session};
use lockstep_core::scenario::fragment::Fragment;

use crate::labs::{Action, page};
use crate::player::interventions::{self, Call};
use crate::shared::run::last_move::LastMove;
use crate::shared::run::narration::has_bug;
use crate::shared::run::{Reason, Run};
use crate::shared::words::{Language, sentences};

/// The time after which a move that still waits needs another move, in microseconds.
const PATIENCE_US: u64 = 5_000_000;

/// A key beside the picture, which makes one of a lab's usual moves.
#[derive(Clone, Debug, PartialEq)]
pub struct Key {
    /// The key's identity, which stays when its label changes.
    pub name: &'static str,
    pub label: String,
    /// The effect of a tap, or the reason why the key does not apply now.
    pub action: Result<Action, Reason>,
    /// Whether the key gives way to the others on a phone, which shows three.
    pub is_minor: bool,
}

impl Key {
    /// Creates a key that sends an action.
    #[must_use]
    pub fn new(name: &'static str, label: &str, action: Result<Action, Reason>) -> Self {
        Self { name, label: label.to_owned(), action, is_minor: false }
    }

    /// Creates a key that makes choices as one move.
    #[must_use]
    pub fn making(name: &'static str, label: &str, choices: Result<Vec<Choice>, Reason>) -> Self {
        Self::new(name, label, choices.map(interventions::Action::Make).map(Action::Interventions))
    }

    /// Creates a key that sends a request, as a verb of a node's menu does.
    #[must_use]
    pub fn calling(name: &'static str, label: &str, call: Result<Call, Reason>) -> Self {
        Self::new(name, label, call.map(interventions::Action::Call).map(Action::Interventions))
    }

    /// Lets the key give way on a phone, if `is_minor`.
    #[must_use]
    pub fn minor(self, is_minor: bool) -> Self {
        Self { is_minor, ..self }
    }
}

/// The user's last move, and the run since then.
#[derive(Clone, Copy, Debug)]
pub struct Moved<'a> {
    /// The move's choices. There is at least one.
    pub choices: &'a [Choice],
    /// The view just before the move.
    pub before: &'a LabView,
    /// The view at the session's cursor.
    pub now: &'a LabView,
    pub session: &'a Session,
}

impl Moved<'_> {
    /// Tells whether the run plants a bug, under which a rule is no reason.
    pub(crate) fn plants_bug(&self) -> bool {
        has_bug(self.session)
    }

    /// Returns the time since the move.
    #[must_use]
    pub const fn elapsed_us(&self) -> u64 {
        self.now.time_us.saturating_sub(self.before.time_us)
    }

    /// Answers that the move waits. That becomes its result once the usual timeouts have passed.
    pub(crate) const fn waiting(&self, text: String) -> Answer {
        if self.elapsed_us() < PATIENCE_US { Answer::Pending(text) } else { Answer::Result(text) }
    }
}

/// The answer to a move: one or two short sentences, which become the headline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The move is under way, and playback goes on towards its result.
    Pending(String),
    /// The result, with its reason. A wait that only another move can end is a result too.
    Result(String),
}

impl Answer {
    /// Puts a sentence before the answer.
    pub(crate) fn after(mut self, first: String) -> Self {
        let (Self::Pending(text) | Self::Result(text)) = &mut self;
        *text = sentences([first, std::mem::take(text)]);
        self
    }
}

/// Lists the keys of the run's lab.
pub(crate) fn keys(run: &Run, language: Language) -> Vec<Key> {
    page(run.scene.lab).keys(run, language)
}

/// Returns the lab's answer to the run's last move, as it is at the cursor of `session`.
pub(crate) fn answer_at(
    run: &Run,
    language: Language,
    session: &Session,
    now: &LabView,
) -> Option<Answer> {
    let LastMove { choices, before, .. } = run.last_move.as_deref()?;
    page(run.scene.lab).answer(language, &Moved { choices, before, now, session })
}

/// Returns the lab's answer to the last move. A layer that is shown alone has its own headline.
pub(crate) fn answer(run: &Run, language: Language) -> Option<String> {
    if run.scene.layout.lab != run.scene.lab {
        return None;
    }
    let (Answer::Pending(text) | Answer::Result(text)) =
        answer_at(run, language, &run.session, &run.scene.view)?;
    Some(text)
}

/// Returns the address of a lab's empty run, without `#`.
pub(crate) fn address(lab: Lab) -> String {
    ["lab=", lab.name()].concat()
}

/// Reads such an address. The error is a name that no lab has.
pub(crate) fn lab_in(link: &str) -> Option<Result<Lab, String>> {
    let find = |name: &str| Lab::with_protocol().find(|lab| lab.name() == name);
    Some(Fragment::with_key(link, "lab")?.named(find))
}
