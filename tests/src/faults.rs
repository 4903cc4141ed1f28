//! Random runs as sessions, and the assertions that every lab's fault injection must meet.

use lockstep_core::check::Verdict;
use lockstep_core::lab::faults::shrink::shrink;
use lockstep_core::lab::faults::{
    Coverage, MAX_SEEDS, RandomOptions, RandomRun, Trial, Violation, draw,
};
use lockstep_core::lab::linearizability::BUDGET;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{Lab, Session};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::run::Goal;

use lockstep_test_kit::sample::{self, is_long_sample};

/// Returns a run with the random faults of `seed`, played to its end.
#[must_use]
pub fn stormy(seed: u64) -> Session {
    played(draw(seed, RandomOptions::default()).trial)
}

/// A trial, played to its end.
#[must_use]
pub fn played(trial: Trial) -> Session {
    let mut session = Session::open(&trial.config, trial.seed, trial.choices);
    session.go(Goal::Moment(trial.end));
    session
}

/// Describes the run's violation, if any: its seed, the check, and a link to the shrunk run.
#[must_use]
pub fn detected(seed: u64, demand: RandomOptions, drawn: &RandomRun) -> Option<String> {
    let violation = drawn.violation()?;
    let shrunk = shrink(drawn.trial.clone(), violation);
    let link = Scenario::of_trial(&shrunk).encode();
    Some(format!("seed {seed}, {demand:?}: {}\n#{link}", violation.check.name()))
}

/// The numbers and thresholds with which a lab's fault injection is tested.
#[derive(Clone, Copy, Debug)]
pub struct Suite {
    /// The lab.
    pub lab: Lab,
    /// The number of runs without a bug, under `--all`.
    pub sound_runs: u64,
    /// The test of whether a run exercised the protocol, and the percentage that must be exceeded.
    pub eventful: (fn(&RandomRun) -> bool, u64),
    /// The number of runs with `--wild`, under `--all`.
    pub wild_runs: u64,
    /// The percentage of wild runs with a broken assumption that must be exceeded.
    pub void_percent: Option<u64>,
    /// The number of seeds within which each planted bug is detected.
    pub bug_seeds: u64,
    /// The number of seeds within which every counted branch is taken.
    pub branch_seeds: u64,
    /// The branches that take so many runs that only `--all` waits for them.
    pub rarest_branches: &'static [&'static str],
    /// The bug whose run is shrunk, and the check that it must fail. The default is the first bug.
    pub shrunk: Option<(&'static str, Option<&'static str>)>,
    /// The number of runs with several bugs at once, under `--all`.
    pub combined_runs: u64,
}

#[allow(clippy::missing_panics_doc, reason = "these functions are assertions")]
impl Suite {
    /// Returns the default suite of a lab.
    #[must_use]
    pub const fn of(lab: Lab) -> Self {
        Self {
            lab,
            sound_runs: 1_000,
            eventful: (|drawn| drawn.run.world.sent() > 0, 50),
            wild_runs: 300,
            void_percent: None,
            bug_seeds: MAX_SEEDS,
            branch_seeds: 1_000,
            rarest_branches: &[],
            shrunk: None,
            combined_runs: 150,
        }
    }

    const fn demand(&self, wild: bool) -> RandomOptions {
        RandomOptions { lab: self.lab, wild, bug: None }
    }

    fn bugs(&self) -> impl Iterator<Item = AnyBug> {
        AnyBug::all().filter(|bug| bug.lab() == self.lab)
    }

    /// Asserts that no check fails in `runs` runs, and returns how many of them `counts` accepts.
    fn count_sound(&self, runs: u64, wild: bool, counts: impl Fn(&RandomRun) -> bool) -> u64 {
        let count = |seed| {
            let drawn = draw(seed, self.demand(wild));
            assert_eq!(detected(seed, self.demand(wild), &drawn), None);
            u64::from(counts(&drawn))
        };
        (0..runs).map(count).sum()
    }

    /// Asserts that no check fails without a bug, and that enough runs are eventful.
    pub fn assert_sound(&self) {
        let ((is_eventful, percent), runs) = (self.eventful, sample::runs(self.sound_runs));
        let eventful = self.count_sound(runs, false, is_eventful);
        assert!(eventful > runs * percent / 100, "{:?}: {eventful} of {runs} eventful", self.lab);
    }

    /// Asserts that no check fails when assumptions are broken either.
    pub fn assert_sound_when_wild(&self) {
        let (checks, runs) = (self.lab.runtime().checks(), sample::runs(self.wild_runs));
        let void = self.count_sound(runs, true, |drawn| {
            checks.iter().any(|check| drawn.run.monitor.verdict(*check).assumption().is_some())
        });
        let is_enough = self.void_percent.is_none_or(|percent| void > runs * percent / 100);
        assert!(is_enough, "{:?}: an assumption broke in {void} of {runs} runs", self.lab);
    }

