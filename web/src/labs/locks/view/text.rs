//! Texts that must fit a narrow place.

use yew::prelude::*;

use crate::player::stage::drawn::pressed;
use crate::shared::geometry::{Area, Point};
use crate::shared::words::is_wide;

/// The distance between two lines of text.
pub(super) const LINE: f64 = 15.0;
/// The distance from the middle of a line to its baseline.
pub(super) const DROP: f64 = 4.2;

/// Estimates the width of a text at font size 12, in a wide font.
pub(super) fn width(text: &str) -> f64 {
    let letter = |letter: char| match letter {
        _ if is_wide(letter) => 12.5,
        _ if " .,:;()'fijlrt".contains(letter) => 4.0,
        'c' | 'k' | 's' | 'v' | 'x' | 'y' | 'z' => 6.5,
        'm' | 'w' | '✕' | '✓' | '=' | '<' => 10.5,
        _ => 7.3,
    };
    text.chars().map(letter).sum()
}

/// Estimates the width of a bold text.
pub(super) fn bold_width(text: &str) -> f64 {
    width(text) * 1.12
}

/// Draws a text whose middle line passes through `at`, and squeezes it if it is wider than `room`.
pub(super) fn plain(class: &'static str, at: Point, text: &str, room: f64) -> Html {
    pressed(class, Point::new(at.x, at.y + DROP), text, room, width)
}

/// Draws a text like [`plain`], for a class whose type is bold.
pub(super) fn bold(class: &'static str, at: Point, text: &str, room: f64) -> Html {
    pressed(class, Point::new(at.x, at.y + DROP), text, room, bold_width)
}

/// Draws a bold text in the middle of an area.
pub(super) fn centred(class: &'static str, area: Area, text: &str) -> Html {
    bold(class, area.centre(), text, area.width - 10.0)
}

/// Breaks a text into lines that fit `room`, at spaces and after Chinese punctuation.
pub(super) fn wrapped(text: &str, room: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_inclusive([' ', '：', '，']) {
        match lines.last_mut() {
            Some(line) if width(line) + width(word.trim_end()) <= room => line.push_str(word),
            _ => lines.push(word.to_owned()),
        }
    }
    lines.iter().map(|line| line.trim_end().to_owned()).collect()
}
