//! Placeholders: names of letters, digits and underscores in braces, such as `{node}`. Any other
//! brace is ordinary text.

use std::fmt::{Display, Write};

/// Splits a text at its first placeholder, into the text before it, its name and the text after it.
fn split(text: &str) -> Option<(&str, &str, &str)> {
    let (bytes, mut open) = (text.as_bytes(), None);
    for (index, byte) in bytes.iter().enumerate() {
        match (byte, open) {
            (b'{', _) => open = Some(index),
            (b'}', Some(open)) if index > open + 1 => {
                return Some((&text[..open], &text[open + 1..index], &text[index + 1..]));
            }
            (b'_', _) => {}
            _ if byte.is_ascii_alphanumeric() => {}
            _ => open = None,
        }
    }
    None
}

/// Lists the names of a text's placeholders in order, with repetitions.
pub fn names(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let name;
        (_, name, text) = split(text)?;
        Some(name)
    })
}

/// Replaces each placeholder by its value. A placeholder without a value stays, and values are not
/// searched for placeholders.
pub fn fill<'a>(mut text: &str, value: &dyn Fn(&str) -> Option<&'a dyn Display>) -> String {
    let mut filled = String::with_capacity(text.len() + 16);
    while let Some((before, name, after)) = split(text) {
        append(&mut filled, &before);
        match value(name) {
            Some(value) => append(&mut filled, value),
            None => append(&mut filled, &&text[before.len()..text.len() - after.len()]),
        }
        text = after;
    }
    append(&mut filled, &text);
    filled
}

/// Appends a piece. Chinese and Japanese set a name or a number off with spaces, but not a word of
/// their own, and a placeholder may hold either: a space between two of their words is dropped.
fn append(text: &mut String, piece: &dyn Display) {
    let seam = text.len();
    // Writing to a `String` cannot fail.
    let _ = write!(text, "{piece}");
    let space = if text[..seam].ends_with(' ') { seam - 1 } else { seam };
    let is_unspaced = |letter| matches!(letter, '\u{3000}'..='\u{30ff}' | '\u{4e00}'..='\u{9fff}');
    if text[..space].ends_with(is_unspaced)
        && text[space..].strip_prefix(' ').is_some_and(|after| after.starts_with(is_unspaced))
    {
        text.remove(space);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_name_in_braces_is_a_placeholder() {
        let text = "{a}, { b }, {}, {c, d}, {{e_1}}, 任{2}期 {a} {f";
        assert_eq!(Vec::from_iter(names(text)), ["a", "e_1", "2", "a"]);
    }

    #[test]
    fn values_are_filled_in_once_and_unknown_names_stay() {
        let value = |name: &str| match name {
            "a" => Some(&"{b}" as &dyn Display),
            "b" => Some(&7 as &dyn Display),
            _ => None,
        };
        assert_eq!(fill("{b}任期 {a} {c}。", &value), "7任期 {b} {c}。");
    }

    #[test]
    fn a_chinese_value_is_not_set_off_with_spaces() {
        let price = |value: &str| fill("价格为 {price} 时", &|_| Some(&value));
        assert_eq!([price("9"), price("未 知")], ["价格为 9 时", "价格为未 知时"]);
        assert_eq!(fill("값은 {price} 이다", &|_| Some(&"미정")), "값은 미정 이다");
    }
}
