//! The table as CSV, written so that a spreadsheet shows every cell as it is and runs none.

use csv::{Terminator, WriterBuilder};
use lockstep_course::exercise::Assignment;
use lockstep_scenario::exercise::MAX_MOVES;

use super::{
    CodeTest, Column, Gradebook, Group, Homework, Judgement, ListRow, ListTable, Row, Table,
};

/// The columns. Scripts rely on them, so new ones are appended.
const COLUMNS: [&str; 20] = [
    // Row `claimed_name` of `fields/csv`: The name that the file gives. It is not verified.
    "claimed_name",
    // Row `claimed_number` of `fields/csv`: The student number that the file or the link gives. One
    // that a spreadsheet has rounded, even to `2301140000`, is ignored. So is one inside a name, if
    // it differs from the link's and looks like a date or a code.
    "claimed_number",
    // Row `course_id` of `fields/csv`: The student's ID in the course system.
    "course_id",
    // Row `result` of `fields/csv`: The result, such as `reached`.
    "result",
    // Row `goal_reached` of `fields/csv`: `yes` or `no` if the moves were run, even where the
    // result is another.
    "goal_reached",
    // Row `needs_attention` of `fields/csv`: `yes` if the row has a flag, or a result other than
    // `reached`, `not reached`, `passed`, `failed` and `to read`.
    "needs_attention",
    // Row `cause` of `fields/csv`: The result's reason in words, with the unmet goal lines and what
    // the run answered. For a set of problems, the score and the number of tries.
    "cause",
    // Row `flags` of `fields/csv`: The row's flags.
    "flags",
    // Row `move_count` of `fields/csv`: The number of moves.
    "move_count",
    // Row `moves` of `fields/csv`: The link's difference from the exercise's script. A set of
    // problems has no moves.
    "moves",
    // Row `setting` of `fields/csv`: The setting that the student names.
    "setting",
    // Row `claimed_tries` of `fields/csv`: The number of tries that the link claims.
    "claimed_tries",
    // Row `claimed_reason` of `fields/csv`: The student's explanation.
    "claimed_reason",
    // Row `submitted` of `fields/csv`: The time of the hand-in, as the course system gives it.
    "submitted",
    // Row `late` of `fields/csv`: Whether the hand-in is late; empty if the files do not tell.
    // Canvas's archive, Moodle's worksheet and Sakai's list do.
    "late",
    // Row `notes` of `fields/csv`: Which of several hand-ins or links counts, any number that was
    // ignored, and a name's guessed encoding.
    "notes",
    // Row `source` of `fields/csv`: Where the hand-in was found.
    "source",
    // Row `link` of `fields/csv`: The link that counts.
    "link",
    // Row `columns` of `fields/csv`: For a table's row, the letters of the columns that it was read
    // from.
    "columns",
    // Row `number_verified` of `fields/csv`: `yes` if a class list gives the link's number to its
    // author. Otherwise it is `no`, also without a class list, or if no name, ID or address shows
    // who has handed the link in. It is empty without a number, as for a `.js` file.
    "number_verified",
];
/// The columns for a test of code. Scripts rely on them too.
const CODE_COLUMNS: [&str; 24] = [
    "claimed_name",
    "claimed_number",
    "course_id",
    "result",
    "needs_attention",
    // Row `check` of `fields/code-csv`: The check that fails in the first failing run.
    "check",
    // Row `cause` of `fields/code-csv`: What happened in that run.
    "cause",
    // Row `failing_seed` of `fields/code-csv`: That run's seed.
    "failing_seed",
    "flags",
    "claimed_reason",
    "submitted",
    "late",
    "notes",
    "source",
    "columns",
    // Row `challenge` of `fields/code-csv`: The challenge that the code was tested against.
    "challenge",
    // Row `first_seed` of `fields/code-csv`: The seed of the test's first run.
    "first_seed",
    // Row `seeds` of `fields/code-csv`: The number of runs.
    "seeds",
    // Row `failing_run` of `fields/code-csv`: The link of the first failing run, which is not
    // shrunk.
    "failing_run",
    "link",
    // Row `test_version` of `fields/code-csv`: The version of the test.
    "test_version",
    // Row `requests_under_faults` of `fields/code-csv`: For a pass, the requests that were open in
    // a period of faults.
    "requests_under_faults",
    // Row `answered_under_faults` of `fields/code-csv`: Those of them that were answered in that
    // period. A post counts once a majority has delivered it.
    "answered_under_faults",
    "number_verified",
];
/// The columns for a list, before and after those of its tasks. Scripts rely on them too.
const LIST_COLUMNS: [&[&str]; 2] = [
    &["claimed_name", "claimed_number", "course_id"],
    &[
        // Row `solved` of `fields/sheet-csv`: The number of tasks that are `reached` or `passed`.
        "solved",
        // Row `needs_attention` of `fields/sheet-csv`: `yes` if the row has a flag, a result that
        // you have to decide on, or no hand-in at all.
        "needs_attention",
        // Row `causes` of `fields/sheet-csv`: The causes of all tasks, each after its item's number
        // unless it holds for all. `flags`, `claimed_reasons` and `notes` have the same form.
        "causes",
        "flags",
        "claimed_reasons",
        // Row `submitted` of `fields/sheet-csv`: The time of the last hand-in, whose place is in
        // `source`.
        "submitted",
        // Row `late` of `fields/sheet-csv`: `yes` if any hand-in that counts is late; empty if the
        // files do not tell.
        "late",
        "notes",
        "source",
        // Row `first_seed` of `fields/sheet-csv`: With `seeds` and `test_version`, the test of
        // code. They are empty without a challenge.
        "first_seed",
        "seeds",
        "test_version",
        // Row `number_verified` of `fields/sheet-csv`: `yes` if the number of every link that
        // counts is verified.
        "number_verified",
    ],
];
/// The columns of a gradebook before that of the total. Canvas demands this order.
const GRADEBOOK_COLUMNS: [&str; 5] = ["Student", "ID", "SIS User ID", "SIS Login ID", "Section"];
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
        csv(COLUMNS.map(str::to_owned), self.rows.iter().map(|row| cells(row, Some(exercise))))
    }

    /// Writes the table of a set of problems, with the columns of [`to_csv`](Self::to_csv).
    ///
    /// # Panics
    /// If there is not enough memory.
    #[must_use]
    pub fn to_problems_csv(&self) -> String {
        csv(COLUMNS.map(str::to_owned), self.rows.iter().map(|row| cells(row, None)))
    }

    /// Writes the table of a test of code, in the form of [`to_csv`](Self::to_csv). Each line names
    /// the test, so that it can be repeated.
    ///
    /// # Panics
    /// If there is not enough memory.
    #[must_use]
    pub fn to_code_csv(&self, test: &CodeTest) -> String {
        csv(CODE_COLUMNS.map(str::to_owned), self.rows.iter().map(|row| code_cells(row, test)))
    }
}

