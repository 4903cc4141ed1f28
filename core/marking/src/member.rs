//! The facts that identify the author of each entry.
//!
//! A value that much of the class shares identifies nobody, whatever its heading says: the address
//! `anonymous`, an assignment's ID in each file's name, or a number that a spreadsheet has rounded.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_course::exercise::student_key;

use super::name::Name;
use super::read::{is_compact_date, is_rounding};
use super::{Entry, class_list};

/// The number of people from which a value that they share identifies nobody. Two may share one by
/// a typing error or by copying, which the lecturer should see.
const MIN_SHARERS: usize = 3;

/// An entry, and those of its facts that can identify a student.
#[derive(Clone)]
pub(super) struct Member<'a> {
    pub(super) entry: &'a Entry,
    /// The index of its file in the class.
    pub(super) file: usize,
    pub(super) name: Name,
    /// The number beside the link, as it is written.
    pub(super) given_text: Option<&'a str>,
    /// The key of that number, unless it is not taken for a student number.
    pub(super) given: Option<String>,
    /// Whether that number only looks like a student number.
    pub(super) is_number_guessed: bool,
    /// The key of the number in the link.
    pub(super) linked: Option<String>,
    /// The course ID, the email address and the username, in lower case. Only IDs of one kind can
    /// be compared.
    pub(super) ids: [Option<String>; 3],
}

/// Returns the entries of all files as members, in the order read.
pub(super) fn members(files: &[Vec<Entry>]) -> Vec<Member<'_>> {
    let entries =
        files.iter().enumerate().flat_map(|(file, it)| it.iter().map(move |it| (file, it)));
    let mut members: Vec<_> = entries.map(|(file, entry)| Member::new(entry, file)).collect();
    let names = shared(&members, |it| Some((it.name.key(), it.linked.clone()?)));
    for member in members.iter_mut().filter(|it| names.contains(&it.name.key())) {
        member.name = Name::default();
    }
    class_list::settle(&mut members);
    drop_unlikely_numbers(&mut members, files);
    for kind in 0..3 {
        let ids = shared(&members, |it| Some((it.ids[kind].clone()?, it.person()?)));
        members.iter_mut().for_each(|it| _ = it.ids[kind].take_if(|id| ids.contains(id)));
    }
    members
}

impl<'a> Member<'a> {
    fn new(entry: &'a Entry, file: usize) -> Self {
        let [id, login] = [&entry.id, &entry.login].map(|it| it.as_deref().map(str::to_lowercase));
        let is_email = |text: &String| text.contains('@');
        let email = login.clone().filter(is_email).or(id.clone().filter(is_email));
        let course = id.filter(|id| !is_email(id) && Some(id) != login.as_ref());
        Self {
            entry,
            file,
            name: Name::new(&entry.name),
            given_text: entry.given_number.as_deref(),
            given: entry.given_number.as_deref().map(student_key),
            is_number_guessed: entry.is_number_guessed,
            linked: entry.link_number().map(student_key),
            ids: [course, email, login.filter(|login| !is_email(login))],
        }
    }

    pub(super) fn set_number(&mut self, number: Option<&'a str>) {
        (self.given_text, self.given) = (number, number.map(student_key));
    }

    /// Returns the key of the given number, if this is a line of a class list.
    pub(super) fn listed_number(&self) -> Option<&str> {
        self.given.as_deref().filter(|_| self.entry.is_listed)
    }

    /// Returns the number beside the link, if it is not taken for a student number.
    pub(super) fn ignored_number(&self) -> Option<&'a str> {
        self.given_text.filter(|_| self.given.is_none())
    }

    /// Returns the given number, or else the link's.
    pub(super) fn number(&self) -> Option<&String> {
        self.given.as_ref().or(self.linked.as_ref())
    }

    /// Returns a text that tells this author from others, as far as a name or a number can.
    fn person(&self) -> Option<String> {
        let name = Some(self.name.key()).filter(|name| !name.is_empty());
        name.or_else(|| self.linked.clone()).or_else(|| self.given.clone())
    }

    /// Tells whether only the link says whose hand-in this is.
    pub(super) fn is_bare(&self) -> bool {
        self.name.is_unknown() && self.given.is_none() && self.ids.iter().all(Option::is_none)
    }
}

/// Returns the values that too many people share. `pair` gives a member's value and its person.
fn shared(
    members: &[Member<'_>],
    pair: impl Fn(&Member<'_>) -> Option<(String, String)>,
) -> BTreeSet<String> {
    let pairs = Vec::from_iter(members.iter().filter_map(pair).collect::<BTreeSet<_>>());
    let groups = pairs.chunk_by(|(one, _), (other, _)| one == other);
    groups.filter(|group| group.len() >= MIN_SHARERS).map(|group| group[0].0.clone()).collect()
}

/// Drops the given numbers that differ from their links' and are probably no student numbers, so
/// that they neither join two students nor fail one.
fn drop_unlikely_numbers(members: &mut [Member<'_>], files: &[Vec<Entry>]) {
    let mut void = shared(members, |it| Some((it.given.clone()?, it.person()?)));
    // The files that hold one hand-in each are judged together.
    let origin = |member: &Member<'_>| Some(member.file).filter(|file| files[*file].len() > 1);
    let mut guesses: BTreeMap<_, (usize, usize)> = BTreeMap::new();
    for member in members.iter() {
        let Some((given, linked)) = member.given.as_ref().zip(member.linked.as_ref()) else {
            continue;
        };
        void.extend(is_rounding(given, linked).then(|| given.clone()));
        if member.is_number_guessed {
            let (right, wrong) = guesses.entry(origin(member)).or_default();
            *(if given == linked { right } else { wrong }) += 1;
        }
    }
    for member in members {
        let (right, wrong) = guesses.get(&origin(member)).copied().unwrap_or_default();
        let (linked, is_guessed) = (member.linked.as_ref(), member.is_number_guessed);
        let is_bad_guess = |given: &String| {
            right == 0 && wrong > 1
                || is_compact_date(given) && (linked.is_some() || right == 0)
                || linked.is_some_and(|linked| linked.len().abs_diff(given.len()) > 1)
        };
        member.given.take_if(|given| {
            Some(&*given) != linked && (void.contains(given) || is_guessed && is_bad_guess(given))
        });
    }
}
