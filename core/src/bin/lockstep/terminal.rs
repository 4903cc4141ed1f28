//! Standard output and standard error. A terminal obeys control characters, and names and values
//! come from other people's files, so all output passes through [`Printable`].

use std::fmt::Display;
use std::io::{self, IsTerminal, Write};
use std::process::ExitCode;
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::failure::Failure;

/// The first byte of the control characters U+0080 to U+009F in UTF-8.
const C1_LEAD: u8 = 0xc2;

/// The width of the progress line.
const PROGRESS_COLUMNS: usize = 60;

/// The shortest time between two updates by [`throttled_progress`].
const PROGRESS_INTERVAL: Duration = Duration::from_millis(100);

/// The time at which the progress line was drawn, or `None` if it is not on the screen.
static PROGRESS_DRAWN: Mutex<Option<Instant>> = Mutex::new(None);

/// Whether standard error is a terminal.
static SHOWS_PROGRESS: LazyLock<bool> = LazyLock::new(|| io::stderr().is_terminal());

/// A writer that lets no control character through, except tabs and line endings. Each write must
/// hold whole characters.
struct Printable<W>(W);

/// Clears the progress line and locks standard output.
pub(crate) fn output() -> impl Write {
    clear_progress();
    Printable(io::stdout().lock())
}

/// Prints `text` on standard output, and returns the exit code for success.
pub(crate) fn print(text: &str) -> Result<ExitCode, Failure> {
    let mut output = output();
    output.write_all(text.as_bytes())?;
    output.flush()?;
    Ok(ExitCode::SUCCESS)
}

/// Lets `write` print a result, and returns its exit code even if nobody reads all of it.
pub(crate) fn conclude(
    code: ExitCode,
    write: impl FnOnce(&mut dyn Write) -> Result<(), Failure>,
) -> Result<ExitCode, Failure> {
    let mut output = io::BufWriter::new(output());
    let written = write(&mut output).and_then(|()| Ok(output.flush()?));
    written.map_or_else(|failure| failure.unless_unread(code), |()| Ok(code))
}

/// Prints a line of JSON and flushes it, since another program may be waiting for it.
pub(crate) fn say(line: &Value) -> io::Result<()> {
    let mut output = output();
    writeln!(output, "{line}")?;
    output.flush()
}

/// Prints a line on standard error, after the program's name.
pub(crate) fn note(message: impl Display) {
    error_line(format_args!("lockstep: {message}"));
}

/// Prints a line on standard error.
pub(crate) fn error_line(message: impl Display) {
    clear_progress();
    // If standard error is closed, there is nowhere to report that.
    let _ = Printable(io::stderr()).write_all(format!("{message}\n").as_bytes());
}

/// Replaces the progress line on standard error, if that is a terminal.
pub(crate) fn progress(message: impl Display) {
    update_progress(message, Duration::ZERO);
}

/// Works like [`progress`], but skips the update if the last one is recent. Use it in fast loops.
pub(crate) fn throttled_progress(message: impl Display) {
    update_progress(message, PROGRESS_INTERVAL);
}

/// Erases the progress line, if there is one.
pub(crate) fn clear_progress() {
    let mut drawn = progress_drawn();
    if drawn.take().is_some() {
        draw_progress("");
    }
}

fn update_progress(message: impl Display, min_interval: Duration) {
    if !*SHOWS_PROGRESS {
        return;
    }
    let message = message.to_string();
    let mut drawn = progress_drawn();
    if drawn.is_none_or(|drawn| drawn.elapsed() >= min_interval) {
        *drawn = Some(Instant::now());
        draw_progress(&message);
    }
}

fn progress_drawn() -> MutexGuard<'static, Option<Instant>> {
    PROGRESS_DRAWN.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Overwrites the current line, and leaves the cursor at its start.
fn draw_progress(message: &str) {
    let message = message.replace(char::is_control, "\u{fffd}");
    let line = format!("\r{message:PROGRESS_COLUMNS$.PROGRESS_COLUMNS$}\r");
    let _ = io::stderr().write_all(line.as_bytes());
}

impl<W: Write> Write for Printable<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let is_suspect =
            |byte: &u8| byte.is_ascii_control() && !b"\n\t".contains(byte) || *byte == C1_LEAD;
        let mut rest = bytes;
        while let Some(at) = rest.iter().position(is_suspect) {
            self.0.write_all(&rest[..at])?;
            rest = match &rest[at..] {
                // JSON does not escape these. A JSON escape keeps the value of a string intact.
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
