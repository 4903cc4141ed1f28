//! The trial of a new exercise: whether its author's solution works for other students, and how
//! often a copy, a [recipe](super::recipe) or random moves pass.
//!
//! A trial is deterministic. Each phase stops once it has taken its share of
//! [`MAX_TRIAL_STEPS`], so a long exercise gets smaller samples.
//!
//! The solution is translated to each variant's roles, times and value. If that fails, other nodes
//! and messages are tried, and shifts of up to 300 ms. For `with your setting`, the trial looks for
//! a setting that works. Copies and recipes are tried in the next student's variant.
//!
//! A recipe in terms of roles, such as "crash the leader", is not tested: it is the solution's
//! idea. The fewest moves are the shortest solution among parts of the author's and the random
//! ones. By hand, taps are repeated in each variant as soon as they are due, and no times vary.
//!
//! - `adapt`: the author's solution, carried over to a variant.
//! - `random`: random allowed moves.
//! - `variation`: the ways in which an exercise could vary.

mod adapt;
mod random;
mod variation;

use lockstep_framework::analysis::futures::Share;
use lockstep_framework::lab::TimedChoice;
use lockstep_framework::lab::numbered::AnySetting;
use lockstep_scenario::exercise::Variation;
use lockstep_scenario::goal::Replay;
use serde::{Deserialize, Serialize};

use super::recipe::{Count, Recipe};
use super::{Assignment, Attempt};
use adapt::Adapter;
use random::RandomMoves;

/// The limit on a trial's steps. It is checked between runs, so the last few runs can exceed it.
pub const MAX_TRIAL_STEPS: u64 = 800_000;
/// The number of students whose variants are tried.
const STUDENTS: u64 = 40;
/// The fewest students that justify a variation, in a long exercise.
const MIN_STUDENTS: u64 = 8;
/// The estimated runs for one student: doing nothing, a few adaptations, and a copy.
const RUNS_PER_STUDENT: u64 = 5;
/// The number of random attempts.
const RANDOM_ATTEMPTS: u64 = 200;
/// The percentage of the steps, and of the progress, that is used up after each phase.
const AFTER_SHORTENING: u64 = 10;
const AFTER_VARIANTS: u64 = 70;
/// The percentage of the steps that recipes may take.
const FOR_RECIPES: u64 = 15;

/// The result of a trial that the exercise has passed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    /// The exercise to hand out, with the variation and the fewest moves that were found.
    pub assignment: Assignment,
    /// The measurements.
    pub report: Report,
}

/// The measurements of a trial.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The number of variants tried. The solution works in each, and doing nothing in none.
    pub students: u64,
    /// The number of them that need other nodes, messages or times than the translation gives.
    pub adapted: u64,
    /// The variants in which the previous student's moves pass unchanged.
    pub copied: Share,
    /// The variants in which the previous student's moves pass unchanged or as a [`Recipe`]. A long
    /// run gets a smaller sample than [`Self::copied`].
    pub recipes: Share,
    /// The random attempts that pass.
    pub random: Share,
    /// The shortest solution found.
    pub shortest: Vec<TimedChoice>,
    /// The number and value of a setting that solves the lines `with your setting`.
    pub setting: Option<(u16, u64)>,
    /// Whether the limit on steps cut the variants or the random attempts short.
    pub is_cut_short: bool,
}

/// A reason why an exercise cannot be handed out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Flaw {
    /// The solution breaks the exercise's own rules.
    NotAllowed,
    /// The run is too large to be judged.
    TooLarge,
    /// The solution does not meet the goal lines with these indexes.
    Unmet(Vec<usize>),
    /// Doing nothing reaches the goal.
    NeedsNoMove,
}

/// A student's exercise, and moves that solve it.
type Solved = (Assignment, Vec<TimedChoice>);

/// A judge of attempts that counts its steps.
struct Runner {
    steps: u64,
    max_steps: u64,
    /// The setting that every attempt names.
    setting: Option<(AnySetting, u64)>,
}

impl Runner {
    /// Tells whether less than `percent` of the steps are used.
    const fn is_below(&self, percent: u64) -> bool {
        self.steps < self.max_steps / 100 * percent
    }

