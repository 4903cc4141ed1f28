//! The wording of moves and goals, for the student's page, the editor and marking.

use lockstep_core::analysis::futures::Outcome;
use lockstep_core::exercise::Assignment;
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{Choice, Lab, LabConfig, Names, TimedChoice};
use lockstep_core::scenario::exercise::MoveKind;
use lockstep_core::scenario::goal::{Finding, GoalLine, Replay};
use lockstep_core::scenario::text::unscaled;
use lockstep_core::sim::place::PlaceAction::{CutOff, PowerOff, PowerOn, Reconnect};

use crate::player::interventions::Command;
use crate::shared::words::{Language, capitalised, plural, say, tr, words};

/// Returns the name of a kind of move, as on its button.
pub(crate) fn move_kind(language: Language, lab: Lab, kind: &MoveKind) -> String {
    let name = match kind {
        MoveKind::Crash => language.command(Command::Crash),
        MoveKind::Restart => language.command(Command::Restart),
        MoveKind::Pause => language.command(Command::Pause),
        MoveKind::Resume => tr!(language, "Resume", context = "a paused node"),
        MoveKind::Timeout => language.command(Command::TimeOut),
        MoveKind::Cut => language.command(Command::CutLink),
        MoveKind::Heal => language.command(Command::Heal),
        MoveKind::Partition => language.command(Command::Partition),
        MoveKind::Lose => tr!(language, "Lose a message"),
        MoveKind::Duplicate => tr!(language, "Duplicate a message"),
        MoveKind::Delay => tr!(language, "Delay a message"),
        MoveKind::Clock => language.command(Command::Clock),
        MoveKind::DestroyDisk => tr!(language, "Destroy a disk"),
        MoveKind::Disk => language.command(Command::Disk),
        MoveKind::Twin => language.command(Command::Lie),
        MoveKind::StopLying => language.lie_button(true),
        MoveKind::AtPlace(CutOff) => tr!(language, "Cut off a place"),
        MoveKind::AtPlace(Reconnect) => tr!(language, "Reconnect a place"),
        MoveKind::AtPlace(PowerOff) => tr!(language, "Cut the power"),
        MoveKind::AtPlace(PowerOn) => tr!(language, "Restore the power"),
        MoveKind::Locate => tr!(language, "Move a node"),
        MoveKind::Request(verb) if lab.has_store_clients() && verb == "put" => {
            tr!(language, "Write", context = "verb: a key")
        }
        MoveKind::Request(verb) if lab.has_store_clients() && verb == "get" => {
            tr!(language, "Read", context = "verb: a key")
        }
        MoveKind::Request(verb) => return capitalised(words(lab).translated(language, verb)),
        MoveKind::Set(setting) => language.setting(*setting),
    };
    name.to_owned()
}

/// Describes a move with its time: "0.490 s: n1 crashes."
pub(crate) fn a_move(language: Language, names: Names, (at, choice): &TimedChoice) -> String {
    let sentence = match choice {
        Choice::ClockRate { node, rate_ppm } => {
            let (node, rate) = (names.name(*node), language.decimal(&unscaled(*rate_ppm, 6)));
            say!(language, "{node}'s clock runs at {rate}×.")
        }
        _ => language.choice(names, choice),
    };
    let time = language.seconds(at.time_us);
    say!(language, "{time} s: {sentence}")
}

/// Says that a run by hand ends without taps. It has no full stop.
pub(crate) fn going_on(language: Language, duration_us: u64) -> String {
    let duration = language.duration(duration_us);
    say!(language, "After the last tap, the run goes on by itself for {duration}")
}

/// Names a setting with a value: "Pre-vote: on".
pub(crate) fn setting(language: Language, (setting, value): (AnySetting, u64)) -> String {
    let (name, value) = (language.setting(setting), language.setting_value(setting, value));
    say!(language, "{name}: {value}")
}

/// Returns line `index` of a goal: the author's words, or else its condition as a sentence.
pub(crate) fn goal_line(language: Language, assignment: &Assignment, index: usize) -> String {
    let written = language.text(&assignment.exercise().goal[index].words).to_owned();
    written_or_condition(language, written, assignment, index)
}

/// Returns `written`, or the condition of the goal's line `index` if that text is empty.
pub(crate) fn written_or_condition(
    language: Language,
    written: String,
    assignment: &Assignment,
    index: usize,
) -> String {
    if written.is_empty() {
        condition(language, assignment.config(), &assignment.goal()[index])
    } else {
        written
    }
}

/// Words the condition of a goal line as a sentence.
pub(crate) fn condition(language: Language, config: &LabConfig, line: &GoalLine) -> String {
    let what = language.condition(config.lab(), config.names(), &line.outcome.condition());
    let sentence = match (&line.outcome, line.is_never) {
        (Outcome::Fails(None), true) => {
            say!(language, "No check fails.")
        }
        // Translators: {what} is a clause such as "n3 leads".
        (Outcome::Ends(_), _) => say!(language, "At the end, {what}."),
        (_, true) => say!(language, "At no time: {what}."),
        (_, false) => say!(language, "At some time: {what}."),
    };
    let changed = match line.replay {
        Replay::None => return sentence,
        Replay::With(name, value) => setting(language, (name, value)),
        Replay::WithYours => say!(language, "your setting"),
    };
    // Translators: {changed} is "your setting", or a setting such as "Pre-vote: on".
    say!(language, "{sentence} (Replayed with {changed}.)")
}

/// Says what the run showed for a goal line, without saying how to change it.
pub(crate) fn finding(
    language: Language,
    config: &LabConfig,
    line: &GoalLine,
    finding: &Finding,
) -> String {
    match (&line.outcome, &finding.answer, finding.seen_at) {
        (Outcome::Ends(fact), Some(answer), _) => {
            let found = language.statement(config.lab(), &fact.query, answer);
            // Translators: {found} is a clause such as "n3 leads".
            say!(language, "In this run, {found}.")
        }
        // Only a replay without its setting has no answer.
        (Outcome::Ends(_), None, _) => {
            say!(language, "No setting is named.")
        }
        (_, _, Some(at)) if line.is_never => {
            let time = language.seconds(at.time_us);
            say!(language, "This is broken at {time} s.")
        }
        (_, _, Some(at)) => {
            let time = language.seconds(at.time_us);
            say!(language, "Met at {time} s.")
        }
        _ if finding.is_met => {
            say!(language, "True for the whole run.")
        }
        _ if line.is_never => {
            say!(language, "No setting is named.")
        }
        _ => say!(language, "It does not happen in this run."),
    }
}

/// Counts moves: "1 move", "2 moves".
pub(crate) fn moves(language: Language, count: usize) -> String {
    plural!(language, count, "{count} move", "{count} moves")
}
