//! Reads a HAND-IN argument: a file, a folder, a link or standard input.

use std::error::Error;
use std::ffi::OsStr;
use std::fs::{self, File};
use std::io::{self, Cursor, Read, Write};
use std::path::Path;

use lockstep_core::marking::Entry;
use lockstep_core::marking::read::{
    Content, MAX_ENTRIES, MAX_FILE_BYTES, ReadError, Submission, read,
};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::Failure;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// Returns the entries of the HAND-IN with this number.
pub(super) fn entries(argument: &OsStr, number: usize) -> std::result::Result<Vec<Entry>, Failure> {
    match submissions(argument, number) {
        Ok(submissions) => Ok(submissions.into_iter().map(Entry::from).collect()),
        Err(error) => Err(Failure::Input(format!("{}: {error}", argument.display()))),
    }
}

fn submissions(argument: &OsStr, number: usize) -> Result<Vec<Submission>> {
    let (path, name) = (Path::new(argument), argument.to_string_lossy());
    if argument == "-" {
        return Ok(read("standard input", &limited(io::stdin().lock())?)?);
    }
    if path.is_dir() {
        return Ok(read(name.trim_end_matches('/'), &packed(path)?)?);
    }
    if path.exists() {
        return Ok(read(&name, &limited(File::open(path)?)?)?);
    }
    let has_link = |found: &Vec<Submission>| {
        found.iter().any(|submission| matches!(submission.content, Content::Links(_)))
    };
    let found = read(&format!("argument {number}"), name.as_bytes()).ok().filter(has_link);
    Ok(found.ok_or("not a link, and no file or folder of that name exists")?)
}

/// Reads as much as decides whether a file is too large: some files have no end.
fn limited(input: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    input.take(MAX_FILE_BYTES as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Packs a folder into an archive, so that an unpacked download is read just as the download is.
fn packed(root: &Path) -> Result<Vec<u8>> {
    let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    let (mut pending, mut entry_count, mut size_bytes) = (vec![root.to_owned()], 0, 0);
    while let Some(path) = pending.pop() {
        let inner = path.strip_prefix(root)?.to_string_lossy().replace('\\', "/");
        let at_path = |error: io::Error| format!("{inner}: {error}");
        // A symbolic link to a folder could lead in a circle.
        if path.is_dir() && (path == root || !path.is_symlink()) {
            let children = fs::read_dir(&path).map_err(at_path)?.map(|child| Ok(child?.path()));
            let mut children = children.collect::<io::Result<Vec<_>>>().map_err(at_path)?;
            children.sort();
            entry_count += children.len();
            pending.extend(children.into_iter().rev());
        } else if path.is_file() {
            let bytes = File::open(&path).and_then(limited).map_err(at_path)?;
            size_bytes += bytes.len();
            archive.start_file(&inner, options)?;
            archive.write_all(&bytes)?;
        }
        if entry_count > MAX_ENTRIES || size_bytes > MAX_FILE_BYTES {
            let max_mib = MAX_FILE_BYTES >> 20;
            Err(format!("the folder has more than {MAX_ENTRIES} files or {max_mib} MiB"))?;
        }
    }
    if entry_count == 0 {
        Err(ReadError::Empty)?;
    }
    Ok(archive.finish()?.into_inner())
}
