//! The state of the servers, as a row of circles.

use lockstep_core::comparison::{Comparison, Machine, Power};
use lockstep_core::lab::Names;
use lockstep_core::sim::node_set::NodeSet;
use yew::prelude::*;

use crate::comparison::words;
use crate::words::Language;

/// The distance between two circles.
const PITCH: usize = 32;

/// Tells whether the servers begin a phase in the same state in all runs. They do not once the
/// protocols have chosen different leaders.
pub(super) fn are_alike(comparison: &Comparison, phase: usize) -> bool {
    let runs = &comparison.runs;
    runs.iter().all(|run| run.phases[phase].machines == runs[0].phases[phase].machines)
}

pub(super) fn row(names: Names, machines: &[Machine], language: Language) -> Html {
    let label = words::machines(language, names, machines);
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
