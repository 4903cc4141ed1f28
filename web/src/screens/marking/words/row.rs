//! The texts of a row. The English ones repeat the core's, so the page and the CSV agree.

use lockstep_core::exercise::{Assignment, Breach, Difference};
use lockstep_core::marking::{Damage, Doubt, Flag, Likeness, Missing, Move, Outcome, Row};
use lockstep_core::scenario::text::duration;

use super::unreadable;
use crate::shared::words::{Language, say, tr};

pub(in crate::screens::marking) fn result(language: Language, outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Reached => {
            tr!(language, "reached", context = "result of a hand-in")
        }
        Outcome::NotReached => {
            tr!(language, "not reached", context = "result of a hand-in")
        }
        Outcome::WrongNumber(_) | Outcome::WrongSeed(_) => {
            tr!(language, "wrong variant")
        }
        Outcome::Differs(_) => tr!(language, "task differs"),
        Outcome::Breach(Breach::TooMany) => {
            tr!(language, "too many moves")
        }
        Outcome::Breach(_) => tr!(language, "move not allowed"),
        Outcome::TooLarge => tr!(language, "too large"),
        Outcome::NoStudent => tr!(language, "no student number"),
        Outcome::Missing(Missing::Damaged(_)) => tr!(language, "damaged link"),
        Outcome::Missing(Missing::Unreadable(_)) => {
            tr!(language, "unreadable")
        }
        Outcome::Missing(Missing::NoLink) => tr!(language, "no link"),
        Outcome::Missing(Missing::Nothing) => {
            tr!(language, "nothing handed in")
        }
        Outcome::NotMarked => tr!(language, "not marked yet"),
        Outcome::Passed => tr!(language, "passed", context = "result of a hand-in"),
        Outcome::Failed => tr!(language, "failed", context = "result of a hand-in"),
        Outcome::NoCode => tr!(language, "no code"),
    }
}

/// Describes a move with its time. In English, the time is written as in the CSV.
pub(in crate::screens::marking) fn a_move(
    language: Language,
    Move { text, time_us, .. }: &Move,
) -> String {
    let time = if language == Language::ENGLISH {
        duration(*time_us)
    } else {
        language.duration(*time_us)
    };
    // Translators: the text is a move in the words of scenario files, such as "crash n1".
    say!(language, "{text} at {time}")
}

/// Explains a row's outcome, as [`Row::cause`] does.
pub(in crate::screens::marking) fn cause(
    language: Language,
    row: &Row,
    exercise: &Assignment,
) -> Option<String> {
    let number = row.entry.link_number().unwrap_or_default();
    let max_moves = exercise.exercise().allow.max_moves;
    Some(match &row.outcome {
        Outcome::Reached | Outcome::NotReached | Outcome::NotMarked => return None,
        Outcome::Passed | Outcome::Failed | Outcome::NoCode => return code_cause(language, row),
        Outcome::WrongNumber(None) => say!(language, "The link was made for number {number}."),
        Outcome::WrongNumber(Some(owner)) => {
            say!(language, "The link was made for number {number}, which belongs to {owner}.")
        }
        Outcome::WrongSeed(None) => {
            say!(language, "The run is not the variant of number {number}.")
        }
        Outcome::WrongSeed(Some(owner)) => say!(language, "The run is the variant of {owner}."),
        Outcome::Differs(_) if let Some(limit) = row.other_limit(exercise) => {
            say!(language, "Moves allowed: {limit} in the link, {max_moves} in the exercise.")
        }
        Outcome::Differs(difference) => {
            let part = part(language, *difference);
            say!(language, "The link differs from the exercise in its {part}.")
        }
        Outcome::Breach(it) => breach(language, *it, row.moves().unwrap_or_default(), exercise),
        Outcome::TooLarge => say!(language, "The moves make the run too large to be judged."),
        Outcome::NoStudent => say!(language, "The link belongs to no student's variant."),
        Outcome::Missing(missing) => return missing_cause(language, row, *missing),
    })
}

fn breach(language: Language, breach: Breach, moves: &[Move], exercise: &Assignment) -> String {
    match breach {
        Breach::Kind(index) => {
            let the_move = a_move(language, &moves[index]);
            say!(language, "This kind of move is not allowed: {the_move}.")
        }
        Breach::Node(index, node) => {
            let node = exercise.config().names().name(node);
            let the_move = a_move(language, &moves[index]);
            say!(language, "This move may not name {node}: {the_move}.")
        }
        Breach::TooEarly(index) => {
            let the_move = a_move(language, &moves[index]);
            say!(language, "This move is too early: {the_move}.")
        }
        Breach::TooMany => {
            let (count, max_moves) = (moves.len(), exercise.exercise().allow.max_moves);
            say!(language, "{count} moves; the limit is {max_moves}.")
        }
        Breach::Setting => say!(language, "The exercise does not offer the named setting."),
    }
}

/// Explains the outcome of a test of code, as [`Row::code_cause`] does.
pub(in crate::screens::marking) fn code_cause(language: Language, row: &Row) -> Option<String> {
    match row.outcome {
        Outcome::NoCode => Some(say!(language, "The link holds no code.")),
        Outcome::Missing(missing) => missing_cause(language, row, missing),
        _ => {
            let failure = row.code()?.failure.as_ref()?;
            let translation =
                failure.translation.as_ref().filter(|_| language != Language::ENGLISH);
            Some(translation.unwrap_or(&failure.sentence).clone())
        }
    }
}

