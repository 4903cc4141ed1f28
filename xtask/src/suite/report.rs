//! Measures the steps, and prints the table that ends a run of the suite.

use anyhow::{Result, bail};
use serde_json::json;
use std::fmt::Write as _;
use std::fs;
use std::time::{Duration, Instant};

/// The CPU time above which the steps of continuous integration get a warning: 60 minutes on two
/// cores. It is no failure, because machines differ.
const MAX_CPU: Duration = Duration::from_secs(2 * 60 * 60);

/// The number of tests in a list of the slowest.
const SLOWEST: usize = 10;

/// The lines that a step adds to the table.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Notes {
    /// Its slowest tests, which stand above the table.
    pub(super) slowest: Vec<String>,
    /// A sentence that stands below it.
    pub(super) remark: Option<String>,
}

impl Notes {
    /// Lists the slowest of some tests, each given by its seconds and its name.
    pub(super) fn slowest(times: impl IntoIterator<Item = (f64, String)>) -> Self {
        let mut times: Vec<_> = times.into_iter().collect();
        times.sort_by(|(one, _), (other, _)| other.total_cmp(one));
        let line = |(seconds, name): &(f64, String)| format!("{seconds:>6.1} s  {name}");
        Self { slowest: times.iter().take(SLOWEST).map(line).collect(), remark: None }
    }
}

/// The time that a step took, with its notes.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Cost {
    pub(super) wall: Duration,
    /// The CPU time of all its processes, where the system reports it.
    pub(super) cpu: Option<Duration>,
    pub(super) notes: Notes,
}

impl Cost {
    /// Does some work, and returns its cost and whether it succeeded.
    pub(super) fn measure(
        cpu_time: fn() -> Option<Duration>,
        work: impl FnOnce() -> Result<Notes>,
    ) -> (Self, Result<()>) {
        let (begun, cpu_before) = (Instant::now(), cpu_time());
        let (notes, result) = match work() {
            Ok(notes) => (notes, Ok(())),
            Err(error) => (Notes::default(), Err(error)),
        };
        let cpu = cpu_time().zip(cpu_before).map(|(after, before)| after.saturating_sub(before));
        (Self { wall: begun.elapsed(), cpu, notes }, result)
    }

    /// Returns the text that [`Cost::read`] reads.
    pub(super) fn written(&self) -> String {
        let Notes { slowest, remark } = &self.notes;
        json!([self.wall.as_secs(), self.cpu.map(|cpu| cpu.as_secs()), slowest, remark]).to_string()
    }

    pub(super) fn read(text: &str) -> Option<Self> {
        let (wall_s, cpu_s, slowest, remark): (_, Option<_>, _, _) =
            serde_json::from_str(text).ok()?;
        let notes = Notes { slowest, remark };
        Some(Self { wall: Duration::from_secs(wall_s), cpu: cpu_s.map(Duration::from_secs), notes })
    }
}

/// Returns the CPU time of this process and of its descendants that have ended. Only Linux has it.
pub(super) fn own_cpu_time() -> Option<Duration> {
    cpu_time_in(&fs::read_to_string("/proc/self/stat").ok()?)
}

/// Returns the CPU time of the whole machine. No process waits for Chromium's renderers, so
/// [`own_cpu_time`] would miss them.
pub(super) fn machine_cpu_time() -> Option<Duration> {
    // The first line begins with the ticks in user mode, at low priority and in system mode.
    sum_of_ticks(fs::read_to_string("/proc/stat").ok()?.split_whitespace().skip(1).take(3))
}

/// Adds up `utime`, `stime`, `cutime` and `cstime` (proc(5)).
fn cpu_time_in(stat: &str) -> Option<Duration> {
    let (_, after_name) = stat.rsplit_once(") ")?;
    sum_of_ticks(after_name.split(' ').skip(11).take(4))
}

/// Adds up numbers that count hundredths of a second.
fn sum_of_ticks<'a>(fields: impl Iterator<Item = &'a str>) -> Option<Duration> {
    let ticks: Option<u64> = fields.map(|field| field.parse::<u64>().ok()).sum();
    Some(Duration::from_millis(ticks? * 10))
}

