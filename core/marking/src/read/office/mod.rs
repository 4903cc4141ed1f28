//! Reads the workbooks and documents of office programs, which are ZIP archives of XML.
//!
//! Only text, numbers, dates and the targets of hyperlinks are read. Nothing is computed, loaded or
//! followed. Each part that is unpacked, and the text of each cell, is charged to the budget.

mod document;
mod number;
mod ods;
mod package;
mod xlsx;
mod xml;

use lockstep_scenario::ErrorKind;

use super::archive::{Archive, Budget};
use super::grid::Grid;
use super::{Content, ReadError, Submission, Unreadable, links};
use package::Package;

/// The place of a link's problem, if the workbook has kept only the start of the link.
pub(crate) const CUT_HYPERLINK: &str = "hyperlink";
/// The characters that LibreOffice keeps of a hyperlink's fragment when it saves an `.xlsx` file.
const KEPT_FRAGMENT_CHARS: usize = 255;

/// The contents of an office program's file.
pub(super) enum Office {
    /// The text, with each hyperlink's target before its label, and a table's cells between tabs.
    Document(String),
    Workbook(Vec<Sheet>),
}

/// A sheet of a workbook.
pub(super) struct Sheet {
    pub(super) name: String,
    pub(super) grid: Grid,
    /// Whether a hyperlink's fragment has exactly [`KEPT_FRAGMENT_CHARS`].
    pub(super) has_cut_hyperlink: bool,
}

/// Names the cause of the damaged links that are as long as the cut hyperlinks of their sheet.
pub(super) fn explain_cut_links(submissions: &mut [Submission]) {
    for submission in submissions {
        let Content::Links(links) = &mut submission.content else { continue };
        for link in links.iter_mut().filter(|link| link.text.len() == KEPT_FRAGMENT_CHARS) {
            if let Err(problem) = &mut link.scenario {
                (problem.place, problem.wrong) = (CUT_HYPERLINK.to_owned(), ErrorKind::Cut);
            }
        }
    }
}

/// Returns a cell's text, after its formula if that is a `HYPERLINK` to a link.
fn with_formula(formula: &str, text: String) -> String {
    if !formula.contains("HYPERLINK") {
        return text;
    }
    // A long address is a sum of texts, since one text of a formula has 255 characters at most.
    let formula = formula.replace("\"&\"", "").replace("\" & \"", "");
    if links::find(&formula).next().is_some() { format!("{formula} {text}") } else { text }
}

/// Reads an archive as an office program's file. Returns `None` if it is an ordinary archive.
pub(super) fn read(
    archive: &mut Archive<'_>,
    budget: &mut Budget,
) -> Result<Option<Office>, ReadError> {
    let has = |start: &str| archive.files.iter().any(|(_, path)| path.starts_with(start));
    let is_open_document = has("META-INF/manifest.xml") || has("mimetype") && has("content.xml");
    if !is_open_document && !has("[Content_Types].xml") && !has("xl/workbook.") {
        // Apple's programs have a format of their own.
        let is_other = has("Index/Document.");
        return if is_other { Err(ReadError::Unreadable(Unreadable::NotText)) } else { Ok(None) };
    }
    let mut package = Package::new(archive, budget);
    let refused = |cause| Err(ReadError::Unreadable(cause));
    Ok(Some(if is_open_document {
        if package.part("META-INF/manifest.xml")?.contains("encryption-data") {
            return refused(Unreadable::Encrypted);
        }
        match package.part("mimetype")?.trim().rsplit('.').next() {
            Some("spreadsheet") => Office::Workbook(ods::sheets(&mut package)?),
            Some("text") => Office::Document(document::odt(&mut package)?),
            _ => return refused(Unreadable::NotText),
        }
    } else if package.has("xl/workbook.xml") {
        Office::Workbook(xlsx::sheets(&mut package)?)
    } else if package.has("xl/workbook.bin") {
        return refused(Unreadable::Workbook);
    } else {
        // Word for the web numbers the main part.
        let main =
            ["word/document.xml", "word/document2.xml"].into_iter().find(|it| package.has(it));
        let Some(main) = main else { return refused(Unreadable::NotText) };
        Office::Document(document::docx(&mut package, main)?)
    }))
}
