//! A student's stored work on a challenge: the draft with its earlier versions, the explanation,
//! the failed runs, and the code of hand-ins. The draft is the newest version of the code.

use lockstep_core::labs::code::Challenge;
use lockstep_core::scenario::exercise::HandIn;

use crate::screens::code_editor::list;
use crate::store::{self, Kind, Slot, Store};

/// The number of earlier versions that stay when the user deletes the older ones.
pub(super) const RECENT_VERSIONS: usize = 12;
/// The maximum number of failed runs that are kept per challenge. A test replays them first.
pub(super) const MAX_FAILURES: usize = 5;
/// The beginning of the subject for the code of hand-ins, before the challenge's name. **It never
/// changes:** browsers hold such names.
pub(crate) const HANDED_IN: &str = "handed-in-";

/// The work of the student whose number is in use, as the editor has last read it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Record {
    /// The owner's student number, which may be empty.
    pub(super) student: String,
    /// The code, or `None` if the starter code was never edited.
    pub(super) draft: Option<String>,
    /// The earlier versions, the newest first.
    pub(super) earlier: Vec<String>,
    /// The explanation, and then the rival versions of it.
    pub(super) explanations: Vec<String>,
    /// Whether the browser has refused the last write.
    pub(super) is_unsaved: bool,
    /// Whether there is code without a number, which the student may claim.
    pub(super) has_offer: bool,
}

impl Record {
    pub(super) fn read(store: &Store, challenge: Challenge) -> Self {
        let slot = |kind| slot(store, kind, challenge);
        let versions = store.versions(&slot(Kind::Code));
        Self {
            student: store.student().to_owned(),
            draft: versions.first().map(|version| version.body.to_owned()),
            earlier: distinct(versions.iter().skip(1).map(|version| version.body)),
            explanations: distinct(
                store.versions(&slot(Kind::Explanation)).iter().map(|it| it.body),
            ),
            is_unsaved: store.has_unsaved(&slot(Kind::Code)),
            has_offer: has_offer(store, challenge),
        }
    }

    pub(super) fn explanation(&self) -> &str {
        self.explanations.first().map_or("", String::as_str)
    }
}

fn distinct<'a>(texts: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut distinct: Vec<String> = Vec::new();
    for text in texts {
        if distinct.iter().all(|other| other != text) {
            distinct.push(text.to_owned());
        }
    }
    distinct
}

/// Returns the slot for a part of the work of the student whose number is in use.
pub(crate) fn slot(store: &Store, kind: Kind, challenge: Challenge) -> Slot {
    slot_of(store.student(), kind, challenge)
}

fn slot_of(student: &str, kind: Kind, challenge: Challenge) -> Slot {
    match kind {
        Kind::Tick => kind.slot_of(student, &list::record(challenge)),
        _ => kind.slot_of(student, challenge.name()),
    }
}

/// Returns the slot for the code of the hand-ins that the student has added. No edit changes it.
pub(crate) fn handed_in_slot(store: &Store, challenge: Challenge) -> Slot {
    Kind::Code.slot_of(store.student(), &[HANDED_IN, challenge.name()].concat())
}

/// Replaces the draft. The old one becomes an earlier version, unless it is blank.
pub(super) fn replace(store: &mut Store, challenge: Challenge, text: &str) {
    let slot = slot(store, Kind::Code, challenge);
    match store.read(&slot) {
        Some(old) if old != text && !old.trim().is_empty() => store.add(&slot, text),
        _ => store.put(&slot, text),
    }
}

/// Ticks a challenge, and keeps the code that has passed its test among the earlier versions.
pub(super) fn pass(store: &mut Store, challenge: Challenge, text: &str) {
    store.put(&slot(store, Kind::Tick, challenge), text);
    keep_earlier(store, challenge, text);
}

/// Returns the code that has last passed the test. The ticks of early releases hold none.
pub(crate) fn passed(store: &Store, challenge: Challenge) -> Option<&str> {
    store.read(&slot(store, Kind::Tick, challenge)).filter(|code| !code.is_empty())
}

/// Puts a text among the earlier versions, where no edit replaces it. The draft stays.
fn keep_earlier(store: &mut Store, challenge: Challenge, text: &str) {
    let slot = slot(store, Kind::Code, challenge);
    let versions = store.versions(&slot);
    if versions.iter().skip(1).all(|version| version.body != text) {
        let (draft, continued) = match versions.first() {
            Some(draft) => (draft.body.to_owned(), vec![draft.key.to_owned()]),
            None => (challenge.starter().to_owned(), Vec::new()),
        };
        store.add(&slot, text);
        store.put_over(&slot, &draft, continued);
    }
}

/// Removes the earlier versions that are not among the `recent` texts.
pub(super) fn delete_old(store: &mut Store, challenge: Challenge, recent: &[String]) {
    let earlier = store.versions(&slot(store, Kind::Code, challenge)).into_iter().skip(1);
    store.remove(store::keys(earlier.filter(|old| recent.iter().all(|it| it != old.body))));
}

/// Tells whether a number is in use, and there is code that was written without one.
pub(crate) fn has_offer(store: &Store, challenge: Challenge) -> bool {
    !store.student().is_empty() && store.read(&slot_of("", Kind::Code, challenge)).is_some()
}

/// Gives the work without a number to the student whose number is in use.
pub(crate) fn claim(store: &mut Store, challenge: Challenge) {
    for kind in [Kind::Code, Kind::Explanation, Kind::Failures, Kind::Tick] {
        let versions = store.versions(&slot_of("", kind, challenge)).into_iter().rev();
        for (key, body) in Vec::from_iter(versions.map(|it| (it.key.into(), it.body.to_owned()))) {
            store.put_over(&slot(store, kind, challenge), &body, vec![key]);
        }
    }
}

/// Adds the code, the pass and the explanation of a hand-in. Where the student has their own, those
/// stay the current ones. Code that was added before changes nothing, so going back to an older
/// hand-in does not displace a newer one.
pub(crate) fn merge(store: &mut Store, challenge: Challenge, code: &str, own: &HandIn) {
    let is_written = |text: &str| !text.trim().is_empty() && text != challenge.starter();
    let (handed_in, draft) = (handed_in_slot(store, challenge), slot(store, Kind::Code, challenge));
    if is_written(code) && store.versions(&handed_in).iter().all(|known| known.body != code) {
        store.add(&handed_in, code);
        if !store.read(&draft).is_some_and(is_written) {
            store.put(&draft, code);
        }
        keep_earlier(store, challenge, code);
    }
    if own.has_passed && passed(store, challenge).is_none() {
        pass(store, challenge, code);
    }
    let (slot, explanation) = (slot(store, Kind::Explanation, challenge), own.reason.as_str());
    match store.read(&slot).unwrap_or_default() {
        own if own.starts_with(explanation) => {}
        own if own.trim().is_empty() => store.put(&slot, explanation),
        _ => store.merge(&slot, explanation),
    }
}