/// The way in which a step ended.
pub(super) enum Outcome {
    Passed(Cost),
    /// It passed in an earlier run, with the same inputs.
    Unchanged(Cost),
    Failed(Cost, anyhow::Error),
    /// The named step, which it needs, did not pass.
    Skipped(&'static str),
    /// It does not apply to this machine, for this reason.
    LeftOut(&'static str),
}

impl Outcome {
    pub(super) fn has_passed(&self) -> bool {
        matches!(self, Self::Passed(_) | Self::Unchanged(_))
    }

    fn cost(&self) -> Option<&Cost> {
        match self {
            Self::Passed(cost) | Self::Unchanged(cost) | Self::Failed(cost, _) => Some(cost),
            Self::Skipped(_) | Self::LeftOut(_) => None,
        }
    }

    fn words(&self) -> String {
        match self {
            Self::Passed(_) => "passed".to_owned(),
            Self::Unchanged(_) => "passed earlier, with the same inputs".to_owned(),
            Self::Failed(_, error) => format!("FAILED: {error:#}"),
            Self::Skipped(need) => format!("skipped, it needs {need}"),
            Self::LeftOut(obstacle) => format!("left out, {obstacle}"),
        }
    }
}

/// Prints the steps' notes, times and outcomes, and fails unless all passed or were left out.
///
/// `is_ci` says that these are the steps of continuous integration, which reads the last line.
pub(super) fn conclude(outcomes: &[(&str, Outcome)], is_ci: bool) -> Result<()> {
    println!("{}", table(outcomes, is_ci));
    let count = |wanted: fn(&Outcome) -> bool| outcomes.iter().filter(|(_, o)| wanted(o)).count();
    let passed = count(Outcome::has_passed);
    let failed = count(|outcome| matches!(outcome, Outcome::Failed(..)));
    let left_out = count(|outcome| matches!(outcome, Outcome::LeftOut(_)));
    println!("{passed} passed, {failed} failed, {} skipped", outcomes.len() - passed - failed);
    if passed + left_out < outcomes.len() {
        bail!("not all steps passed");
    }
    Ok(())
}

fn table(outcomes: &[(&str, Outcome)], is_ci: bool) -> String {
    let mut text = String::new();
    let costs = || outcomes.iter().filter_map(|(name, outcome)| Some((name, outcome.cost()?)));
    for (name, cost) in costs().filter(|(_, cost)| !cost.notes.slowest.is_empty()) {
        let _ = writeln!(text, "\nthe slowest in `{name}`:\n{}", cost.notes.slowest.join("\n"));
    }
    let row = |name: &str, wall: Option<Duration>, cpu: Option<Duration>| {
        let [wall, cpu] =
            [wall, cpu].map(|it| it.map_or("-".into(), |it| it.as_secs().to_string()));
        format!("{name:<12} {wall:>7} {cpu:>7}")
    };
    let _ = writeln!(text, "\n{:<12} {:>7} {:>7}", "step", "wall s", "CPU s");
    for (name, outcome) in outcomes {
        let (wall, cpu) = outcome.cost().map(|cost| (cost.wall, cost.cpu)).unzip();
        let _ = writeln!(text, "{}  {}", row(name, wall, cpu.flatten()), outcome.words());
    }
    let cpu: Option<Duration> = costs().map(|(_, cost)| cost.cpu).sum();
    let _ = writeln!(text, "{}", row("sum", Some(costs().map(|(_, it)| it.wall).sum()), cpu));
    for remark in costs().filter_map(|(_, cost)| cost.notes.remark.as_ref()) {
        let _ = writeln!(text, "\n{remark}");
    }
    if is_ci && cpu.is_some_and(|cpu| cpu > MAX_CPU) {
        let max_s = MAX_CPU.as_secs();
        let _ = writeln!(
            text,
            "warning: above {max_s} s of CPU time; shorten the suite before you add to it"
        );
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cost(cpu_s: u64) -> Cost {
        let cpu = Some(Duration::from_secs(cpu_s));
        Cost { wall: Duration::from_secs(5), cpu, notes: Notes::default() }
    }

    #[test]
    fn a_remark_ends_the_table_also_after_an_earlier_pass() {
        let notes = Notes { remark: Some("3 are left out.".to_owned()), ..Notes::default() };
        let earlier = Cost::read(&Cost { notes, ..cost(1) }.written()).unwrap();
        assert!(table(&[("a", Outcome::Unchanged(earlier))], false).ends_with("3 are left out.\n"));
    }

    #[test]
    fn one_failure_fails_the_whole() {
        let with = |second| conclude(&[("a", Outcome::Passed(cost(1))), ("b", second)], false);
        assert!(with(Outcome::Unchanged(cost(1))).is_ok());
        assert!(with(Outcome::LeftOut("macOS")).is_ok());
        assert!(with(Outcome::Failed(cost(1), anyhow::anyhow!("no"))).is_err());
        assert!(with(Outcome::Skipped("a")).is_err());
    }

    #[test]
    fn a_slow_suite_gets_a_warning_and_passes() {
        let steps = |last_s| {
            [
                ("a", Outcome::Unchanged(cost(MAX_CPU.as_secs()))),
                ("b", Outcome::Passed(cost(last_s))),
            ]
        };
        assert!(!table(&steps(0), true).contains("warning"));
        assert!(table(&steps(1), true).contains("warning"));
        assert!(conclude(&steps(1), true).is_ok());
    }

    #[test]
    fn the_cpu_time_includes_that_of_children() {
        let stat = "7 (x) y) R 1 7 7 0 -1 4194304 90 0 0 0 100 20 3000 400 20 0 1 0";
        assert_eq!(cpu_time_in(stat), Some(Duration::from_millis(35_200)));
    }

    #[test]
    fn the_slowest_tests_come_first() {
        let times = (0..20).map(|seconds| (f64::from(seconds), format!("t{seconds}")));
        let listed = Notes::slowest(times).slowest;
        assert_eq!((listed.len(), listed[0].trim()), (SLOWEST, "19.0 s  t19"));
    }
}
