//! Where in a file's text something stands.
//!
//! Problems name the part of a scenario that is wrong by a path such as `choices[3].crash`. The
//! same path leads through the tree of the file's values, which know where they begin. So the
//! readers need not carry places along, and what is found only in the scenario as a whole has its
//! line too.

use jsonc_parser::ast::Value;
use jsonc_parser::common::Ranged;
use lockstep_framework::format::word::plain;
use lockstep_framework::format::{InputError, Position};

/// The most characters of a path that are shown: only names that nobody expects are longer.
const LONGEST_PATH: usize = 120;

/// A problem with its place in the text.
pub(super) fn located(mut problem: InputError, tree: &Value<'_>, text: &str) -> InputError {
    let start = if problem.place == "file" { Some(tree.start()) } else { None };
    problem.position =
        start.or_else(|| start_of(tree, &problem.place)).map(|start| position(text, start));
    // The path may hold a name from the file, of any length and with line ends in it.
    let letters = problem.place.chars().take(LONGEST_PATH);
    problem.place = letters.map(|letter| if letter.is_control() { ' ' } else { letter }).collect();
    problem
}

/// The line and column of a byte. Both count from 1; a column is a character.
pub(super) fn position(text: &str, start: usize) -> Position {
    let before = &text[..start];
    // Old files end their lines with a carriage return alone.
    let is_end = |place: usize, letter: char| {
        letter == '\n' || letter == '\r' && !text[place + 1..].starts_with('\n')
    };
    let ends = before.char_indices().filter(|(place, letter)| is_end(*place, *letter));
    let (ends, last) = ends.fold((0, 0), |(count, _), (place, _)| (count + 1, place + 1));
    Position { line: ends + 1, column: before[last..].chars().count() + 1 }
}

/// Where that part begins which a path leads to; if it is not there, what should hold it. A field
/// begins with its name. `None` for a field of the whole file that is not there.
fn start_of(tree: &Value<'_>, path: &str) -> Option<usize> {
    let (mut value, mut rest, mut start) = (tree, path, None);
    loop {
        let next = match value {
            Value::Object(object) => {
                rest = rest.strip_prefix('.').unwrap_or(rest);
                let end = rest.find(['.', '[']).unwrap_or(rest.len());
                let wanted = plain(&rest[..end]);
                // A name may have dots of its own. If it stands there twice, the second is wrong.
                let after = |name: &str| match rest.strip_prefix(name) {
                    Some(after) if after.is_empty() || after.starts_with(['.', '[']) => Some(after),
                    _ if plain(name) == wanted => Some(&rest[end..]),
                    _ => None,
                };
                let fields = object.properties.iter().rev();
                let mut found =
                    fields.filter_map(|field| Some((field, after(field.name.as_str())?)));
                found.next().map(|(field, after)| (field.start(), &field.value, after))
            }
            Value::Array(list) => {
                let number = rest.strip_prefix('[').and_then(|rest| rest.split_once(']'));
                number.and_then(|(number, after)| {
                    let item = list.elements.get(number.parse::<usize>().ok()?)?;
                    Some((item.start(), item, after))
                })
            }
            _ => None,
        };
        let Some((begins, inner, after)) = next else { return start };
        (value, rest, start) = (inner, after, Some(begins));
        if rest.is_empty() {
            return start;
        }
    }
}
