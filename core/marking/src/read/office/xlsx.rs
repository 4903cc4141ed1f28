//! Reads the sheets of an `.xlsx` workbook (ECMA-376, part 1, section 18).

use std::collections::{BTreeMap, BTreeSet};

use super::super::archive::DAMAGED;
use super::super::grid::{Grid, Row};
use super::super::{MAX_CELLS, ReadError, links};
use super::package::Package;
use super::xml::{self, Node};
use super::{KEPT_FRAGMENT_CHARS, Sheet, number, with_formula};

const WORKBOOK: &str = "xl/workbook.xml";
/// The element for the pronunciation of a text, which is no part of it.
const PHONETIC: &[&str] = &["rPh"];

/// The parts that all sheets refer to.
struct Shared {
    strings: Vec<String>,
    /// Whether each cell style shows a number as a date.
    date_styles: Vec<bool>,
    is_from_1904: bool,
}

/// The cell that is being read.
#[derive(Default)]
struct Cell {
    kind: String,
    style: usize,
    value: String,
    formula: String,
}

/// Returns the sheets, in the workbook's order.
pub(super) fn sheets(package: &mut Package<'_, '_>) -> Result<Vec<Sheet>, ReadError> {
    let (mut targets, mut listed, mut is_from_1904) = (package.targets(WORKBOOK)?, vec![], false);
    xml::walk(&package.part(WORKBOOK)?, &[], |node| {
        match node {
            Node::Start("workbookPr", tag) => {
                is_from_1904 |= matches!(tag.get("date1904").as_deref(), Some("1" | "true"));
            }
            Node::Start("sheet", tag) => {
                let target = tag.get("id").and_then(|id| targets.remove(&id)).ok_or(DAMAGED)?;
                let path = target.strip_prefix('/').map_or(format!("xl/{target}"), str::to_owned);
                listed.push((tag.get("name").unwrap_or_default(), path));
            }
            _ => {}
        }
        Ok(())
    })?;
    if listed.is_empty() || listed.iter().any(|(_, path)| !package.has(path)) {
        return Err(DAMAGED);
    }
    package.budget.take_entries(listed.len())?;
    let strings = strings(&package.part("xl/sharedStrings.xml")?)?;
    let date_styles = date_styles(&package.part("xl/styles.xml")?)?;
    let shared = Shared { strings, date_styles, is_from_1904 };
    listed.into_iter().map(|(name, path)| sheet(package, name, &path, &shared)).collect()
}

fn strings(xml: &str) -> Result<Vec<String>, ReadError> {
    let mut strings: Vec<String> = Vec::new();
    xml::walk(xml, PHONETIC, |node| {
        match node {
            Node::Start("si", _) if strings.len() == MAX_CELLS => Err(ReadError::TooManyCells)?,
            Node::Start("si", _) => strings.push(String::new()),
            Node::Text("t", text) => strings.last_mut().ok_or(DAMAGED)?.push_str(text),
            _ => {}
        }
        Ok(())
    })?;
    Ok(strings)
}

fn date_styles(xml: &str) -> Result<Vec<bool>, ReadError> {
    let (mut custom, mut styles) = (BTreeSet::new(), Vec::new());
    xml::walk(xml, &["cellStyleXfs", "dxfs"], |node| {
        match node {
            Node::Start("numFmt", tag) if tag.get("formatCode").is_some_and(|it| has_day(&it)) => {
                custom.extend(tag.number("numFmtId"));
            }
            Node::Start("xf", tag) => {
                let format = tag.number("numFmtId").unwrap_or(0);
                // The built-in formats of dates (18.8.30).
                let is_built_in = matches!(format, 14..=17 | 22 | 27..=31 | 34..=36 | 50..=58);
                styles.push(is_built_in || custom.contains(&format));
            }
            _ => {}
        }
        Ok(())
    })?;
    Ok(styles)
}

/// Tells whether a number format shows a day or a year, outside its quotes and brackets.
fn has_day(format: &str) -> bool {
    let mut codes = format.split(['"', '[', ']']).step_by(2);
    codes.any(|code| ["yy", "YY", "dd", "DD", "d/", "/d"].iter().any(|it| code.contains(it)))
}

