//! The inputs of the student's page, and its requests to the rest of the page.

use lockstep_core::lab::Choice;
use lockstep_core::lab::machine::AnyRequest;
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::sim::choice::Ignored;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;

use crate::screens::exercise::MoveForm;

/// An input of the student.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Changes the text of the student number.
    Number(String),
    /// Starts with the variant of that number.
    Start,
    /// Starts with the variant of a number as it is stored, which may not be plain.
    StartAs(String),
    /// Starts with the exercise as handed out.
    StartWithoutNumber,
    /// Asks for the student number again.
    ChangeNumber,
    /// Opens, changes or closes the form of a move.
    Form(Option<MoveForm>),
    /// Picks a node for the form.
    Pick(NodeId),
    /// Changes the form's text.
    Type(String),
    /// Makes the form's move, if it is complete. The action holds no move, because Enter can come
    /// before the last keys are drawn.
    Submit,
    /// Makes a move at the cursor.
    Make(Choice),
    /// Makes the choices of one gesture. By hand, they count as one tap.
    Tap(Vec<Choice>),
    /// Takes back the last move or tap.
    Undo,
    /// Repeats the move or tap that was last taken back.
    Redo,
    /// Removes the move with this index.
    Remove(usize),
    /// Gives the move with this index another time, in microseconds.
    Retime(usize, u64),
    /// Shows the result of the move or tap with this index.
    ShowMove(usize),
    /// Opens or closes the list of findings, moves and other attempts.
    ShowRecord(bool),
    /// Moves the focus to the next waiting message.
    FocusMessage,
    /// Makes the hand-in that is being read the student's own attempt.
    TakeOver,
    /// Leaves a hand-in for the stored attempt of its student, if their number is in use.
    GoOn,
    /// Sets the attempt aside, and starts an empty one.
    StartAgain,
    /// Sets the attempt aside, and goes on with the other attempt with this index.
    Resume(usize),
    /// Deletes the other attempt with this index.
    Discard(usize),
    /// Moves the cursor.
    GoTo(Moment),
    /// Moves the cursor to the next change of the picture, or to the previous one.
    Step { is_forward: bool },
    /// Shows the task or the goal, where a phone has room for only one.
    ShowTask(bool),
    /// Names the setting that the goal asks for.
    Name(Option<(AnySetting, u64)>),
    /// Evaluates the goal, and shows the moment that decides it.
    Check,
    /// Opens or closes the form for handing in.
    HandingIn(bool),
    /// Changes the text of the reason.
    Reason(String),
    /// Copies the hand-in's link.
    CopyLink,
    /// Goes on to the list's next item.
    Next,
    /// Shows the whole link, and whether the browser has copied it.
    Copied(String, bool),
}

/// Work that an exercise needs from the rest of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Show the attempt's run again, with the cursor at this moment.
    Replay(Moment),
    /// Move the cursor by this many steps.
    Step(i64),
    /// Say that this move has not been made, because it would have no effect.
    Refuse(Ignored<AnyRequest>),
    /// Open the list's next item.
    Next,
    /// Share this link.
    Share(String),
    /// Put the focus on the element with this id.
    Focus(&'static str),
}
