//! The effect of each action on the editor.

use lockstep_core::exercise::Assignment;
use lockstep_core::lab::Choice;
use lockstep_core::scenario::exercise::{MAX_GOAL_LINES, Requirement};
use lockstep_core::scenario::{Scenario, Wording};
use lockstep_core::sim::time::Moment;

use super::{Action, Editor, Field, Passed, Request, Step, Text, Work};
use crate::screens::story_editor::notes::{Slot, write};
use crate::shared::words::Language;
use crate::shared::worker::exercise::{Job, Tried};
use crate::shared::worker::futures::unpack;

/// Applies an action. Those that open and close the editor are for the page to handle.
pub(crate) fn update(editor: &mut Editor, language: Language, action: Action) -> Option<Request> {
    let before = editor.draft.clone();
    let is_edit = !matches!(action, Action::Undo | Action::Redo);
    let field = match action {
        Action::Write(text, _) => Some(Field::Text(text)),
        Action::TypeNumber(number, _) => Some(Field::Number(number)),
        _ => None,
    };
    let request = apply(editor, language, action);
    if editor.draft != before {
        if is_edit && (field.is_none() || field != editor.typing) {
            editor.history.record(before.clone());
        }
        editor.typing = field;
    }
    // The title has no effect on the run.
    let run = |solved: &Scenario| Scenario { title: Wording::default(), ..solved.clone() };
    if run(&editor.draft.solved) != run(&before.solved) {
        (editor.proposals, editor.trial) = (Work::Stale, Work::Stale);
        let after_taps = || editor.draft.is_by_hand().then(|| editor.draft.after_taps());
        let is_replay = |request: &Request| matches!(request, Request::Replay(_));
        return request.filter(is_replay).or_else(|| Some(Request::Replay(after_taps())));
    }
    if editor.draft != before {
        editor.trial = Work::Stale;
    }
    request
}

/// Adds a move that the lecturer has made in the picture, and returns the moment after it.
pub(crate) fn add_move(editor: &mut Editor, at: Moment, choices: Vec<Choice>) -> Moment {
    editor.history.record(editor.draft.clone());
    editor.typing = None;
    (editor.proposals, editor.trial) = (Work::Stale, Work::Stale);
    editor.draft.add_move(at, choices)
}

fn apply(editor: &mut Editor, language: Language, action: Action) -> Option<Request> {
    let draft = &mut editor.draft;
    let link = match &editor.trial {
        Work::Done(Ok(passed)) => Some(passed.link.clone()),
        _ => None,
    };
    match action {
        Action::Begin | Action::MakeOwn | Action::Close => {}
        Action::Undo => (*draft, editor.number) = (editor.history.undo(|_| draft.clone())?, None),
        Action::Redo => (*draft, editor.number) = (editor.history.redo(|_| draft.clone())?, None),
        Action::Show(step) => {
            editor.step = step;
            return Some(Request::Focus(step.id()));
        }
        Action::Classify(index, is_move) => draft.classify(index, is_move),
        Action::Remove(index) => draft.remove(&draft.row(index)?),
        Action::SwitchByHand(at) => return Some(Request::Replay(Some(draft.toggle_by_hand(at)))),
        Action::GoOn(goes_on) => draft.set_going_on(goes_on),
        Action::ToggleLine(condition) => {
            let goal = &mut draft.exercise.goal;
            match goal.iter().position(|line| line.condition == condition) {
                Some(index) => drop(goal.remove(index)),
                None => add_line(goal, condition),
            }
        }
        Action::TypeLine(text) => editor.line = (text, None),
        Action::AddLine if editor.line.0.trim().is_empty() => {}
        Action::AddLine => match draft.read_line(&editor.line.0) {
            Ok(line) => {
                add_line(&mut draft.exercise.goal, line.text(draft.solved.config.names()));
                editor.line = Default::default();
            }
            Err(problem) => editor.line.1 = Some(problem),
        },
        Action::Write(text, written) => {
            let wording = match text {
                Text::Title => &mut draft.solved.title,
                Text::Task => &mut draft.exercise.task,
                Text::Words(index) => &mut draft.exercise.goal.get_mut(index)?.words,
            };
            editor.typed.clone_from(&written);
            write(wording, written, Slot::of(language), Slot::of(language));
        }
        Action::TypeNumber(number, text) => {
            if let Some(value) = draft.parse_number(number, &text) {
                draft.set_number(number, value);
            }
            editor.number = Some((number, text));
        }
        Action::LeaveNumber => editor.number = None,
        Action::ToggleKind(kind) => draft.toggle_kind(kind),
        Action::ToggleNode(kind, node) => draft.toggle_node(&kind, node),
        Action::Retry => (editor.proposals, editor.trial) = (Work::Stale, Work::Stale),
        Action::Progress(percent) => {
            if let Work::Running(done) = &mut editor.trial {
                *done = percent;
            }
        }
        Action::Answered(answer) => {
            let answer = answer.ok();
            editor.proposals.finish(|| unpack(answer.as_ref()?));
            editor.trial.finish(|| match unpack::<Tried>(answer.as_ref()?)? {
                Ok((link, report)) => {
                    let assignment = Assignment::new(&Scenario::decode(&link).ok()?).ok()?;
                    Some(Ok(Passed { assignment, link, report }))
                }
                Err(flaw) => Some(Err(flaw)),
            });
        }
        Action::CopyLink => return link.map(Request::Copy),
        Action::SaveHandout => return Some(Request::Save("exercise.json", link?)),
        Action::SaveDraft => {
            let link = draft.saved(Moment::START).encode();
            return Some(Request::Save("exercise-with-solution.json", link));
        }
        Action::TryAsStudent => return link.map(Request::Open),
        Action::Mark => return link.map(Request::Mark),
    }
    None
}

fn add_line(goal: &mut Vec<Requirement>, condition: String) {
    if goal.len() < MAX_GOAL_LINES && goal.iter().all(|line| line.condition != condition) {
        goal.push(Requirement { condition, words: Wording::default() });
    }
}

/// Requests the result that the open step shows, if it is stale. A new job ends the running one.
pub(crate) fn keep_up(editor: &mut Editor) -> Option<Request> {
    let draft = &editor.draft;
    let is_ready = || draft.unfinished().is_none() && draft.assignment().is_ok();
    match editor.step {
        Step::Goal if editor.proposals == Work::Stale && draft.has_finished(Step::Solution) => {
            editor.proposals = Work::Running(0);
            editor.trial.abandon();
            Some(Request::Ask(Job::Goal, draft.solved.encode()))
        }
        Step::Trial if editor.trial == Work::Stale && is_ready() => {
            editor.trial = Work::Running(0);
            editor.proposals.abandon();
            Some(Request::Ask(Job::Trial, draft.saved(Moment::START).encode()))
        }
        _ => None,
    }
}

impl<T> Work<T> {
    /// Takes the result if it is awaited. An answer about an earlier draft is not.
    fn finish(&mut self, result: impl FnOnce() -> Option<T>) {
        if matches!(self, Self::Running(_)) {
            *self = result().map_or(Self::Failed, Self::Done);
        }
    }

    fn abandon(&mut self) {
        if matches!(self, Self::Running(_)) {
            *self = Self::Stale;
        }
    }
}
