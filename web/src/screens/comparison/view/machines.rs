//! The state of the servers, as a row of circles.

use lockstep_core::comparison::{Comparison, Machine, Power};
use lockstep_core::lab::Names;
use lockstep_core::sim::node_set::NodeSet;
use yew::prelude::*;

/// The distance between two circles.
const PITCH: usize = 32;

/// Returns a row of servers that describes all runs at the start of a phase, if one exists. The
/// circles are unnamed, so the runs may differ in which server has which state. Fault-free runs may
/// also differ in whether they have a leader; the row then shows none.
pub(super) fn shared(comparison: &Comparison, phase: usize) -> Option<Vec<Machine>> {
    let of_runs = || comparison.runs.iter().map(|run| &run.phases[phase].machines);
    let first = of_runs().next()?;
    let is_like_first = |machines: &Vec<Machine>| {
        let count = |among: &[Machine], like: &Machine| {
            among
                .iter()
                .filter(|it| (it.is_leader, faults(it)) == (like.is_leader, faults(like)))
                .count()
        };
        first.iter().all(|machine| count(machines, machine) == count(first, machine))
    };
    if of_runs().all(is_like_first) {
        return Some(first.clone());
    }
    let is_fault_free = of_runs().flatten().all(|it| faults(it) == (Power::Up, false, 0, 0));
    is_fault_free.then(|| first.iter().map(|it| Machine { is_leader: false, ..*it }).collect())
}

/// Returns a server's power, whether it lies, and the numbers of its cut and slow links.
fn faults(machine: &Machine) -> (Power, bool, u32, u32) {
    (machine.power, machine.sides.is_some(), machine.cut_from.len(), machine.slow_to.len())
}

/// Draws a circle for each server. `label` describes them in words.
pub(super) fn row(names: Names, machines: &[Machine], label: String) -> Html {
    let cut = marked(names, machines, |machine| machine.cut_from);
    let slow = marked(names, machines, |machine| machine.slow_to);
    let server = |(key, machine): (usize, &Machine)| {
        html! {
            <g {key} transform={format!("translate({} 15)", key * PITCH + PITCH / 2)}>
                { body(machine) }
                if cut[key] && machine.power != Power::Down {
                    <path class="is-cut" d="M-12 12 12-12" />
                }
                if slow[key] && machine.power != Power::Down {
                    <path class="is-slow" d="M0-7v7l5 4" />
                }
            </g>
        }
    };
    let width = (machines.len() * PITCH).to_string();
    html! {
        <svg class="servers" viewBox={format!("0 0 {width} 30")} {width} role="img">
            <title>{ label }</title>
            <g>{ for machines.iter().enumerate().map(server) }</g>
        </svg>
    }
}

/// Tells for each server whether to mark its impaired links. Every link has two ends, so only the
/// end with more such links is marked: that singles out a slow server, or a partition's minority.
fn marked(names: Names, machines: &[Machine], peers: fn(&Machine) -> NodeSet) -> Vec<bool> {
    let servers = NodeSet::first(names.servers);
    let count = |machine: &Machine| peers(machine).intersection(servers).len();
    let is_marked = |machine: &Machine| {
        let others = peers(machine).iter().filter_map(|peer| machines.get(usize::from(peer.0)));
        !peers(machine).is_empty() && others.map(count).min().unwrap_or(0) <= count(machine)
    };
    machines.iter().map(is_marked).collect()
}

fn body(machine: &Machine) -> Html {
    let role = if machine.is_leader { "leads" } else { "follows" };
    match machine.power {
        Power::Down => html! {
            <g class="is-down"><circle r="12.5" /><path d="m-5-5 10 10m0-10-10 10" /></g>
        },
        Power::Paused => html! {
            <g class="is-paused"><circle r="12.5" /><path d="M-3.5-5v10m7-10v10" /></g>
        },
        Power::Up if machine.sides.is_some() => html! {
            <g class="lies">
                <path class="first-side" d="M-1-13a13 13 0 0 0-1 26l3-8-5-6 5-6z" />
                <path class="second-side" d="M2-13a13 13 0 0 1-1 26l3-8-5-6 5-6z" />
            </g>
        },
        Power::Up => html! { <g class={role}><circle r="12.5" /></g> },
    }
}
