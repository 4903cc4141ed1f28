//! Reduces HTML to its text and the targets of its anchors. Nothing is run, loaded or followed.

use html5gum::{DefaultEmitter, Token, Tokenizer};

use super::bytes::has_extension;

/// Tags that may stand inside a word, and so inside a link.
const INLINE: [&[u8]; 13] = [
    b"b", b"code", b"em", b"font", b"i", b"mark", b"s", b"small", b"span", b"strong", b"tt", b"u",
    b"wbr",
];

/// The readable parts of an HTML document.
#[derive(Default)]
pub(super) struct Page {
    pub(super) title: String,
    /// The text, with each anchor's target before its label. A table becomes tab-separated rows.
    pub(super) text: String,
}

/// Tells whether a file is an HTML document.
pub(super) fn is_document(name: &str, text: &str) -> bool {
    has_extension(name, &["html", "htm"]) || text.trim_start().starts_with('<') && has_tags(text)
}

/// Tells whether `text` has HTML tags. An address in angle brackets is not a tag.
pub(super) fn has_tags(text: &str) -> bool {
    ["</", "<br", "<BR", "<p>", "<wbr"].iter().any(|tag| text.contains(tag))
}

/// Returns the title and text of a document or a fragment.
pub(super) fn page(html: &str) -> Page {
    let mut emitter = DefaultEmitter::default();
    // Reads the content of `script`, `style` and `title` as raw text.
    emitter.naively_switch_states(true);
    let mut page = Page::default();
    let (mut open_tag, mut is_in_cell) = (Vec::new(), false);
    for Ok(token) in Tokenizer::new_with_emitter(html, emitter) {
        match token {
            Token::StartTag(tag) => {
                page.text.push_str(separator(&tag.name, true, &mut is_in_cell));
                if let (b"a", Some(href)) = (&tag.name[..], tag.attributes.get(&b"href"[..])) {
                    page.text.push_str(&String::from_utf8_lossy(href));
                    page.text.push(' ');
                }
                open_tag = tag.name.to_vec();
            }
            Token::EndTag(tag) => {
                page.text.push_str(separator(&tag.name, false, &mut is_in_cell));
                open_tag.clear();
            }
            Token::String(text) => {
                let text = String::from_utf8_lossy(&text);
                match &open_tag[..] {
                    b"script" | b"style" => {}
                    b"title" => page.title.push_str(&text),
                    b"pre" => page.text.push_str(&text),
                    _ => page.text.push_str(&text.replace(['\n', '\t'], " ")),
                }
            }
            _ => {}
        }
    }
    page
}

/// Returns the text that stands for a start or end tag, and tracks whether a table cell is open.
fn separator(tag: &[u8], is_start: bool, is_in_cell: &mut bool) -> &'static str {
    match tag {
        b"td" | b"th" => {
            *is_in_cell = is_start;
            if is_start { "" } else { "\t" }
        }
        b"tr" | b"table" => {
            *is_in_cell = false;
            "\n"
        }
        _ if INLINE.contains(&tag) => "",
        _ if tag == b"a" || *is_in_cell => " ",
        _ => "\n",
    }
}
