//! Likenesses between rows, and doubts about one. A flag states a fact; it does not say who copied,
//! or that anybody did.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_course::exercise::student_key;

use super::name::{Name, Relation};
use super::student::Student;
use super::{Entry, Row};

/// The most students that a flag names.
const MAX_NAMED: usize = 3;
/// The fewest letters and digits of an explanation that two students do not write by chance.
const MIN_REASON_CHARS: usize = 30;
/// The most rows with one name or ID that are compared. A value that more share says nothing.
const MAX_NAMESAKES: usize = 4;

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
    /// Row `same link` of `fields/flags`: Another row has the same link.
    Link,
    /// Row `same student number` of `fields/flags`: Another row has this number in a different
    /// link.
    Number,
    /// Row `same moves` of `fields/flags`: Another link has the same kinds of moves at the same
    /// microseconds. This is not flagged if all are at whole milliseconds, at the earliest allowed
    /// time or at a time of the script.
    Moves,
    /// Row `replaces a hand-in` of `fields/flags`: This row has replaced a hand-in with its ID or
    /// number, but under another name.
    Identity,
    /// Row `same explanation` of `fields/flags`: Another link has the same 30 or more letters and
    /// digits, apart from case and punctuation.
    Reason,
    /// Row `same ID or address` of `fields/flags`: Another row has this course ID, email address or
    /// username, but other facts keep the two apart.
    Id,
    /// Row `same name` of `fields/flags`: Another row has this name, and nothing shows whether it
    /// is the same student's.
    Name,
    /// Row `includes an entry` of `fields/flags`: This row includes an entry without a link that
    /// has its ID or number, but another name.
    Listing,
    /// Row `same code` of `fields/flags`: Another row's code differs only in white space, and is
    /// not the starter. Renaming a variable defeats this.
    Code,
}

/// A reason to doubt that a row has the student's own best link, or to doubt its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// Row `several student numbers` of `fields/flags`: One hand-in has links for several numbers;
    /// or several hand-ins have, and no file says which number is the student's.
    SeveralStudents,
    /// Row `different links` of `fields/flags`: Several of a hand-in's cells or files have
    /// different links or scripts for one task.
    RivalLinks,
    /// Row `no time shows which hand-in is the last` of `fields/flags`: The times of the student's
    /// hand-ins are missing, equal or ambiguous, and they fail in different ways. The last one read
    /// counts.
    Order,
    /// Row `link without a name` of `fields/flags`: Such a link has replaced a named hand-in with
    /// its number.
    Unnamed,
    /// Row `file that is not read` of `fields/flags`: The link that counts misses the goal, and a
    /// PDF or picture is not known to be earlier.
    Unread,
    /// Row `made for another student number` of `fields/flags`: The code was handed in with another
    /// number than the one beside its link.
    OtherNumber,
    /// Row `not fully understood` of `fields/flags`: A date has an unknown or guessed part, and the
    /// hand-ins fail in different ways. The likelier one counts.
    GuessedDate,
    /// Row `only the old test` of `fields/flags`: The code passes an old version of the test, and
    /// fails a newer one. To find this, marking also tests failing code with version 1 or, if you
    /// have chosen an old version, passing code with the newest.
    OnlyOldTest,
    /// Row `damaged link may be later` of `fields/flags`: The link that counts misses the goal, and
    /// a damaged one is not known to be earlier.
    Damaged,
    /// Row `on no class list` of `fields/flags`: A class list has numbers, but not the link's.
    Unlisted,
    /// Row `number to somebody else` of `fields/flags`: A class list gives the link's number to
    /// another student.
    ListedForAnother,
}

impl Flag {
    fn new<'a>(likeness: Likeness, others: impl Iterator<Item = &'a str>, count: usize) -> Self {
        let named: Vec<String> = others.take(MAX_NAMED).map(str::to_owned).collect();
        Self { likeness, unnamed_count: count - named.len(), named }
    }

    /// Flags a student's entries that bear another name: a mistyped number must not make a
    /// classmate vanish.
    pub(super) fn of_other_names(student: &Student<'_>, counting: &Entry) -> Vec<Self> {
        let (own, mut seen) = (Name::new(&counting.name), BTreeSet::new());
        let mut flag = |likeness| {
            let others = student.0.iter().filter(|member| {
                let has_link = member.entry.link_count > 0;
                let is_other = match own.relation(&member.name) {
                    Relation::Different => true,
                    Relation::Short => has_link,
                    Relation::Same | Relation::Unknown => false,
                };
                is_other
                    && has_link == (likeness == Likeness::Identity)
                    && seen.insert(member.name.key())
            });
            let names = Vec::from_iter(others.map(|member| &*member.entry.name));
            (!names.is_empty()).then(|| Self::new(likeness, names.iter().copied(), names.len()))
        };
        [Likeness::Identity, Likeness::Listing].into_iter().filter_map(&mut flag).collect()
    }
}

