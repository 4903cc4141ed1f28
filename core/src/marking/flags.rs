//! Likenesses between rows. A flag states a fact; it does not say who copied, or that anybody did.

use std::collections::{BTreeMap, BTreeSet};

use super::class::{Student, name_key};
use super::{Entry, Row};
use crate::exercise::student_key;

/// The most students that a flag names.
const MAX_NAMED: usize = 3;

/// A likeness between a row and some others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flag {
    /// The thing that is alike.
    pub likeness: Likeness,
    /// The first few of the others.
    pub named: Vec<String>,
    /// The number of further ones.
    pub unnamed_count: usize,
}

/// A thing that two hand-ins share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Likeness {
    /// The whole link.
    Link,
    /// The student number, in links that differ.
    Number,
    /// The moves and their irregular times, in links that differ.
    Moves,
    /// The ID or number, with a hand-in under another name, which this row has replaced.
    Identity,
}

impl Flag {
    fn new<'a>(likeness: Likeness, others: impl Iterator<Item = &'a str>, count: usize) -> Self {
        let named: Vec<String> = others.take(MAX_NAMED).map(str::to_owned).collect();
        Self { likeness, unnamed_count: count - named.len(), named }
    }

    /// Flags a student's replaced hand-ins that bear another name: a mistyped number must not make
    /// a classmate vanish.
    pub(super) fn of_other_names(student: &Student<'_>, counting: &Entry) -> Option<Self> {
        let mut seen = BTreeSet::from([String::new(), name_key(&counting.name)]);
        let with_link = student.0.iter().filter(|entry| entry.link_count > 0);
        let names = with_link.map(|entry| &*entry.name);
        let names: Vec<&str> = names.filter(|name| seen.insert(name_key(name))).collect();
        let count = names.len();
        (count > 0).then(|| Self::new(Likeness::Identity, names.into_iter(), count))
    }
}

/// Adds the flags that compare rows with each other, in O(n log n).
pub(super) fn add_flags(rows: &mut [Row]) {
    let number = |row: &Row| row.entry.link_number().or(row.entry.number()).map(student_key);
    let mut flags = alike(rows, Likeness::Link, Row::link);
    flags.extend(alike(rows, Likeness::Number, number));
    flags.extend(alike(rows, Likeness::Moves, |row| row.judgement.as_ref()?.timing.as_ref()));
    for (index, flag) in flags {
        rows[index].flags.push(flag);
    }
}

/// Flags the rows with a link that share a key. Rows with the same link have everything in common,
/// so only [`Likeness::Link`] names them to each other.
fn alike<'a, K: Ord>(
    rows: &'a [Row],
    likeness: Likeness,
    key: impl Fn(&'a Row) -> Option<K>,
) -> Vec<(usize, Flag)> {
    let mut groups: BTreeMap<K, Vec<usize>> = BTreeMap::new();
    for (index, row) in rows.iter().enumerate().filter(|(_, row)| row.link().is_some()) {
        key(row).into_iter().for_each(|key| groups.entry(key).or_default().push(index));
    }
    let is_told = |one: &usize, other: &usize| {
        likeness != Likeness::Link && rows[*one].link() == rows[*other].link()
    };
    let mut flags = Vec::new();
    for mut group in groups.into_values() {
        group.sort_by_key(|index| rows[*index].link());
        let mut start = 0;
        for twins in group.chunk_by(is_told).filter(|twins| twins.len() < group.len()) {
            let others = group[..start].iter().chain(&group[start + twins.len()..]);
            let labels = others.map(|index| rows[*index].entry.label());
            let flag = Flag::new(likeness, labels, group.len() - twins.len());
            flags.extend(twins.iter().map(|index| (*index, flag.clone())));
            start += twins.len();
        }
    }
    flags
}
