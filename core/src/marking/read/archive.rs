//! Unpacks ZIP archives in memory, within limits.

use std::io::{Cursor, Read};

use zip::ZipArchive;

use super::{MAX_ENTRIES, MAX_UNPACKED_BYTES, ReadError, Unreadable};

const DAMAGED: ReadError = ReadError::Unreadable(Unreadable::Damaged);

/// The entries and unpacked bytes that one file may still use, nested archives included.
pub(super) struct Budget {
    entries: usize,
    bytes: u64,
}

impl Default for Budget {
    fn default() -> Self {
        Self { entries: MAX_ENTRIES, bytes: MAX_UNPACKED_BYTES as u64 }
    }
}

/// An open archive.
pub(super) struct Archive<'a> {
    zip: ZipArchive<Cursor<&'a [u8]>>,
    /// The index and path of each file, without folders and operating systems' litter.
    pub(super) files: Vec<(usize, String)>,
}

impl<'a> Archive<'a> {
    /// Reads an archive's directory, and charges its declared sizes to `budget`.
    pub(super) fn open(bytes: &'a [u8], budget: &mut Budget) -> Result<Self, ReadError> {
        let zip = ZipArchive::new(Cursor::new(bytes)).map_err(|_| DAMAGED)?;
        let entries_left =
            budget.entries.checked_sub(zip.len()).ok_or(ReadError::TooManyEntries)?;
        let (mut files, mut packed_bytes, mut unpacked_bytes) = (Vec::new(), 0_u64, 0_u64);
        for index in 0..zip.len() {
            let entry = zip.by_index_data(index).map_err(|_| DAMAGED)?;
            // Many programs write UTF-8 without saying so. Other names are in code page 437.
            let path = match (str::from_utf8(entry.name_raw()), entry.name()) {
                (Err(_), Ok(name)) => name.replace('\\', "/"),
                _ => String::from_utf8_lossy(entry.name_raw()).replace('\\', "/"),
            };
            if !path.ends_with('/') && !is_litter(&path) {
                packed_bytes = packed_bytes.saturating_add(entry.compressed_size());
                unpacked_bytes = unpacked_bytes.saturating_add(entry.size());
                files.push((index, path));
            }
        }
        if let Some(cause) = office_format(bytes, &files) {
            return Err(ReadError::Unreadable(cause));
        }
        let bytes_left =
            budget.bytes.checked_sub(unpacked_bytes).ok_or(ReadError::UnpacksTooLarge)?;
        // Entries that overlap would have the same bytes read many times. Of entries with the same
        // name, all but one would be lost.
        if packed_bytes > bytes.len() as u64 || zip.has_duplicate_names() {
            return Err(DAMAGED);
        }
        *budget = Budget { entries: entries_left, bytes: bytes_left };
        Ok(Self { zip, files })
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

fn is_litter(path: &str) -> bool {
    path.split('/').any(|part| {
        matches!(part, "__MACOSX" | ".DS_Store" | "Thumbs.db" | "desktop.ini")
            || part.starts_with("._")
    })
}

/// Recognises the documents of office programs, which are ZIP archives too.
fn office_format(bytes: &[u8], files: &[(usize, String)]) -> Option<Unreadable> {
    let has = |start: &str| files.iter().any(|(_, path)| path.starts_with(start));
    // OpenDocument stores its media type first, uncompressed.
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(128)]);
    if has("xl/workbook.") || start.contains("opendocument.spreadsheet") {
        Some(Unreadable::Workbook)
    } else if has("[Content_Types].xml") || has("META-INF/manifest.xml") || has("Index/Document.") {
        Some(Unreadable::NotText)
    } else {
        None
    }
}
