//! Lines, words and addresses, and the mapping from lines to homes.
//!
//! A line's *home* is the node that keeps its memory and tracks its cached copies.
//!
//! Caches transfer memory in *lines* of a few words, so a request for one word fetches its
//! neighbours too. Two nodes that write different words of one line invalidate each other's copies
//! although they share no data. This is *false sharing*.

use std::fmt;
use std::str::FromStr;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::random::mix;
use serde::{Deserialize, Serialize};

use super::lease::MAX_HOMES;

/// The most lines that a memory can have.
pub const MAX_LINES: u8 = 64;
/// The most words that a line can have.
pub const MAX_WORDS: u8 = 8;

/// A word of memory.
pub type Word = u32;

/// A line's number, from 0. The first lines are named `x`, `y`, `z` and `w`, the next ones `a` to
/// `v`, and the rest `aa`, `ab` and so on.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Line(pub u8);

/// The index of each line's home. Row `n - 1` applies when there are `n` homes.
static HOMES: [[u8; MAX_LINES as usize]; MAX_HOMES] = {
    let mut homes_by_line = [[0; MAX_LINES as usize]; MAX_HOMES];
    let mut homes = 1;
    while homes <= MAX_HOMES {
        let mut line = 0;
        while line < MAX_LINES as usize {
            let index = mix(line as u64 + 1) % homes as u64;
            #[expect(clippy::cast_possible_truncation, reason = "the value fits in a byte")]
            let index = index as u8;
            homes_by_line[homes - 1][line] = index;
            line += 1;
        }
        homes += 1;
    }
    homes_by_line
};

/// The names of the first 26 lines, starting with those that textbooks use.
const FIRST: &[u8; 26] = b"xyzwabcdefghijklmnopqrstuv";

impl Line {
    /// Returns the line's index in a list of lines.
    #[must_use]
    pub const fn index(self) -> usize {
        self.0 as usize
    }

    /// Returns the index of the line's home among `homes` homes. A hash spreads neighbouring lines
    /// over the homes. It is precomputed, because each message needs it several times.
    #[must_use]
    pub const fn home(self, homes: u8) -> u8 {
        assert!(homes > 0, "every line has a home");
        HOMES[homes as usize - 1][self.index()]
    }

    /// Returns the line's bit in a set of lines.
    #[must_use]
    pub const fn bit(self) -> u64 {
        1 << self.0
    }
}

impl fmt::Display for Line {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let letter = |index: u8| char::from(b'a' + index);
        match FIRST.get(self.index()) {
            Some(name) => write!(formatter, "{}", char::from(*name)),
            None => {
                let rest = self.0 - 26;
                write!(formatter, "{}{}", letter(rest / 26), letter(rest % 26))
            }
        }
    }
}

/// The error for a text that is not a valid address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotAnAddress;

impl FromStr for Line {
    type Err = NotAnAddress;

    fn from_str(text: &str) -> Result<Self, NotAnAddress> {
        let named = |line: &Self| line.to_string() == text;
        (0..MAX_LINES).map(Self).find(named).ok_or(NotAnAddress)
    }
}

/// The address of a word. The first word of line `x` is written `x`, the second `x.1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Address {
    /// The line.
    pub line: Line,
    /// The index of the word in the line, from 0.
    pub word: u8,
}

impl fmt::Display for Address {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.word {
            0 => write!(formatter, "{}", self.line),
            word => write!(formatter, "{}.{word}", self.line),
        }
    }
}

impl FromStr for Address {
    type Err = NotAnAddress;

    fn from_str(text: &str) -> Result<Self, NotAnAddress> {
        let (line, word) = text.split_once('.').unwrap_or((text, "0"));
        let word = word.parse().map_err(|_| NotAnAddress)?;
        let address = Self { line: line.parse()?, word };
        // Accept only the canonical form, so that each address has one spelling.
        let is_canonical = address.to_string() == text && word < MAX_WORDS;
        if is_canonical { Ok(address) } else { Err(NotAnAddress) }
    }
}

impl Encode for Address {
    fn encode(&self, digest: &mut Digest) {
        digest.word(u64::from(self.line.0) << 8 | u64::from(self.word));
    }
}

/// The contents of a line. Words beyond the line's length stay 0.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Words([Word; MAX_WORDS as usize]);

impl Words {
    /// Returns one word.
    #[must_use]
    pub const fn get(&self, word: u8) -> Word {
        self.0[word as usize]
    }

    /// Writes one word.
    pub const fn set(&mut self, word: u8, value: Word) {
        self.0[word as usize] = value;
    }

    /// Returns the first `words` words.
    #[must_use]
    pub fn first(&self, words: u8) -> &[Word] {
        &self.0[..usize::from(words)]
    }
}

impl Encode for Words {
    fn encode(&self, digest: &mut Digest) {
        for pair in self.0.chunks(2) {
            digest.word(u64::from(pair[0]) << 32 | u64::from(pair[1]));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn line_names_are_unique_and_parse_back() {
        let names: BTreeSet<String> = (0..MAX_LINES).map(|line| Line(line).to_string()).collect();
        assert_eq!(names.len(), usize::from(MAX_LINES));
        assert!((0..MAX_LINES).map(Line).all(|line| line.to_string().parse() == Ok(line)));
        let first: Vec<String> = (0..5).map(|line| Line(line).to_string()).collect();
        assert_eq!(first, ["x", "y", "z", "w", "a"]);
    }

    #[test]
    fn addresses_have_one_text_form() {
        for text in ["x", "x.1", "ab.7"] {
            assert_eq!(text.parse::<Address>().map(|it| it.to_string()).as_deref(), Ok(text));
        }
        for text in ["", "X", "x.0", "x.8", "x.01", "x.", ".1", "x.1.1", "zz"] {
            assert_eq!(text.parse::<Address>(), Err(NotAnAddress), "{text:?}");
        }
    }

    #[test]
    fn lines_are_spread_over_the_homes() {
        for homes in 1..=4 {
            let used: BTreeSet<u8> = (0..16).map(|line| Line(line).home(homes)).collect();
            assert_eq!(used, (0..homes).collect(), "{homes} homes");
        }
    }
}
