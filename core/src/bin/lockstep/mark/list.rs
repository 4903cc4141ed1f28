//! Marks the hand-ins for a list, one column after another.

use lockstep_core::list::List;
use lockstep_core::marking::{Class, Homework, Judgement, ListTable, Task};

use super::{code, input, judge};
use crate::failure::Failure;

/// Reads the tasks of a list, if the argument is a list's link or a file that holds one.
pub(super) fn homework(
    argument: &str,
    first_seed: u64,
    runs: u64,
) -> Result<Option<Homework>, Failure> {
    let text = input::text_of_link_file(argument);
    let Some(list) = List::read(text.as_deref().unwrap_or(argument)) else { return Ok(None) };
    let list = list.map_err(|problem| Failure::Input(format!("LIST: {problem}")))?;
    let homework = Homework::new(&list, first_seed, runs);
    homework.map(Some).map_err(|refusal| Failure::Input(format!("LIST: {refusal}")))
}

/// Judges each link that may count against its own task, and returns the table.
pub(super) fn table(
    homework: &mut Homework,
    mut class: Class,
    jobs: usize,
) -> Result<ListTable, Failure> {
    let unmarked = ListTable::new(homework, &class).unmarked;
    for (column, links) in homework.columns.iter().zip(&unmarked) {
        let links = Vec::from_iter(links.iter().map(String::as_str));
        class.judgements.extend(match &column.task {
            Task::Exercise(exercise) => judge(exercise, &links, jobs),
            Task::Code(test) => code::judge(test, &links, jobs)?,
            Task::Problems(set) => {
                links.iter().map(|it| (it.to_string(), Judgement::of_problems(set, it))).collect()
            }
        });
    }
    Ok(ListTable::new(homework, &class))
}

pub(super) fn summary(table: &ListTable) -> String {
    let (complete, students) = (table.complete_count(), table.rows.len());
    let attention = table.rows.iter().filter(|row| row.needs_attention()).count();
    format!("solved every task: {complete} of {students}; need attention: {attention}")
}
