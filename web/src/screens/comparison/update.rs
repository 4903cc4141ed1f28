//! Applies actions to a comparison.

use lockstep_core::comparison::Figures;
use lockstep_core::sim::time::MILLISECOND_US;

use crate::screens::comparison::draft::Draft;
use crate::screens::comparison::view::{ADD, EDIT, EDITOR};
use crate::screens::comparison::{Action, Board, Counting, Edit, Request};
use crate::shared::worker::futures::unpack;

/// The time that the cursor takes from one caption to the next.
const STEP_MS: u64 = 1_200;
/// The delay before the figures are computed, so that typing does not start a worker per key.
const COUNT_AFTER_MS: u32 = 500;

pub(crate) fn update(board: &mut Board, action: Action, reduced_motion: bool) -> Option<Request> {
    let is_counting = board.counting == Counting::Running;
    match action {
        Action::Next if board.has_next_step() => next_step(board, reduced_motion),
        Action::Next => return board.next_story().map(|story| Request::Show(story.short_link())),
        Action::Step(step) => board.show_step(step),
        Action::TogglePlay => toggle_play(board),
        Action::Seek(time_us) => board.cursor.seek(time_us.min(board.script().duration_us)),
        Action::OpenRun(run) => {
            let time_us = board.cursor.time_us;
            board.cursor.seek(time_us);
            let scenario = board.comparison.runs.get(run)?.scenario_at(time_us);
            return Some(Request::OpenRun(Box::new(scenario)));
        }
        Action::ToggleEditor if board.is_editing() => {
            board.draft = None;
            return Some(Request::Focus(EDIT));
        }
        Action::ToggleEditor => {
            board.show_step(usize::MAX);
            board.cursor.seek(board.script().duration_us);
            board.draft = Some(Draft::of(board.script()));
            return Some(Request::Focus(EDITOR));
        }
        Action::Edit(edit) => return change(board, edit),
        Action::Share => return Some(Request::Copy(board.address.clone())),
        Action::Save => return Some(Request::Save(board.link.clone())),
        Action::Read(bytes) => return Some(Request::Read(bytes)),
        Action::SavePicture => return Some(Request::SavePicture),
        Action::Print => return Some(Request::Print),
        Action::Sample(text) if is_counting => board.figures.add(unpack(&text)?),
        Action::Counted(answer) if is_counting => {
            board.counting = answer.map_or_else(Counting::Failed, |_| Counting::Done);
        }
        // Ignore late replies about an earlier script.
        Action::Sample(_) | Action::Counted(_) => {}
        Action::Recount => (board.figures, board.counting) = (Figures::default(), Counting::Due),
    }
    None
}

/// Advances the cursor, updates the caption and the address, and starts computing the figures.
/// Called after every action. `frame_ms` is the browser's clock if the action was a frame.
pub(crate) fn keep_up(board: &mut Board, frame_ms: Option<f64>) -> Option<Request> {
    if let Some(now_ms) = frame_ms {
        board.cursor.advance(now_ms);
    }
    let captions = &board.comparison.script.captions;
    // If several captions share a time, the moving cursor reaches only the first.
    if let Some(last) = captions.iter().rfind(|caption| caption.at_us <= board.cursor.known_us) {
        board.step = board.step.max(captions.partition_point(|it| it.at_us < last.at_us));
    }
    board.address = board.current_address();
    match (&board.counting, frame_ms) {
        _ if board.cursor.destination_us().is_some() => Some(Request::Frame),
        (Counting::Due, None) => Some(Request::Wait(COUNT_AFTER_MS)),
        (Counting::Due, Some(_)) => {
            board.counting = Counting::Running;
            Some(Request::Count(board.link.clone()))
        }
        _ => None,
    }
}

/// Moves to the next caption, or skips to it if the cursor is on its way there.
fn next_step(board: &mut Board, reduced_motion: bool) {
    let (cursor, to_us) = (board.cursor, board.script().captions[board.step + 1].at_us);
    if reduced_motion || to_us <= cursor.known_us || cursor.destination_us() == Some(to_us) {
        board.show_step(board.step + 1);
    } else {
        board.cursor.start(to_us, (to_us - cursor.time_us).div_ceil(STEP_MS).max(MILLISECOND_US));
    }
}

/// Stops the cursor, or plays in real time. At the end of the run, it restarts from the beginning.
fn toggle_play(board: &mut Board) {
    let (end_us, cursor) = (board.comparison.script.duration_us, &mut board.cursor);
    if cursor.destination_us().is_some() {
        cursor.seek(cursor.time_us);
    } else {
        cursor.seek(cursor.time_us % end_us);
        cursor.start(end_us, MILLISECOND_US);
    }
}

/// Edits the draft, and shows its runs if it is valid.
fn change(board: &mut Board, edit: Edit) -> Option<Request> {
    // The focused button is removed with its row, so the focus needs a new place.
    let focus = matches!(edit, Edit::Remove(_)).then_some(Request::Focus(ADD));
    let draft = board.draft.as_mut()?;
    draft.edit(edit)?;
    let result = draft.run(&board.comparison.script);
    draft.mistake = result.as_ref().err().cloned();
    if let Ok(Some(comparison)) = result {
        let (address, draft) = (std::mem::take(&mut board.address), board.draft.take());
        *board = Board { address, draft, ..Board::of(comparison.link(), comparison) };
    }
    focus
}
