//! Reads a HAND-IN argument: a file, a folder, a link or standard input. Also reads a file
//! that holds the link of an EXERCISE, a SET or a LIST.

use std::error::Error;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

use lockstep_core::marking::read::{
    Content, Correction, MAX_ENTRIES, MAX_FILE_BYTES, ReadError, Reading, is_litter, read_file,
    read_folder,
};

use crate::source;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// Reads the HAND-IN with this number.
pub(super) fn read(argument: &OsStr, number: usize, corrections: &[Correction]) -> Result<Reading> {
    let (path, name) = (Path::new(argument), argument.to_string_lossy());
    if argument == "-" {
        return Ok(read_file("standard input", &limited(io::stdin().lock())?, corrections)?);
    }
    if path.is_dir() {
        let files = files_in(path)?;
        let files = Vec::from_iter(files.iter().map(|(path, bytes)| (&**path, &**bytes)));
        return Ok(read_folder(name.trim_end_matches('/'), &files, corrections)?);
    }
    if path.exists() {
        return Ok(read_file(&name, &limited(File::open(path)?)?, corrections)?);
    }
    let has_link = |found: &Reading| {
        found.submissions.iter().any(|submission| matches!(submission.content, Content::Links(_)))
    };
    let found = read_file(&format!("argument {number}"), name.as_bytes(), corrections);
    Ok(found
        .ok()
        .filter(has_link)
        .ok_or("not a link, and no file or folder of that name exists")?)
}

/// Returns the text of the file of this name, unless that may be a scenario's JSON. A link can be
/// too long for an argument.
pub(super) fn text_of_link_file(name: &str) -> Option<String> {
    let bytes = Path::new(name).is_file().then(|| source::read_file(name).ok())??;
    lockstep_core::text::decode(&bytes).ok().map(|it| it.text).filter(|text| !text.contains('{'))
}

/// Reads as much as decides whether a file is too large: some files have no end.
fn limited(input: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    input.take(MAX_FILE_BYTES as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Returns the inner path and the bytes of each file in a folder, at any depth.
fn files_in(root: &Path) -> Result<Vec<(String, Vec<u8>)>> {
    let (mut files, mut pending) = (Vec::new(), vec![root.to_owned()]);
    let (mut entry_count, mut size_bytes) = (0, 0);
    while let Some(path) = pending.pop() {
        let inner = path.strip_prefix(root)?.to_string_lossy().replace('\\', "/");
        let at_path = |error: io::Error| format!("{inner}: {error}");
        // A repository's history and packages would use up the limits.
        if path.is_dir() && is_litter(&format!("{inner}/")) {
            continue;
        }
        // A symbolic link to a folder could lead in a circle.
        if path.is_dir() && (path == root || !path.is_symlink()) {
            for child in fs::read_dir(&path).map_err(at_path)?.take(MAX_ENTRIES + 1) {
                pending.push(child.map_err(at_path)?.path());
                entry_count += 1;
            }
        } else if path.is_file() {
            let bytes = File::open(&path).and_then(limited).map_err(at_path)?;
            size_bytes += bytes.len();
            files.push((inner, bytes));
        }
        if entry_count > MAX_ENTRIES || size_bytes > MAX_FILE_BYTES {
            Err(ReadError::FolderTooLarge)?;
        }
    }
    Ok(files)
}
