//! Reads the message and the place of a crash from what Go has printed.

use crate::{Cause, Stop};

/// The most characters of a message.
const MAX_CHARS: usize = 300;

/// The most frames that are kept.
const MAX_FRAMES: usize = 6;

/// The first words of the names of functions in Go's own library.
const LIBRARY: &str = "panic runtime internal sync reflect log fmt time math slices maps sort \
    container strings bytes bufio strconv encoding context io os errors regexp crypto iter";

/// Describes the end of a program. Without an exit code, an instruction has trapped.
pub(super) fn stop(console: &str, exit_code: Option<u32>) -> Stop {
    let lines = Vec::from_iter(console.lines());
    let thrown = |text: &str| Cause::Thrown(text.chars().take(MAX_CHARS).collect());
    let crash = lines.iter().enumerate().rev().find_map(|(index, line)| {
        // The program's last print may lack its line's end.
        let start = line.find("panic: ").or_else(|| line.find("fatal error: "))?;
        Some((&line[start..], &lines[index..]))
    });
    let Some((message, trace)) = crash else {
        let end = exit_code.map_or("a trap".to_owned(), |code| format!("exit status {code}"));
        // `log.Fatal` prints its reason last.
        let last = lines.last().map(|line| format!(", after printing: {line}"));
        return thrown(&(end + &last.unwrap_or_default())).into();
    };
    let is_full = message.starts_with("fatal error: ") && message.contains("out of memory");
    let cause = if is_full { Cause::GoMemory } else { thrown(message) };
    // A fatal error lists all goroutines, and the running one first.
    let own = trace.iter().skip_while(|line| !line.starts_with("goroutine "));
    let own = Vec::from_iter(own.take_while(|line| !line.is_empty()));
    let mut frames = own.windows(2).filter_map(|pair| place(pair[0], pair[1])).take(MAX_FRAMES);
    let Some((file, line)) = frames.next() else { return cause.into() };
    let callers = frames.take_while(|it| it.0 == file).map(|it| it.1).collect();
    Stop { cause, line: Some(line), file: Some(file.to_owned()), callers }
}

/// Returns the file and line of a frame, unless it is one of Go's library or of Lockstep's files.
/// A frame is the function's name, and then a line such as `\traft/log.go:12 +0x1d`.
fn place<'a>(function: &str, source: &'a str) -> Option<(&'a str, u32)> {
    let (path, rest) = source.strip_prefix('\t')?.rsplit_once(':')?;
    let (file, line) = (path.rsplit('/').next()?, rest.split(' ').next()?.parse().ok()?);
    let package = function.trim_start_matches("created by ").split(['.', '/', '(']).next()?;
    let is_own = file.ends_with(".go") && !file.starts_with("lockstep");
    (is_own && !LIBRARY.split(' ').any(|it| it == package)).then_some((file, line))
}
