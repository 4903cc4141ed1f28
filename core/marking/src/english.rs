//! A row in English, for the CSV. Its sentences are in [`wording`].

use std::fmt;

use lockstep_course::exercise::{Assignment, Breach};
use lockstep_framework::format::text::duration;
use lockstep_words::English;

use super::{Damage, Doubt, Flag, ListRow, Missing, Move, Outcome, Row, UnmetLine, wording};

impl Outcome {
    /// Returns the name in the CSV's column `result`. Scripts rely on these names.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            // Row `reached` of `fields/results`: The moves keep the rules, and reach the goal in
            // the student's variant of your exercise. In a set of problems, the last answer at
            // every place is right.
            Self::Reached => "reached",
            // Row `not reached` of `fields/results`: The moves keep the rules, but miss the goal.
            Self::NotReached => "not reached",
            // Row `wrong variant` of `fields/results`: The link's seed is not that of its number,
            // or the number beside the link is not the link's.
            Self::WrongNumber(_) | Self::WrongSeed(_) => "wrong variant",
            // Row `task differs` of `fields/results`: The link has another lab, engine,
            // configuration, variation, script, end, allowed moves or goal, or has no answers to
            // your set.
            Self::Differs(_) => "task differs",
            // Row `too many moves` of `fields/results`: The moves exceed the exercise's limit, and
            // were not run.
            Self::Breach(Breach::TooMany) => "too many moves",
            // Row `move not allowed` of `fields/results`: A move breaks another rule, so the moves
            // were not run.
            Self::Breach(_) => "move not allowed",
            // Row `too large` of `fields/results`: The run takes more than 100,000 simulation
            // steps, or has too many messages in flight.
            Self::TooLarge => "too large",
            // Row `no student number` of `fields/results`: The link was judged as the exercise that
            // was handed out, with the link's seed.
            Self::NoStudent => "no student number",
            // Row `damaged link` of `fields/results`: The link does not open. On a sheet, this is
            // the result of every task.
            Self::Missing(Missing::Damaged(_)) => "damaged link",
            // Row `unreadable` of `fields/results`: The file is not read, such as a PDF. Inside an
            // archive or folder, it gets a row only if its student has no link.
            Self::Missing(Missing::Unreadable(_)) => "unreadable",
            // Row `no link` of `fields/results`: The hand-in has no link with work in it. Links are
            // found in text, hyperlinks, `HYPERLINK` formulas, footnotes and endnotes. A document's
            // header and footer count only if it has no other link.
            Self::Missing(Missing::NoLink | Missing::Address(_)) => "no link",
            // Row `nothing handed in` of `fields/results`: The student has handed in nothing, or
            // has skipped this task of a sheet.
            Self::Missing(Missing::Nothing) => "nothing handed in",
            Self::NotMarked => "not marked yet",
            // Row `passed` of `fields/results`: The code passes every run of the test. Only the
            // code is taken from a hand-in, and it runs in your challenge.
            Self::Passed => "passed",
            // Row `failed` of `fields/results`: The code fails a run of the test, which stops at
            // that first failure.
            Self::Failed => "failed",
            // Row `no code` of `fields/results`: The task is a challenge, and the link holds no
            // code.
            Self::NoCode => "no code",
            // Row `to read` of `fields/results`: You have not given points to this answer to your
            // own question.
            Self::Unread => "to read",
        }
    }
}

impl Row {
    /// Explains the outcome in a sentence or two. Unmet goal lines are not part of it.
    #[must_use]
    pub fn cause(&self, exercise: &Assignment) -> Option<String> {
        wording::cause(English, self, exercise, Move::to_string)
    }

    /// Explains the outcome of a test of code. For a failure, this is the finding.
    #[must_use]
    pub fn code_cause(&self) -> Option<String> {
        wording::code_cause(English, self)
    }

    /// Lists the remarks on which hand-in, link and number count, and on the name.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        wording::notes(English, self)
    }
}

impl ListRow {
    /// Says that some of the student's hand-ins answer no task of the list, if so.
    #[must_use]
    pub fn stray_note(&self) -> Option<String> {
        wording::strays(English, self)
    }
}

impl fmt::Display for Damage {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&wording::damage(English, *self))
    }
}

impl fmt::Display for Move {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} at {}", self.text, duration(self.time_us))
    }
}

impl fmt::Display for UnmetLine {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Not met: {}", self.condition)?;
        match (&self.finding.answer, self.finding.seen_at) {
            (Some(answer), _) => write!(formatter, " (the run answers {answer})."),
            (None, Some(at)) => write!(formatter, " (it happens at {}).", duration(at.time_us)),
            (None, None) => formatter.write_str("."),
        }
    }
}

impl fmt::Display for Flag {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&wording::flag(English, self))
    }
}

impl fmt::Display for Doubt {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&wording::doubt(English, *self))
    }
}
