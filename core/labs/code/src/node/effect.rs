//! Parses the effects that the sandbox reports. Its `prelude.js` has the format.

use crate::names;

/// The longest delay of a timer, in microseconds.
const MAX_DELAY_US: u32 = 3_600_000_000;

/// One effect of the user's code. Keys, types, names and values are JSON.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect<'a> {
    Handler { place: &'a str },
    Send { to: &'a str, place: &'a str, kind: &'a str, json: &'a str },
    StartTimer { key: &'a str, delay_us: u64, function: &'a str },
    CancelTimer { key: &'a str },
    Write { key: &'a str, value: &'a str },
    Missing { key: &'a str, line: u32 },
    Deliver { value: &'a str },
    Apply { index: i64, command: &'a str },
    State { statement: &'a str },
    Print { text: &'a str },
    ForgetFields,
    Field { name: &'a str, value: &'a str },
    Truncate { length: usize },
    Append { term: &'a str, entry: &'a str },
}

/// Splits a place in the code into its file, which only Go names, and its line or 0.
pub(super) fn file_and_line(place: &str) -> (Option<&'static str>, u32) {
    let (file, line) = place.rsplit_once(':').unzip();
    (file.map(names::stored), line.unwrap_or(place).parse().unwrap_or(0))
}

impl<'a> Effect<'a> {
    pub(super) const fn is_about_timer(&self) -> bool {
        matches!(self, Self::StartTimer { .. } | Self::CancelTimer { .. })
    }

    /// Parses one line. Returns `None` if the code has tampered with the prelude.
    pub(super) fn parse(line: &'a str) -> Option<Self> {
        let mut parts = line.splitn(5, '\t');
        let mut next = || parts.next();
        // Numbers are parsed as `u32`, because `usize` differs between hosts.
        let number = |text: &str| text.parse::<u32>().ok();
        Some(match next()? {
            "H" => Self::Handler { place: next()? },
            "S" => Self::Send { to: next()?, place: next()?, kind: next()?, json: next()? },
            "T" => Self::StartTimer {
                key: next()?,
                delay_us: number(next()?)?.clamp(1_000, MAX_DELAY_US).into(),
                function: next()?,
            },
            "C" => Self::CancelTimer { key: next()? },
            "W" => Self::Write { key: next()?, value: next()? },
            "M" => Self::Missing { key: next()?, line: number(next()?).unwrap_or(0) },
            "D" => Self::Deliver { value: next()? },
            "A" => Self::Apply { index: next()?.parse().ok()?, command: next()? },
            "N" => Self::State { statement: next()? },
            "P" => Self::Print { text: next()? },
            "R" => Self::ForgetFields,
            "F" => Self::Field { name: next()?, value: next()? },
            "X" => Self::Truncate { length: number(next()?)? as usize },
            "L" => Self::Append { term: next()?, entry: next()? },
            _ => return None,
        })
    }
}
