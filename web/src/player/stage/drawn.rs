//! Drawing helpers that several labs share: arrows, fitted texts and small tables.

use lockstep_core::lab::times::Times;
use yew::prelude::*;

use crate::player::timeline::strokes;
use crate::shared::geometry::Point;
use crate::shared::words::number::{real, tenths, whole};
use crate::shared::words::{Language, columns, is_wide};

/// Returns the paths of a curved line and its arrowhead. `half` is half the head's width.
pub(crate) fn arrow(
    [from, middle, to]: [Point; 3],
    (length, half): (f64, f64),
) -> (String, String) {
    let pair = |point: Point| format!("{} {}", tenths(point.x), tenths(point.y));
    let whole = middle.distance(to).max(1.0);
    let (ahead, aside) = ((to.x - middle.x) / whole, (to.y - middle.y) / whole);
    let base = Point::new(to.x - ahead * length, to.y - aside * length);
    let line = format!("M{}Q{} {}", pair(from), pair(middle), pair(base));
    let mut head = String::new();
    strokes::go(&mut head, to.x, to.y);
    for side in [half, -half] {
        let corner = Point::new(base.x - aside * side, base.y + ahead * side);
        head.push_str(&format!("L{}", pair(corner)));
    }
    head.push('z');
    (line, head)
}

/// Shortens a text to `room` letters. A wide character takes the room of two.
pub(crate) fn shortened(text: &str, room: usize) -> String {
    if columns(text) <= room {
        return text.to_owned();
    }
    let mut used = 0;
    let fits = |letter: &char| {
        used += 1 + usize::from(is_wide(*letter));
        used < room
    };
    let kept: String = text.chars().take_while(fits).collect();
    format!("{}…", kept.trim_end())
}

/// Draws a text. A trailing space keeps words apart for screen readers.
pub(crate) fn word(class: &'static str, at: Point, text: &str) -> Html {
    fitted(class, at, text, f64::INFINITY)
}

/// The approximate width of a letter at font size 12.
const LETTER: f64 = 6.9;
/// The factor by which bold text can be wider than that.
pub(crate) const BOLD: f64 = 1.12;
/// The largest factor by which a text is squeezed to fit.
const MAX_PRESSED: f64 = 1.15;

/// Draws a text within `room`. A wider text is squeezed, and is cut only if it would become
/// illegible.
pub(crate) fn fitted(class: &'static str, at: Point, text: &str, room: f64) -> Html {
    pressed(class, at, text, room, width)
}

/// Draws a text like [`fitted`], for a class whose type is bold or a little larger.
pub(crate) fn fitted_bold(class: &'static str, at: Point, text: &str, room: f64) -> Html {
    pressed(class, at, text, room, |text| 1.25 * text.chars().map(letter_width).sum::<f64>())
}

/// Draws a text that is pressed if `width` estimates it to be wider than its room.
pub(crate) fn pressed(
    class: &'static str,
    at: Point,
    text: &str,
    room: f64,
    width: fn(&str) -> f64,
) -> Html {
    let room = room.max(0.0);
    let text = cut(text, room * MAX_PRESSED);
    let length = (width(&text) > room).then(|| tenths(room));
    html! {
        <text
            {class}
            x={tenths(at.x)}
            y={tenths(at.y)}
            lengthAdjust={length.is_some().then_some("spacingAndGlyphs")}
            textLength={length}
        >
            { format!("{text} ") }
        </text>
    }
}

/// Estimates the width of a letter at font size 12.
pub(crate) fn letter_width(letter: char) -> f64 {
    match letter {
        _ if is_wide(letter) => 2.0 * LETTER,
        _ if " .,:;()fijlrt".contains(letter) => 0.6 * LETTER,
        _ => LETTER,
    }
}

/// Cuts a text to `room`, allowing for thin letters. Never cuts within a number.
fn cut(text: &str, room: f64) -> String {
    let mut left = room;
    let mut kept = 0;
    for (place, letter) in text.char_indices() {
        // Leave room for the ellipsis.
        if left >= LETTER {
            kept = place;
        }
        left -= letter_width(letter);
    }
    if left >= 0.0 {
        return text.to_owned();
    }
    let (kept, rest) = text.split_at(kept);
    let is_digit = |letter: char| letter.is_ascii_digit();
    let kept = if rest.starts_with(is_digit) { kept.trim_end_matches(is_digit) } else { kept };
    format!("{}…", kept.trim_end())
}

/// Estimates the width of a text at font size 12.
pub(crate) fn width(text: &str) -> f64 {
    real(columns(text) as u64) * LETTER
}

/// Returns the number of letters that fit into `room` at font size 12.
pub(crate) fn letters(room: f64) -> usize {
    usize::try_from(whole((room / LETTER).clamp(0.0, 1_000.0) - 0.49)).unwrap_or(0)
}

/// Draws a list of names and values.
pub(crate) fn facts(all: impl IntoIterator<Item = (&'static str, String)>) -> Html {
    let fact = |(name, value): (&'static str, String)| {
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    html! { <dl class="facts words">{ for all.into_iter().map(fact) }</dl> }
}

/// Draws a table of latency percentiles, with a row for each kind of operation.
pub(crate) fn times(
    language: Language,
    title: &'static str,
    rows: &[(&'static str, Times)],
) -> Html {
    let row = |(name, times): (&'static str, Times)| {
        let cell = |(key, time_us): (&'static str, u64)| {
            let text = if times.count == 0 { "–".to_owned() } else { language.duration(time_us) };
            html! { <td {key}>{ text }</td> }
        };
        let cells = [("p50", times.p50_us), ("p95", times.p95_us), ("p99", times.p99_us)];
        html! {
            <tr key={name}>
                <th scope="row">{ name }</th>
                { for cells.into_iter().map(cell) }
                <td key="count" class="count">{ times.count }</td>
            </tr>
        }
    };
    html! {
        <table class="peers figures">
            <thead>
                <tr>
                    <th scope="col">
                        <span class="unseen">{ title }</span>
                    </th>
                    <th scope="col">{ "p50" }</th>
                    <th scope="col">{ "p95" }</th>
                    <th scope="col">{ "p99" }</th>
                    <th scope="col">{ "n" }</th>
                </tr>
            </thead>
            <tbody>{ for rows.iter().copied().map(row) }</tbody>
        </table>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_cut_only_where_it_has_no_room_and_never_within_a_number() {
        assert_eq!(cut("write x 1234", 75.0), "write x 1234");
        assert_eq!(cut("write x 1234", 65.0), "write x…");
        assert_eq!(cut("customers", 40.0), "custo…");
    }

    #[test]
    fn a_wide_character_takes_the_room_of_two_letters() {
        assert_eq!(shortened("customers", 6), "custo…");
        assert_eq!(shortened("等待副本", 8), "等待副本");
        assert_eq!(shortened("等待副本", 6), "等待…");
        assert_eq!(cut("等待副本", 40.0), "等待…");
    }
}
