//! Markup inside a translated text, at the place that the translation gives it.

use yew::prelude::*;

/// The value of a placeholder that stands for markup: Unicode's object replacement character.
pub(crate) const SLOT: char = '\u{fffc}';

/// Draws a text, and replaces each [`SLOT`] in it by the next of `parts`.
pub(crate) fn filled(text: &str, parts: impl IntoIterator<Item = Html>) -> Html {
    let mut parts = parts.into_iter();
    text.split(SLOT).flat_map(|piece| [Html::from(piece)].into_iter().chain(parts.next())).collect()
}
