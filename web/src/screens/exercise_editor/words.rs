//! The editor's texts.

use lockstep_core::analysis::futures::Share;
use lockstep_core::exercise::trial::Report;
use lockstep_core::lab::{Choice, Names, TimedChoice};
use lockstep_core::scenario::exercise::Variation;
use lockstep_core::sim::process::NodeId;

use super::{Draft, Number, Step};
use crate::screens::exercise::words::{a_move, moves};
use crate::shared::words::events::called;
use crate::shared::words::{Language, Text, say, sentences, text, tr};

pub(crate) const MAKE: Text = text!("Make an exercise");
pub(crate) const CLOSE: Text = text!("Close");
pub(super) const NEXT: Text = text!("Next", context = "next step");
pub(super) const FINISHED: Text = text!("done", context = "state of a step");
pub(super) const REMOVE: Text = text!("Remove");
pub(super) const RETRY: Text = text!("Try again");
pub(super) const WORKER_FAILED: Text =
    text!("The calculation could not start. Check your connection.");
pub(super) const TOO_LARGE: Text =
    text!("This run is too large to be marked. Let it end earlier in step 1.");

pub(super) const HOW_TO_PLAY: Text = text!(
    "Go to a moment on the timeline, then act in the picture: select a node and crash it, cut a \
     link or send a request. You can choose another lab at the top.",
);
pub(super) const WHO_SEES: Text = text!("Students get the set-up, and must find the solution.");
pub(super) const HOW_TO_TAP: Text =
    text!("Act in the picture, and tap the messages and timers that wait there.");
pub(super) const WHO_TAPS: Text = text!(
    "Students start where the set-up ends, and must find the solution. To let them start later, \
     make a tap part of the set-up.",
);
pub(super) const SET_UP: Text = text!("Set-up");
pub(super) const SOLUTION: Text = text!("Solution");
pub(super) const NO_MOVE: Text =
    text!("Students cannot make this move, so it belongs to the set-up.");

pub(super) const PROPOSED: Text =
    text!("Tap what students must achieve. The proposals follow from your solution.");
pub(super) const PROPOSING: Text = text!("Comparing your solution with doing nothing…");
pub(super) const NO_DIFFERENCE: Text = text!(
    "No effect of your moves was found. Let the run end later in step 1, or type a condition.",
);
pub(super) const OWN_WORDS: Text = text!("In your own words (optional)");
pub(super) const OWN_LINE: Text = text!("Or type a condition");
pub(super) const ADD: Text = text!("Add");
pub(super) const SYNTAX: Text = text!("How to write a condition");
/// The forms of a goal line, each with its meaning.
pub(super) const FORMS: [(&str, Text); 6] = [
    ("QUERY is ANSWER", text!("at the end; also at least, at most")),
    ("… at any time", text!("at some moment")),
    ("… for 200ms", text!("for that long")),
    ("never …", text!("at no moment")),
    ("with SETTING: …", text!("replayed with that setting")),
    ("with your setting: …", text!("the student names the setting")),
];
pub(super) const QUERIES: Text = text!("Queries in this lab:");

pub(super) const TASK: Text = text!("Task for the students");
pub(super) const TASK_HINT: Text = text!("Say what to achieve, not how.");
pub(super) const TITLE: Text = text!("Title (optional)");
pub(super) const ALLOWED: Text = text!("Allowed moves");
pub(super) const ALWAYS_ALLOWED: Text =
    text!("By hand, students may always deliver messages and fire timers.");
pub(super) const ALL_NODES: Text = text!("all nodes");
pub(super) const NEEDED: Text = text!("Your solution needs this.");
pub(super) const FORBID: Text = text!("Forbid this move");
pub(super) const ALLOW_MORE: Text = text!("Allow another move");

pub(super) const TRYING: Text = text!("Trying variants and random moves…");
pub(super) const NOT_ALLOWED: Text =
    text!("Your solution is not among the allowed moves. Check them in step 3.");
pub(super) const UNMET: Text = text!("Your solution does not meet:");
pub(super) const NEEDS_NO_MOVE: Text =
    text!("Doing nothing reaches the goal. Add a condition that needs your moves.");
pub(super) const READY: Text = text!("The exercise is ready to hand out.");
pub(super) const WEAK: Text = text!("The exercise works, but could be better.");
pub(super) const OTHER_RESULTS: Text = text!("More results of the test");
pub(super) const REACHES: Text = text!("Your solution reaches the goal; doing nothing does not.");
pub(super) const SAME_FOR_ALL: Text = text!(
    "All students get the same exercise, so a copied solution always passes. No variation was \
     found in which your solution works for everyone. A goal that names a node, such as the \
     winner of an election, often depends on the seed: try one without names.",
);
pub(super) const NAMES_NODE: Text = text!(
    "Your task names a node. With another seed, another node may lead or get the work. Check that \
     the task is true for everyone, or fix that role in the set-up.",
);
pub(super) const EASY_TO_COPY: Text = text!(
    "Other times do not stop a recipe. A goal about a particular node or value is harder to copy. \
     Mark the explanation too.",
);
pub(super) const IDEA_IS_FREE: Text = text!(
    "A recipe that names roles, such as “crash the leader”, can still be passed on. Mark the \
     explanation too.",
);
pub(super) const EASY_TO_GUESS: Text =
    text!("Guessing works: add a condition, or allow fewer moves.");
pub(super) const STANDS_STILL: Text =
    text!("If the goal must last without taps, let the run go on by itself in step 1.");
pub(super) const CUT_SHORT: Text =
    text!("The run is long, so the trial tried fewer cases. An earlier end allows more.");
