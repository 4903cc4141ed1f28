//! Finds and opens the files that the arguments of `lockstep trace` name.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use lockstep_core::recording::read::Input;
use regex::RegexBuilder;

use crate::failure::Failure;

/// The name of standard input among the files.
pub(super) const STANDARD_INPUT: &str = "-";
/// The most files and folders within a folder.
const MAX_ENTRIES: usize = 10_000;
const WILDCARDS: [char; 2] = ['*', '?'];

/// Lists the files that the arguments name. A folder stands for its files, and a file that is
/// named in several ways is listed once.
pub(super) fn list(arguments: &[String]) -> Result<Vec<PathBuf>, Failure> {
    let mut files = Vec::new();
    for argument in arguments {
        for path in matches(argument)? {
            files.extend(if path.is_dir() { files_in(&path)? } else { vec![path] });
        }
    }
    let mut seen = BTreeSet::new();
    // A pipe has no canonical name.
    files.retain(|path| path.canonicalize().ok().is_none_or(|path| seen.insert(path)));
    Ok(files)
}

/// Expands `*` and `?` in an argument, which the shells of Windows leave to the program.
fn matches(argument: &str) -> Result<Vec<PathBuf>, Failure> {
    let pattern = Path::new(argument);
    if !argument.contains(WILDCARDS) || pattern.exists() {
        return Ok(vec![pattern.to_owned()]);
    }
    let mut paths = vec![PathBuf::new()];
    for component in pattern.components() {
        let part = component.as_os_str().to_string_lossy();
        if !part.contains(WILDCARDS) {
            paths.iter_mut().for_each(|path| path.push(component));
            continue;
        }
        let expression = regex::escape(&part).replace(r"\*", ".*").replace(r"\?", ".");
        let expression = RegexBuilder::new(&format!("^{expression}$"))
            .case_insensitive(cfg!(windows))
            .build()
            .map_err(|error| failure(pattern, error))?;
        let is_match = |path: &PathBuf| {
            path.file_name().is_some_and(|name| expression.is_match(&name.to_string_lossy()))
        };
        // As in a shell, a path that cannot be listed has no matches.
        let all = paths.iter().flat_map(|path| entries(path).unwrap_or_default());
        paths = all.filter(is_match).collect();
    }
    paths.retain(|path| path.exists());
    if paths.is_empty() { Err(failure(pattern, "no file matches")) } else { Ok(paths) }
}

/// Lists a folder's entries by name, without the hidden ones.
fn entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    // The empty path is the current folder.
    for entry in fs::read_dir(Path::new(".").join(folder))? {
        let name = entry?.file_name();
        if !name.as_encoded_bytes().starts_with(b".") {
            paths.push(folder.join(name));
        }
    }
    paths.sort();
    Ok(paths)
}

/// Lists the files in a folder, at any depth.
fn files_in(root: &Path) -> Result<Vec<PathBuf>, Failure> {
    let (mut files, mut pending, mut count) = (Vec::new(), vec![root.to_owned()], 0);
    let mut visited = BTreeSet::new();
    while let Some(path) = pending.pop() {
        if path.is_dir() {
            // A symbolic link can lead in a circle.
            if !visited.insert(path.canonicalize().map_err(|error| failure(&path, error))?) {
                continue;
            }
            let entries = entries(&path).map_err(|error| failure(&path, error))?;
            count += entries.len();
            pending.extend(entries.into_iter().rev());
        } else if path.is_file() {
            files.push(path);
        }
        if count > MAX_ENTRIES {
            return Err(failure(
                root,
                format_args!("the folder has more than {MAX_ENTRIES} entries"),
            ));
        }
    }
    if files.is_empty() { Err(failure(root, "the folder has no files")) } else { Ok(files) }
}

/// A file that is opened when it is first read, because a process may have few files open at once.
struct LazyFile {
    path: PathBuf,
    file: Option<File>,
}

impl Read for LazyFile {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match &mut self.file {
            Some(file) => file.read(buffer),
            None => self.file.insert(File::open(&self.path)?).read(buffer),
        }
    }
}

/// Prepares a file, or standard input, for the reader.
pub(super) fn open(path: &Path) -> Result<Input<'static>, Failure> {
    if path.as_os_str() == STANDARD_INPUT {
        let name = "standard input".to_owned();
        return Ok(Input { name, size_bytes: 0, bytes: Box::new(io::stdin()) });
    }
    let metadata = fs::metadata(path).map_err(|error| failure(path, error))?;
    Ok(Input {
        name: path.display().to_string(),
        size_bytes: metadata.len(),
        bytes: Box::new(LazyFile { path: path.to_owned(), file: None }),
    })
}

fn failure(path: &Path, cause: impl std::fmt::Display) -> Failure {
    Failure::Input(format!("{}: {cause}", path.display()))
}
