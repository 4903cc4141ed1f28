//! The table that `lockstep compare` prints.

use lockstep_core::comparison::{
    Applied, CONDITIONS, Comparison, Disagreement, Fault, Figures, Run, Script, Spread, Summary,
    Target, Verdict,
};
use lockstep_core::lab::Names;
use lockstep_core::scenario::text::duration;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::time::MILLISECOND_US;

const HEADINGS: [&str; 8] =
    ["", "verdict", "seeds", "new leader ms", "gap ms", "messages", "delays", "latency ms"];

pub(super) fn table(comparison: &Comparison, figures: &Figures) -> String {
    let Comparison { script, runs } = comparison;
    let phases = script.phases();
    let rows_of = |phase| {
        let row = |(index, run)| row(run, phase, &figures.summary(index, phase), figures.seeds());
        runs.iter().enumerate().map(row).collect()
    };
    let (headings, blocks): (_, Vec<Vec<_>>) =
        (HEADINGS.map(str::to_owned), (0..phases.len()).map(rows_of).collect());
    let width = |column: usize| {
        blocks.iter().flatten().chain([&headings]).map(|row| row[column].len()).max().unwrap_or(0)
    };
    let aligned = |row: &[String; 8]| {
        let cell = |(column, cell)| format!("  {cell:0$}", width(column));
        row.iter().enumerate().map(cell).collect::<String>().trim_end().to_owned()
    };
    let mut lines = Vec::new();
    if !script.question.is_empty() {
        lines.extend([script.question.english.clone(), String::new()]);
    }
    lines.push(aligned(&headings));
    for ((window, faults), rows) in phases.into_iter().zip(&blocks) {
        let faults: Vec<String> = faults.map(|index| fault(comparison, index)).collect();
        let faults = if faults.is_empty() { "no faults".to_owned() } else { faults.join("; ") };
        lines.push(format!("{} to {}: {faults}", duration(window.from_us), duration(window.to_us)));
        lines.extend(rows.iter().map(aligned));
    }
    lines.push(String::new());
    for run in runs {
        let text = |it| format!("{}: {}", run.contender.title, disagreement(it, script.names()));
        lines.extend(run.disagreement.as_ref().map(text));
    }
    lines.push(conditions(script, figures.seeds()));
    lines.push(format!("\n#{}\n", comparison.link()));
    lines.join("\n")
}

fn row(run: &Run, phase: usize, summary: &Summary, seeds: u64) -> [String; 8] {
    let verdict = run.phases[phase].verdict;
    [
        run.contender.title.to_owned(),
        verdict_text(verdict, run.scenario.config.names()),
        format!("{}/{seeds}", summary.seeds_with(verdict.kind())),
        spread(summary.new_leader_us, MILLISECOND_US, seeds),
        spread(summary.gap_us, MILLISECOND_US, seeds),
        spread(summary.messages, 1, seeds),
        spread(summary.delays, 1, seeds),
        spread(summary.latency_us, MILLISECOND_US, seeds),
    ]
}

fn verdict_text(verdict: Verdict, names: Names) -> String {
    match verdict {
        Verdict::KeepsGoing => "keeps going".to_owned(),
        Verdict::Resumes { gap } => format!("resumes after {}", rounded(gap.length_us())),
        Verdict::Intermittent { .. } => "answers with gaps".to_owned(),
        Verdict::OnlySome { answered } => format!("answers only {}", named(answered, names)),
        Verdict::Stops => "stops".to_owned(),
        Verdict::TimesOut => "every write times out".to_owned(),
        Verdict::TooShort => "too short to tell".to_owned(),
        Verdict::Disagrees { .. } => "logs disagree".to_owned(),
    }
}

