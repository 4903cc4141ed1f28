//! Octal and hexadecimal escapes in a PO file. Gettext takes them for bytes of the file's encoding,
//! but the parser takes each for a character.

use crate::catalogue::Problem;

/// The length of `\303` and of `\xc3`.
const ESCAPE_BYTES: usize = 4;

/// Replaces the escaped bytes beyond ASCII by the characters that they encode. Lines stay.
pub(crate) fn decode_bytes(text: &str) -> Result<String, Problem> {
    let not_utf8 = |line| Problem {
        line,
        cause: "the escaped bytes are not UTF-8; write the character itself".to_owned(),
    };
    let mut decoded = String::with_capacity(text.len());
    // The bytes of an unfinished character, which may go on in the next line's string.
    let (mut pending, mut pending_line) = (Vec::new(), 0);
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        let is_comment = line.trim_start_matches([' ', '\t']).starts_with('#');
        let mut rest = line;
        while let Some(letter) = rest.chars().next() {
            if let Some(byte) = escaped_byte(rest).filter(|_| !is_comment) {
                pending.push(byte);
                (pending_line, rest) = (number, &rest[ESCAPE_BYTES..]);
                if let Ok(character) = str::from_utf8(&pending) {
                    decoded.push_str(character);
                    pending.clear();
                }
                continue;
            }
            if !pending.is_empty() && !matches!(letter, '"' | '\r' | '\n') {
                return Err(not_utf8(pending_line));
            }
            let len = if rest.starts_with("\\\\") { 2 } else { letter.len_utf8() };
            decoded.push_str(&rest[..len]);
            rest = &rest[len..];
        }
    }
    if pending.is_empty() { Ok(decoded) } else { Err(not_utf8(pending_line)) }
}

/// Returns the byte beyond ASCII whose escape `text` starts with.
fn escaped_byte(text: &str) -> Option<u8> {
    let escape = text.get(..ESCAPE_BYTES)?.strip_prefix('\\')?;
    let (digits, radix) = escape.strip_prefix('x').map_or((escape, 8), |digits| (digits, 16));
    u8::from_str_radix(digits, radix).ok().filter(|byte| !byte.is_ascii())
}
