//! A student's stored answers to a set of problems. All their versions are read as one.

use lockstep_core::exercise::student_key;
use lockstep_core::problems::{Set, Work};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::digest::Digest;

use crate::store::{Kind, Store};

/// Returns the subject of a student's answers. **It never changes:** browsers hold such names.
fn subject(set: &Set, student: &str) -> String {
    let mut digest = Digest::new();
    digest.text(&set.to_string());
    digest.text(&student_key(student));
    format!("{:x}", digest.value())
}

/// Returns a student's answers. Imported ones have no owner, but only their number gives their
/// subject.
pub(crate) fn read(store: &Store, set: &Set, student: &str) -> Work {
    let subject = subject(set, student);
    let slots = [student, ""].map(|owner| Kind::Answers.slot_of(owner, &subject));
    let versions = slots.iter().flat_map(|slot| store.versions(slot));
    versions.fold(Work::default(), |work, version| work.join(&Work::read(version.body)))
}

/// Joins `work` to a student's answers.
pub(crate) fn add(store: &mut Store, set: &Set, student: &str, work: &Work) {
    let joined = read(store, set, student).join(work);
    store.put(&Kind::Answers.slot_of(student, &subject(set, student)), &joined.to_string());
}

/// Returns the set that a hand-in answers, if it does. It needs no lab to be loaded.
pub(crate) fn set_of(hand_in: &Scenario) -> Option<Set> {
    Set::read(&hand_in.hand_in.as_ref()?.answers.as_ref()?.set)?.ok()
}

/// Judges the answers in a hand-in, up to the first wrong one: the page asks no further. The labs
/// of their set must be loaded.
pub(crate) fn in_hand_in(hand_in: &Scenario) -> Option<(Set, Work)> {
    let (set, own) = (set_of(hand_in)?, hand_in.hand_in.as_ref()?);
    let mut places = set.judge(&own.student, own.answers.as_ref()?);
    places.truncate(places.iter().take_while(|place| place.is_right).count() + 1);
    Some((set, Work(places)))
}
