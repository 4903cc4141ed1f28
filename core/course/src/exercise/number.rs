//! Student numbers: which of their characters count.
//!
//! A keyboard for another script, or a copy from a web page, changes how a number is written but
//! not whose it is. A link holds the [plain](plain_number) form, which selects its variant.

/// The distance from an ASCII character to its full-width form.
const FULL_WIDTH_SHIFT: u32 = 0xfee0;
/// The zeros of the Arabic, Persian, Devanagari, Bengali, Thai, Burmese and Khmer digits.
const ZEROS: [u32; 7] = [0x660, 0x6f0, 0x966, 0x9e6, 0xe50, 0x1040, 0x17e0];
/// Characters that Unicode counts as letters, but that are invisible or are typed as punctuation.
const FALSE_LETTERS: &str = "\u{115f}\u{1160}\u{3164}\u{ffa0}\u{30fc}\u{ff70}\u{2bb}\u{2bc}\u{640}";

/// Returns the ASCII form of a full-width character or of another script's digit.
pub fn plain_letter(letter: char) -> char {
    let code = u32::from(letter);
    let plain = match ZEROS.into_iter().find(|zero| (*zero..zero + 10).contains(&code)) {
        Some(zero) => char::from_digit(code - zero, 10),
        None if ('！'..='～').contains(&letter) => char::from_u32(code - FULL_WIDTH_SHIFT),
        None => None,
    };
    plain.unwrap_or(letter)
}

/// Returns a student number with ASCII digits, and without invisible characters or punctuation that
/// has no ASCII form. Pass a typed number through this before it selects a variant.
#[must_use]
pub fn plain_number(student: &str) -> String {
    let is_kept = |letter: &char| {
        letter.is_ascii() || letter.is_alphanumeric() && !FALSE_LETTERS.contains(*letter)
    };
    student.chars().map(plain_letter).filter(is_kept).collect::<String>().trim().to_owned()
}

/// Returns the part of a student number that counts: its letters, in ASCII upper case, and its
/// digits without leading zeros. `a11.2021.007` and `Ａ１１ 2021–007` are the same student.
#[must_use]
pub fn student_key(student: &str) -> String {
    variant_key(&plain_number(student))
}

/// Returns the text that a variant is drawn from. It is the [`student_key`] of a plain number.
/// **It never changes:** released links hold numbers that are not plain, and keep their variants.
#[must_use]
pub fn variant_key(student: &str) -> String {
    let kept =
        student.chars().filter(|letter| !letter.is_ascii() || letter.is_ascii_alphanumeric());
    let mut kept = kept.filter(|letter| !letter.is_whitespace()).peekable();
    // A spreadsheet drops leading zeros.
    let had_zero = kept.peek() == Some(&'0');
    let key: String =
        kept.skip_while(|letter| *letter == '0').map(|it| it.to_ascii_uppercase()).collect();
    if key.is_empty() && had_zero { "0".to_owned() } else { key }
}