impl ListTable {
    /// Writes the table in the form of [`Table::to_csv`], with a column for each task's result.
    ///
    /// # Panics
    /// If there is not enough memory.
    #[must_use]
    pub fn to_csv(&self, homework: &Homework) -> String {
        let [before, after] = LIST_COLUMNS.map(|names| names.iter().copied().map(str::to_owned));
        // Row `3. Split vote` of `fields/sheet-csv`: The result of one task. The heading is the
        // item's number and name.
        let columns = before.chain(homework.columns.iter().map(Column::heading)).chain(after);
        // Row `points_3` of `fields/sheet-csv`: The points for the item with that number.
        let points = homework.columns.iter().map(|it| format!("points_{}", it.number));
        // Row `points` of `fields/sheet-csv`: The student's total. The gradebook's file has it
        // under the sheet's name.
        // Row `points_possible` of `fields/sheet-csv`: The sheet's total.
        let columns = columns.chain(points).chain(["points", "points_possible"].map(str::to_owned));
        csv(Vec::from_iter(columns), self.rows.iter().map(|row| list_cells(row, homework)))
    }
}

impl Gradebook<'_> {
    /// Writes the totals as a file that Canvas and Moodle import. Both compare a student number as
    /// it stands, so it gets no apostrophe.
    ///
    /// # Panics
    /// If there is not enough memory.
    #[must_use]
    pub fn to_csv(&self, homework: &Homework) -> String {
        let name = Some(homework.name.trim()).filter(|it| !it.is_empty()).unwrap_or("Lockstep");
        let columns =
            Vec::from_iter(GRADEBOOK_COLUMNS.into_iter().chain([name]).map(str::to_owned));
        let rows = self.taken.iter().map(|(row, number, total)| {
            let email = row.email.as_deref().unwrap_or_default();
            Vec::from(
                [row.entry.label(), "", number, email, "", &total.to_string()].map(str::to_owned),
            )
        });
        csv(columns, rows)
    }
}

fn csv<R: IntoIterator<Item = String>>(columns: R, rows: impl Iterator<Item = R>) -> String {
    let mut builder = WriterBuilder::new();
    let mut writer = builder.terminator(Terminator::CRLF).from_writer(Vec::new());
    for record in [columns].into_iter().chain(rows) {
        let cells = record.into_iter().map(|cell| as_text(&cell));
        writer.write_record(cells).expect("memory can be written");
    }
    let bytes = writer.into_inner().expect("memory can be written");
    [BYTE_ORDER_MARK, &String::from_utf8_lossy(&bytes)].concat()
}

