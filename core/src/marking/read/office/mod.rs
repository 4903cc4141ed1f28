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

use super::archive::{Archive, Budget};
use super::grid::Grid;
use super::{ReadError, Unreadable};
use package::Package;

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
