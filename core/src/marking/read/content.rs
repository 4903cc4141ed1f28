//! Collects the links of one submission.

use super::links::find;
use super::{Content, Link, MAX_LINKS};
use crate::exercise::student_key;

/// Tells whether the links carry more than one student number.
pub(super) fn has_several_students<'a>(links: impl IntoIterator<Item = &'a Link>) -> bool {
    let hand_ins = links.into_iter().filter_map(|it| it.scenario.as_ref().ok()?.hand_in.as_ref());
    let mut students = hand_ins.map(|hand_in| student_key(&hand_in.student));
    students.next().is_some_and(|first| students.any(|other| other != first))
}

impl Content {
    /// Returns the content of one student's text.
    pub(super) fn of_text(text: &str) -> Self {
        let is_blank = !text.contains(char::is_alphanumeric);
        let mut content = if is_blank { Self::Nothing } else { Self::NoLink };
        find(text).for_each(|found| content.add(found.link));
        content
    }

    /// Returns the links, if there are any.
    #[must_use]
    pub fn links(&self) -> &[Link] {
        match self {
            Self::Links(links) => links,
            _ => &[],
        }
    }

    /// Adds a link, unless it repeats one. A shortened copy, such as an anchor's label, repeats it.
    pub(super) fn add(&mut self, link: Link) {
        let Self::Links(links) = self else { return *self = Self::Links(vec![link]) };
        let repeats = |copy: &Link, whole: &Link| {
            copy.text == whole.text || copy.scenario.is_err() && whole.text.starts_with(&copy.text)
        };
        if links.iter().any(|known| repeats(&link, known)) {
            return;
        }
        links.retain(|known| !repeats(known, &link));
        if links.len() == MAX_LINKS {
            links.remove(0);
        }
        links.push(link);
    }

    /// Merges in another part of the same submission. Returns whether that part decides the result.
    pub(super) fn merge(&mut self, other: Self) -> bool {
        match (&*self, other) {
            (_, Self::Links(links)) => links.into_iter().for_each(|link| self.add(link)),
            (Self::Nothing, other) | (Self::NoLink, other @ Self::Unreadable(_)) => *self = other,
            _ => return false,
        }
        true
    }
}
