//! Writes a Moodle archive with different hand-ins of a built-in exercise, for measuring how fast
//! it is marked: `cargo run -p lockstep-tests --example class -- NAME STUDENTS OUT.zip`.
//! NAME can also be the address of a set of problems, which every student then solves. A name such
//! as `20-sets` stands for a list of so many sets of five problems, and its link is printed.
//!
//! Each student makes one simple move, if the exercise allows one, at a time of their own. Marking
//! runs a link to its end whether or not it reaches the goal, so wrong answers cost as much as
//! right ones.

#![expect(clippy::print_stdout, reason = "a list's link is the program's output")]

use std::error::Error;
use std::fs::File;
use std::io::Write;

use lockstep_core::exercise::{Assignment, BuiltIn};
use lockstep_core::lab::{Choice, TimedChoice};
use lockstep_core::list::{List, ListHandIn, Target};
use lockstep_core::problems::{Answer, Answered, Set, Work};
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
    let sets = name.strip_suffix("-sets").map(list_of_sets).transpose()?;
    let mut archive = ZipWriter::new(File::create(path)?);
    for index in 0..students {
        let student = (2_301_140_000 + index).to_string();
        let link = match (&set, &sets, &exercise) {
            (Some(set), ..) => solved(set, &student),
            (_, Some(sets), _) => guessed(sets, &student)?,
            (.., Some(exercise)) => attempted(exercise, student, index, students),
            _ => return Err("unknown exercise".into()),
        };
        let folder = format!("Student {index}_{}_assignsubmission_onlinetext", 7_000 + index);
        archive.start_file(format!("{folder}/onlinetext.html"), SimpleFileOptions::default())?;
        write!(archive, "<html><body><p>https://example.edu/lockstep/#{link}</p></body></html>")?;
    }
    archive.finish()?;
    Ok(())
}

/// Makes `count` sets of the two kinds that are cheapest to deal, and prints their list's link.
fn list_of_sets(count: &str) -> Result<Vec<Set>, Box<dyn Error>> {
    let set = |salt: u32| Set::read(&format!("problems=commit-timeout_mesi-access_5_{salt}"))?.ok();
    let (sets, mut list) = (Vec::from_iter((0..count.parse()?).filter_map(set)), List::default());
    for set in &sets {
        list.add(Target::Problems(set.clone())).map_err(|_| "too many sets")?;
    }
    println!("#{}", list.link());
    Ok(sets)
}

/// Returns the link of a student who gives the same answer to each problem of each set.
fn guessed(sets: &[Set], student: &str) -> Result<String, Box<dyn Error>> {
    let guess = Answered { tries: 1, answer: Answer::of(0), is_right: true };
    let part = |set: &Set| set.hand_in(student, &Work(vec![guess; set.count()]));
    Ok(ListHandIn { name: String::new(), parts: sets.iter().map(part).collect() }.link()?)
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
    own.hand_in(&moves, HandIn { student, reason, setting, tries: 1, ..HandIn::default() }).encode()
}

fn a_move(own: &Assignment, index: u64, students: u64) -> Option<TimedChoice> {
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