pub(super) const LINK: Text = text!("Link for the students");
pub(super) const COPY: Text = text!("Copy the link");
pub(super) const TRY: Text = text!("Try it as a student");
pub(super) const SAVE: Text = text!("Save as a file");
pub(super) const SAVE_DRAFT: Text = text!("Save with my solution");
pub(super) const KEEP_LINK: Text = text!(
    "Hand out only this link or its file: they hold no solution. Keep one, since you need it for \
     marking.",
);
pub(super) const MARK: Text = text!("Mark a class");
pub(super) const HOMEWORK: Text = text!(
    "Use it for homework, not for exams: anyone who runs the simulator can search for an answer.",
);
pub(super) const LOCAL: Text =
    text!("This address works only on your computer. Give your students the file instead.");

pub(super) const fn step(step: Step) -> Text {
    match step {
        Step::Solution => text!("Play your solution"),
        Step::Goal => text!("Choose the goal"),
        Step::Task => text!("Write the task"),
        Step::Trial => text!("Test it and hand it out"),
    }
}

/// Says what a step still lacks.
pub(super) fn missing(language: Language, step: Step, max_moves: u8) -> String {
    match step {
        Step::Solution => say!(language, "First play a solution of 1 to {max_moves} moves."),
        Step::Goal => say!(language, "First choose a goal."),
        Step::Task | Step::Trial => say!(language, "First write the task."),
    }
}

/// Describes the choices of a row. A tap is told without its time.
pub(super) fn tap(language: Language, draft: &Draft, choices: &[TimedChoice]) -> String {
    let (names, count) = (draft.solved.config.names(), choices.len());
    let operation = choices.iter().rfind(|(_, choice)| matches!(choice, Choice::Operate { .. }));
    match operation.or(choices.first()) {
        None => String::new(),
        Some(timed) if !draft.takes_tap(timed.0) => a_move(language, names, timed),
        Some((_, Choice::Deliver(_))) if count > 1 => {
            say!(language, "All {count} waiting messages are delivered.")
        }
        Some((_, choice @ (Choice::Deliver(id) | Choice::Lose(id)))) => {
            let (from, to) = (called(names.name(id.from)), called(names.name(id.to)));
            match choice {
                Choice::Deliver(_) => say!(language, "A message from {from} reaches {to}."),
                _ => say!(language, "A message from {from} to {to} is dropped."),
            }
        }
        Some((_, choice)) => language.choice(names, choice),
    }
}

pub(super) const fn number(number: Number) -> Text {
    match number {
        Number::MaxMoves => text!("Move limit"),
        Number::From => text!("Earliest move (ms)"),
        Number::End => text!("The run ends at (ms)"),
    }
}

pub(super) fn bounds(language: Language, (low, high): (u64, u64)) -> String {
    say!(language, "Your solution needs a whole number from {low} to {high}.")
}

pub(super) fn node_list(language: Language, names: Names, nodes: &[NodeId]) -> String {
    language.enumerated(nodes.iter().map(|node| names.name(*node).to_string()))
}

pub(super) fn works_for(language: Language, students: u64, adapted: u64) -> String {
    match adapted {
        0 => say!(language, "It works in all {students} student variants tried."),
        _ => say!(
            language,
            "It works in all {students} student variants tried. In {adapted} of them, it takes \
             other nodes or times.",
        ),
    }
}

/// Says what differs between students, and what does not.
pub(super) fn variation(language: Language, names: Names, vary: &Variation) -> String {
    let (nodes, delay) =
        (node_list(language, names, &vary.roles.concat()), language.duration(vary.max_delay_us));
    let parts = [
        match vary.roles.is_empty() {
            true => Err(tr!(language, "the set-up's nodes")),
            false => Ok(say!(language, "the roles of {nodes}")),
        },
        match vary.max_delay_us {
            0 => Err(tr!(language, "the set-up's times")),
            _ => Ok(say!(language, "times (up to {delay} later)")),
        },
        match vary.value {
            None => Err(tr!(language, "values", context = "values in requests")),
            Some(value) => Ok(say!(language, "the value {value}")),
        },
        match vary.has_common_seed {
            true => Err(tr!(language, "the seed")),
            false => Ok(say!(language, "the seed, and so the timers and delays")),
        },
    ];
    let varied = language.with_semicolons(parts.iter().flatten());
    let same = language.with_semicolons(parts.iter().filter_map(|it| it.as_ref().err()));
    let varied = say!(language, "Differs by student: {varied}.");
    if same.is_empty() {
        return varied;
    }
    let same = say!(language, "The same for all: {same}.");
    sentences([varied, same])
}

pub(super) fn sample(language: Language, task: &str) -> String {
    say!(language, "One student reads: “{task}”")
}

pub(super) fn copied(language: Language, report: &Report) -> String {
    let (Share { hits, of }, Share { hits: retold, of: tried }) = (report.copied, report.recipes);
    say!(
        language,
        "A copied solution passes in {hits} of {of} variants. As a recipe, such as “step 8 times, \
         then crash”, it passes in {retold} of {tried}."
    )
}

pub(super) fn random(language: Language, Share { hits, of }: Share) -> String {
    say!(language, "Random moves pass in {hits} of {of} attempts.")
}

pub(super) fn shortest(language: Language, found: usize, own: usize) -> String {
    let count = moves(language, found);
    match found < own {
        // Translators: the count includes its noun, such as "2 moves".
        true => say!(
            language,
            "There is a shorter solution than yours, with {count}. If it misses your point, add a \
             condition."
        ),
        // Translators: the count includes its noun, such as "2 moves".
        false => say!(language, "No solution shorter than yours ({count}) was found."),
    }
}

pub(super) fn named_setting(language: Language, setting: &str) -> String {
    say!(language, "A setting that works: {setting}.")
}
