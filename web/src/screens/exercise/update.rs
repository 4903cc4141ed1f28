//! Action handling for the student's page.

use lockstep_core::exercise::{plain_number, student_key, variant_key};
use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::{Choice, Session, TimedChoice};
use lockstep_core::scenario::exercise::{HandIn, MAX_REASON_CHARS, MAX_STUDENT_CHARS};
use lockstep_core::sim::choice::Ignored;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment};

use crate::screens::exercise::form::valid;
use crate::screens::exercise::stored::Work;
use crate::screens::exercise::view::{CHECK, FORM, LINK, MOVES, NUMBER, REASON, SHEET, TASK};
use crate::screens::exercise::{Action, Request, Solving, Stage, changes};
use crate::screens::student;
use crate::shared::run::Run;
use crate::store::Store;
use crate::tools::by_hand;

/// Applies an action, and returns the work that the rest of the page must do.
pub(crate) fn update(
    solving: &mut Solving,
    run: &mut Run,
    store: &mut Store,
    action: Action,
) -> Vec<Request> {
    let only_looks = matches!(
        action,
        Action::GoTo(_)
            | Action::ShowMove(_)
            | Action::Step { .. }
            | Action::TakeOver
            | Action::GoOn
    );
    if solving.is_reading() && !only_looks {
        return Vec::new();
    }
    solving.link = None;
    run.player.leave_way();
    let before = (!matches!(action, Action::Undo | Action::Redo)).then(|| solving.moves.clone());
    solving.shows_task &= !matches!(action, Action::Form(_) | Action::Make(_) | Action::Check);
    let requests = apply(solving, run, store, action);
    if before.is_some_and(|moves| moves != solving.moves) {
        solving.history.forget_undone();
    }
    solving.count_taps();
    solving.kept.is_due = true;
    requests
}

fn apply(solving: &mut Solving, run: &mut Run, store: &mut Store, action: Action) -> Vec<Request> {
    match action {
        Action::Number(text) => solving.number = text.chars().take(MAX_STUDENT_CHARS).collect(),
        Action::Start if student_key(&solving.number).is_empty() => {
            return vec![Request::Focus(NUMBER)];
        }
        Action::Start => {
            let number = plain_number(&solving.number);
            return apply(solving, run, store, Action::StartAs(number));
        }
        Action::StartAs(number) => {
            let requests = start(solving, &number);
            student::use_number(store, &number);
            solving.number = number;
            return requests;
        }
        Action::StartWithoutNumber => return start(solving, ""),
        Action::ChangeNumber if solving.handout.is_some() => {
            (solving.stage, solving.form) = (Stage::Number, None);
            return vec![Request::Focus(NUMBER)];
        }
        Action::Form(form) => {
            // The move is meant for the moment that the student sees.
            run.player.pause();
            let was_open = std::mem::replace(&mut solving.form, form).is_some();
            if was_open != solving.form.is_some() {
                solving.stage = Stage::Moves;
                return vec![Request::Focus(if was_open { MOVES } else { FORM })];
            }
        }
        Action::Pick(node) => return pick(solving, run, node),
        Action::Type(text) => {
            if let Some(form) = &mut solving.form {
                form.text = text;
            }
        }
        Action::Submit => {
            let choice = solving.form.as_ref().and_then(|form| form.choice(run.session.config()));
            return choice.map(|choice| make(solving, run, choice)).unwrap_or_default();
        }
        Action::Make(choice) => return make(solving, run, choice),
        Action::Tap(choices) if solving.tap_moment.is_some() => return tap(solving, run, &choices),
        Action::Tap(choices) => {
            return choices.into_iter().flat_map(|choice| make(solving, run, choice)).collect();
        }
        Action::Undo => {
            let Some(first) = solving.taps.last().map(|tap| tap.start) else { return Vec::new() };
            solving.history.keep_undone(solving.moves.clone());
            let (at, _) = solving.moves.split_off(first).swap_remove(0);
            let before =
                solving.tap_moment.map(|_| solving.assignment.cursor_after(&solving.moves));
            return changed(solving, before.unwrap_or(at));
        }
        Action::Redo => {
            let Some(moves) = solving.history.take_undone() else { return Vec::new() };
            solving.moves = moves;
            return changed(solving, solving.assignment.cursor_after(&solving.moves));
        }
        Action::Remove(index) if solving.tap_moment.is_none() && index < solving.moves.len() => {
            let (at, _) = solving.moves.remove(index);
            return changed(solving, at);
        }
        Action::Retime(index, time_us) => return retime(solving, index, time_us),
        Action::ShowMove(index) => {
            return Vec::from_iter(solving.moment_of_move(index).map(Request::Replay));
        }
        Action::TakeOver if solving.is_reading() => {
            student::use_number(store, &solving.own.student);
            return take_over(solving);
        }
        Action::GoOn if solving.is_reading() && student::is_in_use(store, &solving.own.student) => {
            solving.continue_last();
            return take_over(solving);
        }
        Action::StartAgain => return switch(solving, Work::default()),
        Action::Resume(index) if index < solving.kept.set_aside.len() => {
            let other = solving.kept.set_aside[index].work.clone();
            return switch(solving, other);
        }
        Action::Discard(index) if index < solving.kept.set_aside.len() => {
            solving.discard(store, index);
            solving.note = None;
            return vec![Request::Focus(SHEET)];
        }
        Action::GoTo(moment) => return vec![Request::Replay(moment)],
        Action::Step { is_forward } => {
            return vec![Request::Step(changes::distance(run, is_forward))];
        }
        Action::ShowTask(shows) => {
            run.player.pause();
            (solving.stage, solving.form, solving.note) = (Stage::Moves, None, None);
            solving.shows_task = shows;
        }
        Action::Name(setting) => (solving.own.setting, solving.checked) = (setting, None),
        Action::Check => return check(solving, run, store),
        Action::HandingIn(true) => return hand_in(solving),
        Action::HandingIn(false) => return show_sheet(solving, None, REASON),
        Action::FocusMessage => return vec![Request::Focus(by_hand::control::NEXT)],
        Action::ShowRecord(is_open) => {
            return show_sheet(solving, is_open.then_some(Stage::Record), SHEET);
        }
        Action::Reason(text) => solving.own.reason = text.chars().take(MAX_REASON_CHARS).collect(),
        Action::CopyLink | Action::Next if solving.own.reason.trim().is_empty() => {
            return vec![Request::Focus(REASON)];
        }
        Action::CopyLink => return vec![Request::Share(solving.scenario().encode())],
        Action::Next => return vec![Request::Next],
        Action::Copied(link, is_copied) => {
            solving.link = Some((link, is_copied));
            return vec![Request::Focus(LINK)];
        }
        Action::ChangeNumber
        | Action::TakeOver
        | Action::GoOn
        | Action::Remove(_)
        | Action::Resume(_)
        | Action::Discard(_) => {}
    }
    Vec::new()
}

