//! Recognises a class list: a table or text whose student numbers the students have not typed.

use lockstep_course::exercise::student_key;

use super::column::Column;
use super::heading::Meaning;
use super::list::labelled;
use super::roles::{Choice, MIN_TELLING_CHARS};
use super::student::{self, Student};
use super::{Basis, Content, MAX_SUBMISSIONS, Source, Submission, links};

/// The most columns that are kept as candidates for the student numbers. A gradebook has hundreds.
const MAX_CANDIDATES: usize = 8;

/// Marks a table's rows as a class list, if nobody has handed in anything there, or if a course
/// system has written it. In the first case, keeps the columns that the links may yet prefer.
pub(super) fn mark(rows: &mut [Submission], columns: &[Column], choices: &[Choice<'_>; 6]) {
    let [(names, _), (number, basis), (id, _), _, (times, _), _] = choices;
    let has_hand_ins = rows.iter().any(|row| row.content != Content::Nothing);
    let is_exported = number.iter().any(|column| column.meaning == Meaning::SisId)
        || id.iter().any(|it| it.meaning == Meaning::Id || it.numbered_word().is_some());
    for row in &mut *rows {
        row.is_listed = !has_hand_ins || is_exported && !number.is_empty();
    }
    if has_hand_ins || *basis == Basis::Chosen {
        return;
    }
    let is_taken = |it: &Column| {
        [names, number, times].into_iter().flatten().any(|taken| taken.index == it.index)
    };
    let is_candidate = |column: &&Column| {
        !is_taken(column)
            && column.is_mostly(|text| number_in(text).is_some())
            && column.variety() * 2 > column.values().count()
    };
    for column in columns.iter().filter(is_candidate).take(MAX_CANDIDATES) {
        for (row, text) in column.values() {
            rows[row].other_numbers.extend(number_in(text).map(|number| (column.index, number)));
        }
    }
}

/// Returns a cell's text as a student number, unless it could equal one by chance.
fn number_in(cell: &str) -> Option<String> {
    student::number_in_cell(cell).filter(|number| student_key(number).len() >= MIN_TELLING_CHARS)
}

/// Reads a text as a class list, if it has no link, and most of its lines have a student number.
pub(super) fn of_text(text: &str, source: &Source) -> Option<Vec<Submission>> {
    if links::find(text).next().is_some() {
        return None;
    }
    let lines = (1..).zip(text.lines()).map(|(row, line)| (row, labelled(line)));
    let lines = Vec::from_iter(lines.filter(|(_, it)| !it.is_unknown()).take(MAX_SUBMISSIONS + 1));
    let numbered = lines.iter().filter(|(_, student)| student.number.is_some()).count();
    let line = |(row, mut student): (usize, Student)| {
        if student::is_email(&student.name) {
            student.login = Some(std::mem::take(&mut student.name));
        }
        let source = Source { row: Some(row), ..source.clone() };
        Submission { is_listed: true, ..student.submission(source, Content::Nothing) }
    };
    // The lines above the first number are titles and headings.
    let is_list = numbered > 1 && numbered * 2 > lines.len();
    is_list.then(|| lines.into_iter().skip_while(|(_, it)| it.number.is_none()).map(line).collect())
}