fn cells(row: &Row, exercise: Option<&Assignment>) -> [String; COLUMNS.len()] {
    let (entry, judgement) = (&row.entry, row.judgement.as_ref());
    let claim = entry.claim.as_ref().ok();
    let moves = row.moves().unwrap_or_default().iter().take(MAX_MOVES.into());
    [
        entry.name.clone(),
        entry.number().map(as_identifier).unwrap_or_default(),
        entry.id.as_deref().map(as_identifier).unwrap_or_default(),
        row.outcome.name().to_owned(),
        told(judgement.and_then(Judgement::is_reached)),
        yes_or_no(row.group() == Group::Attention),
        joined(causes(row, exercise), " "),
        joined(flags(row), " "),
        joined(row.moves().map(<[_]>::len), ""),
        joined(moves, ", "),
        joined(judgement.and_then(|it| it.setting.as_ref()), ""),
        joined(claim.and_then(|claim| claim.tries), ""),
        joined(claim.map(|claim| &claim.reason), ""),
        joined(entry.time, ""),
        told(entry.is_late),
        joined(row.notes(), " "),
        entry.source.clone(),
        row.link().map(|link| format!("#{link}")).unwrap_or_default(),
        entry.columns.clone(),
        told(row.verification.is_verified()),
    ]
}

fn code_cells(row: &Row, test: &CodeTest) -> [String; CODE_COLUMNS.len()] {
    let (entry, failure) = (&row.entry, row.code().and_then(|code| code.failure.as_ref()));
    let answers = row.code().and_then(|code| code.answers);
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
        joined(flags(row), " "),
        joined(entry.claim.iter().map(|claim| &claim.reason), ""),
        joined(entry.time, ""),
        told(entry.is_late),
        joined(row.notes(), " "),
        entry.source.clone(),
        entry.columns.clone(),
        test.challenge.name().to_owned(),
        seed(test.first_seed),
        test.runs.to_string(),
        joined(failure.and(row.code()).map(|code| format!("#{}", code.run)), ""),
        joined(row.link().map(|link| format!("#{link}")), ""),
        test.version.to_string(),
        joined(answers.map(|answers| answers.requests), ""),
        joined(answers.map(|answers| answers.answered), ""),
        told(row.verification.is_verified()),
    ]
}

fn list_cells(row: &ListRow, homework: &Homework) -> Vec<String> {
    let (entry, test) = (&row.entry, homework.columns.iter().find_map(Column::test));
    let remarks = |say: &dyn Fn(usize, &Row) -> Vec<String>| row.remarks(homework, say);
    let causes = remarks(&|index, cell| causes(cell, homework.columns[index].exercise()));
    let reasons = remarks(&|_, cell| {
        let reasons = cell.entry.claim.iter().map(|claim| claim.reason.clone());
        let reasons = reasons.chain(cell.answer().map(|answer| answer.text.clone()));
        reasons.filter(|reason| !reason.is_empty()).collect()
    });
    let own_flags = row.flags.iter().map(ToString::to_string).chain(row.stray_note());
    let mut cells = vec![
        entry.name.clone(),
        entry.number().map(as_identifier).unwrap_or_default(),
        entry.id.as_deref().map(as_identifier).unwrap_or_default(),
    ];
    cells.extend(row.cells.iter().map(|cell| cell.outcome.name().to_owned()));
    cells.extend([
        row.solved_count().to_string(),
        yes_or_no(row.needs_attention()),
        joined(causes, " "),
        joined(own_flags.chain(remarks(&|_, cell| flags(cell))), " "),
        joined(reasons, " "),
        joined(entry.time, ""),
        told(row.is_late()),
        joined(remarks(&|_, cell| cell.notes()), " "),
        entry.source.clone(),
        joined(test.map(|test| as_identifier(&test.first_seed.to_string())), ""),
        joined(test.map(|test| test.runs), ""),
        joined(test.map(|test| test.version), ""),
        told(row.verification().is_verified()),
    ]);
    let totals = [row.total(homework), Some(homework.possible())];
    cells.extend(row.earned(homework).chain(totals).map(|points| joined(points, "")));
    cells
}

/// Lists the cause of a row's result, and the goal's lines that are not met.
fn causes(row: &Row, exercise: Option<&Assignment>) -> Vec<String> {
    let Some(exercise) = exercise else { return Vec::from_iter(row.code_cause()) };
    let unmet = row.judgement.iter().flat_map(|it| it.unmet.iter().flatten());
    row.cause(exercise).into_iter().chain(unmet.map(ToString::to_string)).collect()
}

fn flags(row: &Row) -> Vec<String> {
    let flags = row.flags.iter().map(ToString::to_string);
    flags.chain(super::wording::doubts(lockstep_words::English, row)).collect()
}

fn yes_or_no(is_so: bool) -> String {
    if is_so { "yes" } else { "no" }.to_owned()
}

/// Writes a fact, or nothing if it is unknown.
fn told(is_so: Option<bool>) -> String {
    is_so.map(yes_or_no).unwrap_or_default()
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