/// Adds the flags that compare rows with each other, in O(n log n). Each row is that of the student
/// with the same index.
pub(super) fn add_flags(rows: &mut [Row], students: &[Student<'_>]) {
    let number = |row: &Row| row.entry.link_number().or(row.entry.number()).map(student_key);
    let mut flags = alike(rows, Likeness::Link, compared_link);
    flags.extend(alike(rows, Likeness::Code, |row| row.code()?.fingerprint));
    flags.extend(alike(rows, Likeness::Number, number));
    flags.extend(alike(rows, Likeness::Moves, |row| row.judgement.as_ref()?.timing.as_ref()));
    flags.extend(alike(rows, Likeness::Reason, reason_key));
    flags.extend(unjoined(rows, students));
    for (index, flag) in flags {
        rows[index].flags.push(flag);
    }
}

/// Returns a row's link, unless it holds tested code: that may have come as a file, and has a flag
/// of its own.
fn compared_link(row: &Row) -> Option<&str> {
    row.link().filter(|_| row.code().is_none())
}

/// Returns the letters and digits of an explanation in lower case, unless it is short.
fn reason_key(row: &Row) -> Option<String> {
    let written = row.answer().filter(|it| it.is_written).map(|it| &it.text);
    let reason = written.unwrap_or(&row.entry.claim.as_ref().ok()?.reason).to_lowercase();
    let letters = reason.chars().filter(|letter| letter.is_alphanumeric());
    (letters.clone().count() >= MIN_REASON_CHARS).then(|| letters.collect())
}

/// Flags the rows that may be one student's, although they were not joined.
fn unjoined(rows: &[Row], students: &[Student<'_>]) -> Vec<(usize, Flag)> {
    let ids = Vec::from_iter(students.iter().map(Student::ids));
    // The key is an ID after its kind, or a name.
    let mut groups: BTreeMap<(Option<usize>, String), Vec<usize>> = BTreeMap::new();
    for (index, student) in students.iter().enumerate() {
        let own_ids = ids[index].iter().enumerate();
        let own_ids = own_ids.filter_map(|(kind, id)| Some((Some(kind), (*id)?.to_owned())));
        let name = student.0.iter().find(|member| !member.name.is_unknown());
        for key in own_ids.chain(name.map(|member| (None, member.name.key()))) {
            groups.entry(key).or_default().push(index);
        }
    }
    let are_two = |one: usize, other: usize| {
        let differ = |(one, other): (Option<&str>, Option<&str>)| {
            one.zip(other).is_some_and(|(one, other)| one != other)
        };
        let [own, others] = [one, other].map(|index| rows[index].entry.given_number.as_deref());
        ids[one].into_iter().zip(ids[other]).chain([(own, others)]).any(differ)
    };
    let mut flags = Vec::new();
    for ((kind, _), group) in groups.iter().filter(|(_, group)| group.len() <= MAX_NAMESAKES) {
        let likeness = if kind.is_some() { Likeness::Id } else { Likeness::Name };
        for &index in group {
            let is_alike =
                |other: &&usize| **other != index && (kind.is_some() || !are_two(index, **other));
            // Namesakes are told apart by where they were found.
            let label = |entry: &'_ Entry| {
                if kind.is_some() { entry.label().to_owned() } else { entry.source.clone() }
            };
            let others =
                Vec::from_iter(group.iter().filter(is_alike).map(|it| label(&rows[*it].entry)));
            let flag = Flag::new(likeness, others.iter().map(String::as_str), others.len());
            flags.extend((!others.is_empty()).then_some((index, flag)));
        }
    }
    flags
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
        let link = compared_link(&rows[*one]);
        likeness != Likeness::Link && link.is_some() && link == rows[*other].link()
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
