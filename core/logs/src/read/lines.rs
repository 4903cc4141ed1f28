//! The lines of a file as people have it: gzipped or not, in any encoding, with any line ending,
//! and perhaps cut off.

use std::cell::Cell;
use std::io::{self, BufRead, BufReader, Cursor, Read};
use std::rc::Rc;

use flate2::bufread::GzDecoder;

use crate::MAX_WHOLE_BYTES;
use crate::problem::{Cause, Problem};

/// The number of bytes from which a file's format is found.
const START_BYTES: u64 = 1 << 20;
const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// A file, read one line at a time.
pub(super) struct Lines<'a> {
    /// The first bytes in UTF-8, and then the rest.
    input: io::Chain<Cursor<Vec<u8>>, BufReader<Box<dyn Read + 'a>>>,
    ending: Rc<Ending>,
    is_archive: bool,
    separator: u8,
    line: Vec<u8>,
    /// The number of the last line that was read.
    number: usize,
    /// Whether that line had no line ending.
    lacks_ending: bool,
    room_bytes: u64,
}

/// A line that is not blank.
pub(super) struct Line<'a> {
    /// The line's number, from 1.
    pub number: usize,
    /// The text. Damaged characters are U+FFFD.
    pub text: &'a str,
    /// Whether the file ends in this line, without a line ending.
    pub is_unfinished: bool,
}

/// The bytes of a file, unpacked. An archive that breaks off ends there without an error.
struct Bytes<'a> {
    inner: Inner<'a>,
    ending: Rc<Ending>,
}

/// The faults at the end of a gzipped file.
#[derive(Default)]
struct Ending {
    has_broken_off: Cell<bool>,
    /// Whether bytes that are not gzipped follow the last member, such as a tape's padding.
    has_trailer: Cell<bool>,
}

enum Inner<'a> {
    Plain(Box<dyn Read + 'a>),
    /// One member of a gzipped file. Files that were joined have several.
    Gzip(Box<GzDecoder<BufReader<Box<dyn Read + 'a>>>>),
    Ended,
}

impl Bytes<'_> {
    fn read_members(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            let length = match &mut self.inner {
                Inner::Plain(file) => return file.read(buffer),
                Inner::Gzip(member) => member.read(buffer)?,
                Inner::Ended => return Ok(0),
            };
            if length > 0 || buffer.is_empty() {
                return Ok(length);
            }
            if let Inner::Gzip(member) = std::mem::replace(&mut self.inner, Inner::Ended) {
                let mut rest = member.into_inner();
                match rest.fill_buf()?.first() {
                    Some(first) if *first == GZIP_MAGIC[0] => {
                        self.inner = Inner::Gzip(Box::new(GzDecoder::new(rest)));
                    }
                    other => self.ending.has_trailer.set(other.is_some()),
                }
            }
        }
    }
}

impl Read for Bytes<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        match self.read_members(buffer) {
            Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => {
                self.inner = Inner::Ended;
                self.ending.has_broken_off.set(true);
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
        let file: Box<dyn Read> = Box::new(Cursor::new(magic).chain(file));
        let inner = match is_gzip {
            true => Inner::Gzip(Box::new(GzDecoder::new(BufReader::with_capacity(1 << 16, file)))),
            false => Inner::Plain(file),
        };
        let ending = Rc::<Ending>::default();
        let (mut bytes, mut raw) = (Bytes { inner, ending: ending.clone() }, Vec::new());
        bytes.by_ref().take(START_BYTES).read_to_end(&mut raw)?;
        let is_archive = raw.starts_with(b"PK\x03\x04") || raw.get(257..262) == Some(b"ustar");
        let text: Box<dyn Read> = Box::new(lockstep_text::stream(raw, bytes));
        let (mut rest, mut start) = (BufReader::with_capacity(1 << 16, text), Vec::new());
        rest.by_ref().take(START_BYTES).read_to_end(&mut start)?;
        let separator =
            if start.contains(&b'\r') && !start.contains(&b'\n') { b'\r' } else { b'\n' };
        let input = Cursor::new(start).chain(rest);
        Ok(Self {
            input,
            ending,
            is_archive,
            separator,
            line: Vec::new(),
            number: 0,
            lacks_ending: false,
            room_bytes,
        })
    }

    fn first_bytes(&self) -> &[u8] {
        self.input.get_ref().0.get_ref()
    }

    /// Returns the start of the text.
    pub(super) fn start(&self) -> String {
        String::from_utf8_lossy(self.first_bytes()).replace('\r', "\n")
    }

    /// Tells whether the text may go on after its start.
    pub(super) fn is_long(&self) -> bool {
        self.first_bytes().len() as u64 >= START_BYTES
    }

    /// Tells whether the file is gzipped, and other bytes follow its data.
    pub(super) fn has_trailer(&self) -> bool {
        self.ending.has_trailer.get()
    }

    /// Tells whether the file is a ZIP or tar archive.
    pub(super) const fn is_archive(&self) -> bool {
        self.is_archive
    }

    /// Returns the next line that is not blank.
    pub(super) fn next(&mut self) -> Result<Option<Line<'_>>, Problem> {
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
                let text = str::from_utf8(bytes).map_err(|_| Cause::NotText)?;
                return Ok(Some(Line {
                    number: self.number,
                    text,
                    is_unfinished: self.lacks_ending,
                }));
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
        self.ending.has_broken_off.get().then_some(self.number)
    }
}
