//! Writes a Moodle archive with different hand-ins of a built-in exercise, for measuring how fast
//! it is marked: `cargo run -p lockstep-tests --example class -- NAME STUDENTS OUT.zip`.
//! NAME can also be the address of a set of problems, which every student then solves.
//!
//! Each student makes one simple move, if the exercise allows one, at a time of their own. Marking
//! runs a link to its end whether or not it reaches the goal, so wrong answers cost as much as
//! right ones.

use std::error::Error;
use std::fs::File;
use std::io::Write;

use lockstep_core::exercise::{Assignment, BuiltIn};
use lockstep_core::lab::{Choice, Timed};
use lockstep_core::problems::{Set, Work};
use lockstep_core::scenario::exercise::{HandIn, MoveKind};
use lockstep_core::sim::time::{MILLISECOND_US, Moment};
use lockstep_core::words::English;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [name, students, path] = arguments.as_slice() else {
        return Err("usage: class NAME STUDENTS OUT.zip".into());
    };
    let students: u64 = students.parse()?;
    let set = Set::read(name).transpose()?;
    let exercise = BuiltIn::named(name).map(BuiltIn::assignment);
    let mut archive = ZipWriter::new(File::create(path)?);
    for index in 0..students {
        let student = (2_301_140_000 + index).to_string();
        let link = match (&set, &exercise) {
            (Some(set), _) => solved(set, &student),
            (_, Some(exercise)) => attempted(exercise, student, index, students),
            _ => return Err("unknown exercise".into()),
        };
        let folder = format!("Student {index}_{}_assignsubmission_onlinetext", 7_000 + index);
        archive.start_file(format!("{folder}/onlinetext.html"), SimpleFileOptions::default())?;
        write!(archive, "<html><body><p>https://example.edu/lockstep/#{link}</p></body></html>")?;
    }
    archive.finish()?;
    Ok(())
}

/// Returns the link of a student who answers each problem right.
fn solved(set: &Set, student: &str) -> String {
    let mut work = Work::default();
    for place in 0..set.count() {
        work.add(set.problem(student, place, 0).deal(None, English).right, true);
    }
    set.hand_in(student, &work).encode()
}

/// Returns the link of a student who makes one move.
fn attempted(exercise: &Assignment, student: String, index: u64, students: u64) -> String {
    let own = exercise.for_student(&student);
    let (setting, reason) = (own.settings().first().copied(), "It seemed right.".to_owned());
    let moves = Vec::from_iter(a_move(&own, index, students));
    own.hand_in(&moves, HandIn { student, reason, setting, tries: 1, answers: None }).encode()
}

fn a_move(own: &Assignment, index: u64, students: u64) -> Option<Timed> {
    let allow = &own.exercise().allow;
    let choice = allow.moves.iter().find_map(|permission| {
        let nodes = own.nodes(permission);
        match (&permission.kind, nodes.split_first()?) {
            (MoveKind::Crash, (node, _)) => Some(Choice::Crash(*node)),
            (MoveKind::Pause, (node, _)) => Some(Choice::Pause(*node)),
            (MoveKind::Partition, (node, others)) => {
                Some(Choice::Partition(vec![vec![*node], others.to_vec()]))
            }
            _ => None,
        }
    })?;
    let span_ms = (own.start().until_us - allow.from_us) / MILLISECOND_US;
    Some((Moment::before(allow.from_us + span_ms * index / students * MILLISECOND_US), choice))
}
