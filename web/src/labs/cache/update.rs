//! The cache lab's actions: choosing a line, following a transaction, and requests to processors.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::labs::cache::cells::CellExample;
use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::protocol::event::CellLandmark;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::show::Picture;
use lockstep_core::scenario::{Cursor, Scenario};

use crate::labs::cache::coherence::{Look, variant};
use crate::labs::cache::folding;
use crate::labs::cache::form::{AccessForm, LONGEST_VALUE};
use crate::labs::cache::seen::Seen;
use crate::labs::{Changed, Labs, Request};
use crate::player::interventions::Tool;
use crate::shared::run::focus::Focus;
use crate::shared::run::{Run, stories};

pub(crate) fn look(changed: &mut Changed<'_>, look: Look) -> Vec<Request> {
    let lines = changed.run.session.config().cache().map_or(0, |cache| cache.lines);
    let has_row = folding::has_row(changed.run);
    let focus = &mut changed.run.focus;
    match look {
        Look::Line(line) if line < lines => focus.line = line,
        Look::Line(_) => {}
        Look::Follow(transaction, _) if focus.followed == Some(transaction) => {
            focus.followed = None;
        }
        Look::Follow(transaction, line) => {
            focus.followed = Some(transaction);
            // Show the transaction's line in the diagram and the lanes, and its messages in the
            // side panel.
            focus.line = line;
            return vec![Request::Inspect];
        }
        Look::Point(transaction) => focus.pointed = transaction,
        Look::Table { of_directory } => {
            focus.second_table = of_directory;
            focus.mark = None;
        }
        Look::Transient(true) => focus.picture = Some(Picture::AllStates),
        Look::Transient(false) => focus.picture = (!has_row).then_some(Picture::States),
        Look::Whole(is_whole) => focus.picture = is_whole.then_some(Picture::States),
        Look::State(state) => return vec![Request::Answer(state.name())],
        Look::Cell(cell) => focus.mark = Some(cell.any()),
        Look::Example(cell) => return example(changed.run, cell).into_iter().collect(),
        Look::Forget => return vec![Request::Forget],
        Look::Ask(node, operation) => {
            return vec![Request::Make(Choice::Operate { node, operation: operation.into() })];
        }
    }
    Vec::new()
}

/// Opens the story that demonstrates a cell, at that moment and with its line and node selected.
fn example(run: &Run, cell: CellLandmark) -> Option<Request> {
    let cache = run.scene.view.cache()?;
    let example = CellExample::of(variant(&cache.variant), cell)?;
    let story = story_of(&example);
    let cursor = Some(Cursor { branch: example.branch.into(), at: example.at });
    let scenario = Scenario { cursor, ..stories::scenario(story) };
    let of_directory = matches!(cell, CellLandmark::Directory(..));
    let mark = Some(cell.any());
    let focus = Focus { line: example.line, second_table: of_directory, mark, ..Focus::default() };
    let focus = Focus { picture: Some(Picture::AllStates), ..focus };
    Some(Request::Open(Box::new(scenario), story, focus, example.node))
}

/// Stores the cells that this run has reached up to the cursor, if any are new.
pub(crate) fn remember(labs: &mut Labs, run: &Run) -> Option<Request> {
    let cache = run.scene.view.cache()?;
    let mut seen = Seen::of_text(&labs.seen);
    if !seen.add(variant(&cache.variant), &cache.seen) {
        return None;
    }
    labs.seen = seen.text();
    Some(Request::Remember(labs.seen.clone()))
}

/// Updates the access form, and limits the length of its values.
pub(crate) fn type_access(tool: &mut Tool, mut form: AccessForm) {
    for text in [&mut form.old, &mut form.value] {
        *text = text.chars().take(LONGEST_VALUE).collect();
    }
    *tool = Tool::of_lab(form.cache, form);
}

/// Submits the access. Does nothing while the form is invalid, which the form itself shows.
pub(crate) fn confirm(tool: &mut Tool) -> Option<Request> {
    let form = tool.own::<AccessForm>()?;
    let (node, operation) = (form.cache, form.operation()?);
    *tool = Tool::None;
    Some(Request::Make(Choice::Operate { node, operation: operation.into() }))
}

/// Returns the story in which an example runs.
pub(super) fn story_of(example: &CellExample) -> Story {
    Story::of_lab(Lab::Cache).nth(example.story.into()).expect("a test writes the examples")
}
