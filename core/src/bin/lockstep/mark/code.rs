//! Marks homework in code: tests one hand-in after another, each on all threads.

use lockstep_core::marking::{Class, CodeTest, Judgement, Table, linked_program};

use super::judge_all;
use crate::challenge::{description, run_all};
use crate::failure::Failure;
use crate::source::load_engine;
use crate::terminal;

/// Tests each student's code, and returns the table.
pub(super) fn table(test: &CodeTest, mut class: Class, jobs: usize) -> Result<Table, Failure> {
    prepare(test)?;
    judge_all(&mut class, |links| judge(test, links, jobs));
    Ok(Table::of_code(&class))
}

/// Loads the engine, and names the test.
pub(super) fn prepare(test: &CodeTest) -> Result<(), Failure> {
    load_engine()?;
    terminal::note(format_args!("testing each hand-in in {}", description(test)));
    Ok(())
}

/// Tests the code of each link. The test must be [prepared](prepare).
pub(super) fn judge(test: &CodeTest, links: &[&str], jobs: usize) -> Vec<(String, Judgement)> {
    let judge = |(number, &link): (usize, &&str)| {
        let label = format!("hand-in {number} of {}", links.len());
        (link.to_owned(), judge_one(test, link, jobs, &label))
    };
    let judgements = Vec::from_iter((1..).zip(links).map(judge));
    terminal::clear_progress();
    judgements
}

fn judge_one(test: &CodeTest, link: &str, jobs: usize, label: &str) -> Judgement {
    let Some(program) = linked_program(link) else { return test.judgement(link, None) };
    let (answers, failure) = run_all(test, &program, jobs, label);
    let (mut judgement, passed) = (test.judgement(link, failure.as_ref()), failure.is_none());
    let differs = |other: CodeTest| run_all(&other, &program, jobs, label).1.is_none() != passed;
    if let Some(code) = &mut judgement.code {
        code.answers = passed.then_some(answers);
        code.passes_only_old_test = test.counterpart(passed).is_some_and(differs);
    }
    judgement
}
