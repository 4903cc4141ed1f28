//! Random weather: a whole run from one seed.
//!
//! People break a cluster where they expect it to break. Chance has no such prejudice, is not
//! tired after the tenth run, and finds what nobody thought of; but only if it is drawn with some
//! care. A run begins with its `profile`: the cluster, what is switched on, and which
//! kinds of faults come how often. Then a `nemesis` takes the run forward and now and
//! then looks at it and does something to it: it crashes the server that leads, loses a message
//! that is on its way, cuts a cluster into a ring of majorities. What it did is a list of choices
//! like any other: a run that shows something is written down as a link, opened in the page and
//! played again, and nothing of this module is needed for that.
//!
//! A run that convicts a check is [shrunk](shrink) before it is shown: whatever can be left out
//! without losing the conviction is left out (Zeller and Hildebrandt, "Simplifying and isolating
//! failure-inducing input", TSE 2002). That works because luck is addressed: what is left out does
//! not reshuffle the rest.
//!
//! What only happens in one lab, that lab says itself (`FaultModel`).
//!
//! *Sound* weather takes away nothing that a check rests on: in it no check may ever fail, unless a
//! bug is planted. *Wild* weather knows no such bounds.

mod bias;
mod coverage;
mod family;
mod fault;
mod inject;
mod nemesis;
mod own;
mod profile;
mod rng;
pub mod shrink;
mod trial;
mod trouble;

pub use bias::MAX_SEEDS;
pub use coverage::Coverage;
pub use family::{Families, Family};
pub use profile::USUAL_STEPS;
pub(crate) use trial::judge_history;
pub use trial::{Trial, Violation};
pub use trouble::Trouble;

use crate::lab::machine::Machine;
use crate::lab::numbered::AnyBug;
use crate::lab::{Lab, LabMonitor};
use crate::raft::Participant;
use crate::registry;
use crate::sim::run::Run;
pub(crate) use coverage::{BRANCHES, prefixed};
pub(crate) use fault::Fault;
pub(crate) use nemesis::{Ending, Nemesis, Purpose, Run as LabRun};
pub(crate) use own::FaultModel;
pub(crate) use profile::{Aim, FaultProfile, Often, network_of};
pub(crate) use rng::{Apart, Rng};
pub(crate) use shrink::Shrinker;
pub(crate) use trouble::Sequel;

impl Lab {
    /// What random weather does in this lab alone.
    pub(crate) fn fault_model(self) -> &'static dyn FaultModel {
        registry::FAULT_MODELS[self as usize]
    }
}

/// What kind of weather is asked for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Demand {
    /// In which lab.
    pub lab: Lab,
    /// Whether what checks rest on may be taken away.
    pub wild: bool,
    /// A bug to plant, in weather in which it is likely to show.
    pub bug: Option<AnyBug>,
}

impl Demand {
    /// Sound weather in which this bug is likely to show, in the lab that it belongs to.
    #[must_use]
    pub const fn of(bug: AnyBug) -> Self {
        Self { lab: bug.lab(), wild: false, bug: Some(bug) }
    }
}

/// A run that was drawn, at its end.
#[derive(Clone, Debug)]
pub struct Drawn {
    /// What it follows from.
    pub trial: Trial,
    /// The run itself.
    pub run: Run<Participant<Machine>, LabMonitor>,
}

/// Draws the run of a seed. It ends early where a check fails.
#[must_use]
pub fn draw(seed: u64, demand: Demand) -> Drawn {
    let mut rng = Rng::new(seed);
    let profile = FaultProfile::draw(&mut rng, demand);
    let config = profile.config.clone();
    let mut run = config.begin(seed, false);
    let mut nemesis = Nemesis::new(profile, rng);
    nemesis.direct(&mut run);
    let choices = nemesis.into_choices();
    let end = run.world.moment();
    Drawn { trial: Trial { config, seed, choices, end }, run }
}

impl Drawn {
    /// What the run is convicted of, if anything: the check that failed first.
    #[must_use]
    pub fn violation(&self) -> Option<Violation> {
        trial::first_failure(&self.run).or_else(|| judge_history(&self.trial.config, &self.run))
    }
}
