//! The reasons for which code in the sandbox stops.

/// The end of a heap. It handles no further events.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Stop {
    /// The reason.
    pub cause: Cause,
    /// The line of the user's code, counted from 1, if the engine knows it.
    pub line: Option<u32>,
    /// The file of that line, in a Go program. Its name is untrusted.
    pub file: Option<String>,
    /// The lines of the calls that led there, innermost first. Version 1 knows none.
    pub callers: Vec<u32>,
}

/// The reason for a [`Stop`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Cause {
    /// An error that the code did not catch, as its language prints it. The text is untrusted.
    Thrown(String),
    /// One event took more than its fuel.
    Fuel,
    /// Calls or values were nested too deeply.
    Depth,
    /// The heap is full.
    Memory,
    /// One event had too many effects.
    Output,
    /// The engine trapped for another reason.
    Trap,
    /// The host has no engine. This says nothing about the code.
    NoEngine,
    /// A Go program used up the fuel of an event before all its goroutines waited.
    Busy,
    /// The memory of a Go program is full.
    GoMemory,
    /// The host has not loaded the file of a Go program. This says nothing about the code.
    NoFile,
}

impl From<Cause> for Stop {
    fn from(cause: Cause) -> Self {
        Self { cause, line: None, file: None, callers: Vec::new() }
    }
}

impl Stop {
    /// Parses the description of an error: 0 or the stack's lines with commas between them, a
    /// space, and the error's text.
    pub(crate) fn described(description: &str) -> Self {
        let (lines, text) = description.split_once(' ').unwrap_or(("0", description));
        let cause = match text {
            "InternalError: interrupted" => Cause::Fuel,
            "InternalError: out of memory" => Cause::Memory,
            "RangeError: Maximum call stack size exceeded" => Cause::Depth,
            _ => Cause::Thrown(text.to_owned()),
        };
        let numbers = lines.split(',').filter_map(|line| line.parse().ok());
        let mut lines: Vec<u32> = numbers.filter(|line| *line > 0).collect();
        lines.dedup();
        let mut lines = lines.into_iter();
        Self { cause, line: lines.next(), file: None, callers: lines.collect() }
    }
}
