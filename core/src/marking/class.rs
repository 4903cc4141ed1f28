//! The hand-ins of a class, and which of them belong to one student.
//!
//! Two entries are one student's if they have the same course ID, or the same student number
//! beside the link. A number that is only in the link can be copied along with it, so it joins
//! entries only if their names agree too. A name alone joins nothing, and two IDs are never joined.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::{Entry, Judgement, Missing};
use crate::exercise::student_key;

/// The hand-ins that were read, and the judgements that are known so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Class {
    entries: Vec<Entry>,
    /// The judgements by link. They hold for one exercise.
    pub judgements: BTreeMap<String, Judgement>,
}

/// The entries of one student, in the order read. Never empty.
pub(super) struct Student<'a>(pub(super) Vec<&'a Entry>);

/// A fact that identifies a student.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Id(String),
    Number(String),
    NumberAndName(String, String),
}

impl Class {
    /// Adds the entries of one file. Returns `false`, and adds nothing, if exactly these were added
    /// before.
    pub fn add(&mut self, entries: Vec<Entry>) -> bool {
        let is_new = self.entries.windows(entries.len().max(1)).all(|known| known != entries);
        self.entries.extend(entries.into_iter().filter(|_| is_new));
        is_new
    }

    /// Lists the distinct links that count and have no judgement yet.
    #[must_use]
    pub fn unmarked(&self) -> Vec<&str> {
        let students = self.students();
        let claims = students.iter().filter_map(|student| student.counting().claim.as_ref().ok());
        let mut seen = BTreeSet::new();
        let links = claims.map(|claim| &*claim.link);
        links.filter(|link| !self.judgements.contains_key(*link) && seen.insert(*link)).collect()
    }

    /// Groups the entries by student.
    pub(super) fn students(&self) -> Vec<Student<'_>> {
        let mut students: Vec<(Option<String>, Student<'_>)> = Vec::new();
        let (mut by_key, mut bare_links) = (BTreeMap::new(), BTreeSet::new());
        for entry in &self.entries {
            let id = entry.id.as_deref().map(str::to_lowercase);
            // A bare link that comes twice may be two students', so it gets a row each time.
            let is_bare = id.is_none() && entry.given_number.is_none() && entry.name.is_empty();
            let is_repeat = |link| is_bare && !bare_links.insert(link);
            let keys = match entry.claim.as_ref().map(|claim| &claim.link).is_ok_and(is_repeat) {
                true => Vec::new(),
                false => keys(entry, id.clone()),
            };
            let fits = |index: &usize| {
                students[*index].0.as_ref().zip(id.as_ref()).is_none_or(|(one, other)| one == other)
            };
            let known = keys.iter().filter_map(|key| by_key.get(key).copied()).find(fits);
            let index = known.unwrap_or_else(|| {
                students.push((None, Student(Vec::new())));
                students.len() - 1
            });
            let (known_id, student) = &mut students[index];
            *known_id = known_id.take().or(id);
            student.0.push(entry);
            for key in keys {
                by_key.entry(key).or_insert(index);
            }
        }
        students.into_iter().map(|(_, student)| student).collect()
    }
}

/// Lists the keys of an entry, the most reliable first.
fn keys(entry: &Entry, id: Option<String>) -> Vec<Key> {
    let (number, name) = (entry.number().map(student_key), name_key(&entry.name));
    let is_enough = entry.given_number.is_some() || name.is_empty();
    let alone = number.clone().filter(|_| is_enough).map(Key::Number);
    let named = number.filter(|_| !name.is_empty()).map(|number| Key::NumberAndName(number, name));
    [id.map(Key::Id), alone, named].into_iter().flatten().collect()
}

/// Returns a name's words in lower case and in order, so that `Lestari, Ayu` is `ayu lestari`.
pub(super) fn name_key(name: &str) -> String {
    let name = name.to_lowercase();
    let words = name.split(|letter: char| !letter.is_alphanumeric());
    let words: BTreeSet<&str> = words.filter(|word| !word.is_empty()).collect();
    Vec::from_iter(words).join(" ")
}

impl<'a> Student<'a> {
    /// Returns the entry that counts: the last with a link, by time where both have one.
    pub(super) fn counting(&self) -> &'a Entry {
        let weight = |entry: &Entry| match entry.claim {
            Ok(_) | Err(Missing::Damaged(_)) => 2,
            Err(Missing::NoLink | Missing::Unreadable(_)) => 1,
            Err(Missing::Nothing) => 0,
        };
        let heaviest = self.0.iter().map(|entry| weight(entry)).max();
        let candidates = self.0.iter().copied().filter(|entry| Some(weight(entry)) == heaviest);
        let later = |one: &'a Entry, next: &'a Entry| match one.time.zip(next.time) {
            Some((time, next_time)) if next_time < time => one,
            _ => next,
        };
        candidates.reduce(later).expect("a student has an entry")
    }

    /// Returns the entry that counts, with the name, ID and number that any entry gives.
    pub(super) fn merged(&self) -> Entry {
        let mut merged = self.counting().clone();
        for entry in &self.0 {
            if merged.name.is_empty() {
                merged.name.clone_from(&entry.name);
            }
            merged.id = merged.id.or_else(|| entry.id.clone());
            merged.given_number = merged.given_number.or_else(|| entry.given_number.clone());
            merged.is_late |= entry.is_late && entry.claim == merged.claim;
        }
        // Of two spellings of one name, the first stays.
        let key = name_key(&merged.name);
        if let Some(first) = self.0.iter().find(|entry| name_key(&entry.name) == key) {
            merged.name.clone_from(&first.name);
        }
        merged
    }

    /// Counts the hand-ins. A line of a class list is none.
    pub(super) fn hand_in_count(&self) -> usize {
        self.0.iter().filter(|entry| entry.claim != Err(Missing::Nothing)).count()
    }
}
