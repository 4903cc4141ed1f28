//! The built-in exercises' files, and the links that the program holds in their place.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use lockstep_core::exercise::{Assignment, BuiltIn};
use lockstep_core::lab::Lab;
use lockstep_core::scenario::Scenario;

fn core() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../core")
}

/// Reads every lab's exercises. A file's name is its number, a dash and the exercise's name.
pub(crate) fn files() -> Vec<(String, Scenario)> {
    let folders = fs::read_dir(core().join("labs")).unwrap().map(|lab| lab.unwrap().path());
    let entries = folders.filter_map(|lab| fs::read_dir(lab.join("exercises")).ok()).flatten();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    let read = |path: &PathBuf| {
        let scenario = Scenario::from_bytes(fs::read(path).unwrap());
        let (_, name) = path.file_stem().unwrap().to_str().unwrap().split_once('-').unwrap();
        (name.to_owned(), scenario.unwrap_or_else(|problem| panic!("{name}: {problem}")))
    };
    let mut all: Vec<_> = paths.iter().map(read).collect();
    all.sort_by_key(|(_, file)| Lab::ALL.iter().position(|lab| *lab == file.config.lab()));
    all
}

#[test]
fn the_built_in_links_are_those_of_the_files() {
    let files = files();
    if std::env::var_os("LOCKSTEP_REGENERATE").is_some() {
        let mut text = String::new();
        for (name, file) in &files {
            writeln!(text, "{name} {} {}", file.config.lab().name(), file.encode()).unwrap();
        }
        return fs::write(core().join("course/src/exercise/built_in.txt"), text).unwrap();
    }
    let built_in = BuiltIn::all().map(|it| (it.name.to_owned(), it.in_english()));
    assert!(built_in.eq(files), "run this test with LOCKSTEP_REGENERATE=1");
}

#[test]
fn a_built_in_exercise_holds_no_solution() {
    for (name, file) in files() {
        assert_eq!(Assignment::new(&file).unwrap().handout(), file, "{name}");
    }
}
