//! Finds links in text.
//!
//! A link's *code* is the base64url text after `#`. It may also stand alone, and may be wrapped
//! over lines. The finder proposes where a code starts and ends; the checksum in
//! [`Scenario::decode`] decides. A code that does not open is reported only if it looks like one.

use std::ops::Range;

use lockstep_course::list::LINK_PREFIX;
use lockstep_scenario::link::has_version;
use lockstep_scenario::{ErrorKind, InputError, Scenario};

use super::Link;

/// The length of the shortest code that opens.
const MIN_CODE_CHARS: usize = 10;
/// The length from which a code that does not open is reported, whatever its address.
const MIN_DAMAGED_CHARS: usize = 60;
/// The length from which a piece of a wrapped code is unlikely to be a word.
const MIN_PIECE_CHARS: usize = 16;
/// The longest line that a mail program or an editor is assumed to wrap a code to.
const MAX_PIECE_CHARS: usize = 200;
/// The longest code that is joined from pieces.
const MAX_WRAPPED_CHARS: usize = 10_000;
/// The longest gap between two pieces: line breaks, indentation and quoting.
const MAX_GAP_CHARS: usize = 40;
/// The characters that failed attempts may decode for each byte of text. Keeps the search linear.
const WORK_PER_BYTE: usize = 16;
/// The characters that failed attempts may decode in any text.
const FREE_WORK: usize = 1 << 20;
/// The forms of `#`. Mail scanners and redirects escape it once or twice.
const HASHES: [&str; 3] = ["#", "%23", "%2523"];
/// Text that other programs put inside a code, and what it stands for. [`Scenario::decode`] repairs
/// these too, but takes quadratic time if the code is also cut.
const ESCAPES: [(&str, &str); 13] = [
    ("\\", ""),
    ("\u{ad}", ""),
    ("\u{200b}", ""),
    ("\u{2060}", ""),
    ("%5F", "_"),
    ("%5f", "_"),
    ("%2D", "-"),
    ("%2d", "-"),
    ("\u{2010}", "-"),
    ("\u{2011}", "-"),
    ("\u{2212}", "-"),
    ("\u{2013}", "--"),
    ("\u{2014}", "--"),
];

/// A part of a code, such as one line of it, and its end in the text.
type Piece = (String, usize);

/// A link and its place in the text, including its address.
pub(super) struct Found {
    pub(super) span: Range<usize>,
    pub(super) link: Link,
}

/// An iterator over the links of a text.
pub(super) struct Finder<'a> {
    text: &'a str,
    /// The start of the text that is not searched yet.
    position: usize,
    /// The start of the URL that `position` is in, if any, or else of the current word.
    word_start: usize,
    /// The end of the last damaged link. Its later lines are not reported again.
    damaged_end: usize,
    /// The work spent on failed attempts, in characters.
    work: usize,
}

/// Returns the links of `text`, in order.
pub(super) fn find(text: &str) -> Finder<'_> {
    Finder { text, position: 0, word_start: 0, damaged_end: 0, work: 0 }
}

impl Iterator for Finder<'_> {
    type Item = Found;

    fn next(&mut self) -> Option<Found> {
        loop {
            let rest = &self.text[self.position..];
            let gap = &rest[..rest.find(|letter: char| letter.is_ascii_alphanumeric())?];
            let mut start = self.position + gap.len();
            if gap.contains(|letter: char| letter.is_whitespace() || ",;|\"<([".contains(letter)) {
                self.word_start = start;
            }
            if self.text[..start].ends_with('%') {
                let escaped = HASHES.iter().find(|hash| self.text[start - 1..].starts_with(*hash));
                start += escaped.map_or(0, |hash| hash.len() - 1);
            }
            self.position = start + plain_len(&self.text[start..]);
            if self.text[self.position..].starts_with("://") {
                self.word_start = start;
            } else if self.text[start..].starts_with(LINK_PREFIX) {
                // The code of a list follows.
            } else if let Some(found) = self.link_at(start) {
                return Some(found);
            }
        }
    }
}

