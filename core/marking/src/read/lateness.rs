//! Reads from a table's column of statuses which hand-ins are late.

use super::column::Column;
use super::heading::spaced_words;

// Row `late`, `terlambat`, `zu spät`, `en retard`, `laat` of `late-statuses`: Late. The column's
// other hand-ins are then on time.
const LATE: [&str; 5] = [" late ", " terlambat ", " zu spät ", " en retard ", " laat "];
// Row `not late`, `tidak terlambat`, `on time`, `tepat waktu` of `late-statuses`: On time.
const ON_TIME: [&str; 4] = [" not late ", " tidak terlambat ", " on time ", " tepat waktu "];

/// Returns the row of each status that tells whether its hand-in is late, and the answer.
/// `is_worksheet` says that the table is Moodle's grading worksheet.
pub(super) fn read(column: &Column, is_worksheet: bool) -> Vec<(usize, bool)> {
    let of_status = |status: &str| {
        let words = spaced_words(status);
        let has = |phrases: &[&str]| phrases.iter().any(|phrase| words.contains(phrase));
        let is_late = has(&LATE) || is_worksheet && has_delay(status);
        if has(&ON_TIME) { Some(false) } else { is_late.then_some(true) }
    };
    let told = Vec::from_iter(column.cells.iter().map(|cell| (cell.row, of_status(&cell.text))));
    // A column that calls some hand-ins late would say so of the others.
    let tells_all = is_worksheet || told.iter().any(|(_, is_late)| *is_late == Some(true));
    let default = tells_all.then_some(false);
    told.into_iter().filter_map(|(row, is_late)| Some((row, is_late.or(default)?))).collect()
}

/// Tells whether Moodle has added a delay to a status. Its other additions have no number, or have
/// a date or a colon, in every language.
///
/// Row `Submitted - 2 days late` of `late-statuses`: Late, in any language of Moodle's grading
/// worksheet.
fn has_delay(status: &str) -> bool {
    status.split(" - ").skip(1).any(|part| {
        let digits = part.split(|letter: char| !letter.is_ascii_digit()).map(str::len).max();
        matches!(digits, Some(1..=3)) && !part.contains([':', '：'])
    })
}
