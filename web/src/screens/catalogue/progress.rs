//! The reader's progress: which stories they have seen to the end, and how their guesses went.
//!
//! Progress is a list of records, which the browser stores as one line: `split-vote` for a story
//! that was seen, and `split-vote:2=right` or `split-vote:2=wrong` for the latest guess at a step.
//! `exercise:split-vote` is a solved exercise, and `problem:raft-vote=right` the latest answer to a
//! kind of problem. `answers:…` holds one student's work on a lecturer's set.
//! Records of unknown stories are kept, because another version of the page may have written them.

use std::collections::BTreeSet;

use lockstep_core::exercise::student_key;
use lockstep_core::problems::{Kind, Set, Work};
use lockstep_core::scenario::gallery::{ShortLink, Story};
use lockstep_core::sim::digest::Digest;

use crate::screens::story::Telling;
use crate::shared::run::Run;

const EXERCISE: &str = "exercise:";
const RIGHT: &str = "=right";
const WRONG: &str = "=wrong";

/// The records of one reader.
#[derive(Clone, Debug, Default)]
pub struct Progress {
    records: Vec<String>,
}

/// The progress in some stories.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Score {
    /// The number of stories that were seen to the end.
    pub(crate) seen: usize,
    /// The number of questions with a guess.
    pub(crate) guesses: usize,
    /// The number of questions whose latest guess was right.
    pub(crate) right: usize,
}

/// Returns the part of a record that says which story or question it is about.
fn subject(record: &str) -> &str {
    record.split('=').next().unwrap_or(record)
}

/// Returns the record of an answer at a story's step, whose `number` counts from 1.
fn answer_record(name: &str, number: usize, is_right: bool) -> String {
    format!("{name}:{number}{}", if is_right { RIGHT } else { WRONG })
}

/// Returns the subject of a student's work on a set.
fn work_subject(set: &Set, student: &str) -> String {
    let mut digest = Digest::new();
    digest.text(&set.to_string());
    digest.text(&student_key(student));
    format!("answers:{:x}", digest.value())
}

impl Progress {
    /// Adds the records of a stored line. Each replaces an earlier one on the same subject.
    pub(crate) fn add(&mut self, line: &str) {
        for record in line.split_whitespace() {
            self.records.retain(|other| subject(other) != subject(record));
            self.records.push(record.to_owned());
        }
    }

    /// Adds those records of a line whose subject has none yet.
    pub(crate) fn add_missing(&mut self, line: &str) {
        let mut known: BTreeSet<String> =
            self.records.iter().map(|it| subject(it).into()).collect();
        let missing = line.split_whitespace().filter(|record| known.insert(subject(record).into()));
        self.records.extend(missing.map(str::to_owned));
    }

    /// Returns the line to be stored.
    pub(crate) fn line(&self) -> String {
        self.records.join(" ")
    }

    /// Records what the reader has reached in a built-in story. Returns the new records as a line.
    pub(crate) fn observe(&mut self, telling: &Telling, run: &Run) -> Option<String> {
        let is_moving = run.player.way().is_some() || run.session.is_travelling();
        if is_moving || telling.branch != 0 || telling.is_left(run) {
            return None;
        }
        let (name, step) = (telling.of_gallery(run)?.name(), telling.step(run)?);
        let guess = telling.verdict.as_ref().filter(|verdict| !verdict.said.is_empty());
        let is_at_step = telling.moment_of(run, step) == Some(run.scene.moment);
        let guess = guess.filter(|_| is_at_step).map(|verdict| {
            // A verdict appears at the step after its question, unless no step follows.
            let number = if telling.answered == Some(step) { step + 1 } else { step };
            answer_record(name, number, verdict.said == verdict.found)
        });
        let seen = telling.is_at_end(run).then(|| name.to_owned());
        let records = guess.into_iter().chain(seen);
        let new: Vec<_> = records.filter(|record| !self.records.contains(record)).collect();
        let line = Some(new.join(" ")).filter(|line| !line.is_empty())?;
        self.add(&line);
        Some(line)
    }

    /// Records an answer that was given outside its story. Returns the new record.
    pub(crate) fn answer(&mut self, question: ShortLink, is_right: bool) -> String {
        let record = answer_record(question.story.name(), question.step + 1, is_right);
        self.add(&record);
        record
    }

    /// Tells whether the latest answer to a question was right; `None` if there was none.
    pub(crate) fn was_right(&self, question: ShortLink) -> Option<bool> {
        let right = answer_record(question.story.name(), question.step + 1, true);
        let asked = subject(&right);
        let found = self.records.iter().find(|record| subject(record) == asked)?;
        Some(*found == right)
    }

    /// Records the answer to a problem. Returns the new record.
    pub(crate) fn answer_problem(&mut self, kind: Kind, is_right: bool) -> String {
        let record = format!("problem:{}{}", kind.name(), if is_right { RIGHT } else { WRONG });
        self.add(&record);
        record
    }

    /// Tells whether the latest answer to a kind of problem was right; `None` if there was none.
    pub(crate) fn was_problem_right(&self, kind: Kind) -> Option<bool> {
        Some(self.rest(&format!("problem:{}", kind.name()))? == RIGHT)
    }

    /// Returns a student's work on a set.
    pub(crate) fn work(&self, set: &Set, student: &str) -> Work {
        Work::read(
            self.rest(&work_subject(set, student)).unwrap_or_default().trim_start_matches('='),
        )
    }

    /// Records a student's work on a set. Returns the new record.
    pub(crate) fn keep_work(&mut self, set: &Set, student: &str, work: &Work) -> String {
        let record = format!("{}={work}", work_subject(set, student));
        self.add(&record);
        record
    }

    /// Returns all that follows the subject in its record.
    fn rest(&self, wanted: &str) -> Option<&str> {
        self.records.iter().find(|record| subject(record) == wanted).map(|it| &it[wanted.len()..])
    }

    /// Records that an exercise is solved. Returns the record if it is new.
    pub(crate) fn solve(&mut self, name: &str) -> Option<String> {
        let record = (!self.is_solved(name)).then(|| format!("{EXERCISE}{name}"))?;
        self.add(&record);
        Some(record)
    }

    pub(crate) fn is_solved(&self, name: &str) -> bool {
        self.records.iter().any(|record| record.strip_prefix(EXERCISE) == Some(name))
    }

    /// Adds up the progress in `stories`.
    pub(crate) fn score(&self, stories: impl IntoIterator<Item = Story>) -> Score {
        let mut score = Score::default();
        for story in stories {
            for rest in self.records.iter().filter_map(|record| record.strip_prefix(story.name())) {
                let is_guess = rest.starts_with(':');
                score.seen += usize::from(rest.is_empty());
                score.guesses += usize::from(is_guess);
                score.right += usize::from(is_guess && rest.ends_with(RIGHT));
            }
        }
        score
    }
}