fn sheet(
    package: &mut Package<'_, '_>,
    name: String,
    path: &str,
    shared: &Shared,
) -> Result<Sheet, ReadError> {
    let (xml, mut targets) = (package.part(path)?, package.targets(path)?);
    let mut cells: BTreeMap<(usize, usize), String> = BTreeMap::new();
    let (mut row, mut column, mut cell) = (0_usize, 0_usize, Cell::default());
    let mut has_cut_hyperlink = false;
    xml::walk(&xml, PHONETIC, |node| {
        match node {
            // A row or cell without a position follows the one before.
            Node::Start("row", tag) => {
                (row, column) = (tag.number("r").unwrap_or(row.saturating_add(1)), 0);
            }
            Node::Start("c", tag) => {
                column = tag.get("r").and_then(|it| position(&it)).map_or(column, |(_, at)| at);
                let (kind, style) = (tag.get("t").unwrap_or_default(), tag.number("s"));
                cell = Cell { kind, style: style.unwrap_or(0), ..Cell::default() };
            }
            Node::Text("v" | "t", text) => cell.value.push_str(text),
            Node::Text("f", text) => cell.formula.push_str(text),
            Node::End("c") => {
                let text = std::mem::take(&mut cell).text(shared)?;
                package.budget.take_bytes(text.len() as u64)?;
                cells.extend((!text.is_empty()).then_some(((row, column), text)));
                column = column.saturating_add(1);
            }
            // Excel keeps an address's fragment apart, as `location`.
            Node::Start("hyperlink", tag) => {
                let address = tag.get("id").and_then(|id| targets.remove(&id)).unwrap_or_default();
                let fragment = tag.get("location");
                has_cut_hyperlink |=
                    fragment.as_ref().is_some_and(|it| it.len() == KEPT_FRAGMENT_CHARS);
                let target = fragment.map_or(address.clone(), |it| address + "#" + &it);
                let at = tag.get("ref").and_then(|it| position(&it));
                if let Some(at) = at.filter(|_| links::find(&target).next().is_some()) {
                    let label = cells.entry(at).or_default();
                    package.budget.take_bytes(label.len() as u64)?;
                    *label = format!("{target} {label}");
                }
            }
            _ => {}
        }
        if cells.len() > MAX_CELLS { Err(ReadError::TooManyCells) } else { Ok(()) }
    })?;
    let mut grid = Grid::default();
    for cells in Vec::from_iter(&cells).chunk_by(|(one, _), (other, _)| one.0 == other.0) {
        let row = Row::new(cells[0].0.0, cells.iter().map(|((_, at), text)| (*at, text.as_str())));
        row.into_iter().try_for_each(|row| grid.push(row, package.budget))?;
    }
    Ok(Sheet { name, grid, has_cut_hyperlink })
}

impl Cell {
    fn text(self, shared: &Shared) -> Result<String, ReadError> {
        let value = self.value.trim();
        let text = match &*self.kind {
            _ if value.is_empty() => String::new(),
            "s" => {
                let string = value.parse().ok().and_then(|index: usize| shared.strings.get(index));
                unescaped(string.ok_or(DAMAGED)?)
            }
            "" | "n" => {
                let is_date = shared.date_styles.get(self.style) == Some(&true);
                let date = is_date.then(|| number::date(value, shared.is_from_1904));
                date.flatten().unwrap_or_else(|| number::plain(value))
            }
            _ => unescaped(value),
        };
        Ok(with_formula(&self.formula, text))
    }
}

/// Replaces the escapes of line ends and underscores (22.9.2.19). Others stay, because programs
/// that do not escape leave a link's `_x1234_` as it is.
fn unescaped(text: &str) -> String {
    text.replace("_x000D_", "\n").replace("_x000A_", "\n").replace("_x005F_", "_")
}

/// Returns the row's number and the column's index of a cell such as `B7`, or of a range's first.
fn position(reference: &str) -> Option<(usize, usize)> {
    let cell = reference.split(':').next()?;
    let (letters, digits) = cell.split_at(cell.find(|letter: char| !letter.is_ascii_uppercase())?);
    let add = |sum: usize, letter: u8| sum.checked_mul(26)?.checked_add((letter - b'A' + 1).into());
    Some((digits.parse().ok()?, letters.bytes().try_fold(0, add)?.checked_sub(1)?))
}
