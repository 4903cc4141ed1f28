//! A student's attempts at one exercise, as the store holds them.
//!
//! Each attempt is a version. Its body is its hand-in's link, which a word for the attempts that
//! were checked may follow, and one that says that a check has reached the goal. That is only a
//! reason to keep it: an attempt is judged when it is shown or handed in.

use lockstep_core::exercise::{Assignment, Attempt, variant_key};
use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::scenario::{Scenario, Wording};
use lockstep_core::sim::digest::Digest;

use crate::store::{Kind, Slot, Store};

/// The start of the word that lists the digests of the checked attempts.
const CHECKED: &str = "checked=";
const REACHED: &str = "reached";

/// An attempt with its explanation. Its moves are in the order of the run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Work {
    pub(super) attempt: Attempt,
    pub(super) reason: String,
}

/// The contents of one version.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) work: Work,
    pub(super) tries: u16,
    /// The digests of the attempts that were checked, the newest last.
    pub(super) checked: Vec<u64>,
    pub(super) is_reached: bool,
}

impl Work {
    pub(super) fn of(hand_in: &Scenario) -> Self {
        let reason = hand_in.hand_in.as_ref().map(|own| own.reason.clone());
        Self { attempt: Attempt::claimed(hand_in), reason: reason.unwrap_or_default() }
    }

    /// Tells whether `other` has all that this work has.
    pub(super) fn is_part_of(&self, other: &Self) -> bool {
        let Attempt { moves, setting } = &self.attempt;
        moves.iter().all(|timed| other.attempt.moves.contains(timed))
            && (setting.is_none() || *setting == other.attempt.setting)
            && other.reason.starts_with(&self.reason)
    }
}

impl Entry {
    /// Parses a body. Returns `None` if its link is damaged, or of another configuration.
    fn read(body: &str, variant: &Assignment) -> Option<Self> {
        let mut words = body.split(' ');
        let link = Scenario::decode(words.next()?).ok()?;
        let own = link.hand_in.as_ref().filter(|_| link.config == *variant.config())?;
        let checked = words.clone().find_map(|word| word.strip_prefix(CHECKED)).unwrap_or_default();
        Some(Self {
            work: Work::of(&link),
            tries: own.tries,
            checked: checked.split(',').filter_map(|digest| digest.parse().ok()).collect(),
            is_reached: words.any(|word| word == REACHED),
        })
    }

    /// Lists the stored attempts with their keys, the newest first.
    pub(super) fn all(store: &Store, slot: &Slot, variant: &Assignment) -> Vec<(String, Self)> {
        let versions = store.versions(slot).into_iter();
        versions.filter_map(|it| Some((it.key.into(), Self::read(it.body, variant)?))).collect()
    }

    pub(super) fn body(&self, variant: &Assignment, student: &str) -> String {
        let digests = Vec::from_iter(self.checked.iter().map(u64::to_string));
        let checked = (!digests.is_empty()).then(|| [CHECKED, &digests.join(",")].concat());
        let words = [self.hand_in(variant, student).encode()].into_iter().chain(checked);
        Vec::from_iter(words.chain(self.is_reached.then(|| REACHED.to_owned()))).join(" ")
    }

    fn hand_in(&self, variant: &Assignment, student: &str) -> Scenario {
        let Work { attempt: Attempt { moves, setting }, reason } = &self.work;
        let (student, reason, tries) = (student.to_owned(), reason.clone(), self.tries);
        variant.hand_in(
            moves,
            HandIn { student, reason, setting: *setting, tries, ..HandIn::default() },
        )
    }

    /// Tells whether `other` makes this one needless. More moves may miss a goal that fewer reach.
    pub(super) fn is_covered_by(&self, other: &Self) -> bool {
        self.work.is_part_of(&other.work)
            && (!self.is_reached || self.work.attempt == other.work.attempt)
    }
}

/// Returns the name of a student's record for their variant. It ignores the exercise's wording, so
/// that a corrected text keeps the attempts. **It never changes:** browsers hold such names.
pub(super) fn record_name(variant: &Assignment, student: &str) -> String {
    let mut scenario = Scenario { title: Wording::default(), ..variant.handout() };
    if let Some(exercise) = &mut scenario.exercise {
        (exercise.task, exercise.fewest_moves) = (Wording::default(), None);
        exercise.goal.iter_mut().for_each(|line| line.words = Wording::default());
    }
    let mut digest = Digest::new();
    digest.text(&scenario.encode());
    format!("{}:{}", digest.value(), variant_key(student))
}

pub(super) fn slot(variant: &Assignment, student: &str) -> Slot {
    Kind::Attempt.slot_of(student, &record_name(variant, student))
}

/// Tells whether an attempt is allowed, and reaches the goal. The history checkers must be loaded.
pub(crate) fn reaches_goal(variant: &Assignment, attempt: &Attempt) -> bool {
    variant.check(attempt).is_ok() && variant.judge(attempt).is_ok_and(|it| it.is_reached())
}

/// Returns the hand-in of a student's newest attempt that reaches the goal, or else of their newest
/// that is not empty.
pub(crate) fn best(store: &Store, variant: &Assignment, student: &str) -> Option<Scenario> {
    let all = Entry::all(store, &slot(variant, student), variant);
    let tries = all.iter().map(|(_, entry)| entry.tries).max()?;
    let mut begun = all.iter().map(|(_, entry)| entry).filter(|it| it.work != Work::default());
    let reached = begun.clone().find(|entry| reaches_goal(variant, &entry.work.attempt));
    Some(Entry { tries, ..reached.or_else(|| begun.next())?.clone() }.hand_in(variant, student))
}

/// Adds the attempt of a hand-in, behind those that its student has here.
pub(crate) fn merge(store: &mut Store, hand_in: &Scenario) {
    let (Some(own), Ok(variant)) = (&hand_in.hand_in, Assignment::new(hand_in)) else { return };
    let (work, slot) = (Work::of(hand_in), slot(&variant, &own.student));
    let is_reached = reaches_goal(&variant, &work.attempt);
    let entry = Entry { work, tries: own.tries, checked: Vec::new(), is_reached };
    if !Entry::all(store, &slot, &variant).iter().any(|(_, other)| entry.is_covered_by(other)) {
        store.merge(&slot, &entry.body(&variant, &own.student));
    }
}
