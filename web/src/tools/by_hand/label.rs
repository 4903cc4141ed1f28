//! Fits a message's label into its slot. Words go before numbers do, and nothing is cut.

use lockstep_core::lab::Lab;
use lockstep_core::lab::view::{MessageKind, MessageView};

use crate::shared::geometry::Font;
use crate::shared::geometry::inbox::Label;
use crate::shared::words::{Language, tr};

/// The width of the icon of a message's kind, with its gap, in text sizes.
pub(super) const ICON: f64 = 1.3;
/// The factor by which a label is squeezed before it loses a word.
const MAX_SQUEEZE: f64 = 1.15;

/// Returns the text of a message: `own`, its lab's, or else its kind with its entries and term.
pub(crate) fn text(
    language: Language,
    lab: Lab,
    message: &MessageView,
    own: Option<&str>,
) -> String {
    if let Some(text) = own.filter(|_| message.term.is_none()) {
        return text.to_owned();
    }
    let kind = language.message_in(lab, message.kind, message.kind_name);
    let count = (message.kind == MessageKind::Entries).then(|| format!("+{} ", message.entries));
    let term = message.term.map(|term| format!(" t{term}"));
    [count.unwrap_or_default(), kind.to_owned(), term.unwrap_or_default()].concat()
}

/// Returns the label of a message that has only this `text`.
pub(crate) fn plain(language: Language, message: &MessageView, text: &str) -> Label {
    let word = match message.kind {
        MessageKind::Entries => None,
        MessageKind::Accepted => Some(tr!(language, "ack", context = "message")),
        kind => language.message_word(kind),
    };
    let short = word.zip(message.term).map(|(word, term)| format!("{word} t{term}"));
    Label { bold: text.to_owned(), plain: String::new(), short: short.unwrap_or_default() }
}

/// Measures a plain text, in text sizes.
pub(super) fn width(text: &str) -> f64 {
    Font::PLAIN.sized(1.0).width(text)
}

/// Measures a bold text, in text sizes.
pub(super) fn bold_width(text: &str) -> f64 {
    Font::BOLD.sized(1.0).width(text)
}

/// The form of a label that fits its room.
#[derive(Debug, PartialEq)]
pub(super) struct Fitted {
    pub(super) has_icon: bool,
    pub(super) bold: String,
    pub(super) plain: String,
    /// The width to which the text is squeezed, in text sizes, if it is wider than its room.
    pub(super) length: Option<f64>,
}

/// Returns the longest form of a label that fits into `room` text sizes, behind `prefix`.
pub(super) fn fit(label: &Label, prefix: &str, room: f64) -> Fitted {
    let mut plain =
        if label.plain.is_empty() { String::new() } else { format!(" {}", label.plain) };
    let mut bold = label.bold.clone();
    let mut short =
        Some(label.short.clone()).filter(|it| !it.is_empty() && *it != bold.clone() + &plain);
    loop {
        let needed = width(prefix) + bold_width(&bold) + width(&plain);
        let next = short.take().or_else(|| without_a_word(&(bold.clone() + &plain)));
        match next.filter(|_| needed > room * MAX_SQUEEZE) {
            Some(next) => (bold, plain) = (next, String::new()),
            None => {
                let has_icon = needed + ICON <= room;
                let length = (needed > room).then_some(room);
                return Fitted { has_icon, bold, plain, length };
            }
        }
    }
}

/// Removes the last word from a text of several. Numbers and names such as `x` stay.
fn without_a_word(text: &str) -> Option<String> {
    let mut parts: Vec<&str> = text.split(' ').collect();
    let is_word = |part: &&str| {
        part.trim_end_matches(',').len() > 1 && !part.contains(|it: char| it.is_ascii_digit())
    };
    let last = parts.iter().rposition(is_word).filter(|_| parts.len() > 1)?;
    parts.remove(last);
    Some(parts.join(" ").trim_end_matches([',', ':']).to_owned())
}
