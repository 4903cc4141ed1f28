//! The texts of the comparison.

use lockstep_core::comparison::{
    Applied, CONDITIONS, Comparison, Cost, DURATION_US, Machine, Power, Replay, Run, SLOWDOWN_US,
    Script, Target, VerdictKind,
};
use lockstep_core::lab::Names;
use lockstep_core::raft::store::Operation;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::time::{MILLISECOND_US, Window};

use crate::screens::comparison::Kind;
use crate::screens::comparison::draft::Mistake;
use crate::shared::words::{Language, plural, say, sentences, tr};

pub(super) fn verdict(language: Language, kind: VerdictKind) -> &'static str {
    match kind {
        VerdictKind::KeepsGoing => tr!(language, "keeps going"),
        VerdictKind::Resumes => {
            tr!(language, "recovers", context = "verdict on a protocol")
        }
        VerdictKind::Intermittent => tr!(language, "stop and go"),
        VerdictKind::OnlySome => {
            tr!(language, "serves some", context = "verdict on a protocol")
        }
        VerdictKind::Stops => {
            tr!(language, "stops", context = "verdict on a protocol")
        }
        VerdictKind::TimesOut => tr!(language, "too slow"),
        VerdictKind::TooShort => tr!(language, "too short"),
        VerdictKind::Disagrees => tr!(language, "logs disagree"),
    }
}

/// Summarises each protocol by its worst verdict.
pub(super) fn summary(language: Language, comparison: &Comparison) -> String {
    let verdicts = comparison.runs.iter().map(|run| {
        let kinds = run.phases.iter().map(|phase| phase.verdict.kind());
        let worst = kinds.filter(|kind| *kind != VerdictKind::TooShort).max();
        let name = run.contender.title;
        match worst.unwrap_or(VerdictKind::TooShort) {
            VerdictKind::KeepsGoing => say!(language, "{name} keeps going."),
            VerdictKind::Resumes => {
                say!(language, "{name} recovers after a gap.")
            }
            VerdictKind::Intermittent => {
                say!(language, "{name} answers with gaps.")
            }
            VerdictKind::OnlySome => say!(language, "{name} leaves a client unanswered."),
            VerdictKind::Stops => say!(language, "{name} stops."),
            VerdictKind::TimesOut => {
                say!(language, "{name} is too slow.")
            }
            VerdictKind::TooShort => {
                say!(language, "{name} has no verdict.")
            }
            VerdictKind::Disagrees => {
                say!(language, "In {name}, the logs disagree.")
            }
        }
    });
    sentences(verdicts)
}

/// Returns the script's question, or a title if it has none.
pub(super) fn title(language: Language, script: &Script) -> String {
    let machines = script.machines;
    match language.text(&script.question) {
        "" => say!(language, "{machines} machines, the same faults. Each protocol’s worst phase:"),
        question => question.to_owned(),
    }
}

/// Returns a warning if the runs differ from those that the link's author saw.
pub(super) fn replay(language: Language, replay: Replay) -> Option<&'static str> {
    Some(match replay {
        Replay::Verified => return None,
        Replay::OtherEngine => tr!(
            language,
            "A newer Lockstep made this link. The runs here differ from its author’s.",
        ),
        Replay::Differs => {
            tr!(language, "These runs differ from the ones that the link’s author saw.")
        }
    })
}

pub(super) fn kind(language: Language, kind: Kind) -> &'static str {
    match kind {
        Kind::Crash => tr!(language, "Crash", context = "kind of fault"),
        Kind::Restart => tr!(language, "Restart", context = "kind of fault"),
        Kind::Pause => tr!(language, "Pause", context = "kind of fault"),
        Kind::Resume => tr!(language, "Resume", context = "kind of fault"),
        Kind::Cut => tr!(language, "Cut link", context = "kind of fault"),
        Kind::Partition => tr!(language, "Partition", context = "kind of fault"),
        Kind::SlowServer => tr!(language, "Slow server"),
        Kind::SlowLink => tr!(language, "Slow link"),
        Kind::Heal => tr!(language, "Heal links"),
        Kind::Lie => tr!(language, "Lie", context = "kind of fault"),
        Kind::StopLying => tr!(language, "Stop lying", context = "fault in a comparison"),
    }
}

pub(super) fn target(language: Language, target: Target) -> String {
    match target {
        Target::All => tr!(language, "all").to_owned(),
        _ => target.to_string(),
    }
}

pub(super) fn nodes(language: Language, names: Names, nodes: NodeSet) -> String {
    language.enumerated(nodes.iter().map(|node| names.name(node).to_string()))
}

