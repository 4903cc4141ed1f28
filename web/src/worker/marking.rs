//! The web worker's part of marking: it reads files, runs links and writes the CSV.
//!
//! Every job is short, so the page stops marking by sending no further one. Answers are
//! [packed](pack).

use lockstep_core::exercise::Assignment;
use lockstep_core::marking::read::{ReadError, read};
use lockstep_core::marking::{Entry, Judgement, Table, exercise_in, matching_built_in};
use lockstep_core::scenario::Scenario;
use serde::{Deserialize, Serialize};

use super::futures::{pack, unpack};

/// A step of marking. Exercises are given by their links.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Job {
    /// Read a scenario file; the answer is its link.
    ReadExercise(Vec<u8>),
    /// Read a file of hand-ins, by its name and bytes; the answer is its [`Contents`].
    Read(String, Vec<u8>),
    /// Find the built-in exercise that these links answer; the answer is its name, or empty.
    Propose(Vec<String>),
    /// Run links against an exercise; the answer is a list with a [`Judgement`] for each.
    Judge(String, Vec<String>),
    /// Write the table of an exercise and a packed class; the answer is the CSV.
    Export(String, String),
}

/// The contents of a file that was given as hand-ins.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Contents {
    /// Hand-ins.
    Entries(Vec<Entry>),
    /// A lecturer's exercise, by its link.
    Exercise(String),
    /// Nothing that can be marked.
    Refused(ReadError),
}

impl Job {
    /// Returns the job as the strings of an [`Errand`](super::Errand).
    pub(super) fn parts(&self) -> Vec<&str> {
        let (start, links): (Vec<&str>, &[String]) = match self {
            Self::ReadExercise(_) => (vec!["read"], &[]),
            Self::Read(name, _) => (vec!["marking", "read", name], &[]),
            Self::Propose(links) => (vec!["marking", "propose"], links),
            Self::Judge(exercise, links) => (vec!["marking", "judge", exercise], links),
            Self::Export(exercise, class) => (vec!["marking", "export", exercise, class], &[]),
        };
        start.into_iter().chain(links.iter().map(String::as_str)).collect()
    }

    /// Returns the bytes of the file to be read.
    pub(super) fn file(&self) -> Option<&[u8]> {
        match self {
            Self::ReadExercise(bytes) | Self::Read(_, bytes) => Some(bytes),
            _ => None,
        }
    }
}

/// Does a job, given by its parts after the first. Returns `None` if they name no job.
pub(super) fn answer(parts: &[&str], file: Vec<u8>) -> Option<String> {
    let exercise = |link| Assignment::new(&Scenario::decode(link).ok()?).ok();
    Some(match *parts {
        ["read", name] => pack(&contents(name, file)),
        ["propose", ref links @ ..] => matching_built_in(links).map_or("", |it| it.name).to_owned(),
        ["judge", link, ref links @ ..] => {
            let exercise = exercise(link)?;
            pack(&Vec::from_iter(links.iter().map(|link| Judgement::new(&exercise, link))))
        }
        ["export", link, class] => {
            let exercise = exercise(link)?;
            Table::new(&exercise, &unpack(class)?).to_csv(&exercise)
        }
        _ => return None,
    })
}

fn contents(name: &str, file: Vec<u8>) -> Contents {
    let submissions = read(name, &file);
    match (Scenario::from_bytes(file), submissions) {
        (Ok(scenario), _) if exercise_in(&scenario).is_ok() => {
            Contents::Exercise(scenario.encode())
        }
        (_, Ok(found)) => Contents::Entries(found.into_iter().map(Entry::from).collect()),
        (_, Err(error)) => Contents::Refused(error),
    }
}