    /// Tells whether the moves are allowed and reach the goal.
    fn passes(&mut self, assignment: &Assignment, moves: &[TimedChoice]) -> bool {
        let attempt = Attempt { moves: moves.to_vec(), setting: self.setting };
        assignment.check(&attempt).is_ok()
            && assignment.judge_counting(&attempt, &mut self.steps).is_ok_and(|it| it.is_reached())
    }

    /// Checks that the moves solve the exercise, and finds a setting if the goal asks for one.
    fn confirm(&mut self, assignment: &Assignment, moves: &[TimedChoice]) -> Result<(), Flaw> {
        let mut attempt = Attempt { moves: moves.to_vec(), setting: None };
        assignment.check(&attempt).map_err(|_| Flaw::NotAllowed)?;
        let mut settings = assignment.settings().into_iter();
        loop {
            attempt.setting = settings.next();
            let verdict = assignment.judge_counting(&attempt, &mut self.steps);
            let lines = verdict.map_err(|_| Flaw::TooLarge)?.lines;
            let unmet: Vec<usize> = (0..lines.len()).filter(|line| !lines[*line].is_met).collect();
            if unmet.is_empty() {
                self.setting = attempt.setting;
                return Ok(());
            }
            let needs_setting = |line: &usize| assignment.goal[*line].replay == Replay::WithYours;
            if settings.len() == 0 || !unmet.iter().all(needs_setting) {
                return Err(Flaw::Unmet(unmet));
            }
            if !self.is_below(100) {
                return Err(Flaw::TooLarge);
            }
        }
    }

    /// Gives each student's solution to the next student, as it is and as a recipe.
    fn try_copies(&mut self, class: &[Solved], report: &mut Report) {
        let mut recipe_steps = 0;
        for ((giver, moves), (own, _)) in class.iter().zip(class.iter().cycle().skip(1)) {
            if !self.is_below(100) {
                return;
            }
            let is_copied = self.passes(own, moves);
            report.copied.hits += u64::from(is_copied);
            report.copied.of += 1;
            if recipe_steps < self.max_steps / 100 * FOR_RECIPES {
                let before = self.steps;
                let passes = is_copied || self.passes_as_recipe(giver, moves, own);
                report.recipes.hits += u64::from(passes);
                report.recipes.of += 1;
                recipe_steps += self.steps - before;
            }
        }
    }

    /// Tells whether the moves that solve `giver` solve `own` when counted in steps or in time.
    fn passes_as_recipe(
        &mut self,
        giver: &Assignment,
        moves: &[TimedChoice],
        own: &Assignment,
    ) -> bool {
        // Taps are told without times.
        if own.is_manual() {
            return self.passes(own, &own.joined(&giver.split(moves)));
        }
        let recipe = Recipe::new(giver, moves, &mut self.steps);
        Count::ALL.into_iter().any(|count| {
            let moves = recipe.follow(own, count, &mut self.steps);
            self.passes(own, &moves)
        })
    }

    /// Drops moves or taps one by one, as long as the rest passes and `percent` of the steps are
    /// not used.
    fn shorten(
        &mut self,
        assignment: &Assignment,
        moves: &[TimedChoice],
        percent: u64,
    ) -> Vec<TimedChoice> {
        let (mut moves, mut taps) = (moves.to_vec(), assignment.split(moves));
        // From the end: a repair often becomes needless before its fault does.
        for index in (0..taps.len()).rev() {
            if !self.is_below(percent) {
                break;
            }
            let others = [&taps[..index], &taps[index + 1..]].concat();
            let rest = assignment.joined(&others);
            if !rest.is_empty() && self.passes(assignment, &rest) {
                (moves, taps) = (rest, others);
            }
        }
        moves
    }
}

