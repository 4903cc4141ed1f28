//! Random fault injection: generates a whole run from one seed.
//!
//! Hand-written tests break a cluster where their author expects it to break. Random faults find
//! the other cases, provided that they are drawn with care. A run starts by drawing its fault
//! profile (`profile`): the cluster, the enabled features, and the frequency of each kind of fault.
//! A nemesis (`nemesis`) then advances the run and, at random intervals, inspects it and injects a
//! fault: it may crash the leader, drop a message in flight, or cut the cluster into a ring of
//! majorities. The result is an ordinary list of choices, so a run can be saved as a link and
//! replayed in the page without this module.
//!
//! A run in which a check fails is [shrunk](shrink) before it is shown: everything that the
//! violation does not need is removed (Zeller and Hildebrandt, "Simplifying and isolating
//! failure-inducing input", TSE 2002). This works because the kernel's random draws are addressed
//! by key, not taken in sequence: removing a choice does not reshuffle the other draws.
//!
//! Each lab adds its own faults by implementing `FaultModel` in its folder, `labs/<lab>/`.
//!
//! *Sound* fault injection respects the assumptions of every check, so no check may fail unless a
//! bug is planted. *Wild* fault injection may violate them.

mod bias;
mod by_hand;
mod coverage;
mod directed;
mod family;
pub(crate) mod fault;
mod inject;
mod lies;
mod nemesis;
mod own;
mod profile;
pub(crate) mod rng;
pub mod shrink;
mod trial;
mod trouble;

pub use bias::MAX_SEEDS;
pub use coverage::Coverage;
pub use family::{Families, Family};
pub use profile::USUAL_STEPS;
pub use trial::{Outcome, Trial, Violation, history_failure};
pub use trouble::Trouble;

use lockstep_kernel::run::Run;

use crate::check::{Check, Verdict};
use crate::lab::machine::AnyStateMachine;
use crate::lab::numbered::AnyBug;
use crate::lab::{Lab, LabMonitor, liars};
use crate::raft::ClusterNode;
pub use coverage::{BRANCHES, prefixed};
pub use directed::directed;
pub use fault::Fault;
pub use nemesis::{Ending, Nemesis, Purpose, Run as LabRun};
pub use own::FaultModel;
pub use profile::{Aim, FaultProfile, Often, network_of};
pub use rng::{Apart, Rng};
pub use shrink::Shrinker;
pub(crate) use trouble::Sequel;

/// The options for generating a random run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RandomOptions {
    /// The lab to run.
    pub lab: Lab,
    /// Whether faults and settings may violate the assumptions of checks.
    pub wild: bool,
    /// A bug to plant. The fault profile is biased towards exposing it.
    pub bug: Option<AnyBug>,
}

impl RandomOptions {
    /// Returns the options for sound fault injection that is likely to expose `bug` in its lab.
    #[must_use]
    pub const fn of(bug: AnyBug) -> Self {
        Self { lab: bug.lab(), wild: false, bug: Some(bug) }
    }
}

/// A generated run that has reached its end.
#[derive(Clone, Debug)]
pub struct RandomRun {
    /// The inputs that reproduce the run.
    pub trial: Trial,
    /// The run's final state.
    pub run: Run<ClusterNode<AnyStateMachine>, LabMonitor>,
}

/// Generates the run for `seed`. The run ends early if a check fails.
#[must_use]
pub fn draw(seed: u64, demand: RandomOptions) -> RandomRun {
    draw_with_liars(seed, demand, None)
}

/// Generates the run for `seed`, in which up to `max_liars` servers lie. With `None`, the lab
/// decides. A lab whose servers [cannot lie](Lab::can_lie) ignores the number.
#[must_use]
pub fn draw_with_liars(seed: u64, demand: RandomOptions, max_liars: Option<u8>) -> RandomRun {
    let mut rng = Rng::new(seed);
    let mut profile = FaultProfile::draw(&mut rng, demand);
    if let Some(max) = max_liars.filter(|_| demand.lab.can_lie()) {
        profile.allow_liars(max, &mut rng.apart(Apart::Liars));
    }
    play(seed, profile, rng)
}

/// Generates the run for `seed` with the rush on. A lab without a rush runs as under [`draw`].
#[must_use]
pub fn draw_with_rush(seed: u64, demand: RandomOptions) -> RandomRun {
    let mut rng = Rng::new(seed);
    let mut profile = FaultProfile::draw(&mut rng, demand);
    demand.lab.fault_model().add_rush(&mut profile, &mut rng.apart(Apart::Rush));
    play(seed, profile, rng)
}

/// Plays a run under the faults of `profile`.
fn play(seed: u64, profile: FaultProfile, rng: Rng) -> RandomRun {
    let config = profile.config.clone();
    let mut run = config.begin(seed, false);
    let mut nemesis = Nemesis::new(profile, rng);
    nemesis.direct(&mut run);
    if !nemesis.has_ended(&run) {
        config.lab().fault_model().close(&mut nemesis, &mut run);
    }
    let choices = nemesis.into_choices();
    let end = run.world.moment();
    RandomRun { trial: Trial { config, seed, choices, end }, run }
}

impl RandomRun {
    /// Returns the run's first violation, if any.
    #[must_use]
    pub fn violation(&self) -> Option<Violation> {
        trial::first_failure(&self.run).or_else(|| history_failure(&self.trial.config, &self.run))
    }

    /// Lists the outcome of each check that applies to the run, that of the clients' history last.
    #[must_use]
    pub fn outcomes(&self) -> Vec<(Check, Outcome)> {
        let reports = self.run.monitor.reports(&self.run.world).into_iter();
        let outcomes = reports.map(|report| match report.verdict {
            Verdict::Holds => (report.check, Outcome::Holds),
            Verdict::Fails(failure) => (report.check, Outcome::Fails(failure.moment)),
            Verdict::AssumptionVoid(_) => (report.check, Outcome::Void),
            Verdict::NotReached => (report.check, Outcome::NotReached),
        });
        outcomes.chain(trial::history_outcome(&self.trial.config, &self.run)).collect()
    }

    /// Returns the first disagreement of honest servers, if a server has lied. With too many liars
    /// it is no [violation](Self::violation), because the check is void.
    #[must_use]
    pub fn disagreement(&self) -> Option<Violation> {
        let lab = self.trial.config.lab();
        let moment = liars::disagreement(lab, &self.run)?.moment;
        Some(Violation { check: lab.agreement_check()?, moment })
    }
}
