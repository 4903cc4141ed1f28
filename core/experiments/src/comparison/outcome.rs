//! The result of a script: one run per protocol, divided into phases.

use std::ops::Range;

use lockstep_framework::format::InputError;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::time::{Moment, Window};
use lockstep_scenario::{Cursor, Scenario};

use super::{
    CONTENDERS, Caption, Contender, Cost, Disagreement, Expectation, Machine, Script, Verdict,
    driver,
};

/// A script with its runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The script.
    pub script: Script,
    /// The runs, in the order of [`CONTENDERS`].
    pub runs: Vec<Run>,
}

/// The run of one protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// The protocol.
    pub contender: &'static Contender,
    /// The run as a scenario of the protocol's lab, with its cursor and digest at the end.
    pub scenario: Scenario,
    /// The digest at the end.
    pub digest: u64,
    /// The writes of each client, in order.
    pub writes: Vec<Vec<Write>>,
    /// The nodes that each of the script's faults has hit. A fault that found no target, such as
    /// the restart of a running server, has an empty set.
    pub hits: Vec<NodeSet>,
    /// The phases, as [`Script::phases`] lists them.
    pub phases: Vec<Phase>,
    /// The first disagreement between honest servers.
    pub disagreement: Option<Disagreement>,
}

/// A client's write of the key `x`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Write {
    /// The value, which no other write of the run has.
    pub value: u64,
    /// The time at which the client began the write.
    pub begun_us: u64,
    /// The time at which the client had its answer. `None` if it gave up or still waits.
    pub answered_us: Option<u64>,
}

/// The time from one fault to the next, in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phase {
    /// The beginning and the end.
    pub window: Window,
    /// The indexes of the script's faults that begin the phase.
    pub faults: Range<usize>,
    /// The state of each server just after these faults.
    pub machines: Vec<Machine>,
    /// The verdict. Once honest servers disagree, it says so until the end of the run.
    pub verdict: Verdict,
    /// The verdict on the clients' answers alone. It is never [`Verdict::Disagrees`].
    pub service: Verdict,
    /// The time from the beginning of the phase until a server led in a higher term, ballot or
    /// view. Of several such leaders it is the first, or with [`Verdict::Resumes`] the last one
    /// before the gap ended.
    pub new_leader_us: Option<u64>,
    /// The median cost of the writes that were begun and answered in the phase. Writes whose answer
    /// needed a retransmission do not count.
    pub cost: Option<Cost>,
}

impl Script {
    /// Runs the script under every protocol. In the page, their labs must be loaded.
    ///
    /// # Errors
    /// If the script is invalid, or a run exceeds the limits on steps or messages.
    pub fn run(&self) -> Result<Comparison, InputError> {
        let runs = CONTENDERS.iter().map(|contender| self.run_one(contender));
        Ok(Comparison { script: self.clone(), runs: runs.collect::<Result<_, _>>()? })
    }

    /// Runs the script under one protocol.
    ///
    /// # Errors
    /// As for [`Self::run`].
    pub fn run_one(&self, contender: &'static Contender) -> Result<Run, InputError> {
        self.check()?;
        driver::run(self, contender)
    }
}

impl Run {
    /// Returns the scenario that opens this run in its lab at `time_us`.
    #[must_use]
    pub fn scenario_at(&self, time_us: u64) -> Scenario {
        if time_us >= self.scenario.until_us {
            return self.scenario.clone();
        }
        let cursor = Some(Cursor { branch: 0, at: Moment::before(time_us) });
        Scenario { cursor, digest: None, ..self.scenario.clone() }
    }
}

impl Comparison {
    /// Lists the expectations of a caption of the script that the runs do not meet.
    pub fn unmet(&self, caption: &Caption) -> impl Iterator<Item = Expectation> {
        let index = self.script.phase_at(caption.at_us);
        caption.expect.iter().copied().filter(move |expected| {
            let Phase { verdict, cost, .. } = self.runs[expected.contender].phases[index];
            let differs = |expected: Option<u64>, actual| expected.is_some() && expected != actual;
            expected.verdict.is_some_and(|kind| kind != verdict.kind())
                || differs(expected.messages, cost.map(|cost| cost.messages))
                || differs(expected.delays, cost.map(|cost| cost.delays))
        })
    }
}
