//! A row in English, for the CSV and the page. The texts state facts and accuse nobody.

use std::fmt;

use super::{Damage, Doubt, Flag, Likeness, ListRow, Missing, Move, Outcome, Row, UnmetLine};
use crate::exercise::{Assignment, Breach, Difference};
use crate::format::text::duration;

impl Outcome {
    /// Returns the name in the CSV's column `result`. Scripts rely on these names.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Reached => "reached",
            Self::NotReached => "not reached",
            Self::WrongNumber(_) | Self::WrongSeed(_) => "wrong variant",
            Self::Differs(_) => "task differs",
            Self::Breach(Breach::TooMany) => "too many moves",
            Self::Breach(_) => "move not allowed",
            Self::TooLarge => "too large",
            Self::NoStudent => "no student number",
            Self::Missing(Missing::Damaged(_)) => "damaged link",
            Self::Missing(Missing::Unreadable(_)) => "unreadable",
            Self::Missing(Missing::NoLink) => "no link",
            Self::Missing(Missing::Nothing) => "nothing handed in",
            Self::NotMarked => "not marked yet",
            Self::Passed => "passed",
            Self::Failed => "failed",
            Self::NoCode => "no code",
        }
    }
}

impl Row {
    /// Explains the outcome in a sentence or two. Unmet goal lines are not part of it.
    #[must_use]
    pub fn cause(&self, exercise: &Assignment) -> Option<String> {
        let number = self.entry.link_number().unwrap_or_default();
        let max_moves = exercise.exercise().allow.max_moves;
        Some(match &self.outcome {
            Outcome::Reached | Outcome::NotReached | Outcome::NotMarked => return None,
            Outcome::Passed | Outcome::Failed | Outcome::NoCode => return self.code_cause(),
            Outcome::WrongNumber(None) => format!("The link was made for number {number}."),
            Outcome::WrongNumber(Some(owner)) => {
                format!("The link was made for number {number}, which belongs to {owner}.")
            }
            Outcome::WrongSeed(None) => format!("The run is not the variant of number {number}."),
            Outcome::WrongSeed(Some(owner)) => format!("The run is the variant of {owner}."),
            Outcome::Differs(difference) => match self.other_limit(exercise) {
                Some(limit) => {
                    format!("Moves allowed: {limit} in the link, {max_moves} in the exercise.")
                }
                None => format!("The link differs from the exercise in its {}.", part(*difference)),
            },
            Outcome::Breach(breach) => {
                let moves = self.moves().unwrap_or_default();
                match *breach {
                    Breach::Kind(index) => {
                        format!("This kind of move is not allowed: {}.", moves[index])
                    }
                    Breach::Node(index, node) => {
                        let node = exercise.config().names().name(node);
                        format!("This move may not name {node}: {}.", moves[index])
                    }
                    Breach::TooEarly(index) => format!("This move is too early: {}.", moves[index]),
                    Breach::TooMany => format!("{} moves; the limit is {max_moves}.", moves.len()),
                    Breach::Setting => "The exercise does not offer the named setting.".to_owned(),
                }
            }
            Outcome::TooLarge => "The moves make the run too large to be judged.".to_owned(),
            Outcome::NoStudent => "The link belongs to no student's variant.".to_owned(),
            Outcome::Missing(missing) => return self.missing_cause(*missing),
        })
    }

    /// Explains the outcome of a test of code. For a failure, this is the finding.
    #[must_use]
    pub fn code_cause(&self) -> Option<String> {
        match self.outcome {
            Outcome::NoCode => Some("The link holds no code.".to_owned()),
            Outcome::Missing(missing) => self.missing_cause(missing),
            _ => Some(self.code()?.failure.as_ref()?.sentence.clone()),
        }
    }

    fn missing_cause(&self, missing: Missing) -> Option<String> {
        match missing {
            Missing::Damaged(damage) => Some(damage.to_string()),
            Missing::Unreadable(cause) => Some(format!("{}: {cause}.", self.entry.source)),
            Missing::NoLink => Some("The hand-in holds no Lockstep link.".to_owned()),
            Missing::Nothing => None,
        }
    }

    /// Lists the remarks on which hand-in, link and number count, and on the name.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let (hand_ins, links) = (self.hand_in_count, self.entry.link_count);
        let notes = [
            (hand_ins > 1).then(|| format!("{hand_ins} hand-ins; the last with a link counts.")),
            (links > 1 && !self.has_other_task)
                .then(|| format!("{links} links; the student's last counts.")),
            self.has_other_task.then(|| "A later link is for another exercise.".to_owned()),
            (self.ignored_number.as_ref())
                .map(|number| format!("{number} is not taken for the student number.")),
            (self.code().and_then(|code| code.other_challenge.as_ref()))
                .map(|name| format!("The link was made for the challenge {name}.")),
            self.entry.guessed_encoding.map(|encoding| {
                format!("The name is not in UTF-8. It was read as {encoding}, and may be garbled.")
            }),
        ];
        notes.into_iter().flatten().collect()
    }
}

impl ListRow {
    /// Says that some of the student's hand-ins answer no task of the list, if so.
    #[must_use]
    pub fn stray_note(&self) -> Option<String> {
        match self.stray_count {
            0 => None,
            1 => Some("1 hand-in answers no task of this list.".to_owned()),
            count => Some(format!("{count} hand-ins answer no task of this list.")),
        }
    }
}

const fn part(difference: Difference) -> &'static str {
    match difference {
        Difference::Lab => "lab",
        Difference::Engine => "engine version",
        Difference::Config => "configuration",
        Difference::Variation => "variation between students",
        Difference::Script => "script",
        Difference::End => "end time",
        Difference::Allowed => "allowed moves",
        Difference::Goal => "goal",
    }
}

impl fmt::Display for Damage {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Incomplete => "The link is cut short or garbled. Ask for it again.",
            Self::CutByWorkbook => {
                "The workbook has only 255 characters of the link: LibreOffice cuts links when it \
                 saves .xlsx. Use the original download, or save that as .ods."
            }
            Self::Newer => "The link needs a newer version of Lockstep.",
            Self::Invalid => "The link does not hold a valid run. Ask for it again.",
        })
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
        let mut others = self.named.join(", ");
        if self.unnamed_count > 0 {
            others = format!("{others} and {} more", self.unnamed_count);
        }
        let sentence = match self.likeness {
            Likeness::Link => format!("Same link as {others}"),
            Likeness::Number => format!("Same student number as {others}"),
            Likeness::Moves => format!("Same moves as {others}, at the same microseconds"),
            Likeness::Identity => format!("Replaces a hand-in under the name {others}"),
            Likeness::Reason => format!("Same explanation as {others}"),
            Likeness::Id => format!("Same ID or address as {others}"),
            Likeness::Name => format!("Same name as in {others}; it may be one student"),
            Likeness::Listing => format!("Includes an entry under the name {others}"),
            Likeness::Code => format!("Same code as {others}"),
        };
        write!(formatter, "{}.", sentence.trim_end_matches('.'))
    }
}

impl fmt::Display for Doubt {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::SeveralStudents => "Has links for several student numbers.",
            Self::RivalLinks => "Has different links in several columns or files.",
            Self::Order => "No time shows which hand-in is the last, and their results differ.",
            Self::GuessedDate => {
                "The hand-ins' results differ, and their order rests on a date that is not fully \
                 understood."
            }
            Self::Unnamed => "A link without a name replaces a hand-in with its number.",
            Self::Unread => "A file that is not read, such as a PDF, may hold a later link.",
            Self::OtherNumber => "The link was made for another student number.",
        })
    }
}