impl Finder<'_> {
    /// Returns the link whose code starts at `start` with the characters up to `self.position`.
    fn link_at(&mut self, start: usize) -> Option<Found> {
        let first = &self.text[start..self.position];
        let before = &self.text[self.word_start..start];
        let before = before.strip_suffix(LINK_PREFIX).unwrap_or(before);
        let is_fragment = HASHES.iter().any(|hash| before.ends_with(hash));
        let is_bare_code = has_version(first)
            && (first.len() >= MIN_CODE_CHARS || escape(&self.text[self.position..]).is_some());
        if first.is_empty() || !is_fragment && !is_bare_code {
            return None;
        }
        let span_start = if is_fragment { self.word_start } else { start };
        let alone = [(first.to_owned(), self.position)];
        let pieces =
            if self.can_afford(self.position) { pieces(self.text, start) } else { alone.to_vec() };
        // A dash after a whole code is punctuation, not an escape.
        let opened =
            self.open(&pieces).or_else(|| (pieces[0] != alone[0]).then(|| self.open(&alone))?);
        if let Some((link, end)) = opened {
            (self.position, self.word_start, self.damaged_end) = (end, end, end);
            return Some(Found { span: span_start..end, link });
        }
        if start < self.damaged_end {
            return None;
        }
        let is_own = |(piece, _): &&Piece| {
            is_random(piece) && !(has_version(piece) && piece.len() > MAX_PIECE_CHARS)
        };
        let pieces = &pieces[..=pieces[1..].iter().take_while(is_own).count()];
        let text: String = pieces.iter().map(|(piece, _)| piece.as_str()).collect();
        if !is_damaged_link(&text, before, is_fragment) {
            return None;
        }
        self.damaged_end = pieces[pieces.len() - 1].1;
        self.word_start = self.position;
        let link = match Scenario::decode(&text) {
            Err(problem) => Link::of_other(text, problem),
            scenario => Link { text, scenario },
        };
        Some(Found { span: span_start..self.damaged_end, link })
    }

    /// Joins pieces until the checksum is right. Returns the link and the end of its last piece.
    fn open(&mut self, pieces: &[Piece]) -> Option<(Link, usize)> {
        let mut code = String::new();
        for (index, &(ref piece, end)) in pieces.iter().enumerate() {
            code.push_str(piece);
            let goes_on = |(next, _): &Piece| {
                next.len() >= MIN_PIECE_CHARS && is_random(next) && !has_version(next)
            };
            let is_unlikely_end = pieces.get(index + 1).is_some_and(goes_on);
            if !has_version(&code) || index > 0 && (is_unlikely_end || !self.can_afford(end)) {
                continue;
            }
            match Scenario::decode(&code) {
                Ok(scenario) => {
                    return Some((Link { text: scenario.encode(), scenario: Ok(scenario) }, end));
                }
                Err(InputError { wrong: ErrorKind::Cut | ErrorKind::Altered, .. }) => {
                    self.work += code.len()
                }
                // The code is whole, but is of another kind or version, or exceeds a limit.
                Err(problem) => return Some((Link::of_other(code, problem), end)),
            }
        }
        None
    }

    /// Tells whether the text up to `end` pays for the work done so far.
    fn can_afford(&self, end: usize) -> bool {
        self.work <= FREE_WORK + WORK_PER_BYTE * end
    }
}

/// Returns the pieces that a code at `start` may consist of.
fn pieces(text: &str, start: usize) -> Vec<Piece> {
    let mut pieces = Vec::new();
    let (mut position, mut short_in_a_row) = (start, 0);
    // Three short pieces in a row are prose.
    while position - start < MAX_WRAPPED_CHARS && short_in_a_row < 3 {
        let (piece, end) = piece_at(text, position);
        if piece.is_empty() {
            break;
        }
        short_in_a_row = if piece.len() < MIN_PIECE_CHARS { short_in_a_row + 1 } else { 0 };
        position = end;
        pieces.push((piece, position));
        // Mail quotes lines with `>`, and quoted-printable ends them with `=`.
        let is_gap = |letter: &char| letter.is_whitespace() || matches!(letter, '>' | '=');
        let gap = text[position..].chars().take(MAX_GAP_CHARS).take_while(is_gap);
        position += gap.map(char::len_utf8).sum::<usize>();
    }
    pieces
}

/// Returns the piece that starts at `start`, with its escapes replaced.
fn piece_at(text: &str, start: usize) -> Piece {
    let (mut piece, mut end) = (String::new(), start);
    loop {
        let plain = &text[end..end + plain_len(&text[end..])];
        piece.push_str(plain);
        end += plain.len();
        match escape(&text[end..]).filter(|_| end - start < MAX_WRAPPED_CHARS) {
            Some((escape, meaning)) => {
                piece.push_str(meaning);
                end += escape.len();
            }
            None => return (piece, end),
        }
    }
}

/// Returns the entry of [`ESCAPES`] that `text` starts with.
fn escape(text: &str) -> Option<(&'static str, &'static str)> {
    ESCAPES.into_iter().find(|(escape, _)| text.starts_with(escape))
}

/// Returns the length of the base64url text at the start of `text`. A URL that follows it without
/// a space is left out.
fn plain_len(text: &str) -> usize {
    let (plain, rest) = text.split_at(text.find(|letter| !is_plain(letter)).unwrap_or(text.len()));
    let before_url = plain.strip_suffix("https").or_else(|| plain.strip_suffix("http"));
    before_url.filter(|code| !code.is_empty() && rest.starts_with("://")).unwrap_or(plain).len()
}

fn is_plain(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '_' | '-')
}

/// Tells whether `piece` mixes upper and lower case as base64 does, and as words do not.
fn is_random(piece: &str) -> bool {
    let upper = piece.bytes().skip(1).filter(u8::is_ascii_uppercase).count();
    let has_lower = piece.bytes().any(|byte| byte.is_ascii_lowercase());
    upper * 6 >= piece.len() && has_lower
}

/// Tells whether a code that does not open was meant as a link. `before` is the text that is
/// attached to its start.
fn is_damaged_link(code: &str, before: &str, is_fragment: bool) -> bool {
    let is_long = code.len() >= MIN_DAMAGED_CHARS;
    let address = &before.as_bytes()[before.len().saturating_sub(MAX_PIECE_CHARS)..];
    if is_fragment && address.windows(8).any(|part| part.eq_ignore_ascii_case(b"lockstep")) {
        // The page's other fragments, such as `#marking`, are short and in lower case.
        return is_long || has_version(code) && code.bytes().any(|byte| byte.is_ascii_uppercase());
    }
    let is_in_other_url = !is_fragment && address.contains(&b'/');
    is_long && has_version(code) && is_random(code) && !is_in_other_url
}
