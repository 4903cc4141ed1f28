//! The heading of a phase, derived from the state of its servers.

use lockstep_core::comparison::{Comparison, Fault, Machine, Power, Run, Target};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

use crate::screens::comparison::{Kind, words};
use crate::shared::words::{Language, capitalised, plural, say, tr};

/// Returns a phase's heading: the most precise description of its active faults that holds for all
/// runs. If there are no faults, or the runs differ, it names the events that begin the phase.
pub(super) fn heading(language: Language, comparison: &Comparison, phase: usize) -> String {
    let common = |with_roles| {
        let mut states = comparison.runs.iter().map(|run| {
            let leader_crashes = leader_crashes(comparison, run, phase);
            faults(language, &run.phases[phase].machines, with_roles, leader_crashes)
        });
        let first = states.next().filter(|first| !first.is_empty())?;
        states.all(|state| state == first).then_some(first)
    };
    let heading = common(true).or_else(|| common(false)).unwrap_or_else(|| {
        match &events(language, comparison, phase)[..] {
            [] => say!(language, "no faults"),
            events => language.clauses(events),
        }
    });
    capitalised(&heading)
}

/// Lists the kinds of the faults that begin a phase, in lower case.
pub(super) fn events(language: Language, comparison: &Comparison, phase: usize) -> Vec<String> {
    let faults = &comparison.script.faults[comparison.runs[0].phases[phase].faults.clone()];
    let names = faults.iter().map(|(_, fault)| words::kind(language, Kind::of(fault)));
    let mut names: Vec<String> = names.map(str::to_ascii_lowercase).collect();
    names.dedup();
    names
}

/// Tells whether a phase begins with the crash of the leader, and no other server is down.
fn leader_crashes(comparison: &Comparison, run: &Run, phase: usize) -> bool {
    let phase = &run.phases[phase];
    let down = servers(&phase.machines, |machine| machine.power == Power::Down);
    phase.faults.clone().any(|fault| {
        comparison.script.faults[fault].1 == Fault::Crash(Target::Leader) && run.hits[fault] == down
    })
}

/// Describes the active faults. With `with_roles`, it also says whether they affect the leader.
fn faults(
    language: Language,
    machines: &[Machine],
    with_roles: bool,
    leader_crashes: bool,
) -> String {
    let count = |test: fn(&Machine) -> bool| {
        let count = machines.iter().filter(|machine| test(machine)).count();
        (count > 0).then(|| (count, number_word(language, count)))
    };
    let leader_lies = machines.iter().any(|it| it.is_leader && it.sides.is_some());
    let crashes = count(|it| it.power == Power::Down).map(|(count, number)| {
        if count == 1 && with_roles && leader_crashes {
            return say!(language, "the leader crashes");
        }
        // Translators: the number is a word, such as "two".
        plural!(language, count, "{number} crash", "{number} crashes")
    });
    let paused = count(|it| it.power == Power::Paused).map(|(_, number)| {
        // Translators: the number is a word, such as "two". It counts servers.
        say!(language, "{number} paused")
    });
    let liars = count(|it| it.sides.is_some()).map(|(count, number)| {
        if count == 1 && with_roles && leader_lies {
            return say!(language, "the leader lies");
        }
        // Translators: the number is a word, such as "two".
        plural!(language, count, "{number} liar", "{number} liars")
    });
    let parts = [
        crashes,
        paused,
        liars,
        cuts(language, machines),
        slowdowns(language, machines, with_roles).map(str::to_owned),
    ];
    language.clauses(parts.into_iter().flatten())
}

/// Writes a number of servers, from one to seven, as a word.
fn number_word(language: Language, count: usize) -> &'static str {
    match count {
        1 => tr!(language, "one", context = "number of servers"),
        2 => tr!(language, "two", context = "number of servers"),
        3 => tr!(language, "three", context = "number of servers"),
        4 => tr!(language, "four", context = "number of servers"),
        5 => tr!(language, "five", context = "number of servers"),
        6 => tr!(language, "six", context = "number of servers"),
        _ => tr!(language, "seven", context = "number of servers"),
    }
}

/// Returns the servers that satisfy `test`.
pub(super) fn servers(machines: &[Machine], test: impl Fn(&Machine) -> bool) -> NodeSet {
    (0..).zip(machines).filter(|(_, machine)| test(machine)).map(|(id, _)| NodeId(id)).collect()
}

/// Describes the cut links: by group sizes if they form a partition, and in general otherwise.
fn cuts(language: Language, machines: &[Machine]) -> Option<String> {
    machines.iter().find(|machine| !machine.cut_from.is_empty())?;
    let (all, mut groups) = (servers(machines, |_| true), Vec::new());
    for reached in machines.iter().map(|machine| all.minus(machine.cut_from)) {
        if !groups.contains(&reached) {
            groups.push(reached);
        }
    }
    let sizes = groups.iter().map(|group| group.len());
    if groups.len() == 1 || sizes.clone().sum::<u32>() > all.len() {
        return Some(say!(language, "cut links"));
    }
    let sizes = sizes.map(|size| size.to_string()).collect::<Vec<_>>().join("\u{a0}:\u{a0}");
    // Translators: a network partition, with the sizes of its groups, such as "2 : 3".
    Some(say!(language, "split {sizes}"))
}

/// Describes the slow links: by the server's role if one server is slow, and in general otherwise.
fn slowdowns(language: Language, machines: &[Machine], with_roles: bool) -> Option<&'static str> {
    let down = servers(machines, |machine| machine.power == Power::Down);
    let living = || machines.iter().filter(|machine| machine.power != Power::Down);
    let slow_links = |machine: &Machine| machine.slow_to.minus(down).len() as usize;
    living().find(|machine| slow_links(machine) > 0)?;
    // A slow server is slow towards the clients too, and the others only towards it.
    let mut slow = living().filter(|machine| slow_links(machine) > 1);
    Some(match (slow.next(), slow.next()) {
        (Some(it), None) if with_roles && slow_links(it) >= living().count() => {
            match it.is_leader {
                true => tr!(language, "slow leader"),
                false => tr!(language, "slow follower"),
            }
        }
        _ => tr!(language, "slow links"),
    })
}
