//! The review of one hand-in against the lecturer's exercise.
//!
//! A link is the student's claim. The review compares it with the variant that its student number
//! gives, takes the moves as the difference from that variant's script, and runs the lecturer's
//! exercise with those moves. The link's own configuration, end and goal are never run.

use lockstep_framework::lab::session::Excess;
use lockstep_framework::lab::{LabConfig, TimedChoice};
use lockstep_scenario::Scenario;
use serde::{Deserialize, Serialize};

use super::variant::student_seed;
use super::{Assignment, Attempt, Breach, Verdict, variant_key};

/// The result of reviewing one hand-in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Review {
    /// The exercise that the link was compared with: the variant of its student number.
    pub assignment: Assignment,
    /// The link's choices that are not the script's, and its named setting.
    pub attempt: Attempt,
    /// The reason why the hand-in cannot count as it is.
    pub objection: Option<Objection>,
    /// The result of the moves, if they were run: without an objection, or with
    /// [`Objection::NoStudent`].
    pub verdict: Option<Verdict>,
}

/// A reason why a hand-in cannot count as it is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Objection {
    /// The link is of another task.
    Differs(Difference),
    /// The link's seed is not that of its student number.
    WrongVariant,
    /// The attempt breaks a rule of the exercise.
    Breach(Breach),
    /// The moves make the run too large to be judged.
    TooLarge(Excess),
    /// The link has no student number. It is judged as the exercise that was handed out, with the
    /// link's seed.
    NoStudent,
}

/// The first part in which a link differs from the exercise. Wording is not compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Difference {
    /// The lab.
    Lab,
    /// The version of the engine.
    Engine,
    /// The configuration.
    Config,
    /// Whether all students have the same seed.
    Variation,
    /// The script: one of its choices is missing or changed.
    Script,
    /// The end of the run.
    End,
    /// The allowed moves.
    Allowed,
    /// The conditions of the goal.
    Goal,
}

impl Assignment {
    /// Reviews a hand-in against this exercise, as handed out. The link has passed
    /// [`Scenario::check`].
    #[must_use]
    pub fn review(&self, link: &Scenario) -> Review {
        let student = link.hand_in.as_ref().map_or("", |hand_in| &hand_in.student);
        let has_student = !variant_key(student).is_empty();
        let mut assignment = self.for_student(student);
        if !has_student {
            assignment.start.seed = link.seed;
        }
        let mut attempt = Attempt::default();
        // Such a seed belongs to another edition of the exercise, not to another student.
        let is_of_edition =
            [self.start.seed, student_seed(&variant_key(student))].contains(&link.seed);
        let explain = |objection| match objection {
            Objection::WrongVariant if is_of_edition => Objection::Differs(Difference::Variation),
            other => other,
        };
        let judged = assignment.compare(link).map_err(explain).and_then(|moves| {
            attempt = Attempt { moves, ..Attempt::claimed(link) };
            assignment.compare_rules(link).map_err(Objection::Differs)?;
            assignment.check(&attempt).map_err(Objection::Breach)?;
            assignment.judge(&attempt).map_err(Objection::TooLarge)
        });
        let unnamed = (!has_student).then_some(Objection::NoStudent);
        let objection = judged.as_ref().err().copied().or(unnamed);
        Review { assignment, attempt, objection, verdict: judged.ok() }
    }

    /// Tells whether a link has the run and the rules of this variant. Its moves are not run.
    #[must_use]
    pub fn is_answered_by(&self, link: &Scenario) -> bool {
        self.compare(link).is_ok() && self.compare_rules(link).is_ok()
    }

    /// Compares the link's run with this variant, and returns its moves.
    fn compare(&self, link: &Scenario) -> Result<Vec<TimedChoice>, Objection> {
        let (own, other) = (self.config(), &link.config);
        let differs = |difference| Err(Objection::Differs(difference));
        // A variant moves the presets to other servers, so they are compared after the seed.
        let plain = |config: &LabConfig| LabConfig { presets: Vec::new(), ..config.clone() };
        if own.lab() != other.lab() {
            return differs(Difference::Lab);
        }
        if own.rules != other.rules {
            return differs(Difference::Engine);
        }
        if plain(own) != plain(other) {
            return differs(Difference::Config);
        }
        if self.start.seed != link.seed {
            return Err(Objection::WrongVariant);
        }
        if own != other {
            return differs(Difference::Config);
        }
        let branch = link.cursor.map_or(0, |cursor| cursor.branch);
        let choices = match branch {
            0 => link.choices.clone(),
            _ => link.open().choices_of(branch).to_vec(),
        };
        let mut script = self.start.choices.iter().peekable();
        let mut is_move = |(at, choice): &TimedChoice| {
            script.next_if(|next| (next.0.time_us, &next.1) == (at.time_us, choice)).is_none()
        };
        let moves = choices.into_iter().filter(|timed| is_move(timed)).collect();
        if script.next().is_some() { differs(Difference::Script) } else { Ok(moves) }
    }

    /// Compares the end, and the rules and goal if the link states any.
    fn compare_rules(&self, link: &Scenario) -> Result<(), Difference> {
        if self.start.until_us != link.until_us {
            return Err(Difference::End);
        }
        match link.exercise.as_deref() {
            Some(other) if other.allow != self.exercise.allow => Err(Difference::Allowed),
            Some(_) if link.goal().ok().as_ref() != Some(&self.goal) => Err(Difference::Goal),
            _ => Ok(()),
        }
    }
}
