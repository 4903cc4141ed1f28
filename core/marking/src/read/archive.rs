//! Unpacks ZIP archives in memory, within limits.

use std::io::{Cursor, Read};

use zip::ZipArchive;

use super::{MAX_CELLS, MAX_ENTRIES, MAX_UNPACKED_BYTES, ReadError, Unreadable};

pub(super) const DAMAGED: ReadError = ReadError::Unreadable(Unreadable::Damaged);

/// The entries, unpacked bytes and cells that one file may still use, with all that is inside it.
#[derive(Clone, Copy)]
pub(super) struct Budget {
    entries: usize,
    bytes: u64,
    cells: usize,
}

impl Default for Budget {
    fn default() -> Self {
        Self { entries: MAX_ENTRIES, bytes: MAX_UNPACKED_BYTES as u64, cells: MAX_CELLS }
    }
}

impl Budget {
    pub(super) fn take_entries(&mut self, count: usize) -> Result<(), ReadError> {
        self.entries = self.entries.checked_sub(count).ok_or(ReadError::TooManyEntries)?;
        Ok(())
    }

    pub(super) fn take_bytes(&mut self, count: u64) -> Result<(), ReadError> {
        self.bytes = self.bytes.checked_sub(count).ok_or(ReadError::UnpacksTooLarge)?;
        Ok(())
    }

    pub(super) fn take_cells(&mut self, count: usize) -> Result<(), ReadError> {
        self.cells = self.cells.checked_sub(count).ok_or(ReadError::TooManyCells)?;
        Ok(())
    }
}

/// An open archive.
pub(super) struct Archive<'a> {
    zip: ZipArchive<Cursor<&'a [u8]>>,
    /// The index and path of each file, without folders and operating systems' litter.
    pub(super) files: Vec<(usize, String)>,
}

impl<'a> Archive<'a> {
    /// Reads an archive's directory.
    pub(super) fn open(bytes: &'a [u8]) -> Result<Self, ReadError> {
        let zip = ZipArchive::new(Cursor::new(bytes)).map_err(|_| DAMAGED)?;
        if zip.len() > MAX_ENTRIES {
            return Err(ReadError::TooManyEntries);
        }
        let (mut files, mut packed_bytes) = (Vec::new(), 0_u64);
        for index in 0..zip.len() {
            let entry = zip.by_index_data(index).map_err(|_| DAMAGED)?;
            let path = String::from_utf8_lossy(entry.name_raw()).replace('\\', "/");
            if !path.ends_with('/') && !is_litter(&path) {
                // Windows packs names in code pages such as 437, which the decoder misreads.
                str::from_utf8(entry.name_raw()).map_err(|_| ReadError::PathsNotUtf8)?;
                packed_bytes = packed_bytes.saturating_add(entry.compressed_size());
                files.push((index, path));
            }
        }
        // Entries that overlap would have the same bytes read many times. Of entries with the same
        // name, all but one would be lost.
        if packed_bytes > bytes.len() as u64 || zip.has_duplicate_names() {
            return Err(DAMAGED);
        }
        Ok(Self { zip, files })
    }

    /// Charges all entries and their declared sizes to `budget`, or nothing if they exceed it.
    pub(super) fn charge(&self, budget: &mut Budget) -> Result<(), ReadError> {
        let mut left = *budget;
        left.take_entries(self.zip.len())?;
        for (index, _) in &self.files {
            left.take_bytes(self.zip.by_index_data(*index).map_or(0, |entry| entry.size()))?;
        }
        *budget = left;
        Ok(())
    }

    /// Returns the most bytes that unpacking a file reads or writes.
    pub(super) fn cost(&self, index: usize) -> u64 {
        self.zip.by_index_data(index).map_or(0, |entry| entry.size().max(entry.compressed_size()))
    }

    /// Unpacks one file. It is damaged if it is larger than declared.
    pub(super) fn unpack(&mut self, index: usize) -> Result<Vec<u8>, Unreadable> {
        if self.zip.by_index_data(index).is_ok_and(|entry| entry.encrypted()) {
            return Err(Unreadable::Encrypted);
        }
        let file = self.zip.by_index(index).map_err(|_| Unreadable::Damaged)?;
        let (declared_bytes, mut bytes) = (file.size(), Vec::new());
        match file.take(declared_bytes + 1).read_to_end(&mut bytes) {
            Ok(len) if len as u64 <= declared_bytes => Ok(bytes),
            _ => Err(Unreadable::Damaged),
        }
    }
}

/// Tells whether a file is nobody's work: an operating system or an office program has made it for
/// itself, or it is among a repository's hidden files and installed packages.
#[must_use]
pub fn is_litter(path: &str) -> bool {
    let is_hidden = |part: &str| part.starts_with('.') && !matches!(part, "." | "..");
    let (folders, file) = path.rsplit_once('/').unwrap_or(("", path));
    if folders.split('/').any(|it| is_hidden(it) || it == "node_modules")
        || is_hidden(file) && file.ends_with("js")
    {
        return true;
    }
    path.split('/').any(|part| {
        matches!(part, "__MACOSX" | ".DS_Store" | "Thumbs.db" | "desktop.ini")
            || ["._", "~$", ".~lock."].iter().any(|start| part.starts_with(start))
    })
}
