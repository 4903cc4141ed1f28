//! The lines of a file as people have it: gzipped or not, in UTF-8 or UTF-16, with any line ending,
//! and perhaps cut off.

use std::borrow::Cow;
use std::io::{self, BufRead, BufReader, Cursor, Read};

use flate2::read::MultiGzDecoder;

use crate::encoding;
use crate::recording::MAX_WHOLE_BYTES;
use crate::recording::problem::{Cause, Problem};

/// The number of bytes from which a file's format is found.
const START_BYTES: u64 = 1 << 20;
const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// A file, read one line at a time.
pub(super) struct Lines<'a> {
    /// The first bytes, and then the rest.
    input: io::Chain<Cursor<Vec<u8>>, BufReader<Bytes<'a>>>,
    separator: u8,
    line: Vec<u8>,
    /// The number of the last line that was read.
    number: usize,
    /// Whether that line had no line ending.
    lacks_ending: bool,
    room_bytes: u64,
}

/// The bytes of a file. An archive that breaks off ends there without an error.
struct Bytes<'a> {
    inner: Box<dyn Read + 'a>,
    has_broken_off: bool,
}

impl Read for Bytes<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match self.inner.read(buffer) {
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => {
                (self.inner, self.has_broken_off) = (Box::new(io::empty()), true);
                Ok(0)
            }
            other => other,
        }
    }
}

impl<'a> Lines<'a> {
    /// Opens a file, of which at most `room_bytes` may be read.
    pub(super) fn open(mut file: Box<dyn Read + 'a>, room_bytes: u64) -> Result<Self, Problem> {
        let mut magic = Vec::new();
        file.by_ref().take(2).read_to_end(&mut magic)?;
        let is_gzip = magic == GZIP_MAGIC;
        let file = Cursor::new(magic).chain(file);
        let inner: Box<dyn Read> =
            if is_gzip { Box::new(MultiGzDecoder::new(file)) } else { Box::new(file) };
        let mut rest = BufReader::with_capacity(1 << 16, Bytes { inner, has_broken_off: false });
        let mut start = Vec::new();
        rest.by_ref().take(START_BYTES).read_to_end(&mut start)?;
        if matches!(start[..], [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
            rest.by_ref().take(MAX_WHOLE_BYTES as u64).read_to_end(&mut start)?;
            if start.len() > MAX_WHOLE_BYTES {
                return Err(Cause::TooLargeAtOnce.into());
            }
            let text = encoding::decode(start).map_err(|it| Cause::Malformed(it.to_string()))?;
            start = text.into_bytes();
        } else if start.starts_with("\u{feff}".as_bytes()) {
            start.drain(..3);
        }
        let separator =
            if start.contains(&b'\r') && !start.contains(&b'\n') { b'\r' } else { b'\n' };
        let input = Cursor::new(start).chain(rest);
        Ok(Self { input, separator, line: Vec::new(), number: 0, lacks_ending: false, room_bytes })
    }

    fn first_bytes(&self) -> &[u8] {
        self.input.get_ref().0.get_ref()
    }

    /// Returns the start of the text.
    pub(super) fn start(&self) -> String {
        String::from_utf8_lossy(self.first_bytes()).replace('\r', "\n")
    }

    /// Tells whether the file is a ZIP or tar archive.
    pub(super) fn is_archive(&self) -> bool {
        let bytes = self.first_bytes();
        bytes.starts_with(b"PK\x03\x04") || bytes.get(257..262) == Some(b"ustar")
    }

    /// Returns the next line that is not blank, with its number. Bytes that are not UTF-8 become
    /// replacement characters.
    pub(super) fn next(&mut self) -> Result<Option<(usize, Cow<'_, str>)>, Problem> {
        loop {
            self.line.clear();
            let mut limited = self.input.by_ref().take(MAX_WHOLE_BYTES as u64 + 1);
            let length = limited.read_until(self.separator, &mut self.line)?;
            if length == 0 {
                return Ok(None);
            }
            self.number += 1;
            self.lacks_ending = self.line.last() != Some(&self.separator);
            self.room_bytes = self.room_bytes.checked_sub(length as u64).ok_or(Cause::TooLarge)?;
            if length > MAX_WHOLE_BYTES {
                return Err(Problem { line: Some(self.number), ..Cause::TooLargeAtOnce.into() });
            }
            if !self.line.trim_ascii_end().is_empty() {
                let bytes = self.line.trim_ascii_end();
                // The strict check is several times faster than the lossy one.
                let text = str::from_utf8(bytes)
                    .map_or_else(|_| String::from_utf8_lossy(bytes), Cow::from);
                return Ok(Some((self.number, text)));
            }
        }
    }

    /// Returns how many more bytes may be read.
    pub(super) const fn room_bytes(&self) -> u64 {
        self.room_bytes
    }

    /// Tells whether the file ends with this line, and without a line ending.
    pub(super) const fn is_unfinished(&self, line: usize) -> bool {
        line == self.number && self.lacks_ending
    }

    /// Returns the last line, if the file is gzipped and its end is missing.
    pub(super) fn broken_off(&self) -> Option<usize> {
        self.input.get_ref().1.get_ref().has_broken_off.then_some(self.number)
    }
}
