//! The one place where the bytes of a file become text. `chardetng` names the encoding, and
//! `encoding_rs` decodes it, or follows a byte order mark.
//!
//! Their tables are large, so on the page only the web worker may call this crate.

use std::io::{self, Cursor, Read};
use std::path::Path;
use std::{fmt, fs};

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};
use encoding_rs_io::DecodeReaderBytesBuilder;

/// The text of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decoded {
    /// The text, without a byte order mark.
    pub text: String,
    /// The name of the encoding, if it is not Unicode and so had to be guessed.
    pub guess: Option<&'static str>,
}

/// The error for bytes that are damaged, binary, or UTF-16 without a byte order mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotText;

/// Decodes a whole file.
///
/// # Errors
/// If the libraries cannot read it.
pub fn decode(bytes: &[u8]) -> Result<Decoded, NotText> {
    let guess = encoding_of(bytes, true);
    let (text, used, has_errors) = guess.decode(bytes);
    // Some programs pad a file with zeros, but no text has one inside.
    let text = text.trim_end_matches('\0');
    if has_errors || text.contains('\0') {
        return Err(NotText);
    }
    Ok(Decoded {
        text: text.to_owned(),
        guess: (used.output_encoding() != UTF_8).then(|| used.name()),
    })
}

/// Reads and decodes a file.
///
/// # Errors
/// If it cannot be read or decoded.
pub fn read(path: &Path) -> io::Result<String> {
    decode(&fs::read(path)?).map(|decoded| decoded.text).map_err(io::Error::other)
}

/// Converts a file of any length to UTF-8 while it is read. `start` decides the encoding, and is
/// followed by `rest`. A damaged character becomes U+FFFD, so that a log stays readable after it.
pub fn stream(start: Vec<u8>, rest: impl Read) -> impl Read {
    let mut builder = DecodeReaderBytesBuilder::new();
    builder.encoding(Some(encoding_of(&start, false))).bom_override(true).strip_bom(true);
    builder.build(Cursor::new(start).chain(rest))
}

/// Returns the encoding of bytes, leaving aside any byte order mark.
fn encoding_of(bytes: &[u8], is_whole: bool) -> &'static Encoding {
    // The detector would say the same, after scoring two dozen other encodings.
    if Encoding::utf8_valid_up_to(bytes) == bytes.len() {
        return UTF_8;
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(bytes, is_whole);
    detector.guess(None, Utf8Detection::Allow)
}

impl fmt::Display for NotText {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("this is not text in a known encoding; save the file as UTF-8")
    }
}

impl std::error::Error for NotText {}

#[cfg(test)]
mod tests {
    use encoding_rs::{GBK, SHIFT_JIS, WINDOWS_1251, WINDOWS_1252};

    use super::*;

    const TEXT: &str = "{\"say\": \"säe 𝄞\"}\r\n";

    fn utf_16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    /// Streams bytes whose start ends three bytes early, which may be inside a character.
    fn streamed(bytes: &[u8]) -> String {
        let (start, rest) = bytes.split_at(bytes.len() - 3);
        io::read_to_string(stream(start.to_vec(), rest)).unwrap()
    }

    #[test]
    fn unicode_is_read_without_its_mark() {
        let marked = format!("\u{feff}{TEXT}");
        let [little, big] = [u16::to_le_bytes, u16::to_be_bytes].map(|it| utf_16(&marked, it));
        for bytes in [TEXT.into(), marked.into(), little, big] {
            assert_eq!(decode(&bytes), Ok(Decoded { text: TEXT.into(), guess: None }));
            assert_eq!(streamed(&bytes), TEXT);
        }
        assert_eq!(streamed("säe 𝄞".as_bytes()), "säe 𝄞");
    }

    #[test]
    fn the_code_pages_of_windows_are_recognised() {
        for (encoding, text) in [
            (GBK, "姓名,学号\n学生甲,11\n学生乙,12\n"),
            (SHIFT_JIS, "氏名,学籍番号\n山田さくら,11\n"),
            (WINDOWS_1251, "Фамилия,Номер\nИванова Мария,11\n"),
            (WINDOWS_1252, "Name,Nummer\nJürgen Müller,11\n"),
        ] {
            let bytes = encoding.encode(text).0;
            let expected = Decoded { text: text.into(), guess: Some(encoding.name()) };
            assert_eq!(decode(&bytes), Ok(expected));
            assert_eq!(streamed(&bytes), text);
        }
    }

    #[test]
    fn damaged_text_and_utf_16_without_a_mark_are_refused() {
        let [little, big] = [u16::to_le_bytes, u16::to_be_bytes].map(|it| utf_16(TEXT, it));
        for bytes in [&little, &big, &b"\xff\xfea\0b"[..], b"\xff\xfe\x34\xd8", b"\xef\xbb\xbf\xf6"]
        {
            assert_eq!(decode(bytes), Err(NotText), "{bytes:?}");
        }
    }
}