/// Describes the servers that are not plain followers.
pub(super) fn machines(language: Language, names: Names, machines: &[Machine]) -> String {
    let describe = |((_, name), machine): (_, &Machine)| {
        let [cut, slow] =
            [machine.cut_from, machine.slow_to].map(|peers| nodes(language, names, peers));
        let facts = [
            (machine.is_leader, say!(language, "{name} leads.")),
            (machine.power == Power::Down, say!(language, "{name} is down.")),
            (machine.power == Power::Paused, say!(language, "{name} is paused.")),
            (machine.sides.is_some(), say!(language, "{name} lies.")),
            (!cut.is_empty(), say!(language, "{name} is cut off from {cut}.")),
            (!slow.is_empty(), say!(language, "{name} is slow towards {slow}.")),
        ];
        facts.into_iter().filter_map(|(holds, fact)| holds.then_some(fact))
    };
    let facts: Vec<String> = names.nodes().zip(machines).flat_map(describe).collect();
    if facts.is_empty() { say!(language, "No server leads.") } else { sentences(facts) }
}

/// Describes the servers at the beginning of a phase: once, or for each run if they differ.
pub(super) fn machines_of_all(language: Language, comparison: &Comparison, phase: usize) -> String {
    let (names, runs) = (comparison.script.names(), &comparison.runs);
    let describe = |run: &Run| machines(language, names, &run.phases[phase].machines);
    let first = describe(&runs[0]);
    if runs.iter().all(|run| describe(run) == first) {
        return first;
    }
    let lines = runs.iter().map(|run| {
        let (protocol, servers) = (run.contender.title, describe(run));
        say!(language, "{protocol}: {servers}")
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Formats the start and end of a phase.
pub(super) fn window(language: Language, window: Window) -> String {
    format!("{}–{} s", language.brief(window.from_us), language.brief(window.to_us))
}

/// Formats a duration with a no-break space. Like the command line, it rounds to the nearest
/// millisecond.
pub(super) fn duration(language: Language, time_us: u64) -> String {
    let rounded_us = (time_us + MILLISECOND_US / 2) / MILLISECOND_US * MILLISECOND_US;
    language.duration(rounded_us).replace(' ', "\u{a0}")
}

/// Formats the message count and the latency of a write.
pub(super) fn cost(language: Language, cost: Cost) -> String {
    let (messages, latency) = (cost.messages, duration(language, cost.latency_us));
    plural!(language, messages, "{messages} message, {latency}", "{messages} messages, {latency}")
}

/// Names the command that a server has applied.
pub(super) fn command(applied: &Applied) -> String {
    match &applied.operation {
        Some(Operation::Put(key, value)) => format!("{key} = {value}"),
        // The clients only write, so anything else is a no-op.
        _ => "no-op".to_owned(),
    }
}

pub(super) fn mistake(language: Language, mistake: &Mistake) -> String {
    match mistake {
        Mistake::Duration => {
            let [low, high] = [DURATION_US.low, DURATION_US.high].map(|it| language.brief(it));
            say!(language, "The duration must be a number from {low} to {high} seconds.")
        }
        Mistake::At(_, end_us) => {
            let end = language.brief(*end_us);
            say!(language, "The time must be a number of seconds before the end at {end} s.")
        }
        Mistake::By(_) => {
            let [low, high] = [SLOWDOWN_US.low, SLOWDOWN_US.high].map(|it| it / MILLISECOND_US);
            say!(language, "The extra delay must be a number from {low} to {high} ms.")
        }
        Mistake::Refused(_, problem) => {
            let wrong = language.wrong(&problem.wrong);
            say!(language, "Not possible: {wrong}.")
        }
    }
}

/// States the seed and the main conditions of the picture, in one line.
pub(super) fn conditions_in_brief(language: Language, script: &Script) -> String {
    let (seed, clients, delay_us) = (script.seed, CONDITIONS.clients, CONDITIONS.delay_us);
    let [low, high, leader] =
        [delay_us.low, delay_us.high, CONDITIONS.leader_timeout_us].map(|it| it / MILLISECOND_US);
    say!(
        language,
        "Above: seed {seed}, {clients} clients, {low}–{high} ms per message, {leader} ms leader \
         timeout.",
    )
}

/// States the conditions that are equal for all protocols.
pub(super) fn conditions(language: Language, script: &Script) -> String {
    let (machines, clients, delay_us) = (script.machines, CONDITIONS.clients, CONDITIONS.delay_us);
    let [interval, low, high, sync, leader, request] = [
        CONDITIONS.write_interval_us,
        delay_us.low,
        delay_us.high,
        CONDITIONS.sync_us,
        CONDITIONS.leader_timeout_us,
        CONDITIONS.request_timeout_us,
    ]
    .map(|time_us| duration(language, time_us));
    say!(
        language,
        "Equal conditions: {machines} servers; {clients} clients, which each write every \
         {interval} unless they still wait, and give a write up after {request}; messages that \
         take {low} to {high}; disk syncs of {sync}; a leader timeout of {leader}. PBFT’s backups \
         suspect the primary only after a client’s retry. A gap is a wait of more than {request}; \
         each phase counts its own part of it. It includes the client’s own timeout, so the time \
         from the fault to a new leader is given separately. A write’s delays are the messages \
         that it waits for, one after the other. Heartbeats are not counted. Logs disagree once \
         honest servers have applied different commands at one position; unapplied entries do not \
         count.",
    )
}
