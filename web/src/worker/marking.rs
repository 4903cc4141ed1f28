//! The web worker's part of marking: it reads files, runs links and writes the CSV.
//!
//! Every job is short, so the page stops marking by sending no further one. Answers are
//! [packed](pack).

use lockstep_core::exercise::Assignment;
use lockstep_core::marking::read::{
    Correction, Layout, ReadError, Reading, read_file, read_folder,
};
use lockstep_core::marking::{Entry, Judgement, Table, exercise_in, matching_built_in};
use lockstep_core::scenario::Scenario;
use serde::{Deserialize, Serialize};

use super::futures::{pack, unpack};

/// A step of marking. Exercises are given by their links.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Job {
    /// Read a scenario file; the answer is its link.
    ReadExercise(Vec<u8>),
    /// Read hand-ins, by their packed [`Upload`] and bytes; the answer is their [`Contents`].
    Read(String, Vec<u8>),
    /// Read them again, with other columns.
    Reread(String, Vec<u8>),
    /// Find the built-in exercise that these links answer; the answer is its name, or empty.
    Propose(Vec<String>),
    /// Run links against an exercise; the answer is a list with a [`Judgement`] for each.
    Judge(String, Vec<String>),
    /// Write the table of an exercise and a packed class; the answer is the CSV.
    Export(String, String),
}

/// A file or folder of hand-ins, without its bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Upload {
    /// The name.
    pub name: String,
    /// For a folder, the path and size of each file. Their bytes follow one another.
    pub paths: Option<Vec<(String, usize)>>,
    /// The lecturer's choice of columns.
    pub corrections: Vec<Correction>,
}

/// The contents of a file that was given as hand-ins.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Contents {
    /// Hand-ins, and the columns that were taken of each table.
    Entries(Vec<Entry>, Vec<Layout>),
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
            Self::Read(upload, _) | Self::Reread(upload, _) => {
                (vec!["marking", "read", upload], &[])
            }
            Self::Propose(links) => (vec!["marking", "propose"], links),
            Self::Judge(exercise, links) => (vec!["marking", "judge", exercise], links),
            Self::Export(exercise, class) => (vec!["marking", "export", exercise, class], &[]),
        };
        start.into_iter().chain(links.iter().map(String::as_str)).collect()
    }

    /// Returns the bytes of the file to be read.
    pub(super) fn file(&self) -> Option<&[u8]> {
        match self {
            Self::ReadExercise(bytes) | Self::Read(_, bytes) | Self::Reread(_, bytes) => {
                Some(bytes)
            }
            _ => None,
        }
    }
}

/// Does a job, given by its parts after the first. Returns `None` if they name no job.
pub(super) fn answer(parts: &[&str], file: Vec<u8>) -> Option<String> {
    let exercise = |link| Assignment::new(&Scenario::decode(link).ok()?).ok();
    Some(match *parts {
        ["read", upload] => pack(&contents(&unpack(upload)?, file)?),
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

fn contents(Upload { name, paths, corrections }: &Upload, bytes: Vec<u8>) -> Option<Contents> {
    let reading = match paths {
        None => read_file(name, &bytes, corrections),
        Some(paths) => {
            let mut rest = &bytes[..];
            let files = paths.iter().map(|(path, len)| Some((&**path, rest.split_off(..*len)?)));
            read_folder(name, &files.collect::<Option<Vec<_>>>()?, corrections)
        }
    };
    Some(match (Scenario::from_bytes(bytes), reading) {
        (Ok(scenario), _) if exercise_in(&scenario).is_ok() => {
            Contents::Exercise(scenario.encode())
        }
        (_, Ok(Reading { submissions, layouts })) => {
            Contents::Entries(submissions.into_iter().map(Entry::from).collect(), layouts)
        }
        (_, Err(error)) => Contents::Refused(error),
    })
}
