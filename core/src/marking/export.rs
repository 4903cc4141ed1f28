//! The table as CSV, written so that a spreadsheet shows every cell as it is and runs none.

use csv::{Terminator, WriterBuilder};

use super::{CodeTest, Group, Judgement, Row, Table};
use crate::exercise::Assignment;
use crate::scenario::exercise::MAX_MOVES;

/// The columns. Scripts rely on them, so new ones are appended.
const COLUMNS: [&str; 19] = [
    "claimed_name",
    "claimed_number",
    "course_id",
    "result",
    "goal_reached",
    "needs_attention",
    "cause",
    "flags",
    "move_count",
    "moves",
    "setting",
    "claimed_tries",
    "claimed_reason",
    "submitted",
    "late",
    "notes",
    "source",
    "link",
    "columns",
];
/// The columns for a test of code. Scripts rely on them too.
const CODE_COLUMNS: [&str; 20] = [
    "claimed_name",
    "claimed_number",
    "course_id",
    "result",
    "needs_attention",
    "check",
    "cause",
    "failing_seed",
    "flags",
    "claimed_reason",
    "submitted",
    "late",
    "notes",
    "source",
    "columns",
    "challenge",
    "first_seed",
    "seeds",
    "failing_run",
    "link",
];
/// Without this mark, Excel does not read the file as UTF-8.
const BYTE_ORDER_MARK: &str = "\u{feff}";
/// The characters with which a spreadsheet starts a formula.
const FORMULA_STARTS: [char; 4] = ['=', '+', '-', '@'];
/// The most digits that Excel shows without an exponent.
const MAX_PLAIN_DIGITS: usize = 11;

impl Table {
    /// Writes the table as CSV: UTF-8 with a byte order mark, one line for each student.
    ///
    /// # Panics
    /// If there is not enough memory.
    #[must_use]
    pub fn to_csv(&self, exercise: &Assignment) -> String {
        csv(COLUMNS, self.rows.iter().map(|row| cells(row, exercise)))
    }

    /// Writes the table of a test of code, in the form of [`to_csv`](Self::to_csv). Each line names
    /// the test, so that it can be repeated.
    ///
    /// # Panics
    /// If there is not enough memory.
    #[must_use]
    pub fn to_code_csv(&self, test: &CodeTest) -> String {
        csv(CODE_COLUMNS, self.rows.iter().map(|row| code_cells(row, test)))
    }
}

fn csv<const N: usize>(columns: [&str; N], rows: impl Iterator<Item = [String; N]>) -> String {
    let mut builder = WriterBuilder::new();
    let mut writer = builder.terminator(Terminator::CRLF).from_writer(Vec::new());
    let rows = rows.map(|cells| cells.map(|cell| as_text(&cell)));
    for record in [columns.map(str::to_owned)].into_iter().chain(rows) {
        writer.write_record(record).expect("memory can be written");
    }
    let bytes = writer.into_inner().expect("memory can be written");
    [BYTE_ORDER_MARK, &String::from_utf8_lossy(&bytes)].concat()
}

fn cells(row: &Row, exercise: &Assignment) -> [String; COLUMNS.len()] {
    let (entry, judgement) = (&row.entry, row.judgement.as_ref());
    let claim = entry.claim.as_ref().ok();
    let unmet = judgement.into_iter().flat_map(|it| it.unmet.iter().flatten());
    let cause = row.cause(exercise).into_iter().chain(unmet.map(ToString::to_string));
    let moves = row.moves().unwrap_or_default().iter().take(MAX_MOVES.into());
    [
        entry.name.clone(),
        entry.number().map(as_identifier).unwrap_or_default(),
        entry.id.as_deref().map(as_identifier).unwrap_or_default(),
        row.outcome.name().to_owned(),
        judgement.and_then(Judgement::is_reached).map(yes_or_no).unwrap_or_default(),
        yes_or_no(row.group() == Group::Attention),
        joined(cause, " "),
        flags(row),
        joined(row.moves().map(<[_]>::len), ""),
        joined(moves, ", "),
        joined(judgement.and_then(|it| it.setting.as_ref()), ""),
        joined(claim.and_then(|claim| claim.tries), ""),
        joined(claim.map(|claim| &claim.reason), ""),
        joined(entry.time, ""),
        yes_or_no(entry.is_late),
        joined(row.notes(), " "),
        entry.source.clone(),
        row.link().map(|link| format!("#{link}")).unwrap_or_default(),
        entry.columns.clone(),
    ]
}

fn code_cells(row: &Row, test: &CodeTest) -> [String; CODE_COLUMNS.len()] {
    let (entry, failure) = (&row.entry, row.code().and_then(|code| code.failure.as_ref()));
    let seed = |seed: u64| as_identifier(&seed.to_string());
    [
        entry.name.clone(),
        entry.number().map(as_identifier).unwrap_or_default(),
        entry.id.as_deref().map(as_identifier).unwrap_or_default(),
        row.outcome.name().to_owned(),
        yes_or_no(row.group() == Group::Attention),
        joined(failure.map(|failure| &failure.check), ""),
        joined(row.code_cause(), ""),
        joined(failure.map(|failure| seed(failure.seed)), ""),
        flags(row),
        joined(entry.claim.iter().map(|claim| &claim.reason), ""),
        joined(entry.time, ""),
        yes_or_no(entry.is_late),
        joined(row.notes(), " "),
        entry.source.clone(),
        entry.columns.clone(),
        test.challenge.name().to_owned(),
        seed(test.first_seed),
        test.runs.to_string(),
        joined(failure.and(row.code()).map(|code| format!("#{}", code.run)), ""),
        joined(row.link().map(|link| format!("#{link}")), ""),
    ]
}

fn flags(row: &Row) -> String {
    let flags = row.flags.iter().map(ToString::to_string);
    joined(flags.chain(row.doubts.iter().map(ToString::to_string)), " ")
}

fn yes_or_no(is_so: bool) -> String {
    if is_so { "yes" } else { "no" }.to_owned()
}

fn joined(items: impl IntoIterator<Item = impl ToString>, separator: &str) -> String {
    Vec::from_iter(items.into_iter().map(|item| item.to_string())).join(separator)
}

/// Puts an apostrophe before a number or ID that a spreadsheet would round, strip of its zeros or
/// turn into a date.
fn as_identifier(text: &str) -> String {
    let is_numeric = text.chars().all(|letter| !letter.is_alphabetic() || "eE".contains(letter));
    let is_plain = text.bytes().all(|byte| byte.is_ascii_digit())
        && text.len() <= MAX_PLAIN_DIGITS
        && !text.starts_with('0');
    if is_numeric && !is_plain { format!("'{text}") } else { text.to_owned() }
}

/// Puts a cell on one line, with an apostrophe before anything that could start a formula. Where
/// the decimal mark is a comma, Excel splits lines at semicolons, so a cell can begin there too.
fn as_text(cell: &str) -> String {
    let part = |part: &str| {
        let line = part.replace(char::is_control, " ");
        let is_formula = line.trim_start_matches([' ', '"']).starts_with(FORMULA_STARTS);
        if is_formula || part.starts_with(['\t', '\r']) { format!("'{line}") } else { line }
    };
    joined(cell.split(';').map(part), ";")
}
