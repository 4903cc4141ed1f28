//! Repair of links that mail, chat or Markdown has damaged in transit.
//!
//! A link is made of letters, digits, `_` and `-`. What else is found in it was put there: a dot or
//! a bracket behind it, spaces, breaks of lines, `&amp;`, parameters that count its readers. What
//! was taken away is a last `_` or `-`, where a program took it for the end of a sentence. (Links
//! end in a letter or a digit today, but people hold older ones.)
//!
//! So there are a few ways to read a damaged link, and its checksum tells which of them is right.
//! However long the text, the search for it is short: see [`MAX_READ`].

use super::link::LONGEST_LINK;

/// How many characters are read in search of the right link.
pub const MAX_READ: usize = 20 * LONGEST_LINK;
/// What may have been cut off.
const ENDINGS: [&str; 7] = ["", "_", "-", "__", "_-", "-_", "--"];
/// The longest name of a character in HTML that is looked for, with `&` and `;`.
const LONGEST_ENTITY: usize = 10;

/// Returns the result of `open` for the link in `text`, if there is one that can be repaired.
pub fn repaired<T>(text: &str, open: impl Fn(&str) -> Option<T>) -> Option<T> {
    // Some programs escape what is escaped already.
    let text = unescaped(&unescaped(text));
    let mut left = MAX_READ;
    // `&#8203;` is a character by its number: hardly any link begins there, and a long one may be
    // full of them.
    let after_hashes = text.match_indices('#').map(|(at, _)| at + 1);
    let (numbers, hashes): (Vec<usize>, Vec<usize>) =
        after_hashes.partition(|start| text[..start - 1].ends_with('&'));
    for start in hashes.into_iter().chain([0]).chain(numbers) {
        left = left.checked_sub(text.len() - start)?;
        let (kept, ends) = sifted(&text[start..]);
        // Most often all of it is the link, else it ends where something else begins.
        for end in [kept.len()].into_iter().chain(ends) {
            let whole = &kept[..end];
            let bare = whole.trim_end_matches(['_', '-']);
            let completed = ENDINGS.iter().map(|ending| format!("{bare}{ending}"));
            for link in [whole.to_owned()].into_iter().chain(completed) {
                left = left.checked_sub(link.len())?;
                if let Some(opened) = open(&link) {
                    return Some(opened);
                }
            }
        }
    }
    None
}

/// A text with the characters that `%` and two digits stand for.
pub fn unescaped(text: &str) -> String {
    let mut parts = text.split('%');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        let escaped = part.get(..2).and_then(|digits| u8::from_str_radix(digits, 16).ok());
        bytes.push(escaped.unwrap_or(b'%'));
        bytes.extend(&part.as_bytes()[if escaped.is_some() { 2 } else { 0 }..]);
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// The characters of a text that a link can be made of, and after how many of them there stood
/// something else.
pub fn sifted(text: &str) -> (String, Vec<usize>) {
    let (mut kept, mut ends) = (String::new(), Vec::new());
    let mut characters = text.char_indices();
    while let Some((at, character)) = characters.next() {
        if matches!(character, 'A'..='Z' | 'a'..='z' | '0'..='9' | '_' | '-') {
            kept.push(character);
            continue;
        }
        if ends.last() != Some(&kept.len()) {
            ends.push(kept.len());
        }
        match character {
            // What text processors make of one hyphen, and of two.
            '\u{2010}' | '\u{2011}' | '\u{2212}' => kept.push('-'),
            '\u{2013}' | '\u{2014}' => kept.push_str("--"),
            '&' => {
                let rest = text[at..].bytes().take(LONGEST_ENTITY);
                // Its name is passed over: it is made of letters too.
                let length = rest.clone().position(|byte| byte == b';').unwrap_or(0);
                let is_name = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'#';
                if length > 0 && rest.skip(1).take(length - 1).all(is_name) {
                    characters.nth(length - 1);
                }
            }
            _ => {}
        }
    }
    (kept, ends)
}
