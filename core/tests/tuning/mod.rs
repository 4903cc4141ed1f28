//! The advice of the search for better settings, judged by runs that the search does not make.

mod generated;
mod members;
mod oracle;
mod reported;
mod small_budgets;
mod stalls;

use lockstep_core::scenario::Scenario;
use lockstep_core::tuning::{Experiment, Options, Plan, Report, Search};

fn case(name: &str) -> Scenario {
    Scenario::from_bytes(std::fs::read(format!("tests/tuning/cases/{name}.json")).unwrap()).unwrap()
}

fn raft(fields: &str) -> Scenario {
    Scenario::from_json(&format!("{{ lockstep: 1, lab: 'raft', {fields} }}")).unwrap()
}

/// Searches a scenario with a budget of steps.
fn search(scenario: &Scenario, steps: u64) -> Report {
    let plan = Plan::new(scenario, Options { steps, ..Options::default() }).unwrap();
    let (experiment, mut search) = (Experiment::new(scenario, &plan), Search::new(plan));
    while let Some(job) = search.jobs().first() {
        search.record(experiment.measure(job));
    }
    search.report().clone()
}

/// Returns the scenario with the recommended setting, if there is one.
fn advised(scenario: &Scenario, report: &Report) -> Option<Scenario> {
    Some(report.points[report.recommended()?].setting().apply(scenario))
}
