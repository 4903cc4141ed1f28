//! The editor's messages about tests and errors. `tasks` and `api` hold its reference texts.

pub(super) mod api;
pub(super) mod tasks;

use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::Part;

use crate::screens::code_editor::test::Test;
use crate::screens::code_editor::update::is_scripted;
use crate::screens::code_editor::{Drawer, Problem};
use crate::shared::words::number::grouped;
use crate::shared::words::{Language, plural, say, sentences, tr};
use crate::shared::worker::test::{Subject, Tally};

pub(super) fn drawer(language: Language, drawer: Drawer) -> &'static str {
    match drawer {
        Drawer::Task => tr!(language, "Task", context = "task of a challenge"),
        Drawer::Api => tr!(language, "What you can call"),
        Drawer::Console => tr!(language, "Console"),
    }
}

pub(super) fn problem(language: Language, problem: Problem) -> String {
    match problem {
        Problem::NoEditor => {
            say!(language, "The editor could not be loaded.")
        }
        Problem::NoWorker => say!(
            language,
            "The test could not run, because its web worker failed. This says nothing about your \
             code. Check the connection, and test again.",
        ),
        Problem::LongFile(bytes) => {
            let refusal = say!(language, "The file was not opened.");
            sentences([refusal, too_long(language, bytes)])
        }
        Problem::NotRead => {
            say!(language, "The file was not opened. Check the connection, and open it again.")
        }
        Problem::NotText => {
            say!(
                language,
                "The file was not opened, because it is not text in a known encoding. Save it as \
                 UTF-8."
            )
        }
    }
}

pub(super) fn too_long(language: Language, bytes: usize) -> String {
    let [bytes, max] = [bytes, Program::MAX_BYTES].map(|count| grouped(count as u64));
    say!(language, "The code has {bytes} bytes, and at most {max} can run.")
}

pub(super) fn progress(language: Language, test: &Test) -> String {
    let done = grouped(test.tally.seeds);
    match test.all_seeds().map(grouped) {
        _ if test.is_shrinking() => say!(language, "Shortening …"),
        Some(all) => say!(language, "{done} of {all} runs passed …"),
        None if let Some(parts) = test.parts => {
            let part = Part::of_seed(parts.seed(0, test.tally.seeds)).0.name();
            say!(language, "Testing part {part}. Runs passed: {done} …")
        }
        None => say!(language, "Runs passed: {done} …"),
    }
}

/// Says how far the shrinking of a run has come.
pub(super) fn shortening(language: Language, moves_left: usize) -> String {
    say!(language, "Shortening the run … Faults and repairs left: {moves_left}.")
}

fn run(language: Language, subject: &Subject) -> String {
    match subject {
        Subject::Earlier(_) => {
            say!(language, "An earlier test's run")
        }
        Subject::InPart(seed) => say!(language, "Seed {seed}"),
        Subject::Seed(seed) => {
            let number = seed + 1;
            say!(language, "Run {number} (seed {seed})")
        }
    }
}

/// Names the failed run, followed by the `title` of its finding.
pub(super) fn failed(language: Language, subject: Option<&Subject>, title: &str) -> String {
    let run = subject.map_or_else(|| say!(language, "This run"), |it| run(language, it));
    // Translators: the run is a name, such as "Run 3 (seed 2)". The title names a finding.
    say!(language, "{run} failed: {title}")
}

/// Describes the shrinking of a failed run from `before` moves to `left`.
pub(super) fn shortened(
    language: Language,
    subject: &Subject,
    before: usize,
    left: usize,
) -> String {
    let moves = match left {
        0 => say!(language, "It needs no fault to fail."),
        _ if before > left => {
            say!(language, "Shortened from {before} faults and repairs to {left}.")
        }
        _ => String::new(),
    };
    let next = (!is_scripted(subject)).then(|| say!(language, "Your next test tries it first."));
    sentences([moves, next.unwrap_or_default()])
}

/// Returns the headline and the remark for a passed test. `kinds` describes the injected faults,
/// and what was not tested.
pub(super) fn passed(language: Language, tally: Tally, kinds: &str) -> [String; 2] {
    let count = tally.seeds + tally.earlier;
    let [runs, faults, steps] = [count, tally.faults, tally.steps].map(grouped);
    let headline = plural!(
        language,
        count,
        "No check failed in {runs} run. That is no proof.",
        "No check failed in {runs} runs. That is no proof."
    );
    let tried = say!(language, "They had {steps} steps, with {faults} faults and repairs.");
    let repeated = match tally.earlier {
        0 => String::new(),
        count => plural!(
            language,
            count,
            "The run that failed before now passes.",
            "The {count} runs that failed before now pass."
        ),
    };
    [headline, sentences([tried.as_str(), &repeated, kinds])]
}

/// Labels an earlier version. Index 0 is the newest.
pub(super) fn version(language: Language, index: usize, text: &str) -> String {
    let (number, lines, bytes) = (index + 1, text.lines().count(), grouped(text.len() as u64));
    let size = plural!(language, text.len(), "{bytes} byte", "{bytes} bytes");
    // Translators: an earlier version of the code, counted backwards.
    plural!(
        language,
        lines,
        "{number} back: {lines} line, {size}",
        "{number} back: {lines} lines, {size}"
    )
}
