//! Action handling for undo, redo and the marks of moves.

use lockstep_core::scenario::rehomed;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::LONGEST_RUN_US;

use crate::player::playback::update as playback;
use crate::shared::run::{Reason, Replay, Run, Selection};
use crate::tools::moves::{Action, Change, Dragged, Moves, Request, Undone};

/// Applies an action.
///
/// # Errors
/// If there is nothing to undo or redo, or if undoing would delete notes.
pub(crate) fn update(
    moves: &mut Moves,
    run: &mut Run,
    action: Action,
) -> Result<Option<Request>, Reason> {
    if !moves.is_valid(run) {
        moves.history.forget_undone();
        (moves.selected, moves.dragged) = (None, None);
    }
    let request = apply(moves, run, action);
    moves.valid = (run.session.revision(), run.session.current_branch());
    request
}

/// Applies an action on the marks, for a screen that owns its script. If the screen must change a
/// move, returns its index and its new time, or `None` to remove it.
pub(crate) fn without_changing(
    moves: &mut Moves,
    run: &mut Run,
    action: Action,
) -> Option<(usize, Option<u64>)> {
    match (action, moves.dragged) {
        (Action::Undo | Action::Redo, _) => None,
        (Action::Remove(index), _) => Some((index, None)),
        (Action::Drop, Some(Dragged { index, to_us: to_us @ Some(_), .. })) => {
            moves.dragged = None;
            Some((index, to_us))
        }
        _ => update(moves, run, action).ok().and(None),
    }
}

fn apply(moves: &mut Moves, run: &mut Run, action: Action) -> Result<Option<Request>, Reason> {
    let made = run.session.moves();
    let time_us = |index: usize| made.get(index).map(|it| it.at.time_us);
    match action {
        Action::Undo => return undo(moves, run),
        Action::Redo => match moves.history.take_undone().ok_or(Reason::NothingToRedo)? {
            Undone::Change(undone) => return Ok(change(moves, run, undone)),
            Undone::Move(undone) => {
                run.session.redo(&undone);
                changed(moves, run);
            }
        },
        Action::Select(index) if index < made.len() => {
            run.player.pause();
            moves.selected = Some(index);
            playback::set_out(run, Goal::Moment(run.session.end_of_move(index)));
        }
        Action::Remove(index) if index < made.len() => {
            moves.history.forget_undone();
            return Ok(change(moves, run, Change { index, to_us: None }));
        }
        Action::Grip(index, grip_us) => {
            moves.dragged = Some(Dragged { index, grip_us, to_us: None })
        }
        Action::Pull { time_us: pointer_us, slack_us } => {
            if let Some(Dragged { index, grip_us, to_us }) = &mut moves.dragged
                && (to_us.is_some() || pointer_us.abs_diff(*grip_us) > slack_us)
            {
                *to_us = time_us(*index).map(|it| (it + pointer_us).saturating_sub(*grip_us));
            }
        }
        Action::Nudge(index, by_us) => {
            let shifted_us = moves.dragged.filter(|it| it.index == index).and_then(|it| it.to_us);
            let to_us = shifted_us.or(time_us(index)).map(|it| it.saturating_add_signed(by_us));
            moves.dragged = Some(Dragged { index, grip_us: 0, to_us });
        }
        Action::Drop => {
            let Some(Dragged { index, to_us, .. }) = moves.dragged.take() else { return Ok(None) };
            let Some(to_us) = to_us.filter(|_| index < made.len()) else {
                return apply(moves, run, Action::Select(index));
            };
            moves.history.forget_undone();
            return Ok(change(
                moves,
                run,
                Change { index, to_us: Some(to_us.min(LONGEST_RUN_US)) },
            ));
        }
        Action::Cancel => moves.dragged = None,
        Action::Select(_) | Action::Remove(_) => {}
    }
    Ok(None)
}

fn undo(moves: &mut Moves, run: &mut Run) -> Result<Option<Request>, Reason> {
    let (branch, change) = (run.session.current_branch(), moves.last_change(run));
    let removes_branch = change.is_some() || run.session.undo_removes_branch();
    if removes_branch {
        let kept = rehomed(&run.captions, &run.session, branch);
        if kept.len() < run.captions.len() {
            return Err(Reason::UndoLosesNotes);
        }
        run.captions = kept.into();
    }
    let undone = match change {
        Some(change) => {
            moves.changes.pop();
            run.session.remove(branch);
            while !run.session.work(u64::MAX) {}
            Undone::Change(change)
        }
        None => Undone::Move(run.session.undo().ok_or(Reason::NothingToUndo)?),
    };
    moves.history.keep_undone(undone);
    changed(moves, run);
    Ok(removes_branch.then_some(Request::BranchRemoved))
}

fn change(moves: &mut Moves, run: &mut Run, change: Change) -> Option<Request> {
    let left_out = run.session.change_move(change.index, change.to_us);
    moves.changes.push((change, run.session.choices().to_vec()));
    changed(moves, run);
    (left_out > 0).then_some(Request::SayLeftOut(left_out))
}

/// Shows a run whose choices have changed.
fn changed(moves: &mut Moves, run: &mut Run) {
    // The selected event or message may never come about now.
    run.selection = run.selection.filter(|it| matches!(it, Selection::Node(_)));
    run.player.pause();
    (run.replay, moves.selected) = (Replay::Unclaimed, None);
    run.warned = run.session.ignored().len();
    run.refresh();
}
