//! Runs the search for better settings ([`lockstep_core::tuning`]) in the web worker.
//!
//! Each [`Finding`] has everything known so far, so stopping the worker still leaves a result.

use lockstep_core::scenario::Scenario;
use lockstep_core::tuning::{Experiment, Plan, Report, Search, Unsearchable};

use super::Piece;
use super::futures::{pack, unpack};

/// The search's report so far, or the reason why there is none.
pub type Finding = Result<Report, Unsearchable>;

/// Searches with the packed options, and gives out a packed finding after each setting. Returns an
/// empty answer, or `None` if the options cannot be read.
pub(super) fn search(
    scenario: &Scenario,
    options: &str,
    give: &mut dyn FnMut(Piece),
) -> Option<String> {
    match Plan::new(scenario, unpack(options)?) {
        Err(why) => give((pack(&Finding::Err(why)), 100)),
        Ok(plan) => {
            let (experiment, mut search) = (Experiment::new(scenario, &plan), Search::new(plan));
            while let Some(job) = search.jobs().first() {
                search.record(experiment.measure(job));
                give((pack(&Finding::Ok(search.report().clone())), search.report().percent));
            }
        }
    }
    Some(String::new())
}
