//! Whether the number in a link is its author's. Only a class list can tell: a student who invents
//! a number for the link can type the same one into a form.

use std::collections::BTreeSet;

use lockstep_course::exercise::student_key;

use super::member::Member;
use super::name::Relation;
use super::student::Student;
use super::{Doubt, Entry};

/// The result of looking up a link's number in the class lists. Of a list's tasks, the greatest
/// describes the row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verification {
    /// There is no link, or it has no number.
    NoNumber,
    /// A class list gives the number to the link's author.
    Verified,
    /// No class list has numbers.
    NoClassList,
    /// The number is listed, but no name or ID shows who has handed the link in.
    AuthorUnknown,
    /// The number is on no class list.
    Unlisted,
    /// The number is listed for somebody else.
    Foreign,
}

impl Verification {
    /// Tells whether the number is known to be its author's; `None` if there is no number.
    #[must_use]
    pub fn is_verified(self) -> Option<bool> {
        (self != Self::NoNumber).then_some(self == Self::Verified)
    }

    /// Returns the doubt that this casts on a row.
    pub(super) const fn doubt(self) -> Option<Doubt> {
        match self {
            Self::Unlisted => Some(Doubt::Unlisted),
            Self::Foreign => Some(Doubt::ListedForAnother),
            _ => None,
        }
    }
}

/// The keys of the numbers on all class lists.
pub(super) struct Roll<'a>(BTreeSet<&'a str>);

impl<'a> Roll<'a> {
    pub(super) fn new(students: &'a [Student<'_>]) -> Self {
        Self(students.iter().flat_map(|it| &it.0).filter_map(Member::listed_number).collect())
    }

    /// Looks up the number of the link that counts, which is in the student's merged `entry`.
    pub(super) fn verify(&self, student: &Student<'_>, entry: &Entry) -> Verification {
        let Some(number) = entry.link_number().map(student_key) else {
            return Verification::NoNumber;
        };
        let lines = || student.0.iter().filter(|it| it.listed_number().is_some());
        let own = lines().find(|line| line.listed_number() == Some(&number));
        match own {
            _ if self.0.is_empty() => Verification::NoClassList,
            Some(line) if is_author(line, student, &number) => Verification::Verified,
            Some(_) => Verification::AuthorUnknown,
            None if self.0.contains(&*number) => Verification::Foreign,
            None => Verification::Unlisted,
        }
    }
}

/// Tells whether more than the number ties a class list's line to the hand-ins with that number.
fn is_author(line: &Member<'_>, student: &Student<'_>, number: &str) -> bool {
    let is_same = |other: &Member<'_>| {
        matches!(line.name.relation(&other.name), Relation::Same | Relation::Short)
            || line.ids.iter().zip(&other.ids).any(|(one, other)| one.is_some() && one == other)
    };
    let has_number = |member: &&Member<'_>| {
        let mut numbers = member.entry.claims().filter_map(|claim| claim.number.as_deref());
        numbers.any(|it| student_key(it) == number)
    };
    student.0.iter().filter(has_number).any(is_same)
}
