//! Reads `submission_metadata.yml`, which names the students in Gradescope's export.
//!
//! The file is read as a stream of events, so that no alias in it can multiply its size.

use std::collections::{BTreeMap, BTreeSet};

use yaml_rust2::parser::{Event, Parser};

use super::student::Student;
use super::{Content, MAX_SUBMISSIONS, ReadError, Source, Submission, time};

/// The name of the file.
pub(super) const FILE: &str = "submission_metadata.yml";
/// The length of the longest value that is read, in bytes.
const MAX_VALUE_BYTES: usize = 400;

/// The facts of an export's submissions, by the name of their folder or file.
#[derive(Default)]
pub(super) struct Metadata(BTreeMap<String, Facts>);

#[derive(Default)]
struct Facts {
    /// The authors. A group has several.
    students: Vec<Student>,
    created: time::Readings,
    source: Source,
}

/// A collection around the value that is being read.
enum Level {
    /// A mapping, with the key of that value if it has been read.
    Mapping(Option<String>),
    Sequence,
}

impl Metadata {
    /// Adds the facts in a file. Returns `None` if it is not YAML, or names no submission.
    pub(super) fn read(&mut self, text: &str, source: &Source) -> Option<()> {
        let (mut parser, mut path) = (Parser::new_from_str(text), Vec::new());
        let mut anchors = BTreeMap::new();
        while self.0.len() <= MAX_SUBMISSIONS {
            let scalar = match parser.next_token().ok()?.0 {
                Event::StreamEnd => return (!self.0.is_empty()).then_some(()),
                Event::MappingStart(..) => {
                    self.record(&path, "", source);
                    path.push(Level::Mapping(None));
                    continue;
                }
                Event::SequenceStart(..) => {
                    path.push(Level::Sequence);
                    continue;
                }
                Event::MappingEnd | Event::SequenceEnd => path.pop().map(|_| String::new())?,
                Event::Scalar(mut text, _, anchor, _) => {
                    text.truncate(text.floor_char_boundary(MAX_VALUE_BYTES));
                    anchors.insert(anchor, text.clone());
                    text
                }
                Event::Alias(anchor) => anchors.get(&anchor).cloned().unwrap_or_default(),
                _ => continue,
            };
            if !matches!(scalar.as_str(), "" | "~" | "null") {
                self.record(&path, &scalar, source);
            }
            if let Some(Level::Mapping(key)) = path.last_mut() {
                *key = key.is_none().then_some(scalar);
            }
        }
        None
    }

    /// Records the value at `path`. It is empty at the start of a mapping.
    fn record(&mut self, path: &[Level], value: &str, source: &Source) {
        use Level::{Mapping, Sequence};
        let [Mapping(Some(name)), Mapping(Some(field)), rest @ ..] = path else { return };
        let new = || Facts { source: source.clone(), ..Facts::default() };
        let facts = self.0.entry(name.clone()).or_insert_with(new);
        match (field.as_str(), rest, facts.students.last_mut()) {
            (":created_at", [], _) => facts.created = time::parse(value),
            (":submitters", [Sequence], _) => facts.students.push(Student::default()),
            (":submitters", [Sequence, Mapping(Some(key))], Some(student)) => match key.as_str() {
                ":name" => value.clone_into(&mut student.name),
                ":sid" => {
                    (student.number, student.is_number_stated) = (Some(value.to_owned()), true)
                }
                ":email" => student.login = Some(value.to_owned()),
                _ => {}
            },
            _ => {}
        }
    }

    /// Gives each submission to its students, and adds the students whose files are missing.
    pub(super) fn apply(&self, submissions: Vec<Submission>) -> Result<Vec<Submission>, ReadError> {
        let (mut all, mut found) = (Vec::new(), BTreeSet::new());
        for files in submissions {
            let mut parts = files.source.entry.as_deref().unwrap_or_default().split('/');
            match parts.find_map(|part| self.0.get_key_value(part)) {
                Some((name, facts)) if !facts.students.is_empty() => {
                    found.insert(name);
                    facts.add(&files, &mut all)?;
                }
                _ => all.push(files),
            }
        }
        for (_, facts) in self.0.iter().filter(|(name, _)| !found.contains(name)) {
            facts.add(
                &Student::default().submission(facts.source.clone(), Content::Nothing),
                &mut all,
            )?;
        }
        Ok(all)
    }
}

impl Facts {
    /// Adds a submission of `files` for each student.
    fn add(&self, files: &Submission, all: &mut Vec<Submission>) -> Result<(), ReadError> {
        if all.len() + self.students.len() > MAX_SUBMISSIONS {
            return Err(ReadError::TooManySubmissions);
        }
        for student in &self.students {
            let Submission { source, content, scripts, has_rival_links, has_unread_file, .. } =
                files.clone();
            let own = Submission { is_listed: true, ..student.clone().submission(source, content) };
            let mut own = [Submission { scripts, has_rival_links, has_unread_file, ..own }];
            time::assign(&mut own, &[self.created]);
            all.extend(own);
        }
        Ok(())
    }
}