/// Leaves the work of another number than the one in use, which another tab may have changed. The
/// work of a link, or of an exercise whose handout is unknown, can still be read.
pub(crate) fn follow_number(solving: &mut Solving, store: &Store) -> Vec<Request> {
    let [own, in_use] = [&solving.own.student, store.student()].map(student_key);
    let is_at_work = !matches!(solving.stage, Stage::Number | Stage::Reading);
    if !is_at_work || own == in_use || own.is_empty() || in_use.is_empty() {
        return Vec::new();
    }
    (solving.form, solving.link) = (None, None);
    if solving.handout.is_none() || solving.kept.is_detached() {
        solving.stage = Stage::Reading;
        solving.detach();
        return Vec::new();
    }
    store.student().clone_into(&mut solving.number);
    let requests = start(solving, store.student());
    solving.count_taps();
    requests
}

/// Starts on the variant of `student`. It continues that student's last attempt.
fn start(solving: &mut Solving, student: &str) -> Vec<Request> {
    let Some(handout) = &solving.handout else { return Vec::new() };
    if variant_key(student) != variant_key(&solving.own.student) {
        solving.assignment = handout.for_student(student);
        (solving.moves, solving.own) = (Vec::new(), HandIn::default());
        solving.history.forget_undone();
        solving.detach();
        solving.forecast = None;
    }
    student.trim().clone_into(&mut solving.own.student);
    (solving.stage, solving.checked, solving.note) = (Stage::Moves, None, None);
    (solving.shows_task, solving.cursor) = (true, None);
    solving.continue_last();
    vec![Request::Replay(solving.assignment.cursor_after(&solving.moves)), Request::Focus(TASK)]
}

/// Opens a sheet and focuses `first` in it, or closes it.
fn show_sheet(solving: &mut Solving, sheet: Option<Stage>, first: &'static str) -> Vec<Request> {
    (solving.stage, solving.form) = (sheet.unwrap_or(Stage::Moves), None);
    vec![Request::Focus(sheet.map_or(CHECK, |_| first))]
}

/// Opens the form for handing in. An attempt that has reached the goal takes the place of one that
/// does not.
fn hand_in(solving: &mut Solving) -> Vec<Request> {
    let reached = solving.kept.set_aside.iter().find(|entry| entry.is_reached);
    let better = reached.filter(|_| !solving.would_reach()).map(|entry| entry.work.clone());
    let mut requests = better.map(|work| switch(solving, work)).unwrap_or_default();
    requests.extend(show_sheet(solving, Some(Stage::Reason), REASON));
    requests
}

/// Ends the reading of a hand-in. It is stored once it changes.
fn take_over(solving: &mut Solving) -> Vec<Request> {
    solving.stage = Stage::Moves;
    vec![Request::Replay(solving.assignment.cursor_after(&solving.moves)), Request::Focus(TASK)]
}