/// Writes the median, the range unless all values are equal, and the number of seeds that have the
/// figure unless all do.
fn spread(spread: Option<Spread>, unit: u64, all_seeds: u64) -> String {
    let Some(Spread { min, median, max, seeds }) = spread else { return "-".to_owned() };
    let [min, median, max] = [min, median, max].map(|value| (value + unit / 2) / unit);
    let figure = if min == max { median.to_string() } else { format!("{median} ({min}-{max})") };
    if seeds == all_seeds { figure } else { format!("{figure} n={seeds}") }
}

/// Describes a fault, with the servers that its roles have hit.
fn fault(comparison: &Comparison, index: usize) -> String {
    let Comparison { script, runs } = comparison;
    let (_, fault) = &script.faults[index];
    let list =
        |targets: &[Target]| targets.iter().map(Target::to_string).collect::<Vec<_>>().join(" ");
    let targets = list(&fault.targets());
    let text = match fault {
        Fault::Heal => return "heal all".to_owned(),
        Fault::Partition(groups) => {
            let groups: Vec<_> = groups.iter().map(|group| format!("[{}]", list(group))).collect();
            format!("partition {}", groups.join(" "))
        }
        Fault::SlowServer(_, by_us) | Fault::SlowLink(_, by_us) => {
            format!("slow {targets} by {}", duration(*by_us))
        }
        _ => format!("{} {targets}", fault.verb().replace('_', " ")),
    };
    let hit = |run: &Run| match run.hits[index] {
        NodeSet::EMPTY => "no effect".to_owned(),
        nodes => named(nodes, script.names()),
    };
    if runs.iter().any(|run| run.hits[index] != runs[0].hits[index]) {
        let each = |run: &Run| format!("{}: {}", run.contender.title, hit(run));
        format!("{text} ({})", runs.iter().map(each).collect::<Vec<_>>().join(", "))
    } else if hit(&runs[0]) == targets {
        text
    } else {
        format!("{text} ({})", hit(&runs[0]))
    }
}

fn disagreement(Disagreement { at_us, position, applied }: &Disagreement, names: Names) -> String {
    let [first, second] = applied.each_ref().map(|Applied { server, operation }| {
        let command =
            operation.as_ref().map_or_else(|| "a no-op".to_owned(), |it| format!("\"{it}\""));
        format!("{} has applied {command}", names.name(*server))
    });
    format!("at {}, in position {position} of the log, {first} and {second}.", rounded(*at_us))
}

fn conditions(script: &Script, seeds: u64) -> String {
    format!(
        "Verdicts are those of seed {seed}; \"seeds\" counts the seeds with the same verdict.\n\
         Figures are medians (and ranges) over {seeds} {unit}, or over the n seeds that have \
         them.\n\
         Costs are per write, without heartbeats.\n\
         A new leader is timed from the fault. A gap is a client's wait, with its own timeout.\n\
         Equal for all: {machines} servers; {clients} clients that each write every {interval} and \
         time out after {request};\n\
         message delays of {low} to {high}; disk syncs of {sync}; a leader timeout of {leader}.\n\
         PBFT's backups suspect a silent primary only after a client's retry at {resend}.",
        unit = if seeds == 1 { "seed" } else { "seeds" },
        resend = duration(CONDITIONS.resend_us),
        seed = script.seed,
        machines = script.machines,
        clients = CONDITIONS.clients,
        interval = duration(CONDITIONS.write_interval_us),
        request = duration(CONDITIONS.request_timeout_us),
        low = duration(CONDITIONS.delay_us.low),
        high = duration(CONDITIONS.delay_us.high),
        sync = duration(CONDITIONS.sync_us),
        leader = duration(CONDITIONS.leader_timeout_us),
    )
}

/// Writes a time to the nearest millisecond.
fn rounded(time_us: u64) -> String {
    duration((time_us + MILLISECOND_US / 2) / MILLISECOND_US * MILLISECOND_US)
}

fn named(nodes: NodeSet, names: Names) -> String {
    nodes.iter().map(|node| names.name(node).to_string()).collect::<Vec<_>>().join(" ")
}
