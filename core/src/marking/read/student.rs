//! Extracts a student's name, number and ID from labels, cells and file names.

use super::{Content, Source, Submission, time};
use crate::scenario::exercise::MAX_STUDENT_CHARS;

/// The longest name that is kept.
const MAX_NAME_CHARS: usize = 200;
/// The fewest digits of a student number that is not in a column of its own.
const MIN_NUMBER_DIGITS: usize = 6;
/// Punctuation that separates a name from its surroundings.
const SEPARATORS: &str = "-–—_/:;,|\"*•~()<>[]\u{200e}\u{202a}\u{202c}";

/// The identity of a submission's author.
#[derive(Clone, Default)]
pub(super) struct Student {
    pub(super) name: String,
    pub(super) number: Option<String>,
    pub(super) id: Option<String>,
    pub(super) is_late: bool,
}

impl Student {
    /// Splits a label such as `Ayu (2301140001)` into name and student number.
    pub(super) fn named(label: &str) -> Self {
        let label: String = label.trim().chars().take(MAX_NAME_CHARS).collect();
        let is_separator = |letter: char| letter.is_whitespace() || SEPARATORS.contains(letter);
        // Some universities write numbers with slashes.
        let words = label.split(|letter| letter != '/' && is_separator(letter));
        let mut words = words.flat_map(|word| [word].into_iter().chain(word.split('/')));
        let number = words.find(|word| is_number(word));
        let name = match number.and_then(|number| label.split_once(number)) {
            Some((before, after)) => {
                format!(
                    "{} {}",
                    before.trim_matches(is_separator),
                    after.trim_matches(is_separator)
                )
            }
            None => label.trim_matches(|it| is_separator(it) && !"()".contains(it)).to_owned(),
        };
        let name = name.trim_end_matches('(').split_whitespace().collect::<Vec<_>>().join(" ");
        Self { name, number: number.map(str::to_owned), ..Self::default() }
    }

    /// Recognises the path of a file in a Moodle or Canvas archive. Also returns the start of the
    /// path, which all files of that student share.
    pub(super) fn of_path(path: &str) -> Option<(Self, &str)> {
        let mut folder_len = 0;
        for part in path.split('/') {
            if let Some((student, len)) = Self::of_moodle(part).or_else(|| Self::of_canvas(part)) {
                return Some((student, &path[..folder_len + len]));
            }
            folder_len += part.len() + 1;
        }
        None
    }

    /// Parses `Name_ID_assignsubmission_…`. Also returns the length up to the ID's end.
    fn of_moodle(part: &str) -> Option<(Self, usize)> {
        let (owner, _) = part.split_once("_assignsubmission_")?;
        let (name, id) = owner.rsplit_once('_').filter(|(_, id)| is_digits(id))?;
        Some((Self { id: Some(id.to_owned()), ..Self::named(name) }, owner.len()))
    }

    /// Parses `name_[LATE_]ID_` followed by `text.html`, `link.html` or `FILEID_filename`. Also
    /// returns the length of the name and the ID.
    fn of_canvas(part: &str) -> Option<(Self, usize)> {
        let (name, rest) = part.split_once('_')?;
        let late = rest.strip_prefix("LATE_").or_else(|| rest.strip_prefix("late_"));
        let (id, file) = late.unwrap_or(rest).split_once('_')?;
        let is_upload = file.split_once('_').is_some_and(|(id, _)| is_digits(id) && id.len() > 2);
        let is_canvas = is_digits(id)
            && !name.contains(char::is_uppercase)
            && (is_upload || matches!(file, "text.html" | "link.html"));
        let student =
            Self { id: Some(id.to_owned()), is_late: late.is_some(), ..Self::named(name) };
        is_canvas.then_some((student, part.len() - file.len()))
    }

    /// Tells whether neither a name nor a number is known.
    pub(super) fn is_unknown(&self) -> bool {
        self.name.is_empty() && self.number.is_none()
    }

    /// Fills in the name and number from `other`, where they are missing.
    pub(super) fn or(self, other: Self) -> Self {
        let name = if self.name.is_empty() { other.name } else { self.name };
        Self { name, number: self.number.or(other.number), ..self }
    }

    /// Returns this student's submission, without a time.
    pub(super) fn submission(self, source: Source, content: Content) -> Submission {
        let Self { name, number, id, is_late } = self;
        Submission { name, id, student_number: number, source, is_late, time: None, content }
    }
}

/// Returns the student number in a cell that is meant to hold one. A number that a spreadsheet has
/// rounded, such as `2.30114E+09`, is of no use.
pub(super) fn number_in_cell(cell: &str) -> Option<String> {
    // `'007` and `="007"` make a spreadsheet keep a number as text.
    let cell = cell.trim().trim_matches(['\'', '=', '"']);
    let number = match cell.rsplit_once(['.', ',']) {
        Some((whole, "0" | "00")) if !whole.contains(char::is_alphabetic) => whole,
        _ => cell,
    };
    let is_usable = number.contains(|letter: char| letter.is_ascii_digit())
        && number.chars().count() <= MAX_STUDENT_CHARS
        && !is_rounded(number);
    is_usable.then(|| number.to_owned())
}

/// Tells whether `word` looks like a student number: `2301140001`, `A11.2021.13456` or
/// `21/473829/TK/52211`, but not a date, a phone number or a name with digits.
pub(super) fn is_number(word: &str) -> bool {
    let bytes = word.as_bytes();
    word.len() <= MAX_STUDENT_CHARS
        && bytes.iter().filter(|byte| byte.is_ascii_digit()).count() >= MIN_NUMBER_DIGITS
        && bytes.iter().all(|byte| byte.is_ascii_alphanumeric() || b"./".contains(byte))
        && !bytes.windows(2).any(|pair| pair.iter().all(u8::is_ascii_lowercase))
        && !is_rounded(word)
        && (word.contains(char::is_alphabetic) || !time::parse(word).is_date())
}

/// Tells whether `word` is in scientific notation.
pub(super) fn is_rounded(word: &str) -> bool {
    word.split_once(['E', 'e']).is_some_and(|(mantissa, exponent)| {
        let has_fraction = matches!(mantissa.as_bytes(), [b'0'..=b'9', b'.' | b',', ..]);
        exponent.strip_prefix('+').map_or(has_fraction && is_digits(exponent), is_digits)
    })
}

/// Tells whether `text` is one or more ASCII digits.
pub(super) fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}
