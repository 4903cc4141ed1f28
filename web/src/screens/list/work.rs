//! A student's stored work on a list's tasks, and the link that hands it in.
//!
//! The list keeps no work of its own. It reads what the exercises and the editor have stored, so
//! work done outside the list counts too. This code is in the classroom chunk.

use lockstep_core::exercise::Assignment;
use lockstep_core::lab::declared::Program;
use lockstep_core::list::{List, ListHandIn, Target};
use lockstep_core::marking::code_hand_in;
use lockstep_core::problems::{self, Set};
use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::scenario::{Problem, Scenario};

use crate::screens::exercise::kept;

/// The state of reading a student's work.
#[derive(Debug)]
pub(crate) enum Gathering {
    /// The work must be read again.
    Stale,
    /// The read has been requested from the browser.
    Asked,
    /// The stored text of each task has arrived, but is not yet judged.
    Read(Vec<String>),
    Ready(Gathered),
}

/// A student's work on all tasks.
#[derive(Debug)]
pub(crate) struct Gathered {
    /// The item index and the work of each task.
    pub(super) works: Vec<(usize, Work)>,
    /// The hand-in link, or `None` if there is no work.
    pub(super) link: Option<Result<String, Problem>>,
}

/// A student's work on one task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Work {
    NotStarted,
    Moves {
        is_reached: bool,
        is_explained: bool,
    },
    Code {
        lines: usize,
    },
    /// The code is longer than a link may hold.
    LongCode,
    Problems {
        right: usize,
        count: usize,
        tries: u16,
    },
}

/// The storage key of a task's work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Key {
    /// The record of attempts with this name.
    Attempts(String),
    /// The draft for the challenge with this name.
    Code(&'static str),
}

/// Returns a student's variant of an exercise. The exercise's lab must be loaded.
fn variant(target: &Target, student: &str) -> Option<Assignment> {
    Some(Assignment::new(&target.untranslated_exercise()?).ok()?.for_student(student))
}

/// Returns the key of each task.
pub(crate) fn keys(list: &List, student: &str) -> Vec<Key> {
    let key = |target: &Target| match target {
        Target::Challenge(challenge) => Key::Code(challenge.name()),
        _ => {
            let name = variant(target, student).map(|it| kept::record_name(&it, student));
            Key::Attempts(name.unwrap_or_default())
        }
    };
    list.tasks().map(|(_, item)| key(&item.target)).collect()
}

/// Judges the stored text of each task, or its `answers`, and builds the link. The history checkers
/// must be loaded.
pub(crate) fn gather(
    list: &List,
    student: &str,
    texts: &[String],
    answers: &dyn Fn(&Set) -> problems::Work,
) -> Gathered {
    let (mut works, mut parts) = (Vec::new(), Vec::new());
    for ((index, item), text) in list.tasks().zip(texts) {
        let (work, part) = match &item.target {
            Target::Problems(set) => assess_answers(set, student, &answers(set)),
            target => assess(target, student, text),
        };
        works.push((index, work));
        parts.extend(part);
    }
    let link = (!parts.is_empty()).then(|| ListHandIn { name: list.name.clone(), parts }.link());
    Gathered { works, link }
}

fn assess_answers(set: &Set, student: &str, work: &problems::Work) -> (Work, Option<Scenario>) {
    match work.tries() {
        0 => (Work::NotStarted, None),
        tries => {
            let (right, count) = (work.next().0, set.count());
            (Work::Problems { right, count, tries }, Some(set.hand_in(student, work)))
        }
    }
}

fn assess(target: &Target, student: &str, text: &str) -> (Work, Option<Scenario>) {
    let own = HandIn { student: student.to_owned(), ..HandIn::default() };
    if let Target::Challenge(challenge) = target {
        let program = Program::new(text);
        return match program.check() {
            _ if text.trim().is_empty() || text == challenge.starter() => (Work::NotStarted, None),
            Ok(()) => {
                let lines = text.lines().count();
                (Work::Code { lines }, Some(code_hand_in(*challenge, program, own)))
            }
            Err(_) => (Work::LongCode, None),
        };
    }
    let stored = variant(target, student).and_then(|it| Some((kept::last_attempt(text, &it)?, it)));
    let Some(((attempt, stored), variant)) = stored else { return (Work::NotStarted, None) };
    let is_reached = variant.check(&attempt).is_ok()
        && variant.judge(&attempt).is_ok_and(|verdict| verdict.is_reached());
    let is_explained = !stored.reason.trim().is_empty();
    let part = variant.hand_in(&attempt.moves, HandIn { student: own.student, ..stored });
    (Work::Moves { is_reached, is_explained }, Some(part))
}

impl Gathering {
    pub(super) const fn ready(&self) -> Option<&Gathered> {
        if let Self::Ready(gathered) = self { Some(gathered) } else { None }
    }

    /// Returns the work on the item with this index, once it is known.
    pub(super) fn work(&self, index: usize) -> Option<Work> {
        self.ready()?.works.iter().find(|(other, _)| *other == index).map(|(_, work)| *work)
    }

    /// Returns the link that hands the work in, if there is one.
    pub(super) fn link(&self) -> Option<&str> {
        self.ready()?.link.as_ref()?.as_deref().ok()
    }
}
