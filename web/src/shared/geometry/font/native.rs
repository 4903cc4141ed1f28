//! Widths without a browser: those of DejaVu Sans, the widest font of the browser tests.

use std::sync::LazyLock;

use ttf_parser::Face;

/// The regular face and the bold one.
static FACES: LazyLock<[Face<'static>; 2]> = LazyLock::new(|| {
    [dejavu::sans::regular(), dejavu::sans::bold()]
        .map(|bytes| Face::parse(bytes, 0).expect("the font is valid"))
});

/// Adds up the advances of a text, without kerning. A character that the font lacks is taken to be
/// square, as Chinese ones are.
pub(super) fn width_em(text: &str, is_bold: bool) -> f64 {
    let face = &FACES[usize::from(is_bold)];
    let em = face.units_per_em();
    let advance = |letter| face.glyph_hor_advance(face.glyph_index(letter)?);
    text.chars().map(|letter| f64::from(advance(letter).unwrap_or(em)) / f64::from(em)).sum()
}