impl Assignment {
    /// Tries this exercise with its author's moves, and derives its variation and fewest moves.
    /// It takes about `max_steps` steps at most. `progress` gets ascending percentages.
    ///
    /// # Errors
    /// If the moves do not solve the exercise, or it needs none.
    pub fn trial(
        &self,
        moves: &[TimedChoice],
        max_steps: u64,
        progress: &mut dyn FnMut(u64),
    ) -> Result<Trial, Flaw> {
        let mut runner = Runner { steps: 0, max_steps, setting: None };
        runner.confirm(self, moves)?;
        let before = runner.steps;
        if runner.passes(self, &[]) {
            return Err(Flaw::NeedsNoMove);
        }
        let run_steps = (runner.steps - before).max(1);
        let mut report = Report {
            shortest: runner.shorten(self, moves, AFTER_SHORTENING),
            setting: runner.setting.map(|(setting, value)| (setting.number(), value)),
            ..Report::default()
        };
        let mut done = 0;
        let mut advance = |percent: u64| {
            if percent > done {
                done = percent;
                progress(percent);
            }
        };
        advance(AFTER_SHORTENING);
        let affordable = max_steps / 2 / RUNS_PER_STUDENT / run_steps;
        report.students = affordable.clamp(MIN_STUDENTS, STUDENTS);
        let mut assignment = self.most_varied(moves, &mut runner, &mut report, &mut advance);
        self.try_random(moves, &mut runner, &mut report, &mut advance);
        report.is_cut_short |= report.students < STUDENTS || report.random.of < RANDOM_ATTEMPTS;
        assignment.exercise.fewest_moves = self.count(&report.shortest).try_into().ok();
        advance(100);
        Ok(Trial { assignment, report })
    }

    /// Returns this exercise with the widest variation that is fair to all students tried.
    fn most_varied(
        &self,
        moves: &[TimedChoice],
        runner: &mut Runner,
        report: &mut Report,
        progress: &mut dyn FnMut(u64),
    ) -> Self {
        let with = |vary: Variation| {
            let mut varied = self.clone();
            varied.exercise.vary = vary;
            varied
        };
        let adapter = Adapter::new(self, moves, runner);
        for varied in variation::candidates(self, moves).into_iter().map(with) {
            let count = report.students;
            if let Some((adapted, class)) = varied.try_class(count, &adapter, runner, progress) {
                report.adapted = adapted;
                runner.try_copies(&class, report);
                return varied;
            }
            report.is_cut_short |= !runner.is_below(AFTER_VARIANTS);
        }
        // Every student gets the exercise that the author has solved.
        report.copied = Share { hits: report.students, of: report.students };
        report.recipes = report.copied;
        with(variation::none())
    }

    /// Solves the variants of `count` students. Returns the number of adapted solutions and each
    /// student's exercise with its solution; `None` if a variant is unsolved or needs no move.
    fn try_class(
        &self,
        count: u64,
        adapter: &Adapter<'_>,
        runner: &mut Runner,
        progress: &mut dyn FnMut(u64),
    ) -> Option<(u64, Vec<Solved>)> {
        let (mut adapted, mut solved) = (0, Vec::new());
        for index in 0..count {
            let student = format!("T{index}");
            let (variant, own) = (self.variant(&student), self.for_student(&student));
            if !runner.is_below(AFTER_VARIANTS) || runner.passes(&own, &[]) {
                return None;
            }
            let mut moves = adapter.translated(&own, &variant);
            if !runner.passes(&own, &moves) {
                moves = adapter.search(&own, &variant, runner)?;
                adapted += 1;
            }
            solved.push((own, moves));
            progress(AFTER_SHORTENING + (AFTER_VARIANTS - AFTER_SHORTENING) * index / count);
        }
        Some((adapted, solved))
    }

    /// Counts the random attempts that pass, and looks among them for a shorter solution.
    fn try_random(
        &self,
        moves: &[TimedChoice],
        runner: &mut Runner,
        report: &mut Report,
        progress: &mut dyn FnMut(u64),
    ) {
        let random = RandomMoves::new(self, moves, runner);
        while report.random.of < RANDOM_ATTEMPTS && runner.is_below(100) {
            let attempt = random.attempt(report.random.of);
            report.random.of += 1;
            if !attempt.is_empty() && runner.passes(self, &attempt) {
                report.random.hits += 1;
                if report.shortest.len() > 1 {
                    let short = runner.shorten(self, &attempt, 100);
                    if self.count(&short) < self.count(&report.shortest) {
                        report.shortest = short;
                    }
                }
            }
            progress(AFTER_VARIANTS + (99 - AFTER_VARIANTS) * report.random.of / RANDOM_ATTEMPTS);
        }
    }
}