fn missing_cause(language: Language, row: &Row, missing: Missing) -> Option<String> {
    Some(match missing {
        Missing::Nothing => return None,
        Missing::Damaged(Damage::Incomplete) => {
            say!(language, "The link is cut short or garbled. Ask for it again.")
        }
        Missing::Damaged(Damage::CutByWorkbook) => say!(
            language,
            "The workbook has only 255 characters of the link: LibreOffice cuts links when it \
             saves .xlsx. Use the original download, or save that as .ods."
        ),
        Missing::Damaged(Damage::Newer) => {
            say!(language, "The link needs a newer version of Lockstep.")
        }
        Missing::Damaged(Damage::Invalid) => {
            say!(language, "The link does not hold a valid run. Ask for it again.")
        }
        Missing::Unreadable(cause) => {
            let (file, problem) = (&row.entry.source, unreadable(language, cause));
            say!(language, "{file}: {problem}.")
        }
        Missing::NoLink => say!(language, "The hand-in holds no Lockstep link."),
    })
}

fn part(language: Language, difference: Difference) -> &'static str {
    match difference {
        Difference::Lab => tr!(language, "lab", context = "part of an exercise"),
        Difference::Engine => {
            tr!(language, "engine version", context = "part of an exercise")
        }
        Difference::Config => {
            tr!(language, "configuration", context = "part of an exercise")
        }
        Difference::Variation => {
            tr!(language, "variation between students", context = "part of an exercise")
        }
        Difference::Script => tr!(language, "script", context = "part of an exercise"),
        Difference::End => {
            tr!(language, "end time", context = "part of an exercise")
        }
        Difference::Allowed => tr!(language, "allowed moves", context = "part of an exercise"),
        Difference::Goal => tr!(language, "goal", context = "part of an exercise"),
    }
}

/// Notes that the moves reach the goal, for a row that has a different result.
pub(in crate::screens::marking) fn reaches_goal(language: Language) -> String {
    say!(language, "Its moves reach the goal.")
}

/// Describes an unmet goal line, and what the run showed instead.
pub(in crate::screens::marking) fn unmet(language: Language, line: &str, found: &str) -> String {
    // Translators: the line is a condition of the goal. A sentence on what was found follows.
    say!(language, "Not met: “{line}” {found}")
}

pub(in crate::screens::marking) fn flag(language: Language, flag: &Flag) -> String {
    let (names, count) = (language.enumerated(&flag.named), flag.unnamed_count);
    let others = match count {
        0 => names,
        _ => say!(language, "{names} and {count} more"),
    };
    let mut sentence = match flag.likeness {
        Likeness::Link => {
            say!(language, "Same link as {others}.")
        }
        Likeness::Number => say!(language, "Same student number as {others}."),
        Likeness::Moves => say!(language, "Same moves as {others}, at the same microseconds."),
        Likeness::Identity => say!(language, "Replaces a hand-in under the name {others}."),
        Likeness::Reason => say!(language, "Same explanation as {others}."),
        Likeness::Id => say!(language, "Same ID or address as {others}."),
        Likeness::Name => say!(language, "Same name as in {others}; it may be one student."),
        Likeness::Listing => say!(language, "Includes an entry under the name {others}."),
        Likeness::Code => {
            say!(language, "Same code as {others}.")
        }
    };
    // A name may itself end with a full stop.
    while sentence.ends_with("..") {
        sentence.pop();
    }
    sentence
}

pub(in crate::screens::marking) fn doubt(language: Language, doubt: Doubt) -> String {
    match doubt {
        Doubt::SeveralStudents => say!(language, "Has links for several student numbers."),
        Doubt::RivalLinks => say!(language, "Has different links in several columns or files."),
        Doubt::Order => {
            say!(language, "No time shows which hand-in is the last, and their results differ.")
        }
        Doubt::GuessedDate => say!(
            language,
            "The hand-ins' results differ, and their order rests on a date that is not fully \
             understood."
        ),
        Doubt::Unnamed => {
            say!(language, "A link without a name replaces a hand-in with its number.")
        }
        Doubt::Unread => {
            say!(language, "A file that is not read, such as a PDF, may hold a later link.")
        }
        Doubt::OtherNumber => say!(language, "The link was made for another student number."),
    }
}

/// Lists the remarks on which hand-in, link and number count, as [`Row::notes`] does.
pub(in crate::screens::marking) fn notes(language: Language, row: &Row) -> Vec<String> {
    let (hand_ins, links) = (row.hand_in_count, row.entry.link_count);
    let mut notes = Vec::new();
    if hand_ins > 1 {
        notes.push(say!(language, "{hand_ins} hand-ins; the last with a link counts."));
    }
    if row.has_other_task {
        notes.push(say!(language, "A later link is for another exercise."));
    } else if links > 1 {
        notes.push(say!(language, "{links} links; the student's last counts."));
    }
    if let Some(number) = &row.ignored_number {
        notes.push(say!(language, "{number} is not taken for the student number."));
    }
    if let Some(name) = row.code().and_then(|code| code.other_challenge.as_ref()) {
        notes.push(say!(language, "The link was made for the challenge {name}."));
    }
    notes.extend(encoding(language, row));
    notes
}

/// Returns a warning if the name was decoded with a guessed encoding.
pub(in crate::screens::marking) fn encoding(language: Language, row: &Row) -> Option<String> {
    let encoding = row.entry.guessed_encoding?;
    Some(say!(language, "The name is not in UTF-8. It was read as {encoding}, and may be garbled."))
}
