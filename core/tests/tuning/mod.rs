//! The advice of the search for better settings, judged by runs that the search does not make.

mod generated;
mod oracle;
mod reported;
mod small_budgets;

use lockstep_core::scenario::Scenario;
use lockstep_core::tuning::{Experiment, Options, Plan, Report, Search};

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
