//! Reads the sheets of an `.ods` workbook (OpenDocument 1.3, part 3, section 9).

use super::super::archive::DAMAGED;
use super::super::grid::{Grid, Row};
use super::super::{MAX_COLUMNS, ReadError};
use super::document::{ASIDES, open_document_text};
use super::package::Package;
use super::xml::{self, Node};
use super::{Sheet, number, with_formula};

/// The cell that is being read.
#[derive(Default)]
struct Cell {
    /// The number or date, which the text may show rounded.
    value: Option<String>,
    text: String,
    formula: String,
    repeats: usize,
    paragraph_depth: usize,
}

/// Returns the sheets, in the workbook's order. Repeats of empty rows and cells are only counted.
pub(super) fn sheets(package: &mut Package<'_, '_>) -> Result<Vec<Sheet>, ReadError> {
    let (xml, budget) = (package.part("content.xml")?, &mut *package.budget);
    let (mut sheets, mut cells, mut cell) = (Vec::new(), Vec::new(), Cell::default());
    let (mut row, mut row_repeats, mut column) = (1_usize, 1, 0_usize);
    xml::walk(&xml, ASIDES, |node| {
        match node {
            Node::Start("table", tag) => {
                budget.take_entries(1)?;
                let name = tag.get("name").unwrap_or_default();
                sheets.push(Sheet { name, grid: Grid::default(), has_cut_hyperlink: false });
                row = 1;
            }
            Node::Start("table-row", tag) => {
                (row_repeats, column) = (tag.number("number-rows-repeated").unwrap_or(1), 0);
            }
            Node::Start("table-cell" | "covered-table-cell", tag) => {
                let value =
                    tag.get("date-value").or_else(|| Some(number::plain(&tag.get("value")?)));
                let repeats = tag.number("number-columns-repeated").unwrap_or(1);
                let formula = tag.get("formula").unwrap_or_default();
                cell = Cell { value, formula, repeats, ..Cell::default() };
            }
            Node::End("table-cell" | "covered-table-cell") => {
                let Cell { value, text, formula, repeats, .. } = std::mem::take(&mut cell);
                let text = with_formula(&formula, value.unwrap_or(text));
                let end = column.saturating_add(repeats);
                let has_text = text.contains(char::is_alphanumeric);
                for at in (column..end).take_while(|_| has_text) {
                    if cells.len() == MAX_COLUMNS {
                        return Err(ReadError::TooManyCells);
                    }
                    budget.take_bytes(text.len() as u64)?;
                    cells.push((at, text.clone()));
                }
                column = end;
            }
            Node::End("table-row") => {
                let (cells, end) = (std::mem::take(&mut cells), row.saturating_add(row_repeats));
                let grid = &mut sheets.last_mut().ok_or(DAMAGED)?.grid;
                let texts =
                    || cells.iter().map(|(at, text): &(usize, String)| (*at, text.as_str()));
                for copy in (row..end).map_while(|number| Row::new(number, texts())) {
                    if copy.number > row {
                        budget.take_bytes(copy.texts().map(|text| text.len() as u64).sum())?;
                    }
                    grid.push(copy, budget)?;
                }
                row = end;
            }
            node => open_document_text(node, &mut cell.text, &mut cell.paragraph_depth),
        }
        Ok(())
    })?;
    if sheets.is_empty() { Err(DAMAGED) } else { Ok(sheets) }
}
