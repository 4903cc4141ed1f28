//! A lab's part of free play: the keys for its usual moves, and the outcome of a move in words.
//!
//! An answer is either pending or a result. It takes its facts from the views before the last move
//! and now, and its reasons from the events in between. It calls a request blocked only after
//! looking eight seconds ahead.
//!
//! Keys record ordinary choices, even for a timed fault (see `plan`), so links and Undo need no
//! code for them.

use lockstep_core::lab::{Choice, Event, EventKind, Lab, LabView, Session, TraceEvent};
use lockstep_core::scenario::fragment::Fragment;
use lockstep_core::scenario::show::Elements;
use lockstep_core::sim::process::NodeId;

pub use crate::labs::claim::{Answer, Claim};
use crate::labs::{Action, fault_words, page};
use crate::player::interventions::{self, Call};
use crate::shared::run::last_move::LastMove;
use crate::shared::run::narration::has_bug;
use crate::shared::run::scene::LISTED_ENTRIES;
use crate::shared::run::{Reason, Run};
use crate::shared::words::Language;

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
    pub(super) last: &'a LastMove,
    /// The parts that a chapter's figure leaves out, because its reader may not know them yet.
    pub(crate) untaught: Elements,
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

    /// Tells whether the move ends a fault.
    pub(crate) fn is_repair(&self) -> bool {
        matches!(
            self.choices.last(),
            Some(Choice::Restart(_) | Choice::Resume(_) | Choice::Heal { .. } | Choice::HealAll)
        )
    }

    /// Answers that the move waits. That becomes its result once the usual timeouts have passed.
    pub(crate) const fn waiting(&self, text: String) -> Answer {
        if self.has_waited() { Answer::result(text) } else { Answer::pending(text) }
    }

    /// Tells whether the usual timeouts have passed since the move.
    pub(crate) const fn has_waited(&self) -> bool {
        self.elapsed_us() >= PATIENCE_US
    }

    /// Tells whether `holds` is true when the move's time is up, if the user does nothing else.
    pub(crate) fn stays(&self, holds: impl FnOnce(&LabView) -> bool) -> bool {
        self.last.later().is_some_and(holds)
    }

    /// Reads the first trace event since the move that `read` accepts.
    pub(crate) fn find<T>(&self, read: impl Fn(&Event, &TraceEvent) -> Option<T>) -> Option<T> {
        let mut aftermath = self.last.aftermath.borrow_mut();
        aftermath.events(self.session).iter().find_map(|event| match &event.what {
            EventKind::Noted(note) => read(event, note),
            _ => None,
        })
    }

    /// Tells an event as a result, with the claim that it is about its node and `others`.
    pub(crate) fn telling(&self, text: String, event: &Event, others: &[NodeId]) -> Answer {
        let nodes = [event.node].into_iter().chain(others.iter().copied());
        let names = nodes.map(|node| self.session.names().name(node)).collect();
        Answer::result(text).claiming(Claim::Happened(event.id, names))
    }
}

/// Lists the keys of the run's lab.
pub(crate) fn keys(run: &Run, language: Language) -> Vec<Key> {
    page(run.scene.lab).keys(run, language)
}

/// Returns the run's last move, as it stands at the cursor of `session`.
pub(crate) fn moved<'a>(run: &'a Run, session: &'a Session, now: &'a LabView) -> Option<Moved<'a>> {
    let last = run.last_move.as_deref()?;
    let untaught = if run.window.is_figure() { run.window.without } else { Elements::default() };
    Some(Moved { choices: &last.choices, before: &last.before, now, session, last, untaught })
}

/// Returns the lab's answer to the run's last move, as it is at the cursor of `session`.
pub(crate) fn answer_at(
    run: &Run,
    language: Language,
    session: &Session,
    now: &LabView,
) -> Option<Answer> {
    let moved = moved(run, session, now)?;
    fault_words::refusal(language, &moved)
        .or_else(|| page(run.scene.lab).answer(language, &moved))
        .or_else(|| fault_words::timeout(language, &moved))
}

/// Returns the lab's answer to the last move. A layer that is shown alone has its own headline,
/// except in a story.
pub(crate) fn answer(run: &Run, language: Language) -> Option<String> {
    let answer = |view: &LabView| answer_at(run, language, &run.session, view).map(|it| it.text);
    match (run.scene.layout.lab == run.scene.lab, run.captions.is_empty()) {
        (true, _) => answer(&run.scene.view),
        (false, false) if run.last_move.is_some() => answer(&run.session.view(LISTED_ENTRIES)),
        (false, _) => None,
    }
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