    /// Asserts that every planted bug is detected. Prints how many seeds each one took.
    #[expect(clippy::print_stdout, reason = "the counts are for people to read")]
    pub fn assert_bugs_detected(&self) {
        let is_missed = |bug: &AnyBug| {
            let violation =
                |seed| Some((seed + 1, draw(seed, RandomOptions::of(*bug)).violation()?));
            let Some((seeds, violation)) = (0..self.bug_seeds).find_map(violation) else {
                return true;
            };
            println!("{:<26} {seeds:>5}  {}", bug.name(), violation.check.name());
            false
        };
        let missed: Vec<_> = self.bugs().filter(is_missed).map(AnyBug::name).collect();
        assert_eq!(missed, [""; 0], "not detected within {} seeds", self.bug_seeds);
    }

    /// Asserts that every counted branch is taken. Prints how often each was taken by then.
    #[expect(clippy::print_stdout, reason = "the counts are for people to read")]
    pub fn assert_branches_taken(&self) {
        let mut coverage = Coverage::of(self.lab);
        let is_due = |branch: &&str| is_long_sample() || !self.rarest_branches.contains(branch);
        let mut seeds = 0;
        while seeds < self.branch_seeds && coverage.missing().any(|it| is_due(&it)) {
            coverage.count(&draw(seeds, self.demand(false)).trial);
            seeds += 1;
        }
        coverage.iter().for_each(|(branch, count)| println!("{count:>9}  {branch}"));
        assert_eq!(
            coverage.missing().filter(is_due).collect::<Vec<_>>(),
            [""; 0],
            "{:?}, {seeds} seeds",
            self.lab
        );
    }

    /// Asserts that runs, with and without a bug, repeat from their seeds, choices and links.
    pub fn assert_repeatable(&self) {
        let runs = sample::runs(40);
        for seed in 0..runs {
            let bug = self.bugs().next().filter(|_| seed >= runs / 2);
            comes_again(seed, RandomOptions { bug, ..self.demand(seed % 3 == 0) });
        }
    }

    /// Asserts that a failing run shrinks.
    pub fn assert_shrinks(&self) {
        let named = self.shrunk.map(|(bug, _)| AnyBug::named(bug).expect("the bug exists"));
        let bug = named.or_else(|| self.bugs().next()).expect("the lab has a bug");
        let check = shrinks(RandomOptions::of(bug), self.bug_seeds).check.name();
        assert_eq!(check, self.shrunk.and_then(|(_, check)| check).unwrap_or(check));
    }

    /// Asserts that runs with a quarter of all bugs planted end without a panic.
    pub fn assert_bugs_combine(&self) {
        let is_detected = |seed: &u64| {
            let mut trial = draw(*seed, self.demand(true)).trial;
            let bits = seed.wrapping_mul(0x9E37_79B9_7F4A_7C15);
            for (_, bug) in (0..).zip(self.bugs()).filter(|(index, _)| bits >> index & 3 == 3) {
                trial.config.plant(bug).expect("the bug is one of this lab");
            }
            trial.violation().is_some()
        };
        assert!(
            (0..sample::runs(self.combined_runs)).filter(is_detected).count() > 0,
            "{:?}",
            self.lab
        );
    }
}

/// A run follows from its seed, and comes again from its choices and from its link.
///
/// # Panics
/// If it does not.
pub fn comes_again(seed: u64, demand: RandomOptions) {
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

/// Asserts that one of the first five failing runs for `demand`, within `most_seeds` seeds, shrinks
/// to fewer choices, and that each shrunk run still fails the same check. Returns the violation.
///
/// # Panics
/// If it does not, or if no run fails.
#[expect(clippy::must_use_candidate, reason = "that it returns is what is tested")]
pub fn shrinks(demand: RandomOptions, most_seeds: u64) -> Violation {
    let found = (0..most_seeds).map(|seed| draw(seed, demand));
    // A run with very few choices may have nothing to spare.
    let found = found.filter(|drawn| drawn.trial.choices.len() > 3);
    let found = found.filter_map(|drawn| Some((drawn.violation()?, drawn.trial)));
    for (violation, trial) in found.take(5) {
        let shrunk = shrink(trial.clone(), violation);
        assert_eq!(shrunk.violates(violation.check), Some(shrunk.end), "{demand:?}");
        assert_eq!(Scenario::of_trial(&shrunk).check(), Ok(()), "{demand:?}");
        // A run can be minimal as it is drawn.
        if shrunk.choices.len() < trial.choices.len() {
            return violation;
        }
    }
    panic!("no failing run was found and shrunk: {demand:?}");
}

/// Replays runs that once failed a check without a planted bug. Since then, either the protocol or
/// an overly strict check has been fixed. After its first line, `found` alternates between a
/// description of the failure and a link. Returns the number of runs.
///
/// # Panics
/// If one of the runs fails a check again.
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
