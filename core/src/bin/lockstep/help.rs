//! The text below each command's options: explanations of its values, and examples.
//!
//! `core/tests/cli/help.rs` runs every example.

use lockstep_core::lab::Lab;
use lockstep_core::labs::code::Challenge;

/// The width at which lists of names are wrapped.
const COLUMNS: usize = 96;

const SOURCE: &str = "\
FILE    A scenario in JSON, or a link; see docs/scenario-files.md. `-` is standard input.
STORY   A built-in story's name, as `lockstep stories` lists it.
LINK    A link's fragment, with or without #. If a file of that name exists, the file is read.";

const END: &str = "\
END     A time, or a condition such as \"leader is nobody for 500ms\". Given both, the run stops at
        whichever comes first.";

const GOAL_AND_FAULTS: &str = "\
GOAL    A condition: \"value x is 2\" (at the end), \"leaders at least 2 at any time\",
        \"answered c1 is no for 2s\", \"failure\".
FAULTS  A comma-separated list from crashes,pauses,cuts,messages,clocks,members,requests,disks,
        slow_disks; or none.";

pub(crate) const OVERVIEW: &str = "\
Exit codes: 0 success; 1 a check failed, or nothing matched; 2 bad input; 3 undecided.

Examples:
  lockstep run leader-crash --text
  lockstep help run";

pub(crate) fn run() -> String {
    format!(
        "{SOURCE}
{END}

Exit codes: 0 as the scenario expects; 1 a check, a caption or the digest differs, or the run ends
before a choice or a caption; 2 bad input; 3 the check of the history ran out of budget.

Examples:
  lockstep run leader-crash --text
  lockstep run leader-crash --seed 7 --until 2s --events"
    )
}

pub(crate) fn log() -> String {
    format!(
        "{SOURCE}
{END}

Example:
  lockstep log leader-crash --node n2 --grep leader"
    )
}

pub(crate) const LINK: &str = "\
Append the fragment to the page's address to open the scenario there.

Example:
  lockstep link scenario.json";

pub(crate) const DECODE: &str = "\
Quote a link that contains #, which starts a comment in a shell.

Examples:
  lockstep decode \"#story=leader-crash\"
  lockstep decode leader-crash";

pub(crate) const CHECK: &str = "\
MODEL is the model to check the history against:
  register    a single value: read, write, compare-and-set
  kv          a key-value store: get, put, append, compare-and-set
  mutex       a lock with one holder at a time
  queue       a first-in, first-out queue
  bag         an unordered queue: each element is dequeued at most once, after it was enqueued
  total-queue a queue that delivers at least once (Amazon SQS) and is drained at the end: every
              enqueued element must be dequeued
  coherence   shared memory: one order per address, ignoring real time (json only)
FORMAT is the file format:
  jepsen        jepsen.log, history.txt or history.edn (all models except kv and coherence)
  porcupine-kv  Porcupine's key-value histories (kv only)
  json          a list of operations, the result of `lockstep run`, or Jepsen's events as JSON

A read that returns nil means that there was no value, not that the result is unknown: after a
write, it is a violation. In Jepsen's files, :fail means that the operation did not happen, whatever
the reason. :info means that it may have happened or may still happen, so a timeout is :info.

Exit codes: 0 the history fits the model; 1 it does not; 2 bad input; 3 undecided: the budget ran
out, or no operation succeeded.

Example:
  lockstep check --model register --format jepsen history.edn";

pub(crate) const TRACE: &str = "\
LOG     An etcd log, a client history, Maelstrom's jepsen.log or a trace, gzipped or not; or a
        folder of such files. See docs/logs.md.
WHEN    A date such as 2026-03-04T09:15:00Z, or a time such as 2.5s.
MODEL   See `lockstep help check`.

Exit codes: 0 no check fails; 1 one does; 2 bad input; 3 a file or a history was not judged.

Example:
  lockstep trace etcd.log --zone -05:00 --output incident.trace";

pub(crate) fn export() -> String {
    format!(
        "{SOURCE}
{END}

Example:
  lockstep export leader-crash --format mermaid --until 500ms"
    )
}

pub(crate) fn metrics() -> String {
    format!(
        "{SOURCE}
{END}

Example:
  lockstep metrics leader-crash --until 2s"
    )
}

