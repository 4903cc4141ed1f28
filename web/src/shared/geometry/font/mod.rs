//! The page's one measure of text, and the fitting of a text into a width.
//!
//! The page ships no font, so a browser measures with the reader's. A picture's texts take their
//! size, weight and anchor from a [`Font`], and never from a style sheet, which would change them
//! after they were measured.

#[cfg_attr(target_arch = "wasm32", path = "browser.rs")]
#[cfg_attr(not(target_arch = "wasm32"), path = "native.rs")]
mod advances;
#[cfg(test)]
mod tests;

use crate::shared::words::is_wide;

/// Forgets the measured widths, when a static picture no longer decides them.
pub(crate) fn forget_widths() {
    #[cfg(target_arch = "wasm32")]
    advances::forget();
}

/// The part of a text that stands at its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Anchor {
    Start,
    Middle,
    End,
}

/// The type of a text. Lengths are in units of the drawing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Font {
    pub(crate) size: f64,
    pub(crate) is_bold: bool,
    pub(crate) anchor: Anchor,
}

impl Font {
    /// The smallest type of a picture.
    pub(crate) const PLAIN: Self = Self { size: 12.0, is_bold: false, anchor: Anchor::Middle };
    pub(crate) const BOLD: Self = Self { is_bold: true, ..Self::PLAIN };

    pub(crate) const fn sized(self, size: f64) -> Self {
        Self { size, ..self }
    }

    pub(crate) const fn start(self) -> Self {
        Self { anchor: Anchor::Start, ..self }
    }

    pub(crate) const fn end(self) -> Self {
        Self { anchor: Anchor::End, ..self }
    }

    /// Returns the distance between two lines.
    pub(crate) const fn line_height(self) -> f64 {
        1.2 * self.size
    }

    /// Measures a line of text.
    pub(crate) fn width(self, text: &str) -> f64 {
        self.size * advances::width_em(text, self.is_bold)
    }

    /// Tells whether a line is at most `room` wide. It allows for errors of rounding, since a room
    /// is often computed from the text's own width.
    pub(crate) fn fits(self, text: &str, room: f64) -> bool {
        self.width(text) <= room + 0.01
    }

    /// Reduces the size until a line fits `room`, but not below that of [`Self::PLAIN`].
    pub(crate) fn shrunk(self, text: &str, room: f64) -> Self {
        let fitting = (self.size * room / self.width(text).max(1.0)).floor();
        self.sized(fitting.max(Self::PLAIN.size).min(self.size))
    }

    /// Fits a text into at most `max_lines` of the width `room`. `forms` are its wordings, the
    /// longest first. Takes the first that fits when wrapped, or else cuts the last.
    pub(crate) fn fit(self, forms: &[&str], room: f64, max_lines: usize) -> Vec<String> {
        let mut lines = Vec::new();
        for form in forms {
            lines = self.wrap(form, room, max_lines);
            if lines.iter().all(|line| self.fits(line, room)) {
                break;
            }
        }
        lines.into_iter().map(|line| self.cut(line, room)).collect()
    }

    /// Breaks a text into lines. The last one takes the rest.
    fn wrap(self, text: &str, room: f64, max_lines: usize) -> Vec<&str> {
        let (mut lines, mut rest) = (Vec::new(), text.trim());
        while lines.len() + 1 < max_lines && !self.fits(rest, room) {
            let fitting = breaks(rest).take_while(|end| self.fits(rest[..*end].trim_end(), room));
            let Some(end) = fitting.last().or_else(|| breaks(rest).next()) else { break };
            lines.push(rest[..end].trim_end());
            rest = rest[end..].trim_start();
        }
        lines.extend((!rest.is_empty()).then_some(rest));
        lines
    }

    /// Ends a line that is too wide with an ellipsis. Never cuts within a number.
    fn cut(self, line: &str, room: f64) -> String {
        if self.fits(line, room) {
            return line.to_owned();
        }
        let room = room - self.width("…");
        let ends = line.char_indices().map(|(end, _)| end);
        let end = ends.take_while(|end| self.fits(&line[..*end], room)).last();
        let (kept, rest) = line.split_at(end.unwrap_or(0));
        let is_digit = |letter: char| letter.is_ascii_digit();
        let kept = if rest.starts_with(is_digit) { kept.trim_end_matches(is_digit) } else { kept };
        format!("{}…", kept.trim_end())
    }
}

/// Lists the offsets at which a line may end: after spaces, and beside wide characters. Punctuation
/// stays with the character that it belongs to.
fn breaks(text: &str) -> impl Iterator<Item = usize> {
    const OPENING: &str = "（《「“‘(";
    const CLOSING: &str = "，。、；：！？）》」”’…,.;:!?)";
    text.chars().zip(text.char_indices().skip(1)).filter_map(|(before, (offset, after))| {
        let is_bound = OPENING.contains(before) || CLOSING.contains(after);
        (before == ' ' || (is_wide(before) || is_wide(after)) && !is_bound).then_some(offset)
    })
}
