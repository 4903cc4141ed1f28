//! Standard output and standard error. A terminal obeys control characters, and names and values
//! come from other people's files, so all output passes through [`Printable`].

use std::fmt::Display;
use std::io::{self, IsTerminal, Write};

/// The first byte of the control characters U+0080 to U+009F in UTF-8.
const C1_LEAD: u8 = 0xc2;

/// The width of the line of progress.
const PROGRESS_COLUMNS: usize = 60;

/// A writer that lets no control character through, except tabs and line endings. Each write must
/// hold whole characters.
struct Printable<W>(W);

/// Locks standard output.
pub(crate) fn output() -> impl Write {
    Printable(io::stdout().lock())
}

/// Prints a line on standard error, after the program's name.
pub(crate) fn note(message: impl Display) {
    // If standard error is closed, there is nowhere to report that.
    let _ = Printable(io::stderr()).write_all(format!("lockstep: {message}\n").as_bytes());
}

/// Replaces the line of progress on standard error, if that is a terminal. The message must be the
/// program's own text; an empty one clears the line.
pub(crate) fn progress(message: impl Display) {
    if io::stderr().is_terminal() {
        let line = format!("\r{:PROGRESS_COLUMNS$}\r", message.to_string());
        let _ = io::stderr().write_all(line.as_bytes());
    }
}

impl<W: Write> Write for Printable<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let is_suspect =
            |byte: &u8| byte.is_ascii_control() && !b"\n\t".contains(byte) || *byte == C1_LEAD;
        let mut rest = bytes;
        while let Some(at) = rest.iter().position(is_suspect) {
            self.0.write_all(&rest[..at])?;
            rest = match &rest[at..] {
                // JSON leaves these unescaped. With its own escape, it keeps its value.
                [code @ 0x7f, after @ ..] | [C1_LEAD, code @ 0x80..=0x9f, after @ ..] => {
                    write!(self.0, "\\u{code:04x}")?;
                    after
                }
                [b'\r', b'\n', ..] | [C1_LEAD, ..] => {
                    self.0.write_all(&rest[at..=at])?;
                    &rest[at + 1..]
                }
                _ => {
                    self.0.write_all("\u{fffd}".as_bytes())?;
                    &rest[at + 1..]
                }
            };
        }
        self.0.write_all(rest)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