/// Sets the attempt aside, and goes on with `other`.
fn switch(solving: &mut Solving, other: Work) -> Vec<Request> {
    solving.switch_to(other);
    changed(solving, solving.assignment.cursor_after(&solving.moves))
}

fn pick(solving: &mut Solving, run: &Run, node: NodeId) -> Vec<Request> {
    let Solving { form: Some(form), assignment, .. } = solving else { return Vec::new() };
    if !form.nodes(assignment, &run.scene.view).contains(&node) {
        return Vec::new();
    }
    form.pick(node, assignment.config());
    match form.choice(assignment.config()).filter(|_| form.takes_one_pick()) {
        Some(choice) => make(solving, run, choice),
        None => Vec::new(),
    }
}

/// Makes a move at the cursor, if the exercise allows it there. Later moves stay.
fn make(solving: &mut Solving, run: &Run, choice: Choice) -> Vec<Request> {
    let (at, assignment) = (run.session.moment(), &solving.assignment);
    let Some(choice) = valid(choice, assignment.config()) else { return Vec::new() };
    if solving.tap_moment.is_some() {
        return tap(solving, run, &[choice]);
    }
    add(solving, vec![(at, choice)])
}

/// Makes a tap after the last one, in an exercise that is played by hand.
fn tap(solving: &mut Solving, run: &Run, choices: &[Choice]) -> Vec<Request> {
    if !solving.takes_taps(run.session.moment()) {
        return Vec::new();
    }
    add(solving, solving.assignment.tap(&solving.moves, choices))
}

/// Adds moves to the attempt, if the exercise allows them and they have an effect.
fn add(solving: &mut Solving, moves: Vec<TimedChoice>) -> Vec<Request> {
    let (mut attempt, assignment) = (solving.attempt(), &solving.assignment);
    let is_in_time = moves.iter().all(|(at, _)| at.time_us <= assignment.start().until_us);
    attempt.moves.extend_from_slice(&moves);
    let is_open = solving.stage != Stage::Number && is_in_time;
    if !is_open || assignment.check(&attempt).is_err() {
        return Vec::new();
    }
    if let Some(ignored) = without_effect(solving, &attempt.moves, &moves) {
        return vec![Request::Refuse(ignored)];
    }
    solving.moves = attempt.moves;
    changed(solving, solving.assignment.cursor_after(&solving.moves))
}

/// Returns the last of the `added` moves, if the run with `all` moves ignores each of them.
fn without_effect(
    solving: &Solving,
    all: &[TimedChoice],
    added: &[TimedChoice],
) -> Option<Ignored<AnyRequest>> {
    let (assignment, (last, _)) = (&solving.assignment, added.last()?);
    let choices = assignment.replayed(all, None);
    let mut session = Session::open(assignment.config(), assignment.start().seed, choices);
    session.go(Goal::Moment(Moment::after(last.time_us)));
    let mut ignored = None;
    for (at, choice) in added {
        let is_this = |it: &&Ignored<AnyRequest>| it.time_us == at.time_us && it.choice == *choice;
        ignored = Some(session.ignored().iter().find(is_this)?);
    }
    ignored.cloned()
}

/// Gives a move the nearest time that the exercise allows.
fn retime(solving: &mut Solving, index: usize, time_us: u64) -> Vec<Request> {
    let from_us = solving.assignment.exercise().allow.from_us;
    // Whole milliseconds: marking flags equal irregular times, which equal screens give.
    let time_us =
        time_us.min(solving.assignment.start().until_us) / MILLISECOND_US * MILLISECOND_US;
    let at = Moment::after(time_us.max(from_us));
    match solving.moves.get_mut(index).filter(|_| solving.tap_moment.is_none()) {
        Some(timed) => timed.0 = at,
        None => return Vec::new(),
    }
    changed(solving, at)
}

/// Forgets the result of the attempt before, and asks for the run of the new one.
fn changed(solving: &mut Solving, cursor: Moment) -> Vec<Request> {
    // By hand, the focus stays in the picture or the bar, unless a form or a sheet had it.
    let loses_focus = !solving.is_by_hand() || solving.has_form() || solving.stage != Stage::Moves;
    (solving.stage, solving.form, solving.checked, solving.note) = (Stage::Moves, None, None, None);
    [Request::Replay(cursor)]
        .into_iter()
        .chain(loses_focus.then_some(Request::Focus(MOVES)))
        .collect()
}

fn check(solving: &mut Solving, run: &mut Run, store: &mut Store) -> Vec<Request> {
    let cursor = solving.check(run);
    (solving.stage, solving.form, solving.note) = (Stage::Moves, None, None);
    if let Some(exercise) = solving.built_in.filter(|_| solving.is_reached()) {
        student::tick(store, &solving.own.student, exercise.name, "");
    }
    vec![Request::Replay(cursor)]
}