pub(crate) fn odds() -> String {
    format!(
        "With --of, reseeds the run at many moments and counts the futures that reach the goal.
With --ask, continues the run with many seeds and counts the answers to the query.

{SOURCE}
{GOAL_AND_FAULTS}
QUERY   The first part of a condition: \"leader\", \"value x\".

Examples:
  lockstep odds first-election --of \"leader is n1\" --futures 20 --points 8 --text
  lockstep odds first-election --ask leader --text"
    )
}

pub(crate) fn random() -> String {
    format!(
        "Without a scenario, generates random runs and prints a link to the first that fails.
With a scenario, injects random faults into its run until the goal is reached.

{SOURCE}
{GOAL_AND_FAULTS}
{}

Examples:
  lockstep random --lab raft --seeds 20
  lockstep random first-election --of \"leaders at least 2 at any time\" --seeds 50 --text",
        labs()
    )
}

pub(crate) const COMPARE: &str = "\
Without SCRIPT, lists the built-in comparisons. See docs/comparison.md.

Example:
  lockstep compare slow-leader --seeds 3";

pub(crate) const TUNE: &str = "\
Example:
  lockstep tune first-election --min-heartbeat 20ms --steps 100000";

pub(crate) const CHALLENGE_USAGE: &str = "\
lockstep challenge [OPTIONS] <NAME> <FILE.js|FILE.wasm>
       lockstep challenge <NAME> --starter";

pub(crate) fn challenge() -> String {
    format!(
        "Prints the first run that fails, shrunk, as a link. See docs/own-code.md and docs/go.md.

{}

Examples:
  lockstep challenge echo --starter
  lockstep challenge echo echo.js --seeds 5",
        challenges()
    )
}

pub(crate) const GO: &str = "\
Needs Go 1.24 or later, and changes no file of the source code. Writes the program as a .wasm file,
which the page can test too, and a failing run beside it. See docs/go.md.

Example:
  lockstep go docs/examples/go/broadcast --challenge broadcast --seeds 3";

pub(crate) const STORIES: &str = "\
Examples:
  lockstep stories
  lockstep stories locks deadlock
  lockstep stories leader-crash";

pub(crate) const LABS: &str = "\
Example:
  lockstep labs paxos";

pub(crate) const EXERCISES: &str = "\
Example:
  lockstep exercises two-leaders";

pub(crate) const MARK_USAGE: &str = "\
lockstep mark [OPTIONS] <EXERCISE> <HAND-IN>...
       lockstep mark [OPTIONS] <SET> <HAND-IN>...
       lockstep mark [OPTIONS] <LIST> <HAND-IN>...
       lockstep mark [OPTIONS] --challenge <NAME> <HAND-IN>...";

pub(crate) fn mark() -> String {
    format!(
        "EXERCISE
        A built-in exercise's name, or the file or link that was handed out.
SET     The address of a set of problems, or a file that holds it.
LIST    A list's link, or a file that holds it. The table has a column for each of its tasks.
HAND-IN A link; a file with links (text, CSV, HTML, .xlsx, .ods, .docx, .odt or a ZIP archive); a
        .js file; a folder of such files; or - for standard input. Add a class list, so that
        the student numbers are verified.
COLUMN  A heading, a letter or none. It replaces the column that mark would take.
{}

Examples:
  lockstep mark two-leaders hand-ins.csv --name-column Student
  lockstep mark --challenge echo echo.js --seeds 5",
        challenges()
    )
}

pub(crate) fn bench() -> String {
    format!(
        "Without options, runs all benchmarks.

{}

Example:
  lockstep bench --lab raft --steps 10000",
        labs()
    )
}

pub(crate) const HELP: &str = "\
Example:
  lockstep help random";

pub(crate) const VERSION: &str = "\
Example:
  lockstep version";

fn labs() -> String {
    names("LAB", Lab::with_protocol().map(Lab::name))
}

fn challenges() -> String {
    names("NAME", Challenge::NAMES)
}

/// Lists the possible values of `term`, wrapped and indented like the other explanations.
fn names<'a>(term: &str, names: impl IntoIterator<Item = &'a str>) -> String {
    let (mut text, mut line) = (String::new(), format!("{term:7} One of"));
    for name in names {
        if line.len() + name.len() > COLUMNS {
            text += &format!("{line}\n");
            line = " ".repeat(7);
        }
        line += &format!(" {name},");
    }
    format!("{text}{}.", line.trim_end_matches(','))
}
