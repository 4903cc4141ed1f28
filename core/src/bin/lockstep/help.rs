//! The text below each command's options: explanations of its values, and examples.
//!
//! `core/tests/cli/help.rs` runs every example.

use lockstep_core::lab::Lab;
use lockstep_core::labs::code::Challenge;

/// The width at which lists of names are wrapped.
const COLUMNS: usize = 96;

const SOURCE: &str = "\
FILE    A scenario in JSON, or a link; see docs/scenario-files.md. `-` is standard input.
STORY   A built-in story's name, as `lockstep stories` lists it. It stands for the whole story,
        while the link #story=NAME stops at its first step.
LINK    A link's fragment, with or without #.
        If a file has the name of the story or link, the file is read.";

const END: &str = "\
END     A time, or a condition such as \"leader is nobody for 500ms\". Given both, the run stops at
        whichever comes first.";

const GOAL_AND_FAULTS: &str = "\
GOAL    A condition: \"value x is 2\" (at the end), \"leaders at least 2 at any time\",
        \"answered c1 is no for 2s\", \"failure\".
FAULTS  A comma-separated list of these, or none:
          crashes     nodes crash and restart
          pauses      nodes pause for a while
          cuts        links are cut, and heal
          messages    messages are lost, duplicated or delayed
          clocks      clocks drift and jump, and timers expire early
          members     members join and leave, and leaders transfer leadership
          requests    clients send extra requests
          disks       disks are destroyed
          slow_disks  one disk slows down or hangs for a while";

pub(crate) const OVERVIEW: &str = "\
Exit codes: 0 success; 1 a check failed, or nothing matched; 2 bad input; 3 undecided.

Examples:
  lockstep run leader-crash --text
  lockstep help run";

pub(crate) fn run() -> String {
    format!(
        "{SOURCE}
{END}

With --text, a check gets a line if it fails, has an unexpected verdict, or is void but was broken
all the same. Lines labelled `history` name the operations that no order explains, and in the
quorums lab every lost write and wrong read.

Exit codes: 0 as the scenario expects; 1 a check, a caption or the digest differs, or the run ends
before a choice or a caption; 2 bad input; 3 the check of the history ran out of budget.

Examples:
  lockstep run leader-crash --text
  lockstep run leader-crash --seed 7 --until 2s --events"
    )
}

pub(crate) fn log() -> String {
    format!(
        "A line's fields are those of `lockstep run --events`. Besides protocol events, a node logs
its own start and changes to its connections. If the condition of --until becomes true, the last
line reports it, with * in place of a node.

{SOURCE}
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
FORMAT  One of these:
          ndjson   the events, as `lockstep run --events` prints them
          trace    a trace, which `lockstep trace` and the page read
          mermaid  a Mermaid sequence diagram
          golden   a script for tests/golden, which passes there unchanged

Example:
  lockstep export leader-crash --format mermaid --until 500ms"
    )
}

pub(crate) fn metrics() -> String {
    format!(
        "Metrics cover the run from its start to its saved moment, or to --until. Every lab reports
its messages, disk writes and crashes, and the metrics of its protocol. The lock lab also has those
of Raft, and the whole system those of all its layers.

Durations are summaries, with percentiles, _sum and _count. One without samples is omitted. A gauge
has no row for a node that lacks its value: a client has no log position, for example.

{SOURCE}
{END}

Example:
  lockstep metrics leader-crash --until 2s"
    )
}

pub(crate) fn odds() -> String {
    format!(
        "With --of, reseeds the run at many moments and counts the futures that reach the goal.
With --ask, continues the run with many seeds and counts the answers to the query.

--alone and --trouble each draw a single curve. --trouble takes at most 100,000 steps, and with 0
changes only the seed. A jump counts if it exceeds three standard deviations, computed from the
seeds whose outcome changes.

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
With a scenario, injects random faults into its run until the goal is reached. They start during
the steps that are left in the run, but at least 300 and at most 3,000, unless you pass --steps.

--bug plants its bug in the lab of --lab if that has it, and otherwise in the bug's own lab. With
--lab, `all` means the bugs of that lab and its layers. It exits with 0 if every bug was detected.

With --liars, the first liar is usually the leader, and a server that loses its disk counts as one.
Without --lab, Raft, Paxos and PBFT then take turns.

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

A script is read like a scenario file, and its question and captions may have `en` and `id`. Its
faults lie at least 1 ms before its end. `primary` and `backup` mean `leader` and `follower`.
`leader` is the leader of the highest term, ballot or view, and during an election the previous one.
`follower` is the last running server that does not lead, preferably one that no fault affects.

Cuts, partitions and slow links can also name the clients, c1 and c2. A plain list in `partition` is
one group. A slowdown of 1 ms to 2 s replaces the earlier one of the same server or link. A link's
delay grows by its own slowdown and by those of both its ends.

The clients write the key x, and skip a turn while they wait. In Raft and Multi-Paxos, they try the
next server after giving a write up. Only faults lose messages, and settings that the manual does
not name are each lab's defaults.

If a phase ends while a client is not being answered, a copy of the run continues for up to 5 s
without the later faults, or longer with a slowed link. That distinguishes a protocol that has
stopped from one that is still electing a leader.

Example:
  lockstep compare slow-leader --seeds 3";

pub(crate) const TUNE: &str = "\
Tries a grid of settings on 4 to 12 seeds and refines it twice. The finalists then run on four times
as many fresh seeds. See docs/tuning.md.

A recommended setting always elects on those, and does one of these by three standard errors:
  - It shortens the outage by at least 5 %, or is stuck less often, with no more needless elections.
  - It has fewer needless elections, fewer elections or timed-out requests in your script, or lets a
    majority elect that cannot now, with no longer an outage and no more needless elections.
  - It elects where yours fails.
Turning on pre-vote or check quorum must shorten the outage by 5 %, or help in another metric.

--steps sets the number of seeds and the watched time, 1 to 120 s. A very busy scenario exceeds it,
and the runs of your script are additional. Those end at most 20 s after its last choice, unless an
election needs longer. --min-heartbeat takes 1ms to 60s, and --from a seed below 2^32.

Exit codes: 0 for every verdict; 2 bad input, or the scenario cannot be searched.

Example:
  lockstep tune first-election --min-heartbeat 20ms --steps 100000";

pub(crate) const CHALLENGE_USAGE: &str = "\
lockstep challenge [OPTIONS] <NAME> <FILE.js|FILE.wasm>
       lockstep challenge <NAME> --starter";

pub(crate) fn challenge() -> String {
    format!(
        "Prints the first run that fails, shrunk, as a link. See docs/own-code.md and docs/go.md.
A build that compiles the JavaScript engine first takes a second or two for that.

docs/versions.md describes the versions of --test-version. The checks of version 1 count a vote of
an earlier term as hearing from the voter, and do not look at a new leader's log. Its `console` has
only five methods.

{}

Exit codes: 0 every run passed; 1 a check failed, such as code_no_error for a syntax error; 2 the
challenge is unknown, the file is unreadable or too long, or the engine is missing.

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
One line has a row's kind (config, setting, choice, query, bug or check) and name, and an indented
line below it has its meaning.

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
