//! Random weather: as sessions, for tests of what reads a run, whatever the run is; and what every
//! lab's weather must keep.

use lockstep_core::check::Verdict;
use lockstep_core::lab::faults::shrink::shrink;
use lockstep_core::lab::faults::{Coverage, Demand, Drawn, Trial, Violation, draw};
use lockstep_core::lab::linearizability::BUDGET;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{Lab, Session};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::run::Goal;

/// A run in the weather of a seed, at its end.
#[must_use]
pub fn stormy(seed: u64) -> Session {
    played(draw(seed, Demand::default()).trial)
}

/// A trial, played to its end.
#[must_use]
pub fn played(trial: Trial) -> Session {
    let mut session = Session::open(&trial.config, trial.seed, trial.choices);
    session.go(Goal::Moment(trial.end));
    session
}

/// What convicts a run of this seed, said so that it can be opened.
#[must_use]
pub fn detected(seed: u64, demand: Demand, drawn: &Drawn) -> Option<String> {
    let violation = drawn.violation()?;
    let shrunk = shrink(drawn.trial.clone(), violation);
    let link = Scenario::of_trial(&shrunk).encode();
    Some(format!("seed {seed}, {demand:?}: {}\n#{link}", violation.check.name()))
}

/// The bugs that no seed below `most_seeds` convicts. Prints how many seeds each of the others
/// took.
#[must_use]
#[expect(clippy::print_stdout, reason = "the counts are for people to read")]
pub fn never_detected(bugs: impl Iterator<Item = AnyBug>, most_seeds: u64) -> Vec<AnyBug> {
    println!("{:<26} {:>5}  check", "bug", "seeds");
    let missed = bugs.filter(|bug| {
        let demand = Demand::of(*bug);
        let found = (0..most_seeds)
            .find_map(|seed| Some((seed, draw(seed, demand).violation()?.check.name())));
        match found {
            Some((seed, check)) => println!("{:<26} {:>5}  {check}", bug.name(), seed + 1),
            None => println!("{:<26} {:>5}", bug.name(), "never"),
        }
        found.is_none()
    });
    missed.collect()
}

/// The rare branches that no run of a lab takes within so many seeds. Prints how often each was
/// taken until all were.
#[must_use]
#[expect(clippy::print_stdout, reason = "the counts are for people to read")]
pub fn never_taken(lab: Lab, most_seeds: u64) -> Vec<&'static str> {
    let mut coverage = Coverage::of(lab);
    let mut seeds = 0;
    while seeds < most_seeds && coverage.missing().next().is_some() {
        coverage.count(&draw(seeds, Demand { lab, ..Demand::default() }).trial);
        seeds += 1;
    }
    println!("after {seeds} seeds:");
    coverage.iter().for_each(|(branch, count)| println!("{count:>9}  {branch}"));
    coverage.missing().collect()
}

/// A run follows from its seed, and comes again from its choices and from its link.
///
/// # Panics
/// If it does not.
pub fn comes_again(seed: u64, demand: Demand) {
    let (one, other) = (draw(seed, demand), draw(seed, demand));
    assert_eq!(one.trial, other.trial, "seed {seed}");
    let digest = one.run.world.digest().value();
    assert_eq!(digest, other.run.world.digest().value(), "seed {seed}");
    assert_eq!(one.trial.violation(), one.violation(), "seed {seed}");

    let scenario = Scenario::of_trial(&one.trial);
    assert_eq!(scenario.check(), Ok(()), "seed {seed}");
    let opened = Scenario::decode(&scenario.encode()).expect("a link that was just made");
    assert_eq!(opened, scenario);
    assert_eq!(opened.digest, Some(digest), "seed {seed}");
    assert_eq!(played(one.trial).digest(), digest, "seed {seed}");
}

/// The first run that a demand convicts, within so many seeds, is convicted of the same with fewer
/// choices. Of what.
///
/// # Panics
/// If it is not, or none is convicted.
#[expect(clippy::must_use_candidate, reason = "that it returns is what is tested")]
pub fn shrinks(demand: Demand, most_seeds: u64) -> Violation {
    let found = (0..most_seeds).map(|seed| draw(seed, demand));
    let mut found = found.filter_map(|drawn| Some((drawn.violation()?, drawn.trial)));
    let (violation, trial) = found.next().expect("some run is convicted");
    let shrunk = shrink(trial.clone(), violation);
    assert_eq!(shrunk.violates(violation.check), Some(shrunk.end));
    assert!(shrunk.choices.len() < trial.choices.len(), "{:?}", shrunk.choices);
    assert_eq!(Scenario::of_trial(&shrunk).check(), Ok(()));
    violation
}

/// Opens runs that were convicted in earnest once: since then the protocol has been mended, or the
/// check that claimed too much. `found`: after its first line, what was wrong and a link, in turn.
/// Returns how many there are.
///
/// # Panics
/// If one of them is convicted again.
#[must_use]
pub fn stays_fixed(found: &str) -> usize {
    let lines: Vec<&str> = found.lines().skip(1).collect();
    let (pairs, rest) = lines.as_chunks();
    assert!(rest.is_empty(), "each link has a line that says what was wrong");
    for [what, link] in pairs {
        let mut session = Scenario::decode(link).expect("a link").open();
        while !session.work(u64::MAX) {}
        for report in session.verdicts(BUDGET) {
            let is_detected = matches!(report.verdict, Verdict::Fails(_));
            assert!(!is_detected, "{}: {what}", report.check.name());
        }
    }
    pairs.len()
}
