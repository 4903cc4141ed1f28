//! Reduces a `.docx` or `.odt` document to its text and the targets of its hyperlinks.

use super::super::{ReadError, links};
use super::package::Package;
use super::xml::{self, Node};

/// OpenDocument's elements for comments and for deleted text.
pub(super) const ASIDES: &[&str] = &["annotation", "tracked-changes"];
/// Word's elements for deleted text, for a paragraph's properties, and for a drawing's second copy.
const WORD_ASIDES: &[&str] = &["del", "moveFrom", "pPr", "Fallback"];

/// Returns the text of Word's main part. Word splits text into runs anywhere, even inside a link.
pub(super) fn docx(package: &mut Package<'_, '_>, main: &str) -> Result<String, ReadError> {
    let (mut targets, mut text) = (package.targets(main)?, String::new());
    xml::walk(&package.part(main)?, WORD_ASIDES, |node| {
        match node {
            // A hyperlink may also be a field, whose instruction has the target.
            Node::Text("t" | "instrText", run) => text.push_str(run),
            Node::Start("fldSimple", tag) => push_target(&mut text, tag.get("instr")),
            Node::Start("hyperlink", tag) => {
                let address = tag.get("id").and_then(|id| targets.remove(&id)).unwrap_or_default();
                let target = tag.get("anchor").map_or(address.clone(), |it| address + "#" + &it);
                push_target(&mut text, Some(target));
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
    let (mut text, mut paragraph_depth) = (String::new(), 0);
    xml::walk(&package.part("content.xml")?, ASIDES, |node| {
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
    if let Some(target) = target.filter(|target| links::find(target).next().is_some()) {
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
