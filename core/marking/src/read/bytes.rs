//! Recognises a file's format by its first bytes, and decodes text.

use lockstep_text::{Decoded, decode};

use super::Unreadable;

/// Tells whether `bytes` start like a ZIP archive, with or without entries.
pub(super) fn is_zip(bytes: &[u8]) -> bool {
    matches!(bytes, [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..])
}

/// Tells whether a file's name ends in one of `extensions`, in any case.
pub(super) fn has_extension(name: &str, extensions: &[&str]) -> bool {
    let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
    extensions.iter().any(|known| known.eq_ignore_ascii_case(extension))
}

/// Decodes a text file. All line ends become `\n`.
pub(super) fn text(name: &str, bytes: &[u8]) -> Result<Decoded, Unreadable> {
    match bytes {
        [b'%', b'P', b'D', b'F', ..] => return Err(Unreadable::Pdf),
        [0x89, b'P', b'N', b'G', ..]
        | [0xff, 0xd8, 0xff, ..]
        | [b'G', b'I', b'F', b'8', ..]
        | [_, _, _, _, _, _, _, _, b'W', b'E', b'B', b'P', b'V', b'P', b'8', ..]
        | [0, _, _, _, b'f', b't', b'y', b'p', b'h', b'e', b'i', ..] => {
            return Err(Unreadable::Picture);
        }
        [0xd0, 0xcf, 0x11, 0xe0, ..] if has_extension(name, &["xls", "xlsx"]) => {
            return Err(Unreadable::Workbook);
        }
        _ => {}
    }
    let Decoded { text, guess } = decode(bytes).map_err(|_| Unreadable::NotText)?;
    // DOS ends a file with this character.
    let text = text.trim_end_matches('\u{1a}').replace("\r\n", "\n").replace('\r', "\n");
    Ok(Decoded { text, guess })
}
