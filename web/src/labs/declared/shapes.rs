//! Texts and boxes for a lab's own picture.

use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::stage::drawn::{BOLD, fitted, width};
use crate::shared::geometry::{Area, Point};
use crate::shared::words::number::tenths;
use crate::shared::words::{columns, is_wide};

/// The smallest font size on the stage.
pub(crate) const SMALL: f64 = 12.0;

/// Draws a text whose vertical middle is `at`. It has font size `size`, or less if its `room` is
/// too narrow for that.
pub(crate) fn text(class: &'static str, at: Point, text: &str, size: f64, room: f64) -> Html {
    let size = size.min(SMALL * room / (BOLD * width(text)).max(1.0)).max(SMALL);
    let base = Point::new(at.x, at.y + 0.35 * size);
    let text = fitted(class, base, text, room * SMALL / size);
    html! { <g font-size={tenths(size)}>{ text }</g> }
}

/// Draws a text in the middle of an area.
pub(crate) fn centred(class: &'static str, area: Area, words: &str, size: f64) -> Html {
    text(class, centre(area), words, size, area.width - 4.0)
}

/// Draws a box with rounded corners.
pub(crate) fn rounded(class: &'static str, area: Area, radius: f64) -> Html {
    let [x, y, width, height] = [area.left, area.top, area.width, area.height].map(tenths);
    html! { <rect {class} {x} {y} {width} {height} rx={tenths(radius)} /> }
}

/// Returns the middle of an area.
pub(crate) fn centre(area: Area) -> Point {
    Point::new(area.middle(), area.top + area.height / 2.0)
}

/// Returns an area without a margin of `x` at its sides and `y` above and below.
pub(crate) fn inset(area: Area, x: f64, y: f64) -> Area {
    Area::new(area.left + x, area.top + y, area.width - 2.0 * x, area.height - 2.0 * y)
}

/// Joins the areas of a set of servers in a row: one area for each group of neighbours.
pub(crate) fn outlines(servers: NodeSet, area: impl Fn(NodeId) -> Area) -> Vec<Area> {
    let mut parts: Vec<Area> = Vec::new();
    for server in servers.iter() {
        let area = area(server);
        match parts.last_mut() {
            Some(last) if servers.contains(NodeId(server.0 - 1)) => {
                last.width = area.left + area.width - last.left;
            }
            _ => parts.push(area),
        }
    }
    parts
}

/// Draws a title in an area. A second line, with its class, stands below it if there is room.
pub(crate) fn two_lines(area: Area, title: &str, (class, below): (&'static str, &str)) -> Html {
    let size = (0.33 * area.height).clamp(13.0, 18.0);
    if below.is_empty() || area.height < 30.0 || width(below) > 1.05 * area.width {
        return centred("strong", area, title, size);
    }
    let line = |down: f64| Area { top: area.top + down, ..area };
    html! {
        <g>
            { centred("strong", line(-7.5), title, size) }
            { centred(class, line(0.56 * size), below, SMALL) }
        </g>
    }
}

/// Breaks a text into at most `most` lines of `room` columns, at spaces and beside wide characters.
/// The last line takes the rest.
pub(crate) fn wrapped(text: &str, room: usize, most: usize) -> Vec<String> {
    let pieces = text.split_whitespace().flat_map(|word| {
        let gaps = [" "].into_iter().chain(std::iter::repeat(""));
        gaps.zip(unbreakable(word))
    });
    packed(pieces, room, most)
}

/// Splits a word beside its wide characters. Punctuation stays with the character it belongs to.
fn unbreakable(word: &str) -> Vec<&str> {
    const OPENING: &str = "（《「“‘(";
    const CLOSING: &str = "，。、；：！？）》」”’…,.;:!?)";
    let (mut pieces, mut start) = (Vec::new(), 0);
    for (before, (index, after)) in word.chars().zip(word.char_indices().skip(1)) {
        let is_bound = OPENING.contains(before) || CLOSING.contains(after);
        if (is_wide(before) || is_wide(after)) && !is_bound {
            pieces.push(&word[start..index]);
            start = index;
        }
    }
    pieces.push(&word[start..]);
    pieces
}

/// Joins pieces into at most `most` lines of `room` columns. The last line takes the rest. Each
/// piece comes after its separator, which is left out at the start of a line.
pub(crate) fn packed<'a>(
    pieces: impl Iterator<Item = (&'a str, &'a str)>,
    room: usize,
    most: usize,
) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for (gap, piece) in pieces {
        let is_last = lines.len() == most;
        match lines.last_mut() {
            Some(line) if is_last || columns(line) + columns(piece) < room => {
                line.extend([gap, piece]);
            }
            _ => lines.push(piece.to_owned()),
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::wrapped;

    #[test]
    fn a_text_breaks_at_spaces_and_between_wide_characters() {
        assert_eq!(wrapped("one two three four", 8, 9), ["one two", "three", "four"]);
        assert_eq!(wrapped("one two three four", 8, 2), ["one two", "three four"]);
        assert_eq!(
            wrapped("节点已经提交。n1 不知道", 7, 9),
            ["节点已", "经提", "交。n1", "不知道"]
        );
    }
}
