//! One version of some work, and its entry in the storage.
//!
//! ```text
//! lockstep/store/KIND/OWNER/SUBJECT/DIGEST  →  FORMAT DATE BODY
//! ```
//!
//! Owner and subject are escaped as in a URL's query. The date is the local time, such as
//! `2027-01-08T14:30:12.345`, or empty. A counter may follow it, so dates sort as texts even where
//! clocks have not advanced.

use lockstep_core::sim::digest::Digest;

use crate::store::Slot;
use crate::store::kind::VERSIONS;

/// The format of the entries that this release reads and writes. It carries any other untouched.
const FORMAT: &str = "1";
/// The character before a date's counter. It sorts before any digit.
const COUNTED: char = '+';

/// A stored version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Version<'a> {
    pub(crate) key: &'a str,
    pub(super) date: &'a str,
    pub(crate) body: &'a str,
}

impl<'a> Version<'a> {
    /// Reads an entry. Returns `None` if it is damaged or of another format.
    pub(super) fn read(key: &'a str, text: &'a str) -> Option<Self> {
        let (date, body) = text.strip_prefix(FORMAT)?.strip_prefix(' ')?.split_once(' ')?;
        Some(Self { key, date, body })
    }

    /// Returns the `student_key` of its owner, which is empty if it has none.
    pub(crate) fn owner(&self) -> String {
        self.part(1)
    }

    pub(crate) fn subject(&self) -> String {
        self.part(2)
    }

    /// Returns its date for display, such as `2027-01-08 14:30`. It is empty if that is unknown.
    pub(crate) fn minute(&self) -> String {
        self.date.get(..16).unwrap_or_default().replace('T', " ")
    }

    fn part(&self, index: usize) -> String {
        let part = self.key.strip_prefix(VERSIONS).and_then(|path| path.split('/').nth(index));
        let mut pairs = form_urlencoded::parse(part.unwrap_or_default().as_bytes());
        pairs.next().map(|(text, _)| text.into_owned()).unwrap_or_default()
    }
}

/// Returns a version's key. Since it depends on the date, a removed key is never written again,
/// and no tab removes what another has just brought back.
pub(super) fn key(slot: &Slot, date: &str, body: &str) -> String {
    format!("{}{}", slot.prefix, digest(&[date, body]))
}

/// Returns the text that a version is stored as.
pub(super) fn text(date: &str, body: &str) -> String {
    [FORMAT, date, body].join(" ")
}

pub(super) fn digest(texts: &[&str]) -> String {
    let mut digest = Digest::new();
    texts.iter().for_each(|text| digest.text(text));
    format!("{:x}", digest.value())
}

/// Returns `now` if it is later than `last`, and else the date that follows `last`.
pub(super) fn date_after(last: &str, now: &str) -> String {
    if now > last {
        return now.to_owned();
    }
    let (time, count) = last.split_once(COUNTED).unwrap_or((last, ""));
    format!("{time}{COUNTED}{:07}", count.parse::<u64>().unwrap_or(0).saturating_add(1))
}
