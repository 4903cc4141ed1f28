//! Reduces a `.docx` or `.odt` document to its text and the targets of its hyperlinks.

use std::collections::BTreeMap;

use super::super::{ReadError, links};
use super::package::Package;
use super::xml::{self, Node};

/// OpenDocument's elements for comments and for deleted text.
pub(super) const ASIDES: &[&str] = &["annotation", "tracked-changes"];
/// Word's elements for deleted text, for a paragraph's properties, and for a drawing's second copy.
const WORD_ASIDES: &[&str] = &["del", "moveFrom", "pPr", "Fallback"];

/// The text of each footnote and endnote that has a link, by its element's name and its ID.
type Notes = BTreeMap<(String, String), String>;

/// Returns the text of a Word document. A note with a link stands at its reference, as it does in
/// OpenDocument.
pub(super) fn docx(package: &mut Package<'_, '_>, main: &str) -> Result<String, ReadError> {
    let mut notes = Notes::new();
    for path in ["word/footnotes.xml", "word/endnotes.xml"] {
        word_part(package, path, &mut notes)?;
    }
    let body = word_part(package, main, &mut notes)?;
    with_margins(body, || {
        let mut paths = package.paths();
        paths.retain(|path| path.starts_with("word/header") || path.starts_with("word/footer"));
        paths.iter().map(|path| word_part(package, path, &mut notes)).collect()
    })
}

/// Returns `body`, and the text of the headers and footers if only that has a link.
fn with_margins(
    body: String,
    margins: impl FnOnce() -> Result<String, ReadError>,
) -> Result<String, ReadError> {
    if has_link(&body) {
        return Ok(body);
    }
    let margins = margins()?;
    Ok(if has_link(&margins) { body + &margins } else { body })
}

fn has_link(text: &str) -> bool {
    links::find(text).next().is_some()
}

/// Returns the text of a part, and moves its notes into `notes`. Word splits text into runs
/// anywhere, even inside a link.
fn word_part(
    package: &mut Package<'_, '_>,
    path: &str,
    notes: &mut Notes,
) -> Result<String, ReadError> {
    let (mut targets, mut text, mut note_id) = (package.targets(path)?, String::new(), None);
    xml::walk(&package.part(path)?, WORD_ASIDES, |node| {
        match node {
            // A hyperlink may also be a field, whose instruction has the target.
            Node::Text("t" | "instrText", run) => text.push_str(run),
            Node::Start("fldSimple", tag) => push_target(&mut text, tag.get("instr")),
            Node::Start("hyperlink", tag) => {
                let address = tag.get("id").and_then(|id| targets.remove(&id)).unwrap_or_default();
                let target = tag.get("anchor").map_or(address.clone(), |it| address + "#" + &it);
                push_target(&mut text, Some(target));
            }
            Node::Start("footnote" | "endnote", tag) => note_id = tag.get("id"),
            Node::End(kind @ ("footnote" | "endnote")) => {
                let (id, note) = (note_id.take().unwrap_or_default(), std::mem::take(&mut text));
                notes.extend(has_link(&note).then(|| ((kind.to_owned(), id), note)));
            }
            Node::Start(name @ ("footnoteReference" | "endnoteReference"), tag) => {
                let kind = name.trim_end_matches("Reference").to_owned();
                let note = tag.get("id").and_then(|id| notes.remove(&(kind, id)));
                push_target(&mut text, note.map(|note| note.replace(['\t', '\n'], " ")));
            }
            Node::Start("noBreakHyphen", _) => text.push('-'),
            Node::Start("tab" | "fldChar", _) => text.push(' '),
            Node::Start("br" | "cr", _) | Node::End("p" | "tr") => text.push('\n'),
            Node::End("tc") => end_cell(&mut text),
            _ => {}
        }
        Ok(())
    })?;
    Ok(text)
}

/// Returns the text of an OpenDocument text.
pub(super) fn odt(package: &mut Package<'_, '_>) -> Result<String, ReadError> {
    let body = open_document_part(&package.part("content.xml")?)?;
    with_margins(body, || open_document_part(&package.part("styles.xml")?))
}

fn open_document_part(xml: &str) -> Result<String, ReadError> {
    let (mut text, mut paragraph_depth) = (String::new(), 0);
    xml::walk(xml, ASIDES, |node| {
        match node {
            Node::End("table-cell") => end_cell(&mut text),
            Node::End("table-row") => text.push('\n'),
            node => open_document_text(node, &mut text, &mut paragraph_depth),
        }
        Ok(())
    })?;
    Ok(text)
}

/// Appends the text of a piece of OpenDocument, and tracks the number of open paragraphs.
pub(super) fn open_document_text(node: Node<'_>, text: &mut String, paragraph_depth: &mut usize) {
    match node {
        Node::Start("p" | "h", _) => *paragraph_depth += 1,
        Node::End("p" | "h") => {
            *paragraph_depth = paragraph_depth.saturating_sub(1);
            text.push('\n');
        }
        Node::Text(_, run) if *paragraph_depth > 0 => text.push_str(run),
        Node::Start("a", tag) => push_target(text, tag.get("href")),
        Node::Start("s" | "tab", _) => text.push(' '),
        Node::Start("line-break", _) => text.push('\n'),
        _ => {}
    }
}

/// Appends a hyperlink's target if it holds a link. Others, such as `mailto:`, only add noise.
fn push_target(text: &mut String, target: Option<String>) {
    if let Some(target) = target.filter(|target| has_link(target)) {
        text.extend([" ", &target, " "]);
    }
}

/// Ends a table's cell with a tab, in place of its last paragraph's line end.
fn end_cell(text: &mut String) {
    if text.ends_with('\n') {
        text.pop();
    }
    text.push('\t');
}
